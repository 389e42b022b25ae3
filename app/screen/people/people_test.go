package people_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/people"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
)

const sussexTrust = "Surrey and Sussex Healthcare NHS Trust"

// withMembers is a scheme with 3 members besides its founder. None of them has a computer.
func withMembers(t *testing.T) *smallscheme.Scheme {
	t.Helper()
	s := smallscheme.New(t)
	add(s, "Amara Obi", "RA2", core.RoleHost|core.RoleVolunteer)
	add(s, "Farah Khan", "RTP", core.RoleHost)
	add(s, "Jane Mercer", "RTP", core.RoleLead|core.RoleHost)
	return s
}

// beside is a screen with the navigation's width taken off at its left, as it stands in the window.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

// onDialog shows a dialog's content as wide as a dialog is.
type onDialog struct{ content fyne.CanvasObject }

func (o onDialog) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorCard), xwidget.NewScroll(xwidget.CentreColumn(512, o.content)))
}

func TestPictures(t *testing.T) {
	s := withMembers(t)
	nadia := s.Join("Nadia Iqbal", "RA2", core.RoleGuardian)
	useTwice(s, invite(s, "Owen Price", 0))
	for name, view := range map[string]string{"people": "people", "organisations": "organisations", "people-invited": "invitations"} {
		d := s.Desk(s.Founder)
		uitest.Shot(t, d, name, beside{people.New(d, sourceOf(s.Founder), tabNamed(view))})
	}
	d := open(s, s.Founder, tabNamed("invitations"))
	uitest.Press(t, d, "Add a person")
	shown := map[string]fyne.CanvasObject{"people-add": d.LastDialog().Content, "people-twice": sheetNamed(t, d, "Owen Price")}
	d, sheet := openSheet(s, s.Founder, nadia.Person)
	shown["people-computers"] = sheet
	press(t, sheet, "Remove")
	shown["people-remove"] = d.LastDialog().Content
	press(t, sheet, "Erase personal details")
	shown["people-erase"] = d.LastDialog().Content
	press(t, sheet, "Add a computer")
	submit(d)
	shown["people-invitation"] = d.LastDialog().Content
	for name, content := range shown {
		uitest.Shot(t, d, name, onDialog{content})
	}
}

func TestPeopleStandWithTheirRolesAndComputers(t *testing.T) {
	s := withMembers(t)
	s.Do(s.Founder, amend.ErasePerson{Person: add(s, "Nadia Iqbal", "RXX", core.RoleGuardian)})
	s.Invite(s.Founder, members.InvitePerson{Person: s.Founder.Person})
	d := open(s, s.Join("Owen Price", "RA2", core.RoleRegistrar), tabNamed("people"))
	expect.Equal(t, names(t, d), []string{"Someone", "Amara Obi", "Farah Khan", "Jane Mercer", "Maya Okafor", "Owen Price (you)"})
	uitest.Wants(t, d.Page(), "6 members from 3 organisations", "Host, recruitment lead", "No computer of their own", "2 computers", sussexTrust)
}

func TestSomebodyInvitedIsSaidToBeUntilTheyJoin(t *testing.T) {
	s := smallscheme.New(t)
	invitation := invite(s, "Farah Khan", 0)
	d := s.Desk(s.Founder)
	screen := people.New(d, sourceOf(s.Founder), tabNamed("people"))
	d.Put(screen)
	uitest.Wants(t, d.Page(), "Invited, not joined yet")
	s.Add(sqlite.Join(t.Context(), t.TempDir(), invitation, s.Options()))
	screen.(ui.Sharer).Shared(ui.Sharing{Linked: 1})
	uitest.Lacks(t, d.Page(), "Invited, not joined yet")
}

// busy calls meanwhile during the next reading of the members.
type busy struct {
	*source
	meanwhile func()
	readings  int
}

func (b *busy) Members(ctx context.Context) ([]query.MemberRow, error) {
	b.readings++
	rows, err := b.source.Members(ctx)
	if f := b.meanwhile; f != nil {
		b.meanwhile = nil
		f()
	}
	return rows, err
}

