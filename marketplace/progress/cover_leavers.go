package progress

import (
	"fmt"

	"settle.example/settle/marketplace/report"
)

// LeftWithin returns how many of an organisation's arrivals are recorded as having left within some months of arriving.
func (c *Cover) LeftWithin(org string, months int) report.Cell {
	if isSmall(len(c.people)) { // or a star instead of zero would say that one of them has left
		return c.Arrivals(org)
	}
	n := 0
	for _, person := range c.people.At(org).Leavers() {
		if monthsBefore(person.Left, months).From <= person.Landed {
			n++
		}
	}
	return report.PublishPeople(n)
}

func (c *Cover) leaverSections() []report.Section {
	const heading = "People who have left"
	if isSmall(len(c.people)) {
		return proseSection(heading, "Too few people arrived in this period to say whether any have left.")
	}
	if len(c.people.Leavers()) == 0 {
		return proseSection(heading, "Nobody who arrived in this period is recorded as having left their trust.")
	}
	intro := proseSection(heading, "These figures only count leavers whom a lead has recorded, among people who arrived in this period. "+
		"They may still rise. A star (*) means 1 to 7 people, and other numbers are rounded to the nearest 5.")
	return c.p.sideBySide(intro[0], "Left the trust", c.Orgs, []comparison{
		{"Within 6 months", func(org string) report.Cell { return c.LeftWithin(org, 6) }},
		{"Within 12 months", func(org string) report.Cell { return c.LeftWithin(org, 12) }},
		{"At any time", func(org string) report.Cell { return report.PublishPeople(len(c.people.At(org).Leavers())) }},
	})
}

// retentionMonths is how far back the board paper looks for leavers. Few leave in the quarter that they arrive.
const retentionMonths = 24

// leaversSentence never says that the others are still in post, because only recorded leavers are known.
func (b *paper) leaversSentence() string {
	if isSmall(len(b.recent)) {
		return fmt.Sprintf("Too few people arrived in the last %d months to say whether any have left.", retentionMonths)
	}
	arrived, left := "those", "none"
	if total := b.besideArrivals(report.PublishPeople(len(b.recent))); total != report.Suppressed() {
		arrived = "about " + total.String()
	}
	if n := len(b.recent.Leavers()); isSmall(n) {
		left = "fewer than 8"
	} else if n > 0 {
		left = "about " + report.PublishPeople(n).String()
	}
	return fmt.Sprintf("Of %s who arrived in the last %d months, %s are recorded as having left.", arrived, retentionMonths, left)
}

func (b *paper) leaversRisk() risk {
	left := len(b.recent.Leavers())
	if left == 0 || isSmall(len(b.recent)) {
		return risk{}
	}
	r := risk{topic: "Leavers", major: true}
	fact := "About " + report.PublishPeople(left).String() + " recent arrivals have left their trust."
	if isSmall(left) {
		fact = "At least one recent arrival has left their trust."
	}
	r.add(fact, "leavers are asked why they left")
	return r
}
