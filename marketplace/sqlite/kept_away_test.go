package sqlite_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// keeping is a guest who lands tomorrow, and Hana, who is about to be stopped. Each person has their own store.
type keeping struct {
	t                                *testing.T
	c                                *clock
	coordinator, lead, hana, newHost *sqlite.Store
	everyone                         []*sqlite.Store
	guest, newRoom, newBooking, own  m.ID
	dates                            m.Range
}

// The guest's details after the stop.
const (
	newPhone   = "07700 900999"
	newFlight  = "VS999"
	newAddress = "4 Invented Road"
	newMessage = "The key is under the pot."
)

func newKeeping(t *testing.T, roles m.Roles) *keeping {
	t.Helper()
	k := &keeping{t: t}
	setUpOnce(t, "keeping "+roles.String(), func() {
		k.coordinator, k.c = found(t, capForEngland(t))
		k.lead, k.hana, k.newHost = k.join("Lea Lead", m.RoleLead), k.join("Hana Host", roles), k.join("Nora Field", m.RoleHost)
		k.newRoom = liveAt(t, k.newHost, k.c, 1, newAddress)
		k.enter(k.lead)
		k.dates = m.Range{From: m.DateOf(k.c.now) + 1, To: m.DateOf(k.c.now) + 29}
	}, &k.c, &k.coordinator, &k.lead, &k.hana, &k.newHost, &k.newRoom, &k.guest, &k.dates)
	k.everyone = []*sqlite.Store{k.lead, k.hana, k.newHost}
	return k
}

