package intake_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

// trust is two leads with a computer each. here is the one in use.
type trust struct {
	t           *testing.T
	ref         *assets.Reference
	now         time.Time
	here, other *sqlite.Store
	all         map[string]string // the answers for all rows
	givesNoType bool              // otherwise rooms without a host or type are said to be in homes
}

// withHomes adds the answer that rooms are in staff homes.
func withHomes(all map[string]string) map[string]string {
	answers := map[string]string{intake.AskSupply: "home"}
	maps.Copy(answers, all)
	return answers
}

func newTrust(t *testing.T) *trust {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &trust{t: t, ref: ref, now: time.Date(2027, time.March, 20, 9, 0, 0, 0, time.UTC)}
	options := sqlite.Options{Now: func() time.Time { return w.now }}
	founding := setup.Founding{System: "Trial", Person: "Cora Price", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar | core.RoleLead, Rehearsal: true}
	w.here, err = setup.Found(t.Context(), t.TempDir(), ref, founding, options)
	expect.NoError(t, err)
	invitation, err := w.here.Invite(t.Context(), members.InvitePerson{Name: "Lee Okafor", Org: "RA2", Roles: core.RoleLead | core.RoleRegistrar})
	expect.NoError(t, err)
	w.other, err = sqlite.Join(t.Context(), t.TempDir(), invitation, options)
	expect.NoError(t, err)
	t.Cleanup(func() {
		expect.NoError(t, w.here.Close())
		expect.NoError(t, w.other.Close())
	})
	return w
}

// swap shares all changes, and a minute later moves to the other computer.
func (w *trust) swap() {
	for w.send(w.here, w.other) || w.send(w.other, w.here) {
		continue
	}
	w.here, w.other, w.now = w.other, w.here, w.now.Add(time.Minute)
}

func (w *trust) send(from, to *sqlite.Store) bool {
	ctx := w.t.Context()
	var runs []*oplog.Run
	for _, missing := range must(to.Vector(ctx))(w).Missing(must(from.Vector(ctx))(w)) {
		expect.NoError(w.t, from.Runs(ctx, missing, func(r *oplog.Run) error { runs = append(runs, r); return nil }))
	}
	if runs != nil {
		expect.Len(w.t, must(to.Append(ctx, runs...))(w).Faults, 0)
	}
	return runs != nil
}

func must[T any](value T, err error) func(*trust) T {
	return func(w *trust) T {
		w.t.Helper()
		expect.NoError(w.t, err)
		return value
	}
}

func (w *trust) do(c command.Command) command.Receipt {
	w.t.Helper()
	return must(w.here.Do(w.t.Context(), c))(w)
}

func (w *trust) plan(what, file, text string) ([]*intake.Plan, func() error, error) {
	ctx, a := w.t.Context(), intake.Answers{Org: "RA2", Today: w.now, Reference: w.ref, All: w.all}
	columns := map[string][]intake.Column{"stays": intake.StayColumns}[what]
	table := must(intake.ReadList(file, []byte(text+"\n"), "", columns))(w)
	var p *intake.Plan
	var err error
	switch what {
	case "form":
		s := must(intake.PlanSignUps(ctx, w.here, table, nil, a))(w)
		return []*intake.Plan{s.People, s.Rooms, s.Offers}, func() error { _, err := s.Apply(ctx, w.here, nil); return err }, nil
	case "rooms":
		o := intake.RoomsBy(w.ref)
		o.Answers = a
		p, err = intake.PlanRooms(ctx, w.here, table, o)
	case "hosts":
		o := intake.RoomsBy(w.ref)
		o.Answers = a
		p, err = intake.PlanRoomsAndHosts(ctx, w.here, table, o)
	case "stays":
		p, err = intake.PlanStays(ctx, w.here, table, nil, a, "")
	case "arrivals":
		o := intake.ArrivalsBy(w.ref)
		o.Answers = a
		p, err = intake.PlanArrivals(ctx, w.here, table, o)
	default:
		p, err = intake.PlanDirectory(ctx, w.here, table, nil, a)
	}
	if err == nil && slices.Contains(p.Asks, intake.AskSupply) && !w.givesNoType {
		defer func(was map[string]string) { w.all = was }(w.all)
		w.all = withHomes(w.all)
		return w.plan(what, file, text)
	}
	return []*intake.Plan{p}, func() error { _, err := p.Apply(ctx, w.here, nil); return err }, err
}

