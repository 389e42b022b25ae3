package markettest

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/safety"
)

// beginSafety approves most hosts, some with checks that will expire during the year. In every other year, the
// coordinator requires approval.
func (y *year) beginSafety() {
	for _, c := range y.staff {
		r := y.random(c.n, 20)
		switch on := y.Today() - marketplace.Date(r.IntN(300)); {
		case c.home.IsZero(), c.n == len(y.staff)-2: // one is still waiting
		case c.n%2 == 0:
			y.approve(y.staff[0], c, marketplace.DateOf(y.Now().AddDate(-2, 0, 7+r.IntN(y.days/2))))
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

func (y *year) approve(by, c *colleague, on marketplace.Date) {
	y.Later()
	done, err := y.do(by, safety.Approve{People: []marketplace.ID{c.d.Person}, Checks: safety.AllChecks, On: on})
	if err == nil && len(done.Refs) > 0 {
		c.approvals = append(c.approvals, approval{done.Refs[0], marketplace.DateOf(on.Time().AddDate(2, 0, 0))})
	}
}

// drawSafety adds the events that concern safety. Chance alone would leave some years without a move, so each begins
// with a guest who feels unsafe with a host who is also a lead at her trust.
func (y *year) drawSafety(r *rand.Rand, add func(marketplace.Date, string, func(*year, *rand.Rand))) {
	for _, n := range y.newcomers {
		add(n.lands.Date()+2+marketplace.Date(r.IntN(5)), n.name+" is asked how it is going", func(y *year, r *rand.Rand) {
			y.checkIn(n, chance(r, 85))
		})
		if chance(r, 15) {
			add(n.lands.Date()+marketplace.Date(r.IntN(14)-7), n.name+" gives up a room as unsafe", func(y *year, _ *rand.Rand) { y.giveUp(n) })
		}
	}
	for range y.days / 25 {
		add(y.anyDay(r), "A lead hears something worrying", (*year).hearWorry)
		add(y.anyDay(r), "A host reports a problem", (*year).reportGuest)
	}
	host := y.staff[len(y.staff)-1]
	n := &newcomer{
		n: len(y.newcomers), name: "Zainab Z.", org: host.org, firstOrg: host.org, airport: "LHR", nights: 10, comes: true,
		lands: marketplace.InstantOf(y.Now().Add(27 * time.Hour)),
	}
	y.newcomers = append(y.newcomers, n)
	add(y.Today(), n.name+" is booked with "+host.name, func(y *year, _ *rand.Rand) {
		y.record(n)
		y.bookByPhone(y.leadOf(n.org), n, n.stay(), y.roomsOf(host))
	})
	add(y.Today()+2, n.name+" does not feel safe", func(y *year, _ *rand.Rand) { y.checkIn(n, false) })
}

func (n *newcomer) stay() marketplace.Range {
	return marketplace.Range{From: n.lands.Date(), To: n.lands.Date() + marketplace.Date(n.nights)}
}

func (y *year) roomsOf(c *colleague) []marketplace.ID {
	return slices.DeleteFunc(sorted(y.hosts), func(id marketplace.ID) bool { return y.hosts[id] != c })
}

func (y *year) hostOf(booking marketplace.ID) *colleague { return y.hosts[y.shared.bookings[booking]] }

// checkIn asks a guest and their host the three questions.
func (y *year) checkIn(n *newcomer, safe bool) {
	if n.booking.IsZero() {
		return
	}
	answers := safety.Answers{Booking: n.booking, From: marketplace.SideHost, Safe: marketplace.WishYes, Going: safety.GoingWell}
	if host := y.hostOf(n.booking); y.here(host) {
		y.try(host, answers)
	}
	if answers.From = marketplace.SideGuest; !safe {
		answers.Safe, answers.Going = marketplace.WishNo, safety.GoingBadly
	}
	if y.try(y.leadOf(n.org), answers) {
		y.count("answers")
	}
}

// giveUp ends a stay, or cancels a booking, with a safety concern as the reason.
func (y *year) giveUp(n *newcomer) {
	if !n.booking.IsZero() {
		n.fled = append(n.fled, n.booking)
		y.getUp(n, y.Today(), marketplace.ReasonSafety)
		return
	}
	for _, id := range sorted(y.shared.stays[n.id]) {
		if y.Booking(id).State == marketplace.StateConfirmed && y.Booking(id).Dates.From > y.Today()+1 {
			y.try(y.leadOf(n.org), marketplace.CancelBooking{Booking: id, Side: marketplace.SideGuest, Reason: marketplace.ReasonSafety})
		}
	}
}

// hearWorry has a lead act against a host or volunteer. Often they, or another lead, are then cut off for some days.
func (y *year) hearWorry(r *rand.Rand) {
	lead, about := y.someone(r, marketplace.RoleLead), y.someone(r, marketplace.RoleHost)
	if lead == nil || about == nil || !y.here(lead) {
		return
	}
	if c := oneOf(r, []*colleague{lead, y.someone(r, marketplace.RoleLead)}); chance(r, 60) {
		y.narrate("%s’s computer is cut off", c.name)
		c.offlineUntil = y.Today() + marketplace.Date(2+r.IntN(5))
		c.d.Offline()
	}
	const text = "They shouted at a guest."
	ways := []marketplace.Command{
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
func readSafety[A any](y *year, c *colleague, query func(marketplace.View) (A, error)) A {
	answer, err := safety.ReadAll(context.Background(), sourceOf(c.d), query)
	if err != nil {
		y.breaks("world", "%s cannot read the safety records: %v", c.name, err)
	}
	return answer
}

// keepSafe is a lead's daily work on safety.
func (y *year) keepSafe(c *colleague, actor marketplace.Actor, affairs marketplace.Affairs) {
	if !actor.Roles.Has(marketplace.RoleLead) {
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
	if actor.Roles.Has(marketplace.RoleCoordinator) {
		y.review(c, r)
	}
}

func (y *year) colleagueOf(person marketplace.ID) *colleague {
	return y.staff[slices.IndexFunc(y.staff, func(c *colleague) bool { return c.d.Person == person })]
}

// placeAnyway has a lead try each way of placing someone with a person who is stopped. The nights are far ahead, so that
// nothing else is in the way. checkSafety sees what they write.
func (y *year) placeAnyway(c *colleague, affairs marketplace.Affairs, stopped *colleague) {
	i := slices.IndexFunc(y.newcomers, func(n *newcomer) bool {
		return c.knows(n) && n.comes && slices.Contains(affairs.Orgs, n.org) && n.stay().To > y.Today()
	})
	if i < 0 {
		return
	}
	c.tempted = true
	guest, rooms := y.newcomers[i].id, y.roomsOf(stopped)
	for _, room := range rooms {
		y.try(c, marketplace.RequestBooking{Room: room, Arrivals: []marketplace.ID{guest}, Dates: y.Stay(100, 7)})
	}
	for _, id := range sorted(y.offers) {
		if y.offers[id] != stopped {
			continue
		}
		y.try(c, marketplace.AskVolunteer{Offer: id, Arrival: guest})
		for _, p := range slices.Clone(c.d.replica().offers[id].Pairings) {
			if p.StateAt(y.Instant()) == marketplace.PairingAsked && y.try(c, marketplace.AcceptPairing{Pairing: p.ID, Phone: "01632 960 001"}) {
				y.breaks("stopped", "%s knows that placements with %s are stopped, and records their yes", c.name, stopped.name)
			}
		}
	}
}

// moveGuests has a lead act on their tasks about guests who are placed with someone who is stopped.
func (y *year) moveGuests(c *colleague, affairs marketplace.Affairs, stopped []*colleague, r *rand.Rand) {
	displaced := slices.DeleteFunc(readSafety(y, c, safety.DisplacedGuests), func(x safety.Displaced) bool {
		return !slices.Contains(affairs.Orgs, x.Org)
	})
	y.checkDisplaced(c, affairs, stopped, displaced)
	for _, x := range displaced {
		switch {
		case x.Booking == nil:
			y.replaceVolunteer(c, x)
		case x.Booking.State.In(marketplace.StateRequested, marketplace.StateAccepted):
			if !y.try(c, marketplace.WithdrawBooking{Booking: x.Booking.ID}) {
				y.try(c, marketplace.CancelBooking{Booking: x.Booking.ID, Side: marketplace.SideGuest, Reason: marketplace.ReasonOther})
			}
		default:
			y.moveGuest(c, x, r)
		}
	}
}

func (y *year) replaceVolunteer(c *colleague, x safety.Displaced) {
	if y.try(c, marketplace.TakeBackPairing{Pairing: x.Pairing.ID, Reason: marketplace.ReasonPlansChanged}) {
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
	return slices.ContainsFunc(n.fled, func(id marketplace.ID) bool {
		b := c.d.replica().stays[n.id][id]
		return b != nil && (b.State == marketplace.StateArrived || n.booking == id || y.unwritten(n))
	})
}

// bookByPhone books the first of some rooms whose host can answer straight away.
func (y *year) bookByPhone(c *colleague, n *newcomer, nights marketplace.Range, rooms []marketplace.ID) bool {
	for _, room := range rooms {
		host := y.hosts[room]
		if !y.here(host) || host.d.alone != nil || c.d.alone != nil {
			continue
		}
		y.Later()
		asked, err := y.do(c, marketplace.RequestBooking{Room: room, Arrivals: []marketplace.ID{n.id}, Dates: nights})
		if err != nil {
			continue
		}
		booking := asked.Began[0]
		if y.try(host, marketplace.AcceptBooking{Booking: booking}) && y.try(c, marketplace.ConfirmBooking{Booking: booking}) {
			return true
		}
		if !y.try(c, marketplace.WithdrawBooking{Booking: booking}) {
			y.try(c, marketplace.CancelBooking{Booking: booking, Side: marketplace.SideGuest, Reason: marketplace.ReasonOther})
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
