package markettest

import (
	"math/rand/v2"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// colleague is a member with their current computer.
type colleague struct {
	n    int
	name string
	org  string
	d    *Device

	away         marketplace.Date // on holiday or ill until this day
	offlineUntil marketplace.Date // their computer is offline until this day
	gone         bool             // no longer works there
	revoked      bool             // their computer is revoked, and they have no other yet
	lost         bool             // that was so at some time
	home         marketplace.ID
	guests       []*newcomer // to whom they said yes

	read   int // how many entries they have tried to open
	readAs marketplace.Actor

	limit   int // as a volunteer
	tasks   []marketplace.Task
	tasksAt [2]int // the time, and the number of entries

	approvals  []approval
	tempted    bool // they have tried to place someone in spite of a stop
	safetyHeld int  // see doSafetyDuties
}

// begin brings in the staff of three trusts: registrars, leads, hosts with their rooms, and drivers.
func (y *year) begin() {
	y.staff = []*colleague{{name: "Maya", org: "RA2", d: y.Founder}}
	y.join("Bola", "RXX", marketplace.RoleRegistrar|marketplace.RoleCoordinator|marketplace.RoleLead)
	for i, name := range []string{"Tom", "Ola", "Priya", "Gwen", "Marek"}[:y.scaled(5, 3)] {
		y.join(name, trusts[i%3], marketplace.RoleLead)
	}
	for i, name := range []string{"Siân", "Kofi", "Ines", "Jo", "Amir", "Ruth", "Lena", "Dev"}[:y.scaled(8, 5)] {
		host := y.join(name, trusts[i%3], marketplace.RoleHost|marketplace.RoleVolunteer)
		host.home = host.d.Home(func(c *marketplace.AddHome) { c.Address = host.address() })
		for range 1 + i%2 {
			room := host.d.Room(func(c *marketplace.ListRoom) {
				c.Facts.Home, c.Contact.Phone, c.Safety.Gas = host.home, host.phone(), y.Today()-marketplace.Date(i*45)
				if y.sharing {
					c.Facts.Guests = 2
				}
			})
			y.hosts[room] = host
		}
		if i%2 == 0 {
			y.drivers[host.d.Offer(func(c *marketplace.MakeOffer) {
				if c.Facts.Airports = nil; y.sharing {
					c.Facts.Capacity = 2
				}
			})] = host
		}
	}
}

var trusts = []string{"RA2", "RXX", "RTP"}

func (y *year) join(name, org string, roles marketplace.Roles) *colleague {
	y.Later()
	who := marketplace.InvitePerson{Name: name, Org: org, Roles: roles, Key: madeUpKey(-len(y.staff), true)}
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
		if actor.Roles.Has(marketplace.RoleCoordinator) && c.d.store != nil {
			c.d.look(func(v marketplace.View) { affairs = marketplace.AffairsOf(v) })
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
func (y *year) try(c *colleague, cmd marketplace.Command) bool {
	y.Later()
	_, err := y.do(c, cmd)
	if err == nil {
		y.noteParties(c, cmd)
		return true
	}
	if way := marketplace.WayIn(err); way != nil && !way.Open {
		var again error
		if c.d.look(func(v marketplace.View) { _, again = way.Do.Decide(v) }); again != nil {
			y.breaks("advice", "%s was told “%s”, and that is refused: %s", c.name, marketplace.Sentence(err), marketplace.Sentence(again))
		}
	}
	return false
}

// lead looks after the newcomers: what their plans lack, and what waits for a confirmation.
func (y *year) lead(c *colleague, affairs marketplace.Affairs) {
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
			case marketplace.StateRequested:
				asked = true
			case marketplace.StateAccepted:
				y.try(c, marketplace.ConfirmBooking{Booking: booking})
			default:
			}
		}
		for _, g := range c.d.Gaps(id) {
			if g.Shows.Has(now) && g.Holds.Has(now) && !(asked && g.Kind == marketplace.GapBed) {
				y.sparingOthers(c, y.newcomerOf(id), func() { y.closeGap(c, id, g) })
				break
			}
		}
	}
}

