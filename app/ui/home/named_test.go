package home_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

func openLines(t *testing.T, lines ...today.Line) (*uitest.Desk, ui.Screen) {
	desk := uitest.New(t)
	desk.Person.Roles = m.RoleLead
	page := home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{Lines: lines}}, ui.To(ui.PageHome))
	desk.Put(page)
	return desk, page
}

func TestANamedCallSaysWhyWithItsNearDates(t *testing.T) {
	call := m.Task{Kind: "telephone", Title: "Please phone Sam", Detail: "Request: “Attic”, 6 January 2027 to 18 March 2027."}
	desk, _ := openLines(t, today.Line{Kind: call.Kind, Only: &call})
	uitest.Wants(t, desk.Page(), "Please phone Sam", "Request: “Attic”, Wednesday 6 January to 18 March 2027.")
}

func TestALineWithATaskForTodayIsNotUnderThisWeek(t *testing.T) {
	desk, _ := openLines(t,
		today.Line{Kind: m.TaskPlaceArrival, Title: "4 people need a bed", Button: "Find beds", NoBed: true},
		today.Line{Kind: "telephone", People: 9, Button: "View requests", Urgent: true},
	)
	above, below, _ := strings.Cut(uitest.Said(desk.Page()), "This week")
	expect.Contains(t, above, "9 people to phone")
	expect.Contains(t, below, "4 people need a bed")
	expect.Lacks(t, above, "need a bed")
}

func TestAnUnhappyGuestWhoIsNamedBelowTodayIsConfidential(t *testing.T) {
	for kind, want := range map[m.TaskKind]bool{today.TaskUnhappyGuest: true, m.TaskMarkLeft: false} {
		_, page := openLines(t, today.Line{Kind: kind, Only: &m.Task{Kind: kind, Title: "Ada"}})
		expect.Equal(t, page.(interface{ Confidential() bool }).Confidential(), want, kind)
	}
}
