package progress

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

const costNote = "The cost is the part of the rent that trusts are recorded as paying, whether or not they have paid it yet. " +
	"It leaves out rent that guests pay, stays with no recorded payer, imported past stays and staff time."

const hiddenCostNote = " It is hidden if either the cost or the remaining rent covers fewer than 8 guests or only one room."

const nightlyCostNote = "The cost for each night is the cost divided by all the nights that guests stayed, whoever paid."

// costs is what trusts spent in both periods.
type costs struct {
	org           string // empty for every trust
	now, previous cost
}

// cost is an amount as it may be published, with the same trusts' published nights.
type cost struct {
	amount, nights report.Cell
	atLeast        bool // a trust may also have paid for other stays
}

func (c cost) whole() report.Cell {
	if c.atLeast {
		return report.Text("At least " + c.amount.String())
	}
	return c.amount
}

// aNight divides one published figure by another, so it reveals nothing more.
func (c cost) aNight() report.Cell {
	pence, shown := c.amount.Number()
	nights, _ := c.nights.Number()
	switch {
	case !shown:
		return c.amount
	case nights == 0:
		return report.Text("No nights")
	}
	return cost{amount: report.Pence((pence + nights/2) / nights), atLeast: c.atLeast}.whole()
}

// readCost returns what trusts spent. A lead can only include their own trust, and other members none.
func (b *paper) readCost(ctx context.Context) (c *costs, err error) {
	if !b.me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, nil
	}
	c = &costs{}
	if !b.me.Roles.Has(core.RoleCoordinator) {
		c.org = b.System.OrgOn(b.me.Org, b.Today)
	}
	if c.now, err = costIn(ctx, b.src, b.periods.now, c.org); err != nil {
		return nil, err
	}
	c.previous, err = costIn(ctx, b.src, b.periods.previous, c.org)
	c.now.amount, c.previous.amount = b.roundAmount(c.now.amount), b.roundAmount(c.previous.amount)
	return c, err
}

func costIn(ctx context.Context, src Source, in period, only string) (cost, error) {
	whole := in.total
	if only != "" {
		whole = in.of(only)
	}
	if rent, _ := whole.Rent.Number(); rent == 0 { // the cost is hidden or zero if the rent is
		return cost{amount: whole.Rent, nights: whole.Nights}, nil
	}
	stays, err := src.Stays(ctx, nights.Filter{From: in.From, To: in.To, GuestOrg: only, Follow: true, Unnamed: true})
	if err != nil {
		return cost{}, err
	}
	spent, lacksPayer := map[core.ID]core.Pence{}, false
	for org := range in.byOrg {
		if only != "" && org != only {
			continue
		}
		books, err := src.PaymentBooks(ctx, org)
		if err != nil {
			return cost{}, err
		}
		maps.Copy(spent, books.Cost(in.Range))
		lacksPayer = lacksPayer || books.LacksPayer(in.Range)
	}
	c := publishCost(stays, spent, lacksPayer, in.ledger.Internal)
	c.nights = whole.Nights
	return c, nil
}

// publishCost also protects the remaining rent, which a reader can work out from the total.
func publishCost(stays []nights.Stay, spent map[core.ID]core.Pence, lacksPayer, exact bool) cost {
	var paid, remaining []nights.Stay
	var sum core.Pence
	for _, s := range stays {
		share := min(spent[s.Booking], s.Rent())
		spent[s.Booking] -= share
		sum += share
		if share > 0 {
			paid = append(paid, s)
		}
		if share < s.Rent() {
			remaining = append(remaining, s)
		}
	}
	imported := slices.ContainsFunc(remaining, func(s nights.Stay) bool { return s.Imported != nil })
	switch {
	case sum == 0:
		return cost{amount: report.Text("None recorded")}
	case exact:
		return cost{amount: report.Pence(int64(sum)), atLeast: imported || lacksPayer}
	case couldIdentify(paid) || couldIdentify(remaining):
		return cost{amount: report.Suppressed()}
	}
	return cost{amount: report.Estimate(int64(sum)), atLeast: imported || lacksPayer}
}

// couldIdentify counts one guest for each stay, because those who share a room may have different payers.
func couldIdentify(stays []nights.Stay) bool {
	guests, rooms := map[core.ID]bool{}, map[core.ID]bool{}
	for _, s := range stays {
		var first core.ID
		if len(s.Persons) > 0 {
			first = s.Persons[0]
		}
		guests[first], rooms[s.Room] = true, true
	}
	return isSmall(len(guests)) || len(rooms) == 1
}
