package sqlite_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

func notesOn(t *testing.T, s *sqlite.Store, person core.ID) []diary.Note {
	return sure(safety.ReadAll(t.Context(), s, func(v command.View) ([]diary.Note, error) { return diary.About(v, person) }))
}

func (k *keeping) reminders(s *sqlite.Store) []diary.Note {
	return sure(safety.ReadAll(k.t.Context(), s, diary.Due))
}

func (k *keeping) failsWith(s *sqlite.Store, c command.Command, code core.Code) {
	k.t.Helper()
	_, err := s.Do(k.t.Context(), c)
	expect.Equal(k.t, core.CodeOf(err), code, err)
}

func TestDiaryRemindsTheOwnerUntilSheCannotRead(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	note := k.do(k.lead, diary.Add{About: k.guest, Text: "Do not book yet", Owner: k.person(k.hana)})
	expect.Len(t, k.reminders(k.hana), 1)
	expect.Len(t, k.reminders(k.lead), 0)
	k.failsWith(k.hana, diary.Erase{Note: note}, core.NotAllowed)

	k.do(k.lead, diary.Add{About: k.guest, Text: "She phoned"})
	request := bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{k.guest}, Dates: k.dates}
	cohort := command.Batch{Commands: []command.Command{bookings.CallHosts{Arrivals: request.Arrivals}}}
	warnings := func(c command.Command) string {
		return strings.Join(caution.Load(t.Context(), k.lead, c).WithNames(), " ")
	}
	expect.Contains(t, warnings(request), "Do not book yet")
	expect.Contains(t, warnings(cohort), "Do not book yet")

	room := live(t, k.hana, k.c, 0)
	k.share()
	booking := k.do(k.lead, bookings.RequestBooking{Room: room, Arrivals: request.Arrivals, Dates: k.dates})
	k.do(k.hana, bookings.AcceptBooking{Booking: booking})
	expect.Contains(t, warnings(bookings.ConfirmBooking{Booking: booking}), "Do not book yet")
	expect.Len(t, notesOn(t, k.hana, k.guest), 0, "she has the key, but is now the host")
	expect.Len(t, k.reminders(k.lead), 1)
	k.failsWith(k.hana, diary.MarkDone{Note: note}, core.NotFound)
	k.failsWith(k.lead, diary.HandOver{Note: note, Owner: k.person(k.hana)}, core.Refused)
	k.do(k.coordinator, diary.MarkDone{Note: note})
	expect.Len(t, k.reminders(k.lead), 0)
	expect.Lacks(t, warnings(cohort), "Do not book yet")
}

func TestDiaryReachesLaterLeadsUnlessSelfAppointed(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleRegistrar)
	k.do(k.lead, diary.Add{About: k.guest, Text: "Earlier"})
	k.do(k.hana, members.ChangeRoles{Person: k.person(k.hana), Org: "RXX", Roles: core.RoleRegistrar | core.RoleLead})
	k.do(k.lead, diary.Add{About: k.guest, Text: "Later"})
	expect.Len(t, notesOn(t, k.hana, k.guest), 1)
	expect.Len(t, notesOn(t, k.join("Lars Later", core.RoleLead), k.guest), 2)
}

func TestDiaryIsKeptFromAHouseholdAndUntilAStopEnds(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	nora := k.person(k.newHost)
	k.isNamed(core.TeamLead)
	k.stop()
	k.do(k.lead, diary.Add{About: nora, Text: "Ada may move here"})
	expect.Len(t, notesOn(t, k.hana, nora), 0)
	k.do(k.lead, diary.Add{About: diary.Nobody, Text: "Take Ada her trombone"})
	k.wantNone("the keys of a stopped lead", k.keys(k.hana), "trombone")
	k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "Resolved"})
	expect.Len(t, notesOn(t, k.hana, nora), 1)

	k.book(k.newHost, k.newRoom)
	k.enter(k.lead)
	k.book(k.hana, liveAt(t, k.hana, k.c, 1, newAddress))
	k.do(k.lead, diary.Add{About: nora, Text: "Saxophone"})
	k.wantNone("the keys of her housemate", k.keys(k.hana), "Saxophone")
	expect.Len(t, notesOn(t, k.hana, nora), 0)
}

