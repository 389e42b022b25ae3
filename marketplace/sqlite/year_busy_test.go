//go:build trials

package sqlite_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/cryptotest"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

var (
	histories   = flag.Uint64("histories", 0, "how many busy weeks to play; the default is 8, or 2 with -short")
	historySeed = flag.Uint64("history", 0, "the first of them")
)

// TestBusyWeeks packs a year's events into a few days, so that features meet. Each history draws from every command, in a
// random order, and compares the stores with the model in year_model_test.go. It promises that:
//   - No bed has 2 guests, and nobody is newly tied to someone who is stopped or lacks a required approval.
//   - After a stop, nothing new about the guest reaches that person's keys, pages or emails.
//   - Once the leads have done their tasks, what each host, volunteer and guest believes is true, including each landing and
//     each payer's share. TestListener tries a fortnight of failed plans, and every other history has no relay.
//   - The trust's share that a host last heard is what the exports would pay, or she has heard that rent starts when her
//     guest comes. Each guest last heard the share that she owes.
//   - No page, email or document gives a trust's share that the exports will not pay, or has a guest arriving before she
//     lands. TestLateGuests tries more of the stays that put this at risk.
//   - Pages, packs, hosts and drivers agree on beds, rooms and pickups, and Home's counts match their lists.
//   - Nights and rent match who slept where, or a task names the difference.
//   - Every night slept is counted, or a lead is asked before that rent is sent.
//   - While a guest has any bed and nobody has heard from her since she landed, some lead's Home says so. No call assumes
//     whose home she is in.
//   - If any one lead stops working, each guest's pack and first call still reach a colleague.
//   - If hosts answer their rent emails truthfully, and leads act on the replies, the lists add up to the true rent of every
//     host who got one. No rent email tells a host of a departure, move or stop.
//   - The queries that narrow the bookings and matches never change who is told what.
//   - Every wish for help is arranged, withdrawn or listed.
//   - Moving a guest between rooms of equal rent never changes what she or her trust pays. Each history ends with such moves.
func TestBusyWeeks(t *testing.T) {
	saved := playHistories(t, func(w *week, seed uint64) {
		w.begin()
		if seed%2 == 1 {
			w.recordsNothing = w.leads[weekTrusts[seed/2%2]]
		}
		w.play()
		w.checkNarrowing()
		w.changeUnrecordedStays()
		w.checkSealedKinds()
		w.upsetFirstNights()
		w.checkStories()
		w.forgetGuests()
		w.checkNarrowing()
		w.loseALead()
		w.checkNarrowing()
		w.answerRentEmails()
		checkMovesCostNothing(w.t, w.Rand, w.coordinator.store, w.clock, "RTP") // no always-on computer takes its calendars
	})
	if *histories >= 200 { // enough for the rarest
		for _, d := range everyDraw() {
			if !slices.Contains(seldomPossible, d.name) {
				expect.AtLeast(t, saved[d.name], 1, d.name, "was always refused")
			}
		}
	}
}

// TestAStoppedLeadMayAskHerNamesakeForARoom plays what few busy weeks draw. Refusing her would give her stop away.
func TestAStoppedLeadMayAskHerNamesakeForARoom(t *testing.T) {
	w := &week{t: t, Rand: rand.New(rand.NewPCG(0, 0)), saved: map[string]int{}}
	cryptotest.SetGlobalRandom(t, 0)
	w.begin()
	stopped := w.twoRoles()
	w.must(w.coordinator, safety.StopPlacements{Subject: stopped.id})
	offer := w.importedRoom("RTP", core.ID{})
	offer.HostName, offer.Email = stopped.name, w.unique("member%d@example.org")
	w.must(w.leads["RTP"], offer)
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == offer.Facts.Import }).ID
	w.must(w.coordinator, imports.AddAwaitedHost{Room: room})
	g, lead := w.newGuest()
	w.must(stopped, bookings.RequestBooking{Room: room, Arrivals: []core.ID{g.ID}, Dates: w.nightsOf(g)})
	w.shareAll()
	isTold := slices.ContainsFunc(w.tasks(lead), func(task command.Task) bool {
		return strings.Contains(task.Detail, "was requested for them, but it is no longer available")
	})
	expect.Equal(t, isTold, true)
}

