package sqlite_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func notesOn(t *testing.T, s *sqlite.Store, person core.ID) []diary.Note {
	return storetest.Must(safety.ReadAll(t.Context(), s, func(v command.View) ([]diary.Note, error) { return diary.About(v, person) }))
}

func diaryReminders(k *storetest.KeptAway, s *sqlite.Store) []diary.Note {
	return storetest.Must(safety.ReadAll(k.T.Context(), s, diary.Due))
}

func wantErrorCode(k *storetest.KeptAway, s *sqlite.Store, c command.Command, code core.Code) {
	k.T.Helper()
	_, err := s.Do(k.T.Context(), c)
	expect.Equal(k.T, core.CodeOf(err), code, err)
}

func TestDiaryRemindsTheOwnerUntilSheCannotRead(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	note := k.Do(k.Lead, diary.Add{About: k.Guest, Text: "Do not book yet", Owner: k.Person(k.Hana)})
	expect.Len(t, diaryReminders(k, k.Hana), 1)
	expect.Len(t, diaryReminders(k, k.Lead), 0)
	wantErrorCode(k, k.Hana, diary.Erase{Note: note}, core.NotAllowed)

	k.Do(k.Lead, diary.Add{About: k.Guest, Text: "She phoned"})
	request := bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates}
	cohort := command.Batch{Commands: []command.Command{bookings.CallHosts{Arrivals: request.Arrivals}}}
	warnings := func(c command.Command) string {
		return strings.Join(caution.Load(t.Context(), k.Lead, c).WithNames(), " ")
	}
	expect.Contains(t, warnings(request), "Do not book yet")
	expect.Contains(t, warnings(cohort), "Do not book yet")

	room := storetest.AddRoom(t, k.Hana, k.Clock, 0)
	k.Share()
	booking := k.Do(k.Lead, bookings.RequestBooking{Room: room, Arrivals: request.Arrivals, Dates: k.Dates})
	k.Do(k.Hana, bookings.AcceptBooking{Booking: booking})
	expect.Contains(t, warnings(bookings.ConfirmBooking{Booking: booking}), "Do not book yet")
	expect.Len(t, notesOn(t, k.Hana, k.Guest), 0, "she has the key, but is now the host")
	expect.Len(t, diaryReminders(k, k.Lead), 1)
	wantErrorCode(k, k.Hana, diary.MarkDone{Note: note}, core.NotFound)
	wantErrorCode(k, k.Lead, diary.HandOver{Note: note, Owner: k.Person(k.Hana)}, core.Refused)
	k.Do(k.Coordinator, diary.MarkDone{Note: note})
	expect.Len(t, diaryReminders(k, k.Lead), 0)
	expect.Lacks(t, warnings(cohort), "Do not book yet")
}

func TestDiaryReachesLaterLeadsUnlessSelfAppointed(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleRegistrar)
	k.Do(k.Lead, diary.Add{About: k.Guest, Text: "Earlier"})
	k.Do(k.Hana, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RXX", Roles: core.RoleRegistrar | core.RoleLead})
	k.Do(k.Lead, diary.Add{About: k.Guest, Text: "Later"})
	expect.Len(t, notesOn(t, k.Hana, k.Guest), 1)
	expect.Len(t, notesOn(t, k.Join("Lars Later", core.RoleLead), k.Guest), 2)
}

func TestDiaryIsKeptFromAHouseholdAndUntilAStopEnds(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	nora := k.Person(k.NewHost)
	k.NameHana(core.TeamLead)
	k.StopHana()
	k.Do(k.Lead, diary.Add{About: nora, Text: "Ada may move here"})
	expect.Len(t, notesOn(t, k.Hana, nora), 0)
	k.Do(k.Lead, diary.Add{About: diary.Nobody, Text: "Take Ada her trombone"})
	k.WantNone("the keys of a stopped lead", openedByKeys(k, k.Hana), "trombone")
	k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "Resolved"})
	expect.Len(t, notesOn(t, k.Hana, nora), 1)

	k.Book(k.NewHost, k.NewRoom)
	k.RecordGuest(k.Lead)
	k.Book(k.Hana, storetest.AddRoomAt(t, k.Hana, k.Clock, 1, storetest.ChangedAddress))
	k.Do(k.Lead, diary.Add{About: nora, Text: "Saxophone"})
	k.WantNone("the keys of her housemate", openedByKeys(k, k.Hana), "Saxophone")
	expect.Len(t, notesOn(t, k.Hana, nora), 0)
}

