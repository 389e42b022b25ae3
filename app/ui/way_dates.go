package ui

import "settle.example/settle/marketplace/core"

// The button that opens [CallAboutDates] from the news of a landing, and the toast for keeping the dates.
const (
	AgreeDates = "Agree the dates"
	DatesKept  = "You have kept these dates, so rent counts from the first booked night."
)

// CallAboutDates opens the call to a booking's host if the guest's landing no longer fits it. If not, it runs otherwise.
func CallAboutDates(desk Desk, booking core.ID, otherwise func()) {
	if s, ok := desk.(*Shell); ok && s.o.CallAboutDates != nil && !booking.IsZero() {
		s.o.CallAboutDates(desk, booking, otherwise)
		return
	}
	otherwise()
}

// OpenCall opens the call about a booking or pairing.
func OpenCall(desk Desk, about core.ID) {
	CallAboutDates(desk, about, func() { desk.Go(CallAbout(about)) })
}

// ChangeDates opens a booking's "Change", with any dates that are not zero.
func ChangeDates(booking core.ID, dates core.Range) Route {
	to := ToID(PageBooking, booking).Set("do", "change")
	if !dates.Valid() {
		return to
	}
	return to.Set("arrive", dates.From.String()).Set("leave", dates.To.String())
}
