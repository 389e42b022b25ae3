//go:build trials

package sqlite_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// weekModel is what someone would know who watched every command. It calls none of the rules that it checks.
type weekModel struct {
	people, hosts []*colleague
	leads         map[string]*colleague // by trust; they are never stopped
	guests        []*weekGuest
	rooms         map[core.ID]*core.Room
	offers        map[core.ID]*core.Offer

	required  bool                // approval is
	sameBed   map[core.ID]core.ID // the listing that was kept, by the other
	wereKept  []core.ID           // even if the 2 were separated again
	payers    map[core.ID]core.Payer
	usedUp    map[core.ID]bool   // an earlier booking may have had all the nights that the trust pays for
	numbers   map[core.ID]string // that a driver gave for a match, or a host for a room
	written   map[string]bool
	incidents []core.ID
	landings  int
	slept     map[core.ID]*realStay
	visits    map[visit]bool
	kept      map[core.ID]bool // agreements that a lead has chosen to keep

	hostNames     map[[16]byte]string // in lists of rooms, by the key of the import
	mayLackNumber map[core.ID]bool    // whoever accepted the match may not read the driver's number, so the lead is asked for it
}

func newWeekModel() weekModel {
	return weekModel{
		leads: map[string]*colleague{}, rooms: map[core.ID]*core.Room{}, offers: map[core.ID]*core.Offer{}, sameBed: map[core.ID]core.ID{},
		mayLackNumber: map[core.ID]bool{}, hostNames: map[[16]byte]string{},
		slept: map[core.ID]*realStay{}, visits: map[visit]bool{}, kept: map[core.ID]bool{},
		payers: map[core.ID]core.Payer{}, usedUp: map[core.ID]bool{}, numbers: map[core.ID]string{}, written: map[string]bool{},
	}
}

// colleague is one record of a member.
type colleague struct {
	removed  bool // their computer was, but they are still a member
	wasStaff bool // before their roles changed

	id               core.ID
	name, org, phone string
	roles            core.Roles
	store            *sqlite.Store // nil if they have no computer
	shared           int

	mergedInto, partedFrom  *colleague
	namesakeOf              *colleague // whose stop began theirs
	mergedPhones            []string   // of the records that were joined
	stopped, approved, left bool
	stoppedOn               core.Date
	checksCarried           bool          // by a merge, or to a first room
	secrets                 []secret      // new since the stop
	closedTo                []*core.Entry // likewise
}

func (c *colleague) isStaff() bool { return c.roles.Has(core.RoleLead | core.RoleCoordinator) }

type weekGuest struct {
	*core.Arrival
	personal core.Personal
	team     map[core.TeamRole]core.ID
	keptFrom map[*colleague]bool
	reported []core.ID  // the hosts of her safety incidents
	pack     string     // what her last pack said
	cameOn   string     // the unplanned days of arrival in that pack
	listed   core.Range // the nights of her imported stay
	heard    core.Date  // when someone last recorded her own words

	bills map[string]string // in her last pack

	paysHerselfAt string // the trust whose list of arrivals says so
	mayPayHerself bool   // it said so of one of her 2 records
}

type weekStay struct {
	*core.Booking
	room *core.Room
}

type weekMatch struct {
	*core.Pairing
	offer *core.Offer
}

func (w *weekModel) stays() (all []weekStay) {
	for _, r := range inOrder(w.rooms) {
		for _, b := range r.Bookings {
			all = append(all, weekStay{b, r})
		}
	}
	return all
}

func (w *weekModel) matches() (all []weekMatch) {
	for _, o := range inOrder(w.offers) {
		for _, p := range o.Pairings {
			all = append(all, weekMatch{p, o})
		}
	}
	return all
}

func where[T any](all []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !wanted(x) })
}

func firstWhere[T any](all []T, wanted func(T) bool) (found T) {
	if i := slices.IndexFunc(all, wanted); i >= 0 {
		return all[i]
	}
	return found
}

