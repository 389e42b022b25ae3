//go:build trials

package sqlite_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/feature/movedin"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// The ninth promise: while a guest has a bed of any kind and nobody has heard from her since she landed, some lead's Home
// says so. Her answer about safety is only saved against a home that the caller was shown.

// noteWord keeps the last day on which someone recorded a guest's own words.
func (w *week) noteWord(command m.Command) {
	var guest m.ID
	switch c := command.(type) {
	case m.Batch:
		for _, each := range c.Commands {
			w.noteWord(each)
		}
	case m.TickStep:
		if c.State == m.StepDone && (c.Step == m.DayHeard || (&m.JourneyStep{Key: c.Step}).IsCheckIn()) {
			guest = c.Arrival
		}
	case m.RecordMessage:
		if c.Topic != m.MessageFlight {
			guest = c.Arrival
		}
	case safety.Answers:
		if c.From == m.SideGuest {
			guest = w.stay(c.Booking).Guests()[0]
		}
	case m.SamePerson:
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
	return !g.Closed && !g.Resident && slices.ContainsFunc(g.Arranged, func(x m.Arrangement) bool {
		return x.Gap == m.GapBed && x.Days.From <= w.today() && w.today() < x.Days.To
	})
}

// checkHomesAskedAbout reads each call's ways as a caller would. If she could be in 2 places, none may be assumed.
func (w *week) checkHomesAskedAbout(lead *colleague) {
	for _, task := range w.tasks(lead) {
		for _, way := range task.Ways() {
			for _, said := range valuesIn[safety.Answers](way.Do) {
				g, asked := w.guest(said.Guest), w.stay(said.Booking)
				homeOf := func(b weekStay) m.ID { return cmp.Or(b.room.Facts.Home, b.room.ID) }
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
			isExpected := b.State == m.StateConfirmed && !g.Closed
			return (isExpected || b.State == m.StateArrived) && b.Dates.To > w.today()
		})
		if !hasBed || landed >= w.today() || g.heard >= landed || g.Erased || !g.JoinedTo.IsZero() {
			continue
		}
		isAsked := func(c *colleague) bool {
			isHerContact := c.id == g.Pastoral() && w.today() == landed+1 // who has the first day to themselves
			return (c.isStaff() || isHerContact) && slices.ContainsFunc(w.tasks(c), func(t m.Task) bool {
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
	var stays []m.ID
	expectGuest := func() m.ID {
		arrival := w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = lead.org, w.landing(w.today()), 70
		return w.must(lead, arrival)
	}
	w.must(lead, m.Arrange{Arrival: expectGuest(), Gap: m.GapBed})
	for range 5 {
		booking := w.offerNewRoom(lead, expectGuest(), m.ID{})
		w.attempt(lead, m.ConfirmBooking{Booking: booking})
		stays = append(stays, booking)
	}
	stays = where(stays, func(id m.ID) bool { return !id.IsZero() && isFirm(w.stay(id)) })
	for _, days := range []m.Date{2, 3, 12, 20} {
		w.clock.set(w.today() + days)
		w.diary = append(w.diary, "It is "+w.today().Long())
		if days == 3 && len(stays) > 0 { // a move is agreed, and nobody records whether it happened
			next := w.offerNewRoom(lead, w.stay(stays[0]).Guests()[0], stays[0])
			w.attempt(lead, m.ConfirmBooking{Booking: next, KeepOthers: true})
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
func (w *week) halfRecord(b weekStay) m.Command {
	g := w.guest(b.Guests()[0])
	later := g.Facts
	later.At = w.landing(w.today() + anyOf[m.Date](w, -1, 0, 6))
	return anyOf[m.Command](w,
		m.ChangeArrival{Arrival: g.ID, Facts: later, Personal: &g.personal},
		m.RecordNoAnswer{Arrival: g.ID},
		m.Arrange{Arrival: g.ID, Gap: m.GapBed, Nights: m.Range{From: w.today(), To: w.today() + 4}},
		movedin.Never{Booking: b.ID},
		m.MarkArrived{Booking: b.ID, On: b.Dates.From, AsPlanned: true},
		m.PlanNextHome{Arrival: g.ID, Home: m.NextHome{State: m.HomeFound, From: w.today() + 1}},
		m.RecordLeaving{Arrival: g.ID},
		m.NameTeam{Arrival: g.ID, Role: m.TeamPastoral, Person: w.node.id},
		m.TickStep{Arrival: g.ID, Step: "checkin_1", State: m.StepDone},
	)
}
