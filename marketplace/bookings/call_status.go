package bookings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// CallStatus is a call with its current state.
type CallStatus struct {
	*core.Call
	State    CallState
	Nights   core.Range // that still need a bed; all of the call's where none does
	Requests []CallRequest
	TurnEnds core.Instant // of the last host who may still answer; zero where there is none
	Next     *core.Room   // the first available reserve

	party     Party           // its people who are not closed, with their needs now
	mateMoved core.Instant    // when the landing of somebody who shares the room last changed
	coming    []*core.Arrival // its people who are not closed
	over      bool
	since     core.Instant // of the last thing that happened
}

// CallRequest is a request of a call.
type CallRequest struct {
	Room    *core.Room
	Booking *core.Booking
	Event   core.TurnEvent // also one that is due and not written yet

	Clearance command.Clearance

	drop core.TurnEvent // why it is to be withdrawn
}

// CallsAt returns the status of each of the arrival's calls.
func CallsAt(v command.View, a *core.Arrival) ([]CallStatus, error) {
	all := make([]CallStatus, len(a.Calls))
	for i := range all {
		c := &a.Calls[i]
		s := &all[i]
		*s = CallStatus{Call: c, State: CallStopped, Nights: c.Facts.Follow(a.Facts.Stay()), over: c.Ended, since: max(c.At, a.LandsSince)}
		for _, step := range []func(command.View) error{s.readNeed, s.readAnswers, s.judgeRequests, s.findNext} {
			if err := step(v); core.CodeOf(err) == core.NotFound && !s.over { // it waits for a log
				s.State, s.Requests = CallAsking, nil
				break
			} else if err != nil && core.CodeOf(err) != core.NotFound {
				return nil, err
			}
		}
	}
	return all, nil
}

// readNeed narrows the nights to the longest run that has no bed otherwise.
func (s *CallStatus) readNeed(v command.View) error {
	ahead := core.Range{From: max(s.Nights.From, core.DateOf(v.Now())), To: s.Nights.To}
	if ahead.Nights() <= 0 {
		s.over, s.Nights = true, s.Facts.Nights
		return nil
	}
	need := []core.Range{ahead}
	for _, id := range s.People() {
		a, err := v.Arrival(id)
		if err != nil {
			return err
		}
		if err := s.readPerson(v, a); err != nil {
			return err
		}
		for _, x := range a.Arranged {
			if x.Gap == core.GapBed {
				need = core.SubtractRanges(need, []core.Range{x.Days})
				s.over = s.over || a.StandsForHome(x) && x.Days == a.Facts.Wanted() && x.Days.Overlaps(s.Nights)
			}
		}
		need = core.SubtractRanges(need, []core.Range{a.HomeDuring(s.Nights)})
		for i := 0; i < len(need); {
			bed, _, err := bedElsewhere(v, id, need[i], core.ID{})
			if err != nil {
				return err
			}
			if bed == nil || !bed.Dates.Overlaps(need[i]) {
				i++
				continue
			}
			need, s.since = core.SubtractRanges(need, []core.Range{bed.Dates}), max(s.since, bed.AcceptedAt)
		}
	}
	if s.over = s.over || len(need) == 0; !s.over {
		s.Nights = slices.MaxFunc(need, func(a, b core.Range) int { return a.Nights() - b.Nights() })
	}
	return nil
}

func (s *CallStatus) readPerson(v command.View, a *core.Arrival) error {
	if a.Closed {
		s.over = true
		return nil
	}
	if a.ID != s.Facts.Arrival {
		s.mateMoved = max(s.mateMoved, a.LandsSince)
	}
	opened, err := a.Opened(v.Opened)
	s.coming = append(s.coming, a)
	s.party.add(a.ID, a.Facts.Unsealed(opened).Needs, opened[core.FieldWomensRoom])
	if err == nil && !s.party.traceable {
		s.party.traceable, err = v.Index().Safeguards().Traceable(v, a.ID)
	}
	return err
}

