package amend

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// mergedWith returns the change that gives t the values of both records.
func (t Twin) mergedWith(gone Twin, ref *assets.Reference, choices *MergeChoices) arrivals.ChangeArrival {
	last, first := t, gone
	if first.written > last.written {
		last, first = first, last
	}
	name, otherName := mergedName(t.Personal, gone.Personal, choices)
	if includesName(last.Personal, name) && otherName == "" {
		name = last.Personal // its capitals or accents may be a correction
	}
	landing := t.landingWith(gone, choices)
	facts := mergedFacts(last.whole, first.whole, ref, choices)
	facts.Org, facts.At, facts.Airport = t.Facts.Org, landing.at, landing.airport
	choices.Drop("Trust", ref.OrganisationName(t.Facts.Org), ref.OrganisationName(gone.Facts.Org))

	p := mergedPersonal(guests.WithoutMistyped(last.Personal), guests.WithoutMistyped(first.Personal), choices)
	p.Given, p.Family, p.Flight, p.Terminal = name.Given, name.Family, landing.flight, landing.terminal
	if otherName != "" {
		p.Note = written.AddLines(p.Note, "Also recorded as: "+otherName)
	}
	p.Reference = cmp.Or(t.Personal.Reference, gone.Personal.Reference) // it belongs with the record's import key
	choices.Drop("Reference", p.Reference, gone.Personal.Reference)
	return arrivals.ChangeArrival{Arrival: t.ID, Facts: facts, Alias: aliasAfterMerge(facts, last, first), Personal: &p}
}

// aliasAfterMerge only keeps an alias whose staff group, day and airport are still right.
func aliasAfterMerge(facts core.ArrivalFacts, records ...Twin) string {
	facts.Group = core.PlainGroup(facts.Group)
	for _, t := range records {
		if t.alias != "" && t.Facts.Alias() == facts.Alias() {
			return t.alias
		}
	}
	return facts.Alias()
}

func mergedFacts(f core.ArrivalFacts, other core.ArrivalFacts, ref *assets.Reference, choices *MergeChoices) core.ArrivalFacts {
	f.Group = PickValue(choices, "Staff group", f.Group, other.Group, func(group string) string {
		if group == core.GroupOther { // which is what a list without professions gives
			return ""
		}
		return ref.StaffGroupLabel(group)
	})
	f.Site = PickValue(choices, "Workplace", f.Site, other.Site, func(code string) string {
		site, _ := ref.Workplace(code)
		return JoinKnown(cmp.Or(site.Name, code), site.Postcode)
	})
	f.Route = PickValue(choices, "Recruitment route", f.Route, other.Route, core.Route.Label)
	f.Nights = PickValue(choices, "Nights needed", f.Nights, other.Nights, strconv.Itoa)
	f.Budget = PickValue(choices, "Budget", f.Budget, other.Budget, core.Pence.Week)
	f.Needs |= other.Needs
	f.Languages = JoinLanguages(f.Languages, other.Languages, choices)
	return f
}

// JoinLanguages returns the languages of both records, as many as fit. It reports the rest as dropped.
func JoinLanguages(own, other []string, choices *MergeChoices) []string {
	all := slices.Clone(own)
	for _, language := range other {
		if !slices.Contains(all, language) {
			all = append(all, language)
		}
	}
	n := min(len(all), core.MaxLanguages)
	choices.Drop("Languages", JoinKnown(all[:n]...), JoinKnown(all[n:]...))
	return all[:n]
}

