package markettest

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// writeNotes has hosts and leads record the arrivals and departures that are due.
func (y *year) writeNotes() {
	// An arrival is recorded no later than its departure.
	for i := range y.noted {
		for _, n := range y.noted[i+1:] {
			if n.booking == y.noted[i].booking && n.room.IsZero() {
				y.noted[i].on = min(y.noted[i].on, n.on)
			}
		}
	}
	var later []note
	waits := map[core.ID]bool{}
	for _, n := range y.noted {
		if n.on > y.Today() || waits[n.booking] || !y.write(n) {
			waits[n.booking] = true
			later = append(later, n)
		}
	}
	y.noted = later
}

// write reports whether somebody was available to record the note. The command must then be accepted.
func (y *year) write(n note) bool {
	var c *colleague
	host := y.hosts[cmp.Or(n.room, y.shared.bookings[n.booking])]
	org := n.who.org
	if n.room.IsZero() {
		org = y.Booking(n.booking).Facts.GuestOrg
	}
	_, able := y.System().ActorOf(host.d.ID)
	if !n.room.IsZero() && y.isKeptFrom(host, n.who.id) { // she can only write about a booking that she already has
		able = false
	}
	if able && y.here(host) && host.offlineUntil <= y.Today() && chance(y.random(host.n, 7), 50) {
		c = host
	} else if lead := y.leadOf(org); lead.offlineUntil <= y.Today() && lead.knows(n.who) {
		c = lead
	}
	if c == nil {
		return false
	}
	y.Later()
	var cmd command.Command = bookings.MarkArrived{Booking: n.booking, On: n.day}
	if n.left {
		cmd = bookings.MarkLeft{Booking: n.booking, On: n.day, Reason: n.reason}
	}
	switch {
	case !n.room.IsZero():
		cmd = bookings.NoteStay{Room: n.room, Arrivals: []core.ID{n.who.id}, Nights: core.Range{From: n.day, To: n.day + 1}}
	case !chance(y.random(n.who.n+40, 3), 5):
	case n.left: // record a wrong day first
		y.try(c, bookings.MarkLeft{Booking: n.booking, On: n.day - 1, Reason: n.reason})
	default:
		y.try(c, bookings.MarkArrived{Booking: n.booking, On: n.day + 1})
	}
	if y.try(c, cmd) {
		return true
	}
	if y.awaitsEarlierGuest(n) {
		return false
	}
	if n.left { // an arrival marked on another device may have become void
		y.try(c, bookings.MarkArrived{Booking: n.booking, On: n.came})
	}
	if _, err := y.do(c, cmd); err != nil {
		y.breaks("noted", "%s cannot write down that %s %s on %s: %s", c.name, n.who.name, map[bool]string{false: "came", true: "left"}[n.left], n.day.Long(), core.Sentence(err))
	}
	return true
}

// awaitsEarlierGuest reports whether the departure of the room's previous guest has yet to be recorded. Settle asks for
// that first.
func (y *year) awaitsEarlierGuest(n note) bool {
	room := cmp.Or(n.room, y.shared.bookings[n.booking])
	return !n.left && slices.ContainsFunc(y.noted, func(other note) bool {
		return other.left && other.booking != n.booking && other.day <= n.day && y.shared.bookings[other.booking] == room
	})
}

// checkPlans checks that each gap is shown to somebody who is present and may close it.
func (y *year) checkPlans() {
	sys, now := y.System(), y.Instant()
	for _, id := range y.ArrivalIDs() {
		a := y.shared.arrivals[id]
		if a == nil { // its lead had changed trust while offline: only stores write the LogHeld that keeps such work
			continue
		}
		for _, g := range y.Gaps(id) {
			if !g.Shows.Has(now) || !g.Holds.Has(now) || g.Nights.Nights() > 0 && g.Nights.To <= y.Today() {
				continue
			}
			if !slices.ContainsFunc(y.staff, func(c *colleague) bool {
				actor, ok := sys.ActorOf(c.d.ID)
				return ok && !c.gone && y.shownTo(c, actor, a, g) && len(arrivals.GapWays(view{c.d, y.shared}, &g, id)) > 0
			}) {
				y.breaks("forgotten", "%s’s newcomer who lands on %s lacks something, and nobody who is there may mend it: %+v", a.Facts.Org, a.Facts.At, g)
			}
		}
	}
	for _, n := range y.newcomers {
		y.checkBed(n)
		y.checkPickup(n)
	}
}

// shownTo reports whether a gap is among a colleague's tasks. It asks an online store. Otherwise it checks whether they
// are responsible for the newcomer's trust, or may have to stand in for its lead.
func (y *year) shownTo(c *colleague, actor core.Actor, a *core.Arrival, g command.Gap) bool {
	orgs := y.System().StandsFor(actor, y.Today()).Orgs
	covers := actor.Roles.Has(core.RoleCoordinator) && y.hasStoppedLead(a.Facts.Org)
	if !covers && !slices.Contains(orgs, a.Facts.Org) && !slices.Contains(orgs, y.newcomerOf(a.ID).firstOrg) {
		return false
	}
	if c.d.store == nil || c.d.alone != nil {
		return true
	}
	return slices.ContainsFunc(y.tasksOf(c), func(t command.Task) bool {
		moving := g.Kind == core.GapDouble && t.Kind == "move_guest" && y.shared.stays[a.ID][t.About] != nil
		return moving || t.About == a.ID || !g.About.IsZero() && t.About == g.About
	})
}