func TestChangesDuringAReadingCauseOneMore(t *testing.T) {
	s := smallscheme.New(t)
	d, b := s.Desk(s.Founder), &busy{source: sourceOf(s.Founder)}
	screen := people.New(d, b, tabNamed("people"))
	b.meanwhile = func() {
		s.Member("Amara Obi")
		for range 10 {
			screen.(ui.Reloader).Reload(core.Change{})
			screen.(ui.Sharer).Shared(ui.Sharing{Linked: 1})
		}
	}
	d.Put(screen)
	expect.Equal(t, b.readings, 2, "readings")
	uitest.Wants(t, d.Page(), "2 members from")
}

func search(t *testing.T, d *uitest.Desk, text string) {
	t.Helper()
	box := find[*xwidget.TextField](t, d.Page()).FocusTarget()
	d.Window().Canvas().Focus(box)
	test.Type(box, text)
}

func TestPeopleAreFoundByNameOrganisationAndRole(t *testing.T) {
	s := withMembers(t)
	d := open(s, s.Founder, tabNamed("people"))
	search(t, d, "SUSSEX")
	expect.Equal(t, names(t, d), []string{"Farah Khan", "Jane Mercer"})
	role := find[*xwidget.Select](t, d.Page())
	role.SetValue("lead")
	role.OnChanged(xwidget.Option{Value: "lead"})
	expect.Equal(t, names(t, d), []string{"Jane Mercer"})
	noted := d.Noted[len(d.Noted)-1]
	expect.Equal(t, []string{noted.Get("text"), noted.Get("role")}, []string{"SUSSEX", "lead"})
	role.SetValue("guardian")
	role.OnChanged(xwidget.Option{Value: "guardian"})
	uitest.Wants(t, d.Page(), "No people found")
	uitest.Press(t, d, "Show everyone")
	expect.Len(t, names(t, d), 4)

	expect.Equal(t, names(t, open(s, s.Founder, noted)), []string{"Jane Mercer"})
}

// addFutureUniversity records an organisation that has not opened yet.
func addFutureUniversity(s *smallscheme.Scheme) {
	s.Do(s.Founder, members.RecordOrganisation{Code: "UNIS", Name: "University of Surrey", Type: core.OrgUniversity, ValidFrom: core.NewDate(2027, time.March, 1)})
}

func TestAPersonWithoutAComputerIsAdded(t *testing.T) {
	s := smallscheme.New(t)
	addFutureUniversity(s)
	d := open(s, s.Founder, tabNamed("people"))
	uitest.Press(t, d, "Add a person")
	uitest.Choose(t, d, "By email or phone")
	uitest.Lacks(t, d.LastDialog().Content, "Expiry date")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Enter their name.", "Select at least one role.")
	expect.Len(t, d.Done, 0)
	var offered []string
	for _, o := range at[*xwidget.Select](t, d, "Organisation").Options {
		offered = append(offered, o.Value)
	}
	expect.Equal(t, offered, []string{"S9B9J", "RA2", "RXX", "RTP"}, "neither closed nor still to open")
	at[*xwidget.TextField](t, d, "Name").SetText("Grace Okoro")
	uitest.Choose(t, d, sussexTrust)
	at[*xwidget.CheckGroup](t, d, "Roles").SetValues("host", "lead")
	submit(d)
	grace := member(s, "Grace Okoro").Person
	expect.Equal(t, grace.Org, "RTP")
	expect.Equal(t, grace.Roles, core.RoleHost|core.RoleLead)
	expect.Len(t, invitations(s), 0)
	expect.Equal(t, d.LastDialog().Closed, true)
	expect.Len(t, d.Toasts, 1)
}

func TestRolesAreChangedAndARefusalIsToldThere(t *testing.T) {
	s := smallscheme.New(t)
	d := open(s, s.Founder, tabNamed("people"))
	press(t, sheetNamed(t, d, "Maya Okafor (you)"), "Change roles")
	roles := at[*xwidget.CheckGroup](t, d, "Roles")
	expect.Equal(t, roles.Values(), []string{"host", "lead", "coordinator", "registrar"})
	roles.SetValues("host")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "This person is the only Settle registrar")
	roles.SetValues("host", "registrar")
	submit(d)
	expect.Equal(t, member(s, "Maya Okafor").Person.Roles, core.RoleHost|core.RoleRegistrar)
}

