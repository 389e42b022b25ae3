package asplanned

import (
	"cmp"
	"context"

	"settle.example/settle/internal/feature/probable"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

// Rent is a stay that a month's list leaves out until its arrival is recorded.
type Rent struct {
	rentpaid.Addition
	Doubt string // empty if it has probably begun. It is for the user, and must not go into the file
}

// Who returns "Ada Alder, with Iris Okafor".
func (r Rent) Who() string { return r.Guest + ", with " + r.Host }

// UndecidedWarning reminds someone who is exporting rent of the stays that only Home asks about, such as cancelled ones.
func UndecidedWarning(ctx context.Context, src Source) (string, error) {
	const kind marketplace.TaskKind = "stay_records_differ"
	agenda, err := src.Agenda(ctx, today.Query{Kind: kind})
	if err != nil || agenda.TotalTasks == 0 {
		return "", err
	}
	return today.KindOf(kind).Headline(agenda.TotalTasks) + ", so some rent may be missing from this list. Check your tasks on Home.", nil
}

// CheckRent finds the doubts about the stays that a month's list leaves out.
func CheckRent(ctx context.Context, src Source, additions []rentpaid.Addition, now marketplace.Instant) ([]Rent, error) {
	if len(additions) == 0 {
		return nil, nil
	}
	reader, err := probable.NewReader(ctx, src)
	if err != nil {
		return nil, err
	}
	events := make([]Event, len(additions))
	for i, a := range additions {
		b, err := src.BookingDetail(ctx, a.Booking)
		if err != nil {
			return nil, err
		}
		stay, err := reader.Stay(ctx, &b)
		if err != nil {
			return nil, err
		}
		events[i] = Event{Kind: Arrival, ID: a.Booking, People: b.Fold.Guests(), org: b.GuestOrg}
		if begun, doubt := probable.Begun(stay, now); !begun {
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