func (w *weekModel) stay(id core.ID) weekStay {
	return firstWhere(w.stays(), func(b weekStay) bool { return b.ID == id })
}

func (w *weekModel) guest(id core.ID) *weekGuest {
	return firstWhere(w.guests, func(g *weekGuest) bool { return g.ID == id })
}

// noHost stands for the host of a room that has none.
var noHost = &colleague{name: "nobody"}

func (w *weekModel) record(id core.ID) *colleague {
	return cmp.Or(firstWhere(w.people, func(c *colleague) bool { return c.id == id }), noHost)
}

// person follows merges.
func (w *weekModel) person(id core.ID) *colleague {
	c := w.record(id)
	for c.mergedInto != nil {
		c = c.mergedInto
	}
	return c
}

func (w *weekModel) hostOf(r *core.Room) *colleague { return w.person(cmp.Or(r.Facts.Host, r.Owner)) }

func (w *weekModel) computers() []*colleague {
	return where(w.people, hasComputer)
}

func (w *weekModel) authorOf(e *core.Entry) *colleague {
	return firstWhere(w.people, func(c *colleague) bool { return c.store != nil && c.store.Device() == e.Ref.Device })
}

func (w *weekModel) bedOf(r *core.Room) core.ID { return cmp.Or(w.sameBed[r.ID], r.ID) }

// note updates the model with a command that was saved.
func (w *week) note(by *colleague, command command.Command, r command.Receipt) {
	w.noteSecrets(by, command, r)
	w.noteGuest(by, command, r)
	w.noteMember(command, r)
	w.noteSafety(by, command, r)
	w.noteApproval(command)
	w.noteStay(command, r)
	w.noteAnswer(command, r)
	w.noteWord(command)
	for _, c := range where(w.people, func(c *colleague) bool { return c.stopped }) {
		c.stoppedOn = cmp.Or(c.stoppedOn, w.today())
	}
}

func (w *week) noteGuest(by *colleague, command command.Command, r command.Receipt) {
	add := func(p core.Personal) {
		w.guests = append(w.guests, &weekGuest{
			Arrival: &core.Arrival{ID: r.Began[0]}, personal: p, team: map[core.TeamRole]core.ID{}, keptFrom: map[*colleague]bool{},
		})
	}
	switch c := command.(type) {
	case arrivals.RecordArrival:
		add(c.Personal)
	case arrivals.RecordColleague:
		add(c.Personal)
	case arrivals.ChangeArrival:
		w.guest(c.Arrival).personal = *c.Personal
	case imports.ImportArrival:
		w.guest(c.Arrival).personal = c.Personal
	case amend.SamePerson:
		one, other := w.guest(c.Arrival), w.guest(c.Other)
		maps.Copy(one.keptFrom, other.keptFrom)
		for _, g := range []*weekGuest{one, other} {
			g.mayPayHerself = one.paysHerselfAt+other.paysHerselfAt != "" || one.mayPayHerself || other.mayPayHerself
			g.pack = "" // either pack may be the one that she has
			g.keptFrom, g.personal = one.keptFrom, storetest.Must(by.store.ArrivalDetail(w.t.Context(), g.ID)).Personal
		}
	case guests.ReopenArrival: // after a merge, that says that they are two people after all
		w.guest(c.Arrival).keptFrom = maps.Clone(w.guest(c.Arrival).keptFrom)
	case arrivals.EditPersonal:
		c.Edit(&w.guest(c.Arrival).personal)
	case match.NoteHelper:
		w.guest(c.Guest).personal.SetHelper(c.Kind, c.Name, c.Phone)
	case payment.Set:
		if g := w.guest(c.Arrival); g != nil {
			g.paysHerselfAt = g.Facts.Org
		} else {
			w.payers[c.Booking] = c.Terms.Payer
		}
	case volunteers.AcceptPairing:
		offer := firstWhere(w.matches(), func(p weekMatch) bool { return p.ID == c.Pairing }).offer.Facts
		w.mayLackNumber[c.Pairing] = by.stopped || w.person(offer.Volunteer).org != offer.Org
		w.numbers[c.Pairing] = c.Phone
	case volunteers.GivePhone:
		w.numbers[c.Pairing] = c.Phone
	case rooms.GiveAddress:
		w.numbers[c.Rooms[0]] = cmp.Or(c.Phone, w.numbers[c.Rooms[0]])
	}
}

