package cli

import (
	"errors"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/demo"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// WithStore opens the system in the data folder for f.
func (e *Env) WithStore(f func(s *sqlite.Store, me command.Me) error) error {
	if err := e.OpenStore(); err != nil {
		return err
	}
	if warning := e.Store.Misplaced(); warning != "" {
		e.Say("%s", warning)
	}
	me, err := e.Store.Me(e.Ctx)
	if err == nil {
		e.sayIfPractice(me)
		_ = replication.AdoptReceipts(e.Ctx, e.Store) // a folder that cannot be written to can still be read
		e.shareDemo(me)
		err = f(e.Store, me)
	}
	if e.Store != nil { // a command that failed may still have saved something
		e.LockRecovery()
		e.backUpIfDue()
	}
	if err == nil && e.Store != nil {
		e.shareDemo(me)
	}
	return errors.Join(err, e.CloseStore())
}

// shareDemo lets the roles of the demo see each other's changes, as they do in the window.
func (e *Env) shareDemo(me command.Me) {
	isDemo, err := demo.Made(e.Ctx, e.Store, me)
	if isDemo {
		err = demo.Share(e.Ctx, e.Store, setup.Options(e.Now, ""))
	}
	if err != nil {
		e.Say("The demo’s other roles may have different data. %s", core.Sentence(err))
	}
}

// WithReference is [Env.WithStore] with the reference data, which it loads first.
func (e *Env) WithReference(f func(*sqlite.Store, command.Me, *assets.Reference) error) error {
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error { return f(s, me, ref) })
}

// OpenStore opens the store once, so that a command which looks up a name first asks for the passphrase only once.
func (e *Env) OpenStore() error {
	if e.Store != nil || e.openErr != nil {
		return e.openErr
	}
	dir, err := e.Folder()
	if err != nil {
		return err
	}
	e.openErr = e.Unlocking(func(o sqlite.Options) (err error) {
		e.Store, err = setup.Open(e.Ctx, dir, o)
		return err
	})
	return e.openErr
}

// CloseStore does nothing if no store is open, so it is safe to call twice.
func (e *Env) CloseStore() (err error) {
	if e.Store != nil {
		err, e.Store = e.Store.Close(), nil
	}
	return err
}

// sayIfPractice prints the rehearsal notice.
func (e *Env) sayIfPractice(me command.Me) {
	if me.Rehearsal && !e.JSON {
		e.Say("Practice system: %s", me.System)
	}
}

// Reference returns the places, organisations and rents, with this system's additions and corrections.
func (e *Env) Reference() (*assets.Reference, error) {
	if e.OpenStore() != nil {
		return assets.Builtin() // so that wrong usage is reported first; [Env.WithStore] then reports the store's error
	}
	return e.Store.Reference(e.Ctx)
}

// backUpIfDue ends every command, and never changes its result.
func (e *Env) backUpIfDue() {
	if e.Ctx.Err() != nil { // a running node or sync has been stopped
		e.Warn(backup.BeforeClosing(e.Store, e.Time()))
	} else {
		e.Warn(backup.MakeIfDue(e.Ctx, e.Store, computer.OnRoutineCheck, e.Time()))
	}
}
