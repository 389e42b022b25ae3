package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

const buddysWords = "Her host locks her in."

func addRoles(k *storetest.KeptAway, roles core.Roles, to ...*sqlite.Store) {
	for _, s := range to {
		me := storetest.Must(s.Me(k.T.Context()))
		k.Do(k.Coordinator, members.ChangeRoles{Person: me.Person, Org: me.Org, Roles: me.Roles | roles})
	}
}

// whereEveryLeadHelps is a scheme in which no reader can be ruled out by their roles. Hana is a lead too.
func whereEveryLeadHelps(t *testing.T) *storetest.KeptAway {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	addRoles(k, core.RoleHost|core.RoleVolunteer, k.Lead, k.Coordinator)
	return k
}

func askToHelp(k *storetest.KeptAway, volunteer *sqlite.Store, kind core.OfferKind) core.ID {
	offer := k.Do(volunteer, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Capacity: 1}})
	return k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
}

func matchBuddy(k *storetest.KeptAway) (*sqlite.Store, core.ID) {
	buddy := k.Join("Vic Buddy", core.RoleVolunteer)
	match := askToHelp(k, buddy, core.OfferBuddy)
	k.Do(buddy, volunteers.AcceptPairing{Pairing: match})
	return buddy, match
}

func buddysReport(match core.ID) safety.Report {
	return safety.Report{Pairing: match, Kind: safety.KindSafety, Text: buddysWords}
}

func sendReport(k *storetest.KeptAway, own *sqlite.Store, match core.ID) core.ID {
	id := storetest.Do(k.T, own, buddysReport(match)).Began[0]
	sendOwnLog(k, own)
	return id
}

// wantShown expects each store's pages to have the buddy's report so many times.
func wantShown(t *testing.T, times int, stores ...*sqlite.Store) {
	t.Helper()
	for _, s := range stores {
		all := storetest.Must(safety.ReadAll(t.Context(), s, safety.Incidents))
		expect.Len(t, slices.DeleteFunc(all, func(x safety.Incident) bool { return !strings.Contains(x.Text, buddysWords) }), times)
	}
}

func leadsCopiedFor(t *testing.T, s *sqlite.Store, match core.ID) (copies [][]core.ID) {
	expect.NoError(t, s.WithView(t.Context(), func(v command.View) error {
		entries, err := v.Index().Listed(command.SafetyKey{List: safety.ListLeads, About: match})
		for _, e := range entries {
			copies = append(copies, e.Fact.(*core.LeadsCopied).Leads)
		}
		return err
	}))
	return copies
}

func TestAReportGoesToACopiedReaderIfEveryLeadHelps(t *testing.T) {
	k := whereEveryLeadHelps(t)
	own, match := buddyOfHanasGuest(k)
	expect.Equal(t, storetest.Must(safety.Read(t.Context(), own, safety.BriefingFor, buddysReport(match))).Unread, false)
	sendReport(k, own, match)
	wantShown(t, 1, k.Lead, k.Coordinator)
	expect.Equal(t, canRead(t, k.Hana, buddysWords), false)

	_, err := own.Do(t.Context(), volunteers.NoteWishToMove{Pairing: match})
	expect.Contains(t, core.Sentence(err), "Every lead who could read it is also a host")
}

func TestNoLeadIsCopiedIfOneHasNeverHelped(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	own, match := buddyOfHanasGuest(k)
	expect.Len(t, leadsCopiedFor(t, own, match), 0)
}

func TestNeitherABookingNorAStopChangesTheCopiedLeads(t *testing.T) {
	k := whereEveryLeadHelps(t)
	_, match := matchBuddy(k)
	room := storetest.AddRoom(t, k.Hana, k.Clock, 0)
	k.Share()
	before := leadsCopiedFor(t, k.Lead, match)
	expect.Equal(t, slices.Contains(before[len(before)-1], k.Person(k.Hana)), false, "she has a room")
	k.Book(k.Hana, room)
	k.StopHana()
	expect.Equal(t, leadsCopiedFor(t, k.Lead, match), before)
}

