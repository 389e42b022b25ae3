package app

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// inviteByFile saves an invitation and its transfer file, under names that do not tell which is which.
func (d *testDesktop) inviteByFile() (invitation, transfer desktop.OpenedFile) {
	d.t.Helper()
	p := peopleData{data{Store: d.outside, status: func() replication.Status { return replication.Status{} }}}
	i, err := p.Invitation(d.t.Context(), members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead}, nil)
	expect.NoError(d.t, err)
	first, second := filepath.Join(d.t.TempDir(), "a.settle"), filepath.Join(d.t.TempDir(), "a.settle")
	expect.NoError(d.t, i.Save(d.t.Context(), first, "", nil))
	_, err = i.Bundle(d.t.Context(), second, nil)
	expect.NoError(d.t, err)
	return desktop.IdentifyFile(first), desktop.IdentifyFile(second)
}

// press presses a button on the page, or in the dialog over it.
func (d *testDesktop) press(text string) {
	d.t.Helper()
	var button *xwidget.Button
	d.until("a button "+text, func() bool {
		on := d.window.Canvas().Overlays().Top()
		if on == nil {
			on = d.window.Content()
		}
		button = uitest.Find(on, func(b *xwidget.Button) bool { return b.Text == text })
		return button != nil
	})
	button.Tapped(nil)
}

// emptyFolder turns the desktop into that of a new colleague.
func (d *testDesktop) emptyFolder() *firstRun {
	d.t.Helper()
	d.t.Setenv("SETTLE_KEYRING", "off")
	first := &firstRun{a: d.App}
	expect.NoError(d.t, first.release())
	d.dir = d.t.TempDir()
	d.window.Resize(fyne.NewSize(1280, 800))
	return first
}

func TestRaceOpenedFilesLetAColleagueJoinInEitherOrder(t *testing.T) {
	for _, transferFirst := range []bool{false, true} {
		d := newDesktop(t)
		invitation, transfer := d.inviteByFile()
		first := d.emptyFolder()
		if transferFirst {
			d.receive(transfer) // before the folder is open
			first.Open()
			d.untilItSays("Open your invitation first")
			d.receive(invitation)
		} else {
			d.receive(invitation)
			first.Open()
			for _, words := range []string{"You have been invited to join", "Your organisation", "Royal Surrey", "Your role", "Invited by"} {
				d.untilItSays(words)
			}
			d.receive(transfer)
		}
		d.untilItSays("Tom Price")
		_, err := first.ReadInvitation(t.Context(), invitation.Path)
		expect.NoError(t, err)
		expect.NoError(t, first.Join(t.Context()))
		store, err := sqlite.Open(t.Context(), d.dir, first.options())
		expect.NoError(t, err)
		expect.NoError(t, store.SetSetting(t.Context(), ui.SettingApart, "yes")) // no port is opened here
		expect.NoError(t, store.Close())
		first.Open()
		d.until("the shell opens", func() bool { return d.shell != nil })
		expect.Equal(t, d.shell.Me().Name, "Tom Price")
	}
}

func TestRaceAMemberOpensFiles(t *testing.T) {
	d := newDesktop(t)
	invitation, transfer := d.inviteByFile()
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))

	d.receive(transfer)
	d.press("Import")
	d.untilItSays("This computer already has everything in the transfer file.")

	d.receive(invitation)
	d.untilItSays("This computer has already joined Surrey")

	expect.NoError(t, os.WriteFile(invitation.Path, []byte("title,outcode\n"), 0o600))
	d.receive(invitation)
	d.untilItSays("Choose the file that your Settle registrar (who manages access) gave you")
}

func TestAnInvitationClosesTheDemo(t *testing.T) {
	d := newDesktop(t)
	invitation, _ := d.inviteByFile()
	d.dirAfterDemo = t.TempDir()
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	d.receive(invitation)
	d.untilItSays("You have been invited to join")
}

func TestAnOlderSettleOffersTheCopyFromBeforeTheUpdate(t *testing.T) {
	d := newDesktop(t)
	d.window.Resize(fyne.NewSize(1280, 800))
	t.Setenv("SETTLE_KEYRING", "off")
	newer := fmt.Errorf("open: %w", sqlite.ErrNewer)
	d.show(opened{}, newer)
	expect.Lacks(t, d.says(), "Restore this copy")

	expect.NoError(t, d.outside.Backup(t.Context(), filepath.Join(d.dir, "before-update.db"), nil))
	expect.NoError(t, d.outside.Close())
	d.show(opened{}, os.ErrPermission)
	expect.Lacks(t, d.says(), "Restore this copy")
	d.show(opened{}, newer)
	d.press("Restore this copy")
	d.untilItSays("Your data has been restored")
}