func TestDiaryFollowsAMergeAndExpires(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	hana := k.Person(k.Hana)
	k.Do(k.Coordinator, amend.SetRetention{Org: "RXX", Days: core.MinRetention})
	twin := core.PersonOf(storetest.Do(t, k.Coordinator, members.InvitePerson{Name: "H Host", Org: "RXX", Roles: core.RoleHost}).Refs[0])
	note := k.Do(k.Coordinator, diary.Add{About: twin, Text: "Phoned about rent"})
	k.Do(k.Coordinator, merge.Merge{Keep: hana, Duplicate: twin})
	expect.Len(t, notesOn(t, k.Hana, twin), 0)

	until := notesOn(t, k.Lead, hana)[0].KeptUntil
	expect.Equal(t, (until + 1).Time().Day(), 1)
	expect.AtLeast(t, until, core.DateOf(k.Clock.Time)+core.MinRetention)
	wantErrorCode(k, k.Lead, diary.PutOff{Note: note, Due: until}, core.Refused)
	k.Clock.Time = (until + 2).Time()
	k.RecordGuest(k.Lead)
	expect.Equal(t, len(storetest.Must(sqlite.StoredNotes(t.Context(), k.Lead))), 0)
}

func TestDiarySurvivesACopiedFolder(t *testing.T) {
	t.Parallel()
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	lead := storetest.Invite(t, founder, c, dir, "Lea Lead", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, lead)
	one, two, shared := twins(t, lead, dir, c)
	for _, s := range []*sqlite.Store{one, two} {
		note := storetest.Do(t, s, diary.Add{About: storetest.AddArrival(t, s, c, "RA2"), Text: "Saxophone"}).Began[0]
		storetest.Do(t, s, diary.MarkDone{Note: note})
	}
	everywhere(t, one, two, shared, founder)
	for _, s := range []*sqlite.Store{one, two} {
		expect.Equal(t, reissued(t, s).Left, 0)
		storetest.Exchange(t, founder, s)
	}
	all := storetest.Must(safety.ReadAll(t.Context(), founder, func(v command.View) ([]diary.Note, error) { return diary.Search(v, "saxo", 0) }))
	expect.Len(t, all, 2)
	expect.Len(t, diary.Open(all), 0)
}

func TestDiaryRemindsOthersWhenTheOwnerIsAway(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Do(k.Lead, diary.Add{About: diary.Nobody, Text: "Order SIM cards"})
	expect.Len(t, diaryReminders(k, k.Lead), 1)
	k.Clock.Time = k.Clock.Time.AddDate(0, 0, 2)
	expect.Len(t, diaryReminders(k, k.Coordinator), 0)
	k.Clock.Time = k.Clock.Time.AddDate(0, 0, 1)
	expect.Len(t, diaryReminders(k, k.Coordinator), 1)
	k.WantNone("a host's keys", openedByKeys(k, k.Hana), "SIM cards")
	wantErrorCode(k, k.Lead, diary.Add{Text: "The person is missing"}, core.NotFound)
}

func TestDiaryShowsAHostsNoteBeforeARequest(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	request := bookings.RequestBooking{Room: storetest.AddRoom(t, k.Hana, k.Clock, 0), Arrivals: []core.ID{k.Guest}, Dates: k.Dates}
	inReserve := bookings.CallHosts{Arrivals: request.Arrivals, Rooms: []core.ID{k.NewRoom, request.Room}}
	cancelled := k.Book(k.Hana, request.Room)
	k.Do(k.Lead, bookings.CancelBooking{Booking: cancelled, Side: core.SideGuest, Reason: core.ReasonOther})
	warnings := func(s *sqlite.Store, c command.Command) string {
		return strings.Join(caution.Load(t.Context(), s, c).WithNames(), " ")
	}
	note := k.Do(k.Lead, diary.Add{About: k.Person(k.Hana), Text: "Send nobody yet"})
	for _, c := range []command.Command{request, inReserve, bookings.CorrectBooking{Booking: cancelled, Reinstate: true}} {
		expect.Contains(t, warnings(k.Lead, c), "Send nobody yet")
		expect.Lacks(t, warnings(k.Hana, c), "Send nobody yet")
	}
	k.Do(k.Lead, diary.MarkDone{Note: note})
	expect.Lacks(t, warnings(k.Lead, request), "Send nobody yet")
}

func TestAColleaguesNoteIsShownBeforeAskingOrAccepting(t *testing.T) {
	p := storetest.NewPlan(t)
	const note = "Away, and the car is off the road"
	p.Do(p.Founder, diary.Add{About: storetest.PersonAt(t, p.Host), Text: note})
	reads := func(s *sqlite.Store, c command.Command) bool {
		return strings.Contains(strings.Join(caution.Load(t.Context(), s, c).Sentences(caution.Read), " "), note)
	}
	later := bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.To + 7, To: p.Dates.To + 35}}
	accept := bookings.AcceptBooking{Booking: p.Do(p.Lead, later)}
	inTurn := match.Request{Need: match.Need{Arrival: p.Guest, Kind: core.OfferPickup}, Offers: []core.ID{p.Offer}}
	for _, c := range []command.Command{
		accept, volunteers.AskVolunteer{Arrival: p.Guest, Instead: p.Lift().Pairing}, match.AskInTurn{Requests: []match.Request{inTurn}},
	} {
		expect.Equal(t, reads(p.Founder, c), true, c)
		expect.Equal(t, reads(p.Host, c), false, c)
	}
}

