package arrival_test

import (
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAKeptFormShowsWhatChangedMeanwhile(t *testing.T) {
	g := newGuest(t, withNeeds)
	desk, screen := show(g.Scheme, g.Founder, g.route())
	uitest.Press(t, desk, "Edit details")
	clock := field(t, desk, "Landing time").Control.(*xwidget.ClockField)
	clock.SetText("9:")
	field(t, desk, "Staff group").Control.(*xwidget.Select).SetValue("midwife")
	field(t, desk, "What do they need from a room?").Control.(*xwidget.CheckGroup).SetValues("step-free")
	uitest.Return(screen)
	expect.Len(t, desk.Toasts, 0)

	g.change(func(f *core.ArrivalFacts, p *core.Personal) {
		f.At += 3 * 86400
		p.Flight, f.Airport, f.Languages = "VS 412", "LGW", []string{"yo"}
		f.Needs |= core.NeedHalalKitchen
	})
	uitest.Return(screen)
	expect.Len(t, desk.Toasts, 1)
	expect.Equal(t, field(t, desk, "Flight number").Control.(*xwidget.TextField).Text(), "VS 412")
	expect.Contains(t, screen.(ui.Leaver).Leave(), "not saved")
	clock = field(t, desk, "Landing time").Control.(*xwidget.ClockField)
	clock.SetText(clock.Text() + "30")

	before := g.saved()
	uitest.Press(t, desk, "Save changes")
	want, after := before.Seen(), g.saved()
	want.Facts.At = core.InstantOf(time.Date(2027, 1, 25, 9, 30, 0, 0, time.UTC))
	want.Facts.Group, want.Facts.Needs = "midwife", core.NeedStepFree|core.NeedHalalKitchen
	expect.Equal(t, after.Seen(), want)
}

func TestKeptQuestionsShowWhatChangedMeanwhile(t *testing.T) {
	g := newGuest(t)
	desk, screen := answer(t, g)
	g.change(func(f *core.ArrivalFacts, p *core.Personal) { p.Phone, f.Languages = "07700 900456", []string{"yo"} })
	uitest.Return(screen)
	uitest.Wants(t, desk.Page(), "07700 900456")
	saveAnswer(t, g, desk)
}
