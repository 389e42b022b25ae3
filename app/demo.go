package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// demoFolder is the demo's folder inside the data folder, which stays free for a real system.
const demoFolder = "demo"

// DemoAs switches to a role's folder in the demo, and builds the demo the first time.
func (f *firstRun) DemoAs(ctx context.Context, role core.Roles, progress func(done, total int)) error {
	if err := f.release(); err != nil {
		return err
	}
	founderDir := f.demoDir()
	dir := demo.Folder(founderDir, role)
	if role == core.RoleCoordinator && sqlite.Exists(founderDir) && !sqlite.Exists(dir) {
		dir = founderDir // in an earlier version's demo, the founder is the coordinator
	}
	if !sqlite.Exists(dir) {
		if sqlite.Exists(founderDir) { // an earlier version made it, without this role's computer
			if _, err := moveAside(founderDir, "earlier"); err != nil {
				return err
			}
		}
		if err := demo.Build(ctx, founderDir, f.a.reference, f.a.now(), progress); err != nil {
			return err
		}
	}
	f.a.dir, f.a.dirAfterDemo = dir, f.a.dir
	return nil
}

// HasDemo reports whether an earlier visit has left a demo.
func (f *firstRun) HasDemo() bool { return sqlite.Exists(f.demoDir()) }

func (f *firstRun) demoDir() string {
	return filepath.Join(cmp.Or(f.a.dirAfterDemo, f.a.dir), demoFolder)
}

// DiscardDemo deletes the demo, whose dates soon pass. It refuses any other system that has been put in its folder.
func (f *firstRun) DiscardDemo(ctx context.Context) error {
	if err := f.release(); err != nil {
		return err
	}
	store, err := setup.Open(ctx, f.demoDir(), setup.Options(f.a.o.Now, ""))
	if err != nil {
		return err
	}
	me, errMe := store.Me(ctx)
	isDemo, err := demo.Made(ctx, store, me)
	if err := errors.Join(errMe, err, store.Close()); err != nil {
		return err
	}
	if !isDemo {
		return core.Errorf(core.Refused, "Settle has not deleted %s, because it contains a system that is not the demo.", f.demoDir())
	}
	return os.RemoveAll(f.demoDir())
}

// shareDemo keeps a role's folder up to date with the rest of the demo, which uses no network, while the shell is open.
func (a *App) shareDemo() {
	store, work, options := a.store, a.shellWork, setup.Options(a.o.Now, "")
	var oneAtATime sync.Mutex
	share := func() {
		work.Start(func(ctx context.Context) {
			oneAtATime.Lock()
			defer oneAtATime.Unlock()
			if err := demo.Share(ctx, store, options); ctx.Err() == nil {
				ui.LogFailure(demo.Share, err)
			}
		})
	}
	store.Subscribe(func(core.Change) { work.Deliver(share) }) // until the store is closed
	share()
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
			a.notice = core.Sentence(err)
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
		if err := sqlite.Move(dir, to); !errors.Is(err, core.ErrRefused) {
			return to, err
		}
	}
}
