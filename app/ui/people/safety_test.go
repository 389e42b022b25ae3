package people_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/people"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// scheme is a system in memory with the real rules. Its founder is the coordinator.
type scheme struct {
	*markettest.World
	lead, otherLead, host, otherHost, volunteer *markettest.Device
	members                                     []marketplace.MemberRow
	room, guest                                 marketplace.ID
	stays                                       []marketplace.BookingRow
}

func newScheme(t *testing.T) *scheme {
	t.Helper()
	w := &scheme{World: markettest.NewWorld(t)}
	join := func(name, org string, roles marketplace.Roles) *markettest.Device {
		d := w.Join(name, org, roles)
		d.DoSafetyDuties()
		w.members = append(w.members, marketplace.MemberRow{Person: marketplace.Person{ID: d.Person, Org: org, Roles: roles}, Name: name})
		return d
	}
	w.lead, w.otherLead = join("Lena Lead", "RA2", marketplace.RoleLead), join("Omar Other", "RTP", marketplace.RoleLead)
	w.host, w.otherHost = join("Hana Host", "RA2", marketplace.RoleHost|marketplace.RoleLead), join("Abel Away", "RTP", marketplace.RoleHost)
	w.volunteer = join("Vik Volunteer", "RA2", marketplace.RoleVolunteer)
	w.room, w.guest = w.host.Room(), w.lead.Arrival()
	return w
}

// schemeData is the page's data on one computer.
type schemeData struct {
	*fake
	safety.Source
	guest marketplace.ID
	stays []marketplace.BookingRow
}

func (d schemeData) Bookings(context.Context, marketplace.BookingFilter) ([]marketplace.BookingRow, error) {
	return d.stays, nil
}

func (d schemeData) Arrivals(context.Context, marketplace.ArrivalFilter) ([]marketplace.ArrivalRow, error) {
	return []marketplace.ArrivalRow{{Arrival: d.guest, Name: "Grace Guest"}}, nil
}

func (schemeData) RoomDetail(context.Context, marketplace.ID) (d marketplace.RoomDetail, _ error) {
	d.Title = "Quiet room"
	return d, nil
}

// at shows a route on someone's computer, and reloads it after each command as the shell does.
func (w *scheme) at(t *testing.T, who *markettest.Device, r ui.Route) *uitest.Desk {
	t.Helper()
	d := uitest.New(t)
	d.Person.Actor, d.Time = who.View().Actor(), w.Now()
	s := people.New(d, schemeData{&fake{members: w.members, orgs: market().orgs}, who, w.guest, w.stays}, r)
	if r.Page == ui.PageIncident {
		s = people.NewIncident(d, who, r)
	}
	d.Do = func(c marketplace.Command) (marketplace.Receipt, error) {
		defer s.(ui.Reloader).Reload(marketplace.Change{})
		return who.Try(c)
	}
	d.Put(s)
	return d
}

func tabNamed(view string) ui.Route { return ui.To(ui.PagePeople).Set("view", view) }

func (w *scheme) approval(t *testing.T, of *markettest.Device) safety.Approval {
	t.Helper()
	a, err := safety.ApprovalOf(w.Founder.View(), of.Person)
	expect.NoError(t, err)
	return a
}

func (w *scheme) incident(kind safety.Kind) ui.Route {
	return ui.ToID(ui.PageIncident, w.lead.Do(safety.Report{Person: w.host.Person, Kind: kind, Text: "He shouted at night."}).Began[0])
}

func column(t *testing.T, d *uitest.Desk) (names []string) {
	t.Helper()
	grid := find[*xwidget.Grid](t, d.Page())
	for i := range grid.Len() {
		cells := grid.Cells(i)
		names = append(names, cells[slices.IndexFunc(cells, func(c xwidget.Cell) bool { return c.Bold })].Text)
	}
	return names
}

func sheetNamed(t *testing.T, d *uitest.Desk, name string) fyne.CanvasObject {
	t.Helper()
	find[*xwidget.Grid](t, d.Page()).OnActivated(slices.Index(column(t, d), name))
	return d.Sheets[len(d.Sheets)-1].Content
}

func tap(t *testing.T, o fyne.CanvasObject, label string) {
	t.Helper()
	b := uitest.Button(o, label)
	if b == nil {
		t.Fatalf("there is no button %q in:\n%s", label, uitest.Said(o))
	}
	b.Tapped(nil)
}

func lastDialog(d *uitest.Desk) uitest.Shown { return d.Dialogs[len(d.Dialogs)-1] }

