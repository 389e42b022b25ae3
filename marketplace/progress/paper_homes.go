package progress

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

func (p *Progress) homesNote() string {
	return "Staff homes are spare rooms in colleagues’ own homes. Imported stays with no known room or host are not counted as these. " +
		"A guest who arrived in the period counts as phoned if their first call is recorded as made no more than a week late." +
		p.unlessExact(" That share is rounded to the nearest 10%, but 100% means every guest.")
}

const phonedLabel = "Guests phoned after arriving"

// readHomes adds where guests stayed, and whether they were phoned, to both periods.
func (b *paper) readHomes(ctx context.Context) (err error) {
	now, previous := &b.periods.now, &b.periods.previous
	for _, p := range []*period{now, previous} {
		if p.ledger.Supply, err = b.src.Nights(ctx, nights.Filter{From: p.From, To: p.To, By: nights.BySupply}); err != nil {
			return err
		}
		p.ledger.Whole.Nights = b.roundNights(p.ledger.Whole.Nights)
		for i, row := range p.ledger.Supply {
			p.ledger.Supply[i].Nights = b.roundNights(row.Nights)
		}
	}
	earlier, err := b.src.Arrived(ctx, support.Filter{Landed: previous.Range, Detail: support.Steps})
	b.countCalls(now, b.cover.people)
	b.countCalls(previous, earlier)
	return err
}

// countCalls counts every guest who has landed, because a call that was marked as not needed was not made.
func (b *paper) countCalls(in *period, people support.People) {
	guests := people.Where(func(x *support.Person) bool {
		return x.Guest && x.Landed >= in.From && x.Outcome(catchup.First) != support.BeforeSettle
	})
	phoned := guests.With(catchup.First, support.Received)
	in.lateCalls = len(phoned.Where(func(x *support.Person) bool { return x.PhonedLate }))
	in.calls = Share{due: len(guests), received: len(phoned) - in.lateCalls, exact: b.exact}
}

func (b *paper) phoned(in period) report.Cell {
	if few := in.calls.FewOf(); few > 0 && b.besideArrivals(report.PublishPeople(few)) == report.Suppressed() {
		return report.Suppressed()
	}
	return in.calls.strictCell()
}

// hosts returns how many staff had a guest in their home.
func (b *paper) hosts(in period) report.Cell {
	i := slices.IndexFunc(in.ledger.Supply, func(r nights.Row) bool {
		return r.Supply == core.SupplyHome.String() && r.Nights > 0
	})
	if nights := in.ledger.InStaffHomes(); i < 0 || nights == report.Suppressed() { // hosts are hidden, unknown or zero if their nights are
		return nights
	}
	return peopleCell(in.ledger.Supply[i].Hosts, b.exact)
}

// nightsIn gives a minimum for staff homes instead of a star, if there is one.
func (p period) nightsIn(supply string) report.Cell {
	nights := p.ledger.NightsIn(supply)
	if nights == report.Suppressed() && supply == core.SupplyHome.String() {
		return p.ledger.InStaffHomes()
	}
	return nights
}

// answered returns how many guests said whether they felt safe. Beside a hidden share, it would show that someone said no.
func (b *paper) answered(f safety.Figures) report.Cell {
	if feltSafe(f) == report.Suppressed() {
		return report.Suppressed()
	}
	return b.besideArrivals(report.PublishPeople(f.Guests))
}

func (b *paper) homesSection() report.Section {
	t := tableOf(report.AlignRight, "Figure", "This period", "Previous period")
	t.Shares[0] = 3
	row := func(label string, cells ...report.Cell) { t.Rows = append(t.Rows, append(textCells(label), cells...)) }
	now, previous := b.periods.now, b.periods.previous
	for i, kind := range []Choice{
		{core.SupplyHome.String(), "Nights in staff homes"},
		{core.SupplyTrust.String(), "Nights in trust rooms"},
		{core.SupplyUniversity.String(), "Nights in university rooms"},
		{nights.SupplyNotRecorded, "Nights with no recorded type of room"},
	} {
		nights, before := now.nightsIn(kind.Key), previous.nightsIn(kind.Key)
		if i == 0 || nights != report.Int(0) || before != report.Int(0) {
			row(kind.Label, nights, before)
		}
	}
	row("Hosts who had a guest"+b.unlessExact(" (to the nearest 5)"), b.hosts(now), b.hosts(previous))
	if s := b.safety; b.exact && s.now.HostsWithGuests+s.previous.HostsWithGuests > 0 {
		row(approvedLabel, approvals(s.now).Cell(), approvals(s.previous).Cell())
	}
	if now.calls.due+previous.calls.due > 0 {
		row(phonedLabel, b.phoned(now), b.phoned(previous))
	}
	if s := b.safety; s.allowed && !b.periods.hidesAnswers {
		row("Guests who said whether they felt safe (to the nearest 5)"+b.only(s.org), b.answered(s.now), b.answered(s.previous))
	}
	return report.Section{Heading: "Homes and calls", Table: t}
}
