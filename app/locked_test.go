package app

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

func TestSomeoneWhoIsLockedOutCanStartAgain(t *testing.T) {
	t.Setenv("SETTLE_KEYRING", "off")
	const passphrase = "four words that last"
	d := newDesktop(t)
	first := &firstRun{a: d.App}
	expect.NoError(t, d.store.SetPassphrase(t.Context(), passphrase))
	expect.NoError(t, d.outside.Close())
	expect.NoError(t, first.release())
	d.window.Resize(fyne.NewSize(1280, 800))

	first.Unlock("four words that lost")
	first.Open()
	d.untilItSays("That passphrase is not correct")
	expect.Equal(t, first.options().Passphrase, "", "the wrong guess would lock the next key")

	for _, button := range []string{"Use a new invitation", "Start again", "Continue"} {
		d.untilItSays(button)
		uitest.Find(d.window.Content(), func(b *xwidget.Button) bool { return b.Text == button }).Tapped(nil)
	}
	d.untilItSays("How would you like to start?")
	var err error
	d.store, err = sqlite.Open(t.Context(), filepath.Join(d.dir, "locked"), sqlite.Options{Passphrase: passphrase})
	expect.NoError(t, err, "nothing was deleted")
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