func TestOnlyLeadsAndCoordinatorsHaveTheSafetyTabs(t *testing.T) {
	w := newScheme(t)
	uitest.Wants(t, w.at(t, w.lead, tabNamed("people")).Page(), "Approvals")
	uitest.Wants(t, w.at(t, w.lead, tabNamed("incidents")).Page(), "Incidents", "Stopped placements")
	registrar := w.Join("Rex Registrar", "RA2", marketplace.RoleRegistrar)
	uitest.Lacks(t, w.at(t, registrar, tabNamed("incidents")).Page(), "Approvals", "Incidents", "Stopped placements")
}

func TestApprovalsListProblemsFirstAndFilter(t *testing.T) {
	w := newScheme(t)
	hostChecks := safety.UsualPolicy().Host
	w.lead.Do(safety.Approve{People: []marketplace.ID{w.host.Person}, Checks: hostChecks, On: w.Today() - 700})
	w.lead.Do(safety.Approve{People: []marketplace.ID{w.volunteer.Person}, Checks: safety.CheckIdentity})
	all := column(t, w.at(t, w.lead, tabNamed("approvals")))
	expect.Equal(t, all[len(all)-3:], []string{"Abel Away", "Hana Host", "Vik Volunteer"})
	expect.Equal(t, column(t, w.at(t, w.otherLead, tabNamed("approvals")))[0], "Abel Away")
	expect.Equal(t, column(t, w.at(t, w.lead, tabNamed("approvals").Set("show", "expiring"))), []string{"Hana Host"})
	expect.Equal(t, column(t, w.at(t, w.lead, tabNamed("approvals").Set("show", "approved").Set("text", "vik"))), []string{"Vik Volunteer"})
	uitest.Lacks(t, w.at(t, w.lead, tabNamed("approvals").Set("show", "waiting")).Page(), "Hana Host", "Vik Volunteer")
}

func TestNobodyIsWaitingOnceEveryoneIsApproved(t *testing.T) {
	w := newScheme(t)
	waiting := tabNamed("approvals").Set("show", "waiting")
	uitest.Lacks(t, w.at(t, w.lead, waiting).Page(), "Nobody is waiting")
	w.lead.Do(safety.Approve{
		People: []marketplace.ID{w.Founder.Person, w.host.Person, w.volunteer.Person}, Checks: safety.UsualPolicy().Host,
	})
	w.otherLead.Do(safety.Approve{People: []marketplace.ID{w.otherHost.Person}, Checks: safety.UsualPolicy().Host})
	uitest.Wants(t, w.at(t, w.lead, waiting).Page(), "Nobody is waiting for approval")
	uitest.Wants(t, w.at(t, w.lead, waiting.Set("text", "vik")).Page(), "No people found")
}

func TestSelectingEveryoneRecordsOnlyTheChecksThatEachNeeds(t *testing.T) {
	w := newScheme(t)
	d := w.at(t, w.host, tabNamed("approvals")) // she is also a lead
	find[*xwidget.CheckBox](t, d.Page()).Tapped(nil)
	uitest.Press(t, d, "Record checks for 2 people") // the founder and Vik
	uitest.Wants(t, lastDialog(d).Content, "only records that a check was done")
	say(d)
	uitest.Wants(t, lastDialog(d).Content, "Select at least 1 check")
	at[*xwidget.CheckGroup](t, d, "Which checks were done?").SetValues(safety.UsualPolicy().Host.Codes()...)
	say(d)
	expect.Equal(t, lastDialog(d).Closed, true)
	expect.Equal(t, w.approval(t, w.Founder).State, safety.Approved)
	expect.Equal(t, w.approval(t, w.volunteer).Made, []safety.MadeCheck{{Check: safety.CheckIdentity, On: w.Today()}})
	expect.Equal(t, w.approval(t, w.host).State, safety.Waiting)
	expect.Equal(t, w.approval(t, w.otherHost).State, safety.Waiting)
	uitest.Lacks(t, d.Page(), "Record checks for")
}

func TestAVisitIsRecordedForOneHomeAndCanBeRemoved(t *testing.T) {
	w := newScheme(t)
	w.host.Room()
	d := w.at(t, w.lead, tabNamed("approvals"))
	record := func(home int) {
		tap(t, sheetNamed(t, d, "Hana Host"), "Record checks")
		at[*xwidget.CheckGroup](t, d, "Which checks were done?").SetValues(safety.UsualPolicy().Host.Codes()...)
		say(d)
		uitest.Wants(t, lastDialog(d).Content, "Select a home.")
		at[*xwidget.Select](t, d, "Which home was visited?").Selected = home
		say(d)
	}
	record(0)
	uitest.Wants(t, sheetNamed(t, d, "Hana Host"), "Waiting for home visit", "Reference received", w.Today().Long())
	record(1)
	expect.Equal(t, w.approval(t, w.host).State, safety.Approved)

	tap(t, sheetNamed(t, d, "Hana Host"), "Correct a mistake")
	at[*xwidget.CheckGroup](t, d, "Which checks were recorded by mistake?").SetValues("reference")
	say(d)
	uitest.Wants(t, d.Page(), "Waiting for reference")
	uitest.Lacks(t, sheetNamed(t, d, "Abel Away"), "Record checks")
}

