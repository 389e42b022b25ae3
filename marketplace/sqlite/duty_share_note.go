package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// typedRequest opens a request, unless Settle wrote its note, which may then list the guest's needs.
func typedRequest(v command.View, b *core.Booking) (map[core.Field]string, error) {
	guest, err := v.Arrival(b.Facts.People[0])
	if core.CodeOf(err) == core.NotFound {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	for _, call := range guest.Calls {
		if slices.ContainsFunc(call.Asks, func(ask core.CallAsk) bool { return ask.Request == b.ID }) {
			return nil, nil
		}
	}
	return v.Opened(b.NamesIn())
}

// releaseNotes gives the node the notes of requests that the user is making now, so never one typed before a trust allowed
// it. A note about sharers stays with the lead, because a copy is erased with only one guest.
func (d *shareDuties) releaseNotes(a *asking, v command.View, guests []core.ID) (due []core.Draft, _ error) {
	requests, err := a.ids(d.ctx, `SELECT b.id FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival IN ids(:guests) AND b.state = {booking: requested} AND b.lead = :me`, params{"guests": list(guests), "me": a.me.Person})
	for i := 0; i < len(requests) && err == nil; i++ {
		var drafts []core.Draft
		drafts, err = d.releaseNote(a, v, requests[i])
		due = append(due, drafts...)
	}
	return due, err
}

func (d *shareDuties) releaseNote(a *asking, v command.View, booking core.ID) ([]core.Draft, error) {
	room, err := v.RoomOfBooking(booking)
	if err != nil {
		return nil, err
	}
	b, found := room.BookingByID(booking)
	if !found || b.RequestedAt < a.now || len(b.Facts.People) > 1 {
		return nil, nil
	}
	s := sharing{reader: room.HostPerson(), org: b.Facts.GuestOrg, ends: b.Dates.To}
	to, err := d.reachOfReader(a, v, &s)
	if err != nil || a.sys.Reachable(s.reader) { // they can read it in Settle
		return nil, err
	}
	r, err := a.releaseFor(v, booking, s.org, to)
	if err != nil || !r.mayReach(to) {
		return nil, err
	}
	s.about, s.node = r.id, to.Node.Device
	open := func() (map[core.Field]string, error) { return typedRequest(v, b) }
	return d.share(s, b.Facts.People[0], b.NamesIn(), open, core.FieldNote)
}