// bring imports a list, and returns all that its preview says.
func (w *trust) bring(what, file, text string) (said string) {
	w.t.Helper()
	plans, apply, err := w.plan(what, file, text)
	if err != nil {
		return core.Sentence(err)
	}
	for _, p := range plans {
		if p != nil {
			said += fmt.Sprintln(p.Changes, p.Refusals(), p.Notes())
		}
	}
	expect.NoError(w.t, apply())
	return said
}

// bringAsBefore imports a list as earlier versions did, without the statement that marks an import.
func (w *trust) bringAsBefore(what, text string) {
	for part := range 3 {
		plans, _, err := w.plan(what, "old.csv", text)
		expect.NoError(w.t, err)
		if part < len(plans) && plans[part] != nil {
			w.do(command.Batch{Commands: plans[part].Commands})
		}
	}
}

func (w *trust) undo() {
	last, _, err := intake.LastImport(w.t.Context(), w.here)
	expect.NoError(w.t, err)
	expect.Len(w.t, must(last.Undo(w.t.Context(), w.here, nil))(w).Stays, 0)
}

func (w *trust) member(name string) (id core.ID) {
	for _, row := range must(w.here.Members(w.t.Context()))(w) {
		if row.Name == name {
			id = row.Person.ID
		}
	}
	return id
}

func (w *trust) phone(name string) string {
	return must(w.here.Contact(w.t.Context(), w.member(name)))(w).Phone
}

func (w *trust) rooms() []rooms.RoomRow {
	return must(w.here.Rooms(w.t.Context(), rooms.RoomFilter{}))(w)
}

func (w *trust) offer(name string, kind core.OfferKind) volunteers.OfferRow {
	all := must(w.here.Offers(w.t.Context(), volunteers.OfferFilter{Volunteer: w.member(name), Kind: &kind}))(w)
	expect.Len(w.t, all, 1)
	return all[0]
}

func (w *trust) openOffers() string {
	var all []string
	for _, o := range must(w.here.Offers(w.t.Context(), volunteers.OfferFilter{OpenOnly: true}))(w) {
		all = append(all, o.Volunteer+" "+o.Facts.Kind.String())
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}

func (w *trust) directory() *directory.Directory {
	return must(w.here.Directory(w.t.Context(), "RA2"))(w)
}

const (
	form    = "Your full name,Work email,Mobile,How can you help?\n"
	stamped = "Timestamp," + form
	omar    = "Omar Reed,omar@example.org,"
	hosts   = "Your full name,Work email,Mobile,How can you help?,Address,Postcode,Weekly rent\n"
	hall    = "Room number,Address,Postcode,Weekly rent\n"
)

func TestALaterAnswerReplacesAnEarlierOne(t *testing.T) {
	const both, buddy = omar + "07700 900001,Airport pickup;Buddy", omar + "07700 900002,Buddy"
	for name, tc := range map[string]struct {
		files      []string // name, then text
		phone, has string
	}{
		"in one file":            {[]string{"a", form + both + "\n" + buddy}, "900002", "buddy"},
		"newest first":           {[]string{"a", stamped + "09/03/2027 10:00," + buddy + "\n02/03/2027 10:00," + both}, "900002", "buddy"},
		"American timestamps":    {[]string{"a", stamped + "3/1/2027 10:00:00," + buddy + "\n2/9/2027 10:00:00," + both}, "900002", "buddy"},
		"under a group heading":  {[]string{"a", "Details,,,,Offer\n" + stamped + "09/03/2027 10:00," + buddy + "\n02/03/2027 10:00," + both}, "900002", "buddy"},
		"seconds apart":          {[]string{"a", stamped + "2027/03/09 9:15:40 AM GMT," + buddy + "\n2027/03/09 9:15:03 AM GMT," + both}, "900002", "buddy"},
		"added to the file":      {[]string{"a", form + both, "a", form + both + "\n" + buddy}, "900002", "buddy"},
		"in the next file":       {[]string{"a", form + both, "b", form + buddy}, "900002", "buddy"},
		"the old file again":     {[]string{"a", form + both, "b", form + buddy, "a", form + both}, "900002", "buddy"},
		"an older file later":    {[]string{"b", stamped + "09/03/2027 10:00," + buddy, "a", stamped + "02/03/2027 10:00," + both}, "900002", "buddy"},
		"an old copy, renamed":   {[]string{"a", form + both, "b", form + buddy, "c", form + both}, "900002", "buddy"},
		"ticked again":           {[]string{"a", stamped + "02/03/2027 10:00," + both, "b", stamped + "09/03/2027 10:00," + buddy, "c", stamped + "16/03/2027 10:00," + both}, "900001", "buddy, Omar Reed pickup"},
		"a row for each offer":   {[]string{"a", "Name,Email,Mobile,Type of help\n" + omar + "07700 900002,Pickup\n" + buddy}, "900002", "buddy, Omar Reed pickup"},
		"a form for other help":  {[]string{"a", form + buddy, "b", "Name,Email,Mobile,What help can you offer?\n" + omar + ",Mentor"}, "900002", "buddy, Omar Reed mentor"},
		"an answer with a fault": {[]string{"a", form + both, "a", form + omar + ",Buddy;Juggling"}, "900001", "buddy, Omar Reed pickup"},
	} {
		t.Run(name, func(t *testing.T) {
			w, said := newTrust(t), ""
			for file := range slices.Chunk(tc.files, 2) {
				said += w.bring("form", file[0], file[1])
				w.swap()
			}
			expect.Equal(t, w.phone("Omar Reed"), "07700 "+tc.phone, said)
			expect.Equal(t, w.openOffers(), "Omar Reed "+tc.has, said)
		})
	}
}

func TestUntickedHelpKeepsItsMatches(t *testing.T) {
	w := newTrust(t)
	w.bring("form", "a", form+omar+",Buddy;Mentor")
	w.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Volunteer: w.member("Omar Reed"), Capacity: 1}})
	guest := w.do(arrivals.RecordArrival{Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(w.now.AddDate(0, 0, 9))}}).Began[0]
	offer := w.offer("Omar Reed", core.OfferBuddy).Offer
	w.do(volunteers.AnswerPairing{Pairing: w.do(volunteers.AskVolunteer{Offer: offer, Arrival: guest}).Began[0], Accept: true})

	expect.Contains(t, w.bring("form", "a", form+omar+",Mentor"), "Omar Reed no longer offers “Buddy”, but still has 1 match")
	expect.Equal(t, w.openOffers(), "Omar Reed mentor, Omar Reed tour")
	expect.Equal(t, must(w.here.OfferDetail(t.Context(), offer))(w).Pairings[0].State, core.PairingAccepted)
	w.undo()
	expect.Equal(t, w.offer("Omar Reed", core.OfferBuddy).State, core.OfferFull)
}