// Doubt says what has changed about the people since a request was sent, so that its yes needs a second look.
func (s *CallStatus) Doubt(x CallRequest, asked core.Needs) string {
	switch news := (s.party.Needs &^ asked).Unsaid(&x.Room.Facts) | s.party.Needs&^asked&(core.NeedCouple|core.NeedChildren); {
	case len(s.coming) < len(x.Booking.Facts.People):
		return "The accepted request includes someone who is no longer coming. Check the booking before you confirm."
	case s.mateMoved > x.Booking.RequestedAt:
		return "The arrival time has changed for one of the people sharing the room. Check the booking before you confirm."
	case news != 0:
		return "The request did not mention these needs: " + strings.ToLower(strings.Join(news.Labels(), ", ")) +
			". Check them with the host before you confirm the booking."
	}
	return ""
}

// readAnswers ends the call at a yes, and where a lead has withdrawn the last request by hand.
func (s *CallStatus) readAnswers(v command.View) error {
	for i, ask := range s.Asks {
		r, b, err := BookingOf(v, ask.Request)
		if err != nil {
			return err
		}
		clearance, err := command.RoomClearance(v, r)
		if err != nil {
			return err
		}
		s.Requests = append(s.Requests, CallRequest{Room: r, Booking: b, Event: ask.Event, Clearance: clearance})
		s.since = max(s.since, b.EndedAt, b.ConfirmedAt)
		switch state := b.StateAt(core.InstantOf(v.Now())); {
		case clearance.Stopped && !s.Ended && state.In(core.StateRequested, core.StateAccepted): // the call goes on to the next host
		case state == core.StateConfirmed || state == core.StateArrived || state == core.StateCompleted:
			s.State, s.over = CallBooked, true
		case state == core.StateAccepted && s.State != CallBooked:
			s.State, s.over = CallAccepted, true
		case ask.Event != core.TurnAsked || state == core.StateConflict:
		case !b.AcceptedAt.IsZero() && state != core.StateRequested, state == core.StateWithdrawn && i == len(s.Asks)-1:
			s.over = true
		}
	}
	return nil
}

// judgeRequests finds the requests to withdraw, and the end of the turn of the others.
func (s *CallStatus) judgeRequests(v command.View) error {
	now := core.InstantOf(v.Now())
	for i := range s.Requests {
		x := &s.Requests[i]
		r, b := x.Room, x.Booking
		twice := slices.ContainsFunc(s.Requests[:i], func(o CallRequest) bool {
			return o.Room.ID == r.ID && o.Event == core.TurnAsked && o.Booking.Dates == b.Dates && o.Booking.EndedAt.IsZero()
		})
		switch state := b.StateAt(now); {
		case state == core.StateAccepted && s.State == CallBooked:
			x.drop = core.TurnSpare
		case state != core.StateRequested:
		case s.over && !b.AcceptanceWaits && b.Claim.IsZero():
			x.drop = core.TurnSpare
		case x.Clearance.Stopped: // withdrawing it now could alert the host
		case b.Answered(): // only the keeper is awaited
			s.TurnEnds = max(s.TurnEnds, core.StartOf(s.Nights.From-command.CallUrgent))
		case b.Dates != s.Nights:
			x.drop = core.TurnMoved
		case twice:
			x.drop = core.TurnSpare
		default:
			switch err := Placing(r, b, b.Dates).refuse(v, rooms.ListingFindings|rooms.CalendarFindings|rooms.LodgerFindings); {
			case err == nil:
				s.TurnEnds = max(s.TurnEnds, s.TurnEnd(b.RequestedAt))
			case command.IsRefusal(err):
				x.drop = core.TurnTaken
				for _, rival := range r.Bookings {
					s.since = max(s.since, rival.AcceptedAt)
				}
			default:
				return err
			}
		}
		x.Event = cmp.Or(x.drop, x.Event)
	}
	return nil
}