// playHistories returns how often each command was saved.
func playHistories(t *testing.T, play func(w *week, seed uint64)) map[string]int {
	count, name := *histories, t.Name()
	if count == 0 {
		if count = 8; testing.Short() {
			count = 2
		}
	}
	saved := map[string]int{}
	for seed := *historySeed; seed < *historySeed+count; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			cryptotest.SetGlobalRandom(t, seed) // the same IDs each time
			w := &week{t: t, Rand: rand.New(rand.NewPCG(seed, 0)), saved: saved}
			defer func() {
				if t.Failed() {
					t.Logf("%s\nRepeat with: go test -tags trials ./marketplace/sqlite -run %s -timeout 5m -histories 1 -history %d",
						strings.Join(w.diary, "\n"), name, seed)
				}
			}()
			play(w, seed)
		})
	}
	t.Log(saved)
	return saved
}

// week is one history. Computers share through the coordinator's, and are off unless they are needed.
type week struct {
	*rand.Rand
	weekModel
	listener
	t             *testing.T
	clock         *storetest.Clock
	diary, broken []string
	saved         map[string]int // by command

	recordsNothing *colleague // a lead, or nil
	ownCopies      bool       // see TestOwnCopies

	noRelay bool
	telling bool // the clock stands still, so that no deadline passes halfway through
	bounces int  // in 100 emails

	coordinator, node *colleague
	serial            int // for values that are used only once
	heads             map[core.DeviceID]uint64
	exchanges         int // that brought the coordinator something new
}

func (w *week) now() core.Instant { return core.InstantOf(w.clock.Time) }
func (w *week) today() core.Date  { return core.DateOf(w.clock.Time) }

func (w *week) chance(percent int) bool { return w.IntN(100) < percent }

func (w *week) unique(format string) string {
	w.serial++
	return fmt.Sprintf(format, w.serial)
}

func (w *week) phone() string { return w.unique("07700 900%03d") }
func (w *week) words() string { return w.unique("Invented words %03d.") }

// address is in a street of its own, whose name is never a typing slip for another's.
func (w *week) address() string {
	street := strings.Map(func(digit rune) rune { return 'a' + digit - '0' }, w.unique("%03[1]d%03[1]d"))
	return fmt.Sprintf("1%03[1]d%03[1]d Invented B%s Road", w.serial, street)
}

// landing returns a time in the evening that no other landing has. Everything else happens earlier in the day.
func (w *week) landing(day core.Date) core.Instant {
	w.landings++
	return core.InstantOf(day.Time().Add(time.Duration(19+w.landings/55)*time.Hour + time.Duration(1+w.landings%55)*time.Minute))
}

// breaks reports each kind of fault once, and marks its place in the diary.
func (w *week) breaks(promise, format string, args ...any) {
	w.t.Helper()
	if !slices.Contains(w.broken, format) {
		fault := fmt.Sprintf("BROKEN (%s): %s", promise, fmt.Sprintf(format, args...))
		w.broken, w.diary = append(w.broken, format), append(w.diary, fault)
		w.t.Error(fault)
		for _, b := range where(w.stays(), func(b weekStay) bool { return strings.Contains(fault, w.nameOf(b.Facts.People[0])) }) {
			w.t.Logf("%s is %s for %s. Arrived: %q. Left: %q", w.nameOf(b.ID), b.State, b.Dates, b.ArrivedOn, b.LeftOn)
		}
	}
}

var weekTrusts = []string{"RXX", "RTP"}

