//go:build trials

package sqlite_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// The ninth promise: while a guest has a bed of any kind and nobody has heard from her since she landed, some lead's Home
// says so. Her answer about safety is only saved against a home that the caller was shown.

// noteWord keeps the last day on which someone recorded a guest's own words.
func (w *week) noteWord(theCommand command.Command) {
	var guest core.ID
	switch c := theCommand.(type) {
	case command.Batch:
		for _, each := range c.Commands {
			w.noteWord(each)
		}
	case arrivals.TickStep:
		if c.State == core.StepDone && (c.Step == core.DayHeard || (&arrivals.JourneyStep{Key: c.Step}).IsCheckIn()) {
			guest = c.Arrival
		}
	case arrivals.RecordMessage:
		if c.Topic != arrivals.MessageFlight {
			guest = c.Arrival
		}
	case safety.Answers:
		if c.From == core.SideGuest {
			guest = w.stay(c.Booking).Guests()[0]
		}
	case amend.SamePerson:
		one, other := w.guest(c.Arrival), w.guest(c.Other)
		one.heard = max(one.heard, other.heard)
		other.heard = one.heard
	}
	if g := w.guest(guest); g != nil {
		g.heard = w.today()
	}
}

var asksAfterHer = regexp.MustCompile(`^(Check that .* has arrived safely|Nobody has heard from )`)

// sleepsOutside reports whether a hotel or relative has a bed for her tonight.
func (w *week) sleepsOutside(g *weekGuest) bool {
	return !g.Closed && !g.Resident && slices.ContainsFunc(g.Arranged, func(x core.Arrangement) bool {
		return x.Gap == core.GapBed && x.Days.From <= w.today() && w.today() < x.Days.To
	})
}

// checkHomesAskedAbout reads each call's ways as a caller would. If she could be in 2 places, none may be assumed.
func (w *week) checkHomesAskedAbout(lead *colleague) {
	for _, task := range w.tasks(lead) {
		for _, way := range task.Ways() {
			for _, said := range valuesIn[safety.Answers](way.Do) {
				g, asked := w.guest(said.Guest), w.stay(said.Booking)
				homeOf := func(b weekStay) core.ID { return cmp.Or(b.room.Facts.Home, b.room.ID) }
				hasOtherHome := slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool { return isFirm(b) && homeOf(b) != homeOf(asked) })
				if !hasOtherHome && (!w.sleepsOutside(g) || !asked.ArrivedOn.IsZero()) {
					continue
				}
				page := sure(lead.store.BookingDetail(w.t.Context(), asked.ID))
				if !strings.Contains(task.Title+way.Label, cmp.Or(page.HostName, page.RoomTitle)) {
					w.breaks("heard", "%s could be in 2 places, and %q does not say which it asks about", w.nameOf(g.ID), way.Label)
				}
				w.saved["a call to a guest who could be in 2 places"]++
			}
		}
	}
}

func (w *week) checkHeard() {
	for _, org := range weekTrusts {
		w.checkHomesAskedAbout(w.leads[org])
	}
	for _, g := range w.guests {
		landed := g.Facts.At.Date()
		hasBed := w.sleepsOutside(g) || slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool {
			isExpected := b.State == core.StateConfirmed && !g.Closed
			return (isExpected || b.State == core.StateArrived) && b.Dates.To > w.today()
		})
		if !hasBed || landed >= w.today() || g.heard >= landed || g.Erased || !g.JoinedTo.IsZero() {
			continue
		}
		isAsked := func(c *colleague) bool {
			isHerContact := c.id == g.Pastoral() && w.today() == landed+1 // who has the first day to themselves
			return (c.isStaff() || isHerContact) && slices.ContainsFunc(w.tasks(c), func(t command.Task) bool {
				return t.About == g.ID && t.Quiet == "" && asksAfterHer.MatchString(t.Title)
			})
		}
		if !isAsked(w.leads[g.Facts.Org]) && !slices.ContainsFunc(w.computers(), isAsked) {
			w.breaks("heard", "nobody has heard from %s, and no Home says so", w.nameOf(g.ID))
		}
		w.saved["a guest whom nobody has heard from"]++
	}
}

// forgetGuests books beds for a list that names no team, and lets weeks pass with the least that a lead might record.
func (w *week) forgetGuests() {
	lead := w.leads[anyOf(w, weekTrusts...)]
	w.recordsNothing = nil
	var stays []core.ID
	expectGuest := func() core.ID {
		arrival := w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = lead.org, w.landing(w.today()), 70
		return w.must(lead, arrival)
	}
	w.must(lead, arrivals.Arrange{Arrival: expectGuest(), Gap: core.GapBed})
	for range 5 {
		booking := w.offerNewRoom(lead, expectGuest(), core.ID{})
		w.attempt(lead, bookings.ConfirmBooking{Booking: booking})
		stays = append(stays, booking)
	}
	stays = where(stays, func(id core.ID) bool { return !id.IsZero() && isFirm(w.stay(id)) })
	for _, days := range []core.Date{2, 3, 12, 20} {
		w.clock.set(w.today() + days)
		w.diary = append(w.diary, "It is "+w.today().Long())
		if days == 3 && len(stays) > 0 { // a move is agreed, and nobody records whether it happened
			next := w.offerNewRoom(lead, w.stay(stays[0]).Guests()[0], stays[0])
			w.attempt(lead, bookings.ConfirmBooking{Booking: next, KeepOthers: true})
		}
		for _, id := range stays {
			if w.chance(50) {
				w.attempt(lead, w.halfRecord(w.stay(id)))
			}
		}
		w.shareAll()
		w.checkHeard()
	}
}

// halfRecord returns something that a lead learns about a guest, and records without changing her booking.
func (w *week) halfRecord(b weekStay) command.Command {
	g := w.guest(b.Guests()[0])
	later := g.Facts
	later.At = w.landing(w.today() + anyOf[core.Date](w, -1, 0, 6))
	return anyOf[command.Command](w,
		arrivals.ChangeArrival{Arrival: g.ID, Facts: later, Personal: &g.personal},
		arrivals.RecordNoAnswer{Arrival: g.ID},
		arrivals.Arrange{Arrival: g.ID, Gap: core.GapBed, Nights: core.Range{From: w.today(), To: w.today() + 4}},
		probable.Never{Booking: b.ID},
		bookings.MarkArrived{Booking: b.ID, On: b.Dates.From, AsPlanned: true},
		arrivals.PlanNextHome{Arrival: g.ID, Home: core.NextHome{State: core.HomeFound, From: w.today() + 1}},
		arrivals.RecordLeaving{Arrival: g.ID},
		arrivals.NameTeam{Arrival: g.ID, Role: core.TeamPastoral, Person: w.node.id},
		arrivals.TickStep{Arrival: g.ID, Step: "checkin_1", State: core.StepDone},
	)
}
