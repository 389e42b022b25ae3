package sqlite_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// keeping is a guest who lands tomorrow, and Hana, who is about to be stopped. Each person has their own store.
type keeping struct {
	t                                *testing.T
	c                                *clock
	coordinator, lead, hana, newHost *sqlite.Store
	everyone                         []*sqlite.Store
	guest, newRoom, newBooking, own  core.ID
	dates                            core.Range
}

// The guest's details after the stop.
const (
	newPhone   = "07700 900999"
	newFlight  = "VS999"
	newAddress = "4 Invented Road"
	newMessage = "The key is under the pot."
)

// newKeeping returns a copy of the scheme for one test. Hana has these roles.
func newKeeping(t *testing.T, roles core.Roles) *keeping {
	t.Helper()
	k := &keeping{t: t}
	setUpOnce(t, "keeping "+roles.String(), func() {
		k.coordinator, k.c = found(t, capForEngland(t))
		k.lead, k.hana, k.newHost = k.join("Lea Lead", core.RoleLead), k.join("Hana Host", roles), k.join("Nora Field", core.RoleHost)
		k.newRoom = liveAt(t, k.newHost, k.c, 1, newAddress)
		k.enter(k.lead)
		k.dates = core.Range{From: core.DateOf(k.c.now) + 1, To: core.DateOf(k.c.now) + 29}
	}, &k.c, &k.coordinator, &k.lead, &k.hana, &k.newHost, &k.newRoom, &k.guest, &k.dates)
	k.everyone = []*sqlite.Store{k.lead, k.hana, k.newHost}
	return k
}

// enter has a lead record the guest.
func (k *keeping) enter(lead *sqlite.Store) {
	k.guest = k.do(lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Guest", Phone: "07700 900201", Flight: "BA100"},
	})
}

// join invites someone to the guest's trust, and returns their store.
func (k *keeping) join(name string, roles core.Roles) *sqlite.Store {
	return k.add(invite(k.t, k.coordinator, k.c, k.t.TempDir(), name, "RXX", roles))
}

// add includes a store in all sharing from now on.
func (k *keeping) add(s *sqlite.Store) *sqlite.Store {
	k.everyone = append(k.everyone, s)
	k.share()
	return s
}

// share brings every store up to date, through the coordinator's.
func (k *keeping) share() {
	for first, carried := true, 1; carried > 0; first = false {
		carried = 0
		for _, s := range k.everyone {
			// The first round also prompts the duties that time has made due.
			if first || lacksEntries(k.t, s, k.coordinator) {
				carried += carry(k.t, k.coordinator, s).Entries + carry(k.t, s, k.coordinator).Entries
			}
		}
	}
}

// do runs a command, shares it and returns the ID of what it began.
func (k *keeping) do(s *sqlite.Store, c command.Command) core.ID {
	k.t.Helper()
	defer k.share()
	return do(k.t, s, c).Began[0]
}

// person returns the user of a store.
func (k *keeping) person(s *sqlite.Store) core.ID { return sure(s.Me(k.t.Context())).Person }

// book confirms a room for the guest and her dates.
func (k *keeping) book(host *sqlite.Store, room core.ID) core.ID {
	k.share()
	id := k.do(k.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.guest}, Dates: k.dates})
	k.do(host, bookings.AcceptBooking{Booking: id})
	k.do(k.lead, bookings.ConfirmBooking{Booking: id})
	return id
}

// hosts books the guest into a new room of Hana's.
func (k *keeping) hosts() { k.own = k.book(k.hana, live(k.t, k.hana, k.c, 0)) }

// helps matches the guest with Hana as a volunteer.
func (k *keeping) helps(kind core.OfferKind) {
	offer := k.do(k.hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Capacity: 1}})
	k.own = k.do(k.lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest})
	k.do(k.hana, volunteers.AcceptPairing{Pairing: k.own})
}

// isNamed gives Hana a role in the guest's team.
func (k *keeping) isNamed(role core.TeamRole) {
	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: role, Person: k.person(k.hana)})
}

