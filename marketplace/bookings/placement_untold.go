package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Reveals returns the bookings whose early end the host would learn of from a request.
func (p *Placement) Reveals() (bookings []core.ID) {
	for _, u := range p.Untold {
		if u.Nights.Overlaps(p.Nights) {
			bookings = append(bookings, u.Booking)
		}
	}
	return bookings
}

// Reveals is [Placement.Reveals] for someone who has chosen the room. It is empty for its host, who would otherwise learn
// of the departure from a refusal.
func Reveals(v command.View, r *core.Room, nights core.Range) ([]core.ID, error) {
	if r.HostPerson() == v.Actor().Person {
		return nil, nil
	}
	p := Placement{Room: r, Nights: nights}
	err := p.Read(v, rooms.Untold)
	return p.Reveals(), err
}

// refuseUntold lets nights be asked for once the host has been told, which may be in the same call.
func refuseUntold(v command.View, r *core.Room, nights core.Range, told RecordNotices) error {
	bookings, err := Reveals(v, r, nights)
	if err != nil {
		return err
	}
	for _, id := range bookings {
		if !slices.ContainsFunc(told, func(given core.NoticeGiven) bool { return given.Key.About == id }) {
			return errUntold()
		}
	}
	return nil
}

const tellHostFirst = "Tell the host first. A guest left early, and asking for these nights would show that."

func errUntold() error {
	return core.Errorf(core.Refused, "%s If it is safe, phone the host and record the call on the Requests page. "+
		"Or choose another room.", tellHostFirst).On("dates")
}
