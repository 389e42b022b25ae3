package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestAStopCoversTheBookingsOfAMergedRecord(t *testing.T) {
	t.Parallel()
	for _, stopFirst := range []bool{true, false} {
		k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
		k.BookWithHana()
		other := k.SecondRecord("Adaeze")
		booking := k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{other}, Dates: k.Dates})
		if stopFirst {
			k.StopHana()
		}
		k.Do(k.Lead, amend.SamePerson{Arrival: k.Guest, Other: other})
		if !stopFirst {
			k.StopHana()
		}
		k.Do(k.NewHost, bookings.WriteLetter{About: booking, Text: storetest.HostsMessage})
		expect.Contains(t, storetest.Must(sqlite.EverythingOpened(t.Context(), k.Lead)), storetest.HostsMessage)
		expect.Lacks(t, storetest.Must(sqlite.EverythingOpened(t.Context(), k.Hana)), storetest.HostsMessage, "stop first:", stopFirst)
	}
}

func TestALeadCanKeepTheNextBedOffAStoppedHostsDisk(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	k.MoveIn()
	warned := func(s *sqlite.Store) bool {
		hits := storetest.Must(s.FindRooms(t.Context(), bookings.RoomSearch{For: []core.ID{k.Guest}}))
		return slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Findings.Has(rooms.Traceable) })
	}
	expect.Equal(t, warned(k.Lead), false)
	k.StopHana()
	expect.Equal(t, warned(k.Lead), true)
	expect.Equal(t, warned(k.Hana), false)
	k.WantAll("the lead's tasks", k.Pages(k.Lead), bookings.TraceWarning)

	const hotel = "Wey Lodge, 7 Sample Street"
	k.Do(k.Lead, arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: core.Range{From: core.DateOf(k.Clock.Time), To: k.Dates.To}, Place: guests.OtherPlace{Address: hotel}})
	k.WantAll("the lead's pages", k.Pages(k.Lead), hotel, "They do not need another room")
	k.WantNone("her keys", openedByKeys(k, k.Hana), hotel)

	k.Do(k.Coordinator, members.RevokeDevice{Device: k.Hana.Device(), Reason: core.ReasonOther})
	expect.Equal(t, warned(k.Lead), false, "once she has no computer")
	k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana})
	k.Do(k.Lead, amend.EraseSubject{Subject: k.Guest})
	k.WantNone("after an erasure", openedByKeys(k, k.Lead), hotel)
}

func TestAPastoralContactReportsAndTheGuestIsNotErasedMeanwhile(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	pat := k.Join("Pat Pastoral", core.RoleVolunteer)
	report := safety.Report{Booking: k.WithHana, Kind: safety.KindSafety, Text: "She is afraid of her host."}
	k.WantRefused(pat, report, "You can only report")
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamPastoral, Person: k.Person(pat)})
	incidents := []core.ID{k.Do(pat, report), k.Do(pat, safety.Report{Person: k.Guest, Kind: report.Kind, Text: report.Text})}
	expect.Len(t, storetest.Must(safety.ReadAll(t.Context(), k.Coordinator, safety.Incidents)), 2)
	k.WantNone("the host's keys", openedByKeys(k, k.Hana), report.Text)

	for _, id := range incidents {
		k.WantRefused(k.Coordinator, amend.EraseSubject{Subject: k.Guest}, "open safety incident")
		k.Do(k.Coordinator, safety.CloseIncident{Incident: id, Outcome: "She has moved."})
	}
	k.Do(k.Coordinator, amend.EraseSubject{Subject: k.Guest})
}

// Fixed examples of features that meet only in a few of TestBusyWeeks' histories.

func TestSomeoneAppointedWhileStoppedCannotOpenWhatTheyMissed(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.StopHana()
	k.ChangeEverything()
	k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	k.WantNone("her keys", openedByKeys(k, k.Hana), storetest.ChangedPhone, storetest.ChangedFlight, storetest.ChangedAddress, storetest.HostsMessage)
	k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "It was a mistake."})
	k.WantAll("her keys after the stop has ended", openedByKeys(k, k.Hana), storetest.ChangedPhone, storetest.ChangedFlight)
}

