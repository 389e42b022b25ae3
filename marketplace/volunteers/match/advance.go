package match

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// recheck is how often an open search looks again, since reserves come free and roles change.
const recheck = 12 * hour

// Due is a person whose searches may have something to do.
type Due struct {
	Arrival core.ID
	Acted   bool         // the user's own action made it due
	Again   core.Instant // set by [Advance]: when time alone may make something due; zero for never
}

// Advance is the duty to ask the next volunteer, to withdraw requests that are no longer needed, and to replace a
// volunteer who has stopped. As with hosts, the computer that asked does it at once, and other leads' computers step in
// if it has not after 12 hours. Repeat it until it writes nothing.
type Advance []Due

// Decide implements [command.Command].
func (c Advance) Decide(v command.View) ([]core.Draft, error) {
	return withRoster(v, func(r *roster) ([]core.Draft, error) {
		w := &writer{roster: r}
		for i := range c {
			a, err := r.Arrival(c[i].Arrival)
			if !r.succeeded(err) {
				continue
			}
			d := duty{w, &c[i], a}
			for k := range a.HelpCalls {
				d.advanceCall(&a.HelpCalls[k])
			}
			if r.mayActFor(a.Facts.Org) {
				for _, gone := range r.vacanciesOf(a) {
					d.replace(gone)
				}
			}
		}
		return w.drafts, nil
	})
}

type duty struct {
	*writer
	due    *Due
	person *core.Arrival
}

func (d duty) wakeAt(at core.Instant) {
	if at > d.now {
		d.due.Again = min(cmp.Or(d.due.Again, at), at)
	}
}

// isMyTurn reports whether this computer acts now on something that another may have begun.
func (d duty) isMyTurn(began core.DeviceID, since, at core.Instant) bool {
	if began == d.Actor().Device || d.due.Acted {
		return true
	}
	from := command.EndOfStandby(d.View, began, d.person.Facts.Org, since, neededBy(at))
	d.wakeAt(from)
	return d.now >= from && slices.Contains(d.leads, d.person.Facts.Org)
}

func (d duty) advanceCall(call *core.Call) {
	if !call.Ended {
		d.wakeAt(d.now + recheck)
	}
	speaks := d.mayActFor(d.person.Facts.Org)
	concerned := call.Ref.Device == d.Actor().Device || speaks && d.due.Acted || slices.Contains(d.leads, d.person.Facts.Org)
	unanswered := func(p pairing) bool { return p.StateAt(d.now) == core.PairingAsked }
	if !concerned || call.Ended && !slices.ContainsFunc(d.pairingsOf(d.person.ID), unanswered) {
		return
	}
	d.unattended = call.Ref.Device != d.Actor().Device
	s := d.searchOf(d.person, call)
	if d.wakeAt(s.turnEnds); s.turnEnds <= d.now {
		s.since = max(s.since, s.turnEnds)
	}
	if !d.isMyTurn(call.Ref.Device, s.since, s.at) {
		return
	}
	switch withdrew := d.withdraw(s, speaks); {
	case !speaks || call.Ended:
	case s.over:
		d.noteTurn(call, core.TurnEnded, core.ID{})
	case !withdrew && s.next != nil && d.now >= s.turnEnds && d.whyNotAskable(s.seeker) == "": // withdrawals are folded first
		note := ""
		if n := len(s.requests); n > 0 {
			note = d.noteIn(s.requests[n-1].pairing)
		}
		_, err := d.ask(s.seeker, call, s.next, note)
		d.succeeded(err)
	}
}

// withdraw takes back what a search no longer needs. After a move to another trust, only the old one's leads can do
// that, and only the new one's can note it.
func (d duty) withdraw(s *search, speaks bool) (withdrew bool) {
	for _, x := range s.requests {
		if x.drop == 0 {
			continue
		}
		drafts, err := volunteers.TakeBackPairing{Pairing: x.ID, Reason: core.ReasonPlansChanged}.Decide(d.roster)
		if !d.succeeded(err) {
			continue
		}
		if d.drafts, withdrew = append(d.drafts, drafts...), true; speaks {
			d.noteTurn(s.call, x.drop, x.ID)
		}
	}
	return withdrew
}

func (d duty) replace(gone vacancy) {
	d.wakeAt(d.now + recheck)
	if !d.isMyTurn(gone.left.Asked.Device, gone.left.StoppedAt, gone.at) {
		return
	}
	request := Request{Need: Need{gone.ID, gone.kind, gone.at}}
	if gone.wasCalled(gone.left) { // otherwise the note was written for that one volunteer
		request.Note = d.noteIn(gone.left)
	}
	d.unattended = true
	_, err := d.begin(request, gone.left.ID)
	d.succeeded(err)
}

func (r *roster) noteIn(p pairing) string {
	fields, err := r.Opened(p.NamesIn())
	r.succeeded(err)
	return fields[core.FieldNote]
}
