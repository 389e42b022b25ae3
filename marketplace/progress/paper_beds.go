package progress

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/report"
)

// shortHospitals returns a row for each group of hospitals, soonest first. It never says how many people lack a bed.
func (b *paper) shortHospitals() (rows [][]report.Cell) {
	var names []string
	months := map[string][]string{}
	for _, month := range b.outlook.Months {
		for _, g := range month.Groups {
			name := g.Name()
			if len(g.Hospitals) > maxNames {
				name = firstFew(g.Hospitals)
			}
			if months[name] == nil {
				names = append(names, name)
			}
			months[name] = append(months[name], month.Nights.From.Time().Format("Jan"))
		}
	}
	for _, name := range names {
		rows = append(rows, []report.Cell{report.Text(name), report.Rated(plural.And(months[name]), report.Amber)})
	}
	return rows
}

func (b *paper) shortageSections(beside bool) []report.Section {
	rows := b.shortHospitals()
	if len(rows) == 0 {
		return nil
	}
	t := tableOf(report.AlignLeft, "Hospital", "Too few rooms")
	t.Rows, t.Shares[0] = rows[:min(len(rows), maxRows)], 1.4
	section := report.Section{Heading: "Where beds will be short", Table: t, Beside: beside}
	if len(t.Rows) < len(rows) {
		section.Paragraphs = []string{"These are the first " + plural.Number(len(t.Rows)) + " of " + plural.Of(len(rows), "shortage") + "."}
	}
	return []report.Section{section}
}

// bedRisk is about people who had nowhere to stay, or will have nowhere.
func (b *paper) bedRisk() risk {
	r := risk{topic: "Beds", major: true}
	// A total across trusts would narrow down their hidden figures for confirmed beds.
	b.addPeople(&r, min(b.cover.noBed, 1), "arrived with no bed recorded.", housed)
	if first := slices.IndexFunc(b.outlook.Months, func(m cohort.Month) bool { return len(m.Groups) > 0 }); first >= 0 {
		r.add("There are too few rooms for the people who need one in "+b.outlook.Months[first].Nights.From.Time().Format("January 2006")+".", housed)
	}
	return r
}

const housed = "everyone has somewhere to stay"

// stayRisk is about records that are missing from stays.
func (b *paper) stayRisk() risk {
	unchecked := 0
	for _, org := range b.cover.Orgs {
		checks := b.cover.Share(org, "right_to_rent")
		unchecked += checks.due - checks.received
	}
	r := risk{topic: "Stays"}
	b.addPeople(&r, b.cover.unhoused, "ended a stay with no next home recorded.", housed)
	const noCheck, checked = "had no right to rent check recorded.", "right to rent is checked"
	if b.cover.internal && unchecked > 0 {
		r.add(plural.Count(unchecked, "person", "people")+" "+noCheck, checked)
	} else {
		b.addPeople(&r, unchecked, noCheck, checked)
	}
	if b.uncheckedRooms {
		r.add("At least one booked room has no safety check dates.", "every room is checked")
	}
	if len(b.outlook.Unlocated.Orgs) > 0 {
		r.facts = append(r.facts, "Someone who needs a bed has no workplace recorded, so there may be no room near enough.")
	}
	return r
}

// addPeople names no organisation, and says nothing among so few people that it would point to one of them.
func (b *paper) addPeople(r *risk, people int, fact, assurance string) {
	switch {
	case people == 0:
	case !isSmall(people):
		r.add("About "+report.PublishPeople(people).String()+" people "+fact, assurance)
	case !isSmall(cmp.Or(b.arrivals(), b.cover.earlier)):
		r.add("At least one person "+fact, assurance)
	}
}