func TestAHostWhomAnOldCopyNamesPassesTheReportOnUnseen(t *testing.T) {
	k := whereEveryLeadHelps(t)
	storetest.AddRoomAt(t, k.Lead, k.Clock, 2, "7 Other Street")
	storetest.AddRoomAt(t, k.Coordinator, k.Clock, 3, "9 Third Avenue")
	buddy, match := matchBuddy(k)
	own := partialOf(t, buddy)
	expect.Equal(t, leadsCopiedFor(t, own, match)[0], []core.ID{k.Person(k.Hana)})
	k.BookWithHana()

	report := sendReport(k, own, match)
	wantShown(t, 0, k.Hana)
	wantShown(t, 1, k.Lead, k.Coordinator)
	k.Do(k.Lead, safety.AddNote{Incident: report, Text: "We have phoned her."})
	expect.Equal(t, canRead(t, k.Hana, "We have phoned her."), false)
}

func TestAHostWhoLaterBecomesALeadIsNotGivenTheReport(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	own, match := buddyOfHanasGuest(k)
	sendReport(k, own, match)
	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana})
	addRoles(k, core.RoleLead, k.Hana)
	wantShown(t, 1, k.Lead, k.Join("Noor New", core.RoleLead))
	expect.Equal(t, canRead(t, k.Hana, buddysWords), false)
}

func TestALeadWhoLivesWithTheHostIsNotGivenTheReport(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	hers, other := storetest.AddRoomAt(t, k.Hana, k.Clock, 1, storetest.ChangedAddress), k.SecondRecord("Bea")
	request := k.Do(k.Lead, bookings.RequestBooking{Room: hers, Arrivals: []core.ID{other}, Dates: k.Dates})
	k.Do(k.Hana, bookings.AcceptBooking{Booking: request}) // this gives the leads her address
	k.Book(k.NewHost, k.NewRoom)
	buddy, match := matchBuddy(k)
	sendReport(k, partialOf(t, buddy), match)
	wantShown(t, 1, k.Lead)
	expect.Equal(t, canRead(t, k.Hana, buddysWords), false)
}

func TestAHostWhoseStayIsRecordedLateLosesTheReport(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	room := storetest.AddRoom(t, k.Hana, k.Clock, 0)
	buddy, match := matchBuddy(k)
	k.Clock.SetDay(k.Dates.From + 3)
	report := sendReport(k, partialOf(t, buddy), match)
	k.Do(k.Coordinator, bookings.NoteStay{Room: room, Arrivals: []core.ID{k.Guest}, Nights: core.Range{From: k.Dates.From, To: k.Dates.From + 3}})
	k.Clock.SetDay(k.Dates.From + 4)
	wantShown(t, 0, k.Hana)
	k.Do(k.Lead, safety.AddNote{Incident: report, Text: "We have phoned her."})
	expect.Equal(t, canRead(t, k.Hana, "We have phoned her."), false)
}

func TestAReportThatNobodyCanReadIsKeptUntilSomeoneCan(t *testing.T) {
	k := whereEveryLeadHelps(t)
	askToHelp(k, k.Lead, core.OfferMentor)
	askToHelp(k, k.Coordinator, core.OfferPickup)
	own, match := buddyOfHanasGuest(k)
	briefing := storetest.Must(safety.Read(t.Context(), own, safety.BriefingFor, buddysReport(match)))
	expect.Contains(t, briefing.Warning, "Nobody in Settle can read this report yet")
	expect.Contains(t, briefing.Warning, "safeguarding team")
	sendReport(k, own, match)
	wantShown(t, 1, own)
	expect.Equal(t, canRead(t, k.Lead, buddysWords), false)

	newLead := k.Join("Noor New", core.RoleLead|core.RoleHost)
	for range 2 { // the first visit brings the reader
		storetest.Visit(t, own, k.Coordinator)
	}
	k.Share()
	wantShown(t, 1, own, newLead)
	for _, involved := range []*sqlite.Store{k.Hana, k.Lead, k.Coordinator} {
		expect.Equal(t, canRead(t, involved, buddysWords), false)
	}
}
