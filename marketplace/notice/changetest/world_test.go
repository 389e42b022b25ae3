//go:build trials

package changetest_test

import (
	"os"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

const (
	guestTrust, hostTrust = "RXX", "RTP"
	memberName            = "Hana Holt"
	address               = "14 Invented Road, Guildford GU2 7XX"
	otherAddress          = "9 Madeup Lane, Guildford GU2 9ZZ"

	helps       = core.RoleHost | core.RoleVolunteer
	usualChecks = safety.AllChecks &^ safety.CheckDBS
	lodgers     = 4
	nights      = 56
	rent        = 10000
	day         = 24 * 60 * 60
)

// monday is when each change happens.
var monday = time.Date(2027, time.November, 8, 10, 0, 0, 0, time.UTC)

type person int

const (
	coordinator person = iota
	laptop             // the lead's second computer
	lead
	theirLead
	host // who is also the driver and the buddy
	people
)

type progress int

const (
	requested progress = iota
	accepted
	confirmed
	underWay
)

// stage is a column of the table. Each has its own guest, whose other needs are met outside Settle.
type stage struct {
	name     string
	help     core.OfferKind // zero for a bed
	progress progress
	given    string
	landsIn  int // days

	guest, listing, agreement core.ID
}

var columns = []stage{
	{name: "requested bed", progress: requested, given: "Anju", landsIn: 10},
	{name: "accepted bed", progress: accepted, given: "Bola", landsIn: 10},
	{name: "confirmed bed", progress: confirmed, given: "Chipo", landsIn: 10},
	{name: "stay under way", progress: underWay, given: "Divya", landsIn: -3},
	{name: "requested pickup", help: core.OfferPickup, progress: requested, given: "Esi", landsIn: 10},
	{name: "accepted pickup", help: core.OfferPickup, progress: accepted, given: "Femi", landsIn: 11},
	{name: "requested buddy", help: core.OfferBuddy, progress: requested, given: "Gita", landsIn: 10},
	{name: "accepted buddy", help: core.OfferBuddy, progress: accepted, given: "Imani", landsIn: 10},
	{name: "buddy under way", help: core.OfferBuddy, progress: underWay, given: "Joy", landsIn: -3},
}

func (s stage) isBed() bool { return s.help == 0 }

// isAgreed reports whether the guest can rely on the arrangement.
func (s stage) isAgreed() bool {
	return s.progress >= confirmed || s.progress == accepted && !s.isBed()
}

func (s stage) need() core.GapKind {
	if s.isBed() {
		return core.GapBed
	}
	return core.GapPickup
}

// setting is how a world differs from the usual one.
type setting struct {
	fromList, noComputer bool
	lapsing              bool // the listings and offers were last confirmed so long ago that they lapse tonight
	crossed              bool // the last step of each arrangement is still to be taken: see cross
}

var (
	imported  = setting{fromList: true, noComputer: true}
	unclaimed = setting{fromList: true}
	lapsing   = setting{lapsing: true}
)

// world holds every stage at once.
type world struct {
	storetest.World
	setting
	dirs   [people]string
	on     [people]*storetest.Computer
	writer person // who ran the last command

	member, duplicate, home core.ID
	stages                  []stage
}

// scene is one stage in a world.
type scene struct {
	*world
	stage
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func founding(on core.Date) sqlite.Founding {
	f := markettest.Founding(on)
	return sqlite.Founding{
		System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}
}

func approvalRequired() safety.Policy {
	p := safety.UsualPolicy()
	p.Required = true
	return p
}

// build returns a world whose stores are closed, ready to be copied.
func build(t *testing.T, in setting) *world {
	w := &world{World: storetest.World{T: t}, setting: in, stages: slices.Clone(columns)}
	w.Now = monday.AddDate(0, 0, -20)
	if in.lapsing {
		w.Now = monday.AddDate(0, -6, 0)
	}
	w.addPeople()
	w.addRooms()
	if in.lapsing {
		w.Now = monday.AddDate(0, 0, -core.OfferLasts)
	}
	w.addOffers()
	w.do(coordinator, approvalRequired())
	approve(0).run(w, w.stages)

	w.Now = monday.AddDate(0, 0, -4)
	w.arrange(func(s stage) bool { return s.progress == underWay })
	w.Now = monday.Add(-time.Hour)
	w.arrange(func(s stage) bool { return s.progress != underWay })
	w.begin()
	if !in.crossed {
		w.tellEveryone(lead)
	}
	w.share()
	for _, c := range w.Online {
		expect.NoError(t, c.Close())
	}
	return w
}

// clone opens a copy of a world that has been built. The coordinator's computer stays off until it is needed.
func (w *world) clone(t *testing.T) *world {
	c := *w
	c.World, c.on = storetest.World{T: t, Now: monday}, [people]*storetest.Computer{}
	c.stages = slices.Clone(w.stages)
	for who := laptop; who < people; who++ {
		if w.on[who] != nil {
			c.switchOn(who)
		}
	}
	return &c
}

func (w *world) switchOn(who person) {
	if w.on[who] != nil {
		return
	}
	dir := w.T.TempDir()
	expect.NoError(w.T, os.CopyFS(dir, os.DirFS(w.dirs[who])))
	store := must(sqlite.Open(w.T.Context(), dir, w.Options()))
	w.T.Cleanup(func() { expect.NoError(w.T, store.Close()) })
	w.on[who] = &storetest.Computer{Store: store}
	w.Online = append(w.Online, w.on[who])
}

// do runs a command, and returns the ID of any record that it began. A lead acts for a member with no computer.
func (w *world) do(who person, c command.Command) core.ID {
	w.T.Helper()
	if who == host && w.noComputer {
		who = theirLead
	}
	w.switchOn(who)
	if who != w.writer {
		w.share()
	}
	w.writer = who
	w.Now = w.Now.Add(time.Second)
	receipt, err := w.on[who].Do(w.T.Context(), c)
	if err != nil || len(receipt.Began) == 0 {
		w.T.Fatalf("%T wrote nothing: %v", c, err)
	}
	return receipt.Began[0]
}

// share leaves out a computer that has been removed.
func (w *world) share() {
	if registrar := w.on[coordinator]; registrar != nil {
		w.Online = slices.DeleteFunc(w.Online, func(c *storetest.Computer) bool {
			return must(registrar.Admission(w.T.Context(), [32]byte(c.Store.Device()))) == sqlite.AdmissionRevoked
		})
	}
	w.Share()
}

func (w *world) roomManager() person {
	if w.fromList {
		return theirLead
	}
	return host
}

func (w *world) today() core.Date { return core.DateOf(w.Now) }

func (w *world) days(from, to core.Date) []core.Range {
	return []core.Range{{From: w.today() + from, To: w.today() + to}}
}

func (w *world) rooms() (rooms []core.ID) {
	for _, s := range w.stages {
		if s.isBed() {
			rooms = append(rooms, s.listing)
		}
	}
	return rooms
}

func (w *world) addPeople() {
	ctx := w.T.Context()
	for who := range people {
		w.dirs[who] = w.T.TempDir()
	}
	w.on[coordinator] = w.Add(sqlite.Found(ctx, w.dirs[coordinator], founding(w.today()), w.Options()))
	join := func(who person, name, org string, roles core.Roles) {
		invitation := must(w.on[coordinator].Invite(ctx, members.InvitePerson{Name: name, Org: org, Roles: roles}))
		w.on[who] = w.Add(sqlite.Join(ctx, w.dirs[who], invitation, w.Options()))
	}
	add := func(name string) core.ID {
		return core.PersonOf(w.Do(w.on[coordinator], imports.ImportPerson{Name: name, Org: hostTrust, Roles: helps}).Refs[0])
	}
	join(lead, "Lea Okafor", guestTrust, core.RoleLead)
	if w.crossed {
		invitation := must(w.on[coordinator].Invite(ctx, members.InvitePerson{Person: w.on[lead].Actor.Person}))
		w.on[laptop] = w.Add(sqlite.Join(ctx, w.dirs[laptop], invitation, w.Options()))
	}
	join(theirLead, "Ned Shaw", hostTrust, core.RoleLead)
	if w.noComputer {
		w.member = add(memberName)
	} else {
		join(host, memberName, hostTrust, helps)
		w.member = w.on[host].Actor.Person
	}
	w.duplicate = add("Johanna Price")
	w.do(host, amend.SetContact{Person: w.member, Phone: new("07700 900100")})
}

func (w *world) addRooms() {
	if !w.fromList {
		w.home = w.do(host, rooms.AddHome{LodgerLimit: lodgers, Address: address})
	}
	for i, at := range w.stages {
		switch s := (scene{w, at}); {
		case s.isBed() && w.fromList:
			w.share()
			written := w.Do(w.on[theirLead], s.importedRoom()).Subjects
			w.stages[i].listing = written[len(written)-1]
		case s.isBed():
			w.stages[i].listing = w.do(host, rooms.ListRoom{
				Facts: s.roomFacts(), Words: rooms.RoomWords{Title: s.name}, Week: rent, Live: true, Safety: s.safetyChecks(),
			})
		}
	}
}

func (w *world) addOffers() {
	offers := map[core.OfferKind]core.ID{}
	for i, at := range w.stages {
		if at.isBed() {
			continue
		}
		if offers[at.help].IsZero() {
			offers[at.help] = w.do(host, volunteers.MakeOffer{Facts: scene{w, at}.offerFacts()})
		}
		w.stages[i].listing = offers[at.help]
	}
}

// arrange records some of the guests, and makes their arrangements.
func (w *world) arrange(chosen func(stage) bool) {
	for i, s := range w.stages {
		if chosen(s) {
			w.stages[i].guest = w.addGuest(s)
		}
	}
	for next := range underWay {
		for i, s := range w.stages {
			if chosen(s) && (next < s.progress || next == s.progress && !w.crossed) {
				w.advance(lead, &w.stages[i], next)
			}
		}
	}
}

func (w *world) addGuest(s stage) core.ID {
	guest := w.do(lead, arrivals.RecordArrival{Facts: s.guestFacts(), Personal: s.personal()})
	if s.help != core.OfferPickup {
		w.do(lead, arrivals.Arrange{Arrival: guest, Gap: core.GapPickup})
	}
	if !s.isBed() {
		w.do(lead, arrivals.Arrange{Arrival: guest, Gap: core.GapBed, Place: guests.OtherPlace{Address: "Station Hotel"}})
	}
	return guest
}

// advance takes one step of an arrangement. desk is the computer that the lead uses.
func (w *world) advance(desk person, s *stage, to progress) {
	switch {
	case to == requested && s.isBed():
		first := s.guestFacts().At.Date()
		dates := core.Range{From: first, To: first + nights}
		s.agreement = w.do(desk, bookings.RequestBooking{Room: s.listing, Arrivals: []core.ID{s.guest}, Dates: dates})
	case to == requested:
		s.agreement = w.do(desk, volunteers.AskVolunteer{Offer: s.listing, Arrival: s.guest})
	case to == accepted && s.isBed():
		w.do(w.roomManager(), bookings.AcceptBooking{Booking: s.agreement})
	case to == accepted:
		w.do(host, volunteers.AcceptPairing{Pairing: s.agreement, Phone: "07700 900100"})
	case s.isBed():
		w.do(desk, bookings.ConfirmBooking{Booking: s.agreement})
	}
}

// begin records the start of the stay and the help that are under way.
func (w *world) begin() {
	for _, s := range w.stages {
		switch {
		case s.progress == underWay && s.isBed():
			w.do(lead, bookings.MarkArrived{Booking: s.agreement, On: s.guestFacts().At.Date()})
			w.do(w.roomManager(), bookings.RecordRightToRent{Booking: s.agreement, ByHost: true, On: w.today() - 4, Unlimited: true})
		case s.progress == underWay:
			w.do(host, volunteers.LogContact{Pairing: s.agreement})
		}
	}
}

// tellEveryone sends packs and makes calls, so that an old task cannot hide a new one.
func (w *world) tellEveryone(desk person) {
	w.share()
	for _, s := range w.stages {
		if s.isAgreed() && s.progress != underWay {
			w.do(desk, must(pack.Read(w.T.Context(), w.on[desk].Store, s.guest, w.Now)).MarkSent())
		}
	}
	for _, task := range w.tasks(desk) {
		for _, way := range task.Ways() {
			if told, ok := way.Do.(bookings.RecordNotices); ok {
				w.do(desk, told)
			}
		}
	}
}

func (s stage) guestFacts() core.ArrivalFacts {
	return core.ArrivalFacts{
		Org: guestTrust, Site: "RA201", Group: "nurse", Route: core.RouteInternational, Airport: "LHR", Nights: nights,
		At: core.InstantOf(monday.AddDate(0, 0, s.landsIn)), Needs: core.NeedStepFree | core.NeedOwnBathroom,
	}
}

func (s stage) personal() core.Personal {
	return core.Personal{Given: s.given, Family: "Invented", Phone: "07700 900200", Flight: "VS101"}
}

func (w *world) roomFacts() core.RoomFacts {
	return core.RoomFacts{
		Home: w.home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble, Guests: 1,
		Bathroom: core.BathroomPrivate, Shared: core.SharedYes, Features: core.StepFree, Guards: core.Furnished,
	}
}

func (w *world) safetyChecks() rooms.RoomSafety {
	return rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: w.today(), COAlarm: w.today(), Electrical: w.today()}
}

func (s scene) importedRoom() imports.ImportRoom {
	facts := s.roomFacts()
	facts.HostOrg, facts.Import = hostTrust, core.ImportKey(core.AggregateRoom, hostTrust, s.name)
	return imports.ImportRoom{
		Facts: facts, Known: core.StepFree, Words: rooms.RoomWords{Title: s.name}, Week: rent, Owner: s.member, Address: address,
		Checks: s.safetyChecks(),
	}
}

func (s scene) offerFacts() core.OfferFacts {
	facts := core.OfferFacts{Kind: s.help, Volunteer: s.member, Org: hostTrust, Capacity: 3}
	if s.help == core.OfferPickup {
		facts.Airports, facts.Capacity = []string{"LHR"}, 2
	}
	return facts
}
