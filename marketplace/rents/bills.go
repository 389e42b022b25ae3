package rents

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Amounts outside this range are typing mistakes, such as pounds given as pence.
const leastBills, mostBills = marketplace.Pence(1_00), marketplace.Pence(100_00)

// setServices keeps the sums of the version before. The sum for bills only follows the built-in averages that it suits.
func (p *Proposal) setServices(c Change, base *marketplace.Cap) error {
	formerBills, next := marketplace.PublishedServices(frozenDay).Bills, &p.Cap.Services
	onlyAddsAreas := c.AllAreas && c.Percent == 0 && c.Bills == nil && len(base.Areas) > 0
	switch hasSums := base.Services != (marketplace.Services{}); {
	case (c.BuiltIn || c.Newer) && CautionFor(base) != "" && (!hasSums || base.Services.Bills == formerBills):
		*next = marketplace.PublishedServices(c.From)
	case hasSums, onlyAddsAreas:
		*next = base.Services
	case CautionFor(base) != "":
		next.Bills = formerBills
	}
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

func (p *Proposal) describeBills(base *marketplace.Cap) {
	next := p.Policy()
	p.note("The amount added for bills will change from %s to %s.", base.Services.Bills, next.Services.Bills.Week())
	if base.Services == (marketplace.Services{}) {
		p.note("Savings may also rise for earlier stays whose rent included bills or meals.")
	}
	lower := slices.DeleteFunc(p.areaNames(), func(name string) bool {
		old, _ := base.LimitWith(name, marketplace.IncludesBills)
		limit, _ := next.LimitWith(name, marketplace.IncludesBills)
		return limit >= old
	})
	p.noteAreas("For rents that include bills, the cap will be lower in %s.", lower)
}
