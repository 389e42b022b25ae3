// Package probable decides whether a stay has probably begun, although nobody has recorded the arrival.
//
// It records nothing. A computer that was off may not know of a cancellation, so a person has to agree first.
package probable

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// Stay is what one person can see of a confirmed booking. Nothing that is kept from them may be added, because even a
// doubt without a reason would tell a host that their guest has reported something.
type Stay struct {
	Booking  *marketplace.BookingDetail
	Arrival  marketplace.ArrivalDetail // of the first guest; zero if the reader cannot see it
	Journeys []marketplace.Journey     // of all the guests

	host      marketplace.ID
	notInBy   marketplace.Date  // when a lead last said that they had not moved in
	incidents []safety.Incident // the open ones, about anything
	reminders []diary.Note      // likewise
}

// Begun reports whether the stay has probably begun as booked. If not, it gives the doubt as a sentence. There is no
// doubt if all that is missing is for the first night to pass.
func Begun(s *Stay, now marketplace.Instant) (begun bool, doubt string) {
	doubt = cmp.Or(BookingDoubt(s.Booking), s.planDoubt(now), s.newsDoubt())
	return doubt == "" && s.Booking.Fold.ArrivalOverdue(now.Date()), doubt
}

// BookingDoubt gives any doubt that the booking itself shows. These also apply to its departure.
func BookingDoubt(b *marketplace.BookingDetail) string {
	switch {
	case b.Clearance.Stopped || b.Gap.Kind != 0:
		return cmp.Or(b.Gap.Words(), "There is a problem with this booking") + "."
	case b.HasChange, b.State == marketplace.StateArrived && !b.Fold.UnansweredExtension().IsZero():
		return "A change to this booking is waiting for an answer."
	case b.Side != marketplace.SideGuest:
		return "Check this with the host or the guest’s lead."
	}
	return ""
}

// planDoubt repeats some gaps, because a gap ends when its nights have passed, and rent is paid after that.
func (s *Stay) planDoubt(now marketplace.Instant) string {
	switch a := &s.Arrival; {
	case a.At.IsZero():
		return "Settle cannot check when they arrived."
	case marketplace.LandsFrom(a.At) > now:
		return "They are not due to have arrived yet."
	case a.At.Date() > s.Booking.Dates.From+1: // a room is often booked from the night before
		return "They were not due to arrive until " + a.At.Date().Long() + "."
	case s.notInBy > s.Booking.Dates.From:
		return "They had not moved in by " + s.notInBy.Long() + "."
	case a.Closed:
		return "Their record has been closed."
	case slices.ContainsFunc(a.Arranged, s.overlapsArrangedBed):
		return "A bed was also arranged outside Settle."
	case slices.ContainsFunc(a.Bookings, s.overlapsBooking):
		return "They have another room for some of these nights."
	}
	return ""
}

func (s *Stay) overlapsArrangedBed(x marketplace.Arrangement) bool {
	return x.Gap == marketplace.GapBed && x.Days.Overlaps(s.Booking.Dates)
}

func (s *Stay) overlapsBooking(other marketplace.BookingRow) bool {
	used := other.State == marketplace.StateConfirmed || !other.ArrivedOn.IsZero()
	nights := marketplace.Range{From: cmp.Or(other.ArrivedOn, other.Dates.From), To: cmp.Or(other.LeftOn, other.Dates.To)}
	return used && other.Room != s.Booking.Room && nights.Clip(s.Booking.Dates).Nights() > 0
}

func (s *Stay) newsDoubt() string {
	if slices.ContainsFunc(s.incidents, s.involvedIn) {
		return "An open incident may affect this stay."
	}
	if slices.ContainsFunc(s.reminders, func(n diary.Note) bool { return n.Email.Booking == s.Booking.Booking }) {
		return "An email about this booking needs following up."
	}
	for i := range s.Journeys {
		j := &s.Journeys[i]
		hasHome := j.Home.State == marketplace.HomeFound && !j.Home.From.IsZero()
		switch {
		case slices.ContainsFunc(j.Messages, mayChangeStay):
			return "An email from the guest needs following up."
		case j.Tries.Count > 0:
			return "The guest did not answer the last phone call."
		case hasHome && j.Home.From < s.Booking.Dates.To:
			return "Their next home is from " + j.Home.From.Long() + "."
		}
	}
	return ""
}

// involvedIn passes over an incident about another booking, so that a guest's next host is still paid.
func (s *Stay) involvedIn(x safety.Incident) bool {
	b := s.Booking
	if !x.Booking.IsZero() {
		return x.Booking == b.Booking
	}
	aboutHost := !s.host.IsZero() && x.Person == s.host
	aboutGuest := slices.ContainsFunc(b.Fold.Guests(), func(id marketplace.ID) bool { return slices.Contains(x.Guests, id) })
	return x.Room == b.Room || aboutHost || aboutGuest
}

// mayChangeStay is true of any unread words of the guest's own, because they may be about anything.
func mayChangeStay(m marketplace.ArrivalMessage) bool {
	_, asksForHelp := m.Topic.Help()
	routine := asksForHelp || m.Topic == marketplace.MessageAgreed || m.Topic == marketplace.MessageWell
	return !m.FollowedUp && (m.Words != "" || !routine)
}