// stop has the lead stop Hana's placements.
func (k *keeping) stop() { k.do(k.lead, safety.StopPlacements{Subject: k.person(k.hana)}) }

// changeEverything gives the guest another flight, phone number and room, and a message from its host.
func (k *keeping) changeEverything() {
	facts := core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 1)) + 7200, Airport: "LGW", Nights: 28}
	k.do(k.lead, arrivals.ChangeArrival{
		Arrival: k.guest, Facts: facts, Personal: &core.Personal{Given: "Ada", Family: "Guest", Phone: newPhone, Flight: newFlight},
	})
	k.newBooking = k.book(k.newHost, k.newRoom)
	k.do(k.newHost, bookings.WriteLetter{About: k.newBooking, Text: newMessage})
}

// pages returns what the queries about guests answer. A refusal is an answer, and a failure is not.
func (k *keeping) pages(s *sqlite.Store) string {
	k.t.Helper()
	var text strings.Builder
	show := func(answer any, err error) {
		k.t.Helper()
		if code := core.CodeOf(err); code != core.NotAllowed && code != core.NotFound {
			expect.NoError(k.t, err)
			fmt.Fprintf(&text, "%+v\n", answer)
		}
	}
	ctx := k.t.Context()
	for _, task := range sure(s.Agenda(ctx, today.Query{Every: true, Limit: 100, Summary: true, Journeys: true})).Tasks {
		fmt.Fprintln(&text, task.Title, task.Detail, task.Also, task.Why)
	}
	show(s.Arrivals(ctx, guests.ArrivalFilter{Text: "Ada"}))
	show(s.ArrivalDetail(ctx, k.guest))
	show(s.KnownArrivals(ctx))
	show(s.Bookings(ctx, bookings.BookingFilter{Text: "Ada"}))
	show(s.Pairings(ctx, volunteers.PairingFilter{}))
	show(s.Plan(ctx, k.own))
	show(s.Gaps(ctx, arrivals.GapFilter{}))
	show(s.WaitingForHelp(ctx, waiting.Filter{}))
	show(s.Roster(ctx, roster.Filter{Group: roster.Landing, Closed: true, First: 500}))
	show(s.Overview(ctx, today.OverviewFilter{}))
	show(s.BedShortages(ctx))
	show(s.Calls(ctx))
	show(s.BookingDetail(ctx, k.newBooking))
	show(s.Thread(ctx, k.newBooking))
	return pointers.ReplaceAllString(text.String(), "")
}

var pointers = regexp.MustCompile(`0x[0-9a-f]+`)

func (k *keeping) keys(s *sqlite.Store) string {
	return sure(sqlite.EverythingOpened(k.t.Context(), s))
}

// wantNone expects a text to contain none of the values.
func (k *keeping) wantNone(where, text string, values ...string) {
	k.t.Helper()
	for _, value := range values {
		expect.Equal(k.t, strings.Contains(text, value), false, where, value)
	}
}

// wantAll expects a text to contain all the values.
func (k *keeping) wantAll(where, text string, values ...string) {
	k.t.Helper()
	for _, value := range values {
		expect.Equal(k.t, strings.Contains(text, value), true, where, value, text)
	}
}