func TestAStopFollowsAGuestIntoAMergedRecord(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	k.StopHana()
	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana, Side: core.SideGuest})
	k.Do(k.Lead, arrivals.EditPersonal{Arrival: k.Guest, Edit: func(p *core.Personal) { p.Phone = storetest.ChangedPhone }})
	k.Do(k.Lead, arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Place: guests.OtherPlace{Address: "9 Refuge Row"}})
	first := k.Guest
	k.Guest = k.Do(k.Lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.Clock.Time), Nights: 28}, Personal: core.Personal{Given: "Ada", Family: "Twice"},
	})
	k.Book(k.NewHost, k.NewRoom)
	k.Do(k.Lead, amend.SamePerson{Arrival: k.Guest, Other: first})
	k.Do(k.Lead, arrivals.EditPersonal{Arrival: k.Guest, Edit: func(p *core.Personal) { p.Flight = storetest.ChangedFlight }})
	k.WantNone("her keys", openedByKeys(k, k.Hana), storetest.ChangedPhone, storetest.ChangedFlight, "Refuge")
	k.WantAll("the kept record", textIn(storetest.Must(k.Lead.ArrivalDetail(t.Context(), k.Guest))), storetest.ChangedPhone, storetest.ChangedFlight, "Refuge")
}

func openedByKeys(k *storetest.KeptAway, s *sqlite.Store) string {
	return storetest.Must(sqlite.EverythingOpened(k.T.Context(), s))
}

func TestNothingNewReachesSomeoneWhoIsStopped(t *testing.T) {
	for name, tie := range map[string]struct {
		roles core.Roles
		make  func(*storetest.KeptAway)
	}{
		"host":                 {core.RoleHost, (*storetest.KeptAway).BookWithHana},
		"host and lead":        {core.RoleHost | core.RoleLead, (*storetest.KeptAway).BookWithHana},
		"host and coordinator": {core.RoleHost | core.RoleCoordinator, (*storetest.KeptAway).BookWithHana},
		"driver":               {core.RoleVolunteer, func(k *storetest.KeptAway) { k.MatchWithHana(core.OfferPickup) }},
		"buddy and lead":       {core.RoleVolunteer | core.RoleLead, func(k *storetest.KeptAway) { k.MatchWithHana(core.OfferBuddy) }},
		"pastoral contact":     {core.RoleVolunteer, func(k *storetest.KeptAway) { k.NameHana(core.TeamPastoral) }},
		"named lead":           {core.RoleLead, func(k *storetest.KeptAway) { k.NameHana(core.TeamLead) }},
		"lead who entered her": {core.RoleLead, func(k *storetest.KeptAway) { k.RecordGuest(k.Hana) }},
		"lead who requested her room": {core.RoleLead, func(k *storetest.KeptAway) {
			room := storetest.AddRoom(k.T, k.Join("Olga Other", core.RoleHost), k.Clock, 0)
			k.Share()
			k.Do(k.Hana, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			k := storetest.NewKeptAway(t, tie.roles)
			tie.make(k)
			pages, keys := k.Pages(k.Hana), openedByKeys(k, k.Hana)
			k.StopHana()
			expect.Equal(t, k.Pages(k.Hana), pages, "the stop alone changes no page")
			expect.Equal(t, openedByKeys(k, k.Hana), keys, "and gives her nothing to decrypt")

			k.ChangeEverything()
			later := k.Join("Lars Later", core.RoleLead)
			news := []string{storetest.ChangedPhone, storetest.ChangedFlight, storetest.ChangedAddress, storetest.HostsMessage}
			k.WantNone("her keys", openedByKeys(k, k.Hana), news...)
			k.WantNone("her pages", k.Pages(k.Hana), append(news, "LGW", "Gatwick", k.NewBooking.String())...)
			k.WantAll("her pages", k.Pages(k.Hana), "Ada Guest")
			_, err := k.Hana.Do(t.Context(), bookings.CancelBooking{Booking: k.NewBooking, Reason: core.ReasonOther})
			expect.Equal(t, core.CodeOf(err), core.NotFound)
			for _, s := range []*sqlite.Store{k.Lead, k.Coordinator, later} {
				k.WantAll("the pages of another lead", k.Pages(s), news...)
			}
			k.WantAll("the new host's keys", openedByKeys(k, k.NewHost), news...)

			k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "It was a mistake."})
			if tie.roles != core.RoleHost { // the new booking has replaced hers
				k.WantAll("her pages after the stop has ended", k.Pages(k.Hana), storetest.ChangedFlight, "LGW")
			}
			expect.Equal(t, storetest.Digest(t, k.Hana), storetest.Digest(t, k.Lead))
		})
	}
}

func TestAStoppedLeadKeepsHerOwnBookingAndOtherGuests(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	k.StopHana()
	k.ChangeEverything()

	_, err := k.Hana.Do(t.Context(), arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamPastoral, Person: k.Person(k.Hana)})
	expect.Equal(t, core.CodeOf(err), core.Changed)
	for _, b := range storetest.Must(k.Hana.RoomDetail(t.Context(), k.NewRoom)).Bookings {
		expect.Equal(t, slices.Contains(b.Facts.People, k.Guest), false, "the new room's calendar")
	}

	k.Do(k.Lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.Clock.Time), Nights: 7}, Personal: core.Personal{Given: "Bea", Family: "Second"},
	})
	k.WantAll("another guest", k.Pages(k.Hana), "Second")
	k.Do(k.Lead, bookings.WriteLetter{About: k.WithHana, Text: "Please phone me."})
	k.Do(k.Hana, bookings.WriteLetter{About: k.WithHana, Text: "I will."})
	expect.Len(t, storetest.Must(k.Hana.Thread(t.Context(), k.WithHana)), 2)
	expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)).State, core.StateCancelled, "the new booking replaced it")
}

