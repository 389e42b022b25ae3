package app

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/app/desktop"
	"settle.example/settle/marketplace/core"
)

const (
	reminderInterval = 20 * time.Second // the first one lets the connection find out what is new
	recountInterval  = 10 * time.Minute // tasks also appear as time passes
	trayWait         = 30 * time.Second // at log-on, Settle may start before the taskbar
)

// trayIcon is a [desktop.Tray].
type trayIcon interface {
	Available() bool
	Show(open, quit func())
	SetCount(tasks int)
	Notify(tasks int) error
	Close()
}

// background keeps Settle running in the tray. Only the UI goroutine uses it.
type background struct {
	icon      trayIcon
	quit      func()
	on, shown bool // the setting; whether the icon has been added
	hidden    bool // the window
	noIcon    bool // this is a second window, and the first has the icon
	inFront   bool
	tasks     int
	reminder  desktop.Reminder
	recounted time.Time
}

// logOnCommand starts this program on this data folder, without a window.
func (a *App) logOnCommand() []string {
	program, err := os.Executable()
	if err != nil {
		program = os.Args[0]
	}
	command := []string{program, "--background"}
	if dir, err := filepath.Abs(a.o.Data); a.o.Data != "" && err == nil {
		command = append(command, "--data", dir)
	}
	return command
}

// startBackground applies the setting, and looks for new tasks until ctx ends.
func (a *App) startBackground(ctx context.Context) {
	a.window.SetCloseIntercept(a.closeWindow)
	a.fyne.Lifecycle().SetOnEnteredForeground(func() {
		a.background.inFront = true
		a.followContrast()
		a.tryReader()
		a.counted(a.background.tasks)
	})
	a.fyne.Lifecycle().SetOnExitedForeground(func() {
		a.background.inFront = false
		a.rememberSize() // logging off gives no other chance
	})
	go func() { // not in Work, which would then always be busy
		if a.o.Background || desktop.StartsAtLogOn(a.logOnCommand()) {
			available := a.awaitTray(ctx)
			a.work.Deliver(func() { a.setBackground(true, available) })
		}
		tick := time.NewTicker(reminderInterval)
		defer tick.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case now := <-tick.C:
				a.work.Deliver(func() {
					a.remind(now)
					a.tryReader()
				})
			}
		}
	}()
}

func (a *App) awaitTray(ctx context.Context) bool {
	for end := time.Now().Add(trayWait); !a.background.icon.Available(); time.Sleep(time.Second) {
		if !a.o.Background || ctx.Err() != nil || time.Now().After(end) {
			return false
		}
	}
	return true
}

// setBackground turns the tray on or off. Without a tray the window is shown, or nobody could reach it.
func (a *App) setBackground(on, available bool) {
	b := &a.background
	b.on = on
	switch {
	case !available && b.hidden:
		a.raise()
	case on && available && !b.shown && !b.noIcon:
		b.shown = true
		b.icon.Show(func() { a.work.Deliver(a.raise) }, func() {
			a.work.Deliver(func() { a.quit(func() { go b.quit() }) })
		})
		b.icon.SetCount(b.tasks)
	}
}

// closeWindow hides the window if the icon can bring it back, and otherwise ends Settle.
func (a *App) closeWindow() {
	a.rememberSize()
	b := &a.background
	if !b.on || !b.shown || a.shell == nil || !b.icon.Available() {
		a.quit(a.window.Close)
		return
	}
	a.shell.Conceal()
	a.window.Hide()
	b.hidden, b.inFront = true, false
	a.backUpUnseen()
}

// quit ends Settle, or shows the window with a question if work would be lost.
func (a *App) quit(end func()) {
	if a.shell == nil {
		end()
	} else if a.shell.Quit(func() { a.backUpThen(end) }) {
		a.raise()
	}
}

// counted takes the number of tasks from the shell. Those of the demo are nobody's work.
func (a *App) counted(tasks int) {
	b := &a.background
	b.tasks = tasks
	b.reminder.Count(tasks, b.inFront && !b.hidden || a.inDemo)
	if b.shown {
		b.icon.SetCount(tasks)
	}
}

func (a *App) remind(now time.Time) {
	b := &a.background
	if !b.on || !b.shown || a.shell == nil {
		return
	}
	if now.Sub(b.recounted) >= recountInterval {
		b.recounted = now
		a.shell.Recount()
	}
	if tasks := b.tasks; b.reminder.Due(now, a.shell.Sharing().Coming == 0) {
		a.work.Start(func(context.Context) {
			if err := b.icon.Notify(tasks); err != nil {
				slog.Warn("could not show the notification", slog.Any("error", err))
			}
		})
	}
}

// StartsAtLogOn reads the setting, which the operating system keeps.
func (m machine) StartsAtLogOn() (on, hasTray bool) {
	return desktop.StartsAtLogOn(m.a.logOnCommand()), m.a.background.icon.Available()
}

// SetStartAtLogOn changes the setting.
func (m machine) SetStartAtLogOn(on bool) error {
	if err := desktop.SetStartAtLogOn(m.a.logOnCommand(), on); err != nil {
		e := core.Errorf(core.Unavailable, "Settle could not change whether it starts when you log on. "+
			"Ask your IT team for help.")
		e.Err = err
		return e
	}
	available := m.a.background.icon.Available()
	m.a.work.Deliver(func() { m.a.setBackground(on, available) })
	return nil
}