func TestNothingNewReachesSomeoneWhoIsStopped(t *testing.T) {
	for name, tie := range map[string]struct {
		roles core.Roles
		make  func(*keeping)
	}{
		"host":                 {core.RoleHost, (*keeping).hosts},
		"host and lead":        {core.RoleHost | core.RoleLead, (*keeping).hosts},
		"host and coordinator": {core.RoleHost | core.RoleCoordinator, (*keeping).hosts},
		"driver":               {core.RoleVolunteer, func(k *keeping) { k.helps(core.OfferPickup) }},
		"buddy and lead":       {core.RoleVolunteer | core.RoleLead, func(k *keeping) { k.helps(core.OfferBuddy) }},
		"pastoral contact":     {core.RoleVolunteer, func(k *keeping) { k.isNamed(core.TeamPastoral) }},
		"named lead":           {core.RoleLead, func(k *keeping) { k.isNamed(core.TeamLead) }},
		"lead who entered her": {core.RoleLead, func(k *keeping) { k.enter(k.hana) }},
		"lead who requested her room": {core.RoleLead, func(k *keeping) {
			room := live(k.t, k.join("Olga Other", core.RoleHost), k.c, 0)
			k.share()
			k.do(k.hana, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.guest}, Dates: k.dates})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			k := newKeeping(t, tie.roles)
			tie.make(k)
			pages, keys := k.pages(k.hana), k.keys(k.hana)
			k.stop()
			expect.Equal(t, k.pages(k.hana), pages, "the stop alone changes no page")
			expect.Equal(t, k.keys(k.hana), keys, "and gives her nothing to decrypt")

			k.changeEverything()
			later := k.join("Lars Later", core.RoleLead)
			news := []string{newPhone, newFlight, newAddress, newMessage}
			k.wantNone("her keys", k.keys(k.hana), news...)
			k.wantNone("her pages", k.pages(k.hana), append(news, "LGW", "Gatwick", k.newBooking.String())...)
			k.wantAll("her pages", k.pages(k.hana), "Ada Guest")
			_, err := k.hana.Do(t.Context(), bookings.CancelBooking{Booking: k.newBooking, Reason: core.ReasonOther})
			expect.Equal(t, core.CodeOf(err), core.NotFound)
			for _, s := range []*sqlite.Store{k.lead, k.coordinator, later} {
				k.wantAll("the pages of another lead", k.pages(s), news...)
			}
			k.wantAll("the new host's keys", k.keys(k.newHost), news...)

			k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "It was a mistake."})
			if tie.roles != core.RoleHost { // the new booking has replaced hers
				k.wantAll("her pages after the stop has ended", k.pages(k.hana), newFlight, "LGW")
			}
			expect.Equal(t, digest(t, k.hana), digest(t, k.lead))
		})
	}
}

func TestAStoppedLeadKeepsHerOwnBookingAndOtherGuests(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	k.stop()
	k.changeEverything()

	_, err := k.hana.Do(t.Context(), arrivals.NameTeam{Arrival: k.guest, Role: core.TeamPastoral, Person: k.person(k.hana)})
	expect.Equal(t, core.CodeOf(err), core.Changed)
	for _, b := range sure(k.hana.RoomDetail(t.Context(), k.newRoom)).Bookings {
		expect.Equal(t, slices.Contains(b.Facts.People, k.guest), false, "the new room's calendar")
	}

	k.do(k.lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.c.now), Nights: 7}, Personal: core.Personal{Given: "Bea", Family: "Second"},
	})
	k.wantAll("another guest", k.pages(k.hana), "Second")
	k.do(k.lead, bookings.WriteLetter{About: k.own, Text: "Please phone me."})
	k.do(k.hana, bookings.WriteLetter{About: k.own, Text: "I will."})
	expect.Len(t, sure(k.hana.Thread(t.Context(), k.own)), 2)
	expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.own)).State, core.StateCancelled, "the new booking replaced it")
}

