package sharing_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"settle.example/settle/app/screen/sharing"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
)

var now = time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC)

type network struct {
	state    sharing.State
	err      error
	set      []sharing.Connection
	added    []string
	keys     int
	exported []sharing.Bundle
	files    []string
}

func (n *network) State(context.Context) (sharing.State, error) { return n.state, n.err }

func (n *network) Set(c sharing.Connection) {
	n.set = append(n.set, c)
	n.state.Connection = c
}

func (n *network) AddAddress(_ context.Context, a string) error {
	if !strings.Contains(a, ":") {
		return core.Errorf(core.Invalid, "“%s” is not an address.", a)
	}
	n.added = append(n.added, a)
	return nil
}

func (n *network) JoinAgain(_ context.Context, file, code string) error {
	n.files = append(n.files, file+code)
	return n.err
}

func (n *network) NewKey(context.Context) (string, error) {
	n.keys++
	return "This computer now has a new security key.", n.err
}

func (n *network) Export(_ context.Context, file string, b sharing.Bundle, _ func(int, int)) (string, error) {
	n.exported, n.files = append(n.exported, b), append(n.files, file)
	return "Saved 18,353 changes.", nil
}

func (n *network) Import(_ context.Context, file string, _ func(int, int)) (string, error) {
	n.files = append(n.files, file)
	return "All of it was here already.", n.err
}

// source is a real store, with a stand-in for the shared folder.
type source struct {
	*sqlite.Store
	folder     forms.FolderState
	auditError error
}

func (s *source) Audit(ctx context.Context) ([]query.AuditRow, error) {
	if s.auditError != nil {
		return nil, s.auditError
	}
	return s.Store.Audit(ctx)
}

func (s *source) SharedFolder(context.Context) (forms.FolderState, error) { return s.folder, nil }

func (s *source) UseFolder(_ context.Context, path string, _ bool) (string, error) {
	s.folder.Path = path
	return "", nil
}

func (s *source) StopFolder(context.Context) error {
	s.folder = forms.FolderState{}
	return nil
}

func three() *network {
	return &network{state: sharing.State{
		Sharing:    ui.Sharing{Linked: 2, With: 1, At: now.Add(-2 * time.Minute), Waits: 4, Coming: 1204},
		Connection: sharing.Connection{Listen: true, Port: 7946, Discover: true}, Listens: "192.0.2.7:7946", Joined: 18_353,
		Machines: []sharing.Machine{
			{Person: "Tom Okafor", Org: "Epsom and St Helier", Seen: now.Add(-3 * time.Hour), Address: "192.0.2.9:7946"},
			{Person: "Royal Surrey node", Org: "Royal Surrey NHS Foundation Trust", AlwaysOn: true, Linked: true, InStep: true, Seen: now, Address: "node.invented.example:7946"},
			{Mine: true, Org: "Royal Surrey NHS Foundation Trust", Linked: true, Lacks: 1204, InRate: 1.2e6, Seen: now},
			{Person: "Ann Lee", Org: "Ashford", Removed: true},
			{Address: "192.0.2.66:7946"},
		},
	}}
}

// put opens the page for the founder of a new scheme.
func put(t *testing.T, n *network) (*uitest.Desk, ui.Screen) {
	t.Helper()
	s := smallscheme.New(t)
	return putOn(s.Desk(s.Founder), &source{Store: s.Founder.Store}, n)
}

func putOn(desk *uitest.Desk, data *source, n *network) (*uitest.Desk, ui.Screen) {
	screen := sharing.New(desk, data, n, func() time.Time { return now })
	desk.Put(screen)
	return desk, screen
}

func TestWhatARemovedComputerWroteIsNotSaidToWait(t *testing.T) {
	n := three()
	n.state.Sharing = ui.Sharing{Trouble: true, Removed: true, Waits: 2}
	n.state.Troubles = []sharing.Trouble{sharing.Removed}
	s := smallscheme.New(t)
	removed := s.Join("Ann Lee", "RA2", core.RoleHost)
	s.Do(s.Founder, members.RevokeDevice{Device: removed.Store.Device()})
	desk, _ := putOn(s.Desk(removed), &source{Store: removed.Store}, n)
	uitest.Wants(t, desk.Page(), "This computer has been removed. Find out more.", "2 changes were not shared", "Other computers are not shown")
	uitest.Lacks(t, desk.Page(), "will be shared when Settle connects", "Try again")
}

