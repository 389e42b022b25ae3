package arrivallist_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func (w *world) addLead(name, org string) *storetest.Computer {
	return w.Invite(w.office, members.InvitePerson{Name: name, Org: org, Roles: core.RoleLead})
}

// add records someone who lands so many days from now, and is led by whoever records them.
func (w *world) add(lead *storetest.Computer, name string, inDays int) core.ID {
	return w.Do(lead, w.arrival(name, lead.Actor.Org, inDays)).Subjects[0]
}

// house gives a guest a room from their landing until 3 months from now, and records that they came.
func (w *world) house(lead *storetest.Computer, guest core.ID, landedDaysAgo core.Date) {
	day := core.DateOf(w.Now)
	room := w.Do(lead, rooms.ListRoom{
		Facts: core.RoomFacts{
			Supply: core.SupplyTrust, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford",
			Bed: core.BedDouble, Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Residence " + guest.String()[:8]}, Contact: rooms.RoomContact{Phone: "01632 960100"}, Week: 11000, Live: true,
		Safety: rooms.RoomSafety{Gas: day - 60, SmokeAlarm: day - 60, COAlarm: day - 60, Electrical: day - 60},
	}).Began[0]
	nights := core.Range{From: day - landedDaysAgo, To: day + 90}
	booking := w.Do(lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: nights, PastWeek: 11000}).Began[0]
	w.Do(lead, bookings.AcceptBooking{Booking: booking})
	w.Do(lead, bookings.ConfirmBooking{Booking: booking})
	w.Do(lead, bookings.MarkArrived{Booking: booking, On: nights.From})
}

// catchUp answers every step that is due, so that the guest needs nothing today.
func (w *world) catchUp(lead *storetest.Computer, guest core.ID) {
	w.Do(lead, arrivals.NameTeam{Arrival: guest, Role: core.TeamPastoral, Name: "Frances Doyle"})
	j, err := lead.Journey(w.T.Context(), guest)
	expect.NoError(w.T, err)
	for _, step := range j.Late(0) {
		w.Do(lead, j.Tick(step.Key, core.StepDone, 0))
	}
}

// openTeamForm selects everyone, and returns the colleagues who are offered for a role.
func openTeamForm(t *testing.T, desk *uitest.Desk, role core.TeamRole) *xwidget.Select {
	t.Helper()
	selectAll(desk)
	uitest.Find(desk.Page(), func(b *xwidget.Button) bool { return strings.HasPrefix(b.Text, "Assign team") }).Tapped(nil)
	selects := uitest.All[*xwidget.Select](desk.Dialogs[0].Content)
	choose(t, selects[0], role.Label())
	return selects[1]
}

func sortedNames(desk *uitest.Desk) string {
	return strings.Join(slices.Sorted(strings.FieldsSeq(listed(desk))), " ")
}

func TestHandingOverMissesNobody(t *testing.T) {
	w := newWorld(t)
	helen, cover := w.addLead("Helen Ward", "RA2"), w.addLead("Cora Bell", "RA2")
	day := core.DateOf(w.Now)

	w.add(helen, "Soon", 3)
	w.add(helen, "Later", 400)
	staying, resigned := w.add(helen, "Staying", -20), w.add(helen, "Resigned", -20)
	w.house(helen, staying, 20)
	w.house(helen, resigned, 20)
	hotel := w.add(helen, "Hotel", -20)
	w.Do(helen, arrivals.Arrange{Arrival: hotel, Gap: core.GapBed, Nights: core.Range{From: day - 20, To: day + 90}})
	ownHome := w.add(helen, "OwnHome", -150) // the 6-month call is still to come
	w.Do(helen, arrivals.PlanNextHome{Arrival: ownHome, Home: core.NextHome{State: core.HomeFound, From: day - 150}})
	settled, planned := w.add(helen, "Settled", -300), w.add(helen, "Planned", -300)
	for _, guest := range []core.ID{staying, resigned, hotel, ownHome, settled, planned} {
		w.catchUp(helen, guest)
	}
	w.Do(helen, arrivals.TickStep{Arrival: planned, Step: "checkin_182", State: core.StepPlanned, On: day + 5})
	w.Do(helen, arrivals.CloseArrival{Arrival: resigned, Reason: core.ReasonPlansChanged})

	w.add(helen, "LongAgo", -400)
	w.Do(helen, arrivals.CloseArrival{Arrival: w.add(helen, "Withdrew", 30), Reason: core.ReasonPlansChanged})
	w.add(cover, "Coras", 10)
	needy := listed(w.open(helen, "days=now"))
	for _, name := range []string{"Staying", "Hotel", "OwnHome", "Planned"} {
		expect.Lacks(t, needy, name)
	}

	desk := w.open(helen, "")
	choose(t, uitest.All[*xwidget.Select](desk.Page())[1], "Helen Ward")
	expect.Equal(t, sortedNames(desk), "Hotel Later OwnHome Planned Resigned Soon Staying")
	choose(t, openTeamForm(t, desk, core.TeamLead), "Cora Bell")
	desk.Dialogs[0].Verbs[1].Do()
	w.Do(helen, desk.Done[0])

	expect.Equal(t, sortedNames(w.open(cover, "show=gaps&lead="+cover.Person.String())), "Coras Hotel Later OwnHome Planned Resigned Soon Staying")
	expect.Equal(t, sortedNames(w.open(cover, "past=yes&closed=yes&lead="+helen.Person.String())), "LongAgo Settled Withdrew")
}

func TestPeopleWhoNeedNothingComeLast(t *testing.T) {
	w := newWorld(t)
	for name, days := range map[string]int{"Earlier": -20, "Recent": -10} {
		guest := w.add(w.office, name, days)
		w.house(w.office, guest, core.Date(-days))
		w.catchUp(w.office, guest)
	}
	for name, days := range map[string]int{"Soon": 3, "Spring": 150, "Summer": 220} {
		w.add(w.office, name, days)
	}
	expect.Equal(t, listed(w.open(w.office, "")), "Soon Spring Summer Recent Earlier")
}

func TestOneLeadsListStartsWithTheLeadsRole(t *testing.T) {
	w := newWorld(t)
	helen := w.addLead("Helen Ward", "RA2")
	w.add(helen, "Soon", 3)
	for route, want := range map[string]core.TeamRole{"": core.TeamPastoral, "lead=" + helen.Person.String(): core.TeamLead} {
		desk := w.open(helen, route)
		selectAll(desk)
		uitest.Find(desk.Page(), func(b *xwidget.Button) bool { return strings.HasPrefix(b.Text, "Assign team") }).Tapped(nil)
		role := uitest.All[*xwidget.Select](desk.Dialogs[0].Content)[0]
		expect.Equal(t, role.Options[role.Selected].Label, want.Label())
	}
}
