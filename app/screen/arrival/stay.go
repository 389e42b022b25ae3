package arrival

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// lodging is a confirmed booking, or else a bed that was arranged outside Settle.
type lodging struct {
	nights  core.Range // from the day that the guest moves in
	booking bookings.BookingDetail
	terms   payment.Rows
	outside core.Arrangement
	stopped bool
}

func (l *lodging) isOutside() bool { return l.booking.Booking.IsZero() }

// lodgings are where the guest sleeps tonight, or else next. There are several if the records disagree.
type lodgings struct {
	shown   []lodging
	isClear bool // no other stay could be meant
}

// readLodgings reads through BookingDetail, so it shows nobody more than the booking's own page does.
func readLodgings(ctx context.Context, data Data, r *record, today core.Date) (lodgings, error) {
	d := &r.detail
	if !d.Mine {
		return lodgings{}, nil
	}
	var all []lodging
	for _, a := range d.Arranged {
		if a.Gap == core.GapBed && !d.OwnHome && !d.Closed && a.Days.To > today {
			all = append(all, lodging{nights: a.Days, outside: a})
		}
	}
	for _, row := range d.Bookings {
		if row.State != core.StateArrived && (row.State != core.StateConfirmed || row.Dates.To <= today) {
			continue
		}
		b, err := data.BookingDetail(ctx, row.Booking)
		if err != nil && !isHidden(err) {
			return lodgings{}, err
		}
		if err != nil || !slices.Contains(b.Fold.Guests(), d.Arrival) {
			continue
		}
		pay, err := payment.ReadStay(ctx, data, &b)
		if err != nil {
			return lodgings{}, err
		}
		l := lodging{booking: b, terms: pay.For(d.Arrival).Rows(payment.ToStaff), stopped: r.stay.stopped[b.Booking] || b.Clearance.Stopped}
		l.nights = core.Range{From: bookings.StayDaysFor(&b.Fold, d.Arrival).MovesIn, To: l.terms.Nights.To}
		if l.nights.Valid() { // or she lands after the last night, and a task asks for new dates
			all = append(all, l)
		}
	}
	return chooseLodgings(all, today), nil
}

// isHidden reports whether a query failed because the user cannot see its record.
func isHidden(err error) bool {
	code := core.CodeOf(err)
	return code == core.NotFound || code == core.NotAllowed
}

func chooseLodgings(all []lodging, today core.Date) lodgings {
	where := func(keep func(lodging) bool) []lodging {
		return slices.DeleteFunc(slices.Clone(all), func(l lodging) bool { return !keep(l) })
	}
	tonight := where(func(l lodging) bool { return l.nights.From <= today })
	if outside := where(func(l lodging) bool { return l.nights.From <= today && l.isOutside() }); len(outside) > 0 {
		return lodgings{shown: outside}
	}
	shown := where(func(l lodging) bool { return l.nights.From <= today && !l.stopped })
	if later := where(func(l lodging) bool { return !l.stopped }); len(shown) == 0 && len(later) > 0 {
		first := slices.MinFunc(later, func(a, b lodging) int { return cmp.Compare(a.nights.From, b.nights.From) })
		shown = where(func(l lodging) bool { return !l.stopped && l.nights.From == first.nights.From })
	}
	anotherTonight := len(tonight) > 1 || len(tonight) == 1 && tonight[0].stopped
	return lodgings{shown, len(shown) == 1 && !anotherTonight}
}

// stayCards answer what a lead is asked on the phone about a guest who has a bed. They replace the Bed row, unless that
// has a warning or something to do, which then comes first.
func (s *screen) stayCards(bed *need) (cards []fyne.CanvasObject) {
	var others []fyne.CanvasObject
	var tag fyne.CanvasObject // as Arrivals shows it
	if bed.needsWork() {
		cards = append(cards, parts.Card(bed.row(bed.tagWidth())))
	} else {
		others, tag = s.otherBeds(), bed.tag()
	}
	for i := range s.lodgings.shown {
		l := &s.lodgings.shown[i]
		rows := s.bookedStay
		if l.isOutside() {
			rows = s.outsideStay
		}
		cards = append(cards, xwidget.Static(parts.Card(append(rows(l, tag), others...)...)))
		others, tag = nil, nil
	}
	return cards
}

