package markettest

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// beginSafety approves most hosts, some with checks that will expire during the year. In every other year, the
// coordinator requires approval.
func (y *year) beginSafety() {
	for _, c := range y.staff {
		r := y.random(c.n, 20)
		switch on := y.Today() - core.Date(r.IntN(300)); {
		case c.home.IsZero(), c.n == len(y.staff)-2: // one is still waiting
		case c.n%2 == 0:
			y.approve(y.staff[0], c, core.DateOf(y.Now().AddDate(-2, 0, 7+r.IntN(y.days/2))))
		default:
			y.approve(y.staff[1], c, on)
		}
	}
	if y.seed%2 == 0 {
		policy := safety.UsualPolicy()
		policy.Required = true
		y.Later()
		y.required = y.staff[0].d.Do(policy).Refs[0]
		y.narrate("Approval is required")
	}
	y.converge()
}

func (y *year) approve(by, c *colleague, on core.Date) {
	y.Later()
	done, err := y.do(by, safety.Approve{People: []core.ID{c.d.Person}, Checks: safety.AllChecks, On: on, AllHomes: true})
	if err == nil && len(done.Refs) > 0 {
		c.approvals = append(c.approvals, approval{done.Refs[0], core.DateOf(on.Time().AddDate(2, 0, 0))})
	}
}

// drawSafety adds the events that concern safety. Chance alone would leave some years without a move, so each begins
// with a guest who feels unsafe with a host who is also a lead at her trust.
func (y *year) drawSafety(r *rand.Rand, add func(core.Date, string, func(*year, *rand.Rand))) {
	for _, n := range y.newcomers {
		add(n.lands.Date()+2+core.Date(r.IntN(5)), n.name+" is asked how it is going", func(y *year, r *rand.Rand) {
			y.checkIn(n, chance(r, 85))
		})
		if chance(r, 15) {
			add(n.lands.Date()+core.Date(r.IntN(14)-7), n.name+" gives up a room as unsafe", func(y *year, _ *rand.Rand) { y.giveUp(n) })
		}
	}
	for range y.days / 25 {
		add(y.anyDay(r), "A lead hears something worrying", (*year).hearWorry)
		add(y.anyDay(r), "A host reports a problem", (*year).reportGuest)
	}
	host := y.staff[len(y.staff)-1]
	n := &newcomer{
		n: len(y.newcomers), name: "Zainab Z.", org: host.org, firstOrg: host.org, airport: "LHR", nights: 10, comes: true,
		lands: core.InstantOf(y.Now().Add(27 * time.Hour)),
	}
	y.newcomers = append(y.newcomers, n)
	add(y.Today(), n.name+" is booked with "+host.name, func(y *year, _ *rand.Rand) {
		y.record(n)
		y.bookByPhone(y.leadOf(n.org), n, n.stay(), y.roomsOf(host))
	})
	add(y.Today()+2, n.name+" does not feel safe", func(y *year, _ *rand.Rand) { y.checkIn(n, false) })
}

func (n *newcomer) stay() core.Range {
	return core.Range{From: n.lands.Date(), To: n.lands.Date() + core.Date(n.nights)}
}

func (y *year) roomsOf(c *colleague) []core.ID {
	return slices.DeleteFunc(sorted(y.hosts), func(id core.ID) bool { return y.hosts[id] != c })
}

func (y *year) hostOf(booking core.ID) *colleague { return y.hosts[y.shared.bookings[booking]] }

// checkIn asks a guest and their host the three questions.
func (y *year) checkIn(n *newcomer, safe bool) {
	if n.booking.IsZero() {
		return
	}
	answers := safety.Answers{Booking: n.booking, From: core.SideHost, Safe: core.WishYes, Going: safety.GoingWell}
	if host := y.hostOf(n.booking); y.here(host) {
		y.try(host, answers)
	}
	if answers.From, answers.Guest = core.SideGuest, n.id; !safe {
		answers.Safe, answers.Going = core.WishNo, safety.GoingBadly
	}
	if y.try(y.leadOf(n.org), answers) {
		y.count("answers")
	}
}

// giveUp ends a stay, or cancels a booking, with a safety concern as the reason.
func (y *year) giveUp(n *newcomer) {
	if !n.booking.IsZero() {
		n.fled = append(n.fled, n.booking)
		y.getUp(n, y.Today(), core.ReasonSafety)
		return
	}
	for _, id := range sorted(y.shared.stays[n.id]) {
		if y.Booking(id).State == core.StateConfirmed && y.Booking(id).Dates.From > y.Today()+1 {
			y.try(y.leadOf(n.org), bookings.CancelBooking{Booking: id, Side: core.SideGuest, Reason: core.ReasonSafety})
		}
	}
}