var diaryHistories = flag.Uint64("diaries", 0, "how many histories TestDiaryHistories plays")

// noteWorld is a plain model of who is excluded from notes. Notes, renames and erasures are written offline. A booking,
// stop or new role is shared at once, because no computer can apply one that it has not received.
type noteWorld struct {
	*storetest.KeptAway
	random   *rand.Rand
	users    map[*sqlite.Store]core.ID
	subjects []core.ID
	lines    map[core.Ref]core.ID // whom each note or change is about
	notes    []core.ID
	names    map[core.ID][]string
	erased   map[core.ID]bool
	hadKey   map[*sqlite.Store]map[core.Ref]bool

	noraLeads, noraHosts, hanaStopped bool
}

// Nobody gets a note's key while excluded, every due note reaches a Home, and erasure leaves no note or name on any disk.
func TestDiaryHistories(t *testing.T) {
	for seed := range cmp.Or(*diaryHistories, expect.Rounds[uint64](10)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			w := newNoteWorld(t, seed)
			events := []func(){
				w.write, w.write, w.write, w.write, w.change, w.change, w.rename, w.meet, w.meet,
				w.stopOrResume, w.changeNorasRole, w.bookNora, w.addLead,
			}
			for step := range 24 {
				oneOfThem(w, events)()
				if step == 14 || step == 20 {
					w.erase()
				}
				w.checkKeys()
			}
			w.Share()
			w.checkKeys()
			w.checkHomes()
			w.checkErased()
		})
	}
}

func newNoteWorld(t *testing.T, seed uint64) *noteWorld {
	w := &noteWorld{
		KeptAway: storetest.NewKeptAway(t, core.RoleLead), random: rand.New(rand.NewPCG(seed, 1)), users: map[*sqlite.Store]core.ID{},
		lines: map[core.Ref]core.ID{}, erased: map[core.ID]bool{}, hadKey: map[*sqlite.Store]map[core.Ref]bool{},
	}
	for _, s := range w.computers() {
		w.users[s] = w.Person(s)
	}
	driver := core.PersonOf(storetest.Do(t, w.Coordinator, members.InvitePerson{Name: "Dev Driver", Org: "RXX", Roles: core.RoleVolunteer}).Refs[0])
	w.NameHana(core.TeamLead)
	w.subjects = []core.ID{w.Guest, w.users[w.NewHost], driver}
	w.names = map[core.ID][]string{w.subjects[1]: {"Nora Field"}, driver: {"Dev Driver"}}
	return w
}

func oneOfThem[T any](w *noteWorld, all []T) T { return all[w.random.IntN(len(all))] }

func (w *noteWorld) computers() []*sqlite.Store {
	return append([]*sqlite.Store{w.Coordinator}, w.Everyone...)
}

func (w *noteWorld) anyone() *sqlite.Store { return oneOfThem(w, w.computers()) }

func (w *noteWorld) excluded(s *sqlite.Store, about core.ID) bool {
	return w.users[s] == about || s == w.Hana && w.hanaStopped || s == w.NewHost && (!w.noraLeads || w.noraHosts && about == w.Guest)
}

// try returns nothing for a command that is refused.
func (w *noteWorld) try(s *sqlite.Store, c command.Command) []core.Ref {
	r, err := s.Do(w.T.Context(), c)
	w.T.Logf("%.6s: %T%+v: %v", w.users[s], c, c, err)
	if !slices.Contains([]core.Code{core.NotAllowed, core.NotFound, core.Refused, core.Changed}, core.CodeOf(err)) {
		expect.NoError(w.T, err)
	}
	return r.Refs
}

func (w *noteWorld) write() {
	add := diary.Add{About: oneOfThem(w, w.subjects), Text: "Saxophone", Due: core.DateOf(w.Clock.Time), Owner: w.users[w.anyone()]}
	for _, ref := range w.try(w.anyone(), add) {
		w.lines[ref] = add.About
		w.notes = append(w.notes, core.SubjectOf(ref))
	}
}

func (w *noteWorld) subjectOf(note core.ID) core.ID {
	for ref, about := range w.lines {
		if core.SubjectOf(ref) == note {
			return about
		}
	}
	return core.ID{}
}

func (w *noteWorld) change() {
	if len(w.notes) == 0 {
		return
	}
	note := oneOfThem(w, w.notes)
	changes := []command.Command{diary.HandOver{Note: note, Owner: w.users[w.anyone()]}, diary.PutOff{Note: note, Due: core.DateOf(w.Clock.Time) + 1}}
	for _, ref := range w.try(w.anyone(), oneOfThem(w, changes)) {
		w.lines[ref] = w.subjectOf(note)
	}
}

