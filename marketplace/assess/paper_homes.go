package assess

import (
	"context"
	"slices"

	"settle.example/settle/internal/feature/catchup"
	"settle.example/settle/internal/feature/support"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

const homesNote = "Staff homes are spare rooms in colleagues’ own homes. Imported stays with no known room or host are not counted as these. " +
	"A guest who arrived in the period counts as phoned once their first call is recorded. That share is rounded to the nearest 10%."

const phonedLabel = "Guests phoned after arriving"

// readHomes adds where guests stayed, and whether they were phoned, to both periods.
func (b *paper) readHomes(ctx context.Context) (err error) {
	now, previous := &b.periods.now, &b.periods.previous
	for _, p := range []*period{now, previous} {
		if p.ledger.Supply, err = b.src.Nights(ctx, marketplace.NightsFilter{From: p.From, To: p.To, By: marketplace.BySupply}); err != nil {
			return err
		}
	}
	earlier, err := b.arrived(ctx, support.Filter{Landed: previous.Range, Detail: support.Steps})
	now.phoned, previous.phoned = b.phoned(b.cover.people, now.From), b.phoned(earlier, previous.From)
	return err
}

func (b *paper) phoned(people support.People, from marketplace.Date) report.Cell {
	calls := people.Where(func(x *support.Person) bool { return x.Guest && x.Landed >= from }).Count(catchup.First)
	share := Share{due: calls.Due, received: calls.Received}
	if b.besideArrivals(report.PublishPeople(share.FewOf())) == report.Suppressed() {
		return report.Suppressed()
	}
	return share.Cell()
}

// hosts returns how many staff had a guest in their home.
func (p period) hosts() report.Cell {
	home := marketplace.SupplyHome.String()
	i := slices.IndexFunc(p.ledger.Supply, func(r marketplace.NightsRow) bool { return r.Supply == home })
	if nights, _ := p.ledger.NightsIn(home).Number(); nights == 0 { // hosts are hidden, unknown or zero if their nights are
		return p.ledger.InStaffHomes()
	}
	return report.PublishPeople(p.ledger.Supply[i].Hosts)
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
		{marketplace.SupplyHome.String(), "Nights in staff homes"},
		{marketplace.SupplyTrust.String(), "Nights in trust rooms"},
		{marketplace.SupplyUniversity.String(), "Nights in university rooms"},
		{marketplace.SupplyNotRecorded, "Nights with no recorded type of room"},
	} {
		nights, before := now.ledger.NightsIn(kind.Key), previous.ledger.NightsIn(kind.Key)
		if i == 0 || nights != report.Int(0) || before != report.Int(0) {
			row(kind.Label, nights, before)
		}
	}
	row("Hosts who had a guest (to the nearest 5)", now.hosts(), previous.hosts())
	if now.phoned != notDue || previous.phoned != notDue {
		row(phonedLabel, now.phoned, previous.phoned)
	}
	if s := b.safety; s != nil && s.allowed {
		row("Guests who said whether they felt safe (to the nearest 5)"+b.only(s.org), b.answered(s.now), b.answered(s.previous))
	}
	return report.Section{Heading: "Homes and calls", Table: t}
}
