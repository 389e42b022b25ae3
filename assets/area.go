package assets

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/written"
)

var (
	rentColumns  = []string{"area", "effective_from", "estimated_average_week_pence", "source"}
	guessColumns = []string{"outcode", "area", "basis"}
)

// AreaRent is the average weekly rent of a shared room in a rental area (Broad
// Rental Market Area) from a day on. Where LHAWeekPence is set the average is
// an estimate: the Local Housing Allowance, a low percentile, times Factor.
// Show Source, From, Percentile, SampleSize and Factor beside it.
type AreaRent struct {
	Area             string
	RateYear         string // as "2026-27"; may be empty
	From             time.Time
	LHAWeekPence     int64   // shared accommodation rate; 0 when the average does not rest on it
	Percentile       int     // of rents, that LHAWeekPence stands for; 0 without it
	ListP30Pence     int64   // that percentile in the list of rents; 0 when not known
	ListMedianPence  int64   // the median in the same list; 0 when not known
	SampleSize       int     // rents in the list; 0 when not known
	Factor           float64 // ListMedianPence / ListP30Pence; 0 without LHAWeekPence
	AverageWeekPence int64
	Source           string
	RentsTo          time.Time // for an estimate without LHAWeekPence, the end of the year that it is for
}

// Estimated reports whether the average is estimated from a percentile.
func (a AreaRent) Estimated() bool { return a.LHAWeekPence > 0 || !a.RentsTo.IsZero() }

// AreaGuess is the rental area that an outcode usually belongs to. Area boundaries cross outcodes, so it is only a
// suggestion.
type AreaGuess struct {
	Area   string
	Basis  string // as in outcode_area.csv, or "coordinator" or "distance"
	Check  bool   // somebody should check the full address
	Second string // another area that the outcode probably reaches into
}

// BasisBorder is the [AreaGuess.Basis] of an outcode that is partly in Wales or Scotland.
const BasisBorder = "border"

// needsCheck lists each basis that a table may give, and whether it leaves a doubt.
var needsCheck = map[string]bool{"postcodes": false, "split": true, BasisBorder: true, "council": false, "name": false, "nearest": true}

// Areas returns the names of the rental areas, sorted, including any that a coordinator added.
func (r *Reference) Areas() []string {
	names := slices.Clone(r.areas)
	for _, name := range r.local.CapAreas {
		if i, listed := slices.BinarySearch(names, name); !listed {
			names = slices.Insert(names, i, name)
		}
	}
	return names
}

// AreaRent returns what is in force in the area on the day: the latest that
// has begun. The name is matched without regard to case and punctuation.
func (r *Reference) AreaRent(area string, day time.Time) (AreaRent, bool) {
	list := r.areaRents[written.Fold(area)]
	for _, a := range slices.Backward(list) {
		if !a.From.After(day) {
			return a, true
		}
	}
	return AreaRent{}, false
}

// MappedArea returns the rental area of an outcode or postcode: a coordinator's correction, or else the table's.
func (r *Reference) MappedArea(postcode string) (AreaGuess, bool) {
	outcode, _ := Outcode(postcode)
	if area := r.local.Outcodes[outcode]; area != "" {
		return AreaGuess{Area: area, Basis: "coordinator"}, true
	}
	guess, ok := r.guesses[outcode]
	return guess, ok
}

// CorrectedOutcodes returns the outcodes whose area a coordinator has set, sorted.
func (r *Reference) CorrectedOutcodes() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.local.Outcodes)), func(code string) bool { return r.local.Outcodes[code] == "" })
}

// AreaOf suggests the rental area for a room. It is [Reference.MappedArea], except near Surrey while the cap lacks that
// area: then a nearby area stands in, marked for a check.
func (r *Reference) AreaOf(outcode string) (AreaGuess, bool) {
	guess, ok := r.MappedArea(outcode)
	if ok && len(r.local.CapAreas) > 0 && !slices.Contains(r.local.CapAreas, guess.Area) {
		if area, near := r.nearestSurreyArea(outcode); near {
			return AreaGuess{Area: area, Basis: "distance", Check: true}, true
		}
	}
	return guess, ok
}

// otherNations are the postcode areas of Wales, Scotland, Northern Ireland and the Crown dependencies.
var otherNations = strings.Fields("CF LD LL NP SA AB DD DG EH FK G HS IV KA KW KY ML PA PH TD ZE BT GY IM JE")

// OutsideEngland reports whether no part of a postcode's district is in England.
func (r *Reference) OutsideEngland(postcode string) bool {
	outcode, _ := Outcode(postcode)
	_, english := r.guesses[outcode]
	_, exists := r.outcodeAt[outcode]
	letters := postcodeArea(outcode)
	return !english && (slices.Contains(otherNations, letters) || exists && (letters == "CH" || letters == "SY"))
}

