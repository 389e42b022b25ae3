// Package probable decides whether a stay is probably going as booked, and owns every reason to doubt it. Start with [Begun].
//
// It records nothing until a person agrees, because a computer that was off may not know of a cancellation. [Questions]
// asks whether the guests moved in, before a command that would lose their nights.
package probable

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
)

// Source is the store.
type Source interface {
	// KnownStays leaves out any booking that the user may not see.
	KnownStays(ctx context.Context, bookings []core.ID) (map[core.ID]*Stay, error)
	StayNews(ctx context.Context) (*News, error)
}

// News is what one person can see that may bear on any stay. Nothing that is kept from them may be added, because even a
// doubt without a reason would tell a host that their guest has reported something.
type News struct {
	Reader   core.ID
	Now      core.Instant
	Upgraded core.Instant // when this computer stopped using a version whose exports ignored emails

	Incidents  []safety.Incident
	Reminders  []diary.Note                  // the open ones
	Messages   []command.UnreadMessage       // on bookings
	NotMovedIn map[core.NotMovedIn]core.Date // when a lead last said so
}

// Stay is what that person can see of a booking that is confirmed or under way.
type Stay struct {
	*News
	Booking, Room, Host core.ID
	Org                 string // the guests'
	Dates               core.Range
	Journeys            []*arrivals.Journey // of the guests whom the reader can see
	Guests              int                 // including any others
}

// Lands returns the earliest landing. It is zero if the reader cannot see one.
func (s *Stay) Lands() (first core.Instant) {
	for _, j := range s.Journeys {
		first = min(cmp.Or(first, j.Lands), j.Lands)
	}
	return first
}

// First says when the stay probably began, and why.
func (s *Stay) First() bookings.FirstNight {
	return arrivals.FirstNightFor(s.Dates, s.Journeys...)
}

// FirstNight returns that night.
func (s *Stay) FirstNight() core.Date { return s.First().On }

// AtDoor returns the day on which the guests reached the room, if rent counts from a night.
func (s *Stay) AtDoor(night core.Date) core.Date {
	return s.First().DayAtDoor(night, s.Lands())
}

// isOwn reports whether the reader is the host. No doubt may show them that their guest is unhappy or means to leave.
func (s *Stay) isOwn() bool { return !s.Host.IsZero() && s.Host == s.Reader }

// Begun reports whether the stay has probably begun on its [Stay.FirstNight]. If not, it gives the doubt as a sentence.
// There is no doubt if all that is missing is for the first night to pass.
func Begun(s *Stay, b *bookings.BookingDetail) (begun bool, doubt string) {
	shown := *b
	oneIsOnTime := len(s.Journeys) > 1 && s.Lands().Date() == s.Dates.From
	first := s.First()
	allowsForDelay := first.AtDoor > s.Dates.From || first.Kept || first.BeforeWork || oneIsOnTime
	if s.isOwn() || b.Gap.Cause == command.CauseMoved && allowsForDelay {
		shown.Gap = command.Gap{}
	}
	doubt = cmp.Or(BookingDoubt(&shown), s.Doubt())
	return doubt == "" && b.State == core.StateConfirmed && s.FirstNight() < s.Now.Date(), doubt
}

// BookingDoubt gives any doubt that the booking itself shows. These also apply to its departure.
func BookingDoubt(b *bookings.BookingDetail) string {
	switch {
	case b.Side != core.SideGuest:
		return "Check this with the host or the guest’s lead."
	case b.Clearance.Stopped || b.Gap.Kind != 0:
		return cmp.Or(b.Gap.Words(), "There is a problem with this booking") + "."
	case b.HasChange, b.State == core.StateArrived && !b.Fold.UnansweredExtension().IsZero():
		return "A change to this booking is waiting for an answer."
	}
	return ""
}

// Doubt gives any other reason to think that the guests did not move in. That nobody has phoned them is not one.
func (s *Stay) Doubt() string {
	if slices.ContainsFunc(s.Journeys, func(j *arrivals.Journey) bool { return j.Erased }) { // so is anything that would raise a doubt
		return "The guest’s details have been erased."
	}
	if s.isOwn() {
		return cmp.Or(s.landingDoubt(), s.silenceDoubt())
	}
	return cmp.Or(s.landingDoubt(), s.planDoubt(), s.newsDoubt(), s.silenceDoubt())
}

// NotMet is the doubt after a missed pickup.
const NotMet = "They were not met at the airport."

// NotMovedIn is the doubt after a lead has recorded that answer.
func NotMovedIn(by core.Date) string { return "They had not moved in by " + by.Long() + "." }

// LateLanding says when the guests were due, if that is too late for the booking's first night and nobody has kept it.
func (s *Stay) LateLanding() string {
	const settlingIn = 7 // days between moving in and starting work
	switch first, day := s.First(), s.Lands().Date(); {
	case first.Undecided:
		return "They were not due to arrive until " + day.Long() + "."
	case first.BeforeWork && !first.Kept && day > s.Dates.From+settlingIn:
		return "Their first working day is not until " + day.Long() + "."
	}
	return ""
}