func TestACoordinatorIsToldTheEffectOfTheRules(t *testing.T) {
	w := newScheme(t)
	w.lead.Do(safety.Approve{People: []marketplace.ID{w.volunteer.Person}, Checks: safety.CheckIdentity})
	uitest.Lacks(t, w.at(t, w.lead, tabNamed("approvals")).Page(), "Approval rules")
	d := w.at(t, w.Founder, tabNamed("approvals"))
	uitest.Press(t, d, "Approval rules")
	rules := lastDialog(d).Content
	uitest.Wants(t, rules, "3 people are not approved", "can still place")
	find[*xwidget.CheckBox](t, rules).Tapped(nil)
	uitest.Find(at[*xwidget.CheckGroup](t, d, "Volunteers need"), func(c *xwidget.CheckBox) bool { return c.Label == "DBS check" }).Tapped(nil)
	uitest.Wants(t, rules, "4 people are not approved", "Nobody can be placed")
	expect.Len(t, d.Done, 0)
	say(d)
	uitest.Wants(t, d.Page(), "Approval is required")
	expect.Equal(t, w.approval(t, w.volunteer).Missing, safety.CheckDBS)
}

func TestAnIncidentFromReportToReopening(t *testing.T) {
	w := newScheme(t)
	d := w.at(t, w.Founder, w.incident(safety.KindSafety))
	uitest.Wants(t, d.Page(), "He shouted at night.", "Needs an owner", "Settle has not told Hana Host", "Will be deleted after")
	uitest.Press(t, d, "Take incident")
	uitest.Wants(t, d.Page(), "You own this incident.")

	note, long := find[*xwidget.TextField](t, d.Page()), strings.Repeat("word ", safety.MaxText/4)
	note.SetText(long)
	uitest.Press(t, d, "Save note")
	uitest.Wants(t, d.Page(), "too long")
	expect.Equal(t, note.Text(), long)
	note.SetText("I phoned her.")
	uitest.Press(t, d, "Save note")
	expect.Equal(t, note.Text(), "")

	uitest.Press(t, d, "Pass to someone else")
	owners := at[*xwidget.Select](t, d, "New owner")
	expect.Equal(t, owners.Options, []xwidget.Option{{Value: w.lead.Person.String(), Label: "Lena Lead"}})
	owners.Selected = 0
	say(d)
	uitest.Wants(t, d.Page(), "Lena Lead owns this incident.", "I phoned her.")

	uitest.Press(t, d, "Close incident")
	uitest.Wants(t, lastDialog(d).Content, "does not resume placements")
	at[*xwidget.TextField](t, d, "Outcome").SetText("She has moved.")
	say(d)
	uitest.Wants(t, d.Page(), "She has moved.", "did not resume placements", "Resume placements")

	uitest.Press(t, d, "Reopen incident")
	at[*xwidget.TextField](t, d, "Why are you reopening it?").SetText("A second guest has called.")
	say(d)
	uitest.Wants(t, d.Page(), "You own this incident.", "A second guest has called.")
}

func TestOpenIncidentsComeFirst(t *testing.T) {
	w := newScheme(t)
	open := w.incident(safety.KindMoney)
	w.lead.Do(safety.CloseIncident{Incident: w.incident(safety.KindBehaviour).ID, Outcome: "Settled."})
	d := w.at(t, w.lead, tabNamed("incidents"))
	expect.Equal(t, column(t, d), []string{"Money incident about Hana Host", "Behaviour incident about Hana Host"})
	uitest.Lacks(t, d.Page(), "shouted")
	find[*xwidget.Grid](t, d.Page()).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{open})
}

func TestAnIncidentIsRecordedAboutAnArrival(t *testing.T) {
	w := newScheme(t)
	d := w.at(t, w.lead, tabNamed("incidents"))
	uitest.Press(t, d, "Report a problem")
	say(d)
	uitest.Wants(t, lastDialog(d).Content, "Select a person.")
	who := at[*xwidget.Lookup](t, d, "Who is it about?")
	who.SetChosen(who.Suggest("grace")[0])
	say(d)
	at[*xwidget.Select](t, d, "Type of problem").SetValue("money")
	at[*xwidget.TextField](t, d, "What happened?").SetText("The rent is late.")
	find[*xwidget.RadioGroup](t, lastDialog(d).Content).SetValue("no") // whether she is at risk
	say(d)
	x, err := safety.IncidentByID(w.lead.View(), d.Routes[0].ID)
	expect.NoError(t, err)
	expect.Equal(t, x.Guests, []marketplace.ID{w.guest})
}

