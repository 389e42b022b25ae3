//go:build trials

package sqlite_test

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// The eighth promise: every night that a guest really slept is counted, or is on a list that a lead will be asked about
// before that rent is sent. Once someone has said when a guest came, the fifth promise takes over.

// sleep puts each guest who has landed into their confirmed room for tonight, without telling Settle.
func (w *week) sleep() {
	tonight := core.Range{From: w.today(), To: w.today() + 1}
	for _, b := range w.stays() {
		g, s := w.guest(b.Guests()[0]), w.realStay(b.ID)
		hasAnother := slices.ContainsFunc(w.staysOf(g), func(other weekStay) bool {
			return other.ID != b.ID && (isFirm(other) || !other.ArrivedOn.IsZero()) && other.Dates.Overlaps(tonight)
		})
		if b.State == core.StateConfirmed && b.Dates.Overlaps(tonight) && g.Facts.At.Date() <= w.today() && !s.neverCame && !hasAnother {
			s.unrecorded = append(s.unrecorded, w.today())
		}
	}
}

// noteDenial believes anyone who says that a guest was not there. Cancelling a booking does not say that.
func (w *week) noteDenial(command command.Command) {
	switch c := command.(type) {
	case bookings.MarkNoShow:
		w.realStay(c.Booking).unrecorded = nil
	case probable.Never:
		w.realStay(c.Booking).unrecorded = nil
	case bookings.NoteStay: // she slept somewhere else
		for _, guest := range c.Arrivals {
			for _, b := range w.staysOf(w.guest(guest)) {
				s := w.realStay(b.ID)
				s.unrecorded = where(s.unrecorded, func(night core.Date) bool { return night < c.Nights.From || night >= c.Nights.To })
			}
		}
	case bookings.CorrectBooking:
		if c.Mistake || c.Reinstate { // the new booking has the nights
			w.realStay(c.Booking).unrecorded = nil
		}
	}
}

// neglects reports whether a command is one that a lead who records nothing never gets round to.
func (w *week) neglects(by *colleague, command command.Command) bool {
	switch command.(type) {
	case bookings.MarkArrived, bookings.MarkLeft, bookings.MarkNoShow, probable.Never:
		return by == w.recordsNothing
	}
	return false
}

func (w *week) checkUnrecorded(desk *leadDesk) {
	for _, b := range w.stays() {
		landed := w.guest(b.Guests()[0]).Facts.At.Date() // a flight can turn out to have been later
		nights := where(w.realStay(b.ID).unrecorded, func(night core.Date) bool { return night >= landed && !w.countsOnAnother(b, night) })
		if b.Facts.GuestOrg != desk.lead.org || !b.ArrivedOn.IsZero() || len(nights) == 0 {
			continue
		}
		asked := slices.Concat(w.askedAtExport(desk, b, nights[0]), w.askedOnHome(desk, b.ID))
		for _, night := range nights {
			if !slices.ContainsFunc(asked, func(r core.Range) bool { return r.From <= night && night < r.To }) {
				w.breaks("unrecorded", "nobody will be asked about the night of %s for %s", night, w.nameOf(b.ID))
			}
			w.saved["a night that nobody recorded"]++
		}
	}
}

// countsOnAnother reports whether the guest's night in that room is recorded on another booking, such as one that was put back.
func (w *week) countsOnAnother(b weekStay, night core.Date) bool {
	return slices.ContainsFunc(w.staysOf(w.guest(b.Guests()[0])), func(x weekStay) bool {
		return x.room.ID == b.room.ID && x.State == core.StateArrived && x.ArrivedOn <= night && night < x.Dates.To
	})
}

// askedOnHome returns the nights that a task about rent offers to count.
func (w *week) askedOnHome(desk *leadDesk, booking core.ID) (nights []core.Range) {
	for _, t := range desk.tasks {
		if t.About != booking || !strings.Contains(t.Detail+t.Also, "£") {
			continue
		}
		for _, way := range t.Ways() {
			switch c := way.Do.(type) {
			case probable.Stayed:
				nights = append(nights, c.Nights)
			case bookings.MarkArrived:
				nights = append(nights, core.Range{From: c.On, To: w.today()})
			}
		}
	}
	return nights
}

