package app

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui/firstrun"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// demoFolder is the demo's folder inside the data folder, which stays free for a real system.
const demoFolder = "demo"

// Demo switches to the demo's folder, and builds the demo there the first time.
func (f *firstRun) Demo(ctx context.Context, progress func(done, total int)) error {
	if err := f.release(); err != nil {
		return err
	}
	dir := filepath.Join(f.a.dir, demoFolder)
	if !sqlite.Exists(dir) {
		if err := setup.Demo(ctx, dir, f.a.reference, f.a.now(), progress); err != nil {
			return err
		}
	}
	f.a.dir, f.a.dirAfterDemo = dir, f.a.dir
	return nil
}

// leaveDemo closes the demo and returns to the data folder. If that fails, the demo opens again and says why.
func (a *App) leaveDemo() {
	a.shell.Close()
	a.shell, a.o.Route = nil, ""
	a.window.SetTitle("Settle")
	a.window.SetContent(firstrun.Opening())
	a.work.Start(func(context.Context) {
		a.shellWork.Close()
		inDataFolder := a.dirAfterDemo == ""
		err := (&firstRun{a: a}).release()
		if err == nil && inDataFolder {
			_, err = moveAside(a.dir, demoFolder) // earlier versions left the demo there
		}
		if err != nil {
			a.notice = marketplace.Sentence(err)
		} else {
			a.passphrase = ""
		}
		a.work.Deliver(func() {
			if err != nil {
				a.files = nil // they would close the demo again
			}
			a.open()
		})
	})
}

// moveAside frees a data folder, and returns the folder inside it that now has the data. It overwrites nothing.
func moveAside(dir, folder string) (string, error) {
	for n, name := 2, folder; ; n, name = n+1, fmt.Sprint(folder, "-", n) {
		to := filepath.Join(dir, name)
		if err := sqlite.Move(dir, to); !errors.Is(err, marketplace.ErrRefused) {
			return to, err
		}
	}
}
