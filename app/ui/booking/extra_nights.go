package booking

import "settle.example/settle/marketplace"

// keepExtraNights records that a lead extended a stay after reading that the guest has their own home, so that they are
// not asked again. [marketplace.KeepRoom] cannot, because the new dates may still be waiting for the host or the calendar.
type keepExtraNights struct {
	booking, guest marketplace.ID
	trust          string
	dates          marketplace.Range
}

// Decide implements [marketplace.Command].
func (c keepExtraNights) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	a, err := v.Arrival(c.guest)
	if err != nil {
		return nil, err
	}
	if a.HomeDuring(c.dates).Nights() <= 0 {
		return nil, nil
	}
	key := "leaving " + a.ElsewhereFrom().String() // stored, so it never changes
	return []marketplace.Draft{{Fact: &marketplace.ObjectionsAccepted{Org: c.trust, About: c.booking, Keys: []string{key}}}}, nil
}

// extraNights returns nil unless the change extends a lone guest's stay, and a lead has read its warnings.
func (f *correctionForm) extraNights(c marketplace.CorrectBooking) marketplace.Command {
	wasWarned := f.desk.Me().Speaks(f.b.GuestOrg) && len(f.cautions) > 0 && f.b.Gap.Cause != marketplace.CauseLeaving
	if !wasWarned || c.Dates.To <= f.b.Dates.To || len(f.b.Fold.Guests()) != 1 {
		return nil
	}
	return keepExtraNights{f.id, f.b.Fold.Guests()[0], f.b.GuestOrg, marketplace.Range{From: f.b.Dates.From, To: c.Dates.To}}
}