func TestItSaysWhoIsInStepAndWhatWaits(t *testing.T) {
	desk, s := put(t, three())
	uitest.Wants(t, desk.Page(),
		"Your work is saved. Receiving 1,204 changes.", "Royal Surrey node", "always-on computer", "Up to date", "Your other computer", "Receiving 1,204", "1.2 MB a second",
		"Tom Okafor", "last seen 3 hours ago", "Removed", "Unknown computer", "Never connected", "4 changes are waiting to be shared",
		"Other computers can connect to this one at 192.0.2.7:7946.", "Use a shared folder")
	if len(s.(ui.Helper).Help()) < 3 {
		t.Error("there is no help")
	}
	uitest.Picture(t, desk, "sharing")
}

func TestNobodyElse(t *testing.T) {
	n := &network{state: sharing.State{Sharing: ui.Sharing{Alone: true}, Connection: sharing.Connection{Apart: true, Listen: true, Port: 7946, Discover: true}}}
	desk, _ := put(t, n)
	uitest.Wants(t, desk.Page(), "Saved on this computer.", "No other computers have connected yet", "All the changes received have been applied.", "Sharing is turned off for this system")
	uitest.Picture(t, desk, "sharing-alone")
	uitest.Press(t, desk, "Turn on sharing")
	expect.Len(t, n.set, 1)
	expect.Equal(t, n.set[0].Apart, false)
	expect.Equal(t, n.set[0].Listen, true)
}

func TestWhereItCanBeCalled(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*sharing.State)
		want   string
	}{
		"at an address":   {func(*sharing.State) {}, "Other computers can connect to this one at 192.0.2.7:7946."},
		"no network":      {func(s *sharing.State) { s.Listens = "" }, "This computer is not on a network. Once it is connected, other computers can reach it on port 7946."},
		"it calls alone":  {func(s *sharing.State) { s.Listens, s.Listen = "", false }, "This computer does not accept incoming connections. It shares your changes by connecting to other computers."},
		"a taken port":    {func(s *sharing.State) { s.PortTaken = true }, "Another program is using the port"},
		"another program": {func(s *sharing.State) { s.Elsewhere = true }, "is already sharing this computer’s data, using the address 192.0.2.7:7946."},
	} {
		t.Run(name, func(t *testing.T) {
			n := three()
			tc.change(&n.state)
			desk, _ := put(t, n)
			uitest.Wants(t, desk.Page(), tc.want)
		})
	}
}

func TestTroublesAreExplained(t *testing.T) {
	n := three()
	n.state.Trouble = true
	n.state.Troubles = []sharing.Trouble{sharing.Removed, sharing.Stranger, sharing.Foreign, sharing.Full, sharing.Newer, sharing.Used, sharing.Copied}
	desk, s := put(t, n)
	banners := 0
	uitest.Find(desk.Window().Content(), func(b *xwidget.Banner) bool {
		if b.Title == "" || b.Message == "" {
			t.Errorf("a banner says %q, %q", b.Title, b.Message)
		}
		banners++
		return false
	})
	if banners != 7 {
		t.Errorf("there are %d banners", banners)
	}
	uitest.Press(t, desk, "Create a new key")
	if n.keys != 0 {
		t.Error("it did not wait for an answer")
	}
	desk.SayYes = true
	uitest.Press(t, desk, "Create a new key")
	if n.keys != 1 || len(desk.Toasts) != 1 {
		t.Errorf("%d keys, toasts %q", n.keys, desk.Toasts)
	}
	n.state.Troubles, n.state.TroubleAt = []sharing.Trouble{sharing.Foreign}, "10.1.2.3:7946"
	s.(ui.Sharer).Shared(ui.Sharing{})
	uitest.Wants(t, desk.Page(), "The computer at 10.1.2.3:7946 belongs to a different system", "ask your Settle registrar")
	n.state.Troubles = []sharing.Trouble{sharing.Copied}
	s.(ui.Sharer).Shared(ui.Sharing{})
	uitest.Picture(t, desk, "sharing-copied")
}

