package booking

import (
	"context"
	"slices"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// readGuests takes from the guests' own pages why the room needs checking, and whether they need another.
func (s *screen) readGuests(ctx context.Context, b *pageData) error {
	matters := !b.State.Open() || b.Gap.Kind == core.GapMisfit
	if !matters || !standing.MayRehouse(&b.BookingDetail, s.desk.Me()) {
		return nil
	}
	isAboutRoom := func(w command.Way) bool {
		return w.Do == bookings.KeepRoom{Booking: s.id} || w.Do == bookings.WithdrawBooking{Booking: s.id}
	}
	b.housed = true
	for _, id := range b.Fold.Guests() {
		guest, err := s.data.ArrivalDetail(ctx, id)
		if code := core.CodeOf(err); err != nil && code != core.NotFound && code != core.NotAllowed {
			return err
		}
		b.housed = b.housed && !needsRoom(&guest.ArrivalRow, !b.ArrivedOn.IsZero())
		for _, t := range guest.Tasks {
			if slices.ContainsFunc(t.Ways(), isAboutRoom) && !slices.Contains(b.misfits, t.Detail) {
				b.misfits = append(b.misfits, t.Title+".", t.Detail)
			}
		}
	}
	return nil
}

func needsRoom(guest *guests.ArrivalRow, movedIn bool) bool {
	if guest.BedGap.Kind == core.GapBed {
		return guest.BedGap.Cause != command.CauseNotCome // they need a new date first
	}
	hasBed := guest.OwnHome || guest.BedArranged || !guest.Booking.IsZero()
	return !guest.Closed && !hasBed && !movedIn // an arrival that is far off has no gap yet
}