func (w *week) noteMember(command command.Command, r command.Receipt) {
	add := func(name, org string, roles core.Roles) {
		c := &colleague{id: core.PersonOf(r.Refs[0]), name: name, org: org, roles: roles}
		w.people, w.hosts = append(w.people, c), append(w.hosts, c)
	}
	switch c := command.(type) {
	case imports.ImportPerson:
		add(c.Name, c.Org, c.Roles)
	case members.InvitePerson:
		add(c.Name, c.Org, c.Roles)
	case imports.ImportRoom:
		w.hostNames[c.Facts.Import] = c.HostName
	case imports.AddAwaitedHost:
		listed := w.rooms[c.Room].Facts
		original := firstWhere(w.people, func(p *colleague) bool {
			return p.name == w.hostNames[listed.Import] && w.person(p.id).stopped
		})
		add(w.unique("Awaited%d"), listed.HostOrg, core.RoleHost)
		if added := w.people[len(w.people)-1]; original != nil { // until a coordinator says that they are someone else
			added.stopped, added.namesakeOf = true, w.person(original.id)
		}
	case imports.AddAwaitedVolunteer:
		if !c.Discard {
			add(w.unique("Awaited%d"), "RXX", core.RoleVolunteer)
		}
	case amend.SetContact:
		w.record(c.Person).phone = *c.Phone
	case members.ChangeRoles:
		w.record(c.Person).wasStaff = w.record(c.Person).wasStaff || w.record(c.Person).isStaff()
		w.record(c.Person).org, w.record(c.Person).roles = c.Org, c.Roles
	case leaver.Leave:
		w.noteLeaver(c.Person)
	case amend.ErasePerson:
		w.record(c.Person).left = true
	case members.RevokeDevice:
		w.noteLeaver(w.authorOf(&core.Entry{Ref: core.Ref{Device: c.Device}}).id)
	case merge.Merge:
		keep, other := w.record(c.Keep), w.record(c.Duplicate)
		for _, p := range where(w.matches(), func(p weekMatch) bool { return p.offer.Facts.Volunteer == other.id }) {
			// They were asked under their other name, before anyone knew that it was them.
			keep.secrets = where(keep.secrets, func(s secret) bool { return s.text != timeOfDay(p.Facts.At) })
		}
		keep.stoppedOn, other.stoppedOn = cmp.Or(keep.stoppedOn, other.stoppedOn), 0
		keep.checksCarried, other.checksCarried = true, true
		keep.mergedPhones = slices.Concat(keep.mergedPhones, other.mergedPhones, []string{keep.phone, other.phone})
		other.mergedInto, keep.phone = keep, "" // either number will do, until there is a new one
		keep.stopped, keep.approved, other.stopped = keep.stopped || other.stopped, keep.approved || other.approved, false
	case merge.Undo:
		other := w.record(c.Duplicate)
		other.partedFrom, other.mergedInto, other.phone = other.mergedInto, nil, ""
		clear(w.sameBed)
	case rooms.SetListingState:
		if c.To == core.RoomLive { // that says that they are two beds after all
			delete(w.sameBed, c.Room)
		}
	case merge.KeepListing:
		w.sameBed[c.Other], w.wereKept = c.Keep, append(w.wereKept, c.Keep)
		w.numbers[c.Keep] = cmp.Or(w.numbers[c.Keep], w.numbers[c.Other]) // unless its host manages it
	}
}