// closeGap takes the best suggested way for a gap. A way that needs no input must be accepted.
func (y *year) closeGap(c *colleague, arrival marketplace.ID, g marketplace.Gap) {
	r := c.d.replica()
	if b := r.stays[arrival][g.About]; b != nil {
		if _, waits := b.OpenChange(y.Instant()); waits || g.Kind == marketplace.GapCountedTwice { // the diary's notes fix that
			return
		}
	}
	if g.Kind == marketplace.GapDouble && y.isMovingAway(c, y.newcomerOf(arrival)) {
		return // Home offers to record the move instead
	}
	var ways []marketplace.Way
	c.d.look(func(v marketplace.View) { ways = g.Ways(v, arrival) })
	random := y.random(c.n, y.newcomerOf(arrival).n)
	for _, w := range ways {
		switch do := w.Do.(type) {
		case marketplace.RequestBooking:
			if y.matching && chance(random, 60) &&
				y.try(c, marketplace.CallHosts{Arrivals: do.Arrivals, Nights: do.Dates, Rooms: shuffled(random, sorted(y.hosts))[:4]}) {
				return
			}
			for _, do.Room = range shuffled(random, sorted(y.hosts)) {
				if r.rooms[do.Room].Free(do.Dates) && y.try(c, do) {
					return
				}
			}
		case marketplace.AskVolunteer:
			if y.matching && chance(random, 70) && y.askInTurn(c, match.Request{Need: match.Need{Arrival: arrival, Kind: marketplace.OfferPickup}}) {
				return
			}
			for _, do.Offer = range shuffled(random, sorted(y.drivers)) {
				if w.Open && y.try(c, do) {
					return
				}
			}
		case marketplace.Arrange:
			if !chance(random, 20) {
				continue
			}
		case marketplace.RemoveGuest:
			if do.On.IsZero() && y.newcomerOf(arrival).booking == do.Booking { // she came early, and the lead would ask
				continue
			}
		}
		if w.Open {
			continue
		}
		if _, err := y.do(c, w.Do); err != nil {
			y.breaks("advice", "%s is offered “%s”, and that is refused: %s", c.name, w.Label, marketplace.Sentence(err))
		}
		return
	}
}

// host answers for rooms: one's own, and those of people who cannot.
func (y *year) host(c *colleague, affairs marketplace.Affairs) {
	r, now := c.d.replica(), y.Instant()
	for _, id := range sorted(r.rooms) {
		room := r.rooms[id]
		if room == nil || !slices.Contains(affairs.People, room.Facts.Host) {
			continue
		}
		random := y.random(c.n, int(id[0]))
		if room.Facts.Host == c.d.Person && room.CheckedUntil < y.Today()+10 && chance(random, 15) { // one in five is late
			today := y.Today()
			y.try(c, marketplace.ChangeRoom{Room: id, Facts: room.Facts, Safety: &marketplace.RoomSafety{
				VouchedBy: "Ward manager", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today,
			}})
		}
		if room.State == marketplace.RoomLive && room.ConfirmedUntil() < y.Today()+7 {
			y.try(c, marketplace.ReconfirmRoom{Room: id})
		}
		for _, b := range slices.Clone(room.Bookings) {
			switch {
			case b.StateAt(now) == marketplace.StateRequested && b.Consent.IsZero():
				if !chance(random, 85) || !y.try(c, marketplace.AcceptBooking{Booking: b.ID}) {
					y.try(c, marketplace.DeclineBooking{Booking: b.ID, Reason: marketplace.ReasonNotSuitable})
				}
			case b.State == marketplace.StateAccepted && b.StateAt(now) == marketplace.StateExpired && b.Held.Nights() > 0:
				y.try(c, marketplace.ReleaseBooking{Booking: b.ID})
			}
			if change, open := b.OpenChange(now); open && change.Facts.Side == marketplace.SideGuest {
				y.try(c, marketplace.AnswerChange{Booking: b.ID, Agree: chance(random, 70)})
			}
		}
	}
}

// drive answers those who ask for a lift or other help.
func (y *year) drive(c *colleague, affairs marketplace.Affairs) {
	r, now := c.d.replica(), y.Instant()
	for _, id := range sorted(r.offers) {
		o := r.offers[id]
		if o == nil || !slices.Contains(affairs.People, o.Facts.Volunteer) {
			continue
		}
		if state := o.StateAt(now); state != marketplace.OfferOpen && (!y.matching || state != marketplace.OfferFull) {
			y.try(c, marketplace.MoveOffer{Offer: id, To: marketplace.OfferOpen})
		}
		for _, p := range slices.Clone(o.Pairings) {
			switch {
			case y.matching:
				if y.isOpen(p) {
					y.answerInOwnTime(c, o, p, y.random(c.n, int(p.ID[0])))
				}
			case p.StateAt(now) == marketplace.PairingAsked:
				y.try(c, marketplace.AnswerPairing{Pairing: p.ID, Accept: chance(y.random(c.n, int(p.ID[0])), 85), Reason: marketplace.ReasonTooBusy})
			case p.State == marketplace.PairingAccepted && !p.Facts.At.IsZero() && p.Facts.At < now:
				y.try(c, marketplace.FinishPairing{Pairing: p.ID, To: marketplace.PairingDone})
			}
		}
	}
}

func shuffled[T any](r *rand.Rand, from []T) []T {
	r.Shuffle(len(from), func(i, j int) { from[i], from[j] = from[j], from[i] })
	return from
}
