package people_test

import (
	"context"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/people"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// source is a real store, with stand-ins for the network and the shared folder.
type source struct {
	*sqlite.Store
	addresses  []string
	listens    bool
	folder     string
	invitation identity.Invitation // the last one made
	saveError  error
}

func sourceOf(on *storetest.Computer) *source {
	return &source{Store: on.Store, addresses: []string{"node.invented.example:7946", "10.0.0.7:7946"}, listens: true}
}

func (s *source) Reachable(context.Context) ([]string, error) { return s.addresses, nil }
func (s *source) Listens() bool                               { return s.listens }

func (s *source) AddAddress(_ context.Context, address string) error {
	s.addresses = append(s.addresses, address)
	return nil
}

func (s *source) SharedFolder(context.Context) (forms.FolderState, error) {
	return forms.FolderState{Path: s.folder}, nil
}

func (s *source) UseFolder(_ context.Context, path string, _ bool) (string, error) {
	s.folder = path
	return "", nil
}

func (s *source) StopFolder(context.Context) error {
	s.folder = ""
	return nil
}

func (s *source) Invitation(ctx context.Context, c members.InvitePerson, at []string) (_ people.Invitation, err error) {
	var addresses []identity.Address
	for _, hostPort := range at {
		addresses = append(addresses, identity.Address{HostPort: hostPort, Device: oplog.DeviceID(s.Device())})
	}
	if s.invitation, err = s.Invite(ctx, c, addresses...); err != nil {
		return people.Invitation{}, err
	}
	code, err := s.invitation.Code()
	return people.Invitation{Grouped: identity.GroupCode(code), NoNode: len(at) == 0, Save: s.save, Bundle: s.bundle}, err
}

func (s *source) save(_ context.Context, path, _ string, _ func(int, int)) error {
	if s.saveError != nil {
		return s.saveError
	}
	return identity.WriteInvitation(path, s.invitation)
}

func (s *source) bundle(_ context.Context, path string, _ func(int, int)) (string, error) {
	return "Saved 7 changes in " + filepath.Base(path) + ".", s.saveError
}

// show puts a screen on a desk, and reloads it after each command as the shell does.
func show(t *testing.T, d *uitest.Desk, screen ui.Screen) {
	t.Helper()
	do := d.Do
	d.Do = func(c command.Command) (command.Receipt, error) {
		defer screen.(ui.Reloader).Reload(core.Change{})
		return do(c)
	}
	t.Cleanup(func() { expect.Len(t, d.Failed, 0) })
	d.Put(screen)
}

// open shows a route on someone's computer.
func open(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) *uitest.Desk {
	s.T.Helper()
	return openWith(s, on, sourceOf(on), r)
}

func openWith(s *smallscheme.Scheme, on *storetest.Computer, data *source, r ui.Route) *uitest.Desk {
	s.T.Helper()
	d := s.Desk(on)
	if r.Page == ui.PageIncident {
		show(s.T, d, people.NewIncident(d, data, r))
	} else {
		show(s.T, d, people.New(d, data, r))
	}
	return d
}

// openSheet shows a member's sheet, as “Details and checks” on their page does.
func openSheet(s *smallscheme.Scheme, on *storetest.Computer, person core.ID) (*uitest.Desk, fyne.CanvasObject) {
	s.T.Helper()
	d := open(s, on, ui.To(ui.PagePeople).SetID("person", person))
	expect.Len(s.T, d.Sheets, 1)
	return d, d.Sheets[0].Content
}

func sheetOf(s *smallscheme.Scheme, on *storetest.Computer, person core.ID) fyne.CanvasObject {
	s.T.Helper()
	_, sheet := openSheet(s, on, person)
	return sheet
}

func tabNamed(view string) ui.Route { return ui.To(ui.PagePeople).Set("view", view) }

// add adds a member who has no computer.
func add(s *smallscheme.Scheme, name, org string, roles core.Roles) core.ID {
	s.T.Helper()
	return core.PersonOf(s.Do(s.Founder, members.InvitePerson{Name: name, Org: org, Roles: roles}).Refs[0])
}

// member reads a member on the founder's computer.
func member(s *smallscheme.Scheme, name string) query.MemberRow {
	s.T.Helper()
	all, err := s.Founder.Members(s.T.Context())
	expect.NoError(s.T, err)
	all = slices.DeleteFunc(all, func(r query.MemberRow) bool { return r.Name != name })
	expect.Len(s.T, all, 1, name)
	return all[0]
}

func find[W fyne.CanvasObject](t *testing.T, o fyne.CanvasObject) W {
	t.Helper()
	all := uitest.All[W](o)
	expect.AtLeast(t, len(all), 1, uitest.Said(o))
	return all[0]
}

// at returns the control of a field in the last dialog.
func at[W fyne.CanvasObject](t *testing.T, d *uitest.Desk, label string) W {
	t.Helper()
	f := uitest.Find(d.LastDialog().Content, func(f *xwidget.Field) bool { return f.Label == label })
	if f == nil {
		t.Fatalf("there is no field %q", label)
	}
	return f.Control.(W)
}

// submit presses the main button of the last dialog.
func submit(d *uitest.Desk) { d.LastDialog().Verbs[1].Do() }

// press presses a button in a sheet or dialog.
func press(t *testing.T, o fyne.CanvasObject, label string) {
	t.Helper()
	b := uitest.Button(o, label)
	if b == nil {
		t.Fatalf("there is no button %q in:\n%s", label, uitest.Said(o))
	}
	b.Tapped(nil)
}

// names returns the first words of each row of the page's table.
func names(t *testing.T, d *uitest.Desk) (all []string) {
	t.Helper()
	grid := find[*xwidget.Grid](t, d.Page())
	for i := range grid.Len() {
		cells := grid.Cells(i)
		all = append(all, cells[slices.IndexFunc(cells, func(c xwidget.Cell) bool { return c.Bold })].Text)
	}
	return all
}

func activate(t *testing.T, d *uitest.Desk, name string) {
	t.Helper()
	row := slices.Index(names(t, d), name)
	expect.AtLeast(t, row, 0, name)
	find[*xwidget.Grid](t, d.Page()).OnActivated(row)
}

// sheetNamed activates a row that opens a sheet.
func sheetNamed(t *testing.T, d *uitest.Desk, name string) fyne.CanvasObject {
	t.Helper()
	before := len(d.Sheets)
	activate(t, d, name)
	expect.Len(t, d.Sheets, before+1, name)
	return d.Sheets[before].Content
}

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
