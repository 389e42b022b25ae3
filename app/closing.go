package app

import (
	"context"
	"errors"
	"time"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/computer"
)

// backUpThen makes the day's last backup while the window can still say that it failed.
func (a *App) backUpThen(end func()) {
	shell, store := a.shell, a.store
	var problem string
	shell.Long("Closing Settle", func(ctx context.Context, _ func(done, total int)) error {
		problem = backup.MakeIfDue(ctx, store, computer.OnOpenOrClose, time.Now())
		return ctx.Err()
	}, func(err error) {
		switch {
		case errors.Is(err, context.Canceled): // the user has chosen to stay
		case problem == "":
			end()
		default:
			a.raise()
			question := ui.Question{Title: "There is a problem with your backup", Verb: "Close anyway", Keep: "Keep Settle open"}
			question.Body = problem + " Your work is saved on this computer."
			shell.Ask(question, end)
		}
	})
}

// backUpUnseen makes a backup after the window has been hidden. Any problem becomes a task on Home.
func (a *App) backUpUnseen() {
	store := a.store
	a.work.Start(func(ctx context.Context) { backup.MakeIfDue(ctx, store, computer.OnOpenOrClose, time.Now()) })
}
