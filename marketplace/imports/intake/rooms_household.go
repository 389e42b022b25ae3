package intake

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms"
)

// These match folded text.
var (
	freeOf     = regexp.MustCompile(`^(no|non) |^nonsmok| free\b`) // "No pets", "Non-smoking", "Smoke free"
	forWomen   = regexp.MustCompile(`^(f|females?|wom[ae]n|ladies)( only)?$`)
	forAnyone  = regexp.MustCompile(`^(any|anyone|either|both|mixed|all|none|no preference)$`)
	onlyWomen  = regexp.MustCompile(`\b(females?|women|ladies)( (lodger|guest|tenant)s?)? only\b`)
	takesWomen = regexp.MustCompile(`\bonly ((take|want|accept|host)s? )?(a )?(females?|wom[ae]n|ladies)\b`)
	refusesMen = regexp.MustCompile(`^no (men|males?)( (guests|lodgers))?( please| thanks| thank you)?$`)
	saysFreeOf = regexp.MustCompile(`^(non? ?(pets|animals|smok\w+)|(pet|smoke) free)( home| household)?$`)
)

// household reads whether a home has pets or smokers, and whether only women live there.
func (r *reader) household() (has, known core.Features) {
	for _, c := range []struct {
		feature core.Features
		read    func() (yes, said bool)
	}{
		{core.NoPets, func() (bool, bool) { return r.isFreeOf("pets_in_home") }},
		{core.NoSmoking, func() (bool, bool) { return r.isFreeOf("smoking_in_home") }},
		{core.WomenOnly, func() (bool, bool) { return r.isForWomen("women_only") }},
		{core.WomenGuests, r.takesOnlyWomen},
	} {
		yes, said := c.read()
		if said {
			known |= c.feature
		}
		if yes {
			has |= c.feature
		}
	}
	if has.Has(core.WomenOnly) { // which says more
		has &^= core.WomenGuests
	}
	return has, known
}

// isFreeOf reads a column whose heading may ask either way: "Pets" or "Pet free". Only a plain answer makes a home free
// of them, so "Cat" and "No, only outside" do not.
func (r *reader) isFreeOf(field string) (free, said bool) {
	answer, heading := r.text(field), written.Fold(r.heading(field))
	yes, plain := written.YesNo(plainNumber(answer))
	switch {
	case strings.Trim(answer, "-–— ") == "", !plain && isPlaceholder(answer), strings.HasPrefix(written.Fold(answer), "not "): // "Not provided"
		return false, false
	case !plain:
		return saysFreeOf.MatchString(written.Fold(answer)), true
	}
	return yes == (freeOf.MatchString(heading) && !countHeading.MatchString(heading)), true
}

// countHeading finds "No. of pets".
var countHeading = regexp.MustCompile(`^no of `)

func (r *reader) isForWomen(field string) (yes, said bool) {
	switch cell := written.Fold(r.text(field)); {
	case forWomen.MatchString(cell):
		return true, true
	case forAnyone.MatchString(cell):
		return false, true
	}
	return r.flag(field)
}

// takesOnlyWomen also follows the words "women only" in any cell, because the safe reading is not to propose a man.
func (r *reader) takesOnlyWomen() (yes, said bool) {
	if answer := r.text("women_guests"); refusesMen.MatchString(written.Fold(answer)) || mentionsOnlyWomen(answer) {
		return true, true
	}
	if yes, said = r.isForWomen("women_guests"); said {
		return yes, true
	}
	yes = slices.ContainsFunc(r.row.Cells, mentionsOnlyWomen) || mentionsOnlyWomen(r.t.offers[r.row.Line].Words)
	if !yes && slices.ContainsFunc(r.row.Cells, mentionsPreferringWomen) {
		r.cautions = append(r.cautions, "Some hosts may prefer a woman as their guest (%s). Ask them. "+
			"If they do, enter Yes in a column called “Women guests only”.")
	}
	return yes, yes
}

func mentionsPreferringWomen(cell string) bool {
	return strings.Contains(strings.ToLower(cell), "prefer") && hasWord(foldedWords(cell), wordSet("female females woman women lady ladies"))
}

func mentionsOnlyWomen(cell string) bool {
	if !strings.Contains(strings.ToLower(cell), "only") {
		return false
	}
	return affirms(cell, onlyWomen) || affirms(cell, takesWomen)
}

// wishColumns have the headings that do not say who lives in the home.
var wishColumns = []Column{{Field: "women_guests", Label: "Women guests only", Aliases: []string{
	"women guests", "women only", "female only", "females only", "ladies only", "gender preference", "preferred gender",
}}}

// householdColumns say who lives in a home, which an arrival pack needs.
var householdColumns = []Column{{Field: "adults", Label: "Adults in the home"}, {Field: "children", Label: "Children in the home"}}

// residentsColumn says the same in one cell, as numbers that match residentsCell or in words.
var (
	residentsColumn = Column{Field: "residents", Label: "Who lives there", Aliases: []string{
		"household", "who lives in the home", "who else lives there", "who lives in your home", "who lives here", "lives with",
	}}
	residentsCell = regexp.MustCompile(`^(\d+) adults?(?: (?:and )?(\d+|no) (?:child|children|kids?))?$`)
)

