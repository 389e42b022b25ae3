package app

import (
	"context"
	"slices"
	"sync"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// watchInbox opens what later starts of Settle hand over, until stop is called.
func (a *App) watchInbox() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var watching sync.WaitGroup
	if a.o.inbox != nil {
		watching.Go(func() {
			a.o.inbox.Watch(ctx, func(file desktop.OpenedFile) { a.work.Deliver(func() { a.receive(file) }) })
		})
	}
	return func() {
		cancel()
		watching.Wait()
	}
}

// receive brings the window to the front and opens the file, if there is one.
func (a *App) receive(file desktop.OpenedFile) {
	a.raise()
	if file.Path != "" {
		a.files = append(a.files, file)
		a.openFiles()
	}
}

func (a *App) raise() {
	if a.background.hidden {
		a.background.hidden = false
		a.window.Show()
		if a.appearance.zoom > 1 { // Fyne does not scale a hidden window
			a.setTheme(a.appearance.theme)
		}
	}
	keepOnScreen(a.window)
	a.window.RequestFocus()
}

// openFiles opens the files that the page can use. The others wait, for example until the passphrase has been entered.
func (a *App) openFiles() {
	switch {
	case len(a.files) == 0:
	case a.shell != nil && a.inDemo:
		a.shell.LeaveDemo() // the files are for the real system
	case a.shell != nil:
		for _, file := range a.files {
			if file.Transfer {
				a.offerImport(file.Path)
			} else {
				a.offerRejoin(file.Path)
			}
		}
		a.files = nil
	case a.waiting != nil:
		for _, file := range a.files {
			a.waiting.Open(file.Path)
		}
		a.files = nil
	case a.startPage != nil:
		// A transfer file is only of use after joining, so it is kept until then.
		isInvitation := func(f desktop.OpenedFile) bool { return !f.Transfer }
		shown := a.files[max(0, slices.IndexFunc(a.files, isInvitation))]
		if !a.startPage.Busy() && (!shown.Transfer || !a.startPage.Invited()) {
			a.startPage.Open(shown.Path)
			a.files = slices.DeleteFunc(a.files, isInvitation)
		}
	}
}

// offerImport imports a transfer file without leaving the page, which may hold unsaved work.
func (a *App) offerImport(path string) {
	shell := a.shell
	shell.Ask(ui.Question{
		Title: "Import this transfer file?", Verb: "Import",
		Body: "Settle will add the changes from the other computer. Your own work will be kept.",
	}, func() {
		var summary string
		shell.Long("Importing the transfer file", func(ctx context.Context, progress func(done, total int)) (err error) {
			summary, err = network{a}.Import(ctx, path, progress)
			return err
		}, func(err error) { reportOutcome(shell, summary, err) })
	})
}

// offerRejoin uses an invitation if the others refuse this computer. A member is told that it needs none.
func (a *App) offerRejoin(path string) {
	shell, system, refused := a.shell, a.shell.Me().System, a.shell.Sharing().Trouble
	ui.Load(a.shellWork, new(ui.Latest), func(ctx context.Context) (struct{}, error) {
		if _, err := replication.ReadInvitation(path); err != nil {
			return struct{}{}, err
		}
		admission, err := a.store.Admission(ctx, oplog.DeviceID(a.store.Device()))
		if err != nil || refused || admission == sqlite.AdmissionRevoked {
			return struct{}{}, err
		}
		if needs, err := a.store.NeedsInvitation(ctx); err != nil || needs {
			return struct{}{}, err
		}
		return struct{}{}, adviseOnInvitation(path, system)
	}, func(_ struct{}, err error) {
		if err != nil {
			shell.Fail(err)
			return
		}
		shell.Ask(ui.Question{
			Title: "Join again with this invitation?", Verb: "Join again",
			Body: "This computer will get a new security key. Your work and your room calendars will be kept.",
		}, func() {
			shell.Long("Joining again", func(ctx context.Context, _ func(int, int)) error {
				return network{a}.JoinAgain(ctx, path, "")
			}, func(err error) {
				reportOutcome(shell, "This computer will rejoin when it next connects to another computer.", err)
			})
		})
	})
}

func reportOutcome(shell *ui.Shell, success string, err error) {
	if err != nil {
		shell.Fail(err)
		return
	}
	shell.Toast(success, nil)
}