// hearWorry has a lead act against a host or volunteer. Often they, or another lead, are then cut off for some days.
func (y *year) hearWorry(r *rand.Rand) {
	lead, about := y.someone(r, core.RoleLead), y.someone(r, core.RoleHost)
	if lead == nil || about == nil || !y.here(lead) {
		return
	}
	if c := oneOf(r, []*colleague{lead, y.someone(r, core.RoleLead)}); chance(r, 60) {
		y.narrate("%s’s computer is cut off", c.name)
		c.offlineUntil = y.Today() + core.Date(2+r.IntN(5))
		c.d.Offline()
	}
	const text = "They shouted at a guest."
	ways := []command.Command{
		safety.StopPlacements{Subject: about.d.Person},
		safety.StopPlacements{Subject: y.roomsOf(about)[0], Why: text},
		safety.Report{Person: about.d.Person, Kind: oneOf(r, safety.Kinds()[:2]), Text: text},
	}
	for _, h := range y.helpWhere(func(h help) bool { return h.by == about && y.isHelping(h) }) {
		ways = append(ways[:3], safety.Report{Pairing: h.ID, Kind: safety.KindSafety, Text: text})
	}
	y.try(lead, oneOf(r, ways))
}

func (y *year) reportGuest(r *rand.Rand) {
	if n := oneOf(r, y.newcomers); !n.booking.IsZero() && y.here(y.hostOf(n.booking)) {
		y.try(y.hostOf(n.booking), safety.Report{Booking: n.booking, Kind: oneOf(r, safety.Kinds()), Text: "The door was left open."})
	}
}

// readSafety runs a query on a colleague's computer.
func readSafety[A any](y *year, c *colleague, query func(command.View) (A, error)) A {
	answer, err := safety.ReadAll(context.Background(), sourceOf(c.d), query)
	if err != nil {
		y.breaks("world", "%s cannot read the safety records: %v", c.name, err)
	}
	return answer
}

// keepSafe is a lead's daily work on safety.
func (y *year) keepSafe(c *colleague, actor core.Actor, affairs core.Affairs) {
	if !actor.Roles.Has(core.RoleLead) {
		return
	}
	r := y.random(c.n, 21)
	if stopped := y.stoppedNow(c); len(stopped) > 0 {
		if !c.tempted || chance(r, 15) {
			y.placeAnyway(c, affairs, oneOf(r, stopped))
		}
		y.moveGuests(c, affairs, stopped, r)
	}
	if (int(y.Today())+c.n)%7 != 0 {
		return
	}
	for _, a := range readSafety(y, c, safety.Approvals) {
		if a.State == safety.Expired {
			y.count("expiries")
		}
		if a.MayRecord && a.Host && a.State != safety.Approved && chance(r, 30) {
			y.approve(c, y.colleagueOf(a.Person), y.Today())
		}
	}
	if actor.Roles.Has(core.RoleCoordinator) {
		y.review(c, r)
	}
}

func (y *year) colleagueOf(person core.ID) *colleague {
	return y.staff[slices.IndexFunc(y.staff, func(c *colleague) bool { return c.d.Person == person })]
}

// placeAnyway has a lead try each way of placing someone with a person who is stopped. The nights are far ahead, so that
// nothing else is in the way. checkSafety sees what they write.
func (y *year) placeAnyway(c *colleague, affairs core.Affairs, stopped *colleague) {
	i := slices.IndexFunc(y.newcomers, func(n *newcomer) bool {
		return c.knows(n) && n.comes && slices.Contains(affairs.Orgs, n.org) && n.stay().To > y.Today()
	})
	if i < 0 {
		return
	}
	c.tempted = true
	guest, rooms := y.newcomers[i].id, y.roomsOf(stopped)
	for _, room := range rooms {
		y.try(c, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: y.Stay(100, 7)})
	}
	for _, id := range sorted(y.offers) {
		if y.offers[id] != stopped {
			continue
		}
		y.try(c, volunteers.AskVolunteer{Offer: id, Arrival: guest})
		for _, p := range slices.Clone(c.d.replica().offers[id].Pairings) {
			if p.StateAt(y.Instant()) == core.PairingAsked && y.try(c, volunteers.AcceptPairing{Pairing: p.ID, Phone: "01632 960 001"}) {
				y.breaks("stopped", "%s knows that placements with %s are stopped, and records their yes", c.name, stopped.name)
			}
		}
	}
}