func (s *screen) bookedStay(l *lodging, tag fyne.CanvasObject) []fyne.CanvasObject {
	b := &l.booking
	var buttons []fyne.CanvasObject
	if s.lodgings.isClear && len(b.Actions) > 0 {
		buttons = append(buttons, xwidget.NewButton(xwidget.Secondary, "Change", func() { s.desk.Go(ui.ChangeDates(b.Booking, core.Range{})) }))
	}
	buttons = append(buttons, xwidget.NewButton(xwidget.Quiet, "View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) }))
	host := parts.Fact{Label: "Host", Value: commas(cmp.Or(b.HostName, s.desk.Reference().OrganisationName(b.HostOrg)), b.Phone)}
	facts := []parts.Fact{
		{Label: "Address", Value: cmp.Or(b.Address, "Not on this computer. View the booking to see why."), Extra: tag},
		host, s.leaves(l),
	}
	facts = slices.Concat(facts, parts.FactsOfTerms(l.terms.Rent), parts.FactsOfTerms(l.terms.Payers()...))
	title, under := s.stayTitle(l)
	if b.HasChange {
		under = joined(" ", under, "A proposed change is waiting for an answer.")
	} else if b.Fold.AwaitsCalendar() {
		under = joined(" ", under, "A change is waiting for the computer that manages the room’s calendar.")
	}
	return []fyne.CanvasObject{parts.Head(title, under, buttons...), parts.Sentences(facts...)}
}

// stayTitle only says "Staying" of a recorded arrival that nothing contradicts.
func (s *screen) stayTitle(l *lodging) (title, under string) {
	b, today := &l.booking, core.DateOf(s.desk.Now())
	where := "in “" + b.RoomTitle + "”"
	if b.HostName != "" {
		where = "with " + b.HostName
	}
	switch from := weekday(l.nights.From); {
	case l.nights.From > today:
		return "Next stay is " + where + " from " + from, ""
	case b.ArrivedOn.IsZero():
		return "Booked " + where + " from " + from, "Nobody has recorded that they moved in."
	case l.nights.To < today:
		return "Was staying " + where, "Nobody has recorded that they left."
	case len(s.lodgings.shown) > 1:
		return "Booked " + where + " from " + from, ""
	case l.nights.To == today:
		return "Staying " + where + " until today", ""
	}
	return "Staying " + where + " for " + plural.Count(int(l.nights.To-today), "more night", "more nights"), ""
}

func (s *screen) leaves(l *lodging) parts.Fact {
	f := parts.Fact{Label: "Leaves", Value: weekday(l.nights.To)}
	if l.nights.To < core.DateOf(s.desk.Now()) {
		f.Label = "Due to leave"
	}
	return f
}

func weekday(d core.Date) string { return d.Time().Format("Monday 2 January") }

// otherBeds lists the open bookings and outside beds that have no card.
func (s *screen) otherBeds() (rows []fyne.CanvasObject) {
	for _, b := range s.detail.Bookings {
		if !b.State.Open() || slices.ContainsFunc(s.lodgings.shown, func(l lodging) bool { return l.booking.Booking == b.Booking }) {
			continue
		}
		f := parts.Fact{Label: "Next", Value: cmp.Or(b.RoomTitle, "View booking"), Detail: stayWords(b)}
		if b.Dates.From < s.lodgings.shown[0].nights.To {
			f.Label = "Also"
		}
		f.Open, f.Extra = func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) }, xwidget.NewTag(standing.Tone(b.State), s.bookingWord(b))
		rows = append(rows, xwidget.NewRule(), parts.Sentences(f))
	}
	for _, a := range s.detail.Arranged {
		if a.Gap != core.GapPickup && !slices.ContainsFunc(s.lodgings.shown, func(l lodging) bool { return l.outside == a }) {
			rows = append(rows, xwidget.NewRule(), s.arranged(a))
		}
	}
	return rows
}
