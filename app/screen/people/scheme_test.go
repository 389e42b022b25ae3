package people_test

import (
	"context"
	"path/filepath"
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/people"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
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
	return people.Invitation{Grouped: identity.GroupCode(code), HasRecords: len(at) == 0, Save: s.save, Bundle: s.bundle}, err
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