func (k *keeping) enter(lead *sqlite.Store) {
	k.guest = k.do(lead, m.RecordArrival{
		Facts:    m.ArrivalFacts{Group: "nurse", At: m.InstantOf(k.c.now.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: "Ada", Family: "Guest", Phone: "07700 900201", Flight: "BA100"},
	})
}

func (k *keeping) join(name string, roles m.Roles) *sqlite.Store {
	return k.add(invite(k.t, k.coordinator, k.c, k.t.TempDir(), name, "RXX", roles))
}

func (k *keeping) add(s *sqlite.Store) *sqlite.Store {
	k.everyone = append(k.everyone, s)
	k.share()
	return s
}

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

func (k *keeping) do(s *sqlite.Store, c m.Command) m.ID {
	k.t.Helper()
	defer k.share()
	return do(k.t, s, c).Began[0]
}

func (k *keeping) person(s *sqlite.Store) m.ID { return sure(s.Me(k.t.Context())).Person }

func (k *keeping) book(host *sqlite.Store, room m.ID) m.ID {
	k.share()
	id := k.do(k.lead, m.RequestBooking{Room: room, Arrivals: []m.ID{k.guest}, Dates: k.dates})
	k.do(host, m.AcceptBooking{Booking: id})
	k.do(k.lead, m.ConfirmBooking{Booking: id})
	return id
}

func (k *keeping) hosts() { k.own = k.book(k.hana, live(k.t, k.hana, k.c, 0)) }

func (k *keeping) helps(kind m.OfferKind) {
	offer := k.do(k.hana, m.MakeOffer{Facts: m.OfferFacts{Kind: kind, Capacity: 1}})
	k.own = k.do(k.lead, m.AskVolunteer{Offer: offer, Arrival: k.guest})
	k.do(k.hana, m.AcceptPairing{Pairing: k.own})
}

func (k *keeping) isNamed(role m.TeamRole) {
	k.do(k.lead, m.NameTeam{Arrival: k.guest, Role: role, Person: k.person(k.hana)})
}

func (k *keeping) stop() { k.do(k.lead, safety.StopPlacements{Subject: k.person(k.hana)}) }

func (k *keeping) changeEverything() {
	facts := m.ArrivalFacts{Org: "RXX", Group: "nurse", At: m.InstantOf(k.c.now.AddDate(0, 0, 1)) + 7200, Airport: "LGW", Nights: 28}
	k.do(k.lead, m.ChangeArrival{
		Arrival: k.guest, Facts: facts, Personal: &m.Personal{Given: "Ada", Family: "Guest", Phone: newPhone, Flight: newFlight},
	})
	k.newBooking = k.book(k.newHost, k.newRoom)
	k.do(k.newHost, m.WriteLetter{About: k.newBooking, Text: newMessage})
}

// pages returns what the queries about guests answer. A refusal is an answer, and a failure is not.
func (k *keeping) pages(s *sqlite.Store) string {
	k.t.Helper()
	var text strings.Builder
	show := func(answer any, err error) {
		k.t.Helper()
		if code := m.CodeOf(err); code != m.NotAllowed && code != m.NotFound {
			expect.NoError(k.t, err)
			fmt.Fprintf(&text, "%+v\n", answer)
		}
	}
	ctx := k.t.Context()
	for _, task := range sure(s.Agenda(ctx, today.Query{Every: true, Limit: 100, Summary: true, Journeys: true})).Tasks {
		fmt.Fprintln(&text, task.Title, task.Detail, task.Also, task.Why)
	}
	show(s.Arrivals(ctx, m.ArrivalFilter{Text: "Ada"}))
	show(s.ArrivalDetail(ctx, k.guest))
	show(s.KnownArrivals(ctx))
	show(s.Bookings(ctx, m.BookingFilter{Text: "Ada"}))
	show(s.Pairings(ctx, m.PairingFilter{}))
	show(s.Plan(ctx, k.own))
	show(s.Gaps(ctx, m.GapFilter{}))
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

func (k *keeping) wantNone(where, text string, values ...string) {
	k.t.Helper()
	for _, value := range values {
		expect.Equal(k.t, strings.Contains(text, value), false, where, value)
	}
}

func (k *keeping) wantAll(where, text string, values ...string) {
	k.t.Helper()
	for _, value := range values {
		expect.Equal(k.t, strings.Contains(text, value), true, where, value, text)
	}
}

func TestNothingNewReachesSomeoneWhoIsStopped(t *testing.T) {
	for name, tie := range map[string]struct {
		roles m.Roles
		make  func(*keeping)
	}{
		"host":                 {m.RoleHost, (*keeping).hosts},
		"host and lead":        {m.RoleHost | m.RoleLead, (*keeping).hosts},
		"host and coordinator": {m.RoleHost | m.RoleCoordinator, (*keeping).hosts},
		"driver":               {m.RoleVolunteer, func(k *keeping) { k.helps(m.OfferPickup) }},
		"buddy and lead":       {m.RoleVolunteer | m.RoleLead, func(k *keeping) { k.helps(m.OfferBuddy) }},
		"pastoral contact":     {m.RoleVolunteer, func(k *keeping) { k.isNamed(m.TeamPastoral) }},
		"named lead":           {m.RoleLead, func(k *keeping) { k.isNamed(m.TeamLead) }},
		"lead who entered her": {m.RoleLead, func(k *keeping) { k.enter(k.hana) }},
		"lead who requested her room": {m.RoleLead, func(k *keeping) {
			room := live(k.t, k.join("Olga Other", m.RoleHost), k.c, 0)
			k.share()
			k.do(k.hana, m.RequestBooking{Room: room, Arrivals: []m.ID{k.guest}, Dates: k.dates})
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
			later := k.join("Lars Later", m.RoleLead)
			news := []string{newPhone, newFlight, newAddress, newMessage}
			k.wantNone("her keys", k.keys(k.hana), news...)
			k.wantNone("her pages", k.pages(k.hana), append(news, "LGW", "Gatwick", k.newBooking.String())...)
			k.wantAll("her pages", k.pages(k.hana), "Ada Guest")
			_, err := k.hana.Do(t.Context(), m.CancelBooking{Booking: k.newBooking, Reason: m.ReasonOther})
			expect.Equal(t, m.CodeOf(err), m.NotFound)
			for _, s := range []*sqlite.Store{k.lead, k.coordinator, later} {
				k.wantAll("the pages of another lead", k.pages(s), news...)
			}
			k.wantAll("the new host's keys", k.keys(k.newHost), news...)

			k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "It was a mistake."})
			if tie.roles != m.RoleHost { // the new booking has replaced hers
				k.wantAll("her pages after the stop has ended", k.pages(k.hana), newFlight, "LGW")
			}
			expect.Equal(t, digest(t, k.hana), digest(t, k.lead))
		})
	}
}

