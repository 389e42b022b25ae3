package rentcap

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Amounts outside this range are typing mistakes, such as pounds given as pence.
const leastBills, mostBills = core.Pence(1_00), core.Pence(100_00)

// setServices decides the sums that are added to the cap for bills and meals.
func (p *Proposal) setServices(c Change, base *core.Cap) error {
	next := &p.Cap.Services
	*next = servicesAfter(c, base, *next)
	if c.Bills != nil {
		if *c.Bills != 0 && (*c.Bills < leastBills || *c.Bills > mostBills) {
			return invalid("bills", "The amount for bills must be £0, or between %s and %s. You entered %s.", leastBills, mostBills.Week(), *c.Bills)
		}
		next.Bills = *c.Bills
	}
	if len(base.Areas) > 0 && next.Bills != base.Services.Bills {
		p.describeBills(base)
	}
	return nil
}

// servicesAfter keeps the sums of the version before. The sum for bills has to suit the averages, so it only changes when
// the frozen estimates are replaced. usual is for a cap that has no sums yet.
func servicesAfter(c Change, base *core.Cap, usual core.Services) core.Services {
	frozenBills := rooms.PublishedServices(frozenDay).Bills
	wasFrozen, hadSums := CautionFor(base) != "", base.Services != (core.Services{})
	replacesFrozen := wasFrozen && (c.BuiltIn || c.Newer)
	choseOwnBills := hadSums && base.Services.Bills != frozenBills
	onlyAddsAreas := c.AllAreas && c.Percent == 0 && c.Bills == nil && len(base.Areas) > 0
	switch {
	case replacesFrozen && !choseOwnBills:
		return rooms.PublishedServices(c.From)
	case hadSums, onlyAddsAreas:
		return base.Services
	case wasFrozen:
		usual.Bills = frozenBills
	}
	return usual
}

func (p *Proposal) describeBills(base *core.Cap) {
	next := p.Policy()
	p.note("The amount added for bills will change from %s to %s.", base.Services.Bills, next.Services.Bills.Week())
	if base.Services == (core.Services{}) {
		p.note("Savings may also rise for earlier stays whose rent included bills or meals.")
	}
	lower := slices.DeleteFunc(p.areaNames(), func(name string) bool {
		old, _ := base.LimitWith(name, core.IncludesBills)
		limit, _ := next.LimitWith(name, core.IncludesBills)
		return limit >= old
	})
	p.noteAreas("For rents that include bills, the cap will be lower in %s.", lower)
}