func (w *noteWorld) rename() {
	who := oneOfThem(w, w.subjects[1:])
	name := fmt.Sprintf("Renamed %.6s %d", who, len(w.names[who]))
	w.names[who] = append(w.names[who], name)
	w.try(w.anyone(), members.RenameMember{Person: who, Name: name})
}

func (w *noteWorld) meet() { storetest.Carry(w.T, w.anyone(), w.anyone()) }

// together changes who is excluded while everyone is up to date.
func (w *noteWorld) together(s *sqlite.Store, c command.Command) bool {
	w.Share()
	w.checkKeys()
	defer w.Share()
	return len(w.try(s, c)) > 0
}

func (w *noteWorld) stopOrResume() {
	var c command.Command = safety.StopPlacements{Subject: w.users[w.Hana]}
	if w.hanaStopped {
		c = safety.ResumePlacements{Subject: w.users[w.Hana], Note: "Resolved"}
	}
	expect.Equal(w.T, w.together(w.Coordinator, c), true)
	w.hanaStopped = !w.hanaStopped
}

func (w *noteWorld) changeNorasRole() {
	c := members.ChangeRoles{Person: w.users[w.NewHost], Org: "RXX", Roles: core.RoleHost}
	if !w.noraLeads {
		c.Roles |= core.RoleLead
	}
	if w.together(w.Coordinator, c) {
		w.noraLeads = !w.noraLeads
	}
}

func (w *noteWorld) bookNora() {
	if !w.noraHosts && w.together(w.Lead, bookings.RequestBooking{Room: w.NewRoom, Arrivals: []core.ID{w.Guest}, Dates: w.Dates}) {
		w.noraHosts = true
		w.Do(w.NewHost, bookings.AcceptBooking{Booking: storetest.Must(w.Lead.Bookings(w.T.Context(), bookings.BookingFilter{}))[0].Booking})
	}
}

func (w *noteWorld) addLead() {
	if len(w.Everyone) < 4 {
		later := w.Join("Lars Later", core.RoleLead)
		w.users[later] = w.Person(later)
	}
}

func (w *noteWorld) erase() {
	var refs []core.Ref
	who := oneOfThem(w, w.subjects)
	switch who {
	case w.Guest:
		refs = w.try(w.Lead, amend.EraseSubject{Subject: who})
	case w.users[w.NewHost]:
		refs = w.try(w.NewHost, amend.ErasePerson{})
	default:
		refs = w.try(w.Coordinator, amend.ErasePerson{Person: who})
	}
	w.erased[who] = w.erased[who] || len(refs) > 0
}

func (w *noteWorld) checkKeys() {
	for _, s := range []*sqlite.Store{w.Hana, w.NewHost} {
		stored := storetest.Must(sqlite.StoredNotes(w.T.Context(), s))
		for ref, opens := range stored {
			if opens && !w.hadKey[s][ref] && ref.Device != s.Device() && w.excluded(s, w.lines[ref]) {
				w.T.Fatalf("%.6s got the key of %s while excluded", w.users[s], core.SubjectOf(ref))
			}
		}
		w.hadKey[s] = stored
	}
}

func (w *noteWorld) checkHomes() {
	w.Clock.Time = w.Clock.Time.AddDate(0, 0, 1)
	reached := map[core.ID]bool{}
	for _, s := range w.computers() {
		for _, task := range storetest.Must(s.Agenda(w.T.Context(), today.Query{Every: true, Limit: 100})).Tasks {
			if strings.Contains(task.Detail, "Saxophone") && !w.excluded(s, task.About) {
				reached[task.Ways()[0].Do.(diary.MarkDone).Note] = true
			}
		}
	}
	for _, note := range w.notes {
		expect.Equal(w.T, reached[note], !w.erased[w.subjectOf(note)], "on a reader's Home", note)
	}
}

func (w *noteWorld) checkErased() {
	for _, s := range w.computers() {
		stored := storetest.Must(sqlite.StoredNotes(w.T.Context(), s))
		for ref, about := range w.lines {
			_, here := stored[ref]
			expect.Equal(w.T, here, !w.erased[about], "on the disk", core.SubjectOf(ref))
		}
		text := storetest.Must(sqlite.StoredText(w.T.Context(), s))
		w.WantNone("plain text", text, "Saxophone")
		for who, names := range w.names {
			if w.erased[who] {
				w.WantNone("erased names", text+openedByKeys(w.KeptAway, s), names...)
			} else {
				expect.Equal(w.T, strings.Contains(text, names[0]), true, "a name that is kept")
			}
		}
	}
}
