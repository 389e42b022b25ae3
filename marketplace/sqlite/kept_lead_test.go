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
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// hasTask reports whether someone has a task of a kind.
func (k *keeping) hasTask(s *sqlite.Store, kind core.TaskKind) bool {
	return sure(s.Agenda(k.t.Context(), today.Query{Kind: kind, Limit: 10})).TotalTasks > 0
}

func TestACoordinatorCoversATrustWhoseOnlyLeadIsStopped(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	driver := k.join("Dai Driver", core.RoleVolunteer)
	offer := k.do(driver, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	k.stop()
	k.changeEverything()
	const cover = "cover_trust"
	expect.Equal(t, k.hasTask(k.coordinator, command.TaskMeetArrival), false, "the trust has another lead")
	expect.Equal(t, k.hasTask(k.coordinator, cover), false)

	k.do(k.coordinator, members.ChangeRoles{Person: k.person(k.lead), Org: "RTP", Roles: core.RoleLead})
	expect.Equal(t, k.hasTask(k.coordinator, command.TaskMeetArrival), true, "nobody is meeting her")
	expect.Equal(t, k.hasTask(k.coordinator, cover), true)
	for _, s := range []*sqlite.Store{k.hana, k.lead} {
		expect.Equal(t, k.hasTask(s, command.TaskMeetArrival), false)
		expect.Equal(t, k.hasTask(s, cover), false)
	}

	k.do(driver, volunteers.AcceptPairing{Pairing: k.do(k.coordinator, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest})})
	const laterPhone = "07700 900555"
	k.do(k.coordinator, arrivals.ChangeArrival{
		Arrival:  k.guest,
		Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 1)) + 7200, Airport: "LGW", Nights: 28},
		Personal: &core.Personal{Given: "Ada", Family: "Guest", Phone: laterPhone, Flight: newFlight},
	})
	k.wantAll("her host's keys", k.keys(k.newHost), laterPhone)
	k.wantAll("her driver's keys", k.keys(driver), laterPhone)
	k.wantNone("the stopped lead's keys", k.keys(k.hana), laterPhone)

	k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "It was a mistake."})
	expect.Equal(t, k.hasTask(k.coordinator, cover), false)
}

func TestAStoppedLeadCannotExportAShortListOfRent(t *testing.T) {
	for name, stop := range map[string]func(*keeping){
		"a booking that she cannot see": func(k *keeping) { k.hosts(); k.stop(); k.changeEverything() },
		"one that she sees as it was":   func(k *keeping) { k.helps(core.OfferBuddy); k.newBooking = k.book(k.newHost, k.newRoom); k.stop() },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKeeping(t, core.RoleHost|core.RoleLead|core.RoleVolunteer)
			k.do(k.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 10, ViaTrust: true}})
			month := func(s *sqlite.Store) *payment.Month {
				return sure(payment.ReadMonth(t.Context(), s, "RXX", k.dates.From, core.DateOf(k.c.now)))
			}
			stop(k)
			expect.Len(t, month(k.hana).Warnings(), 0, "the guest may still be in her house")

			k.c.runOn(t, 4, k.everyone...)
			k.do(k.lead, bookings.MarkArrived{Booking: k.newBooking, On: k.dates.From})
			for _, when := range []string{"before another lead's export", "after it"} {
				hers := month(k.hana)
				expect.Equal(t, hers.Owed+hers.List.Total(), 0, when)
				expect.Equal(t, slices.ContainsFunc(hers.Warnings(), func(s string) bool { return strings.Contains(s, "every stay") }), true, when)
				expect.Len(t, hers.Unchecked(), 0, when)
				expect.Len(t, hers.ListNotes(), 0, "no advice on what to pay")
				_, err := k.hana.Do(t.Context(), hers.List)
				expect.Equal(t, core.CodeOf(err), core.Changed, when)
				_, changes := sure(k.hana.PaymentBooks(t.Context(), "RXX")).Review()
				expect.Len(t, changes, 0, when)

				whole := month(k.lead).List
				expect.Equal(t, whole.Total(), 4714, "3 nights at £110 a week")
				sure(k.lead.Do(t.Context(), whole))
				k.share()
			}

			k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "It was a mistake."})
			expect.Equal(t, month(k.hana).List.Total(), 4714)
			sure(k.hana.Do(t.Context(), month(k.hana).List))
		})
	}
}

