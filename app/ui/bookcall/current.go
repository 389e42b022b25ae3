package bookcall

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// bookStay labels the button for a stay that has begun.
const bookStay = "Book this stay"

// hasBegun reports whether the first night has passed, so that there is nothing to ask the host.
func (s *booking) hasBegun(nights core.Range) bool {
	return nights.Valid() && nights.From < s.today() && s.stay.Instead.IsZero()
}

// begun returns the form's stay, and whether it has begun.
func (f *stayForm) begun() (bookings.BookCurrentStay, bool) {
	c, _ := f.value()
	stay := bookings.BookCurrentStay{Room: c.Room, Arrivals: c.Arrivals, Nights: c.Dates}
	return stay, f.s.hasBegun(c.Dates)
}

// reopen shows the dialog that suits other nights.
func (s *booking) reopen(guest core.ID, nights core.Range) {
	s.stay.Arrival, s.stay.Dates = guest, nights
	s.load(s.open)
}

// alreadyHere leads to a stay from the landing. It is only shown for a guest who has landed and has had no bed since.
func (h *hostCall) alreadyHere() fyne.CanvasObject {
	guest := h.s.arrival
	button := quiet("They have already moved in", func() {
		h.close()
		h.s.reopen(guest.Arrival, listing.StayFor(*guest).Dates)
	})
	button.Hidden = guest == nil || !guest.Booking.IsZero() || guest.BedArranged || !h.s.hasBegun(listing.StayFor(*guest).Dates)
	return button
}

// begunWords says what booking such a stay will do.
func (s *booking) begunWords(nights core.Range) string {
	week := s.d.RentOn(nights.From)
	return "Settle will record that they moved in on " + nights.From.Long() + ". The total rent is " +
		core.Rent(week, nights.Nights()).String() + " (" + week.Week() + ")."
}

// BookBegun saves a stay that has begun, and asks if the room could not be booked for a new guest. shown are the
// cautions that the user has read.
func BookBegun(desk ui.Desk, c bookings.BookCurrentStay, shown []string, saved func(command.Receipt), failed func(error)) {
	desk.Try(caution.Shown(c, shown...), "The stay has been recorded.", saved, func(err error) {
		failed(err)
		way := command.WayIn(err)
		if way == nil {
			return
		}
		if answered, asks := way.Do.(bookings.BookCurrentStay); asks {
			question := ui.Question{Title: "Do they live there now?", Body: core.Sentence(err), Verb: way.Label, Keep: "Go back"}
			desk.Ask(question, func() { BookBegun(desk, answered, shown, saved, failed) })
		}
	})
}
