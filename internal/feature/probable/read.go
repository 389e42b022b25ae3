package probable

import (
	"context"
	"math"
	"slices"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// Source is the store, whose queries leave out what the user may not see.
type Source interface {
	safety.Source
	ArrivalDetail(context.Context, marketplace.ID) (marketplace.ArrivalDetail, error)
	Journey(context.Context, marketplace.ID) (marketplace.Journey, error)
}

// Reader reads the stays of one list. It decrypts each, so it is too slow for a page that reloads.
type Reader struct {
	src       Source
	incidents []safety.Incident
	reminders []diary.Note
	denials   []marketplace.Statement
}

// NewReader reads what all the stays have in common.
func NewReader(ctx context.Context, src Source) (*Reader, error) {
	r := &Reader{src: src}
	err := src.WithView(ctx, func(v marketplace.View) error {
		incidents, err := safety.Incidents(v)
		if err != nil {
			return err
		}
		r.incidents = slices.DeleteFunc(incidents, func(x safety.Incident) bool { return !x.Open })
		r.reminders, err = diary.Reminders(v, math.MaxInt)
		if err != nil {
			return err
		}
		if source, ok := marketplace.ViewAs[marketplace.StatementView](v); ok {
			r.denials, err = source.Statements(marketplace.NotMovedIn{}.Kind())
		}
		return err
	})
	return r, err
}

// Stay returns what [Begun] needs to know about a booking.
func (r *Reader) Stay(ctx context.Context, b *marketplace.BookingDetail) (*Stay, error) {
	arrival, err := IfSeen(r.src.ArrivalDetail(ctx, b.Arrival))
	if err != nil {
		return nil, err
	}
	s := &Stay{Booking: b, Arrival: arrival, incidents: r.incidents, reminders: r.reminders}
	for _, denial := range r.denials {
		if said, ok := denial.Fact.(*marketplace.NotMovedIn); ok && said.Booking == b.Booking && said.Org == b.GuestOrg {
			s.notInBy = denial.Clock.Instant().Date()
		}
	}
	for _, guest := range b.Fold.Guests() {
		j, err := IfSeen(r.src.Journey(ctx, guest))
		if err != nil {
			return nil, err
		}
		s.Journeys = append(s.Journeys, j)
	}
	if len(r.incidents) == 0 { // only they need the host
		return s, nil
	}
	s.host, err = safety.Read(ctx, r.src, hostOf, b.Room)
	return s, err
}

func hostOf(v marketplace.View, id marketplace.ID) (marketplace.ID, error) {
	room, err := v.Room(id)
	if err != nil {
		return marketplace.ID{}, err
	}
	return room.HostPerson(), nil
}

// IfSeen passes on a query's answer, or an empty record if the user cannot see it.
func IfSeen[T any](record T, err error) (T, error) {
	if code := marketplace.CodeOf(err); code == marketplace.NotFound || code == marketplace.NotAllowed {
		var empty T
		return empty, nil
	}
	return record, err
}