func TestAnOfferThatWasClosedOrReopenedInSettleStaysSo(t *testing.T) {
	w, list := newTrust(t), stamped+"02/03/2027 10:00,"+omar+",Buddy;Mentor"
	w.bring("form", "a", list)
	w.do(volunteers.MoveOffer{Offer: w.offer("Omar Reed", core.OfferBuddy).Offer, To: core.OfferClosed})
	expect.Contains(t, w.bring("form", "a", list), "so it stays closed")
	expect.Equal(t, w.openOffers(), "Omar Reed mentor")

	w.now, list = w.now.AddDate(0, 0, 7), list+"\n25/03/2027 10:00,"+omar+",Buddy"
	w.bring("form", "a", list)
	expect.Equal(t, w.openOffers(), "Omar Reed buddy")
	w.do(volunteers.MoveOffer{Offer: w.offer("Omar Reed", core.OfferMentor).Offer, To: core.OfferOpen})
	w.bring("form", "a", list)
	expect.Equal(t, w.openOffers(), "Omar Reed buddy, Omar Reed mentor")
}

func TestImportsByEarlierVersionsAreNotUndone(t *testing.T) {
	w := newTrust(t)
	w.bringAsBefore("form", form+omar+"07700 900001,Buddy;Mentor")
	w.do(amend.SetContact{Person: w.member("Omar Reed"), Phone: new("07700 900999")})
	said := w.bring("form", "old.csv", form+omar+"07700 900001,Buddy")
	expect.Contains(t, said, "Settle has kept the current phone number for “Omar Reed”")
	expect.Contains(t, said, "Settle cannot tell what this list said before")
	expect.Contains(t, said, "Omar Reed has not selected “Mentor”")
	expect.Equal(t, w.phone("Omar Reed"), "07700 900999")
	expect.Equal(t, w.openOffers(), "Omar Reed buddy, Omar Reed mentor")
	w.bring("form", "old.csv", form+omar+"07700 900002,Buddy")
	expect.Equal(t, w.phone("Omar Reed"), "07700 900002")
}

func TestAnImportThatWasUndoneCanBeRepeated(t *testing.T) {
	w, second := newTrust(t), stamped+"09/03/2027 10:00,"+omar+"07700 900002,Buddy"
	w.bring("form", "a", stamped+"02/03/2027 10:00,"+omar+"07700 900001,Buddy;Mentor")
	w.bring("form", "a", second)
	w.undo()
	expect.Equal(t, w.phone("Omar Reed")+" "+w.openOffers(), "07700 900001 Omar Reed buddy, Omar Reed mentor")
	w.swap()
	w.bring("form", "a", second)
	expect.Equal(t, w.phone("Omar Reed")+" "+w.openOffers(), "07700 900002 Omar Reed buddy")
}

