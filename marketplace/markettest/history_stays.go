package markettest

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// findBed requests a room for an arrival, and another if that fails.
func (h *history) findBed(lead *Device, arrival core.ID, tries int) {
	a := h.Arrival(arrival)
	if tries == 0 || a.Closed || a.Facts.At < h.Instant() {
		return
	}
	from := a.Facts.At.Date()
	dates := core.Range{From: from, To: from + core.Date(a.Facts.Nights)}
	for range 12 {
		room := pick(h, h.rooms)
		if rooms.StateAt(h.Room(room), h.Instant()) != core.RoomLive || !h.Room(room).Free(dates) {
			continue
		}
		r, ok := h.try(lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{arrival}, Dates: dates, Note: "Arrives in the morning."})
		if !ok {
			continue
		}
		h.answer(lead, h.hosts[room], arrival, r.Began[0], tries)
		return
	}
	h.in(3, func() { h.findBed(lead, arrival, tries-1) })
}

// answer has the host say yes, no or nothing.
func (h *history) answer(lead, host *Device, arrival, booking core.ID, tries int) {
	again := func() { h.findBed(lead, arrival, tries-1) }
	switch n := h.random.IntN(100); {
	case n < 75:
		h.in(h.random.IntN(3), func() {
			if _, ok := h.try(host, bookings.AcceptBooking{Booking: booking}); ok {
				h.confirm(lead, host, booking, again)
			} else {
				again()
			}
		})
	case n < 85:
		h.in(1, func() {
			h.try(host, bookings.DeclineBooking{Booking: booking, Reason: core.ReasonNotSuitable})
			again()
		})
	case n < 90:
		h.in(1, func() {
			h.try(lead, bookings.WithdrawBooking{Booking: booking})
			again()
		})
	default:
		h.in(4, again)
	}
}

// confirm has the lead confirm, or forget to, so that the host releases the nights.
func (h *history) confirm(lead, host *Device, booking core.ID, again func()) {
	if h.chance(8) {
		h.in(8, func() { // three working days can take a week
			h.try(host, bookings.ReleaseBooking{Booking: booking})
			again()
		})
		return
	}
	if _, ok := h.try(lead, bookings.ConfirmBooking{Booking: booking}); !ok {
		return
	}
	b := h.Booking(booking)
	days := func(d core.Date) int { return max(0, int(d-h.Today())) }
	switch n := h.random.IntN(100); {
	case n < 6:
		h.in(days(b.Dates.From)/2, func() {
			h.try(pick(h, []*Device{lead, host}), bookings.CancelBooking{Booking: booking, Reason: core.ReasonPlansChanged})
		})
		return
	case n < 16:
		h.in(days(b.Dates.From)/2, func() {
			later := core.Range{From: b.Dates.From, To: b.Dates.To + 7}
			if _, ok := h.try(lead, bookings.ProposeChange{Booking: booking, Dates: later}); ok {
				h.try(host, bookings.AnswerChange{Booking: booking, Agree: h.chance(70)})
			}
		})
	}
	h.in(days(b.Dates.From), func() { h.stay(lead, host, booking) })
}

// stay plays a stay: a no-show, an early departure or a normal one.
func (h *history) stay(lead, host *Device, booking core.ID) {
	if h.chance(4) {
		h.in(2, func() { h.try(host, bookings.MarkNoShow{Booking: booking}) })
		return
	}
	if _, ok := h.try(host, bookings.MarkArrived{Booking: booking}); !ok {
		return
	}
	h.try(host, bookings.RecordRightToRent{Booking: booking})
	nights := h.Booking(booking).Dates.Nights()
	if h.chance(10) {
		h.in(1+nights/2, func() {
			h.try(lead, bookings.MarkLeft{Booking: booking, Reason: core.ReasonFoundOwnHome})
		})
		return
	}
	h.in(nights, func() {
		if left := h.Booking(booking).Dates.To; left > h.Today() { // the stay was made longer
			h.in(int(left-h.Today()), func() { h.try(host, bookings.MarkLeft{Booking: booking}) })
			return
		}
		h.try(host, bookings.MarkLeft{Booking: booking})
	})
}
