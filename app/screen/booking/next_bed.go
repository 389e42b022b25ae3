package booking

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// askWhereNext follows a change that may have ended a stay early. was is the day on which it was to end.
func (s *screen) askWhereNext(was core.Date) {
	if !s.mayRehouse() || s.isOwnRoom() || s.b.People > 1 { // a host is not shown where a guest went
		return
	}
	id, stay := s.ownGuest(), s.remainingStay()
	read := func(ctx context.Context) (arrivals.ArrivalDetail, error) { return s.data.ArrivalDetail(ctx, id) }
	ui.LoadOrFail(s.desk, new(ui.Latest), read, func(guest arrivals.ArrivalDetail) {
		i := slices.IndexFunc(guest.Bookings, func(b bookings.BookingRow) bool { return b.Booking == s.id })
		if i < 0 || guest.Bookings[i].ArrivedOn.IsZero() {
			return
		}
		nights := core.Range{From: cmp.Or(guest.Bookings[i].LeftOn, guest.Bookings[i].Dates.To), To: was}
		if !nights.Valid() || was <= s.today() || hasBedOn(&guest, nights.From) {
			return
		}
		stay.Dates = core.Range{From: max(nights.From, s.today()), To: was}
		s.choose("Where is "+guest.Name+" going?", "They have no bed recorded from "+nights.From.Long()+". The host will not see your answer.",
			option{"Their own home", func() { s.desk.Act(arrivals.RecordOwnHome{Arrival: id}, "Their own home has been recorded.", nil) }},
			option{"Hotel or family", func() { ui.RecordHotel(s.desk, id, nights) }},
			option{"Find a room", func() { s.desk.Go(stay.On(ui.To(ui.PageFind))) }})
	})
}

// hasBedOn also counts a request, and a record that needs no bed.
func hasBedOn(guest *arrivals.ArrivalDetail, day core.Date) bool {
	night := core.Range{From: day, To: day + 1}
	isBooked := func(b bookings.BookingRow) bool { return b.State.Open() && b.Dates.Overlaps(night) }
	isArranged := func(a core.Arrangement) bool { return a.Gap == core.GapBed && a.Days.Overlaps(night) }
	return guest.Closed || guest.OwnHome || slices.ContainsFunc(guest.Bookings, isBooked) || slices.ContainsFunc(guest.Arranged, isArranged)
}

// option is an answer that leads to another dialog or page.
type option struct {
	label string
	next  func()
}

// choose asks a question that can be left until later.
func (s *screen) choose(title, body string, options ...option) {
	var dismiss func()
	verbs := []ui.Verb{{Text: "Not now", Kind: xwidget.Quiet}}
	for _, o := range options {
		verbs = append(verbs, ui.Verb{Text: o.label, Kind: xwidget.Secondary, Do: func() bool {
			dismiss()
			o.next()
			return false
		}})
	}
	dismiss = s.desk.Dialog(title, paragraph(body), verbs...)
}
