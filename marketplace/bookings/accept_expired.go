package bookings

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// AcceptExpired records an acceptance that a lead only saw after the request expired. Every version rejects a late
// answer, so it repeats the request and accepts that in the same transaction. Nobody is asked again.
type AcceptExpired struct {
	Request core.ID // a booking or pairing
}

// Decide implements [command.Command].
func (c AcceptExpired) Decide(v command.View) ([]core.Draft, error) {
	b, renewed, now := command.NewBatchView(v), core.SubjectOf(v.Next(0)), core.InstantOf(v.Now())
	changed := core.Errorf(core.Changed, "The plans have changed since this request was sent. Send a new request if you still need their help.")
	var ask, accept command.Command
	var record core.ID
	if r, old, err := BookingOf(v, c.Request); err == nil {
		if old.State != core.StateRequested || old.StateAt(now) != core.StateExpired || old.Week != r.Week || old.Dates.From < now.Date() {
			return nil, changed
		}
		party, err := ReadParty(v, old.Guests())
		if err != nil {
			return nil, err
		}
		placement := Placement{Room: r, Party: party, Nights: old.Dates}
		opened, err := v.Opened(old.Began)
		if err := cmp.Or(err, placement.Read(v, rooms.WhenRenewing)); err != nil {
			return nil, err
		} else if placement.Check(rooms.WhenRenewing) != 0 {
			return nil, changed
		}
		ask = RequestBooking{Room: r.ID, Arrivals: old.Guests(), Dates: old.Dates, Note: opened[core.FieldNote]}
		record, accept = r.ID, AcceptBooking{Booking: renewed, Via: core.ViaPhone}
	} else {
		o, old, err := volunteers.PartyTo(v, c.Request)
		if err != nil {
			return nil, err
		} else if old.StateAt(now) != core.PairingExpired {
			return nil, changed
		}
		if volunteers.CanBeRecordedLate(o.Facts.Kind) && old.Facts.At <= now { // an acceptance does not show that it took place
			return nil, changed
		}
		opened, err := v.Opened(old.NamesIn())
		if err != nil {
			return nil, err
		}
		ask = volunteers.AskVolunteer{Offer: o.ID, Arrival: old.Facts.Arrival, At: old.Facts.At, Note: opened[core.FieldNote]}
		record, accept = o.ID, volunteers.AcceptPairing{Pairing: renewed}
	}
	request, err := ask.Decide(v)
	if _, writes := command.ViewAs[command.PastView](v); !writes { // a preview cannot fold the new request, so it only checks that
		return request, err
	}
	if err != nil {
		return nil, err
	}
	if err := b.Follow(record); err != nil {
		return nil, err
	}
	b.Take(request)
	if err := b.Decide(accept); err != nil {
		return nil, err
	}
	return b.Drafts, nil
}
