package booking

import "settle.example/settle/marketplace"

// extraNights saves asking again about a guest's own home, once a lead has read that warning and still extends the stay.
// It returns nil for any other change.
func (f *correctionForm) extraNights(c marketplace.CorrectBooking) marketplace.Command {
	wasWarned := f.desk.Me().Speaks(f.b.GuestOrg) && len(f.cautions) > 0 && f.b.Gap.Cause != marketplace.CauseLeaving
	if !wasWarned || c.Dates.To <= f.b.Dates.To || len(f.b.Fold.Guests()) != 1 {
		return nil
	}
	return marketplace.KeepRoom{Booking: f.id, Extended: marketplace.Range{From: f.b.Dates.From, To: c.Dates.To}}
}