// TurnEnd returns when a host's turn ends, given when they were asked.
func (s *CallStatus) TurnEnd(asked core.Instant) core.Instant {
	return command.EndOfTurn(asked, s.Facts.Hours, s.Nights.From)
}

func (s *CallStatus) findNext(v command.View) error {
	if s.over {
		return nil
	}
	now := core.InstantOf(v.Now())
	s.State = CallAsking
	for _, id := range s.Facts.List {
		if slices.ContainsFunc(s.Requests, func(x CallRequest) bool { return x.Room.ID == id && x.Event == core.TurnAsked }) {
			continue
		}
		r, err := v.Room(id)
		if err == nil {
			err = s.check(v, r, unsuggested)
		}
		if !command.IsRefusal(err) {
			s.Next = r
			return err
		}
	}
	// Hosts who were asked all at once get a few hours.
	if s.TurnEnds.IsZero() || now >= max(s.TurnEnds, s.At+3*command.CallHour) {
		s.State = CallRanOut
	}
	return nil
}

// standbyEnds returns when other leads' computers stop waiting for the one that began the call.
func (s *CallStatus) standbyEnds(v command.View, a *core.Arrival) core.Instant {
	since := s.since
	if s.TurnEnds <= core.InstantOf(v.Now()) {
		since = max(since, s.TurnEnds)
	}
	return command.EndOfStandby(v, s.Ref.Device, a.Facts.Org, since, s.Nights.From)
}

// check returns why the call cannot request the room.
func (s *CallStatus) check(v command.View, r *core.Room, asked rooms.Findings) error {
	p := Placement{Room: r, Party: s.party, Nights: s.Nights}
	for _, x := range s.Asks {
		p.Sent = append(p.Sent, x.Request)
	}
	if err := p.refuse(v, asked); err != nil {
		return err
	}
	if s.Facts.MaxWeek > 0 && r.Week > s.Facts.MaxWeek {
		return core.Errorf(core.Changed, "The rent for this room has changed to %s. Choose another room.", r.Week.Week())
	}
	batch, inBatch := command.ViewAs[*command.BatchView](v) // its requests have not been folded yet
	return p.Refusal(rooms.AskedByOthers.If(inBatch && slices.ContainsFunc(batch.Drafts, func(d core.Draft) bool {
		f, ok := d.Fact.(*core.BookingRequested)
		return ok && d.Subject == r.ID && r.WithGap(f.Facts.Dates).Overlaps(s.Nights)
	})))
}

// ask appends a request for the room to the command's drafts. Its deadline is the last moment at which a yes helps, so
// that a late yes counts. The note tells the host the end of the turn.
func (s *CallStatus) ask(v command.View, room core.ID, asked rooms.Findings, drafts []core.Draft) ([]core.Draft, error) {
	r, err := v.Room(room)
	if err != nil {
		return nil, err
	}
	p, err := newParty(v, s.People())
	if err = cmp.Or(err, s.check(v, r, asked)); err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	note := "This request is urgent, so we may ask other hosts too. We will book with the first host who accepts."
	if end := s.TurnEnd(now); end > now {
		note = fmt.Sprintf("Please answer by %s. After that, another host may be asked too.", end)
	}
	if unsaid := p.Needs.Unsaid(&r.Facts); unsaid != 0 {
		note += " Please only accept if your home meets these needs: " + strings.ToLower(strings.Join(unsaid.Labels(), ", ")) + "."
	}
	request, err := RequestBooking{Room: room, Arrivals: s.People(), Dates: s.Nights, Note: note}.decide(command.DryRun{View: v}, 0)
	if err != nil {
		return nil, err
	}
	request[0].Fact.(*core.BookingRequested).Facts.Deadline = command.AnswerBy(max(now, core.StartOf(s.Nights.From-command.CallUrgent)), s.Nights.From)
	turn := turnDraft(s.Call, core.TurnAsked, core.SubjectOf(v.Next(len(drafts))))
	return WithTerms(v, slices.Concat(drafts, request, []core.Draft{turn}), core.ID{})
}