// askedAtExport returns a stay's nights if exporting their month asks about it. If the trust sends none of its rent, the
// task to record the arrival has to ask instead.
func (w *week) askedAtExport(desk *leadDesk, b weekStay, night core.Date) []core.Range {
	month := sure(payment.ReadMonth(ctx, desk.lead.store, desk.lead.org, night, w.today()))
	asked := slices.ContainsFunc(month.Additions, func(a payment.Addition) bool { return a.Booking == b.ID })
	if !slices.ContainsFunc(month.Unchecked(), func(l payment.Line) bool { return l.Booking == b.ID }) {
		asked = slices.ContainsFunc(desk.tasks, func(t command.Task) bool { return t.Kind == command.TaskMarkArrived && t.About == b.ID })
	}
	if !asked {
		return nil
	}
	return []core.Range{b.Dates}
}

// changeUnrecordedStays lets guests move in unrecorded, then changes their plans. Chance alone seldom does both in a week.
func (w *week) changeUnrecordedStays() {
	lead := w.leads[anyOf(w, weekTrusts...)]
	w.recordsNothing = lead
	var theBookings []core.ID
	for range 3 {
		arrival := w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = lead.org, w.landing(w.today()), 14
		booking := w.offerNewRoom(lead, w.must(lead, arrival), core.ID{})
		w.attempt(lead, bookings.ConfirmBooking{Booking: booking})
		theBookings = append(theBookings, booking)
	}
	w.passDay()
	w.passDay()
	for _, id := range theBookings {
		if !id.IsZero() {
			w.changePlans(lead, w.stay(id))
		}
	}
	w.check()
	w.recordsNothing = nil
	for _, t := range w.tasks(lead) {
		if t.Kind == "stay_records_differ" && slices.Contains(theBookings, t.About) {
			w.must(lead, anyOf(w, t.Ways()...).Do)
		}
	}
	w.check()
}

// offerNewRoom returns an accepted booking from tonight.
func (w *week) offerNewRoom(lead *colleague, guest, instead core.ID) core.ID {
	known := inOrder(w.rooms)
	w.must(lead, w.importedRoom(lead.org, core.ID{}))
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool {
		return !slices.ContainsFunc(known, func(old *core.Room) bool { return old.ID == r.ID })
	})
	w.shareAll()
	nights := core.Range{From: w.today(), To: w.nightsOf(w.guest(guest)).To}
	booking := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{guest}, Dates: nights, Instead: instead})
	w.attempt(lead, bookings.AcceptBooking{Booking: booking})
	w.shareAll()
	return booking
}

func (w *week) changePlans(lead *colleague, b weekStay) {
	guest := b.Guests()[0]
	anyOf(w,
		func() {
			w.attempt(lead, bookings.CancelBooking{Booking: b.ID, Side: anyOf(w, core.SideGuest, core.SideHost)})
		},
		func() {
			w.attempt(lead, arrivals.CloseArrival{Arrival: guest, Open: &arrivals.Agreed{Bookings: []core.ID{b.ID}}})
		},
		func() {
			w.attempt(lead, bookings.MoveBooking{Booking: b.ID, To: w.offerNewRoom(lead, guest, b.ID), Finish: w.chance(50)})
		},
		func() {
			w.attempt(lead, bookings.ProposeChange{Booking: b.ID, Dates: core.Range{From: w.today(), To: b.Dates.To + 7}})
			w.attempt(lead, bookings.AnswerChange{Booking: b.ID, Agree: true})
		},
		func() {
			w.attempt(w.coordinator, bookings.MoveRoom{Room: b.room.ID, To: core.RoomSuspended})
			w.attempt(lead, bookings.ConfirmBooking{Booking: w.offerNewRoom(lead, guest, core.ID{})})
		},
	)()
}
