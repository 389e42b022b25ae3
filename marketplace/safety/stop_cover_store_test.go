package safety_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func TestAStoppedLeadCannotExportAShortListOfRent(t *testing.T) {
	for name, stop := range map[string]func(*storetest.KeptAway){
		"a booking that she cannot see": func(k *storetest.KeptAway) { k.BookWithHana(); k.StopHana(); k.ChangeEverything() },
		"one that she sees as it was": func(k *storetest.KeptAway) {
			k.MatchWithHana(core.OfferBuddy)
			k.NewBooking = k.Book(k.NewHost, k.NewRoom)
			k.StopHana()
		},
	} {
		t.Run(name, func(t *testing.T) {
			k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead|core.RoleVolunteer)
			k.Do(k.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 10, ViaTrust: true}})
			month := func(s *sqlite.Store) *payment.Month {
				return storetest.Must(payment.ReadMonth(t.Context(), s, "RXX", k.Dates.From, core.DateOf(k.Clock.Time)))
			}
			stop(k)
			expect.Len(t, month(k.Hana).Warnings(), 0, "the guest may still be in her house")

			k.Clock.RunOn(t, 4, k.Everyone...)
			k.Do(k.Lead, bookings.MarkArrived{Booking: k.NewBooking, On: k.Dates.From})
			for _, when := range []string{"before another lead's export", "after it"} {
				hers := month(k.Hana)
				expect.Equal(t, hers.Owed+hers.List.Total(), 0, when)
				expect.Equal(t, slices.ContainsFunc(hers.Warnings(), func(s string) bool { return strings.Contains(s, "every stay") }), true, when)
				expect.Len(t, hers.Unchecked(), 0, when)
				expect.Len(t, hers.ListNotes(), 0, "no advice on what to pay")
				_, err := k.Hana.Do(t.Context(), hers.List)
				expect.Equal(t, core.CodeOf(err), core.Changed, when)
				_, changes := storetest.Must(k.Hana.PaymentBooks(t.Context(), "RXX")).Review()
				expect.Len(t, changes, 0, when)

				whole := month(k.Lead).List
				expect.Equal(t, whole.Total(), 4714, "3 nights at £110 a week")
				storetest.Must(k.Lead.Do(t.Context(), whole))
				k.Share()
			}

			k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "It was a mistake."})
			expect.Equal(t, month(k.Hana).List.Total(), 4714)
			storetest.Must(k.Hana.Do(t.Context(), month(k.Hana).List))
		})
	}
}

func TestNoStepWaitsForAStoppedLead(t *testing.T) {
	k := storetest.NewLedByHana(t)
	k.Do(k.Hana, new(storetest.Must(k.Hana.Journey(t.Context(), k.Guest))).Tick(core.StepPack, core.StepDone, 0))
	expect.Equal(t, k.HasTask(k.Lead, arrivals.TaskJourneySteps), false, "they are Hana's")
	k.StopHana()
	k.ChangeEverything()
	k.WantAll("another lead's tasks", k.Pages(k.Lead), "Ada Guest: Send the arrival pack")
}

func TestLeadsAreWarnedOfARoomThatAStoppedLeadChose(t *testing.T) {
	k := storetest.NewLedByHana(t)
	k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(k.Lead), Org: "RTP", Roles: core.RoleLead})
	storetest.Do(t, k.Coordinator, safety.StopPlacements{Subject: k.Person(k.Hana)}) // it has not reached her yet
	next := k.Do(k.Hana, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates, Instead: k.WithHana})
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: next})

	const warning = "Hana Host must be kept away from this guest, but requested the room"
	task := storetest.Must(k.Coordinator.Agenda(t.Context(), today.Query{Kind: "move_guest", Limit: 1})).Tasks[0]
	k.WantAll("the task", task.Detail+task.Also, warning, "Do not discuss the guest’s plans with Hana Host")
	k.WantNone("the task", task.Detail, "phone the lead")
	k.WantAll("the booking", strings.Join(storetest.Must(k.Coordinator.BookingDetail(t.Context(), next)).Cautions, " "), warning)
}

func TestAStoppedLeadsReportsLeaveOutTheNextRoom(t *testing.T) {
	k := storetest.NewLedByHana(t)
	k.StopHana()
	k.ChangeEverything()
	k.Clock.RunOn(t, 4, k.Everyone...)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.NewBooking, On: k.Dates.From})
	for s, rows := range map[*sqlite.Store]int{k.Hana: 0, k.Lead: 1} {
		expect.Len(t, storetest.Must(s.Stays(t.Context(), nights.Filter{})), rows)
		expect.Len(t, storetest.Must(s.Nights(t.Context(), nights.Filter{By: nights.ByArea})), rows)
	}
}

func TestAStoppedLeadIsKeptFromWhoeverSharesTheNextRoom(t *testing.T) {
	k := storetest.NewLedByHana(t)
	double := storetest.Must(k.NewHost.RoomDetail(t.Context(), k.NewRoom)).Facts
	double.Guests = 2
	k.Do(k.NewHost, rooms.ChangeRoom{Room: k.NewRoom, Facts: double})
	sharer := k.Do(k.Lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 1)), Nights: 28}, Personal: core.Personal{Given: "Bea"},
	})
	k.StopHana()
	k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana, Side: core.SideGuest, Reason: core.ReasonOther})
	both := k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{sharer, k.Guest}, Dates: k.Dates})
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: both})
	k.Do(k.Lead, bookings.ConfirmBooking{Booking: both})

	for _, row := range storetest.Must(k.Hana.Gaps(t.Context(), arrivals.GapFilter{})).Rows {
		expect.Equal(t, row.Arrival == sharer, false, "she would seem to have no bed")
	}
	other := storetest.AddRoom(t, k.Coordinator, k.Clock, 2)
	k.Share()
	_, err := k.Hana.Do(t.Context(), bookings.RequestBooking{Room: other, Arrivals: []core.ID{sharer}, Dates: k.Dates})
	expect.Contains(t, core.Sentence(err), "ask another lead") // so she cannot be booked twice
}

