package markettest

import (
	"math/rand/v2"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// colleague is a member with their current computer.
type colleague struct {
	n    int
	name string
	org  string
	d    *Device

	away         core.Date // on holiday or ill until this day
	offlineUntil core.Date // their computer is offline until this day
	gone         bool      // no longer works there
	revoked      bool      // their computer is revoked, and they have no other yet
	lost         bool      // that was so at some time
	home         core.ID
	guests       []*newcomer // to whom they said yes

	read   int // how many entries they have tried to open
	readAs core.Actor

	limit   int // as a volunteer
	tasks   []command.Task
	tasksAt [2]int // the time, and the number of entries

	approvals  []approval
	tempted    bool // they have tried to place someone in spite of a stop
	safetyHeld int  // see doSafetyDuties
}

// begin brings in the staff of three trusts: registrars, leads, hosts with their rooms, and drivers.
func (y *year) begin() {
	y.staff = []*colleague{{name: "Maya", org: "RA2", d: y.Founder}}
	y.join("Bola", "RXX", core.RoleRegistrar|core.RoleCoordinator|core.RoleLead)
	for i, name := range []string{"Tom", "Ola", "Priya", "Gwen", "Marek"}[:y.scaled(5, 3)] {
		y.join(name, trusts[i%3], core.RoleLead)
	}
	for i, name := range []string{"Siân", "Kofi", "Ines", "Jo", "Amir", "Ruth", "Lena", "Dev"}[:y.scaled(8, 5)] {
		host := y.join(name, trusts[i%3], core.RoleHost|core.RoleVolunteer)
		host.home = host.d.Home(func(c *rooms.AddHome) { c.Address = host.address() })
		for range 1 + i%2 {
			room := host.d.Room(func(c *rooms.ListRoom) {
				c.Facts.Home, c.Contact.Phone, c.Safety.Gas = host.home, host.phone(), y.Today()-core.Date(i*45)
				if y.sharing {
					c.Facts.Guests = 2
				}
			})
			y.hosts[room] = host
		}
		if i%2 == 0 {
			y.drivers[host.d.Offer(func(c *volunteers.MakeOffer) {
				if c.Facts.Airports = nil; y.sharing {
					c.Facts.Capacity = 2
				}
			})] = host
		}
	}
}

var trusts = []string{"RA2", "RXX", "RTP"}

func (y *year) join(name, org string, roles core.Roles) *colleague {
	y.Later()
	who := members.InvitePerson{Name: name, Org: org, Roles: roles, Key: madeUpKey(-len(y.staff), true)}
	people := len(y.System().Persons)
	if chance(y.random(len(y.staff), 0), 10) {
		y.narrate("The first invitation of %s gets lost", name)
		y.Founder.Do(who)
		y.Later()
	}
	c := &colleague{n: len(y.staff), name: name, org: org, d: y.admit(who)}
	if len(y.System().Persons) != people+1 {
		y.breaks("twice", "%s stands twice among the people", name)
	}
	y.staff = append(y.staff, c)
	return c
}

// here reports whether somebody works today.
func (y *year) here(c *colleague) bool { return !c.revoked && c.away <= y.Today() }

// work has everybody who is there do what their own computer shows them.
func (y *year) work() {
	for _, c := range y.staff {
		if c.revoked && !c.gone && c.away <= y.Today() {
			y.newLaptop(c)
		}
		switch {
		case c.revoked || c.offlineUntil > y.Today():
			c.d.Offline()
		default:
			c.d.Online()
		}
		actor, ok := c.d.replica().sys.ActorOf(c.d.ID)
		if !ok || !y.here(c) {
			continue
		}
		y.Later()
		affairs := c.d.replica().sys.StandsFor(actor, y.Today())
		if actor.Roles.Has(core.RoleCoordinator) && c.d.store != nil {
			c.d.look(func(v command.View) { affairs = members.AffairsOf(v) })
		}
		y.lead(c, affairs)
		y.host(c, affairs)
		y.drive(c, affairs)
		if y.matching {
			y.followSearches(c, affairs)
		}
		if y.safety {
			y.keepSafe(c, actor, affairs)
		}
	}
}

// try runs a command. If it is refused with a suggestion, the suggestion must work.
func (y *year) try(c *colleague, cmd command.Command) bool {
	y.Later()
	_, err := y.do(c, cmd)
	if err == nil {
		y.noteParties(c, cmd)
		return true
	}
	if way := command.WayIn(err); way != nil && !way.Open {
		var again error
		if c.d.look(func(v command.View) { _, again = way.Do.Decide(v) }); again != nil {
			y.breaks("advice", "%s was told “%s”, and that is refused: %s", c.name, core.Sentence(err), core.Sentence(again))
		}
	}
	return false
}

// lead looks after the newcomers: what their plans lack, and what waits for a confirmation.
func (y *year) lead(c *colleague, affairs core.Affairs) {
	r, now := c.d.replica(), y.Instant()
	for _, id := range sorted(r.arrivals) {
		a := r.arrivals[id]
		if a == nil || !slices.Contains(affairs.Orgs, a.Facts.Org) || y.isKeptFrom(c, id) {
			continue
		}
		asked := false
		for _, booking := range sorted(r.stays[id]) {
			b := r.stays[id][booking]
			switch b.StateAt(now) {
			case core.StateRequested:
				asked = true
			case core.StateAccepted:
				y.try(c, bookings.ConfirmBooking{Booking: booking})
			default:
			}
		}
		for _, g := range c.d.Gaps(id) {
			if g.Shows.Has(now) && g.Holds.Has(now) && !(asked && g.Kind == core.GapBed) {
				y.sparingOthers(c, y.newcomerOf(id), func() { y.closeGap(c, id, g) })
				break
			}
		}
	}
}

// closeGap takes the best suggested way for a gap. A way that needs no input must be accepted.
func (y *year) closeGap(c *colleague, arrival core.ID, g command.Gap) {
	r := c.d.replica()
	if b := r.stays[arrival][g.About]; b != nil {
		if _, waits := b.OpenChange(y.Instant()); waits || g.Kind == core.GapCountedTwice { // the diary's notes fix that
			return
		}
	}
	if g.Kind == core.GapDouble && y.isMovingAway(c, y.newcomerOf(arrival)) {
		return // Home offers to record the move instead
	}
	var ways []command.Way
	c.d.look(func(v command.View) { ways = arrivals.GapWays(v, &g, arrival) })
	random := y.random(c.n, y.newcomerOf(arrival).n)
	for _, w := range ways {
		switch do := w.Do.(type) {
		case bookings.RequestBooking:
			if y.matching && chance(random, 60) &&
				y.try(c, bookings.CallHosts{Arrivals: do.Arrivals, Nights: do.Dates, Rooms: shuffled(random, sorted(y.hosts))[:4]}) {
				return
			}
			for _, do.Room = range shuffled(random, sorted(y.hosts)) {
				if r.rooms[do.Room].Free(do.Dates) && y.try(c, do) {
					return
				}
			}
		case volunteers.AskVolunteer:
			if y.matching && chance(random, 70) && y.askInTurn(c, match.Request{Need: match.Need{Arrival: arrival, Kind: core.OfferPickup}}) {
				return
			}
			for _, do.Offer = range shuffled(random, sorted(y.drivers)) {
				if w.Open && y.try(c, do) {
					return
				}
			}
		case arrivals.Arrange:
			if !chance(random, 20) {
				continue
			}
		case bookings.RemoveGuest:
			if do.On.IsZero() && y.newcomerOf(arrival).booking == do.Booking { // she came early, and the lead would ask
				continue
			}
		}
		if w.Open {
			continue
		}
		if _, err := y.do(c, w.Do); err != nil {
			y.breaks("advice", "%s is offered “%s”, and that is refused: %s", c.name, w.Label, core.Sentence(err))
		}
		return
	}
}

// host answers for rooms: one's own, and those of people who cannot.
func (y *year) host(c *colleague, affairs core.Affairs) {
	r, now := c.d.replica(), y.Instant()
	for _, id := range sorted(r.rooms) {
		room := r.rooms[id]
		if room == nil || !slices.Contains(affairs.People, room.Facts.Host) {
			continue
		}
		random := y.random(c.n, int(id[0]))
		if room.Facts.Host == c.d.Person && room.CheckedUntil < y.Today()+10 && chance(random, 15) { // one in five is late
			today := y.Today()
			y.try(c, rooms.ChangeRoom{Room: id, Facts: room.Facts, Safety: &rooms.RoomSafety{
				VouchedBy: "Ward manager", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today,
			}})
		}
		if room.State == core.RoomLive && rooms.ConfirmedUntil(room) < y.Today()+7 {
			y.try(c, rooms.ReconfirmRoom{Room: id})
		}
		for _, b := range slices.Clone(room.Bookings) {
			switch {
			case b.StateAt(now) == core.StateRequested && b.Consent.IsZero():
				if !chance(random, 85) || !y.try(c, bookings.AcceptBooking{Booking: b.ID}) {
					y.try(c, bookings.DeclineBooking{Booking: b.ID, Reason: core.ReasonNotSuitable})
				}
			case b.State == core.StateAccepted && b.StateAt(now) == core.StateExpired && b.Held.Nights() > 0:
				y.try(c, bookings.ReleaseBooking{Booking: b.ID})
			}
			if change, open := b.OpenChange(now); open && change.Facts.Side == core.SideGuest {
				y.try(c, bookings.AnswerChange{Booking: b.ID, Agree: chance(random, 70)})
			}
		}
	}
}

// drive answers those who ask for a lift or other help.
func (y *year) drive(c *colleague, affairs core.Affairs) {
	r, now := c.d.replica(), y.Instant()
	for _, id := range sorted(r.offers) {
		o := r.offers[id]
		if o == nil || !slices.Contains(affairs.People, o.Facts.Volunteer) {
			continue
		}
		if state := o.StateAt(now); state != core.OfferOpen && (!y.matching || state != core.OfferFull) {
			y.try(c, volunteers.MoveOffer{Offer: id, To: core.OfferOpen})
		}
		for _, p := range slices.Clone(o.Pairings) {
			switch {
			case y.matching:
				if y.isOpen(p) {
					y.answerInOwnTime(c, o, p, y.random(c.n, int(p.ID[0])))
				}
			case p.StateAt(now) == core.PairingAsked:
				y.try(c, volunteers.AnswerPairing{Pairing: p.ID, Accept: chance(y.random(c.n, int(p.ID[0])), 85), Reason: core.ReasonTooBusy})
			case p.State == core.PairingAccepted && !p.Facts.At.IsZero() && p.Facts.At < now:
				y.try(c, volunteers.FinishPairing{Pairing: p.ID, To: core.PairingDone})
			}
		}
	}
}

func shuffled[T any](r *rand.Rand, from []T) []T {
	r.Shuffle(len(from), func(i, j int) { from[i], from[j] = from[j], from[i] })
	return from
}