func countsResidents(cell string) bool { return residentsCell.MatchString(written.Fold(cell)) }

// residentsHeading must name the home, because "Adults" alone may be how many the room sleeps.
var residentsHeading = regexp.MustCompile(`^(?:how many |number of |no of )?(adults|children)(?: including you(?:rself)?)?` +
	`(?:(?: live| living)? (?:in (?:the |your )?(?:home|house|household)|at home)| live there)(?: including you(?:rself)?)?$`)

// addHousehold gives those columns to a list of rooms, and takes them from a list of offers.
func (m Mapping) addHousehold(list string, t *Table, points []float64) {
	for i := range t.Header {
		found := residentsHeading.FindStringSubmatch(t.ungrouped(i))
		if found == nil || m.has(found[1]) {
			continue
		}
		maps.DeleteFunc(m, func(_ string, column int) bool { return column == i })
		if points[i] = 0; list == "rooms" {
			m[found[1]], points[i] = i, sure
		}
	}
}

// mostResidents is the largest number of adults, or of children, that a list may give for a home.
const mostResidents = 20

// residents needs both numbers, or a pack could say that only adults live in a home with children.
func (r *reader) residents() (h core.Household) {
	adults, children := r.text("adults"), r.text("children")
	if adults == "" && children == "" {
		found := residentsCell.FindStringSubmatch(written.Fold(r.answer("residents")))
		if found == nil {
			return h
		}
		adults, children = found[1], cmp.Or(found[2], "0")
	}
	if slices.Contains([]string{"no", "none"}, written.Fold(children)) {
		children = "0"
	}
	a, errAdults := strconv.Atoi(wholeNumber(adults))
	c, errChildren := strconv.Atoi(wholeNumber(children))
	if errAdults != nil || errChildren != nil || a < 1 || c < 0 || max(a, c) > mostResidents {
		r.warn("Settle has not recorded who lives in this home. Enter a number of adults and a number of children, such as 2 and 0.")
		return h
	}
	return core.Household{Adults: a, Children: c}
}

// availabilityColumn is kept as words. Only roomDateColumns block nights.
var availabilityColumn = Column{Field: "when_free", Label: "When the room is free", Aliases: []string{
	"when free", "room availability", "availability", "when available", "when the room available", "dates available", "available dates",
}}

var alwaysFree = regexp.MustCompile(`^((available|free|vacant)( now)?|now|immediately|always|any ?time|all year( round)?)$`)

// householdNotes keeps the host's own words about pets, people and when the room is free.
func (r *reader) householdNotes() (n rooms.HouseholdNotes) {
	if free, said := r.isFreeOf("pets_in_home"); said && !free {
		n.Pets = r.pets()
	}
	switch said := r.publicWords("residents"); {
	case countsResidents(said):
	case rooms.NamesNobody(said):
		n.Residents = said
	default:
		r.warn("Settle has left out who lives in this home, because “%s” may include a name. "+
			"Use words like “A woman and her teenage son”, or add it to the listing later.", spreadsheet.Short(said))
	}
	from, _ := r.datesInWords()
	if when := r.publicWords("when_free"); when != "" && from.IsZero() && !alwaysFree.MatchString(written.Fold(when)) {
		n.Availability = when
		r.cautions = append(r.cautions, "Leads will see what your list says about when rooms are free (%s). It is not encrypted, "+
			"and blocks no nights. To block nights, use columns called “Room available from” and “Room available until”.")
	}
	return n
}

// pets is for a home that is not free of them.
func (r *reader) pets() string {
	said := r.text("pets_in_home")
	if said == "yes" && (r.t.hasLayout(firstRooms) || r.t.hasLayout(secondRooms)) {
		r.cautions = append(r.cautions, "Settle 0.3.0 and earlier exported “yes” for pets even if the host had not said (%s). "+
			"Ask these hosts, and add any pets to their listings.")
		return ""
	}
	if _, plain := written.YesNo(plainNumber(said)); plain {
		return "Yes"
	}
	pets := rooms.PublishablePets(said)
	if pets == "" || utf8.RuneCountInString(pets) > core.MaxName {
		r.warn("Settle cannot tell which pets “%s” means. Add them to the listing after the import.", spreadsheet.Short(said))
		return ""
	}
	return pets
}

// contactDetail finds an email address or a phone number.
var contactDetail = regexp.MustCompile(`@|(\d ?){9}`)

// publicWords returns a cell that will be part of a listing. It leaves out a yes or no, which describes nothing.
func (r *reader) publicWords(field string) string {
	said := r.answer(field)
	if _, plain := written.YesNo(said); plain {
		return ""
	}
	if utf8.RuneCountInString(said) > core.MaxName || contactDetail.MatchString(said) {
		r.warn("Settle has left out the words under “%s”. Use up to %d characters, with no contact details.", r.heading(field), core.MaxName)
		return ""
	}
	return said
}
