package arrivals

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace/core"
)

// Doubt returns why the message puts a plan in doubt, in a few words. It is empty for most topics.
func (t MessageTopic) Doubt() string {
	switch t {
	case MessageFlight:
		return "Flight change reported"
	case MessageMove:
		return "Wants another room"
	}
	return ""
}

// IsAbout reports whether the message is about the room of a booking.
func (m ArrivalMessage) IsAbout(booking core.ID) bool {
	return m.room == fmt.Sprintf("%.3x", booking[:])
}

// Reported returns the emails that put someone's plans in doubt before they land, until a lead follows them up. They
// report a changed flight, or refuse a room that is still booked.
func (j *Journey) Reported(now core.Instant) (all []ArrivalMessage) {
	if j.Stopped || core.LandedBy(j.Lands) < now {
		return nil
	}
	for _, m := range j.Messages {
		isBooked := func(b JourneyBed) bool { return m.IsAbout(b.Booking) }
		if !m.FollowedUp && (m.Topic == MessageFlight || m.Topic == MessageMove && slices.ContainsFunc(j.beds, isBooked)) {
			all = append(all, m)
		}
	}
	return all
}

// reportedLacks are needed today, because a new flight may be earlier than the one that is recorded.
func (j *Journey) reportedLacks(now core.Instant) (all []Lack) {
	for _, m := range j.Reported(now) {
		label := core.LowerFirst(m.Topic.Doubt())
		if !slices.ContainsFunc(all, func(l Lack) bool { return l.Label == label }) {
			all = append(all, Lack{Want: WantTidying, Label: label, By: j.Today, Way: SeeJourney(j.Arrival), Reported: true})
		}
	}
	return all
}

// withReported stops a bed or pickup from showing as done while an email puts it in doubt.
func (j *Journey) withReported(ready Readiness, now core.Instant) Readiness {
	for _, m := range j.Reported(now) {
		doubt := Provided{ProvisionToCheck, "Check", m.Topic.Doubt()}
		if m.Topic == MessageFlight {
			if doubt.Note = "New flight"; ready[WantPickup].State >= ProvisionDone {
				ready[WantPickup] = doubt
			}
		}
		if ready[WantBed].State == ProvisionDone {
			ready[WantBed] = doubt
		}
	}
	return ready
}
