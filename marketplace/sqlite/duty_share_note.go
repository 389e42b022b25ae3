package sqlite

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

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
	src := a.lookups(d.ctx)
	desk := src.Notices()
	s := sharing{reader: desk.ToBeTold(room.HostPerson()), org: b.Facts.GuestOrg, ends: b.Dates.To}
	to := desk.ReachForRelease(s.reader)
	r := desk.ReleaseFor(booking, s.org, to)
	if src.err != nil || a.sys.Reachable(s.reader) || !r.MayReach(to) { // someone with Settle can read it there
		return nil, src.err
	}
	s.about, s.node = r.ID, to.Node.Device
	open := func() (map[core.Field]string, error) { return notice.TypedRequest(v, b) }
	return d.share(s, b.Facts.People[0], b.NamesIn(), open, core.FieldNote)
}
