package forms_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// stay is Ada's 4 weeks with Beth, who is also a lead. Graham drives her and is her buddy. Nothing is recorded after the booking.
type stay struct {
	*storetest.World
	lead, host, volunteer *storetest.Computer
	ada, booking          core.ID
	nights                core.Range
	homes                 int
	desk                  *uitest.Desk
}

func newStay(t *testing.T, daysAfterLanding int) *stay {
	test.NewTempApp(t)
	s := &stay{World: &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}}
	f := markettest.Founding(core.DateOf(s.Now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles | core.RoleLead, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	s.lead = s.Add(sqlite.Found(t.Context(), t.TempDir(), founding, s.Options()))
	s.host = s.Invite(s.lead, members.InvitePerson{Name: "Beth Carver", Org: f.Org, Roles: core.RoleHost | core.RoleLead})
	s.volunteer = s.Invite(s.lead, members.InvitePerson{Name: "Graham Tull", Org: f.Org, Roles: core.RoleVolunteer})
	s.Do(s.lead, arrivals.ChooseSteps{Short: true})

	lands := s.Now.AddDate(0, 0, 20)
	s.nights = core.Range{From: core.DateOf(lands), To: core.DateOf(lands) + 28}
	s.ada = s.Do(s.lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: f.Org, Group: "nurse", At: core.InstantOf(lands), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Alder", Phone: "07700 900052"},
	}).Began[0]
	s.Do(s.lead, arrivals.NameTeam{Arrival: s.ada, Role: core.TeamPastoral, Name: "Pat Example"})
	s.booking = s.book(s.host, bookings.RequestBooking{Dates: s.nights})
	for _, offer := range []core.OfferFacts{{Kind: core.OfferPickup, Airports: []string{"LHR"}, Capacity: 1}, {Kind: core.OfferBuddy, Capacity: 1}} {
		ask := volunteers.AskVolunteer{Offer: s.Do(s.volunteer, volunteers.MakeOffer{Facts: offer}).Began[0], Arrival: s.ada}
		s.Do(s.volunteer, volunteers.AcceptPairing{Pairing: s.Do(s.lead, ask).Began[0]})
	}
	s.Now = lands.AddDate(0, 0, daysAfterLanding)
	return s
}

func (s *stay) book(host *storetest.Computer, request bookings.RequestBooking) core.ID {
	s.homes++
	home := s.Do(host, rooms.AddHome{LodgerLimit: 2, Address: fmt.Sprint(s.homes, " Mill Lane, Guildford")}).Began[0]
	checked := core.DateOf(s.Now) - 5
	room := s.Do(host, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Shared: core.SharedYes,
			Included: core.IncludesBills, Guests: 1, Household: core.Household{Adults: 2}, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Attic"}, Week: 9800, Live: true,
		Safety: rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
	}).Began[0]
	request.Room, request.Arrivals = room, []core.ID{s.ada}
	booking := s.Do(s.lead, storetest.DespiteStop(request)).Began[0]
	s.Do(host, bookings.AcceptBooking{Booking: booking})
	s.Do(s.lead, bookings.ConfirmBooking{Booking: booking, KeepOthers: true})
	return booking
}

func (s *stay) open(as *storetest.Computer, step string) fyne.CanvasObject {
	me, err := as.Me(s.T.Context())
	expect.NoError(s.T, err)
	s.desk = uitest.New(s.T)
	s.desk.Person, s.desk.Time = me, s.Now
	s.desk.Do = func(c command.Command) (command.Receipt, error) { return as.Do(s.T.Context(), c) }
	forms.OpenGuestCall(s.desk, as, s.ada, step)
	expect.Len(s.T, s.desk.Failed, 0)
	return s.desk.Dialogs[0].Content
}

// answer takes part of each question, followed by its answer.
func (s *stay) answer(pairs ...string) {
	for pair := range slices.Chunk(pairs, 2) {
		field := uitest.Find(s.desk.Dialogs[0].Content, func(f *xwidget.Field) bool { return strings.Contains(f.Label, pair[0]) })
		switch control := field.Control.(type) {
		case *xwidget.RadioGroup:
			for range control.Options {
				if control.Value() != pair[1] {
					control.TypedKey(&fyne.KeyEvent{Name: fyne.KeyRight})
				}
			}
			expect.Equal(s.T, control.Value(), pair[1])
		case *xwidget.DateField:
			control.SetText(pair[1])
		}
	}
}

