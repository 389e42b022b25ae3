package home_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/today"
)

func TestAPickupIsShownOnceAndNeverAsNoTasks(t *testing.T) {
	pickup := today.Coming{
		Task:    marketplace.Task{Kind: "help_due", About: marketplace.ID{1}, Title: "You are due to meet Ada"},
		Changes: []string{"The landing has changed."}, Lines: []coming.Line{{Label: "Flight", Value: "BA74"}},
	}
	desk, d := uitest.New(t), &agenda{data: data{Store: empty.Store}, summary: today.Summary{Coming: []today.Coming{pickup}}}
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "Coming up", "You are due to meet Ada", "The landing has changed.", "BA74")
	uitest.Lacks(t, desk.Page(), "no tasks")

	d.summary.First = []marketplace.Task{pickup.Task}
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "Today", "BA74")
	uitest.Lacks(t, desk.Page(), "Coming up")
}

func TestAPlansLongestLabelsAreNotCutOff(t *testing.T) {
	for _, label := range []string{"Preferred contact", "People travelling"} {
		plan := today.Coming{Task: marketplace.Task{Kind: "help_due"}, Lines: []coming.Line{{Label: label, Value: "2"}}}
		desk := uitest.New(t)
		desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{Coming: []today.Coming{plan}}}, ui.To(ui.PageHome)))
		shown := uitest.Find(desk.Page(), func(x *xwidget.Text) bool { return x.Content == label })
		wrapping := xwidget.NewText(xwidget.Muted, label)
		expect.Equal(t, wrapping.HeightFor(shown.Size().Width), wrapping.HeightFor(1000), label)
	}
}