func TestSomebodyOfAnOrganisationThatEndedKeepsIt(t *testing.T) {
	s := smallscheme.New(t)
	nadia := add(s, "Nadia Iqbal", "RTP", core.RoleVolunteer)
	s.Do(s.Founder, members.RecordOrganisation{Code: "RTP", Name: sussexTrust, Type: core.OrgTrust, ValidTo: s.Today() - 1})
	d, sheet := openSheet(s, s.Founder, nadia)
	press(t, sheet, "Change roles")
	at[*xwidget.CheckGroup](t, d, "Roles").SetValues("host")
	submit(d)
	saved := member(s, "Nadia Iqbal").Person
	expect.Equal(t, saved.Org, "RTP")
	expect.Equal(t, saved.Roles, core.RoleHost)
}

func TestWhoMayNotChangeReads(t *testing.T) {
	s := smallscheme.New(t)
	add(s, "Nadia Iqbal", "RA2", core.RoleGuardian)
	lead := s.Join("Lena Lead", "RA2", core.RoleLead)
	for view, row := range map[string]string{"people": "Nadia Iqbal", "organisations": sussexTrust} {
		d := open(s, lead, tabNamed(view))
		uitest.Lacks(t, d.Page(), "Add a person", "Add an employer")
		uitest.Wants(t, sheetNamed(t, d, row), "wrong, ask your coordinator")
		expect.Len(t, d.Dialogs, 0)
	}
}

func TestARegistrarChangesPeopleButNoOrganisations(t *testing.T) {
	s := smallscheme.New(t)
	registrar := s.Join("Owen Price", "RA2", core.RoleRegistrar)
	uitest.Wants(t, open(s, registrar, tabNamed("people")).Page(), "Add a person")
	uitest.Lacks(t, open(s, registrar, tabNamed("organisations")).Page(), "Add an employer", "Add a person")
}

func TestOrganisationsStandWithThoseThatFollowedThem(t *testing.T) {
	s := smallscheme.New(t)
	addFutureUniversity(s)
	s.Do(s.Founder, members.RecordOrganisation{Code: "RTP", Name: sussexTrust, Type: core.OrgTrust, ValidTo: core.NewDate(2027, time.March, 31)})
	d := open(s, s.Founder, tabNamed("organisations"))
	uitest.Wants(t, d.Page(), "6 organisations in this system", "Closed on 31 March 2026", "Replaced by NHS Surrey and Sussex Integrated Care Board",
		"Open since 1 April 2026", "Closes on 31 March 2027", "Opens on 1 March 2027", "Integrated care board", "University")
	uitest.Lacks(t, d.Page(), "All roles")
	search(t, d, "zzz")
	uitest.Wants(t, d.Page(), "No organisations found")
	uitest.Press(t, d, "Show all organisations")
	uitest.Wants(t, d.Page(), "University of Surrey")
}

func organisation(s *smallscheme.Scheme, name string) members.OrgRow {
	s.T.Helper()
	all, err := s.Founder.Organisations(s.T.Context())
	expect.NoError(s.T, err)
	all = slices.DeleteFunc(all, func(r members.OrgRow) bool { return r.NameText != name })
	expect.Len(s.T, all, 1, name)
	return all[0]
}

// workplace returns the code, employer and postcode of the only workplace with a name.
func workplace(s *smallscheme.Scheme, name string) (found []string) {
	s.T.Helper()
	reference, err := s.Founder.Reference(s.T.Context())
	expect.NoError(s.T, err)
	for _, place := range reference.FindPlace(name) {
		if site, ok := reference.Site(place.Code); ok && site.Name == name {
			found = append(found, site.Code, site.Operator, site.Postcode)
		}
	}
	expect.Len(s.T, found, 3, name)
	return found
}

