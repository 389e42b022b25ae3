package arrival_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestLeavingTheTrustAsksWhenAndWhy(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Close arrival")
	uitest.All[*xwidget.RadioGroup](desk.Dialogs[0].Content)[0].SetValue("left")
	desk.Dialogs[0].Verbs[1].Do()
	expect.Len(t, desk.Done, 0)
	uitest.Wants(t, desk.Dialogs[1].Content, "their pastoral contact if that person is a coordinator")
	uitest.All[*xwidget.Field](desk.Dialogs[1].Content)[1].Control.(*xwidget.TextField).SetText("A promotion")
	desk.Dialogs[1].Verbs[1].Do()
	expect.Equal(t, desk.Done, []m.Command{m.RecordLeaving{
		Arrival: empty.Arrival, On: m.NewDate(2026, 12, 15), Why: "A promotion", Open: &m.Agreed{Pairings: []m.ID{{5}}},
	}})
}

func TestSomeoneWhoMovedInIsTakenToHaveLeftTheTrust(t *testing.T) {
	for want, arrived := range map[string]m.Date{"arrival_cancelled": 0, "left": m.NewDate(2026, 12, 8)} {
		desk, d := uitest.New(t), someone()
		d.d.Bookings = []m.BookingRow{{Booking: empty.Booking, ArrivedOn: arrived}}
		desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
		uitest.Press(t, desk, "Close arrival")
		expect.Equal(t, uitest.All[*xwidget.RadioGroup](desk.Dialogs[0].Content)[0].Value(), want)
	}
}

type housed struct{ *data }

func (d housed) Journey(ctx context.Context, id m.ID) (m.Journey, error) {
	j, err := d.data.Journey(ctx, id)
	j.Home.State, j.StayEnds = m.HomeNotNeeded, m.NewDate(2026, 12, 9)
	return j, err
}

func TestSomeoneWhoLivesHereHasNoLandingOrStay(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Airport, d.d.Flight, d.d.Route, d.d.Pairings = "", "", m.RouteRefugee, nil
	desk.Put(arrival.New(desk, housed{d}, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, uitest.Unfold(desk.Page()), "Next home", "Not needed")
	uitest.Lacks(t, desk.Page(), "Landed", "Current stay ends")
}

func TestAnOwnHomeIsNotAnArrangedBed(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Booking, d.d.Bookings, d.d.BedGap = m.ID{}, nil, m.Gap{}
	d.d.BedArranged, d.d.OwnHome = true, true
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, desk.Page(), "Own home")
	uitest.Lacks(t, desk.Page(), "Outside Settle")
}

func TestAnOwnHomeSaysThatABookingsRentContinues(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Bookings = []m.BookingRow{{Booking: empty.Booking, State: m.StateArrived, Dates: m.Range{To: m.NewDate(2027, 3, 1)}}}
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Has their own home")
	expect.Contains(t, desk.Asked[0].Body, "until 1 March 2027, and so will its rent")
}

type registering struct{ *data }

func (d registering) Journey(ctx context.Context, id m.ID) (m.Journey, error) {
	j, err := d.data.Journey(ctx, id)
	j.Confidant, j.Stage = true, 1
	return j, err
}

func TestAStageOfRegistrationIsSavedPrivately(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(arrival.New(desk, registering{someone()}, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, uitest.Unfold(desk.Page()), "Preparing for the English test")
	uitest.Press(t, desk, "Edit stage")
	uitest.All[*xwidget.Select](desk.Dialogs[0].Content)[0].Selected = 2
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, desk.Done[0].(m.Batch).Commands, []m.Command{
		m.TickStep{Arrival: empty.Arrival, Step: "registration_stage_exams", State: m.StepDone, Private: true},
	})
}