// newLedByHana has Hana as the guest's named lead and her host.
func newLedByHana(t *testing.T) *keeping {
	t.Helper()
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.do(k.hana, amend.SetContact{Phone: new("07700 900555")})
	k.isNamed(core.TeamLead)
	k.hosts()
	return k
}

func TestNobodyIsToldToContactAStoppedLead(t *testing.T) {
	k := newLedByHana(t)
	node, driver := k.join("Always-on computer", core.RoleVolunteer), k.join("Dai Driver", core.RoleVolunteer)
	k.do(k.coordinator, members.NameNode{Device: node.Device()})
	k.do(driver, amend.SetContact{Email: new("dai@example.org")})
	k.do(k.newHost, amend.SetContact{Email: new("nora@example.org")})
	offer := k.do(driver, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	pickup := k.do(k.hana, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest})
	k.do(driver, volunteers.AcceptPairing{Pairing: pickup})
	emails := func() (text string) {
		for _, e := range sure(node.DueEmails(t.Context(), 0)) {
			text += e.To + e.Body
		}
		return text
	}
	expect.Equal(t, sure(driver.Plan(t.Context(), pickup)).LeadName, "Hana Host")
	k.wantAll("emails before the stop", emails(), "Hana")

	k.stop()
	k.changeEverything()
	expect.Equal(t, sure(driver.Plan(t.Context(), pickup)).LeadName, "", "she asked him, and nobody has replaced her")
	expect.Equal(t, sure(k.newHost.Plan(t.Context(), k.newBooking)).LeadName, "Lea Lead", "who asked")
	k.wantNone("the new host's keys", k.keys(k.newHost), "900555")
	k.wantAll("emails", emails(), "dai@", "nora@")
	k.wantNone("emails", emails(), "Hana")

	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamLead, Person: k.person(k.lead)})
	expect.Equal(t, sure(driver.Plan(t.Context(), pickup)).LeadName, "Lea Lead")
}

func TestNoStepWaitsForAStoppedLead(t *testing.T) {
	k := newLedByHana(t)
	k.do(k.hana, new(sure(k.hana.Journey(t.Context(), k.guest))).Tick(core.StepPack, core.StepDone, 0))
	expect.Equal(t, k.hasTask(k.lead, arrivals.TaskJourneySteps), false, "they are Hana's")
	k.stop()
	k.changeEverything()
	k.wantAll("another lead's tasks", k.pages(k.lead), "Ada Guest: Send the arrival pack")
}

func TestLeadsAreWarnedOfARoomThatAStoppedLeadChose(t *testing.T) {
	k := newLedByHana(t)
	k.do(k.coordinator, members.ChangeRoles{Person: k.person(k.lead), Org: "RTP", Roles: core.RoleLead})
	do(t, k.coordinator, safety.StopPlacements{Subject: k.person(k.hana)}) // it has not reached her yet
	next := k.do(k.hana, bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{k.guest}, Dates: k.dates, Instead: k.own})
	k.do(k.newHost, bookings.AcceptBooking{Booking: next})

	const warning = "Hana Host must be kept away from this guest, but requested the room"
	task := sure(k.coordinator.Agenda(t.Context(), today.Query{Kind: "move_guest", Limit: 1})).Tasks[0]
	k.wantAll("the task", task.Detail+task.Also, warning, "Do not discuss the guest’s plans with Hana Host")
	k.wantNone("the task", task.Detail, "phone the lead")
	k.wantAll("the booking", strings.Join(sure(k.coordinator.BookingDetail(t.Context(), next)).Cautions, " "), warning)
}

