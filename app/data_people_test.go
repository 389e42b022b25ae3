package app

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/people"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// TestAnInvitationKnowsWhereThisMachineIsReached invites with an always-on computer and this machine as addresses.
func TestAnInvitationKnowsWhereThisMachineIsReached(t *testing.T) {
	ctx := t.Context()
	reference, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	store, err := setup.Found(ctx, t.TempDir(), reference, setup.Founding{System: "Surrey", Person: "Siân Rees", Org: "RA2", Roles: core.RoleHost}, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	})
	node := oplog.DeviceID(store.Device()) // this machine, under the name that it has on the network
	if err := store.SaveAddresses(ctx, []sqlite.Address{
		{Device: node, Address: "node.invented.example:7946", AlwaysOn: true, At: now}, {Device: oplog.DeviceID{6}, Address: "10.0.0.6:7946", At: now},
	}); err != nil {
		t.Fatal(err)
	}
	p := peopleData{data{Store: store, status: func() replication.Status { return replication.Status{Connected: true, Listens: "10.0.0.7:7946"} }}}
	at, err := p.Reachable(ctx)
	if err != nil || !slices.Equal(at, []string{"node.invented.example:7946", "10.0.0.7:7946"}) {
		t.Fatalf("it is reached at %q (%v)", at, err)
	}
	c := members.InvitePerson{Name: "Grace Okoro", Org: "RA2", Roles: core.RoleLead}
	if _, err := p.Invitation(ctx, c, []string{"nowhere"}); core.CodeOf(err) != core.Invalid {
		t.Errorf("an address that is none is told as %v", err)
	}
	i, err := p.Invitation(ctx, c, append(at, "other.invented.example:7946"))
	expect.NoError(t, err)
	bundle := filepath.Join(t.TempDir(), "Grace.bundle")
	if _, err := i.Bundle(ctx, bundle, nil); err != nil {
		t.Fatal(err)
	}
	joinsFrom(t, bundle, i.Grouped)
	path := filepath.Join(t.TempDir(), "Grace.txt")
	if err := i.Save(ctx, path, "", nil); err != nil {
		t.Fatal(err)
	}
	read, err := replication.ReadInvitation(path)
	self := oplog.DeviceID(store.Device())
	if err != nil || len(read.Addresses) != 3 || read.Addresses[0].Device != node || read.Addresses[1].Device != self || read.Addresses[2].Device != self {
		t.Errorf("it reaches %+v (%v)", read.Addresses, err)
	}
	expect.Equal(t, i.Save(ctx, filepath.Join(t.TempDir(), "none", "Grace.txt"), "", nil) != nil, true, "the folder is missing")
}

// joinsFrom joins with a code that was typed, and takes part by a bundle alone.
func joinsFrom(t *testing.T, bundle, code string) {
	t.Helper()
	ctx := t.Context()
	typed, err := replication.ParseInvitation(code)
	if err != nil {
		t.Fatal(err)
	}
	joiner, err := replication.Join(ctx, t.TempDir(), typed, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := joiner.Close(); err != nil {
			t.Error(err)
		}
	})
	if _, err := replication.Import(ctx, joiner, bundle, replication.Importing{With: &typed}); err != nil {
		t.Fatal(err)
	}
	if _, waits, err := replication.WaitsToJoin(ctx, joiner); waits || err != nil {
		t.Errorf("after the bundle it waits: %v (%v)", waits, err)
	}
	if me, err := joiner.Me(ctx); err != nil || me.Name != "Grace Okoro" {
		t.Errorf("it takes part as %q (%v)", me.Name, err)
	}
}