// moveGuests has a lead act on their tasks about guests who are placed with someone who is stopped.
func (y *year) moveGuests(c *colleague, affairs core.Affairs, stopped []*colleague, r *rand.Rand) {
	displaced := slices.DeleteFunc(readSafety(y, c, safety.DisplacedGuests), func(x safety.Displaced) bool {
		return !slices.Contains(affairs.Orgs, x.Org)
	})
	y.checkDisplaced(c, affairs, stopped, displaced)
	for _, x := range displaced {
		switch {
		case x.Booking == nil:
			y.replaceVolunteer(c, x)
		case x.Booking.State.In(core.StateRequested, core.StateAccepted):
			if !y.try(c, bookings.WithdrawBooking{Booking: x.Booking.ID}) {
				y.try(c, bookings.CancelBooking{Booking: x.Booking.ID, Side: core.SideGuest, Reason: core.ReasonOther})
			}
		default:
			y.moveGuest(c, x, r)
		}
	}
}

func (y *year) replaceVolunteer(c *colleague, x safety.Displaced) {
	if y.try(c, volunteers.TakeBackPairing{Pairing: x.Pairing.ID, Reason: core.ReasonPlansChanged}) {
		delete(y.needs, need{x.Guests[0], x.Offer.Facts.Kind})
		y.askInTurn(c, match.Request{Need: match.Need{Arrival: x.Guests[0], Kind: x.Offer.Facts.Kind, At: x.Pairing.Facts.At}})
	}
}

// moveGuest finds another bed. A guest who is staying goes there tonight, and the diary's notes record it.
func (y *year) moveGuest(c *colleague, x safety.Displaced, r *rand.Rand) {
	n := y.newcomerOf(x.Guests[0])
	if slices.Contains(n.fled, x.Booking.ID) || !y.bookByPhone(c, n, x.Nights, shuffled(r, sorted(y.hosts))) {
		return
	}
	y.narrate("%s moves %s away from %s", c.name, n.name, y.hosts[x.Room.ID].name)
	n.fled = append(n.fled, x.Booking.ID)
	y.count("moves")
}

// isMovingAway reports whether a guest has left for their safety, and a colleague's computer still has them staying.
func (y *year) isMovingAway(c *colleague, n *newcomer) bool {
	return slices.ContainsFunc(n.fled, func(id core.ID) bool {
		b := c.d.replica().stays[n.id][id]
		return b != nil && (b.State == core.StateArrived || n.booking == id || y.unwritten(n))
	})
}

// bookByPhone books the first of some rooms whose host can answer straight away.
func (y *year) bookByPhone(c *colleague, n *newcomer, nights core.Range, rooms []core.ID) bool {
	for _, room := range rooms {
		host := y.hosts[room]
		if !y.here(host) || host.d.alone != nil || c.d.alone != nil {
			continue
		}
		y.Later()
		asked, err := y.do(c, bookings.RequestBooking{Room: room, Arrivals: []core.ID{n.id}, Dates: nights})
		if err != nil {
			continue
		}
		booking := asked.Began[0]
		if y.try(host, bookings.AcceptBooking{Booking: booking}) && y.try(c, bookings.ConfirmBooking{Booking: booking}) {
			return true
		}
		if !y.try(c, bookings.WithdrawBooking{Booking: booking}) {
			y.try(c, bookings.CancelBooking{Booking: booking, Side: core.SideGuest, Reason: core.ReasonOther})
		}
	}
	return false
}

// review has a coordinator take, follow up and close incidents, and resume placements.
func (y *year) review(c *colleague, r *rand.Rand) {
	for _, x := range readSafety(y, c, safety.Incidents) {
		switch {
		case !x.Open:
		case x.Owner.IsZero():
			y.try(c, safety.TakeIncident{Incident: x.ID})
		case chance(r, 30):
			y.try(c, safety.AddNote{Incident: x.ID, Text: "I spoke to both of them."})
		default:
			y.try(c, safety.CloseIncident{Incident: x.ID, Outcome: "No further action."})
		}
	}
	for _, s := range readSafety(y, c, safety.Stops) {
		if s.Since.Date()+7 <= y.Today() && chance(r, 50) {
			y.try(c, safety.ResumePlacements{Subject: s.Subject(), Note: "The safeguarding team agrees."})
		}
	}
}

// doSafetyDuties stands in for a store, which does them when the members or the safety records have changed.
func (y *year) doSafetyDuties(c *colleague) {
	r := c.d.replica()
	held := len(r.system)
	for _, entries := range r.safety {
		held += len(entries)
	}
	if held != c.safetyHeld {
		c.safetyHeld = held
		c.d.DoSafetyDuties()
	}
}
