package standing

import (
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// Request is how far a request to a host or volunteer has got, as a lead sees it. It is a [State].
type Request uint8

// The statuses of a request.
const (
	RequestNeedsRoom Request = iota
	RequestNeedsVolunteer
	RequestUnavailable
	RequestAcceptedTwice
	RequestDelayed
	RequestToCheck
	RequestReady
	RequestToPhone
	RequestToAnswer
	RequestToFollowUp
	RequestWaiting
	RequestUnsettled
	RequestUnsaved
	RequestSaved
	RequestDeclined
	RequestContacted
	RequestAccepted
	RequestConfirmed
	RequestStopped
	RequestNews
	RequestOver
)

// Label implements [State].
func (r Request) Label() string { return statuses[r].word }

// OfSearch returns the status of a search for a volunteer.
func OfSearch(s match.Search) Request {
	switch {
	case s.State == bookings.CallRanOut:
		return RequestNeedsVolunteer
	case s.AcceptedTwice():
		return RequestAcceptedTwice
	case s.Stalled:
		return RequestDelayed
	case s.State == bookings.CallAsking:
		return RequestWaiting
	case s.State == bookings.CallAccepted:
		return RequestAccepted
	}
	return RequestStopped
}

// ReleaseVolunteer asks before it cancels the help of one of two volunteers who accepted.
func ReleaseVolunteer(desk ui.Desk, s match.Search, a match.Answer) {
	desk.Ask(ui.Question{
		Title: "Tell " + a.Name + " that their help is not needed?", Body: "The other volunteer will still help " + s.Name + ".",
		Verb: "Tell volunteer", Keep: "Go back", Destructive: true,
	}, func() {
		desk.Act(volunteers.TakeBackPairing{Pairing: a.Pairing, Reason: core.ReasonPlansChanged},
			a.Name+" will see in Settle that their help is not needed.", nil)
	})
}

// HelpIsPast reports whether the time of accepted one-off help has passed.
func HelpIsPast(p *volunteers.PairingRow, now time.Time) bool {
	return p.State == core.PairingAccepted && p.Kind.OneOff() && p.Kind.Latest(p.At) < core.InstantOf(now)
}

// ContactIsDue applies only to buddies, because mentors and coaches do not promise weekly contact.
func ContactIsDue(p *volunteers.PairingRow, today core.Date) bool {
	last := p.Begins
	for _, c := range p.Contacts {
		if c.How != core.ContactMissed {
			last = max(last, c.On)
		}
	}
	week := p.Week(today)
	return p.Kind == core.OfferBuddy && week > 0 && week <= volunteers.BuddyDays/7 && today-last >= 7
}
