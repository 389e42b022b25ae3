package assess

import (
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

// LeaverSource is a [Source] that knows who has left their trust.
type LeaverSource interface {
	EachLeaver(ctx context.Context, landed marketplace.Range, visit func(org string, stayed marketplace.Range)) error
}

func (c *Cover) countLeavers(ctx context.Context) error {
	src, ok := c.p.src.(LeaverSource)
	if !ok {
		return nil
	}
	c.leavers = map[string][]marketplace.Range{}
	return src.EachLeaver(ctx, c.Landed, func(org string, stayed marketplace.Range) {
		org = c.p.System.OrgOn(org, c.p.Today)
		c.leavers[org] = append(c.leavers[org], stayed)
		c.arrivals[org]++
	})
}

// LeftWithin returns how many of an organisation's arrivals are recorded as having left within some months of arriving.
func (c *Cover) LeftWithin(org string, months int) report.Cell {
	n := 0
	for _, stayed := range c.leavers[org] {
		if monthsBefore(stayed.To, months).From <= stayed.From {
			n++
		}
	}
	return report.PublishPeople(n)
}

func (c *Cover) leaverSections() []report.Section {
	const heading = "People who have left"
	if len(c.leavers) == 0 {
		return proseSection(heading, "Nobody who arrived in this period is recorded as having left their trust.")
	}
	intro := proseSection(heading, "These figures only count leavers whom a lead has recorded, among people who arrived in this period. "+
		"They may still rise. A star (*) means 1 to 7 people, and other numbers are rounded to the nearest 5.")
	return c.p.sideBySide(intro[0], "Left the trust", c.Orgs, []comparison{
		{"Within 6 months", func(org string) report.Cell { return c.LeftWithin(org, 6) }},
		{"Within 12 months", func(org string) report.Cell { return c.LeftWithin(org, 12) }},
	})
}
