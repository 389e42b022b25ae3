package markettest

import (
	"reflect"
	"regexp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// checkSafety judges each new entry, whether a person or a duty wrote it.
func (y *year) checkSafety() {
	fresh := y.written[y.judged:]
	y.judged = len(y.written)
	for _, w := range fresh {
		y.noteCopy(w.Entry)
	}
	for _, w := range fresh {
		e := w.Entry
		switch e.Fact.(type) {
		case *core.BookingRequested:
			y.checkNotStopped(e, y.hosts[e.Subject])
		case *core.BookingConfirmed:
			y.checkNotStopped(e, y.hosts[e.Subject])
			y.checkApproved(e, y.hosts[e.Subject])
		case *core.PairingAskedFor:
			y.checkNotStopped(e, y.offers[e.Subject])
			y.checkApproved(e, y.offers[e.Subject])
		}
		for _, field := range reflect.Indirect(reflect.ValueOf(e.Fact)).Fields() {
			if field.Equal(reflect.ValueOf(core.ReasonSafety)) {
				y.breaks("reason", "%s writes %s with a safety concern as its plain reason", y.authorOf(e).name, e.Kind)
			}
		}
	}
}

func (y *year) authorOf(e *core.Entry) *colleague {
	return y.colleagueOf(y.byID[e.Ref.Device].Person)
}

func (y *year) checkNotStopped(e *core.Entry, with *colleague) {
	for _, s := range y.stops {
		if s.about == with && y.knew(e.Ref, s) {
			y.breaks("stopped", "%s’s computer knows that placements with %s are stopped, and writes %s", y.authorOf(e).name, with.name, e.Kind)
		}
	}
}

func (y *year) checkApproved(e *core.Entry, with *colleague) {
	valid := func(a approval) bool { return a.until >= e.Clock.Instant().Date() && y.heldAny(e.Ref, a.in) }
	if !y.required.IsZero() && y.heldAny(e.Ref, y.required) && !slices.ContainsFunc(with.approvals, valid) {
		y.breaks("approved", "%s’s computer holds no valid approval of %s, and writes %s", y.authorOf(e).name, with.name, e.Kind)
	}
}

// checkStopsKnown doubts a stop that some lead's computer has not been told of, although all are up to date.
func (y *year) checkStopsKnown() {
	for _, c := range y.staff {
		if actor, _ := y.System().ActorOf(c.d.ID); c.revoked || !actor.Roles.Has(core.RoleLead) {
			continue
		}
		for _, s := range y.stops {
			if s.about != c && len(s.resumed) == 0 && !y.knew(y.nextOf(c), s) {
				y.doubt("untold", "%s’s computer is not told that placements with %s are stopped", c.name, s.about.name)
			}
		}
	}
}

// isKeptFrom reports whether a lead leaves a guest to the others, because of a stop as her host, volunteer or lead,
// or as that of someone who shares her room.
func (y *year) isKeptFrom(c *colleague, guest core.ID) bool {
	if !y.isStopped(c) {
		return false
	}
	party := []core.ID{guest}
	for _, b := range y.shared.stays[guest] {
		party = append(party, b.Facts.People...)
	}
	return slices.ContainsFunc(party, func(person core.ID) bool { return y.isTiedTo(c, person) })
}

// isTiedTo counts requests that have ended too, because a stop never drops a guest whom it has listed.
func (y *year) isTiedTo(c *colleague, guest core.ID) bool {
	actor, _ := c.d.replica().sys.ActorOf(c.d.ID)
	if a := y.shared.arrivals[guest]; a != nil && a.Lead() == actor.Person {
		return true
	}
	for id, b := range y.shared.stays[guest] {
		if y.hostOf(id) == c || b.Facts.Lead == actor.Person {
			return true
		}
	}
	return len(y.helpWhere(func(h help) bool { return h.Facts.Arrival == guest && (h.by == c || h.Facts.Lead == actor.Person) })) > 0
}

// isStopped reports whether a colleague's store may be keeping them from some guests.
func (y *year) isStopped(c *colleague) bool {
	return c.d.store != nil &&
		slices.ContainsFunc(y.stops, func(s *stop) bool { return s.about == c && !y.heldAny(y.nextOf(c), s.resumed...) })
}

func (y *year) hasStoppedLead(org string) bool {
	return slices.ContainsFunc(y.staff, func(c *colleague) bool {
		actor, _ := y.System().ActorOf(c.d.ID)
		return y.System().IsLeadAt(actor, org, y.Today()) && y.isStopped(c)
	})
}

// checkDisplaced checks that a lead is shown each of their guests who has a bed with someone who is stopped.
func (y *year) checkDisplaced(c *colleague, affairs core.Affairs, stopped []*colleague, shown []safety.Displaced) {
	r := c.d.replica()
	for _, n := range y.newcomers {
		for _, id := range sorted(r.stays[n.id]) {
			b, host := r.stays[n.id][id], y.hosts[r.bookings[id]]
			if b.Left(n.id) != nil {
				continue
			}
			if !b.StateAt(y.Instant()).In(core.StateConfirmed, core.StateArrived) || b.Dates.To <= y.Today() ||
				!slices.Contains(stopped, host) || !slices.Contains(affairs.Orgs, r.arrivals[n.id].Facts.Org) || y.isKeptFrom(c, n.id) {
				continue
			}
			told := slices.ContainsFunc(shown, func(x safety.Displaced) bool { return x.Booking != nil && x.Booking.ID == id })
			if told && c.d.store != nil {
				told = slices.ContainsFunc(y.tasksOf(c), func(t command.Task) bool { return t.Kind == "move_guest" && t.About == id })
			}
			if !told {
				y.breaks("missed", "%s has a bed with %s, who is stopped, and %s is not told", n.name, host.name, c.name)
			}
		}
	}
}

// onlyIDs also matches the time of the stop, which its first entry shows to every full computer.
var onlyIDs = regexp.MustCompile(`^(order|\d{10}|([0-9a-f]{16,}(:\d+)?\s?)*)$`)

// checkHidden checks that a colleague can read no words of a stop, an incident or a guest's answers about themselves.
func (y *year) checkHidden(c *colleague, w Written, opened []string) {
	note, ok := w.Entry.Fact.(*core.LeadsNoted)
	if !ok || y.hidden[w.Entry.Subject] != c && y.hidden[note.Thread] != c {
		return
	}
	if len(note.Readers) == 0 { // it tells their computer what not to show
		opened = slices.DeleteFunc(opened, onlyIDs.MatchString)
	}
	forDevice := slices.ContainsFunc(w.Private.Seal, func(s core.Seal) bool { return slices.Contains(s.Devices, c.d.ID) })
	if len(opened) > 0 || forDevice || w.Entry.Ref.Device == c.d.ID {
		y.breaks("secret", "%s can open a note that %s wrote about them", c.name, y.authorOf(w.Entry).name)
	}
	if actor, _ := y.System().ActorOf(c.d.ID); actor.Roles.Has(core.RoleLead) {
		y.count("notes hidden from a lead")
	}
}