func TestDoubtAboutWhoIsWhoIsShown(t *testing.T) {
	const room, emrys = ",A spare room,21 Sample Street,GU2 9XX,90", "Emrys Twice,emrys@example.org,07700 900104"
	const recruits = "Name,Email,Arrival date\nMina Rao,mina@example.org,14/05/2027\n"
	for name, tc := range map[string]struct {
		what, first, second, says string
		rooms                     int
	}{
		"a couple":       {"form", "", form + "Ravi Sample,s@example.org,,Buddy\nMeena Sample,s@example.org,,Mentor", "Line 3: The email address for Meena Sample is also listed for Ravi Sample, on line 2", 0},
		"a couple later": {"form", form + "Paul Day,d@example.org,,Buddy", form + "Paula Day,d@example.org,,Mentor", "Line 2: This email address belongs to Paul Day. Enter a different email address for Paula Day", 0},
		"a new surname":  {"form", form + "Ann Lee,a@example.org,,Buddy", form + "Ann Moss,a@example.org,,Buddy", "Line 2: Ann Moss has the same email address as Ann Lee", 0},
		"two addresses":  {"form", "", hosts + emrys + room + "\nEmrys Twice,home@example.net,07700 900104" + room, "Line 3: Emrys Twice may be the same person as Emrys Twice, on line 2", 2},
		"in two files":   {"form", form + emrys + ",Buddy", form + "Em Twice,home@example.net,+44 7700 900104,Buddy", "Line 2: Em Twice may be the same person as Emrys Twice, who is already in Settle", 0},
		"moved house":    {"form", hosts + emrys + room, hosts + emrys + ",A spare room,9 Example Close,GU1 3XX,90", "Line 2: Emrys Twice also has a room in GU2", 2},
		"no room now":    {"form", hosts + emrys + room, hosts + emrys + room + "\n" + emrys + ",Buddy,,,", "Line 3: Emrys Twice has not offered a room in this answer", 1},
		"no room at all": {"form", "", hosts + emrys + room + "\n" + emrys + ",Buddy,,,", "replaced by a later answer from the same person", 0},
		"another hall":   {"rooms", hall + "1,Larch House,GU2 7XX,90\n2,Larch House,GU2 7XX,90", hall + "2,Rowan House,GU2 7XX,80\n3,Rowan House,GU2 7XX,80", "Line 2: “Room 2, GU2” is already in Settle with the address “Larch House, GU2 7XX”", 2},
		"one correction": {"rooms", hall + "1,Larch House,GU2 7XX,90\n2,Larch House,GU2 7XX,90", hall + "1,Larch House,GU2 7XX,90\n2,Larch Annexe,GU2 7XX,90", "Line 3: Settle cannot tell whether “Larch Annexe, GU2 7XX” is the same home", 2},
		"one move":       {"rooms", hall + "1,Larch House,GU2 7XX,90\n2,Larch House,GU2 7XX,90", hall + "1,Larch House,GU2 7XX,90\n2,Larch Annexe,GU2 9AB,90", "Settle has assumed it is the same room", 2},
		"listed twice":   {"arrivals", "", recruits + "Mina Rao,mina@example.org,15/05/2027", "Line 3: Mina Rao is also on line 2", 0},
	} {
		t.Run(name, func(t *testing.T) {
			w := newTrust(t)
			if tc.first != "" {
				w.bring(tc.what, "a", tc.first)
			}
			expect.Contains(t, w.bring(tc.what, "b", tc.second), tc.says)
			expect.Len(t, w.rooms(), tc.rooms)
		})
	}
}

func TestAFormAppliedTwiceAddsNothingTwice(t *testing.T) {
	const text = hosts + "Emrys Twice,emrys@example.org,07700 900104,A spare room;Buddy,21 Sample Street,GU2 9XX,90\n"
	w := newTrust(t)
	for range 2 {
		table, answers := must(intake.ReadList("a.csv", []byte(text), "", nil))(w), intake.Answers{Org: "RA2", Today: w.now, Reference: w.ref}
		signUps := must(intake.PlanSignUps(t.Context(), w.here, table, nil, answers))(w)
		must(signUps.Apply(t.Context(), w.here, nil))(w)
	}
	expect.Len(t, w.rooms(), 1)
	expect.Equal(t, w.openOffers(), "Emrys Twice buddy")
}

