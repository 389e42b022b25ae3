package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// unsuggested is what keeps Settle from requesting a room.
const unsuggested = rooms.LevelRefuse | rooms.LevelNeverSuggest

// CallHosts requests the first available room of a list, and keeps the others in reserve. It writes nothing while a
// call for these nights is open.
type CallHosts struct {
	Arrivals []core.ID // the first leads the party
	Nights   core.Range
	Rooms    []core.ID
	Stay     core.Range // of the first arrival, as the lead saw it; zero for whatever it is
	WithinKM int
	MaxWeek  core.Pence
	AllWomen bool // the lead chose the first room, knowing that it is for women only
}

// Decide implements [command.Command].
func (c CallHosts) Decide(v command.View) ([]core.Draft, error) {
	p, err := newParty(v, c.Arrivals)
	if err != nil {
		return nil, err
	}
	a, err := v.Arrival(c.Arrivals[0])
	if err != nil {
		return nil, err
	}
	call := core.Call{Ref: v.Next(0), Facts: core.ArrivalCall{
		Arrival: a.ID, With: c.Arrivals[1:], List: c.Rooms, Nights: c.Nights, Stay: a.Facts.Stay(), WithinKM: c.WithinKM, MaxWeek: c.MaxWeek,
	}}
	today := core.DateOf(v.Now())
	call.Facts.Hours = command.TurnHours(c.Nights.From, today)
	if !call.Facts.Valid() || c.Nights.From < today {
		return nil, core.Errorf(core.Invalid, "Choose between 1 and %d rooms. The first night must be today or later.", core.MaxCallList)
	}
	if c.Stay != (core.Range{}) && c.Stay != call.Facts.Stay {
		return nil, core.Errorf(core.Changed, "The dates for %s have changed. Start a new search for a room.", p.names[0])
	}
	running, err := CallsAt(v, a)
	if err != nil || slices.ContainsFunc(running, func(s CallStatus) bool { return s.State == CallAsking && s.Nights.Overlaps(c.Nights) }) {
		return nil, err
	}
	s := CallStatus{Call: &call, Nights: c.Nights, party: p.Party}
	var first error
	for i, room := range c.Rooms {
		// The lead may have pinned the first room, knowing that its host is back.
		known := rooms.HostAway | rooms.JustDeclined | rooms.WomenOnly.If(c.AllWomen)
		drafts, err := s.ask(v, room, unsuggested&^known.If(i == 0), []core.Draft{{Fact: &call.Facts}})
		if !command.IsRefusal(err) {
			return drafts, err
		}
		first = cmp.Or(first, err)
	}
	return nil, first
}

// StopCalls ends an arrival's calls and withdraws their requests that have no answer.
type StopCalls struct{ Arrival core.ID }

// Decide implements [command.Command].
func (c StopCalls) Decide(v command.View) (drafts []core.Draft, err error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	for _, call := range a.Calls {
		if !call.Ended {
			drafts = append(drafts, turnDraft(&call, core.TurnEnded, core.ID{})) // AdvanceCalls withdraws
		}
	}
	return drafts, nil
}

// AdvanceCalls is the duty to ask the next host and to withdraw what is no longer needed. The computer that began a call
// does it at once, and so does one on which a lead has just acted. Other leads' computers wait for those first.
type AdvanceCalls struct {
	Arrival core.ID
	Acted   bool          // this person's act touched the arrival or its rooms
	Again   *core.Instant // is set to when time alone may make something due; zero for never
}

// Decide implements [command.Command].
func (c AdvanceCalls) Decide(v command.View) (drafts []core.Draft, err error) {
	a, err := v.Arrival(c.Arrival)
	if err != nil {
		return nil, err
	}
	all, err := CallsAt(v, a)
	if err != nil {
		return nil, err
	}
	now, me, sys := core.InstantOf(v.Now()), v.Actor(), v.System()
	again := func(at core.Instant) {
		if at > now {
			*c.Again = min(cmp.Or(*c.Again, at), at)
		}
	}
	speaks, leads := sys.ActsFor(me, a.Facts.Org, now.Date()), slices.Contains(members.AffairsOf(v).Orgs, a.Facts.Org)
	for _, s := range all {
		if !s.Ended {
			again(s.TurnEnds)
			again(now + command.CallStandby) // roles change, and reserves come free
		}
		began := s.Ref.Device == me.Device
		if from := s.standbyEnds(v, a); !began && !c.Acted && (!leads || now < from) {
			again(from)
			continue
		}
		for _, r := range s.Requests {
			if r.drop == 0 {
				continue
			}
			// After a move to another trust, only the old one's leads can withdraw, and only the new one's can note it.
			if more, err := (WithdrawBooking{Booking: r.Booking.ID}).Decide(command.DryRun{View: v}); err == nil {
				if drafts = append(drafts, more...); speaks {
					drafts = append(drafts, turnDraft(s.Call, r.drop, r.Booking.ID))
				}
			}
		}
		switch {
		case !speaks || s.Ended:
		case s.over:
			drafts = append(append(drafts, turnDraft(s.Call, core.TurnEnded, core.ID{})), s.forTheRest()...)
		case len(drafts) == 0 && s.Next != nil && now >= s.TurnEnds && (began || leads): // withdrawals are folded first
			if drafts, err = s.ask(v, s.Next.ID, unsuggested, nil); err != nil {
				return nil, err
			}
		}
	}
	return drafts, nil
}

// forTheRest begins the call anew for those who still come, when somebody who was to share the room does not.
func (s *CallStatus) forTheRest() []core.Draft {
	if len(s.coming) == 0 || len(s.coming) == len(s.People()) || s.State != CallStopped {
		return nil
	}
	next := s.Facts
	next.Arrival, next.Stay, next.With = s.coming[0].ID, s.coming[0].Facts.Stay(), nil
	needed := next.Stay
	for _, a := range s.coming[1:] {
		stay := a.Facts.Stay()
		next.With, needed = append(next.With, a.ID), core.Range{From: min(needed.From, stay.From), To: max(needed.To, stay.To)}
	}
	if next.Nights = needed.Clip(s.Nights); !next.Valid() {
		return nil
	}
	return []core.Draft{{Fact: &next}}
}

func turnDraft(c *core.Call, event core.TurnEvent, request core.ID) core.Draft {
	return core.Draft{Fact: &core.CallTurn{Arrival: c.Facts.Arrival, Call: c.Ref, Event: event, Request: request}}
}
