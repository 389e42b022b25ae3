package today

import (
	"cmp"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
)

// Silence is not good news. This file finds the guests whom nobody has heard from, and the stays that are in doubt.

// awaitedCall is [arrivals.Journey.AwaitedCall], until the stay is long over.
func (r *reader) awaitedCall(j *arrivals.Journey) *arrivals.PlannedStep {
	s := j.AwaitedCall()
	if s == nil {
		return nil
	}
	missedSomething := j.Tries.Count > 0 || j.MissedPickup()
	if r.isOld(max(lastDay(j), s.Chased)) && !missedSomething {
		return nil
	}
	return s
}

func lastDay(j *arrivals.Journey) core.Date { return max(j.HostedUntil, j.StayEnds) }

// isLongUnheard reports whether a step is such a call, and shares a line with the others.
func (r *reader) isLongUnheard(j *arrivals.Journey, s *arrivals.PlannedStep) bool {
	return s.Key == catchup.First && r.isOld(s.Due) && s == r.awaitedCall(j)
}

// backsUp reports whether the reader also gets a first call that is someone else's turn. That person may be away.
func (r *reader) backsUp(j *arrivals.Journey, call *arrivals.PlannedStep) bool {
	return r.isTheirLead(j) && call.Due < r.today || r.responsibleFor(j.Org) && r.isOld(call.Due)
}

// hasBadNews reports whether anything besides their silence suggests that a guest is missing.
func (r *reader) hasBadNews(j *arrivals.Journey, call *arrivals.PlannedStep) bool {
	if r.isOld(max(lastDay(j), call.Due)) { // it must not hide today's guests for ever
		return false
	}
	return r.whyMissing(j) != "" || j.Tries.Count > 0 && r.isOld(call.Due)
}

// whyMissing is empty unless a guest is known not to have been where they were expected.
func (r *reader) whyMissing(j *arrivals.Journey) string {
	if j.MissedPickup() {
		return probable.NotMet
	}
	for _, b := range j.Beds() {
		notInBy := r.rows.NotMovedIn[core.NotMovedIn{Org: j.Org, Booking: b.Booking}]
		if b.State == core.StateConfirmed && notInBy >= j.Lands.Date() {
			return probable.NotMovedIn(notInBy)
		}
	}
	return ""
}

// unheardHeadline sums up the guests whose first call is over 2 weeks late.
func unheardHeadline(n int) string { return "Nobody has heard from " + plural.Of(n, "guest") }

// doubtAbout returns why a guest may not have stayed as booked. It is empty if the reader knows of no reason.
func (r *reader) doubtAbout(b *Booking) string {
	stay := r.stayOf(b)
	switch {
	case len(stay.Journeys) == 0, b.Dates.To <= r.rows.CallsFrom:
		return ""
	case b.ArrivedOn.IsZero():
		return stay.Doubt()
	}
	return stay.Absence(core.Range{From: b.ArrivedOn, To: b.Dates.To}).Doubt
}

// stayOf has no journeys unless the reader leads the guests.
func (r *reader) stayOf(b *Booking) probable.Stay {
	stay := probable.Stay{News: r.stayNews(), Booking: b.ID, Room: b.Room, Host: cmp.Or(b.Host, b.Owner), Org: b.GuestOrg, Dates: b.Dates}
	guests := []core.ID{b.Arrival}
	if b.Shared {
		if _, whole := r.Booking(b.ID); whole != nil {
			guests = whole.Guests()
		}
	}
	for _, guest := range guests {
		if j := r.journeyOf(guest); j != nil && j.Leads {
			stay.Journeys = append(stay.Journeys, j)
		}
	}
	return stay
}

func (r *reader) stayNews() *probable.News {
	if r.news == nil {
		r.news = &probable.News{
			Reader: r.me.Person, Now: r.now, Reminders: r.rows.Reminders, Messages: r.rows.Messages, NotMovedIn: r.rows.NotMovedIn,
		}
		for _, x := range r.rows.Safety.Incidents {
			r.news.Incidents = append(r.news.Incidents, x.Incident)
		}
	}
	return r.news
}