// readRents fills rents and areaRents.
func (r *Reference) readRents(t *table) {
	const most = 1_000_000 // £10,000 a week; more suggests a missing decimal point
	seen := make(map[string]int, len(t.rows))
	for _, x := range t.rows {
		a := AreaRent{
			Area: x.text("area"), RateYear: x.optional("rate_year"), From: x.date("effective_from"),
			LHAWeekPence:     x.optionalNumber("lha_week_pence", most),
			Percentile:       int(x.optionalNumber("percentile", 99)),
			ListP30Pence:     x.optionalNumber("list_p30_pence", most),
			ListMedianPence:  x.optionalNumber("list_median_pence", most),
			SampleSize:       int(x.optionalNumber("list_n", 10_000_000)),
			AverageWeekPence: x.number("estimated_average_week_pence", 1, most),
			Source:           x.text("source"),
			RentsTo:          x.date("rents_to"),
		}
		if x.optional("factor") != "" {
			a.Factor = x.decimal("factor", 0.5, 3)
		}
		if a.From.IsZero() {
			x.bad("effective_from", "This cell is empty. Enter the date the rate starts, like 2026-04-01")
		}
		x.checkEstimate(a)
		key := written.Fold(a.Area) + " " + a.From.Format(time.DateOnly)
		if x.unique("area", key, seen) {
			seen[key] = x.line
			r.rents = append(r.rents, a)
		}
	}
	slices.SortStableFunc(r.rents, func(a, b AreaRent) int {
		if c := strings.Compare(a.Area, b.Area); c != 0 {
			return c
		}
		return a.From.Compare(b.From)
	})
	r.areaRents = make(map[string][]AreaRent)
	for _, a := range r.rents {
		folded := written.Fold(a.Area)
		r.areaRents[folded], r.areas = append(r.areaRents[folded], a), append(r.areas, a.Area)
	}
	r.areas = slices.Compact(r.areas)
}

// checkEstimate reports figures that contradict each other by more than a
// penny: the average is the allowance times median over percentile.
func (r row) checkEstimate(a AreaRent) {
	if (a.LHAWeekPence > 0) != (a.Percentile > 0) {
		r.bad("percentile", "Fill in both this column and lha_week_pence, or leave both empty")
	}
	if a.LHAWeekPence > 0 && a.Factor == 0 {
		r.bad("factor", "This cell is empty. Enter the number to multiply lha_week_pence by to get the average rent, or enter 1")
		return
	}
	if a.LHAWeekPence == 0 || a.AverageWeekPence == 0 {
		return
	}
	// A factor of four decimals is itself off by up to half its last digit.
	want, off := float64(a.LHAWeekPence)*a.Factor, 1+float64(a.LHAWeekPence)*0.00005
	if a.ListP30Pence > 0 && a.ListMedianPence > 0 {
		exact := float64(a.ListMedianPence) / float64(a.ListP30Pence)
		if math.Abs(exact-a.Factor) > 0.0001 {
			r.bad("factor", "The value is %.4f, but list_median_pence divided by list_p30_pence is %.4f. "+
				"Correct one of these figures", a.Factor, exact)
			return
		}
		want, off = float64(a.LHAWeekPence)*exact, 1
	}
	if math.Abs(want-float64(a.AverageWeekPence)) > off {
		r.bad("estimated_average_week_pence", "The value is %d, but lha_week_pence multiplied by factor is %.0f. "+
			"Correct one of these figures", a.AverageWeekPence, want)
	}
}

// readGuesses fills guesses. If the built-in table is used with another system's rents, it keeps only their
// areas.
func (r *Reference) readGuesses(t *table) {
	r.guesses = make(map[string]AreaGuess, len(t.rows))
	seen := make(map[string]int, len(t.rows))
	for _, x := range t.rows {
		outcode, area, basis := strings.ToUpper(x.text("outcode")), x.text("area"), strings.ToLower(x.text("basis"))
		if outcode != "" && !isOutcode(outcode) {
			x.bad("outcode", "%q is not valid. Enter the first part of a postcode, like GU2", clip(outcode))
			continue
		}
		check, known := needsCheck[basis]
		if basis != "" && !known {
			x.bad("basis", "%q is not recognised. Enter “postcodes”, “split”, “border”, “council”, “name” or “nearest”", clip(basis))
			continue
		}
		if !x.unique("outcode", outcode, seen) {
			continue
		}
		seen[outcode] = x.line
		rents := r.areaRents[written.Fold(area)]
		if len(rents) == 0 {
			continue
		}
		r.guesses[outcode] = AreaGuess{Area: rents[0].Area, Basis: basis, Check: check, Second: x.optional("second_area")}
	}
}