func TestAStoppedLeadKeepsHerOwnBookingAndOtherGuests(t *testing.T) {
	k := newKeeping(t, m.RoleHost|m.RoleLead)
	k.hosts()
	k.stop()
	k.changeEverything()

	_, err := k.hana.Do(t.Context(), m.NameTeam{Arrival: k.guest, Role: m.TeamPastoral, Person: k.person(k.hana)})
	expect.Equal(t, m.CodeOf(err), m.Changed)
	for _, b := range sure(k.hana.RoomDetail(t.Context(), k.newRoom)).Bookings {
		expect.Equal(t, slices.Contains(b.Facts.People, k.guest), false, "the new room's calendar")
	}

	k.do(k.lead, m.RecordArrival{
		Facts: m.ArrivalFacts{Group: "nurse", At: m.InstantOf(k.c.now), Nights: 7}, Personal: m.Personal{Given: "Bea", Family: "Second"},
	})
	k.wantAll("another guest", k.pages(k.hana), "Second")
	k.do(k.lead, m.WriteLetter{About: k.own, Text: "Please phone me."})
	k.do(k.hana, m.WriteLetter{About: k.own, Text: "I will."})
	expect.Len(t, sure(k.hana.Thread(t.Context(), k.own)), 2)
	expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.own)).State, m.StateCancelled, "the new booking replaced it")
}

func TestAStoppedDriverIsEmailedOnlyThatThePickupHasEnded(t *testing.T) {
	k := newKeeping(t, m.RoleVolunteer)
	node := k.join("Always-on computer", m.RoleVolunteer)
	k.do(k.coordinator, m.NameNode{Device: node.Device()})
	k.do(k.hana, m.SetContact{Email: new("hana@example.org")})
	k.do(k.newHost, m.SetContact{Email: new("nora@example.org")})
	k.helps(m.OfferPickup)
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

	k.do(k.lead, m.TakeBackPairing{Pairing: k.own, Reason: m.ReasonPlansChanged})
	k.wantAll("the last email", emails("hana"), "cancelled")
	k.wantNone("the last email", emails("hana"), "LGW", "GU2")

	k.c.now = k.c.now.AddDate(0, 0, 6)
	k.do(k.lead, m.MarkArrived{Booking: k.newBooking, On: k.dates.From + 2})
	k.do(k.lead, m.CorrectBooking{Booking: k.newBooking, Dates: m.Range{From: k.dates.From + 3}})
	k.wantAll("the new host's correction", emails("nora"), "corrected")
	k.wantNone("after a correction", emails("hana"), "corrected")
}

func TestAHostCannotOpenWhatHerGuestConfides(t *testing.T) {
	const words = "My host frightens me."
	for _, roles := range []m.Roles{m.RoleHost | m.RoleLead, m.RoleHost} {
		k := newKeeping(t, roles)
		k.isNamed(m.TeamPastoral)
		k.hosts()
		k.do(k.lead, m.RecordMessage{Arrival: k.guest, Topic: m.MessageTalk, Words: words})
		k.wantAll("a later lead", k.keys(k.join("Lars Later", m.RoleLead)), words)
		k.wantNone("the host", k.keys(k.hana), words)
	}
}

func TestAComputerThatAReportedRegistrarAddsMustBeConfirmed(t *testing.T) {
	const report, note = "She comes into the room.", "The police have been told."
	k := newKeeping(t, m.RoleHost|m.RoleRegistrar)
	k.hosts()
	incident := k.do(k.lead, safety.StopPlacements{Subject: k.person(k.hana), Why: report})
	invitation := sure(k.hana.Invite(t.Context(), m.InvitePerson{Person: k.person(k.lead)}))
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
	expect.Equal(t, m.CodeOf(err), m.Refused)

	k.do(k.coordinator, confirm)
	k.wantAll("its keys", k.keys(spare), report, note)
	k.wantAll("its pages", k.pages(spare), newPhone, newAddress)
	k.wantNone("the coordinator's tasks", k.pages(k.coordinator), "really has a new computer")
}

func TestTheReasonForRefilingAnIncidentIsKeptFromAStoppedLead(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, m.RoleHost|m.RoleVolunteer|m.RoleLead)
	k.helps(m.OfferBuddy)
	k.stop()
	stay := k.book(k.newHost, k.newRoom)
	incident := k.do(k.lead, safety.Report{Person: k.person(k.newHost), Kind: safety.KindMoney, Text: "The rent is too high."})
	k.do(k.coordinator, safety.CorrectIncident{Incident: incident, Booking: stay, Text: "She now lives with Nora."})
	k.wantAll("the lead's keys", k.keys(k.lead), "lives with Nora")
	k.wantNone("Hana's keys", k.keys(k.hana), "lives with Nora")
}