func TestAStoppedLeadsReportsLeaveOutTheNextRoom(t *testing.T) {
	k := newLedByHana(t)
	k.stop()
	k.changeEverything()
	k.c.runOn(t, 4, k.everyone...)
	k.do(k.lead, bookings.MarkArrived{Booking: k.newBooking, On: k.dates.From})
	for s, rows := range map[*sqlite.Store]int{k.hana: 0, k.lead: 1} {
		expect.Len(t, sure(s.Stays(t.Context(), nights.Filter{})), rows)
		expect.Len(t, sure(s.Nights(t.Context(), nights.Filter{By: nights.ByArea})), rows)
	}
}

func TestAStoppedLeadIsKeptFromWhoeverSharesTheNextRoom(t *testing.T) {
	k := newLedByHana(t)
	double := sure(k.newHost.RoomDetail(t.Context(), k.newRoom)).Facts
	double.Guests = 2
	k.do(k.newHost, rooms.ChangeRoom{Room: k.newRoom, Facts: double})
	sharer := k.do(k.lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 1)), Nights: 28}, Personal: core.Personal{Given: "Bea"},
	})
	k.stop()
	k.do(k.lead, bookings.CancelBooking{Booking: k.own, Side: core.SideGuest, Reason: core.ReasonOther})
	both := k.do(k.lead, bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{sharer, k.guest}, Dates: k.dates})
	k.do(k.newHost, bookings.AcceptBooking{Booking: both})
	k.do(k.lead, bookings.ConfirmBooking{Booking: both})

	for _, row := range sure(k.hana.Gaps(t.Context(), arrivals.GapFilter{})).Rows {
		expect.Equal(t, row.Arrival == sharer, false, "she would seem to have no bed")
	}
	other := live(t, k.coordinator, k.c, 2)
	k.share()
	_, err := k.hana.Do(t.Context(), bookings.RequestBooking{Room: other, Arrivals: []core.ID{sharer}, Dates: k.dates})
	expect.Contains(t, core.Sentence(err), "ask another lead") // so she cannot be booked twice
}

func TestAStoppedLeadIsNotPromptedToAskAboutTheGuest(t *testing.T) {
	k := newKeeping(t, core.RoleLead)
	k.isNamed(core.TeamLead)
	booking := k.book(k.newHost, k.newRoom)
	k.stop()
	k.do(k.newHost, bookings.WriteLetter{About: booking, Text: newMessage})
	expect.Equal(t, k.hasTask(k.lead, "read_message"), true)
	expect.Equal(t, k.hasTask(k.hana, "read_message"), false)
	expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), booking)).UnreadableMessages, "")

	var choices leaver.Choices
	expect.NoError(t, k.coordinator.WithView(t.Context(), func(v command.View) (err error) {
		choices, err = leaver.ChoicesFor(v, k.person(k.lead))
		return err
	}))
	expect.Equal(t, choices.Successors, []core.ID{k.person(k.coordinator)})
}

