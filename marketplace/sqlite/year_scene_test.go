//go:build trials

package sqlite_test

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// scene chooses the records for one command, and someone who has to do with them.
type scene struct {
	*week
	actors     []*colleague
	impossible bool // no record suits the command
}

func (w *week) newScene() *scene { return &scene{week: w} }

func (s *scene) actor() *colleague {
	present := where(s.actors, func(c *colleague) bool { return c != nil && hasComputer(c) })
	if len(present) == 0 {
		return s.coordinator
	}
	return anyOf(s.week, present...)
}

// by replaces the people who may run the command.
func (s *scene) by(actors ...*colleague) { s.actors = actors }

// choose returns the blank record if none suits, so that the caller needs no check.
func choose[T any](s *scene, all []T, blank T, suits func(T) bool) T {
	if all = where(all, suits); len(all) > 0 {
		return anyOf(s.week, all...)
	}
	s.impossible = true
	return blank
}

func (s *scene) involveTrust(org string) {
	s.actors = append(s.actors, s.leads[org], s.leads[org])
	s.actors = append(s.actors, where(s.hosts, func(c *colleague) bool { return c.isStaff() && c.org == org })...)
}

func (s *scene) involve(c *colleague) {
	s.actors = append(s.actors, c, c, s.leads[c.org])
}

func (s *scene) guestWho(suits func(*weekGuest) bool) *weekGuest {
	g := choose(s, s.guests, s.guests[0], suits)
	s.involveTrust(g.Facts.Org)
	return g
}

func isExpected(g *weekGuest) bool { return !g.Closed && !g.Resident && !g.Erased }

// aGuest favours those who are kept from someone.
func (s *scene) aGuest() *weekGuest {
	protected := func(g *weekGuest) bool { return isExpected(g) && len(g.keptFrom) > 0 }
	if s.chance(30) && slices.ContainsFunc(s.guests, protected) {
		return s.guestWho(protected)
	}
	return s.guestWho(isExpected)
}

func (s *scene) memberWho(suits func(*colleague) bool) *colleague {
	c := choose(s, s.hosts, s.hosts[0], suits)
	s.involve(c)
	return c
}

func isCurrent(c *colleague) bool   { return !c.left && c.mergedInto == nil }
func hasComputer(c *colleague) bool { return !c.left && !c.removed && c.store != nil }

func (s *scene) aMember() *colleague { return s.memberWho(isCurrent) }

func (s *scene) roomThat(suits func(*core.Room) bool) *core.Room {
	r := choose(s, inOrder(s.rooms), &core.Room{}, suits)
	s.actors = append(s.actors, s.hostOf(r), s.leads[r.Facts.HostOrg])
	return r
}

func (s *scene) aRoom() *core.Room { return s.roomThat(func(*core.Room) bool { return true }) }

// roomToClaim also chooses its host. A room never passes from one person to another.
func (s *scene) roomToClaim() (*core.Room, *colleague) {
	host := s.memberWho(hasComputer)
	r := s.roomThat(func(r *core.Room) bool { return r.Facts.Host.IsZero() && (r.Owner.IsZero() || s.hostOf(r) == host) })
	s.by(host)
	return r, host
}

func (s *scene) anOffer() *core.Offer {
	o := anyOf(s.week, inOrder(s.offers)...)
	s.involve(s.person(o.Facts.Volunteer))
	return o
}

func (s *scene) stayThat(suits func(weekStay) bool) weekStay {
	blank := weekStay{&core.Booking{Facts: core.BookingFacts{People: []core.ID{s.guests[0].ID}}}, &core.Room{}}
	b := choose(s, s.stays(), blank, suits)
	s.involveTrust(s.guest(b.Guests()[0]).Facts.Org)
	s.involve(s.hostOf(b.room))
	return b
}

func (s *scene) stayIn(states ...core.BookingState) weekStay {
	return s.stayThat(func(b weekStay) bool { return b.State.In(states...) })
}

func isFirm(b weekStay) bool { return b.State.In(core.StateConfirmed, core.StateArrived) }

func (s *scene) aStay() weekStay { return s.stayThat(isFirm) }