// checkPickup checks that a gap exists for a newcomer who lands within two weeks without a pickup.
func (y *year) checkPickup(n *newcomer) {
	a, now := y.shared.arrivals[n.id], y.Instant()
	if a == nil || a.Closed || a.Facts.At <= now || a.Facts.At.Date() > y.Today()+guests.PickupAhead || a.ArrangedFor(core.GapPickup) {
		return
	}
	for id, driver := range y.offers {
		if y.Offer(id).Facts.Kind != core.OfferPickup {
			continue
		}
		for _, p := range y.Offer(id).Pairings {
			state := p.StateAt(now)
			if p.Facts.Arrival == n.id && p.Facts.At == a.Facts.At && !driver.gone && (state == core.PairingAsked || state == core.PairingAccepted) {
				return
			}
		}
	}
	if !slices.ContainsFunc(y.Gaps(n.id), func(g command.Gap) bool { return g.Kind == core.GapPickup && g.Shows.Has(now) }) {
		y.breaks("missed", "%s lands on %s, nobody meets them then, and nobody is told", n.name, a.Facts.At)
	}
}

// checkEdits checks that both of two leads' concurrent edits survived.
func (y *year) checkEdits() {
	for _, n := range y.newcomers {
		if n.edited && (y.Arrival(n.id).Facts.Budget == 0 || y.Arrival(n.id).Facts.Site == "") {
			y.breaks("merged", "one of two changes of %s is lost", n.name)
		}
	}
}

// checkBed checks that a gap exists for a newcomer who lands within three weeks without a bed.
func (y *year) checkBed(n *newcomer) {
	a := y.shared.arrivals[n.id]
	if a == nil || !n.comes || n.until != 0 { // not recorded yet, not coming, or gone early
		return
	}
	night := max(a.Facts.Wanted().From, y.Today())
	if a.Closed || night > y.Today()+guests.BedAhead-1 || night >= a.Facts.Wanted().To {
		return
	}
	if slices.ContainsFunc(a.Arranged, func(x core.Arrangement) bool {
		return x.Gap == core.GapBed && x.Days.From <= night && night < x.Days.To
	}) {
		return
	}
	for id, b := range y.shared.stays[n.id] {
		room := y.Room(y.shared.bookings[id])
		switch b.StateAt(y.Instant()) {
		case core.StateAccepted, core.StateConfirmed, core.StateArrived:
			if min(b.Dates.From, cmp.Or(b.ArrivedOn, b.Dates.From)) <= night && night < b.Dates.To && room.State != core.RoomSuspended && !y.hosts[room.ID].gone {
				return
			}
		case core.StateEndedEarly, core.StateCompleted:
			if night < b.Dates.To {
				return // it says why under gaps, by the reason that was given
			}
		default:
		}
	}
	if !slices.ContainsFunc(y.Gaps(n.id), func(g command.Gap) bool {
		return g.Kind == core.GapBed && g.Shows.Has(y.Instant()) && g.Holds.Has(y.Instant())
	}) {
		y.breaks("missed", "%s lands on %s, has no bed for the night of %s, and nobody is told: %+v", n.name, a.Facts.At, night.Long(), y.Gaps(n.id))
	}
}

// checkNights compares the report with the diary, night by night.
func (y *year) checkNights() {
	counted := map[night]core.ID{}
	byID := map[core.ID]*newcomer{}
	for _, n := range y.newcomers {
		byID[n.id] = n
	}
	for _, id := range y.RoomIDs() {
		for _, s := range StaysOf(y.System(), y.Room(id), y.Today()) {
			for _, person := range s.Persons {
				n := byID[person]
				if y.unwritten(n) || n.sharesWith != nil {
					continue
				}
				for on := s.Paid.From; on < s.Paid.To; on++ {
					if _, twice := counted[night{on, n.n}]; twice {
						y.breaks("nights", "%s’s night of %s counts twice", n.name, on.Long())
					}
					counted[night{on, n.n}] = id
				}
			}
		}
	}
	for at, room := range counted {
		if y.slept[at] != room {
			y.breaks("nights", "the report has %s in a room on %s, and they were not there", y.newcomers[at.who].name, at.on.Long())
		}
	}
	for at := range y.slept {
		if _, ok := counted[at]; !ok && !y.unwritten(y.newcomers[at.who]) && y.newcomers[at.who].booking.IsZero() {
			y.breaks("nights", "%s slept in a room on %s, and the report does not count it", y.newcomers[at.who].name, at.on.Long())
		}
	}
}

// unwritten reports whether a note about a newcomer is still pending.
func (y *year) unwritten(who *newcomer) bool {
	return slices.ContainsFunc(y.noted, func(n note) bool { return n.who == who })
}