func TestAnEmployerIsAdded(t *testing.T) {
	s := smallscheme.New(t)
	d := open(s, s.Founder, tabNamed("organisations"))
	uitest.Press(t, d, "Add an employer")
	at[*xwidget.Select](t, d, "Type of employer").SetValue("hospice")
	at[*xwidget.TextField](t, d, "Name").SetText("Oakwell Hospice")
	at[*xwidget.TextField](t, d, "Postcode (optional)").SetText("LS6")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Enter a full postcode")
	at[*xwidget.TextField](t, d, "Postcode (optional)").SetText("ls61aa")
	submit(d)
	added := organisation(s, "Oakwell Hospice")
	expect.Equal(t, added.Type, core.OrgHospice)
	expect.Equal(t, workplace(s, "Oakwell Hospice")[1:], []string{added.Code, "LS6 1AA"})
}

func TestAnOrganisationIsAmended(t *testing.T) {
	s, closes := smallscheme.New(t), core.NewDate(2027, time.March, 31)
	s.Do(s.Founder, members.RecordOrganisation{Code: "RTP", Name: sussexTrust, Type: core.OrgTrust, ValidTo: closes})
	d := open(s, s.Founder, tabNamed("organisations"))
	activate(t, d, sussexTrust)
	expect.Equal(t, at[*xwidget.TextField](t, d, "ODS code").Disabled(), true)
	at[*xwidget.DateField](t, d, "Opening date").SetText("31 2 2026")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Enter a real date.")
	at[*xwidget.DateField](t, d, "Opening date").SetText("")
	at[*xwidget.TextField](t, d, "Replaced by").SetText("s9b9j, ra2")
	submit(d)
	saved := organisation(s, sussexTrust)
	expect.Equal(t, []any{saved.Code, saved.Type, saved.ValidFrom, saved.ValidTo}, []any{"RTP", core.OrgTrust, core.Date(0), closes})
	expect.Equal(t, saved.Successors, []string{"S9B9J", "RA2"})
}

func TestReloadKeepsTheRow(t *testing.T) {
	s := withMembers(t)
	d := s.Desk(s.Founder)
	screen := people.New(d, sourceOf(s.Founder), tabNamed("people"))
	d.Put(screen)
	grid := find[*xwidget.Grid](t, d.Page())
	grid.Select(2)
	s.Do(s.Founder, members.ChangeRoles{Person: s.Member("Aaliyah Khan"), Org: "RA2"})
	screen.(ui.Reloader).Reload(core.Change{})
	expect.Equal(t, grid.Cells(grid.Current())[0].Text, "Jane Mercer")
	uitest.Wants(t, d.Page(), "Has left", "4 members")
}

// damaged cannot read the members while err is set.
type damaged struct {
	*source
	err error
}

func (d *damaged) Members(ctx context.Context) ([]query.MemberRow, error) {
	if d.err != nil {
		return nil, d.err
	}
	return d.source.Members(ctx)
}

func TestWhatCannotBeRead(t *testing.T) {
	s := smallscheme.New(t)
	d, data := s.Desk(s.Founder), &damaged{sourceOf(s.Founder), core.Errorf(core.Damaged, "The database is damaged.")}
	screen := people.New(d, data, tabNamed("people"))
	d.Put(screen)
	uitest.Wants(t, d.Page(), "Settle could not load the members", "The database is damaged.")
	data.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Maya Okafor")
	screen.(ui.Searcher).FocusSearch()
	expect.NotEqual(t, d.Window().Canvas().Focused(), nil)
	expect.AtLeast(t, len(screen.(ui.Helper).Help()), 3)
}

func TestAWorkplaceKeepsItsCodeWhenItIsCorrected(t *testing.T) {
	s := smallscheme.New(t)
	d := open(s, s.Founder, tabNamed("workplaces"))
	find[*xwidget.Grid](t, d.Page()).OnActivated(0)
	at[*xwidget.TextField](t, d, "Name").SetText("Royal Surrey, main site")
	submit(d)
	expect.Equal(t, workplace(s, "Royal Surrey, main site")[:2], []string{"RA201", "RA2"})
}
