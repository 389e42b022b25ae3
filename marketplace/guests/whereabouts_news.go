package guests

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// From the night on which a guest lives elsewhere, their old host learns nothing new about them. That holds whether the
// news would come through the booking, or because the host is also their volunteer or pastoral contact.

// Tie is why someone hears about a guest.
type Tie struct {
	Person core.ID      // or the room, for a host who is not a member
	Asked  core.Instant // when a lead asked them for help or a room. It is zero for a confirmed stay or a pastoral contact

	Help    core.OfferKind
	Meeting core.Instant // of one-off help
}

// TieOfStay returns the tie of a room's host to the guests of a confirmed booking.
func TieOfStay(r *core.Room) Tie { return Tie{Person: cmp.Or(r.HostPerson(), r.ID)} }

// TieOfHelp returns a volunteer's tie to the guest of a pairing.
func TieOfHelp(o *core.Offer, p *core.Pairing) Tie {
	return Tie{Person: o.Facts.Volunteer, Asked: p.AskedAt, Help: o.Facts.Kind, Meeting: p.Facts.At}
}

// NewsEnds returns when someone stops hearing about a guest, because the guest has left their home. It is
// [command.EndOfTime] if the guest has not.
func NewsEnds(v command.View, guest core.ID, tie Tie) (core.Instant, error) {
	beds, err := v.Index().BedsOf(guest)
	if err != nil || len(beds) == 0 {
		return command.EndOfTime, err
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return 0, err
	}
	host := merges.Kept(tie.Person)
	for i := range beds {
		beds[i].Host = merges.Kept(beds[i].Host)
	}
	if !slices.ContainsFunc(beds, func(b command.PlannedBed) bool { return mayHaveStayedWith(&b, host) }) {
		return command.EndOfTime, nil // so most volunteers cost no fold
	}
	arrival, err := v.Arrival(guest)
	if err != nil {
		return command.EndOfTime, command.UnlessMissing(err)
	}

	left := Whereabouts{Arrival: arrival, Beds: beds}.LeftHost(host)
	wasAskedSince := tie.Asked.Date() > left
	if left.IsZero() || wasAskedSince {
		return command.EndOfTime, nil
	}
	return max(core.StartOf(left), tie.needsNewsUntil(arrival)), nil
}

// needsNewsUntil lets someone who has yet to meet the guest keep hearing, so that nobody is stranded at an airport.
func (t Tie) needsNewsUntil(a *core.Arrival) core.Instant {
	if t.Meeting.IsZero() {
		return 0
	}
	if t.Help == core.OfferPickup {
		return core.LandedBy(max(t.Meeting, a.Facts.At))
	}
	return t.Meeting
}

// HasNewsEnded reports whether that time has come.
func HasNewsEnded(v command.View, guest core.ID, tie Tie) (bool, error) {
	ends, err := NewsEnds(v, guest, tie)
	return err == nil && ends <= core.InstantOf(v.Now()), err
}