func TestAStoppedLeadIsNotPromptedToAskAboutTheGuest(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleLead)
	k.NameHana(core.TeamLead)
	booking := k.Book(k.NewHost, k.NewRoom)
	k.StopHana()
	k.Do(k.NewHost, bookings.WriteLetter{About: booking, Text: storetest.HostsMessage})
	expect.Equal(t, k.HasTask(k.Lead, "read_message"), true)
	expect.Equal(t, k.HasTask(k.Hana, "read_message"), false)
	expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), booking)).UnreadableMessages, "")

	var choices leaver.Choices
	expect.NoError(t, k.Coordinator.WithView(t.Context(), func(v command.View) (err error) {
		choices, err = leaver.ChoicesFor(v, k.Person(k.Lead))
		return err
	}))
	expect.Equal(t, choices.Successors, []core.ID{k.Person(k.Coordinator)})
}

func TestAStoppedLeadSeesAMoveFromHerHouseAsADeparture(t *testing.T) {
	k := storetest.NewLedByHana(t)
	k.Clock.RunOn(t, 3, k.Everyone...)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
	k.Do(k.Lead, payment.SetDefault{Org: "RXX", From: k.Dates.From, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	storetest.Must(k.Lead.Do(t.Context(), storetest.Must(k.Lead.PaymentBooks(t.Context(), "RXX")).List(k.Dates.From)))
	k.StopHana()
	k.Dates.From = core.DateOf(k.Clock.Time)
	next := k.Book(k.NewHost, k.NewRoom)
	k.Do(k.Lead, bookings.MoveBooking{Booking: k.WithHana, To: next})
	k.Do(k.Lead, bookings.MarkArrived{Booking: next})
	expect.Equal(t, storetest.Must(k.Hana.ArrivalDetail(t.Context(), k.Guest)).BedState, core.StateEndedEarly)

	k.Clock.RunOn(t, 2, k.Everyone...)
	for _, s := range []*sqlite.Store{k.Lead, k.Coordinator} { // neither has the other's list
		storetest.Must(s.Do(t.Context(), storetest.Must(s.PaymentBooks(t.Context(), "RXX")).List(k.Dates.From)))
		k.Clock.RunOn(t, 1, k.Everyone...)
	}
	k.Share()
	expect.Equal(t, k.HasTask(k.Lead, "exported_rent_changed"), true)
	expect.Equal(t, k.HasTask(k.Hana, "exported_rent_changed"), false, "its totals would reveal the new rent")
}

func TestAStoppedLeadCannotUndoHerReplacement(t *testing.T) {
	k := storetest.NewLedByHana(t)
	k.StopHana()
	k.Do(k.Coordinator, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamLead, Person: k.Person(k.Coordinator)})
	k.WantAll("another lead's pages", k.Pages(k.Lead), "named themselves")
	k.WantNone("her pages", k.Pages(k.Hana), "named themselves")
	_, err := k.Hana.Do(t.Context(), arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamLead, Person: k.Person(k.Hana)})
	expect.Equal(t, core.CodeOf(err), core.Changed)
}

func TestAStoppedLeadsFirstArrangementIsHerLast(t *testing.T) {
	k := storetest.NewLedByHana(t)
	offer := k.Do(k.Join("Dai Driver", core.RoleVolunteer), volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	k.StopHana()
	k.Do(k.Hana, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	_, err := k.Hana.Do(t.Context(), bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates, Instead: k.WithHana})
	expect.Equal(t, core.CodeOf(err), core.Changed)
}

func TestAStoppedLeadHasNoTasksOrNightsForABookingThatHasChanged(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleLead)
	k.NameHana(core.TeamLead)
	booking := k.Book(k.NewHost, k.NewRoom)
	k.StopHana()
	k.Clock.RunOn(t, 4, k.Everyone...)
	expect.Equal(t, k.HasTask(k.Hana, command.TaskMarkArrived), true)
	k.Do(k.NewHost, bookings.MarkArrived{Booking: booking, On: k.Dates.From})
	expect.Equal(t, k.HasTask(k.Hana, command.TaskMarkArrived), false)
	expect.Len(t, storetest.Must(k.Hana.Stays(t.Context(), nights.Filter{})), 0)
}

func TestACopyOfAHostsDataDoesNotShowAStoppedLeadTheNextRoom(t *testing.T) {
	k := storetest.NewLedByHana(t)
	k.StopHana()
	sections := func(s *sqlite.Store) int {
		return len(storetest.Must(held.ReadMember(t.Context(), s, storetest.Must(s.Reference(t.Context())), k.Person(k.NewHost))).Sections)
	}
	before := sections(k.Hana)
	k.ChangeEverything()
	confirmed := core.NoticeKey{Person: k.Person(k.NewHost), Kind: "confirmed", About: k.NewBooking}
	k.Do(k.Lead, bookings.RecordNotices{{Key: confirmed, Outcome: core.NoticePhoned}})
	expect.Equal(t, sections(k.Hana), before)
	expect.AtLeast(t, sections(k.Lead), before+1)
}