func TestDiaryFollowsAMergeAndExpires(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	hana := k.person(k.hana)
	k.do(k.coordinator, amend.SetRetention{Org: "RXX", Days: core.MinRetention})
	twin := core.PersonOf(do(t, k.coordinator, members.InvitePerson{Name: "H Host", Org: "RXX", Roles: core.RoleHost}).Refs[0])
	note := k.do(k.coordinator, diary.Add{About: twin, Text: "Phoned about rent"})
	k.do(k.coordinator, merge.Merge{Keep: hana, Duplicate: twin})
	expect.Len(t, notesOn(t, k.hana, twin), 0)

	until := notesOn(t, k.lead, hana)[0].KeptUntil
	expect.Equal(t, (until + 1).Time().Day(), 1)
	expect.AtLeast(t, until, core.DateOf(k.c.now)+core.MinRetention)
	k.failsWith(k.lead, diary.PutOff{Note: note, Due: until}, core.Refused)
	k.c.now = (until + 2).Time()
	k.enter(k.lead)
	expect.Equal(t, len(sure(sqlite.StoredNotes(t.Context(), k.lead))), 0)
}

func TestDiarySurvivesACopiedFolder(t *testing.T) {
	t.Parallel()
	founder, c := found(t)
	dir := t.TempDir()
	lead := invite(t, founder, c, dir, "Lea Lead", "RA2", core.RoleLead)
	even(t, founder, lead)
	one, two, shared := twins(t, lead, dir, c)
	for _, s := range []*sqlite.Store{one, two} {
		note := do(t, s, diary.Add{About: theArrival(t, s, c, "RA2"), Text: "Saxophone"}).Began[0]
		do(t, s, diary.MarkDone{Note: note})
	}
	everywhere(t, one, two, shared, founder)
	for _, s := range []*sqlite.Store{one, two} {
		expect.Equal(t, reissued(t, s).Left, 0)
		even(t, founder, s)
	}
	all := sure(safety.ReadAll(t.Context(), founder, func(v command.View) ([]diary.Note, error) { return diary.Search(v, "saxo", 0) }))
	expect.Len(t, all, 2)
	expect.Len(t, diary.Open(all), 0)
}

func TestDiaryRemindsOthersWhenTheOwnerIsAway(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleHost)
	k.do(k.lead, diary.Add{About: diary.Nobody, Text: "Order SIM cards"})
	expect.Len(t, k.reminders(k.lead), 1)
	k.c.now = k.c.now.AddDate(0, 0, 2)
	expect.Len(t, k.reminders(k.coordinator), 0)
	k.c.now = k.c.now.AddDate(0, 0, 1)
	expect.Len(t, k.reminders(k.coordinator), 1)
	k.wantNone("a host's keys", k.keys(k.hana), "SIM cards")
	k.failsWith(k.lead, diary.Add{Text: "The person is missing"}, core.NotFound)
}

func TestDiaryShowsAHostsNoteBeforeARequest(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	request := bookings.RequestBooking{Room: live(t, k.hana, k.c, 0), Arrivals: []core.ID{k.guest}, Dates: k.dates}
	inReserve := bookings.CallHosts{Arrivals: request.Arrivals, Rooms: []core.ID{k.newRoom, request.Room}}
	cancelled := k.book(k.hana, request.Room)
	k.do(k.lead, bookings.CancelBooking{Booking: cancelled, Side: core.SideGuest, Reason: core.ReasonOther})
	warnings := func(s *sqlite.Store, c command.Command) string {
		return strings.Join(caution.Load(t.Context(), s, c).WithNames(), " ")
	}
	note := k.do(k.lead, diary.Add{About: k.person(k.hana), Text: "Send nobody yet"})
	for _, c := range []command.Command{request, inReserve, bookings.CorrectBooking{Booking: cancelled, Reinstate: true}} {
		expect.Contains(t, warnings(k.lead, c), "Send nobody yet")
		expect.Lacks(t, warnings(k.hana, c), "Send nobody yet")
	}
	k.do(k.lead, diary.MarkDone{Note: note})
	expect.Lacks(t, warnings(k.lead, request), "Send nobody yet")
}