func TestAStoppedDriverIsEmailedOnlyThatThePickupHasEnded(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	node := k.Join("Always-on computer", core.RoleVolunteer)
	k.Do(k.Coordinator, members.NameNode{Device: node.Device()})
	k.Do(k.Hana, amend.SetContact{Email: new("hana@example.org")})
	k.Do(k.NewHost, amend.SetContact{Email: new("nora@example.org")})
	k.MatchWithHana(core.OfferPickup)
	emails := func(to string) (text string) {
		for _, e := range storetest.Must(node.DueEmails(t.Context(), 0)) {
			if strings.HasPrefix(e.To, to) {
				text += e.Subject + e.Body
			}
		}
		return text
	}
	before := emails("hana")
	k.WantAll("before the stop", before, "LHR")
	k.StopHana()
	k.ChangeEverything()
	expect.Equal(t, emails("hana"), before)
	k.WantAll("the new host's emails", emails("nora"), "LGW")

	k.Do(k.Lead, volunteers.TakeBackPairing{Pairing: k.WithHana, Reason: core.ReasonPlansChanged})
	k.WantAll("the last email", emails("hana"), "cancelled")
	k.WantNone("the last email", emails("hana"), "LGW", "GU2")

	k.Clock.Time = k.Clock.Time.AddDate(0, 0, 6)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.NewBooking, On: k.Dates.From + 2})
	k.Do(k.Lead, bookings.CorrectBooking{Booking: k.NewBooking, Dates: core.Range{From: k.Dates.From + 3}})
	k.WantAll("the new host's correction", emails("nora"), "corrected")
	k.WantNone("after a correction", emails("hana"), "corrected")
}

func TestAHostCannotOpenWhatHerGuestConfides(t *testing.T) {
	const words = "My host frightens me."
	for _, roles := range []core.Roles{core.RoleHost | core.RoleLead, core.RoleHost} {
		k := storetest.NewKeptAway(t, roles)
		k.NameHana(core.TeamPastoral)
		k.BookWithHana()
		k.Do(k.Lead, arrivals.RecordMessage{Arrival: k.Guest, Topic: arrivals.MessageTalk, Words: words})
		k.WantAll("a later lead", openedByKeys(k, k.Join("Lars Later", core.RoleLead)), words)
		k.WantNone("the host", openedByKeys(k, k.Hana), words)
	}
}

func TestAComputerThatAReportedRegistrarAddsMustBeConfirmed(t *testing.T) {
	const report, note = "She comes into the room.", "The police have been told."
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleRegistrar)
	k.BookWithHana()
	incident := k.Do(k.Lead, safety.StopPlacements{Subject: k.Person(k.Hana), Why: report})
	invitation := storetest.Must(k.Hana.Invite(t.Context(), members.InvitePerson{Person: k.Person(k.Lead)}))
	spare := k.Add(joinWith(t, k.Clock, invitation))
	k.Do(k.Lead, safety.AddNote{Incident: incident, Text: note})
	k.ChangeEverything()

	k.WantNone("its keys", openedByKeys(k, spare), report, note, storetest.ChangedPhone, storetest.ChangedAddress)
	k.WantNone("its pages", k.Pages(spare), k.NewBooking.String())
	expect.Len(t, storetest.Must(safety.ReadAll(t.Context(), spare, safety.Stops)), 0)
	k.WantAll("it is warned", k.Pages(spare), safety.StopsAwaited)
	k.WantAll("the coordinator's tasks", k.Pages(k.Coordinator), "Check that Lea Lead really has a new computer")
	confirm := safety.ConfirmComputers{Person: k.Person(k.Lead)}
	_, err := spare.Do(t.Context(), confirm)
	expect.Equal(t, core.CodeOf(err), core.Refused)

	k.Do(k.Coordinator, confirm)
	k.WantAll("its keys", openedByKeys(k, spare), report, note)
	k.WantAll("its pages", k.Pages(spare), storetest.ChangedPhone, storetest.ChangedAddress)
	k.WantNone("the coordinator's tasks", k.Pages(k.Coordinator), "really has a new computer")
}