// noteLeaver marks all of a member's records, even if those are separated again.
func (w *week) noteLeaver(member core.ID) {
	for _, record := range where(w.people, func(r *colleague) bool { return w.person(r.id) == w.person(member) }) {
		record.left = true
	}
}

func (w *week) noteSafety(by *colleague, command command.Command, r command.Receipt) {
	unsafe := func(booking core.ID, is bool) {
		if b := w.stay(booking); is && by.isStaff() && by != w.hostOf(b.room) {
			w.hostOf(b.room).stopped = true
			if guests := b.Facts.People; len(guests) == 1 {
				w.guest(guests[0]).reported = append(w.guest(guests[0]).reported, w.hostOf(b.room).id)
			}
		}
	}
	switch c := command.(type) {
	case safety.Policy:
		w.required = c.Required
	case safety.Approve:
		w.person(c.People[0]).approved = !c.Withdraw
	case safety.StopPlacements:
		w.person(c.Subject).stopped = true
	case safety.Report:
		w.incidents = append(w.incidents, r.Began[0])
		unsafe(c.Booking, c.Kind == safety.KindSafety)
	case safety.CorrectIncident:
		wrong := storetest.Must(safety.Read(w.t.Context(), by.store, safety.IncidentByID, c.Incident))
		for _, id := range wrong.Guests {
			g := w.guest(id)
			g.reported = where(g.reported, func(host core.ID) bool { return w.person(host) != w.person(wrong.Person) })
		}
		unsafe(c.Booking, !c.Booking.IsZero() && wrong.Kind == safety.KindSafety)
	case safety.Answers:
		unsafe(c.Booking, c.Safe == core.WishNo)
	case safety.ResumePlacements:
		p := w.person(c.Subject)
		p.stopped, p.stoppedOn, p.secrets, p.closedTo = false, 0, nil, nil
		for _, g := range w.guests {
			delete(g.keptFrom, p)
		}
		for _, b := range where(w.stays(), func(b weekStay) bool { return w.hostOf(b.room) == p && b.State == core.StateArrived }) {
			w.letGuestsSee(b) // the manual has the coordinator tell them
		}
	}
}

func commandName(c command.Command) string { return fmt.Sprintf("%T", c) }

// describe writes a command for the diary, with names for its IDs.
func (w *weekModel) describe(c command.Command) string {
	text := fmt.Sprintf("%T%v", c, c)
	for _, id := range valuesIn[core.ID](c) {
		text = strings.ReplaceAll(text, id.String(), "<"+w.nameOf(id)+">")
	}
	return fmt.Sprintf("%.220s", strings.ReplaceAll(text, core.ID{}.String(), "-"))
}

func (w *weekModel) nameOf(id core.ID) string {
	short := id.String()[:4]
	if g := w.guest(id); g != nil {
		return g.personal.Given
	}
	if r := w.rooms[id]; r != nil {
		return w.hostOf(r).name + "'s room " + short
	}
	if o := w.offers[id]; o != nil {
		return fmt.Sprintf("%s's %s %s", w.person(o.Facts.Volunteer).name, o.Facts.Kind, short)
	}
	if b := w.stay(id); b.Booking != nil {
		return fmt.Sprintf("stay %s of %s in %s", short, w.nameOf(b.Facts.People[0]), w.nameOf(b.room.ID))
	}
	if p := firstWhere(w.matches(), func(p weekMatch) bool { return p.ID == id }); p.Pairing != nil {
		return fmt.Sprintf("match %s of %s with %s", short, w.nameOf(p.Facts.Arrival), w.nameOf(p.offer.ID))
	}
	if c := w.record(id); c != noHost {
		return c.name
	}
	return short
}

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

func isCurrent(c *colleague) bool { return !c.left && c.mergedInto == nil }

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
	r := s.roomThat(func(r *core.Room) bool { return r.Facts.Host.IsZero() && s.hostOf(r) == host })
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
