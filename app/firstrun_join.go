package app

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"sync/atomic"
	"time"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ReadInvitation reads an invitation's file.
func (f *firstRun) ReadInvitation(_ context.Context, path string) (firstrun.Invitation, error) {
	if desktop.IdentifyFile(path).Transfer {
		return firstrun.Invitation{}, core.Errorf(core.Invalid,
			"This is a transfer file, which you can import after you join. Open your invitation first.")
	}
	return f.keep(replication.ReadInvitation(path))
}

// ParseInvitation reads what was typed.
func (f *firstRun) ParseInvitation(_ context.Context, text string) (firstrun.Invitation, error) {
	return f.keep(replication.ParseInvitation(text))
}

func (f *firstRun) keep(i replication.Invitation, err error) (firstrun.Invitation, error) {
	if err != nil {
		return firstrun.Invitation{}, err
	}
	f.invited = &i
	said := firstrun.Invitation{
		System: i.Name, Person: i.Person, Org: i.Org, Roles: i.Roles, Sender: i.Sender, Until: i.Until, Rehearsal: i.Rehearsal,
	}
	for _, a := range i.Addresses {
		said.Addresses = append(said.Addresses, a.HostPort)
	}
	return said, nil
}

// Join starts joining with the last invitation read.
func (f *firstRun) Join(ctx context.Context) error {
	if f.invited == nil {
		return core.Errorf(core.Invalid, "Choose your invitation file or enter the code.")
	}
	if err := f.release(); err != nil {
		return err
	}
	s, err := replication.Join(ctx, f.a.dir, *f.invited, f.options())
	if errors.Is(err, core.ErrLocked) {
		f.a.passphrase = "" // a wrong guess must not lock the next key
	}
	if err != nil {
		return err
	}
	f.kept = s.Kept()
	if me, err := s.Me(ctx); err == nil && f.invited.HasRecords() && !me.Person.IsZero() { // there is nothing to wait for
		f.a.welcome(me)
	}
	return s.Close()
}

// KeptAside says where Join put a damaged data file, if there was one.
func (f *firstRun) KeptAside() string {
	if f.kept == "" {
		return ""
	}
	return setup.KeptAside(f.kept)
}

// wait shows the progress of joining, and opens the shell once this device is admitted.
func (a *App) wait(start opened) {
	j := start.joining
	a.waiting = firstrun.NewWaiting(a.window, a.work, firstrun.Invitation{
		System: j.System, Person: j.Person, Sender: j.Sender, Until: j.Until, Rehearsal: j.Rehearsal, Addresses: j.Addresses,
		NoDiscovery: !currentConnection(start.settings).Discover,
	}, &firstRun{a: a})
	var entered atomic.Bool
	a.connection = connect(a.store, "", start.settings, func(st replication.Status, now ui.Sharing) {
		waits, err := a.waits()
		if err == nil && !waits && !entered.Swap(true) {
			a.work.Start(a.joined)
			return
		}
		progress := a.withFolder(joiningOf(st, now))
		a.work.Deliver(func() {
			if a.waiting != nil {
				a.waiting.Show(progress)
			}
		})
	})
	a.connection.watch()
	a.painted()
}

// withFolder adds the state of the shared folder. If that cannot be read, the next poll tries again.
func (a *App) withFolder(j firstrun.Joining) firstrun.Joining {
	now, _ := data{Store: a.store}.SharedFolder(context.Background())
	j.AskedFolder, j.Problem = now.Asked, cmp.Or(now.Problem, j.Problem)
	if now.Path != "" {
		j.Folder = filepath.Base(now.Path)
	}
	return j
}

func (a *App) waits() (bool, error) {
	_, waits, err := replication.WaitsToJoin(context.Background(), a.store)
	return waits, err
}

// joined opens the shell after admission.
func (a *App) joined(ctx context.Context) {
	a.disconnect()
	start, err := a.begin(ctx)
	a.work.Deliver(func() {
		a.waiting = nil
		a.welcome(start.me)
		a.show(start, err)
	})
}