func TestAStoppedLeadSeesAMoveFromHerHouseAsADeparture(t *testing.T) {
	k := newLedByHana(t)
	k.c.runOn(t, 3, k.everyone...)
	k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
	k.do(k.lead, payment.SetDefault{Org: "RXX", From: k.dates.From, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	sure(k.lead.Do(t.Context(), sure(k.lead.PaymentBooks(t.Context(), "RXX")).List(k.dates.From)))
	k.stop()
	k.dates.From = core.DateOf(k.c.now)
	next := k.book(k.newHost, k.newRoom)
	k.do(k.lead, bookings.MoveBooking{Booking: k.own, To: next})
	k.do(k.lead, bookings.MarkArrived{Booking: next})
	expect.Equal(t, sure(k.hana.ArrivalDetail(t.Context(), k.guest)).BedState, core.StateEndedEarly)

	k.c.runOn(t, 2, k.everyone...)
	for _, s := range []*sqlite.Store{k.lead, k.coordinator} { // neither has the other's list
		sure(s.Do(t.Context(), sure(s.PaymentBooks(t.Context(), "RXX")).List(k.dates.From)))
		k.c.runOn(t, 1, k.everyone...)
	}
	k.share()
	expect.Equal(t, k.hasTask(k.lead, "exported_rent_changed"), true)
	expect.Equal(t, k.hasTask(k.hana, "exported_rent_changed"), false, "its totals would reveal the new rent")
}

func TestAStoppedLeadCannotUndoHerReplacement(t *testing.T) {
	k := newLedByHana(t)
	k.stop()
	k.do(k.coordinator, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamLead, Person: k.person(k.coordinator)})
	k.wantAll("another lead's pages", k.pages(k.lead), "named themselves")
	k.wantNone("her pages", k.pages(k.hana), "named themselves")
	_, err := k.hana.Do(t.Context(), arrivals.NameTeam{Arrival: k.guest, Role: core.TeamLead, Person: k.person(k.hana)})
	expect.Equal(t, core.CodeOf(err), core.Changed)
}

func TestAStoppedLeadsFirstArrangementIsHerLast(t *testing.T) {
	k := newLedByHana(t)
	offer := k.do(k.join("Dai Driver", core.RoleVolunteer), volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	k.stop()
	k.do(k.hana, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest})
	_, err := k.hana.Do(t.Context(), bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{k.guest}, Dates: k.dates, Instead: k.own})
	expect.Equal(t, core.CodeOf(err), core.Changed)
}

func TestAStoppedLeadHasNoTasksOrNightsForABookingThatHasChanged(t *testing.T) {
	k := newKeeping(t, core.RoleLead)
	k.isNamed(core.TeamLead)
	booking := k.book(k.newHost, k.newRoom)
	k.stop()
	k.c.runOn(t, 4, k.everyone...)
	expect.Equal(t, k.hasTask(k.hana, command.TaskMarkArrived), true)
	k.do(k.newHost, bookings.MarkArrived{Booking: booking, On: k.dates.From})
	expect.Equal(t, k.hasTask(k.hana, command.TaskMarkArrived), false)
	expect.Len(t, sure(k.hana.Stays(t.Context(), nights.Filter{})), 0)
}

func TestACopyOfAHostsDataDoesNotShowAStoppedLeadTheNextRoom(t *testing.T) {
	k := newLedByHana(t)
	k.stop()
	sections := func(s *sqlite.Store) int {
		return len(sure(held.ReadMember(t.Context(), s, sure(s.Reference(t.Context())), k.person(k.newHost))).Sections)
	}
	before := sections(k.hana)
	k.changeEverything()
	confirmed := core.NoticeKey{Person: k.person(k.newHost), Kind: "confirmed", About: k.newBooking}
	k.do(k.lead, bookings.RecordNotices{{Key: confirmed, Outcome: core.NoticePhoned}})
	expect.Equal(t, sections(k.hana), before)
	expect.AtLeast(t, sections(k.lead), before+1)
}

func TestAPastoralContactDoesNotPassWorriesToAStoppedLead(t *testing.T) {
	const worry = "She is afraid of her first host."
	k := newKeeping(t, core.RoleHost)
	k.hosts()
	pastoral := k.join("Pia Carer", core.RoleRegistrar) // who cannot read stops
	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamPastoral, Person: k.person(pastoral)})
	k.stop()
	k.do(k.lead, arrivals.RecordAnswers{Arrival: k.guest, Texts: map[core.Field]string{core.FieldWorries: worry}})
	k.do(pastoral, members.ChangeRoles{Person: k.person(k.hana), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	k.wantAll("the pastoral contact's keys", k.keys(pastoral), worry)
	k.wantNone("the stopped host's keys", k.keys(k.hana), worry)
}
