package asplanned

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// Rent is a stay that a month's list leaves out until its arrival is recorded.
type Rent struct {
	payment.Addition
	Doubt string // empty if it has probably begun. It is for the user, and must not go into the file
}

// UndecidedWarning reminds someone who is exporting rent of the stays that only Home asks about, such as cancelled ones.
func UndecidedWarning(ctx context.Context, src Source) (string, error) {
	const kind core.TaskKind = "stay_records_differ"
	if mayHave, err := src.MayHaveUndecidedStays(ctx); err != nil || !mayHave { // Home is slow to work out
		return "", err
	}
	agenda, err := src.Agenda(ctx, today.Query{Kind: kind})
	if err != nil || agenda.TotalTasks == 0 {
		return "", err
	}
	return today.KindOf(kind).Headline(agenda.TotalTasks) + ", so some rent may be missing from this list. Check your tasks on Home.", nil
}

// CheckRent finds the doubts about the stays that a month's list leaves out.
func CheckRent(ctx context.Context, src Source, additions []payment.Addition) ([]Rent, error) {
	var bookings []core.ID
	for _, a := range additions {
		bookings = append(bookings, a.Booking)
	}
	known, err := knownStays(ctx, src, bookings)
	if err != nil {
		return nil, err
	}
	events := make([]Event, len(additions))
	for i, a := range additions {
		b, err := src.BookingDetail(ctx, a.Booking)
		if err != nil {
			return nil, err
		}
		events[i] = Event{Kind: Arrival, ID: a.Booking, People: b.Fold.Guests(), org: b.GuestOrg}
		if begun, doubt := probable.Begun(known[i], &b); !begun {
			events[i].Doubt = cmp.Or(doubt, "Someone has just changed this booking.")
		}
	}
	if err := doubtOtherTrusts(ctx, src, events); err != nil {
		return nil, err
	}
	all := make([]Rent, len(additions))
	for i, a := range additions {
		all[i] = Rent{a, events[i].Doubt}
	}
	return all, nil
}

// knownStays returns a stay for each booking, which is blank if the user cannot see it.
func knownStays(ctx context.Context, src Source, bookings []core.ID) (all []*probable.Stay, _ error) {
	if len(bookings) == 0 {
		return nil, nil
	}
	known, err := src.KnownStays(ctx, bookings)
	for _, id := range bookings {
		all = append(all, cmp.Or(known[id], &probable.Stay{News: &probable.News{}}))
	}
	return all, err
}
