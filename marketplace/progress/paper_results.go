package progress

import (
	"context"
	"fmt"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// An internal paper starts with what a director asks: who was housed, what that saved, what hotels cost and who stayed on.

const hotelsNote = "Hotel nights are those that guests have slept, whoever paid. They are not part of the nights provided, the rent or the savings."

const onlyLeadsNote = "Only a trust’s own leads can count why its people left, and its medical support workers who have become registered."

// internalResults is for a printed paper.
func (b *paper) internalResults(previous period) report.Section {
	now, hotels := b.periods.now, b.periods.now.hotels
	s := report.Section{Layout: report.Glance}
	tile := func(figure, label string) { s.Rows = append(s.Rows, report.Row{Label: label, Value: figure}) }

	people := now.ledger.Whole.People
	housed := nounFor(people, "person", "people") + " housed"
	if hosts, _ := b.hosts(now).Number(); hosts > 0 {
		housed += ", with " + plural.Of(int(hosts), "host")
	}
	tile(plural.Number(people), housed)
	tile(now.total.Nights.String(), nounFor(now.ledger.Whole.Nights, "night", "nights")+" provided"+changeSince(previous.total.Nights, now.total.Nights))
	tile(now.total.Saving.String(), "saved on local rents (estimated)")
	tile(plural.Number(hotels.Nights), nounFor(hotels.Nights, "hotel night", "hotel nights"))
	tile(hotelCostInPounds(hotels), "cost of hotels, whoever paid")

	var inHomes string
	if homes := now.ledger.InStaffHomes(); homes != now.total.Nights {
		inHomes = "Nights in staff homes: " + homes.String() + "."
	}
	for _, words := range []string{sentences(b.staffSentences()...), sentences(inHomes, now.caveat(), hotels.LeftOut(), b.beforeSettle())} {
		if words != "" {
			s.Paragraphs = append(s.Paragraphs, words)
		}
	}
	return s
}

func nounFor(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

func sentences(all ...string) string {
	return strings.Join(strings.Fields(strings.Join(all, " ")), " ")
}

// hotelCostInPounds is short enough for a tile.
func hotelCostInPounds(h nights.Hotels) string {
	if h.Nights > 0 && h.Unpriced == h.Nights {
		return report.NotKnown
	}
	return "£" + plural.Number(int(h.Cost+50)/100)
}

// internalOpening is the same results for the other formats.
func (b *paper) internalOpening() []string {
	now := b.periods.now
	results := plural.Count(now.ledger.Whole.People, "person was", "people were") + " housed for " + plural.Of(now.ledger.Whole.Nights, "night") + "."
	if isPositive(now.total.Saving) {
		results += " This saved an estimated " + now.total.Saving.String() + " on local rents."
	}
	if now.hotels.Nights == 0 {
		results += " No nights in hotels are recorded."
	}

	all := []string{"Results: " + sentences(results, now.hotels.Words())}
	if staff := sentences(b.staffSentences()...); staff != "" {
		all = append(all, "Staff: "+staff)
	}
	return all
}

// readStaff finds nobody unless the author is also a lead, and then only the people at their trust.
func (b *paper) readStaff(ctx context.Context) (err error) {
	b.staff, err = b.src.Arrived(ctx, support.Filter{Landed: core.Range{To: b.Today + 1}, Detail: support.Private})
	return err
}

// recentStaff is the part of [paper.recent] whose leavers are counted exactly.
func (b *paper) recentStaff() support.People {
	since := monthsBefore(b.Today+1, retentionMonths).From
	return b.staff.Where(func(p *support.Person) bool { return p.Landed >= since })
}

func (b *paper) staffSentences() (all []string) {
	if recent := b.recentStaff(); len(recent) > 0 {
		left := "none are"
		if n := len(recent.Leavers()); n > 0 {
			left = plural.Count(n, "is", "are")
		}
		all = append(all, fmt.Sprintf("Of %s who arrived at %s in the last %d months, %s recorded as having left.",
			plural.Number(len(recent)), b.Name(recent[0].Org), retentionMonths, left))
		if reasons := recent.ReasonsInWords(); reasons != "" {
			all = append(all, "Reasons: "+reasons+".")
		}
	}
	if workers := b.staff.SupportWorkers(); len(workers) > 0 {
		all = append(all, "Medical support workers who have become registered: "+plural.Number(len(workers.Registered()))+" of "+plural.Number(len(workers))+".")
	}
	if unreadable := b.staff.Unreadable(); len(unreadable) > 0 {
		all = append(all, "The author cannot read "+plural.Of(len(unreadable), "record")+" of doctors or medical support workers.")
	}
	return all
}

// staffSections has the same counts as a table, for a workbook or a script.
func (b *paper) staffSections() []report.Section {
	if len(b.staff) == 0 {
		return nil
	}
	t := tableOf(report.AlignRight, "Figure", "People")
	t.Shares[0] = 4
	row := func(label string, n int) { t.Rows = append(t.Rows, append(textCells(label), report.Int(int64(n)))) }

	recent, workers := b.recentStaff(), b.staff.SupportWorkers()
	row(fmt.Sprintf("Arrived in the last %d months", retentionMonths), len(recent))
	row("Of those, have left", len(recent.Leavers()))
	for _, reason := range recent.ByReason() {
		row("Reason for leaving: "+reason.Label(), reason.People)
	}
	row("Medical support workers", len(workers))
	row("Of those, have become registered", len(workers.Registered()))
	return []report.Section{{Heading: "Leavers and registration", Paragraphs: []string{"These figures only cover " + b.Name(b.staff[0].Org) + "."}, Table: t}}
}
