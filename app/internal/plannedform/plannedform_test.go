package plannedform

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/internal/asplanned"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestOnlyWhatIsTickedIsRecordedAndUndone(t *testing.T) {
	test.NewTempApp(t)
	desk, day := uitest.New(t), m.NewDate(2026, 11, 2)
	event := func(kind asplanned.Kind, id, person byte, doubt string) asplanned.Event {
		return asplanned.Event{Kind: kind, ID: m.ID{id}, People: []m.ID{{person}}, On: day, Doubt: doubt}
	}
	f := &form{desk: desk, events: []asplanned.Event{
		event(asplanned.Arrival, 1, 11, ""), event(asplanned.Pickup, 2, 11, ""),
		event(asplanned.Arrival, 3, 12, ""), event(asplanned.Pickup, 4, 12, ""), event(asplanned.Arrival, 5, 13, "Late"),
		event(asplanned.Pickup, 6, 13, ""),
	}}
	f.show("They arrived")
	test.Tap(f.boxes[2])
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, desk.Toasts, []string{"You have recorded 1 arrival and 1 pickup."})
	desk.Undos[len(desk.Undos)-1]()
	expect.Equal(t, desk.Done[0].(m.Batch).Commands, []m.Command{
		m.MarkArrived{Booking: m.ID{1}, On: day, AsPlanned: true}, m.FinishPairing{Pairing: m.ID{2}, To: m.PairingDone, On: day},
	})
	expect.Equal(t, desk.Done[1].(m.Batch).Commands, []m.Command{m.UndoArrival{Booking: m.ID{1}}, m.ReopenPairing{Pairing: m.ID{2}}})
}

func TestWhatEndsALegalTaskIsNeverTickedInAdvance(t *testing.T) {
	test.NewTempApp(t)
	desk := uitest.New(t)
	f := &form{desk: desk, events: []asplanned.Event{
		{Kind: asplanned.Check, ID: m.ID{1}}, {Kind: asplanned.Check, ID: m.ID{2}}, {Kind: asplanned.Departure, Doubt: "No check"},
	}}
	f.show(Label(asplanned.Check))
	test.Tap(f.boxes[1])
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, desk.Done[0].(m.Batch).Commands, []m.Command{m.RecordRightToRent{Booking: m.ID{2}, ByHost: true}})
}
