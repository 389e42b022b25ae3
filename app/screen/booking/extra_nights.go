package booking

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// extraNights saves asking again about a guest's own home, once a lead has read that warning and still extends the stay.
// It returns nil for any other change.
func (f *correctionForm) extraNights(c bookings.CorrectBooking) command.Command {
	wasWarned := f.desk.Me().Speaks(f.b.GuestOrg) && len(f.cautions) > 0 && f.b.Gap.Cause != command.CauseLeaving
	if !wasWarned || c.Dates.To <= f.b.Dates.To || len(f.b.Fold.Guests()) != 1 {
		return nil
	}
	return bookings.KeepRoom{Booking: f.id, Extended: core.Range{From: f.b.Dates.From, To: c.Dates.To}}
}
