package app

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

func TestWhoJoinsIsToldWhatToDo(t *testing.T) {
	for _, c := range []struct {
		name, does string
		status     replication.Status
	}{
		{"nothing wrong", "", replication.Status{}},
		{"not heard of yet, or withdrawn", "withdrawn. Ask your Settle registrar (who manages access) for a new one", replication.Status{Trouble: replication.TroubleStranger}},
		{"used before", "Ask your Settle registrar (who manages access) for a new one", replication.Status{Trouble: replication.TroubleUsed}},
		{"another system", "at 192.0.2.7:7946 belongs to a different system from the one in your invitation. Ask your Settle registrar", replication.Status{Trouble: replication.TroubleSystem, TroubleAt: "192.0.2.7:7946"}},
		{"removed", "Contact your Settle registrar", replication.Status{Trouble: replication.TroubleRevoked}},
		{"another version", "Install the latest version", replication.Status{Trouble: replication.TroubleNewer}},
		{"a full disk", "Free up some disk space", replication.Status{Trouble: replication.TroubleDisk}},
	} {
		t.Run(c.name, func(t *testing.T) {
			said := joiningOf(c.status, ui.Sharing{}).Problem
			if (said == "") != (c.does == "") || !strings.Contains(said, c.does) {
				t.Errorf("it says %q", said)
			}
		})
	}
}

func TestADamagedFileLeadsToJoiningAgain(t *testing.T) {
	t.Setenv("SETTLE_KEYRING", "off")
	d := newDesktop(t)
	first := &firstRun{a: d.App}
	me, err := d.store.Me(t.Context())
	expect.NoError(t, err)
	invitation, err := d.store.Invite(t.Context(), members.InvitePerson{Person: me.Person})
	expect.NoError(t, errors.Join(err, d.outside.Close(), first.release()))
	expect.NoError(t, os.Truncate(filepath.Join(d.dir, "settle.db"), 20_000))

	first.Open()
	for _, button := range []string{"Use a new invitation", "I have my invitation"} {
		d.untilItSays(button)
		uitest.Find(d.window.Content(), func(b *xwidget.Button) bool { return b.Text == button }).Tapped(nil)
	}
	d.untilItSays("If you have a code")
	first.invited = &replication.Invitation{Invitation: invitation}
	expect.NoError(t, first.Join(t.Context()))
	expect.Equal(t, strings.Contains(first.KeptAside(), "settle.db.before-"), true)
	d.store, err = sqlite.Open(t.Context(), d.dir, sqlite.Options{})
	expect.NoError(t, err)
}

func TestWhatIsInTheWayOfJoiningIsSaid(t *testing.T) {
	for _, trouble := range []replication.Trouble{
		replication.TroubleStranger, replication.TroubleUsed, replication.TroubleSystem, replication.TroubleRevoked, replication.TroubleNewer, replication.TroubleDisk,
	} {
		if j := joiningOf(replication.Status{Trouble: trouble}, ui.Sharing{}); j.Problem == "" {
			t.Errorf("nothing is said of %q", trouble)
		}
		if j := joiningOf(replication.Status{Trouble: trouble, TroubleAt: "10.1.2.3:7946"}, ui.Sharing{}); trouble == replication.TroubleSystem && !strings.Contains(j.Problem, "at 10.1.2.3:7946") {
			t.Errorf("of %q it is not said where: %q", trouble, j.Problem)
		}
		linked := replication.Status{Trouble: trouble, Peers: []replication.Peer{{Linked: true}}}
		if j := joiningOf(linked, ui.Sharing{Linked: 1}); j.Problem != "" {
			t.Errorf("while another answers it says %q", j.Problem)
		}
	}
}
