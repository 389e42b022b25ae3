package marketplace

import (
	"slices"

	"settle.example/settle/internal/fit"
)

// UntoldNights are those that a guest gave up by leaving early, while the host has not been told. Asking for them would
// tell the host, which may not be safe.
type UntoldNights struct {
	Booking ID
	Nights  Range
}

// Reveals returns the bookings whose early end the host would learn of from a request.
func (p *Placement) Reveals() (bookings []ID) {
	for _, u := range p.Untold {
		if u.Nights.Overlaps(p.Nights) {
			bookings = append(bookings, u.Booking)
		}
	}
	return bookings
}

// Reveals is [Placement.Reveals] for someone who has chosen the room. It is empty for its host, who would otherwise learn
// of the departure from a refusal.
func (r *Room) Reveals(v View, nights Range) ([]ID, error) {
	if r.HostPerson() == v.Actor().Person {
		return nil, nil
	}
	p := Placement{Room: r, Nights: nights}
	err := p.read(v, fit.Untold)
	return p.Reveals(), err
}

// refuseUntold lets nights be asked for once the host has been told, which may be in the same call.
func (r *Room) refuseUntold(v View, nights Range, told RecordNotices) error {
	bookings, err := r.Reveals(v, nights)
	if err != nil {
		return err
	}
	for _, id := range bookings {
		if !slices.ContainsFunc(told, func(given NoticeGiven) bool { return given.Key.About == id }) {
			return errUntold()
		}
	}
	return nil
}

const tellHostFirst = "Tell the host first. A guest left early, and asking for these nights would show that."

func errUntold() error {
	return Errorf(Refused, "%s If it is safe, phone the host and record the call on the Requests page. "+
		"Or choose another room.", tellHostFirst).On("dates")
}