func (s *stay) save() (closed bool) {
	s.desk.Dialogs[0].Verbs[1].Do()
	return s.desk.Dialogs[0].Closed
}

func (s *stay) booked() bookings.BookingDetail {
	b, err := s.lead.BookingDetail(s.T.Context(), s.booking)
	expect.NoError(s.T, err)
	return b
}

// home returns the titles of the lead's tasks that are not quiet.
func (s *stay) home() (titles string) {
	agenda, err := s.lead.Agenda(s.T.Context(), today.Query{Every: true, Current: true, Limit: 50})
	expect.NoError(s.T, err)
	for _, task := range agenda.Tasks {
		titles += task.Title + "\n"
		for _, way := range task.Ways() {
			titles += way.Label + "\n"
		}
	}
	return titles
}

func TestOnlyWhatIsAnsweredIsSaved(t *testing.T) {
	s := newStay(t, 2)
	expect.Contains(t, s.home(), "Check that Ada Alder has arrived safely")
	expect.Lacks(t, s.home(), "Did Ada Alder arrive")
	form := s.open(s.lead, catchup.First)
	uitest.Wants(t, form, "07700 900052", "move in with Beth Carver", "Graham Tull meet", "feel safe", "right to rent")
	uitest.Lacks(t, form, "induction", "buddy", "move out")
	s.answer("move in", "Not coming")
	uitest.Button(form, "Clear answers").OnTapped()
	s.answer("airport", "Yes", "feel safe", "Yes", "stay going", "Badly")
	expect.Equal(t, s.save(), true)

	expect.Equal(t, s.booked().State, core.StateConfirmed)
	expect.Lacks(t, s.home(), "arrived safely")
	expect.Contains(t, s.home(), "Did Ada Alder arrive")
	expect.Contains(t, s.home(), "Talk to Ada Alder about their stay")
	uitest.Lacks(t, s.open(s.lead, catchup.First), "airport", "feel safe")
}

func TestKeptDatesAreWhatACallRecords(t *testing.T) {
	s := newStay(t, -5)
	guest, err := s.lead.ArrivalDetail(t.Context(), s.ada)
	expect.NoError(t, err)
	late := guest.Seen().Facts
	late.At += 7 * 24 * 3600
	s.Do(s.lead, arrivals.ChangeArrival{Arrival: s.ada, Facts: late})
	s.Do(s.lead, arrivals.Arrange{Arrival: s.ada, Gap: core.GapAstray})
	s.Now = s.Now.AddDate(0, 0, 13)
	uitest.Wants(t, s.open(s.lead, catchup.First), "Have they moved in with Beth Carver?",
		"Rent counts from "+s.nights.From.Time().Format("2 January"), "right to rent on "+late.At.Date().Time().Format("2 January"))
	s.answer("moved in", "Yes")
	expect.Equal(t, s.save(), true)
	expect.Equal(t, s.booked().ArrivedOn, s.nights.From)
}

func TestSafetyIsSavedOnceWhateverElseIsRefused(t *testing.T) {
	s := newStay(t, 2)
	s.open(s.lead, catchup.First)
	s.answer("move in", "Another day", "First night", s.nights.To.Long(), "feel safe", "No", "right to rent", "Another day")
	expect.Equal(t, s.save(), false)
	expect.Equal(t, s.desk.Dialogs[1].Title, "A safety incident has been opened")
	expect.Contains(t, s.home(), "arrived safely")

	s.answer("First night", (s.nights.From + 1).Long(), "right to rent", "Not yet")
	expect.Equal(t, s.save(), true)
	expect.Equal(t, s.booked().ArrivedOn, s.nights.From+1)
	expect.Equal(t, strings.Count(s.home(), "Safety incident"), 1)
	expect.Len(t, s.desk.Dialogs, 2)
}

