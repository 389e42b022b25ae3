package roster

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// The orders, beside those by a [arrivals.Want] and [ByOwnColumn]. Routes contain the values.
const (
	ByLanding    = "at"
	ByName       = "name"
	ByStaffGroup = "group"
	ByTonight    = "tonight"
	ByUntil      = "until"
	ByRent       = "rent"

	ownPrefix = "own:"
)

// ByOwnColumn returns the order by one of the lead's own columns.
func ByOwnColumn(heading string) string { return ownPrefix + heading }

// IsByNeed reports whether an order depends on everyone's needs or plans.
func IsByNeed(order string) bool {
	return order != "" && order != ByLanding && order != ByName && order != ByStaffGroup
}

// IsByDetails reports whether an order depends on everyone's encrypted details.
func IsByDetails(order string) bool {
	return slices.Contains([]string{ByName, ByStaffGroup, ByTonight, ByUntil, ByRent}, order) || strings.HasPrefix(order, ownPrefix)
}

// Sort orders people, and then goes by their landing. Empty cells come last either way. It does nothing for an empty order.
func Sort(people []*Person, order string, descending bool) {
	if order == "" {
		return
	}
	keys := make(map[*Person]sortKey, len(people))
	for _, p := range people {
		keys[p] = p.keyFor(order)
	}
	slices.SortStableFunc(people, func(a, b *Person) int {
		x, y := keys[a], keys[b]
		switch {
		case x.isEmpty && !y.isEmpty:
			return 1
		case y.isEmpty && !x.isEmpty:
			return -1
		}
		first := cmp.Or(cmp.Compare(x.number, y.number), cmp.Compare(x.text, y.text), cmp.Compare(a.Lands, b.Lands))
		if descending {
			return -first
		}
		return first
	})
}

type sortKey struct {
	isEmpty bool
	number  int64
	text    string
}

// stayTimes is the order by tonight, after the people who have no bed to show.
var stayTimes = []arrivals.StayTime{arrivals.StayDue, arrivals.StayTonight, arrivals.StayLater, arrivals.StayLeft}

func (p *Person) keyFor(order string) sortKey {
	switch order {
	case ByName:
		return sortKey{text: written.Fold(p.Name)}
	case ByStaffGroup:
		return sortKey{text: p.StaffGroup}
	case ByTonight:
		stay := p.ShownStay()
		if stay.When == arrivals.StayLater {
			return sortKey{number: int64(slices.Index(stayTimes, stay.When)), text: stay.Nights.From.String()}
		}
		return sortKey{number: int64(slices.Index(stayTimes, stay.When)), text: written.Fold(stay.Name())}
	case ByUntil:
		until := p.ShownStay().Nights.To
		return sortKey{isEmpty: until.IsZero(), number: int64(until)}
	case ByRent:
		rent := p.ShownStay().weeklyRent()
		return sortKey{isEmpty: rent == 0, number: int64(rent)}
	}
	if heading, isOwn := strings.CutPrefix(order, ownPrefix); isOwn {
		text := p.Private.Own.Text(heading)
		return sortKey{isEmpty: text == "", text: numbersByValue(text)}
	}
	return sortKey{number: int64(p.Ready[arrivals.Want(order)].State)}
}

var digits = regexp.MustCompile(`\d+`)

// numbersByValue rewrites a text so that "Band 10" follows "Band 9".
func numbersByValue(text string) string {
	return digits.ReplaceAllStringFunc(written.Fold(text), func(number string) string { return fmt.Sprintf("%012s", number) })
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