func TestTheReasonForRefilingAnIncidentIsKeptFromAStoppedLead(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleVolunteer|core.RoleLead)
	k.MatchWithHana(core.OfferBuddy)
	k.StopHana()
	stay := k.Book(k.NewHost, k.NewRoom)
	incident := k.Do(k.Lead, safety.Report{Person: k.Person(k.NewHost), Kind: safety.KindMoney, Text: "The rent is too high."})
	k.Do(k.Coordinator, safety.CorrectIncident{Incident: incident, Booking: stay, Text: "She now lives with Nora."})
	k.WantAll("the lead's keys", openedByKeys(k, k.Lead), "lives with Nora")
	k.WantNone("Hana's keys", openedByKeys(k, k.Hana), "lives with Nora")
}

func TestACoordinatorCoversATrustWhoseOnlyLeadIsStopped(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	driver := k.Join("Dai Driver", core.RoleVolunteer)
	offer := k.Do(driver, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	k.StopHana()
	k.ChangeEverything()
	const cover = "cover_trust"
	expect.Equal(t, k.HasTask(k.Coordinator, command.TaskMeetArrival), false, "the trust has another lead")
	expect.Equal(t, k.HasTask(k.Coordinator, cover), false)

	k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(k.Lead), Org: "RTP", Roles: core.RoleLead})
	expect.Equal(t, k.HasTask(k.Coordinator, command.TaskMeetArrival), true, "nobody is meeting her")
	expect.Equal(t, k.HasTask(k.Coordinator, cover), true)
	for _, s := range []*sqlite.Store{k.Hana, k.Lead} {
		expect.Equal(t, k.HasTask(s, command.TaskMeetArrival), false)
		expect.Equal(t, k.HasTask(s, cover), false)
	}

	k.Do(driver, volunteers.AcceptPairing{Pairing: k.Do(k.Coordinator, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})})
	const laterPhone = "07700 900555"
	k.Do(k.Coordinator, arrivals.ChangeArrival{
		Arrival:  k.Guest,
		Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 1)) + 7200, Airport: "LGW", Nights: 28},
		Personal: &core.Personal{Given: "Ada", Family: "Guest", Phone: laterPhone, Flight: storetest.ChangedFlight},
	})
	k.WantAll("her host's keys", openedByKeys(k, k.NewHost), laterPhone)
	k.WantAll("her driver's keys", openedByKeys(k, driver), laterPhone)
	k.WantNone("the stopped lead's keys", openedByKeys(k, k.Hana), laterPhone)

	k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "It was a mistake."})
	expect.Equal(t, k.HasTask(k.Coordinator, cover), false)
}

func TestNobodyIsToldToContactAStoppedLead(t *testing.T) {
	k := storetest.NewLedByHana(t)
	node, driver := k.Join("Always-on computer", core.RoleVolunteer), k.Join("Dai Driver", core.RoleVolunteer)
	k.Do(k.Coordinator, members.NameNode{Device: node.Device()})
	k.Do(driver, amend.SetContact{Email: new("dai@example.org")})
	k.Do(k.NewHost, amend.SetContact{Email: new("nora@example.org")})
	offer := k.Do(driver, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	pickup := k.Do(k.Hana, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	k.Do(driver, volunteers.AcceptPairing{Pairing: pickup})
	emails := func() (text string) {
		for _, e := range storetest.Must(node.DueEmails(t.Context(), 0)) {
			text += e.To + e.Body
		}
		return text
	}
	expect.Equal(t, storetest.Must(driver.Plan(t.Context(), pickup)).LeadName, "Hana Host")
	k.WantAll("emails before the stop", emails(), "Hana")

	k.StopHana()
	k.ChangeEverything()
	expect.Equal(t, storetest.Must(driver.Plan(t.Context(), pickup)).LeadName, "", "she asked him, and nobody has replaced her")
	expect.Equal(t, storetest.Must(k.NewHost.Plan(t.Context(), k.NewBooking)).LeadName, "Lea Lead", "who asked")
	k.WantNone("the new host's keys", openedByKeys(k, k.NewHost), "900555")
	k.WantAll("emails", emails(), "dai@", "nora@")
	k.WantNone("emails", emails(), "Hana")

	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamLead, Person: k.Person(k.Lead)})
	expect.Equal(t, storetest.Must(driver.Plan(t.Context(), pickup)).LeadName, "Lea Lead")
}

func TestAPastoralContactDoesNotPassWorriesToAStoppedLead(t *testing.T) {
	const worry = "She is afraid of her first host."
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	pastoral := k.Join("Pia Carer", core.RoleRegistrar) // who cannot read stops
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamPastoral, Person: k.Person(pastoral)})
	k.StopHana()
	k.Do(k.Lead, arrivals.RecordAnswers{Arrival: k.Guest, Texts: map[core.Field]string{core.FieldWorries: worry}})
	k.Do(pastoral, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	k.WantAll("the pastoral contact's keys", openedByKeys(k, pastoral), worry)
	k.WantNone("the stopped host's keys", openedByKeys(k, k.Hana), worry)
}
