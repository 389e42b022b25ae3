package roster

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// The orders, beside those by a [arrivals.Want]. Routes contain the values.
const (
	ByLanding    = "at"
	ByName       = "name"
	ByStaffGroup = "group"
)

// IsByNeed reports whether an order depends on everyone's needs.
func IsByNeed(order string) bool {
	return order != "" && order != ByLanding && order != ByName && order != ByStaffGroup
}

// Sort orders people, and then goes by their landing. It does nothing for an empty order.
func Sort(people []*Person, order string, descending bool) {
	if order == "" {
		return
	}
	want, texts := arrivals.Want(order), map[*Person]string{}
	for _, p := range people {
		switch order {
		case ByName:
			texts[p] = written.Fold(p.Name)
		case ByStaffGroup:
			texts[p] = p.StaffGroup
		}
	}
	slices.SortStableFunc(people, func(a, b *Person) int {
		if descending {
			a, b = b, a
		}
		return cmp.Or(cmp.Compare(texts[a], texts[b]), cmp.Compare(a.Ready[want].State, b.Ready[want].State), cmp.Compare(a.Lands, b.Lands))
	})
}

// NextFirst compares days so that today and those to come are first, and then the most recent.
func NextFirst(a, b, today core.Date) int {
	if min(a, b) >= today {
		return cmp.Compare(a, b)
	}
	return cmp.Compare(b, a)
}

// BedsFirst moves up the people who need a bed within a week. Otherwise every older loose end would come before them.
func BedsFirst(people []*Person, day core.Date) {
	rank := func(p *Person) int {
		if !p.BedFrom.IsZero() && p.BedFrom <= day+7 {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(people, func(a, b *Person) int { return rank(a) - rank(b) })
}
