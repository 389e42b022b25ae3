package progress

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/report"
)

func (c *Cover) inherited() support.People {
	return c.people.Where(func(p *support.Person) bool { return p.Inherited })
}

// BeforeSettle says how many people's earlier steps the shares leave out, if any. Like [Cover.People], it is for the screen only.
func (c *Cover) BeforeSettle() string {
	if len(c.People()) == 0 {
		return ""
	}
	return beforeSettleWords(report.Int(int64(len(c.inherited()))), true)
}

// beforeSettle also counts the guests who landed before the period, and had such nights in it.
func (b *paper) beforeSettle() string {
	landed := b.cover.inherited()
	guests := len(landed)
	for _, id := range b.safety.now.Inherited {
		if !slices.ContainsFunc(landed, func(p *support.Person) bool { return p.Arrival == id }) {
			guests++
		}
	}
	if b.exact || guests == 0 {
		return beforeSettleWords(report.Int(int64(guests)), true)
	}
	return beforeSettleWords(b.besideArrivals(report.PublishPeople(guests)), false)
}

// beforeSettleWords is empty for no guests.
func beforeSettleWords(guests report.Cell, isExact bool) string {
	var who string
	switch n, isShown := guests.Number(); {
	case !isShown:
		who = "Some guests"
	case n == 0:
		return ""
	case isExact:
		who = plural.Of(int(n), "guest")
	default:
		who = "About " + plural.Of(int(n), "guest")
	}
	return who + " arrived before Settle had their records. Support, calls and hosts’ approvals from that time are not recorded, and are left out of these figures."
}