func TestChoosingAFrightenedGuestStopsHerHost(t *testing.T) {
	w := newScheme(t)
	booking := w.lead.Booked(w.host, w.room, w.guest, w.Stay(1, 28))
	w.stays = []marketplace.BookingRow{{Booking: booking, Arrival: w.guest, Guest: "Grace Guest", HostName: "Hana Host", Dates: w.Stay(1, 28)}}
	d := w.at(t, w.lead, tabNamed("incidents"))
	uitest.Press(t, d, "Report a problem")
	who := at[*xwidget.Lookup](t, d, "Who is it about?")
	found := who.Suggest("grace")
	expect.Len(t, found, 1)
	expect.Contains(t, found[0].Note, "Guest of Hana Host")
	who.SetChosen(found[0])
	say(d)
	uitest.Wants(t, lastDialog(d).Content, "The host or room: Hana Host", "The guest: ")
	at[*xwidget.Select](t, d, "Type of problem").SetValue("safety")
	at[*xwidget.TextField](t, d, "What happened?").SetText("She is afraid of her host.")
	say(d)
	displaced, err := safety.DisplacedGuests(w.lead.View())
	expect.NoError(t, err)
	expect.Len(t, displaced, 1)
}

func TestAHostWhoIsALeadSeesNothingAboutHerself(t *testing.T) {
	w := newScheme(t)
	pages := func() (said []string) {
		for _, view := range []string{"approvals", "incidents", "stops"} {
			said = append(said, uitest.Said(w.at(t, w.host, tabNamed(view)).Page()))
		}
		return append(said, uitest.Said(sheetNamed(t, w.at(t, w.host, tabNamed("people")), "Hana Host")))
	}
	before := pages()
	incident := w.incident(safety.KindSafety)
	expect.Equal(t, pages(), before)
	uitest.Lacks(t, w.at(t, w.host, incident).Page(), "shouted", "Safety", "Hana")
}

func TestALeadStopsPlacementsAndACoordinatorResumesThem(t *testing.T) {
	w := newScheme(t)
	w.lead.Booked(w.host, w.room, w.guest, w.Stay(3, 28))
	d := w.at(t, w.lead, tabNamed("people"))
	tap(t, sheetNamed(t, d, "Hana Host"), "Stop placements")
	find[*xwidget.TextField](t, lastDialog(d).Content).SetText("He shouted at night.")
	say(d)

	page := w.at(t, w.otherLead, tabNamed("stops")).Page()
	uitest.Wants(t, page, "Hana Host", "Stopped by Lena Lead on "+w.Today().Long(), "1 guest is still")
	uitest.Lacks(t, page, "shouted", "Resume placements", "View incident")

	d = w.at(t, w.Founder, tabNamed("stops"))
	uitest.Press(t, d, "Resume placements")
	say(d)
	expect.Equal(t, lastDialog(d).Closed, false) // it needs a note
	find[*xwidget.TextField](t, lastDialog(d).Content).SetText("It was a neighbour.")
	say(d)
	uitest.Wants(t, d.Page(), "There are no stopped placements", "Resumed placements", "It was a neighbour.")
	uitest.Lacks(t, w.at(t, w.lead, tabNamed("stops")).Page(), "neighbour")
}

func TestAHostLeavesAnIncidentForHome(t *testing.T) {
	w := newScheme(t)
	d := w.at(t, w.otherHost, w.incident(safety.KindMoney))
	uitest.Press(t, d, "Home")
	expect.Equal(t, d.Routes, []ui.Route{ui.To(ui.PageHome)})
}

func TestAHostsDrawerKeepsRareActionsUnderMore(t *testing.T) {
	w := newScheme(t)
	d := w.at(t, w.lead, ui.To(ui.PagePeople).SetID("person", w.host.Person))
	var shown []string
	for _, b := range uitest.All[*xwidget.Button](d.Sheets[0].Content) {
		shown = append(shown, b.Text)
	}
	shown = slices.DeleteFunc(shown, func(label string) bool { return label == "Edit contact details" })
	expect.Equal(t, shown, []string{"Record checks", "Report a problem", "Stop placements", "More"})
	uitest.Wants(t, d.Sheets[0].Content, "Thank them for offering", "Merge with a duplicate")
}
