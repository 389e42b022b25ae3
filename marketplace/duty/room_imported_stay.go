package duty

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// holdImportedStay lets the keeper's acceptance of an imported stay last until it ends, because the lead may be offline for days.
func holdImportedStay(v command.View, r *core.Room, due []core.Draft) error {
	accepted, ok := due[0].Fact.(*core.KeeperAccepted)
	if !ok {
		return nil
	}
	b, _ := r.BookingByID(accepted.Booking)
	agreed, err := imports.WaitingAgreement(v, b)
	if agreed != nil {
		accepted.Deadline = core.StartOf(b.Dates.To)
	}
	return err
}

// importedStayDue confirms a stay that this computer imported, now that the keeper holds its nights.
func importedStayDue(v command.View, r *core.Room) ([]core.Draft, error) {
	for _, b := range r.Bookings {
		if b.Consent.Device != v.Actor().Device || b.StateAt(core.InstantOf(v.Now())) != core.StateAccepted {
			continue
		}
		agreed, err := imports.WaitingAgreement(v, b)
		if err != nil {
			return nil, err
		}
		if agreed == nil {
			continue
		}
		due, err := bookings.ConfirmStay(command.DryRun{View: v}, b.ID, agreed.From)
		if !command.IsRefusal(err) { // or else the lead's task says why
			return due, err
		}
	}
	return nil, nil
}

// importedNightsDue records the past nights of a stay that this computer imported, if the keeper gave its other nights to
// somebody else first.
func importedNightsDue(v command.View, r *core.Room) ([]core.Draft, error) {
	for _, b := range r.Bookings {
		if b.Consent.Device != v.Actor().Device || b.State != core.StateDeclined || b.Reason != core.ReasonDatesNoLongerFree {
			continue
		}
		agreed, err := imports.ImportedAgreement(v, b)
		if err != nil {
			return nil, err
		}
		if agreed == nil {
			continue
		}
		if bookings.BeganEarlier(b) { // they were noted with the request, so the stay only has to end
			if due, err := (bookings.MarkLeft{Booking: b.ID, On: b.Facts.Dates.From}).Decide(command.DryRun{View: v}); !command.IsRefusal(err) {
				return due, err
			}
		}
		past := core.Range{From: agreed.From, To: b.Facts.Dates.From}
		isNoted := func(o *core.Booking) bool {
			return o.Facts.Dates == past && slices.Equal(o.Facts.People, b.Facts.People)
		}
		if past.Nights() <= 0 || !b.ArrivedOn.IsZero() || slices.ContainsFunc(r.Bookings, isNoted) { // even if somebody has taken them back since
			continue
		}
		due, err := bookings.NoteStay{Room: r.ID, Arrivals: b.Facts.People, Nights: past}.DecideWithoutTerms(v)
		if err == nil {
			due[0].Fact.(*core.StayNoted).Facts.Week = b.Facts.Week
		}
		if !command.IsRefusal(err) {
			return due, err
		}
	}
	return nil, nil
}