func TestAStoppedDriverIsEmailedOnlyThatThePickupHasEnded(t *testing.T) {
	k := newKeeping(t, core.RoleVolunteer)
	node := k.join("Always-on computer", core.RoleVolunteer)
	k.do(k.coordinator, members.NameNode{Device: node.Device()})
	k.do(k.hana, amend.SetContact{Email: new("hana@example.org")})
	k.do(k.newHost, amend.SetContact{Email: new("nora@example.org")})
	k.helps(core.OfferPickup)
	emails := func(to string) (text string) {
		for _, e := range sure(node.DueEmails(t.Context(), 0)) {
			if strings.HasPrefix(e.To, to) {
				text += e.Subject + e.Body
			}
		}
		return text
	}
	before := emails("hana")
	k.wantAll("before the stop", before, "LHR")
	k.stop()
	k.changeEverything()
	expect.Equal(t, emails("hana"), before)
	k.wantAll("the new host's emails", emails("nora"), "LGW")

	k.do(k.lead, volunteers.TakeBackPairing{Pairing: k.own, Reason: core.ReasonPlansChanged})
	k.wantAll("the last email", emails("hana"), "cancelled")
	k.wantNone("the last email", emails("hana"), "LGW", "GU2")

	k.c.now = k.c.now.AddDate(0, 0, 6)
	k.do(k.lead, bookings.MarkArrived{Booking: k.newBooking, On: k.dates.From + 2})
	k.do(k.lead, bookings.CorrectBooking{Booking: k.newBooking, Dates: core.Range{From: k.dates.From + 3}})
	k.wantAll("the new host's correction", emails("nora"), "corrected")
	k.wantNone("after a correction", emails("hana"), "corrected")
}

func TestAHostCannotOpenWhatHerGuestConfides(t *testing.T) {
	const words = "My host frightens me."
	for _, roles := range []core.Roles{core.RoleHost | core.RoleLead, core.RoleHost} {
		k := newKeeping(t, roles)
		k.isNamed(core.TeamPastoral)
		k.hosts()
		k.do(k.lead, arrivals.RecordMessage{Arrival: k.guest, Topic: arrivals.MessageTalk, Words: words})
		k.wantAll("a later lead", k.keys(k.join("Lars Later", core.RoleLead)), words)
		k.wantNone("the host", k.keys(k.hana), words)
	}
}

func TestAComputerThatAReportedRegistrarAddsMustBeConfirmed(t *testing.T) {
	const report, note = "She comes into the room.", "The police have been told."
	k := newKeeping(t, core.RoleHost|core.RoleRegistrar)
	k.hosts()
	incident := k.do(k.lead, safety.StopPlacements{Subject: k.person(k.hana), Why: report})
	invitation := sure(k.hana.Invite(t.Context(), members.InvitePerson{Person: k.person(k.lead)}))
	spare := k.add(joinWith(t, k.c, invitation))
	k.do(k.lead, safety.AddNote{Incident: incident, Text: note})
	k.changeEverything()

	k.wantNone("its keys", k.keys(spare), report, note, newPhone, newAddress)
	k.wantNone("its pages", k.pages(spare), k.newBooking.String())
	expect.Len(t, sure(safety.ReadAll(t.Context(), spare, safety.Stops)), 0)
	k.wantAll("it is warned", k.pages(spare), safety.StopsAwaited)
	k.wantAll("the coordinator's tasks", k.pages(k.coordinator), "Check that Lea Lead really has a new computer")
	confirm := safety.ConfirmComputers{Person: k.person(k.lead)}
	_, err := spare.Do(t.Context(), confirm)
	expect.Equal(t, core.CodeOf(err), core.Refused)

	k.do(k.coordinator, confirm)
	k.wantAll("its keys", k.keys(spare), report, note)
	k.wantAll("its pages", k.pages(spare), newPhone, newAddress)
	k.wantNone("the coordinator's tasks", k.pages(k.coordinator), "really has a new computer")
}

func TestTheReasonForRefilingAnIncidentIsKeptFromAStoppedLead(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleHost|core.RoleVolunteer|core.RoleLead)
	k.helps(core.OfferBuddy)
	k.stop()
	stay := k.book(k.newHost, k.newRoom)
	incident := k.do(k.lead, safety.Report{Person: k.person(k.newHost), Kind: safety.KindMoney, Text: "The rent is too high."})
	k.do(k.coordinator, safety.CorrectIncident{Incident: incident, Booking: stay, Text: "She now lives with Nora."})
	k.wantAll("the lead's keys", k.keys(k.lead), "lives with Nora")
	k.wantNone("Hana's keys", k.keys(k.hana), "lives with Nora")
}