func TestAHostsLaterAnswerReplacesTheirOldHome(t *testing.T) {
	const hal = "Hal Mover,hal@example.org,07700 900108,A spare room;Buddy,"
	w := newTrust(t)
	said := w.bring("form", "a", hosts+hal+"1 Old Road,GU1 3XX,80\n"+hal+"9 New Close,GU4 8XX,85")
	expect.Contains(t, said, "To offer a second room, give each room its own title")
	expect.Lacks(t, said, "also has a room")
	expect.Len(t, w.rooms(), 1)
	expect.Equal(t, w.rooms()[0].Outcode, "GU4")
	expect.Contains(t, w.bring("form", "a", hosts+hal+"9 New Close,GU4 8XX,86"), "Hal Mover, Room")
}

func TestEitherAddressFindsAMergedMember(t *testing.T) {
	const first, second = "Robert Twice,work@example.org,07700 900001,Buddy", "Bob Twice,home@example.net,07700 900002,Buddy"
	w := newTrust(t)
	w.bring("form", "a", form+first+"\n"+second)
	w.do(merge.Merge{Keep: w.member("Robert Twice"), Duplicate: w.member("Bob Twice")})
	for _, rows := range []string{first, second, first + "\n" + second} {
		plans, _, err := w.plan("form", "a", form+rows)
		expect.NoError(t, err)
		expect.Equal(t, plans[0].Result(), intake.Result{Unchanged: 1}, rows)
		expect.Equal(t, plans[2].Result(), intake.Result{Unchanged: 1}, rows)
	}
	w.bring("form", "a", form+strings.Replace(second, "900002", "900003", 1))
	expect.Equal(t, w.phone("Robert Twice"), "07700 900003")
}

func TestARecruitsLaterAnswerReplacesTheEarlierOne(t *testing.T) {
	w := newTrust(t)
	w.bring("arrivals", "a", "Timestamp,Name,Email,Arrival date\n18/03/2027 10:00,Mina Rao,mina@example.org,15/05/2027\n"+
		"14/03/2027 10:00,Mina Rao,mina@example.org,14/05/2027")
	all := must(w.here.KnownArrivals(t.Context()))(w)
	expect.Len(t, all, 1)
	expect.Equal(t, all[0].At.Date().String(), "2027-05-15")
}

func TestARoomThatWasChangedInSettleIsStillRecognised(t *testing.T) {
	w := newTrust(t)
	list := "Host,Email,Title,Address,Postcode,Weekly rent,Wifi\nNora Field,nora@example.org,Loft,4 Invented Road,GU2 7XX,90,yes"
	w.bring("form", "a", list)
	was := must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w)
	facts := was.Facts
	facts.Features, facts.Guests, facts.MaxNights = 0, 2, 60
	w.do(rooms.ChangeRoom{Room: was.ID, Facts: facts, Words: &rooms.RoomWords{Title: "Attic", Description: "Sunny"}})
	expect.Contains(t, w.bring("form", "a", strings.Replace(list, ",90,", ",95,", 1)), "kept the current features and title for “Attic”")
	expect.Len(t, w.rooms(), 1)
	is := must(w.here.RoomDetail(t.Context(), was.ID))(w)
	expect.Equal(t, is.Facts, facts)
	expect.Equal(t, fmt.Sprint(is.Title, " ", is.Description, " ", is.Week), "Attic Sunny £95.00")
}

func TestAListOnlyReplacesItsOwnHouseRules(t *testing.T) {
	w := newTrust(t)
	bring := func(rules string) rooms.RoomDetail {
		w.bring("rooms", "a", "Ref,Title,Postcode,Weekly rent,House rules\nR1,Loft,GU2,90,"+rules)
		return must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w)
	}
	bring("No parties")
	room := bring("No smoking")
	expect.Equal(t, room.Rules, "No smoking")
	typed := rooms.ChangeRoom{Room: room.ID, Facts: room.Facts, Words: &rooms.RoomWords{Title: "Loft", HouseRules: "No nuts"}}
	w.do(typed)
	expect.Equal(t, bring("Shoes off").Rules, "No nuts\nShoes off")
	w.do(typed)
	expect.Equal(t, bring("Shoes off").Rules, "No nuts")
}

