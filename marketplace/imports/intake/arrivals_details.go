package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// detailColumns are an arrival's taxi, their wish about a volunteer, who pays their rent and which rooms they can have.
var detailColumns = []Column{
	{"taxi", "Taxi firm", []string{
		"taxi company", "taxi name", "taxi provider", "taxi details", "cab firm", "cab company", "minicab firm", "transfer company",
	}, false},
	{"taxi_phone", "Taxi phone", []string{
		"taxi number", "taxi no", "taxi tel", "taxi telephone", "taxi mobile", "taxi contact", "taxi phone number", "taxi phone no",
		"taxi telephone number", "taxi contact number", "taxi firm phone", "taxi firm number", "taxi firm phone number", "taxi firm tel",
		"taxi company phone", "taxi company number", "taxi company phone number", "taxi driver phone", "taxi driver number",
		"cab phone", "cab number",
	}, false},
	{"volunteer_wish", "Wish about a volunteer", []string{
		"wish", "wishes", "buddy wish", "buddy wishes", "volunteer wishes", "buddy gender", "volunteer gender", "driver preference",
		"preferred buddy gender", "buddy gender preference", "preferred gender of buddy", "preferred volunteer gender",
	}, false},
	{"taxi_fare", "Who pays for the taxi", []string{"who pays for taxi", "who pays taxi", "taxi paid by"}, false},
	{"rent_payer", "Who pays the rent", []string{
		"who pays rent", "rent paid by", "accommodation paid by", "who pays for accommodation",
	}, false},
	{"womens_room", "Can have a room for women", nil, false},
	{"meeter", "Colleague who will meet them", []string{"met by", "picked up by", "collected by"}, false},
	{"meeter_phone", "Phone of the colleague who will meet them", nil, false},
	{"named_buddy", "Named buddy", []string{"buddy name", "pastoral buddy"}, false},
	{"named_buddy_phone", "Phone of the named buddy", nil, false},
	{"named_mentor", "Named mentor", nil, false},
	{"named_mentor_phone", "Phone of the named mentor", nil, false},
}

// firmAndPhone matches "Wey Cars (tel. 01632 960123)". A firm has no long number, so a cell with 2 numbers stays whole.
var firmAndPhone = regexp.MustCompile(`(?i)^(\D*?\d{0,3}\D*?\pL\.?)[\s,;:/(–-]+(?:(?:tel|phone|on)\b[.:\s]*)?` +
	`((?:\+44|0)(?:[ -]?\d){9,10})\)?$`)

func isDetail(c Column) bool {
	return slices.ContainsFunc(detailColumns, func(d Column) bool { return d.Field == c.Field })
}

// learnDetails adds the headings without their single words, so that "Phone" stays the person's own.
func (v *vocabulary) learnDetails() {
	for _, c := range detailColumns {
		for _, name := range append([]string{written.Fold(c.Field), written.Fold(c.Label)}, c.Aliases...) {
			v.senses[name] = []sense{{key: c.Field}}
		}
	}
}

// details reads detailColumns. A yes or no names no firm and no wish.
func (r *arrivalReader) details(p *core.Personal) {
	stated := func(field string) string {
		said := r.answer(field)
		if _, flag := written.YesNo(said); flag || slices.Contains([]string{"no preference", "any", "either"}, written.Fold(said)) {
			return ""
		}
		return said
	}
	p.Taxi, p.TaxiPhone, p.Wish = stated("taxi"), numberToRing(stated("taxi_phone")), cmp.Or(stated("volunteer_wish"), r.wishInPreference())
	p.TaxiFare = stated("taxi_fare")
	p.MetBy, p.MetByPhone = stated("meeter"), numberToRing(stated("meeter_phone"))
	for _, kind := range arrivals.NamedKinds {
		field := "named_" + kind.String()
		p.SetHelper(kind, stated(field), r.localNumber(numberToRing(stated(field+"_phone"))))
	}
	p.WomensRoom = womensRoomIn(r.answer("womens_room"))
	if parts := firmAndPhone.FindStringSubmatch(p.Taxi); parts != nil && p.TaxiPhone == "" {
		p.Taxi, p.TaxiPhone = parts[1], parts[2]
	}
	if written.SpoiltNumber(p.TaxiPhone) {
		r.warn("The taxi’s phone number “%s” was not imported because the spreadsheet has rounded it. %s", spreadsheet.Short(p.TaxiPhone), howToSave)
		p.TaxiPhone = ""
	}
	p.TaxiPhone, p.MetByPhone = r.localNumber(p.TaxiPhone), r.localNumber(p.MetByPhone)
}

// womensRoomIn also reads a column of M and F, which only the user can choose. Any other answer is left for a lead to ask about.
func womensRoomIn(cell string) string {
	switch written.Fold(cell) {
	case "f", "female", "woman", "y", "yes", "true":
		return guests.WomensRoomYes
	case "m", "male", "man", "n", "no", "false":
		return guests.WomensRoomNo
	}
	return ""
}

// wishInPreference returns a buddy preference that only a lead can meet, such as "female".
func (r *arrivalReader) wishInPreference() string {
	said := r.answer("match_by")
	if slices.ContainsFunc(listed(strings.ReplaceAll(said, " and ", ",")), func(item string) bool {
		return !isMatchPhrase(written.Fold(item)) && core.IsVolunteerWish("buddy "+item)
	}) {
		return said
	}
	return ""
}

func isMatchPhrase(said string) bool {
	for _, phrases := range matchPhrases {
		if slices.Contains(phrases, said) {
			return true
		}
	}
	return false
}