func TestAGuestWhoHasNotMovedInKeepsTheirCall(t *testing.T) {
	s := newStay(t, 2)
	s.open(s.lead, catchup.First)
	s.answer("move in", "Not yet")
	s.save()
	expect.Equal(t, s.desk.Routes, []ui.Route{ui.ToID(ui.PageBooking, s.booking)})
	expect.Contains(t, s.home(), "arrived safely")

	rent, err := asplanned.CheckRent(t.Context(), s.lead, []payment.Addition{{Lodging: payment.Lodging{Booking: s.booking}}})
	expect.NoError(t, err)
	expect.Contains(t, rent[0].Doubt, "They had not moved in by "+(s.nights.From+2).Long())
}

// agreeMove confirms a room with Hilda from Ada's third night, and leaves Beth's booking open.
func (s *stay) agreeMove() {
	hilda := s.Invite(s.lead, members.InvitePerson{Name: "Hilda Brook", Org: "RA2", Roles: core.RoleHost})
	s.book(hilda, bookings.RequestBooking{Dates: core.Range{From: s.nights.From + 2, To: s.nights.To}, Instead: s.booking, ShortNotice: true})
}

func TestNotSafeIsSavedAgainstTheHomeThatWasSelected(t *testing.T) {
	for host, other := range map[string]string{"Beth Carver": "Hilda Brook", "Hilda Brook": "Beth Carver"} {
		s := newStay(t, 2)
		s.Do(s.lead, bookings.MarkArrived{Booking: s.booking, On: s.nights.From})
		s.agreeMove()
		form := s.open(s.lead, catchup.First)
		uitest.Lacks(t, form, "feel safe")
		expect.Equal(t, s.save(), false, "no home is selected")

		s.answer("Whose home", other, "feel safe", "No", "Whose home", host, "feel safe", "No")
		uitest.Wants(t, form, "Do they feel safe staying with "+host+"?")
		expect.Equal(t, s.save(), true)
		expect.Contains(t, s.home(), "Safety incident about "+host)
		expect.Lacks(t, s.home(), "Safety incident about "+other)
	}
}

func TestMovingIntoTheNewHomeLeavesATaskAboutTheOld(t *testing.T) {
	s := newStay(t, 2)
	s.Do(s.lead, bookings.MarkArrived{Booking: s.booking, On: s.nights.From})
	s.agreeMove()
	s.open(s.lead, catchup.First)
	s.answer("Whose home", "Hilda Brook", "move in", "Yes")
	expect.Equal(t, s.save(), true)
	expect.Equal(t, s.booked().State, core.StateArrived)
	expect.Contains(t, s.home(), "Ada Alder is recorded as staying in 2 rooms")
}

func TestSomewhereElseRecordsNothingAboutAHost(t *testing.T) {
	s := newStay(t, 2)
	s.Do(s.lead, arrivals.Arrange{Arrival: s.ada, Gap: core.GapBed, Nights: core.Range{From: s.nights.From, To: s.nights.From + 3}})
	form := s.open(s.lead, catchup.First)
	s.answer("Whose home", "Beth Carver", "move in", "Yes", "feel safe", "No", "Whose home", "Somewhere else")
	uitest.Wants(t, form, "Ask whether they feel safe where they are", "Report a problem")
	expect.Equal(t, s.save(), true)
	expect.Equal(t, s.booked().State, core.StateConfirmed)
	expect.Lacks(t, s.home(), "Safety incident")
	expect.Lacks(t, s.home(), "arrived safely")

	s.Do(s.lead, bookings.CancelBooking{Booking: s.booking})
	form = s.open(s.lead, catchup.FourWeeks)
	uitest.Wants(t, form, "Ask whether they feel safe where they are", "Report a problem")
	uitest.Lacks(t, form, "Whose home")
}

func TestTwoBookingsInOneHomeNeedNoQuestion(t *testing.T) {
	s := newStay(t, 2)
	later := core.Range{From: s.nights.To, To: s.nights.To + 14}
	next := s.Do(s.lead, bookings.RequestBooking{Room: s.booked().Room, Arrivals: []core.ID{s.ada}, Dates: later}).Began[0]
	s.Do(s.host, bookings.AcceptBooking{Booking: next})
	s.Do(s.lead, bookings.ConfirmBooking{Booking: next})
	uitest.Lacks(t, s.open(s.lead, catchup.First), "Whose home")
	s.answer("move in", "Yes")
	s.save()
	expect.Equal(t, s.booked().State, core.StateArrived)
}