func TestABusyComputerIsExplained(t *testing.T) {
	n := three()
	n.state.Sharing = ui.Sharing{Busy: true, Waits: 2}
	desk, _ := put(t, n)
	uitest.Wants(t, desk.Page(), "Computers are taking turns", "Settle is waiting to share", "2 changes will be shared")
	uitest.Lacks(t, desk.Page(), "Working offline")
	uitest.Picture(t, desk, "sharing-busy")
}

func TestAnErrorCanBeTriedAgain(t *testing.T) {
	s, n := smallscheme.New(t), three()
	n.err = core.Errorf(core.Unavailable, "The disk does not answer.")
	data := &source{Store: s.Founder.Store, auditError: n.err}
	desk, _ := putOn(s.Desk(s.Founder), data, n)
	uitest.Wants(t, desk.Page(), "Settle cannot check sharing at the moment.", "The disk does not answer.")
	uitest.Picture(t, desk, "sharing-error")
	n.err, data.auditError = nil, nil
	uitest.Press(t, desk, "Try again")
	uitest.Wants(t, desk.Page(), "Tom Okafor")
}

func TestTheConnectionIsChanged(t *testing.T) {
	n := three()
	desk, s := put(t, n)
	box := func(label string) *xwidget.CheckBox {
		return uitest.Find(desk.Window().Content(), func(c *xwidget.CheckBox) bool { return c.Label == label })
	}
	box("Allow other computers to connect").Tapped(nil)
	box("Find computers on the local network").Tapped(nil)
	expect.Len(t, n.set, 2)
	expect.Equal(t, n.set[1].Listen, false)
	expect.Equal(t, n.set[1].Discover, false)
	field := uitest.Find(desk.Window().Content(), func(f *xwidget.Field) bool { return f.Label == "Address of another computer" })
	typed := field.Control.(*xwidget.TextField)
	typed.SetText("nonsense")
	s.(ui.Reloader).Reload(core.Change{})
	s.(ui.Sharer).Shared(ui.Sharing{})
	if typed.Text() != "nonsense" {
		t.Error("looking again took away what was typed")
	}
	uitest.Press(t, desk, "Add address")
	if field.Error != "“nonsense” is not an address." {
		t.Errorf("it says %q", field.Error)
	}
	typed.SetText("node.invented.example:7946")
	uitest.Press(t, desk, "Add address")
	if len(n.added) != 1 || typed.Text() != "" || field.Error != "" {
		t.Errorf("added %q, left %q", n.added, typed.Text())
	}
}

func TestBundlesGoAndCome(t *testing.T) {
	n := three()
	desk, s := put(t, n)
	desk.Pick = "/media/stick/settle.bundle"
	uitest.Press(t, desk, "Save a transfer file")
	dialog := desk.Dialogs[0]
	dialog.Verbs[1].Do()
	if len(n.exported) != 1 || n.exported[0] != (sharing.Bundle{Photos: true}) || desk.Offered[0] != "settle-maya-okafor-2026-11-21-090000.settle" {
		t.Errorf("saved %+v as %q", n.exported, desk.Offered)
	}
	uitest.Wants(t, desk.Page(), "Saved 18,353 changes.")
	uitest.Press(t, desk, "Import a transfer file")
	s.(ui.Dropper).Dropped([]fyne.URI{storage.NewFileURI("/media/stick/other.bundle")})
	if len(n.files) != 3 || n.files[2] != "/media/stick/other.bundle" {
		t.Errorf("files %q", n.files)
	}
	n.err = core.Errorf(core.Refused, "This bundle belongs to another Settle system.")
	uitest.Press(t, desk, "Import a transfer file")
	if len(desk.Failed) != 1 {
		t.Errorf("failed %v", desk.Failed)
	}
}

func TestAPolicyCannotBeChangedHere(t *testing.T) {
	n := three()
	n.state.Managed = true
	desk, _ := put(t, n)
	boxes := uitest.All[*xwidget.CheckBox](desk.Page())
	for _, box := range boxes {
		box.Tapped(nil)
	}
	if len(boxes) != 2 || len(n.set) != 0 {
		t.Errorf("%d boxes changed %v", len(boxes), n.set)
	}
	uitest.Wants(t, desk.Page(), "Your IT team manages this setting")
}
