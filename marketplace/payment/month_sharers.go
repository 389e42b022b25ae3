package payment

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// sharers names the guests of a stay that was booked for several. It is zero for any other stay.
type sharers struct {
	stay  Stay
	names []string // in the order of stay.guests
}

func sharersOf(stay Stay, b *bookings.BookingDetail) sharers {
	people, all := b.Fold.Facts.People, sharers{stay: stay}
	for _, g := range stay.guests {
		i := slices.Index(people, g.id)
		if i < 0 || len(people) == 1 || len(people) != len(b.Names) {
			return sharers{}
		}
		all.names = append(all.names, b.Names[i])
	}
	return all
}

// during names those who had not left before some nights.
func (s sharers) during(nights core.Range) string {
	var present []string
	for i, g := range s.stay.guests {
		if g.leaves > nights.From {
			present = append(present, s.names[i])
		}
	}
	return plural.And(present)
}

// divide says whose rent a row is, and how much is each one's. Lists do not record that, so it is unknown for a row
// that the stay no longer agrees with.
func (s sharers) divide(r core.RentRow) (guests, parts string) {
	if !s.stay.Shared() {
		return "", ""
	}
	by, nights := byTrust, core.Range{From: r.From, To: r.From + core.Date(max(r.Nights, 0))}
	if r.FromGuest {
		by = viaTrust
	}
	var names, words []string
	var amounts []core.Pence
	rest := r.Owed
	for i, g := range s.stay.guests {
		var amount core.Pence
		for _, at := range s.stay.For(g.id).paid(by, s.stay.priced, nights) {
			amount += at.Rent
		}
		if amount > 0 {
			names, amounts = append(names, s.names[i]), append(amounts, amount)
			rest -= amount
		}
	}
	const rounding = 5 // pence that a list may move between the rows of a month
	if len(names) == 0 || max(rest, -rest) > rounding {
		return "", "Changed after an export. Ask the recruitment lead."
	}
	amounts[0] += rest
	for i, name := range names {
		words = append(words, name+" "+amounts[i].String())
	}
	return plural.And(names), strings.Join(words, "; ")
}
