package forms_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

const reminder = "Record when Ada Alder left"

// longStay is 4 weeks into 8, which the trust pays for.
func longStay(t *testing.T) *stay {
	s := newStay(t, 1)
	s.Do(s.lead, payment.Set{Booking: s.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	s.Do(s.lead, bookings.MarkArrived{Booking: s.booking, On: s.nights.From})
	s.Do(s.lead, arrivals.TickStep{Arrival: s.ada, Step: catchup.First, State: core.StepDone})
	s.nights.To += 28
	s.Do(s.lead, bookings.ProposeChange{Booking: s.booking, Side: core.SideGuest, Dates: s.nights})
	s.Do(s.host, bookings.AnswerChange{Booking: s.booking, Agree: true})
	s.Now = s.Now.AddDate(0, 0, 28)
	return s
}

func (s *stay) doubtsAtExport() (doubts []string) {
	month, err := payment.ReadMonth(s.T.Context(), s.lead, "RA2", core.DateOf(s.Now), core.DateOf(s.Now))
	expect.NoError(s.T, err)
	all, err := asplanned.CheckOngoing(s.T.Context(), s.lead, month)
	expect.NoError(s.T, err)
	for _, stay := range all {
		doubts = append(doubts, stay.Doubt)
	}
	return doubts
}

func TestAGuestWhoHasLeftIsInDoubtUntilTheirDepartureIsRecorded(t *testing.T) {
	s := longStay(t)
	uitest.Lacks(t, s.open(s.lead, catchup.First), "still living")
	uitest.Lacks(t, s.open(s.host, catchup.FourWeeks), "still living", "have moved")
	form := s.open(s.lead, catchup.FourWeeks)
	uitest.Wants(t, form, "Are they still living with Beth Carver?", "Do they feel safe")
	s.answer("still living", "No")
	uitest.Wants(t, form, "Did they feel safe staying with Beth Carver?")
	expect.Equal(t, s.save(), true)
	expect.Equal(t, s.desk.Dialogs[1].Title, "Record that the guest has left")
	proposed, _ := uitest.All[*xwidget.DateField](s.desk.Dialogs[1].Content)[0].Value()
	expect.Equal(t, proposed.IsZero(), true, "the call did not say when")
	expect.Contains(t, s.home(), reminder)
	expect.Contains(t, s.home(), "They have left")
	expect.Equal(t, s.doubtsAtExport(), []string{"The guest has said that they no longer live there."})
	hostsHome, err := s.host.Agenda(t.Context(), today.Query{Every: true, Limit: 50})
	expect.NoError(t, err)
	expect.Lacks(t, fmt.Sprint(hostsHome.Tasks), "no longer live")

	s.Now = s.Now.AddDate(0, 0, 2)
	s.Do(s.lead, bookings.MarkLeft{Booking: s.booking})
	expect.Len(t, s.doubtsAtExport(), 1, "that date is after the call")
	s.Do(s.lead, bookings.UndoDeparture{Booking: s.booking})
	s.Do(s.lead, bookings.MarkLeft{Booking: s.booking, On: s.nights.From + 10})
	expect.Lacks(t, s.home(), reminder)
	expect.Len(t, s.doubtsAtExport(), 0)
}

func TestOnlyANoSavesAReminder(t *testing.T) {
	for _, answers := range [][]string{nil, {"still living", "Yes"}} {
		s := longStay(t)
		s.open(s.lead, catchup.FourWeeks)
		s.answer(answers...)
		expect.Equal(t, s.save(), true)
		expect.Len(t, s.desk.Dialogs, 1)
		expect.Lacks(t, s.home(), reminder)
	}
}

func TestACallThatStopsTheHostOffersNoDeparture(t *testing.T) {
	s := longStay(t)
	s.open(s.lead, catchup.FourWeeks)
	s.answer("still living", "No", "feel safe", "No")
	expect.Equal(t, s.save(), true)
	expect.Len(t, s.desk.Dialogs, 2)
	expect.Equal(t, s.desk.Dialogs[1].Title, "A safety incident has been opened")
	expect.Contains(t, s.home(), reminder)
	expect.Lacks(t, s.home(), "They have left")
}

func TestAPastoralContactIsAskedToTellTheLead(t *testing.T) {
	s := longStay(t)
	s.Do(s.lead, arrivals.NameTeam{Arrival: s.ada, Role: core.TeamPastoral, Person: s.volunteer.Person})
	form := s.open(s.volunteer, catchup.FourWeeks)
	uitest.Wants(t, form, "If they have moved, tell their lead.")
	uitest.Lacks(t, form, "still living")
}