func (w *week) begin() {
	w.weekModel, w.heads = newWeekModel(), map[core.DeviceID]uint64{}
	w.listener = listener{beliefs: map[core.ID]belief{}, proposals: map[core.ID]belief{}}
	store, clock := storetest.Found(w.t)
	w.clock, w.coordinator = clock, &colleague{name: "Maya", org: "RA2", roles: core.RoleCoordinator}
	w.connect(w.coordinator, store)
	const helps = core.RoleHost | core.RoleVolunteer
	w.node = w.join("Always-on", "RXX", core.RoleVolunteer)
	if !w.noRelay {
		w.must(w.coordinator, members.NameNode{Device: w.node.store.Device()})
	}
	for i, org := range weekTrusts {
		w.leads[org] = w.join([]string{"Lea", "Ned"}[i], org, core.RoleLead)
		w.must(w.leads[org], payment.SetDefault{Org: org, From: w.today() - 7, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	}
	w.hosts = []*colleague{
		w.join("Hana", "RXX", helps|anyOf(w, core.RoleLead, core.RoleLead, core.RoleCoordinator, core.RoleRegistrar)),
		w.join("Kofi", "RXX", helps), w.join("Ines", "RTP", helps),
	}
	for i, name := range []string{"Nora", "Omar", "Duplicate"} { // they have no computer
		w.must(w.coordinator, imports.ImportPerson{Name: name, Org: weekTrusts[i%2], Roles: helps})
	}
	for _, host := range w.hosts {
		w.furnish(host)
	}
	w.must(w.leads["RXX"], w.importedRoom("RXX", core.ID{}))
	w.shareAll()
	for range 4 {
		w.try(draw((*scene).recordArrival))
	}
	for range 3 {
		w.placeGuest()
		w.findHelp()
	}
	w.check()
}

// twoRoles is the host who is also a lead, coordinator or registrar.
func (w *week) twoRoles() *colleague { return w.hosts[0] }

// duplicate is the record that turns out to be another member's.
func (w *week) duplicate() *colleague { return w.hosts[5] }

func (w *week) join(name, org string, roles core.Roles) *colleague {
	c := &colleague{name: name, org: org, roles: roles}
	w.connect(c, storetest.Invite(w.t, w.coordinator.store, w.clock, w.t.TempDir(), name, org, roles))
	return c
}

func (w *week) connect(c *colleague, store *sqlite.Store) {
	expect.NoError(w.t, sqlite.Volatile(store))
	c.store, c.shared, w.people = store, -1, append(w.people, c)
	w.share(c)
	c.id = storetest.Must(store.Me(w.t.Context())).Person
}

// furnish gives a host a number, a room and an offer, and usually an approval.
func (w *week) furnish(host *colleague) {
	by, contact := host, amend.SetContact{Person: host.id, Phone: new(w.phone())}
	if w.chance(70) {
		contact.Email = new(w.unique("member%d@example.org"))
	}
	if host.store == nil {
		by = w.leads[host.org]
		w.must(by, w.importedRoom(host.org, host.id))
	} else {
		w.must(by, w.listing(w.must(by, rooms.AddHome{LodgerLimit: 4, Address: w.address()})))
	}
	w.must(by, contact)
	w.must(by, volunteers.MakeOffer{Facts: w.offerOf(host)})
	if w.chance(80) {
		w.must(w.leads[host.org], safety.Approve{People: []core.ID{host.id}, Checks: safety.AllChecks})
	}
}

// play shuffles the commands among the everyday work that gives them something to act on.
func (w *week) play() {
	deck := []func(){func() { anyOf(w, weekPlots...)(w) }, w.importStay}
	for _, d := range everyDraw() {
		for range d.times {
			if w.chance(min(35*d.times, 70)) {
				deck = append(deck, func() { w.try(d) })
			}
		}
	}
	for range 4 {
		deck = append(deck, w.placeGuest, w.placeGuest, w.findHelp, w.followTask, w.recordApart, w.passDay)
	}
	w.Shuffle(len(deck), func(i, j int) { deck[i], deck[j] = deck[j], deck[i] })
	for round := range slices.Chunk(deck, 21) {
		for _, act := range round {
			act()
		}
		w.check()
	}
	w.shareAll()
	for _, c := range w.computers() {
		expect.Equal(w.t, storetest.Digest(w.t, c.store), storetest.Digest(w.t, w.coordinator.store), c.name)
	}
}

// placeGuest sometimes leaves the booking half made.
func (w *week) placeGuest() {
	_ = w.try(draw((*scene).requestBooking)) && w.chance(90) && w.try(draw((*scene).acceptBooking)) &&
		w.chance(85) && w.try(draw((*scene).confirmBooking))
}

func (w *week) findHelp() {
	_ = w.try(draw((*scene).askVolunteer)) && w.chance(75) && w.try(draw((*scene).acceptPairing))
}

// followTask presses a button on a lead's Home page.
func (w *week) followTask() {
	lead := w.leads[anyOf(w, weekTrusts...)]
	w.share(lead)
	var buttons []command.Command
	for _, task := range w.tasks(lead) {
		for _, way := range task.Ways() {
			if _, isCall := way.Do.(bookings.RecordNotices); way.Do != nil && !way.Open && !isCall { // checkTold makes the calls
				buttons = append(buttons, way.Do)
			}
		}
	}
	if len(buttons) > 0 {
		w.attempt(lead, anyOf(w, buttons...))
	}
}

func (w *week) passDay() {
	w.sleep()
	w.clock.SetDay(w.today() + 1)
	w.diary = append(w.diary, "It is "+w.today().Long())
}

// try draws people and records for a command until it is saved.
func (w *week) try(d commandDraw) bool {
	for range 6 {
		s, serial, saved := w.newScene(), w.serial, len(w.diary)
		command := d.make(s)
		if by := s.actor(); !s.impossible {
			if r, _ := w.do(by, command); len(r.Refs) > 0 {
				return true
			}
		}
		if len(w.diary) == saved { // a draw may save what its command needs
			w.serial = serial
		}
	}
	return false
}

func (w *week) must(by *colleague, command command.Command) (began core.ID) {
	w.t.Helper()
	r, err := w.do(by, command)
	expect.NoError(w.t, err, by.name, commandName(command))
	if len(r.Began) > 0 {
		began = r.Began[0]
	}
	return began
}

// save runs a command without sharing.
func (w *week) save(by *colleague, cmd command.Command) (command.Receipt, error) {
	if w.neglects(by, cmd) {
		return command.Receipt{}, nil
	}
	if !w.telling {
		w.clock.Time = w.clock.Time.Add(5 * time.Second)
	}
	r, err := w.run(by, cmd)
	if err != nil && core.CodeOf(err) == "internal" {
		w.t.Fatalf("%s: %s: %v", by.name, w.describe(cmd), err)
	}
	if len(r.Refs) == 0 {
		return r, err
	}
	w.saved[commandName(cmd)]++
	w.diary = append(w.diary, by.name+": "+w.describe(cmd))
	w.note(by, cmd, r)
	by.shared = -1
	return r, nil
}

func (w *week) do(by *colleague, command command.Command) (command.Receipt, error) {
	w.hearOf(command)
	w.share(by)
	r, err := w.save(by, command)
	if len(r.Refs) == 0 {
		return r, err
	}
	w.share(by)
	for _, c := range w.computers() {
		room, offer := w.rooms[r.Subjects[0]], w.offers[r.Subjects[0]]
		if keeps := room != nil && room.Keeper == c.store.Device() || offer != nil && offer.Keeper == c.store.Device(); keeps && w.chance(80) {
			w.share(c)
		}
	}
	return r, nil
}

// share brings one computer up to date, and judges whatever it or the coordinator's has written.
func (w *week) share(c *colleague) {
	if c.shared == w.exchanges {
		return
	}
	for hub, n := w.coordinator.store, 0; c.store != hub && storetest.Carry(w.t, c.store, hub).Entries+storetest.Carry(w.t, hub, c.store).Entries > 0; n++ {
		if n == 20 {
			w.t.Fatalf("%s's computer never stops writing", c.name)
		}
	}
	w.observe()
	c.shared = w.exchanges
}

func (w *week) shareAll() {
	for before, n := -1, 0; before != w.exchanges; n++ {
		if before = w.exchanges; n == 20 {
			w.t.Fatalf("the computers never stop writing")
		}
		for _, c := range w.computers() {
			w.share(c)
		}
	}
}

// observe reads the new entries and their records. The model takes states and dates from them, but no judgement.
func (w *week) observe() {
	var fresh []*core.Entry
	stays, matches := w.stays(), w.matches()
	expect.NoError(w.t, sqlite.InView(w.coordinator.store, func(v command.View) {
		for _, c := range w.people {
			if c.store != nil && v.Head(c.store.Device()) > w.heads[c.store.Device()] {
				device := c.store.Device()
				fresh = append(fresh, storetest.Must(v.(command.PastView).Written(device, w.heads[device]+1, v.Head(device)))...)
				w.heads[device] = v.Head(device)
			}
		}
	}))
	if len(fresh) == 0 {
		return
	}
	w.exchanges++
	expect.NoError(w.t, w.coordinator.store.WithView(w.t.Context(), func(v command.View) error {
		for _, e := range fresh {
			for _, id := range append(valuesIn[core.ID](e.Fact), e.Subject) {
				w.reread(v, id)
			}
		}
		return nil
	}))
	w.checkBeds()
	w.checkNewTies(stays, matches, fresh)
	w.noteEntries(fresh)
	w.noteMoves(fresh)
	w.noteAnswers(fresh)
}

func (w *week) reread(v command.View, id core.ID) {
	if g := w.guest(id); g != nil {
		g.Arrival = storetest.Must(v.Arrival(id))
	} else if r, err := v.Room(id); err == nil {
		w.rooms[id] = r
	} else if o, err := v.Offer(id); err == nil {
		w.offers[id] = o
	}
}

func (w *week) check() {
	w.shareAll()
	w.diary = append(w.diary, "All computers share")
	defer w.holdClock()()
	if w.ownCopies {
		w.checkOwnCopies()
		return
	}
	w.checkKeptAway(w.sendEmails())
	desks := map[string]*leadDesk{}
	for _, org := range weekTrusts {
		desks[org] = w.readDesk(w.leads[org])
		w.checkNights(desks[org])
		w.checkUnrecorded(desks[org])
		w.checkReported(w.leads[org])
		w.checkWishes(w.leads[org], org)
	}
	for _, g := range w.guests {
		if !g.Closed && !g.Erased && !g.Resident {
			w.checkAgreement(desks[g.Facts.Org], g)
		}
	}
	w.checkHeard()
	w.checkTold()
	checkHomeCounts(w.t, w.coordinator.store)
}

func anyOf[T any](w *week, from ...T) T { return from[w.IntN(len(from))] }

func inOrder[T any](all map[core.ID]T) (values []T) {
	for _, id := range slices.SortedFunc(maps.Keys(all), func(a, b core.ID) int { return slices.Compare(a[:], b[:]) }) {
		values = append(values, all[id])
	}
	return values
}

// If any one lead stops working without notice, every guest's pack and first call still reach someone who is working. That
// needs another lead at her trust, who is neither her host nor kept from her.

// loseALead gives a trust a second lead, and then lets either of them do nothing at all.
func (w *week) loseALead() {
	org := anyOf(w, weekTrusts...)
	leads := []*colleague{w.leads[org], w.join("Bea", org, core.RoleLead)}
	w.shareAll()
	w.Shuffle(len(leads), func(i, j int) { leads[i], leads[j] = leads[j], leads[i] })
	absent, working := leads[0], leads[1]
	var expected []*weekGuest
	for range 3 {
		expected = append(expected, w.expectGuestOf(absent))
	}
	for range 12 {
		w.clock.SetDay(w.today() + 1)
		w.diary = append(w.diary, "It is "+w.today().Long()+", and "+absent.name+" is away")
		w.share(working)
		tasks := where(w.tasks(working), func(t command.Task) bool { return t.Quiet == "" })
		for _, g := range expected {
			w.checkCover(g, absent, where(tasks, func(t command.Task) bool { return t.About == g.ID }))
		}
	}
}

// expectGuestOf gives a guest a hotel or a room, and may leave her calls to a pastoral contact who does not make them either.
func (w *week) expectGuestOf(lead *colleague) *weekGuest {
	c := w.newScene().recordArrival()
	c.Facts.Org, c.Facts.At, c.Facts.Nights = lead.org, w.landing(w.today()+core.Date(2+w.IntN(4))), 28
	g := w.guest(w.must(lead, c))
	w.attempt(lead, arrivals.NameTeam{Arrival: g.ID, Role: core.TeamLead, Person: lead.id})
	if w.chance(40) {
		w.attempt(lead, arrivals.NameTeam{Arrival: g.ID, Role: core.TeamPastoral, Person: anyOf(w, lead, w.node).id})
	}
	if w.chance(60) {
		room, _ := w.newRoomOf(&colleague{org: lead.org}, lead)
		stay := w.attempt(lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{g.ID}, Dates: w.nightsOf(g)})
		w.attempt(lead, bookings.AcceptBooking{Booking: stay})
		w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	}
	if !slices.ContainsFunc(w.staysOf(g), isFirm) {
		w.must(lead, arrivals.Arrange{Arrival: g.ID, Gap: core.GapBed})
	}
	return g
}

func (w *week) checkCover(g *weekGuest, absent *colleague, tasks []command.Task) {
	lands := g.Facts.At.Date()
	workingDays := func(after, until core.Date) (n int) {
		for day := after + 1; day <= until; day++ {
			if day.IsWorkingDay() {
				n++
			}
		}
		return n
	}
	has := func(title string) bool {
		return slices.ContainsFunc(tasks, func(t command.Task) bool {
			return strings.Contains(t.Title, title) && strings.Contains(t.Detail, absent.name)
		})
	}
	isLastChance := w.today() < lands && workingDays(w.today(), lands-2) == 0 // she may fly on the day before she lands
	if isLastChance && !has("arrival pack") {
		w.breaks("cover", "%s flies without a pack, and only %s was asked to send it", w.nameOf(g.ID), absent.name)
	}
	if workingDays(lands, w.today()) >= 3 && !has("has arrived safely") {
		w.breaks("cover", "%s landed 3 working days ago, and only %s was asked to phone", w.nameOf(g.ID), absent.name)
	}
	if w.today() == lands+1 && has("has arrived safely") {
		w.breaks("cover", "a colleague is asked to phone %s before %s has had the chance", w.nameOf(g.ID), absent.name)
	}
	w.saved["a day of cover"]++
}

// A plot is a few commands about the same people, which chance would seldom put in a row. Each history has one. A plot
// checks nothing itself, and any of its commands may be refused.
var weekPlots = []func(*week){(*week).reportHost, (*week).stopDriver, (*week).mergeBeds}

func (w *week) attempt(by *colleague, command command.Command) (began core.ID) {
	if r, _ := w.do(by, command); len(r.Began) > 0 {
		began = r.Began[0]
	}
	return began
}

func (w *week) newGuest() (*weekGuest, *colleague) {
	c := w.newScene().recordArrival()
	c.Facts.At = w.landing(w.today() + 12)
	return w.guest(w.must(w.leads[c.Facts.Org], c)), w.leads[c.Facts.Org]
}

func (w *week) book(g *weekGuest, r *core.Room) core.ID {
	id := w.attempt(w.leads[g.Facts.Org], bookings.RequestBooking{Room: r.ID, Arrivals: []core.ID{g.ID}, Dates: w.nightsOf(g)})
	w.attempt(w.leads[r.Facts.HostOrg], bookings.AcceptBooking{Booking: id})
	w.shareAll()
	w.attempt(w.leads[g.Facts.Org], bookings.ConfirmBooking{Booking: id})
	return id
}

func (w *week) delay(g *weekGuest) {
	facts, personal := g.Facts, g.personal
	facts.At, personal.Flight = w.landing(facts.At.Date()), w.unique("VS1%03d")
	w.attempt(w.leads[facts.Org], arrivals.ChangeArrival{Arrival: g.ID, Facts: facts, Personal: &personal})
}

func (w *week) reportHost() {
	s := w.newScene()
	room := s.roomThat(func(r *core.Room) bool { return hasComputer(w.hostOf(r)) && !w.hostOf(r).stopped })
	if s.impossible {
		return
	}
	g, lead := w.newGuest()
	host, stay, longer := w.hostOf(room), w.book(g, room), w.nightsOf(g)
	longer.To += 2
	w.attempt(lead, bookings.ProposeChange{Booking: stay, Side: core.SideGuest, Dates: longer})
	w.attempt(lead, safety.Report{Booking: stay, Kind: safety.KindSafety, Text: w.words()})
	w.attempt(host, bookings.AnswerChange{Booking: stay, Agree: true})
	w.delay(g)
	w.attempt(lead, bookings.CancelBooking{Booking: stay, Side: core.SideGuest})
	w.attempt(w.coordinator, anyOf[command.Command](w,
		members.ChangeRoles{Person: host.id, Org: g.Facts.Org, Roles: host.roles | core.RoleLead},
		safety.ResumePlacements{Subject: host.id, Note: w.words()}))
}

func (w *week) stopDriver() {
	g, lead := w.newGuest()
	driver := w.newScene().memberWho(func(c *colleague) bool { return isCurrent(c) && !c.stopped && c.org == w.node.org })
	facts := w.offerOf(driver)
	facts.Kind = core.OfferPickup
	pickup := w.attempt(lead, volunteers.AskVolunteer{Offer: w.attempt(w.leads[driver.org], volunteers.MakeOffer{Facts: facts}), Arrival: g.ID})
	w.attempt(w.leads[driver.org], volunteers.AcceptPairing{Pairing: pickup})
	w.attempt(lead, safety.StopPlacements{Subject: driver.id})
	w.delay(g)
}

func (w *week) mergeBeds() {
	s, duplicate := w.newScene(), w.duplicate()
	other := s.roomThat(func(r *core.Room) bool { return w.hostOf(r) == duplicate })
	keep := s.roomThat(func(r *core.Room) bool { return w.hostOf(r) != duplicate && w.hostOf(r).org == duplicate.org })
	if s.impossible {
		return
	}
	first, _ := w.newGuest()
	w.book(first, other)
	w.attempt(w.coordinator, merge.Merge{Keep: w.hostOf(keep).id, Duplicate: duplicate.id})
	if clashAlready(w.rooms[keep.ID], w.rooms[other.ID]) {
		return
	}
	w.attempt(w.coordinator, merge.KeepListing{Keep: keep.ID, Other: other.ID})
	w.shareAll()
	w.attempt(w.coordinator, rooms.OpenDates{Room: keep.ID, Ranges: []core.Range{w.nightsOf(first)}})
	second, _ := w.newGuest()
	w.book(second, keep)
}