func (s *scene) stayWithHost() weekStay {
	return s.stayThat(func(b weekStay) bool { return isFirm(b) && !s.hostOf(b.room).id.IsZero() })
}

func (s *scene) stayDue() weekStay {
	return s.stayThat(func(b weekStay) bool { return b.State == core.StateConfirmed && b.Dates.From <= s.today() })
}

func (s *scene) matchIn(states ...core.PairingState) weekMatch {
	p := choose(s, s.matches(), weekMatch{&core.Pairing{}, &core.Offer{}}, func(p weekMatch) bool { return slices.Contains(states, p.State) })
	s.involveTrust(p.Facts.GuestOrg)
	s.involve(s.person(p.offer.Facts.Volunteer))
	return p
}

func (s *scene) aMatch() core.ID { return s.matchIn(core.PairingAccepted).ID }

func (s *scene) anIncident() core.ID {
	s.by(s.coordinator, s.leads["RXX"], s.leads["RTP"])
	return choose(s, s.incidents, core.ID{}, func(core.ID) bool { return true })
}

// sometimes is for commands that leave less for the others to act on.
func (s *scene) sometimes() { s.impossible = s.impossible || s.chance(88) }

func (s *scene) side() core.Side { return anyOf(s.week, core.SideGuest, core.SideHost) }

func (s *scene) helpKind() core.OfferKind { return anyOf(s.week, core.OfferPickup, core.OfferBuddy) }

func (s *scene) someNights() []core.Range {
	from := s.today() + core.Date(s.IntN(20))
	return []core.Range{{From: from, To: from + 2}}
}

// nightsOf returns the nights that a guest still wants.
func (w *week) nightsOf(g *weekGuest) core.Range {
	lands := g.Facts.At.Date()
	return core.Range{From: max(lands, w.today()), To: lands + core.Date(g.Facts.Nights)}
}

func (s *scene) newPersonal() core.Personal {
	return core.Personal{Given: s.unique("Guest%d"), Family: "Invented", Phone: s.phone(), Flight: s.unique("VS1%03d")}
}

func (s *scene) newFlight() (core.ID, core.ArrivalFacts, core.Personal) {
	g := s.aGuest()
	facts, personal := g.Facts, g.personal
	facts.Route, facts.Needs = core.RouteInternational, anyOf(s.week, 0, core.NeedHalalKitchen, core.NeedNoPets)
	if personal.Flight = s.unique("VS1%03d"); s.chance(70) {
		facts.At = s.landing(facts.At.Date() + core.Date(s.IntN(2)))
	}
	return g.ID, facts, personal
}

func (w *week) roomFacts() core.RoomFacts {
	return core.RoomFacts{
		Outcode: anyOf(w, "GU1", "GU2", "GU3", "GU4"), Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble, Bathroom: core.BathroomShared,
		Shared: core.SharedYes, Guests: 2, Guards: core.Furnished,
	}
}

func (w *week) listing(home core.ID) rooms.ListRoom {
	facts, today := w.roomFacts(), w.today()
	facts.Home = home
	return rooms.ListRoom{
		Facts: facts, Words: rooms.RoomWords{Title: w.unique("Room %03d")}, Week: 11000, Live: true,
		Safety: rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
	}
}

func (w *week) importedRoom(org string, owner core.ID) imports.ImportRoom {
	facts, title := w.roomFacts(), w.unique("Room %03d")
	facts.HostOrg, facts.Import = org, core.ImportKey(core.AggregateRoom, org, title)
	return imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: title}, Week: 11000, Owner: owner, Address: w.address()}
}

func (w *week) offerOf(c *colleague) core.OfferFacts {
	return core.OfferFacts{Kind: anyOf(w, core.OfferPickup, core.OfferPickup, core.OfferBuddy), Volunteer: c.id, Org: c.org, Capacity: 3}
}