func mergedPersonal(p core.Personal, other core.Personal, choices *MergeChoices) core.Personal {
	p.Email = choices.Text("Email", p.Email, other.Email)
	p.Phone = choices.Text("Phone", p.Phone, other.Phone)
	if p.MeeterWords()+other.MeeterWords() != "" {
		p.SetPickup(mergedPickup(p, other, choices))
		other.SetPickup(p)
	}
	if conflict(p.Taxi, other.Taxi) { // one firm must not get the other's number
		taxi := PickValue(choices, "Taxi", &p, &other, (*core.Personal).TaxiWords)
		p.Taxi, p.TaxiPhone = taxi.Taxi, taxi.TaxiPhone
	} else {
		p.Taxi = cmp.Or(p.Taxi, other.Taxi)
		p.TaxiPhone = choices.Text("Taxi phone number", p.TaxiPhone, other.TaxiPhone)
	}
	for _, kind := range arrivals.NamedKinds { // a name keeps its own number
		words := func(p *core.Personal) string { return JoinKnown(p.Helper(kind)) }
		kept := &p
		if words(&p) == "" {
			kept = &other
		} else if conflict(words(&p), words(&other)) {
			kept = PickValue(choices, "Named "+kind.String(), &p, &other, words)
		}
		name, phone := kept.Helper(kind)
		p.SetHelper(kind, name, phone)
	}
	p.TaxiFare = choices.Text("Who pays for the taxi", p.TaxiFare, other.TaxiFare)
	p.Wish = choices.Text("Wish about a volunteer", p.Wish, other.Wish)
	p.WomensRoom = choices.Text("Can have a room for women", p.WomensRoom, other.WomensRoom)
	p.Note = written.AddLines(other.Note, p.Note)
	return p
}

// mergedPickup returns the record whose pickup stays, so that a colleague never gets someone else's number.
func mergedPickup(p core.Personal, other core.Personal, choices *MergeChoices) core.Personal {
	words := func(p *core.Personal) string { return cmp.Or(p.TaxiWords(), p.MeeterWords()) }
	switch {
	case conflict(words(&p), words(&other)):
		return *PickValue(choices, "Who will meet them", &p, &other, words)
	case words(&p) == "":
		return other
	}
	return p
}

// mergedName returns the record whose name stays, and the other name unless it is only a shorter form. A record usually
// keeps the name that its list uses, so that a later import recognises both.
func mergedName(p core.Personal, other core.Personal, choices *MergeChoices) (kept core.Personal, dropped string) {
	whole := func(p core.Personal) string { return strings.TrimSpace(p.Given + " " + p.Family) }
	switch {
	case includesName(p, other):
		return p, ""
	case includesName(other, p):
		return other, ""
	case PickValue(choices, "Name", p, other, whole) == other:
		return other, whole(p)
	}
	return p, whole(other)
}

// flightPlan is chosen as a whole, so that a merge never puts one flight's number with another's day or airport.
type flightPlan struct {
	at                        core.Instant
	airport, terminal, flight string
}

// landingWith prefers the landing that was recorded last, whatever else has been saved since.
func (t Twin) landingWith(gone Twin, choices *MergeChoices) flightPlan {
	newer := flightPlan{t.Facts.At, t.Facts.Airport, t.Personal.Terminal, t.Personal.Flight}
	older := flightPlan{gone.Facts.At, gone.Facts.Airport, gone.Personal.Terminal, gone.Personal.Flight}
	if gone.landingSet > t.landingSet {
		newer, older = older, newer
	}
	return PickValue(choices, "Arrival", newer.filledFrom(older), older.filledFrom(newer), flightPlan.words)
}

func (p flightPlan) filledFrom(other flightPlan) flightPlan {
	if conflict(p.airport, other.airport) {
		return p
	}
	p.airport = cmp.Or(p.airport, other.airport)
	if conflict(p.flight, other.flight) || p.at.Date() != other.at.Date() {
		return p
	}
	p.terminal, p.flight = cmp.Or(p.terminal, other.terminal), cmp.Or(p.flight, other.flight)
	if core.MayLackTime(p.at) {
		p.at = other.at
	}
	return p
}

func (p flightPlan) words() string {
	if p.terminal != "" {
		p.terminal = "terminal " + p.terminal
	}
	return JoinKnown(core.LandingInFull(p.at), p.airport, p.terminal, p.flight)
}

// conflict reports whether two texts are both known and differ.
func conflict(a, b string) bool { return a != "" && b != "" && !written.SameText(a, b) }

// JoinKnown joins the parts that are not empty with commas.
func JoinKnown(parts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(parts), func(s string) bool { return s == "" }), ", ")
}
