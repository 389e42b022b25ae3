package app

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/guests"
)

func TestAReportedFlightChangeShowsUntilItIsFollowedUp(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")
	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time, desk.SayYes = d.shell.Me(), d.o.Now, false

	meera := firstOf[guests.ArrivalRow](t)(d.store.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Meera"}))
	_, err := d.store.Do(t.Context(), arrivals.RecordMessage{Arrival: meera.Arrival, Topic: arrivals.MessageFlight, Words: "Now ZZ 417"})
	expect.NoError(t, err)
	expect.Equal(t, whoIsReady(t, desk)[meera.Name], false)
	uitest.Wants(t, desk.open(ui.To(ui.PageArrivals)), "Flight change", "New flight")
	uitest.Wants(t, desk.open(ui.To(ui.PageArrivals).Set("show", "all")), "New flight")
	uitest.Wants(t, desk.open(ui.ToID(ui.PageArrival, meera.Arrival)), "Flight change reported", "Now ZZ 417", "Update flight")

	uitest.Press(t, desk.Desk, "Mark as followed up")
	expect.Equal(t, desk.Asked[0].Title, "Is their flight up to date in Settle?")
	expect.Len(t, desk.Done, 0)
	desk.SayYes = true
	uitest.Press(t, desk.Desk, "Mark as followed up")
	_, err = d.store.Do(t.Context(), desk.Done[0])
	expect.NoError(t, err)
	expect.Equal(t, whoIsReady(t, desk)[meera.Name], true)

	// Saving the form deals with the email only if the flight is new.
	_, err = d.store.Do(t.Context(), arrivals.RecordMessage{Arrival: meera.Arrival, Topic: arrivals.MessageFlight, Words: "Now ZZ 418"})
	expect.NoError(t, err)
	for _, flight := range []string{"", "ZZ 418"} {
		desk.open(ui.ToID(ui.PageArrival, meera.Arrival))
		uitest.Press(t, desk.Desk, "Update flight")
		uitest.Wants(t, desk.Page(), "They wrote: “Now ZZ 418”")
		if flight != "" {
			uitest.Find(desk.Page(), func(f *xwidget.Field) bool { return f.Label == "Flight number" }).Control.(*xwidget.TextField).SetText(flight)
		}
		uitest.Press(t, desk.Desk, "Save changes")
		_, err = d.store.Do(t.Context(), desk.Done[len(desk.Done)-1])
		expect.NoError(t, err)
	}
	page := desk.open(ui.ToID(ui.PageArrival, meera.Arrival))
	uitest.Wants(t, page, "ZZ 418")
	uitest.Lacks(t, page, "reported a changed flight")
}