func (s *scene) recordArrival() arrivals.RecordArrival {
	org := anyOf(s.week, "RXX", "RXX", "RTP")
	s.involveTrust(org)
	return arrivals.RecordArrival{Personal: s.newPersonal(), Facts: core.ArrivalFacts{
		Org: org, Site: "RA201", Group: "nurse", Route: core.RouteInternational, Airport: "LHR", Nights: 5 + s.IntN(4),
		At: s.landing(s.today() + anyOf[core.Date](s.week, 0, 1, 1, 4, 7, 10)), Needs: anyOf(s.week, 0, core.NeedHalalKitchen),
	}}
}

// requestBooking asks for any room, whether or not it will do. It may be for sharers, or for a planned move.
func (s *scene) requestBooking() bookings.RequestBooking {
	g := s.aGuest()
	c := bookings.RequestBooking{Room: anyOf(s.week, inOrder(s.rooms)...).ID, Arrivals: []core.ID{g.ID}, Dates: s.nightsOf(g), Note: s.words()}
	if mate := anyOf(s.week, s.guests...); mate != g && isExpected(mate) && s.nightsOf(mate).Overlaps(c.Dates) && s.chance(60) {
		c.Arrivals = append(c.Arrivals, mate.ID)
	}
	if has := where(s.staysOf(g), isFirm); len(has) > 0 && s.chance(40) {
		c.Instead = has[0].ID
	}
	return c
}

func (s *scene) acceptBooking() bookings.AcceptBooking {
	b := s.stayIn(core.StateRequested)
	s.by(s.hostOf(b.room), s.leads[b.room.Facts.HostOrg])
	return bookings.AcceptBooking{Booking: b.ID}
}

func (s *scene) confirmBooking() bookings.ConfirmBooking {
	return bookings.ConfirmBooking{Booking: s.stayIn(core.StateAccepted).ID}
}

func (s *scene) correctBooking() bookings.CorrectBooking {
	c := bookings.CorrectBooking{Agreed: s.chance(60)}
	switch s.IntN(6) {
	case 0:
		c.Booking, c.Week = s.aStay().ID, anyOf[core.Pence](s.week, 7000, 11200)
	case 1:
		c.Booking, c.Mistake = s.stayIn(core.StateArrived, core.StateEndedEarly, core.StateCompleted).ID, true
	case 2:
		c.Booking, c.Dates.From = s.stayIn(core.StateArrived).ID, s.today()
	default:
		isAhead := func(b weekStay) bool { return b.IsCalledOff() && b.Dates.From >= s.today() && b.ArrivedOn.IsZero() }
		c.Booking, c.Reinstate = s.stayThat(isAhead).ID, true
	}
	return c
}

// proposeChange favours a trust's own rooms, which are few, and changes those in one step.
func (s *scene) proposeChange() bookings.ProposeChange {
	isOwn := func(b weekStay) bool { return isFirm(b) && b.room.Facts.BelongsTo(b.Facts.GuestOrg) }
	suits := isFirm
	if slices.ContainsFunc(s.stays(), isOwn) && s.chance(40) {
		suits = isOwn
	}
	b := s.stayThat(suits)
	c := bookings.ProposeChange{Booking: b.ID, Side: s.side(), Dates: b.Dates, OwnRoom: isOwn(b)}
	c.Dates.To += anyOf[core.Date](s.week, -1, 3)
	return c
}

func (s *scene) askVolunteer() volunteers.AskVolunteer {
	return volunteers.AskVolunteer{Offer: anyOf(s.week, inOrder(s.offers)...).ID, Arrival: s.aGuest().ID, Note: s.words()}
}

func (s *scene) acceptPairing() volunteers.AcceptPairing {
	return volunteers.AcceptPairing{Pairing: s.matchIn(core.PairingAsked).ID, Phone: anyOf(s.week, "", s.phone())}
}

// acceptDelayed changes a pickup's flight after the request, and accepts the new landing.
func (s *scene) acceptDelayed() volunteers.AcceptPairing {
	p := s.matchIn(core.PairingAsked)
	c := volunteers.AcceptPairing{Pairing: p.ID}
	if !s.impossible && p.offer.Facts.Kind == core.OfferPickup {
		g := s.guest(p.Facts.Arrival)
		s.delay(g)
		c.Lands, c.Airport = g.Facts.At, g.Facts.Airport
	}
	return c
}
