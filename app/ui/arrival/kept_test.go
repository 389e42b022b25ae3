package arrival_test

import (
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestAKeptFormShowsWhatChangedMeanwhile(t *testing.T) {
	desk, d := uitest.New(t), someone()
	s := arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival))
	desk.Put(s)
	uitest.Press(t, desk, "Edit details")
	clock := field(t, desk, "Landing time").Control.(*xwidget.ClockField)
	clock.SetText("9:")
	field(t, desk, "Staff group").Control.(*xwidget.Select).SetValue("midwife")
	field(t, desk, "What do they need from a room?").Control.(*xwidget.CheckGroup).SetValues("step-free")
	uitest.Return(s)
	expect.Len(t, desk.Toasts, 0)

	d.d.At += 3 * 86400
	d.d.Flight, d.d.Airport, d.d.Languages = "VS 412", "LGW", []string{"yo"}
	d.d.Needs |= marketplace.NeedHalalKitchen
	uitest.Return(s)
	expect.Len(t, desk.Toasts, 1)
	expect.Equal(t, field(t, desk, "Flight number").Control.(*xwidget.TextField).Text(), "VS 412")
	expect.Contains(t, s.(ui.Leaver).Leave(), "not saved")
	clock = field(t, desk, "Landing time").Control.(*xwidget.ClockField)
	clock.SetText(clock.Text() + "30")

	uitest.Press(t, desk, "Save changes")
	want := d.d.Seen()
	want.Facts.At = marketplace.InstantOf(time.Date(2026, 12, 11, 9, 30, 0, 0, time.UTC))
	want.Facts.Group, want.Facts.Needs = "midwife", marketplace.NeedStepFree|marketplace.NeedHalalKitchen
	expect.Equal[any](t, desk.Done[0], marketplace.ChangeArrival{Arrival: d.d.Arrival, Facts: want.Facts, Personal: &want.Personal, Was: d.d.Seen()})
}

func TestKeptQuestionsShowWhatChangedMeanwhile(t *testing.T) {
	desk, d := uitest.New(t), someone()
	s := arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival).Set("do", "answers"))
	desk.Put(s)
	field(t, desk, "Is anything worrying you?").Control.(*xwidget.TextField).SetText("The cold")
	d.d.Phone, d.d.Languages = "07700 900456", []string{"yo"}
	uitest.Return(s)
	uitest.Wants(t, desk.Page(), "07700 900456")
	uitest.Press(t, desk, "Save answers")
	expect.Equal(t, desk.Done[0].(marketplace.Batch).Commands, []marketplace.Command{
		marketplace.RecordAnswers{Arrival: empty.Arrival, Texts: map[marketplace.Field]string{marketplace.FieldWorries: "The cold"}},
	})
}
