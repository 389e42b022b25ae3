package app

import (
	"log/slog"
	"os"
	"os/exec"
	"runtime"
	"time"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
)

// handoverTime is how long a second start waits for the open window, before it opens a window of its own.
const handoverTime = 5 * time.Second

// Launch prepares this process, before any window exists. It returns false if another Settle has taken over, and this
// one should end.
func Launch(o *Options) bool {
	dir := o.Data
	if dir == "" {
		var err error
		if dir, err = setup.Folder(); err != nil {
			return true // the window reports it
		}
	}
	if managed := setup.ManagedProgram(dir); managed != "" {
		yieldForeground()
		if exec.Command(managed, os.Args[1:]...).Start() == nil {
			return false
		}
	}
	o.logFolder = dir
	desktop.StartLog(dir, os.Stderr)
	if !o.claimOrHandOver(dir) {
		return false
	}
	if o.inbox != nil { // only one process can record its crash
		o.crashed = desktop.Crashed(dir)
		ui.LogFailure(desktop.CatchCrashes, desktop.CatchCrashes(dir))
	}
	slog.Info("Settle started", slog.String("version", setup.Version), slog.String("system", runtime.GOOS))
	return true
}

// claimOrHandOver reports whether this process opens a window.
func (o *Options) claimOrHandOver(dir string) bool {
	var err error
	if o.inbox, err = desktop.ClaimInbox(dir); err != nil {
		slog.Warn("files opened from outside Settle cannot be passed to this window", slog.Any("error", err))
	}
	if o.inbox != nil || err != nil || o.wantsOwnWindow() {
		return true
	}
	if o.Background && o.File == "" {
		return false // it is running already
	}
	yieldForeground()
	if desktop.HandOver(dir, o.File, handoverTime) {
		return false
	}
	o.inbox, _ = desktop.ClaimInbox(dir) // the other window may have been closing
	return true
}

// wantsOwnWindow reports whether a flag asks for something that the open window would not do.
func (o *Options) wantsOwnWindow() bool {
	return o.Route != "" || o.Theme != "" || !o.Now.IsZero() || o.Painted != nil || o.Asks != nil
}
