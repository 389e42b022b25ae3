package intake

import (
	"maps"
	"slices"
	"strconv"

	"settle.example/settle/internal/lazy/regexp"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/written"
)

// These match folded text.
var (
	freeOf      = regexp.MustCompile(`^(no|non) |^nonsmok| free\b`) // "No pets", "Non-smoking", "Smoke free"
	forWomen    = regexp.MustCompile(`^(f|females?|wom[ae]n|ladies)( only| preferred)?$`)
	forAnyone   = regexp.MustCompile(`^(any|anyone|either|both|mixed|all|none|no preference)$`)
	onlyWomen   = regexp.MustCompile(`\b(females?|women|ladies)( (lodger|guest|tenant)s?)? only\b`)
	notOnlyThem = regexp.MustCompile(`\b(not|no longer)( a| for)? (females?|women|ladies)`)
)

// household reads whether a home has pets or smokers, and whether it takes women only.
func (r *reader) household() (has, known marketplace.Features) {
	for _, c := range []struct {
		feature marketplace.Features
		read    func() (yes, said bool)
	}{
		{marketplace.NoPets, func() (bool, bool) { return r.isFreeOf("pets_in_home") }},
		{marketplace.NoSmoking, func() (bool, bool) { return r.isFreeOf("smoking_in_home") }},
		{marketplace.WomenOnly, r.isWomenOnly},
	} {
		yes, said := c.read()
		if said {
			known |= c.feature
		}
		if yes {
			has |= c.feature
		}
	}
	return has, known
}

// isFreeOf reads a column whose heading may ask either way: "Pets" or "Pet free".
func (r *reader) isFreeOf(field string) (free, said bool) {
	if need, understood := readNeed(r.text(field), new(family)); need&(marketplace.NeedNoPets|marketplace.NeedNoSmoking) != 0 && understood {
		return true, true
	}
	yes, said := r.flag(field)
	heading := written.Fold(r.heading(field))
	return said && yes == (freeOf.MatchString(heading) && !countHeading.MatchString(heading)), said
}

// countHeading finds "No. of pets".
var countHeading = regexp.MustCompile(`^no of `)

func (r *reader) isWomenOnly() (yes, said bool) {
	switch cell := written.Fold(r.text("women_only")); {
	case forWomen.MatchString(cell):
		return true, true
	case forAnyone.MatchString(cell):
		return false, true
	case cell != "":
		return r.flag("women_only")
	}
	words := written.Fold(r.text("title") + " " + r.texts("description") + " " + r.text("house_rules"))
	yes = onlyWomen.MatchString(words) && !notOnlyThem.MatchString(words)
	return yes, yes
}

// householdColumns say who lives in a home, which an arrival pack needs.
var householdColumns = []Column{{Field: "adults", Label: "Adults in the home"}, {Field: "children", Label: "Children in the home"}}

// residentsHeading must name the home, because "Adults" alone may be how many the room sleeps.
var residentsHeading = regexp.MustCompile(`^(?:how many |number of |no of )?(adults|children)(?: including you(?:rself)?)?` +
	`(?:(?: live| living)? (?:in (?:the |your )?(?:home|house|household)|at home)| live there)(?: including you(?:rself)?)?$`)

// addHousehold gives those columns to a list of rooms, and takes them from a list of offers.
func (m Mapping) addHousehold(list string, t *Table, points []float64) {
	for i, heading := range t.Header {
		found := residentsHeading.FindStringSubmatch(written.Fold(unbracketed(heading)))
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
func (r *reader) residents() (h marketplace.Household) {
	adults, children := r.text("adults"), r.text("children")
	if adults == "" && children == "" {
		return h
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
	return marketplace.Household{Adults: a, Children: c}
}