func TestAStoppedHostIsOneOfTheHomes(t *testing.T) {
	s := newStay(t, 2)
	s.Do(s.lead, safety.StopPlacements{Subject: s.host.Person})
	s.agreeMove()
	form := s.open(s.lead, catchup.First)
	s.answer("Whose home", "Beth Carver")
	uitest.Wants(t, form, "Do they feel safe staying with Beth Carver?")
}

func TestAHostNeitherSeesOtherHomesNorEndsTheCall(t *testing.T) {
	s := newStay(t, 2)
	s.Do(s.lead, arrivals.NameTeam{Arrival: s.ada, Role: core.TeamLead, Person: s.host.Person})
	s.Do(s.lead, bookings.MarkArrived{Booking: s.booking, On: s.nights.From})
	s.agreeMove()
	agenda, err := s.host.Agenda(t.Context(), today.Query{Every: true, Limit: 50})
	expect.NoError(t, err)
	for _, task := range agenda.Tasks {
		expect.Lacks(t, task.Title, "arrived safely")
	}
	form := s.open(s.host, catchup.First)
	uitest.Wants(t, form, "someone else should phone")
	uitest.Lacks(t, form, "Whose home", "Hilda")
	expect.Equal(t, s.save(), true)
	journey, err := s.host.Journey(t.Context(), s.ada)
	expect.NoError(t, err)
	expect.Equal(t, journey.Called, 0)
	expect.Contains(t, s.home(), "arrived safely")
}

func TestOneLateCallRecordsAWholeStay(t *testing.T) {
	s := newStay(t, 29)
	s.open(s.lead, catchup.FourWeeks)
	s.answer("move in", "Yes", "airport", "Yes", "feel safe", "Yes", "right to rent", "Another day", "buddy", "Met", "induction", "Yes",
		"guardian", "Not yet", "next home", "Found", "Moving date", s.nights.To.Long(), "guarantor", "Not needed", "move out", "Yes")
	expect.Equal(t, s.save(), false)
	expect.Equal(t, s.booked().State, core.StateArrived, "the departure waits for the check")

	s.answer("right to rent", "Yes")
	expect.Equal(t, s.save(), true)
	expect.Equal(t, s.booked().State, core.StateCompleted)
	expect.Len(t, s.booked().Fold.Checks, 1)
	expect.Equal(t, strings.Count(s.home(), "Ada"), 1, s.home())
	expect.Contains(t, s.home(), "Freedom to Speak Up")
}

func TestEachCallerOnlyGetsTheirOwnQuestions(t *testing.T) {
	s := newStay(t, 28)
	form := s.open(s.host, catchup.FourWeeks)
	uitest.Wants(t, form, "You are their host", "move in")
	uitest.Lacks(t, form, "feel safe staying")

	s.Do(s.lead, arrivals.NameTeam{Arrival: s.ada, Role: core.TeamPastoral, Person: s.volunteer.Person})
	expect.Contains(t, s.home(), "has no home recorded")
	form = s.open(s.volunteer, catchup.FourWeeks)
	uitest.Lacks(t, form, "feel safe staying", "Beth", "right to rent", "induction")
	s.answer("guardian", "Yes", "next home", "Looking")
	expect.Equal(t, s.save(), true)
}

func TestTheLeadHearsWhenAHostEndsAnUnrecordedStay(t *testing.T) {
	s := newStay(t, 10)
	cancel := bookings.CancelBooking{Booking: s.booking, Side: core.SideHost, Reason: core.ReasonHostUnwell}
	questions, err := probable.Questions(t.Context(), s.host, cancel)
	expect.NoError(t, err)
	plan, err := probable.PlanAnswers(cancel, []probable.Answer{{Question: questions[0], Came: s.nights.From}})
	expect.NoError(t, err)
	s.Do(s.host, command.Batch{Commands: plan.First})

	expect.Equal(t, s.booked().State, core.StateArrived)
	expect.Contains(t, s.home(), "message")
	letters, err := s.lead.Thread(t.Context(), s.booking)
	expect.NoError(t, err)
	expect.Contains(t, letters[0].Text, "This stay needs to end early. Reason: "+core.ReasonHostUnwell.Label())
}