func TestAJourneyThatWasChangedInSettleIsKept(t *testing.T) {
	w, list := newTrust(t), "Name,Arrival date,First working day,Line manager\nMina Rao,14/05/2027,20/05/2027,Sam Hill"
	w.bring("arrivals", "a", list)
	id := must(w.here.KnownArrivals(t.Context()))(w)[0].Arrival
	w.do(arrivals.TickStep{Arrival: id, Step: core.DayStart, State: core.StepPlanned, On: core.NewDate(2027, time.May, 27)})
	w.do(arrivals.NameTeam{Arrival: id, Role: core.TeamManager, Name: "Jo Dale"})
	plans, _, err := w.plan("arrivals", "a", list)
	expect.NoError(t, err)
	expect.Equal(t, plans[0].Result(), intake.Result{Unchanged: 1})
	expect.Contains(t, fmt.Sprint(plans[0].Notes()), "kept the current first working day and team for “Mina Rao”")
}

func TestADirectoryEntryThatWasRenamedOrRemovedDoesNotComeBack(t *testing.T) {
	w, list := newTrust(t), "Name,Category,Phone\nTanyard Lettings,landlord,01632 960552\nCricket club,community,01632 960553"
	w.bring("directory", "a", list)
	for _, it := range w.directory().Own() {
		it.Name, it.Removed = strings.Replace(it.Name, "Lettings", "Homes", 1), it.Name == "Cricket club"
		w.do(w.directory().Save(it))
	}
	expect.Contains(t, w.bring("directory", "a", list), "an entry that has been removed")
	own := w.directory().Own()
	expect.Len(t, own, 1)
	expect.Equal(t, own[0].Name, "Tanyard Homes")
}

func TestSeatsAreForPickupsAndMaximumPeopleForOtherHelp(t *testing.T) {
	for headings, cells := range map[string]string{
		"Seats,Maximum people": "4,2", "Maximum people,Seats": "2,4", "Passenger seats,How many people?": "4,2",
	} {
		w := newTrust(t)
		w.bring("form", "a", "Your full name,Work email,How can you help?,Airports,"+headings+
			"\nNora Field,nora@example.org,Airport pickup;Buddy,Heathrow,"+cells)
		expect.Equal(t, w.offer("Nora Field", core.OfferPickup).Facts.Capacity, 4, headings)
		expect.Equal(t, w.offer("Nora Field", core.OfferBuddy).Facts.Capacity, 2, headings)
	}
}

func TestOnlyARowWithItsIDReplacesAnEntrysTypedDescription(t *testing.T) {
	w, list := newTrust(t), "Name,Category,Description,ID\nTanyard Lettings,landlord,"
	w.bring("directory", "a", list+"Flats,")
	it := only(w, w.directory().Own())
	it.Description = "No guarantor needed"
	w.do(w.directory().Save(it))
	for _, c := range [][2]string{
		{strings.Repeat("x", 990) + ",", "No guarantor needed"}, // both would not fit
		{"Houses,", "No guarantor needed\nHouses"},
		{"Studios," + it.ID.String(), "Studios"},
	} {
		w.bring("directory", "a", list+c[0])
		expect.Equal(t, only(w, w.directory().Own()).Description, c[1])
	}
}

func nurseWith(name, heading, cell string) string {
	return "Ref,First name,Surname,Profession,Arrival date,Airport,Email," + heading +
		"\nIR-702," + name + ",Nurse,2027-04-20T10:00,LHR,nurse@example.org," + cell
}

func (w *trust) onlyNurse() amend.KnownArrival {
	w.t.Helper()
	all := must(w.here.KnownArrivals(w.t.Context()))(w)
	expect.Len(w.t, all, 1)
	return all[0]
}

func TestAListOnlyAddsToANote(t *testing.T) {
	w := newTrust(t)
	w.bring("arrivals", "form.csv", nurseWith("Bea,Cruz", "Comments", "Severe peanut allergy"))
	agency := nurseWith("Bea,Cruz", "Notes", "Visa granted")
	w.bring("arrivals", "agency.csv", agency)
	expect.Equal(t, w.onlyNurse().Personal.Note, "Severe peanut allergy\nVisa granted")
	expect.Equal(t, w.preview("arrivals", agency).Unchanged, 1)

	full := strings.Repeat("a", core.MaxProse)
	w.do(arrivals.EditPersonal{Arrival: w.onlyNurse().Arrival, Edit: func(p *core.Personal) { p.Note = full }})
	expect.Contains(t, w.bring("arrivals", "agency.csv", agency), "kept the current note")
	expect.Contains(t, w.bring("arrivals", "agency.csv", nurseWith("Bea,Cruz", "Flight,Notes", "BA74,Tall")), "would be too long")
	expect.Equal(t, w.onlyNurse().Personal.Note, full)
	expect.Equal(t, w.onlyNurse().Personal.Flight, "BA74")
}