// landingDoubt repeats some gaps, because a gap ends when its nights have passed, and rent is paid after that.
func (s *Stay) landingDoubt() string {
	notInBy := s.NotMovedIn[core.NotMovedIn{Org: s.Org, Booking: s.Booking}]
	switch lands := s.Lands(); {
	case lands.IsZero():
		return "Settle cannot check when they arrived."
	case core.LandsFrom(lands) > s.Now && !s.First().BeforeWork:
		return "They are not due to have arrived yet."
	case s.LateLanding() != "" && s.FirstNight() == s.Dates.From: // there is no likelier night
		return s.LateLanding()
	case notInBy > s.FirstNight():
		return NotMovedIn(notInBy)
	}
	return ""
}

func (s *Stay) planDoubt() string {
	for _, j := range s.Journeys {
		if doubt := s.otherBedDoubt(j); doubt != "" {
			return doubt
		}
		if j.Closed {
			return closedRecord
		}
	}
	return ""
}

const closedRecord = "Their record has been closed."

// otherBedDoubt counts any other bed for the stay's nights, because it is not known that the guest ever moved in.
func (s *Stay) otherBedDoubt(j *arrivals.Journey) string {
	nights := core.Range{From: s.FirstNight(), To: s.Dates.To}
	hasHome := j.Home.State == core.HomeFound && !j.Home.From.IsZero()
	switch other := j.Plan().OtherBed(s.Room, nights); {
	case hasHome && j.Home.From < nights.To:
		return doubtWords(guests.InOwnHome, j.Home.From)
	case other.Outside != nil:
		return doubtWords(guests.InBedOutside, other.Nights.From)
	case other.Bed != nil:
		return doubtWords(guests.InAnotherRoom, other.Nights.From)
	}
	return ""
}

func doubtWords(place guests.Place, from core.Date) string {
	switch place {
	case guests.InOwnHome:
		return "Their next home is from " + from.Long() + "."
	case guests.InUndatedHome:
		return "Their record was closed because they have found their own home."
	case guests.InBedOutside:
		return "A bed was also arranged outside Settle from " + from.Long() + "."
	case guests.InAnotherRoom:
		return "They have another room from " + from.Long() + "."
	default:
		return "Someone recorded that they left on " + from.Long() + "."
	}
}

func (s *Stay) silenceDoubt() string {
	for _, j := range s.Journeys {
		if doubt := silence(j); doubt != "" {
			return doubt
		}
	}
	return ""
}

func silence(j *arrivals.Journey) string {
	switch {
	case j.MissedPickup():
		return NotMet
	case j.Tries.Count == 1:
		return "The last phone call was not answered."
	case j.Tries.Count > 1:
		return plural.Number(j.Tries.Count) + " phone calls were not answered."
	}
	return ""
}

func (s *Stay) newsDoubt() string {
	isDue := func(n diary.Note) bool { return n.Due <= s.Now.Date() && s.isUnphoned(n.About) }
	isForLead := func(m command.UnreadMessage) bool { return m.Booking == s.Booking && m.To == core.SideGuest }
	switch word := s.Word(); {
	case slices.ContainsFunc(s.Incidents, s.involvedIn):
		return "An open incident may affect this stay."
	case word.Doubt != "":
		return word.Doubt
	case slices.ContainsFunc(s.Messages, isForLead):
		return "A message about this booking has not been read."
	case slices.ContainsFunc(s.Reminders, func(n diary.Note) bool { return isDue(n) && n.IsFromList() }):
		return "Your list of arrivals said that they are not coming as planned."
	case slices.ContainsFunc(s.Reminders, isDue):
		return "A reminder about the guest is due."
	}
	return ""
}

// isUnphoned is true of a guest until a call since the stay began, when a lead would have heard if they were not there.
func (s *Stay) isUnphoned(id core.ID) bool {
	return slices.ContainsFunc(s.Journeys, func(j *arrivals.Journey) bool { return j.Arrival == id && j.Called < s.FirstNight() })
}

func (s *Stay) hasGuest(id core.ID) bool {
	return slices.ContainsFunc(s.Journeys, func(j *arrivals.Journey) bool { return j.Arrival == id })
}

// involvedIn passes over an incident about another booking, so that a guest's next host is still paid.
func (s *Stay) involvedIn(x safety.Incident) bool {
	if !x.Open {
		return false
	}
	if !x.Booking.IsZero() {
		return x.Booking == s.Booking
	}
	aboutHost := !s.Host.IsZero() && x.Person == s.Host
	return x.Room == s.Room || aboutHost || slices.ContainsFunc(x.Guests, s.hasGuest)
}

// mayChangeStay is true of any unread words of the guest's own, because they may be about anything.
func mayChangeStay(m arrivals.ArrivalMessage) bool {
	_, asksForHelp := m.Topic.Help()
	routine := asksForHelp || m.Topic == arrivals.MessageAgreed || m.Topic == arrivals.MessageWell
	return !m.FollowedUp && (m.Words != "" || !routine)
}