// welcome prepares what a new member sees when the shell opens.
func (a *App) welcome(me command.Me) {
	a.newMember, a.notice = true, "You have joined "+me.System+" as "+me.Name+". You can also use Settle offline."
}

func joiningOf(st replication.Status, now ui.Sharing) firstrun.Joining {
	j := firstrun.Joining{Linked: now.Linked, Entries: whole(st.Entries), Lacks: now.Coming, Problem: st.Problem}
	if !st.Device.IsZero() {
		j.Digits = st.Device.String()[:4]
	}
	switch {
	case j.Problem == "" && st.Clock.Ahead != 0:
		j.Problem = st.Clock.Sentence() + " When the time is correct, Settle will continue automatically."
	case st.KeyReused():
		j.Problem = replication.KeyUsedTwice
	case j.Problem != "" || st.Linked() > 0:
	case st.Trouble == replication.TroubleStranger:
		j.Problem = "The other computer does not recognise your invitation yet. " +
			"If you have only just been invited, leave Settle open and you will join automatically. " +
			"If nothing happens, the invitation may have been withdrawn. " +
			"Ask your Settle registrar (who manages access) for a new one."
	case st.Trouble == replication.TroubleUsed:
		j.Problem = replication.UsedBefore
	case st.Trouble == replication.TroubleSystem:
		at := "that Settle contacted"
		if st.TroubleAt != "" {
			at = "at " + st.TroubleAt
		}
		j.Problem = "The computer " + at + " belongs to a different system from the one in your invitation. " +
			"Ask your Settle registrar (who manages access) for the correct address."
	case st.Trouble == replication.TroubleRevoked:
		j.Problem = "This invitation has been withdrawn, or someone has used it on another computer. " +
			"Contact your Settle registrar (who manages access)."
	case st.Trouble == replication.TroubleBusy:
		j.Problem = "The other computer is busy, so computers are taking turns to connect. " +
			"Leave Settle open and you will join automatically."
	case st.Trouble == replication.TroubleNewer:
		j.Problem = "The other computer has a different version of Settle. Install the latest version on both computers."
	case st.Trouble == replication.TroubleDisk:
		j.Problem = "Settle cannot save the changes it is receiving. Free up some disk space and Settle will continue " +
			"automatically."
	default:
		j.Problem = st.Proxy
	}
	return j
}

// ReadBundle imports a bundle while joining, or replaces an invalid invitation with a new one.
func (f *firstRun) ReadBundle(ctx context.Context, file string, progress func(done, total int)) (string, error) {
	if isInvitation(file) {
		return "Settle is now using the new invitation.", network{f.a}.JoinAgain(ctx, file, "")
	}
	done, err := replication.Import(ctx, f.a.store, file, replication.Importing{With: f.invited, Progress: progress})
	f.a.connection.requestPoll()
	return importSummary(done), err
}

// SaveBundle exports this device's entries for the members.
func (f *firstRun) SaveBundle(ctx context.Context, folder string, progress func(done, total int)) (string, error) {
	file := filepath.Join(folder, "settle-joining-"+time.Now().Format("2006-01-02-150405")+ui.FileExtension)
	c, err := replication.Export(ctx, f.a.store, file, replication.Exporting{Progress: progress})
	return exportSummary(c.Contents, file), err
}

// AddAddress adds where the system can be reached.
func (f *firstRun) AddAddress(_ context.Context, address string) error {
	return f.a.connection.add(address)
}

// UseFolder leaves this computer's first file in the shared folder.
func (f *firstRun) UseFolder(ctx context.Context, path string) error {
	_, err := data{Store: f.a.store}.UseFolder(ctx, path, false)
	f.a.connection.requestPoll()
	return err
}

// StopJoining deletes the store's files, and nothing else in the folder.
func (f *firstRun) StopJoining(ctx context.Context) error {
	f.a.disconnect()
	if err := f.a.store.Abandon(ctx); err != nil {
		return err
	}
	return f.release()
}