func TestOwnAddresses(t *testing.T) {
	for name, c := range map[string]struct {
		status replication.Status
		want   []string
	}{
		"not connected":     {replication.Status{Listens: "10.0.0.7:7946"}, nil},
		"not listening":     {replication.Status{Connected: true}, nil},
		"itself alone":      {replication.Status{Connected: true, Listens: "127.0.0.1:7946"}, nil},
		"at one address":    {replication.Status{Connected: true, Listens: "10.0.0.7:7946"}, []string{"10.0.0.7:7946"}},
		"under a name":      {replication.Status{Connected: true, Listens: "pc.invented.example:7946"}, []string{"pc.invented.example:7946"}},
		"no address at all": {replication.Status{Connected: true, Listens: "7946"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			if got := localAddresses(c.status); !slices.Equal(got, c.want) {
				t.Errorf("%q, want %q", got, c.want)
			}
		})
	}
	for listens, want := range map[string]string{"[::]:7946": "", ":7946": "", "": "", "127.0.0.1:7946": "127.0.0.1:7946", "10.0.0.7:7946": "10.0.0.7:7946"} {
		if got := reachable(replication.Status{Listens: listens}); got != want { // not connected: no address of its own is known
			t.Errorf("listening at %q it is called at %q, want %q", listens, got, want)
		}
	}
	for _, own := range localAddresses(replication.Status{Connected: true, Listens: "[::]:7946"}) {
		if !strings.HasSuffix(own, ":7946") || identity.CheckAddress(own) != nil {
			t.Errorf("everywhere is %q", own)
		}
	}
}

func TestTheNoteForITIsAllThatTheComputerNeeds(t *testing.T) {
	d, source := alone(t)
	show := func(r ui.Route) { d.Put(people.New(d, peoplePage{peopleData: peopleData{source}}, r)) }
	_, err := d.Do(pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "team@example.org"})
	expect.NoError(t, err)
	d.Pick = filepath.Join(t.TempDir(), "note.txt")
	show(ui.AlwaysOnComputer())
	uitest.Press(t, d, "Save the note for IT")
	note, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Lacks(t, string(note), "take part")
	expect.Contains(t, string(note), "SchemeEmail=team@example.org")
	expect.Equal(t, isInvitation(d.Pick) && !desktop.IdentifyFile(d.Pick).Transfer, true)

	for _, view := range []string{"people", "approvals"} {
		show(ui.To(ui.PagePeople).Set("view", view))
		uitest.Lacks(t, d.Page(), core.AlwaysOnName)
		expect.Len(t, uitest.All[*xwidget.Tabs](d.Page())[0].Options, 4)
	}
	expect.Contains(t, firstStepsOf(t, source), string(today.StepInvite))

	dir := t.TempDir()
	join := func(content []byte) (*sqlite.Store, error) {
		expect.NoError(t, os.WriteFile(d.Pick, content, 0o600))
		i, err := replication.ReadInvitation(d.Pick)
		expect.NoError(t, err)
		return replication.Join(t.Context(), dir, i, sqlite.Options{Now: d.Now})
	}
	_, err = join(note[:len(note)-101])
	expect.Contains(t, core.Sentence(err), "The invitation file is damaged or incomplete")
	server, err := join(note)
	expect.NoError(t, err)
	defer server.Close()
	me, err := server.Me(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, me.System+", "+me.Name, "Surrey, Always-on computer")

	back := filepath.Join(t.TempDir(), "joined.settle")
	_, err = replication.Export(t.Context(), server, back, replication.Exporting{})
	expect.NoError(t, err)
	_, err = replication.Import(t.Context(), source.Store, back, replication.Importing{})
	expect.NoError(t, err)
	show(ui.AlwaysOnComputer())
	uitest.Wants(t, d.Page(), "Use for calendars and emails")
}

func TestAnInvitationHasNoRecordsOnceThereIsASharedFolder(t *testing.T) {
	_, source := alone(t)
	i, err := peopleData{source}.Invitation(t.Context(), members.InvitePerson{Name: "Grace Okoro", Org: "RA2", Roles: core.RoleLead}, nil)
	expect.NoError(t, err)
	saved := func() replication.Invitation {
		path := filepath.Join(t.TempDir(), "Grace.settle")
		expect.NoError(t, i.Save(t.Context(), path, "", nil))
		read, err := replication.ReadInvitation(path)
		expect.NoError(t, err)
		return read
	}
	expect.Equal(t, saved().HasRecords(), true)
	shared := t.TempDir()
	_, err = source.UseFolder(t.Context(), shared, false)
	expect.NoError(t, err)
	expect.Equal(t, saved().HasRecords(), false)
	expect.Equal(t, saved().Folder(), filepath.Base(shared))
}