func TestAListOnlyRemovesItsOwnNeeds(t *testing.T) {
	w := newTrust(t)
	w.bring("arrivals", "form.csv", nurseWith("Bea,Cruz", "Allergies", "cats"))
	for _, need := range []string{"parking", "step free"} {
		expect.Contains(t, w.bring("arrivals", "agency.csv", nurseWith("Bea,Cruz", "Needs", need)), "kept these needs")
		expect.Len(t, must(w.here.ArrivalDetail(t.Context(), w.onlyNurse().Arrival))(w).Needs.Names(), 2)
	}
}

func TestAnOldListKeepsACorrectedName(t *testing.T) {
	w, list := newTrust(t), nurseWith("Bea,Curz", "Flight", "BA74")
	w.bring("arrivals", "a.csv", list)
	w.do(arrivals.EditPersonal{Arrival: w.onlyNurse().Arrival, Edit: func(p *core.Personal) { p.Given, p.Family = "Beatriz", "Cruz" }})
	expect.Contains(t, w.bring("arrivals", "a.csv", list), "kept the current name")
	expect.Equal(t, w.onlyNurse().Personal.Family, "Cruz")
}

// editableCell is a cell of a list whose value can also be read and changed in Settle.
type editableCell struct {
	heading string
	value   func(n int) string // different for each n below 90
	read    func(*trust) string
	edit    func(w *trust, value string)
}

// editableList has one row, whose other cells never change.
type editableList struct {
	what, headings, row string
	cells               []editableCell
}

// TestImportingAgainChangesOnlyWhatChangedInTheList has two leads take turns to edit records in Settle, edit the lists and
// import them. Each value must be the one that was changed last, in either place.
// A typed description is only added to.
func TestImportingAgainChangesOnlyWhatChangedInTheList(t *testing.T) {
	for seed := range expect.Rounds(uint64(40)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w, r := newTrust(t), rand.New(rand.NewPCG(seed, 45))
			w.all = map[string]string{intake.AskGoBack: "yes"} // no list here is an old copy
			for _, list := range []editableList{editableForm(), editableRooms(), editableArrivals(), editableDirectory()} {
				list.play(w, r)
			}
		})
	}
}

func (l editableList) play(w *trust, r *rand.Rand) {
	listed, want := make([][]string, len(l.cells)), make([]string, len(l.cells)) // every value that the list has had
	n, renamed, story := 0, r.IntN(2), ""
	typed := make([]string, len(l.cells))
	for round := range 8 {
		headings, row := l.headings, l.row
		for i, c := range l.cells {
			if n++; round > 0 && r.IntN(3) == 0 {
				want[i] = c.value(40 + n)
				c.edit(w, want[i])
				typed[i] = want[i]
				story += "In Settle: " + want[i] + "\n"
			}
			if round == 0 || r.IntN(3) == 0 {
				next := c.value(n)
				if round > 0 && r.IntN(3) == 0 {
					next = oneOf(r, listed[i]...)
				}
				if round == 0 || next != listed[i][len(listed[i])-1] {
					listed[i], want[i] = append(listed[i], next), next
				}
			}
			headings, row = headings+","+c.heading, row+","+listed[i][len(listed[i])-1]
		}
		if r.IntN(2) == 0 {
			w.swap()
		}
		story += row + "\n" + w.bring(l.what, fmt.Sprint(l.what, round*renamed, ".csv"), headings+"\n"+row)
		for i, c := range l.cells {
			if c.heading != "Description" || typed[i] == "" {
				expect.Equal(w.t, c.read(w), want[i], c.heading, story)
				continue
			}
			expect.Contains(w.t, c.read(w), typed[i], story)
			if earlier := listed[i][:len(listed[i])-1]; !slices.Contains(earlier, want[i]) { // a deleted line does not come back
				expect.Contains(w.t, c.read(w), want[i], story)
			}
		}
	}
}

func only[T any](w *trust, all []T) T {
	w.t.Helper()
	expect.Len(w.t, all, 1)
	return all[0]
}

// inOwnStreet returns an address that is clearly not a correction of any other.
func inOwnStreet(n int) string {
	return fmt.Sprintf("%d El%[2]c%[2]c%[3]c%[3]c Road", n, 'a'+n/26, 'a'+n%26)
}

func numbered(format string) func(int) string {
	return func(n int) string { return fmt.Sprintf(format, n) }
}

