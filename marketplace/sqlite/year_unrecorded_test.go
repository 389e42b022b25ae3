//go:build trials

package sqlite_test

import (
	"slices"
	"strings"

	"settle.example/settle/internal/feature/movedin"
	"settle.example/settle/internal/feature/rentpaid"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// The eighth promise: every night that a guest really slept is counted, or is on a list that a lead will be asked about
// before that rent is sent. Once someone has said when a guest came, the fifth promise takes over.

// sleep puts each guest who has landed into their confirmed room for tonight, without telling Settle.
func (w *week) sleep() {
	tonight := m.Range{From: w.today(), To: w.today() + 1}
	for _, b := range w.stays() {
		g, s := w.guest(b.Guests()[0]), w.realStay(b.ID)
		hasAnother := slices.ContainsFunc(w.staysOf(g), func(other weekStay) bool {
			return other.ID != b.ID && (isFirm(other) || !other.ArrivedOn.IsZero()) && other.Dates.Overlaps(tonight)
		})
		if b.State == m.StateConfirmed && b.Dates.Overlaps(tonight) && g.Facts.At.Date() <= w.today() && !s.neverCame && !hasAnother {
			s.unrecorded = append(s.unrecorded, w.today())
		}
	}
}

// noteDenial believes anyone who says that a guest was not there. Cancelling a booking does not say that.
func (w *week) noteDenial(command m.Command) {
	switch c := command.(type) {
	case m.MarkNoShow:
		w.realStay(c.Booking).unrecorded = nil
	case movedin.Never:
		w.realStay(c.Booking).unrecorded = nil
	case m.NoteStay: // she slept somewhere else
		for _, guest := range c.Arrivals {
			for _, b := range w.staysOf(w.guest(guest)) {
				s := w.realStay(b.ID)
				s.unrecorded = where(s.unrecorded, func(night m.Date) bool { return night < c.Nights.From || night >= c.Nights.To })
			}
		}
	case m.CorrectBooking:
		if c.Mistake || c.Reinstate { // the new booking has the nights
			w.realStay(c.Booking).unrecorded = nil
		}
	}
}

// neglects reports whether a command is one that a lead who records nothing never gets round to.
func (w *week) neglects(by *colleague, command m.Command) bool {
	switch command.(type) {
	case m.MarkArrived, m.MarkLeft, m.MarkNoShow, movedin.Never:
		return by == w.recordsNothing
	}
	return false
}

func (w *week) checkUnrecorded(desk *leadDesk) {
	for _, b := range w.stays() {
		landed := w.guest(b.Guests()[0]).Facts.At.Date() // a flight can turn out to have been later
		nights := where(w.realStay(b.ID).unrecorded, func(night m.Date) bool { return night >= landed && !w.countsOnAnother(b, night) })
		if b.Facts.GuestOrg != desk.lead.org || !b.ArrivedOn.IsZero() || len(nights) == 0 {
			continue
		}
		asked := slices.Concat(w.askedAtExport(desk, b, nights[0]), w.askedOnHome(desk, b.ID))
		for _, night := range nights {
			if !slices.ContainsFunc(asked, func(r m.Range) bool { return r.From <= night && night < r.To }) {
				w.breaks("unrecorded", "nobody will be asked about the night of %s for %s", night, w.nameOf(b.ID))
			}
			w.saved["a night that nobody recorded"]++
		}
	}
}

// countsOnAnother reports whether the guest's night in that room is recorded on another booking, such as one that was put back.
func (w *week) countsOnAnother(b weekStay, night m.Date) bool {
	return slices.ContainsFunc(w.staysOf(w.guest(b.Guests()[0])), func(x weekStay) bool {
		return x.room.ID == b.room.ID && x.State == m.StateArrived && x.ArrivedOn <= night && night < x.Dates.To
	})
}

// askedOnHome returns the nights that a task about rent offers to count.
func (w *week) askedOnHome(desk *leadDesk, booking m.ID) (nights []m.Range) {
	for _, t := range desk.tasks {
		if t.About != booking || !strings.Contains(t.Detail+t.Also, "£") {
			continue
		}
		for _, way := range t.Ways() {
			switch c := way.Do.(type) {
			case movedin.Stayed:
				nights = append(nights, c.Nights)
			case m.MarkArrived:
				nights = append(nights, m.Range{From: c.On, To: w.today()})
			}
		}
	}
	return nights
}

// askedAtExport returns a stay's nights if exporting their month asks about it. If the trust sends none of its rent, the
// task to record the arrival has to ask instead.
func (w *week) askedAtExport(desk *leadDesk, b weekStay, night m.Date) []m.Range {
	month := sure(payment.ReadMonth(ctx, desk.lead.store, desk.lead.org, night, w.today()))
	asked := slices.ContainsFunc(month.Additions, func(a rentpaid.Addition) bool { return a.Booking == b.ID })
	if !slices.ContainsFunc(month.Unchecked(), func(l payment.Line) bool { return l.Booking == b.ID }) {
		asked = slices.ContainsFunc(desk.tasks, func(t m.Task) bool { return t.Kind == m.TaskMarkArrived && t.About == b.ID })
	}
	if !asked {
		return nil
	}
	return []m.Range{b.Dates}
}

// changeUnrecordedStays lets guests move in unrecorded, then changes their plans. Chance alone seldom does both in a week.
func (w *week) changeUnrecordedStays() {
	lead := w.leads[anyOf(w, weekTrusts...)]
	w.recordsNothing = lead
	var bookings []m.ID
	for range 3 {
		arrival := w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = lead.org, w.landing(w.today()), 14
		booking := w.offerNewRoom(lead, w.must(lead, arrival), m.ID{})
		w.attempt(lead, m.ConfirmBooking{Booking: booking})
		bookings = append(bookings, booking)
	}
	w.passDay()
	w.passDay()
	for _, id := range bookings {
		if !id.IsZero() {
			w.changePlans(lead, w.stay(id))
		}
	}
	w.check()
	w.recordsNothing = nil
	for _, t := range w.tasks(lead) {
		if t.Kind == "stay_records_differ" && slices.Contains(bookings, t.About) {
			w.must(lead, anyOf(w, t.Ways()...).Do)
		}
	}
	w.check()
}

// offerNewRoom returns an accepted booking from tonight.
func (w *week) offerNewRoom(lead *colleague, guest, instead m.ID) m.ID {
	known := inOrder(w.rooms)
	w.must(lead, w.importedRoom(lead.org, m.ID{}))
	room := firstWhere(inOrder(w.rooms), func(r *m.Room) bool {
		return !slices.ContainsFunc(known, func(old *m.Room) bool { return old.ID == r.ID })
	})
	w.shareAll()
	nights := m.Range{From: w.today(), To: w.nightsOf(w.guest(guest)).To}
	booking := w.attempt(lead, m.RequestBooking{Room: room.ID, Arrivals: []m.ID{guest}, Dates: nights, Instead: instead})
	w.attempt(lead, m.AcceptBooking{Booking: booking})
	w.shareAll()
	return booking
}

func (w *week) changePlans(lead *colleague, b weekStay) {
	guest := b.Guests()[0]
	anyOf(w,
		func() { w.attempt(lead, m.CancelBooking{Booking: b.ID, Side: anyOf(w, m.SideGuest, m.SideHost)}) },
		func() { w.attempt(lead, m.CloseArrival{Arrival: guest, Open: &m.Agreed{Bookings: []m.ID{b.ID}}}) },
		func() {
			w.attempt(lead, m.MoveBooking{Booking: b.ID, To: w.offerNewRoom(lead, guest, b.ID), Finish: w.chance(50)})
		},
		func() {
			w.attempt(lead, m.ProposeChange{Booking: b.ID, Dates: m.Range{From: w.today(), To: b.Dates.To + 7}})
			w.attempt(lead, m.AnswerChange{Booking: b.ID, Agree: true})
		},
		func() {
			w.attempt(w.coordinator, m.MoveRoom{Room: b.room.ID, To: m.RoomSuspended})
			w.attempt(lead, m.ConfirmBooking{Booking: w.offerNewRoom(lead, guest, m.ID{})})
		},
	)()
}