func editableForm() editableList {
	offer := func(w *trust) volunteers.OfferRow { return w.offer("Omar Reed", core.OfferBuddy) }
	return editableList{"form", "Your full name,Work email,How can you help?", omar + "Buddy", []editableCell{
		{"Mobile", numbered("07700 9000%02d"), func(w *trust) string { return w.phone("Omar Reed") }, func(w *trust, v string) {
			w.do(amend.SetContact{Person: w.member("Omar Reed"), Phone: &v})
		}},
		{"Description", numbered("Ward %d"), func(w *trust) string { return offer(w).Note }, func(w *trust, v string) {
			w.do(volunteers.ChangeOffer{Offer: offer(w).Offer, Facts: offer(w).Facts, Note: &v})
		}},
	}}
}

func editableRooms() editableList {
	room := func(w *trust) rooms.RoomDetail {
		return must(w.here.RoomDetail(w.t.Context(), only(w, w.rooms()).Room))(w)
	}
	address := func(w *trust) (opened map[core.Field]string) {
		home := room(w).Facts.Home
		expect.NoError(w.t, w.here.WithView(w.t.Context(), func(v command.View) (err error) {
			opened, err = v.Opened(must(v.Home(home))(w).Last)
			return err
		}))
		return opened
	}
	return editableList{"rooms", "Reference,Postcode", "H1,GU2", []editableCell{
		{"Weekly rent", numbered("£90.%02d"), func(w *trust) string { return room(w).Week.String() }, func(w *trust, v string) {
			w.do(rooms.PriceRoom{Room: room(w).ID, Week: 9000 + core.Pence(must(strconv.Atoi(strings.TrimPrefix(v, "£90.")))(w))})
		}},
		{"Address", inOwnStreet, func(w *trust) string { return address(w)[core.FieldAddress] }, func(w *trust, v string) {
			w.do(rooms.GiveAddress{Home: room(w).Facts.Home, Address: v})
		}},
		{"Description", numbered("Sunny for %d days"), func(w *trust) string { return room(w).Description }, func(w *trust, v string) {
			w.do(rooms.ChangeRoom{Room: room(w).ID, Facts: room(w).Facts, Words: &rooms.RoomWords{Title: room(w).Title, Description: v}})
		}},
	}}
}

func editableArrivals() editableList {
	seen := func(w *trust) (core.ID, *arrivals.ArrivalSeen) {
		id := only(w, must(w.here.KnownArrivals(w.t.Context()))(w)).Arrival
		detail := must(w.here.ArrivalDetail(w.t.Context(), id))(w)
		return id, detail.Seen()
	}
	cell := func(heading string, value func(int) string, get func(*arrivals.ArrivalSeen) string, set func(*trust, *arrivals.ArrivalSeen, string)) editableCell {
		return editableCell{heading, value, func(w *trust) string { _, a := seen(w); return get(a) }, func(w *trust, v string) {
			id, a := seen(w)
			set(w, a, v)
			w.do(arrivals.ChangeArrival{Arrival: id, Facts: a.Facts, Personal: &a.Personal})
		}}
	}
	day := func(n int) string { return (core.NewDate(2027, 5, 1) + core.Date(n)).String() }
	return editableList{"arrivals", "Candidate ID,Name", "C7,Mina Rao", []editableCell{
		cell("Mobile", numbered("07700 9000%02d"), func(a *arrivals.ArrivalSeen) string { return a.Personal.Phone },
			func(_ *trust, a *arrivals.ArrivalSeen, v string) { a.Personal.Phone = v }),
		cell("Nights", numbered("%d"), func(a *arrivals.ArrivalSeen) string { return strconv.Itoa(a.Facts.Nights) },
			func(w *trust, a *arrivals.ArrivalSeen, v string) { a.Facts.Nights = must(strconv.Atoi(v))(w) }),
		cell("Arrival date", day, func(a *arrivals.ArrivalSeen) string { return a.Facts.At.Date().String() },
			func(w *trust, a *arrivals.ArrivalSeen, v string) {
				a.Facts.At = core.InstantOf(must(core.ParseDate(v))(w).Time()) + 6*60*60
			}),
	}}
}

func editableDirectory() editableList {
	cell := func(heading, format string, field func(*directory.Item) *string) editableCell {
		return editableCell{
			heading, numbered(format), func(w *trust) string { return *field(new(only(w, w.directory().Own()))) },
			func(w *trust, v string) {
				it := only(w, w.directory().Own())
				*field(&it) = v
				w.do(w.directory().Save(it))
			},
		}
	}
	return editableList{"directory", "Name,Category", "Tanyard Lettings,landlord", []editableCell{
		cell("Phone", "01632 9600%02d", func(it *directory.Item) *string { return &it.Phone }),
		cell("Description", "Has %d flats", func(it *directory.Item) *string { return &it.Description }),
	}}
}
