package app

import (
	"context"
	"errors"
	"image/color"
	"io"
	"io/fs"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/demo"
	"settle.example/settle/app/desktop"
	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// Options are the desktop's flags.
type Options struct {
	Data  string    // data folder; the machine's own when empty
	Now   time.Time // of a rehearsal system; zero is the clock
	Theme string    // light, dark or ""; "" is what was chosen on this machine
	Size  fyne.Size // initial window size; see FirstSize
	Route string    // the page to start at
	File  string    // an invitation or transfer file to open
	// RememberSize opens the window at its last size instead of Size, and saves any new one.
	RememberSize bool
	// Background starts in the tray, without showing the window.
	Background bool
	// Painted is called once, after the first page was painted; may be nil.
	Painted func()
	// Ended is called on a separate goroutine after shutdown, and must exit the process. Fyne's loop sometimes hangs on
	// an event that nothing handles any more.
	Ended func()
	// Asks supplies lines that are echoed on Answers once the window is idle. It may be nil.
	Asks    io.Reader
	Answers io.Writer
	// ScreenReader is on, off, or "" to follow the policy or detect one.
	ScreenReader string
	// WatchInput connects a screen reader on Linux, or returns false if the window has not been shown yet. It may be nil.
	WatchInput func(fyne.Window, InputWatcher) bool

	inbox     *desktop.Inbox // set by Launch; nil if another window has it
	logFolder string         // set by Launch
	crashed   bool           // the last time that Settle ran; set by Launch
}

// App is one running desktop: a window over one data folder.
type App struct {
	o         Options
	fyne      fyne.App
	window    fyne.Window
	dir       string
	reference *assets.Reference
	work      *ui.Work
	store     *sqlite.Store
	shell     *ui.Shell
	second    bool   // another window has this folder open too
	unlock    func() // releases the first window's lock
	notice    string // shown when the window opens

	connection *connection       // to the others; nil before the store is open
	waiting    *firstrun.Waiting // in the window while this computer joins

	opening   bool                 // the folder is being opened
	startPage *firstrun.Start      // in the window while the folder has no system, or a damaged one
	files     []desktop.OpenedFile // opened with Settle, and waiting for a page that can use them

	appearance appearance
	background background
	apology    *xwidget.Dialog // the latest

	attachReader func() (done bool) // see tryReader

	passphrase      string      // of the folder, where it is locked with one
	unlockedToPrint atomic.Bool // the recovery file has to be locked again

	shellWork    *ui.Work // the part of work that ends with the shell
	dirAfterDemo string   // the data folder, while dir is the demo's
	inDemo       bool
	newMember    bool // has just joined; see askContact
	founded      bool // has just set up the system, so its details come next
}

// New makes the window. Nothing is opened before Run.
func New(f fyne.App, o Options) *App {
	o.Size = openingSize(o)
	a := &App{o: o, fyne: f, dir: o.Data}
	a.background = background{icon: &desktop.Tray{}, hidden: o.Background, noIcon: o.inbox == nil && !o.Background}
	a.window = f.NewWindow("Settle")
	a.window.SetPadded(false)
	a.window.SetMaster()
	a.window.Resize(o.Size)
	a.work = ui.NewWork(context.Background(), xwidget.Enter)
	xwidget.Open()
	return a
}

// Run shows the window until it is closed or the process is signalled, then shuts down in order.
func (a *App) Run() {
	defer fault.Handle(a.panicked)()
	if a.o.File != "" {
		a.files = append(a.files, desktop.IdentifyFile(a.o.File))
	}
	stopWatching := a.watchInbox()
	running, stop := context.WithCancel(context.Background())
	end := sync.OnceFunc(func() {
		stop()
		stopWatching()
		a.background.icon.Close()
		a.disconnect()
		a.work.Close()
		a.close()
	})
	leave := func() {
		xwidget.Shut()
		end()
		a.o.Ended()
	}
	a.window.SetOnClosed(func() {
		xwidget.Shut()
		go leave()
	})
	a.background.quit = leave
	told, forget := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer forget()
	defer context.AfterFunc(told, leave)()
	xwidget.FollowKeyboard(a.window.Canvas())
	xwidget.MergeDoubleClicks(xwidget.RealTime)
	a.setTheme(a.o.Theme)
	a.window.SetContent(firstrun.Opening())
	a.fyne.Lifecycle().SetOnStarted(func() {
		keepOnScreen(a.window)
		keepOnScreenWhenRescaled(a.window)
		a.startBackground(running)
		a.start()
		a.startReading(running)
		if a.o.Asks != nil {
			go a.echoWhenIdle(a.o.Asks, a.o.Answers)
		}
	})
	switch {
	case !a.o.Background:
		a.window.Show()
	case runtime.GOOS == "windows":
		// Fyne crashes there when the theme changes, unless the window has been shown once.
		a.window.Show()
		a.window.Hide()
	}
	a.fyne.Run()
	end()
}

// open opens the folder in the background and shows what it finds.
func (a *App) open() {
	if a.opening { // a button was pressed twice
		return
	}
	a.opening, a.startPage, a.waiting = true, nil, nil
	a.work.Start(func(ctx context.Context) {
		err := a.openStore(ctx)
		var start opened
		if err == nil {
			start, err = a.begin(ctx)
		}
		ui.LogFailure(a.openStore, err)
		saved := readAppearance(a.appearancePath())
		a.work.Deliver(func() {
			a.opening, a.appearance.saved = false, saved
			a.show(start, err)
		})
	})
}

func (a *App) openStore(ctx context.Context) error {
	var err error
	if a.dir == "" {
		if a.dir, err = setup.Folder(); err != nil {
			return err
		}
	}
	if a.reference == nil {
		if a.reference, err = assets.Builtin(); err != nil {
			return err
		}
	}
	if a.store, err = setup.Open(ctx, a.dir, setup.Options(a.o.Now, a.passphrase)); err != nil {
		return err
	}
	release, first, err := a.store.Lock("window")
	if err != nil {
		return err
	}
	a.second = !first
	if first {
		a.unlock = release
	}
	return a.renew(ctx)
}

// renew switches to a new device key before opening, if the disk was cloned or the folder came from another computer.
func (a *App) renew(ctx context.Context) error {
	due, err := a.store.RenewalDue(ctx)
	if err != nil || due == sqlite.RenewalNotDue {
		return err
	}
	done, err := a.store.Reissue(ctx)
	if err != nil {
		// The data stays readable, and the sharing page says what to do.
		a.notice = core.Sentence(err)
		return nil
	}
	why := "This data folder was copied from another computer. "
	if due == sqlite.RenewalForked {
		why = "Settle has detected that this computer’s data was copied. "
	}
	a.notice = why + reissueSummary(done.Entries, done.Left)
	return nil
}

// opened is the data that the window needs at start.
type opened struct {
	me        command.Me
	settings  map[string]string
	joining   *replication.Joining // nil for a member
	demo      bool
	reference *assets.Reference

	askAboutRecovery bool
}

func (a *App) begin(ctx context.Context) (opened, error) {
	me, err := a.store.Me(ctx)
	if err != nil {
		return opened{}, err
	}
	settings := map[string]string{}
	for _, key := range ui.SettingKeys() {
		if settings[key], err = a.store.Setting(ctx, key); err != nil {
			return opened{}, err
		}
	}
	start := opened{me: me, settings: settings}
	if start.reference, err = a.store.Reference(ctx); err != nil {
		return opened{}, err
	}
	if start.demo, err = demo.Made(ctx, a.store, me); err != nil {
		return opened{}, err
	}
	if start.askAboutRecovery, err = a.mustAskAboutRecovery(ctx, me); err != nil {
		return opened{}, err
	}
	joining, waits, err := replication.WaitsToJoin(ctx, a.store)
	if waits {
		start.joining = &joining
	}
	return start, err
}

// show shows the shell, the first-run page if the folder has no system, or an error.
func (a *App) show(start opened, err error) {
	a.restoreAppearance(start.settings)
	switch {
	case err == nil:
		if start.joining != nil {
			a.wait(start)
		} else {
			a.enter(start)
		}
	case errors.Is(err, core.ErrNotAMember), errors.Is(err, fs.ErrNotExist):
		a.startPage = firstrun.NewStart(a.window, a.work, a.reference, &firstRun{a: a})
		a.window.SetContent(a.startPage.Content())
		a.painted()
	case errors.Is(err, core.ErrDamaged):
		a.startPage = firstrun.NewTrouble(a.window, a.work, err, &firstRun{a: a})
		a.window.SetContent(a.startPage.Content())
		a.painted()
	case errors.Is(err, core.ErrLocked):
		a.passphrase = "" // a wrong guess must not lock the next key
		firstrun.Lock(a.window, a.work, err, &firstRun{a: a})
		a.painted()
	default:
		a.window.SetContent(firstrun.Trouble(a.window, a.work, err, &firstRun{a: a}))
		a.painted()
	}
	if a.background.hidden && (err != nil || len(a.files) > 0) {
		a.raise() // Settle needs its user, for example to enter the passphrase
	}
	a.openFiles()
}

// firstRoute returns the page to start at.
func (a *App) firstRoute(start opened) ui.Route {
	route, err := ui.ParseRoute(a.o.Route)
	switch {
	case a.founded && start.me.Rehearsal:
		return ui.To(ui.PageScheme)
	case a.founded:
		return ui.Safekeeping().Set("then", "scheme")
	case start.askAboutRecovery && !start.demo:
		return ui.Safekeeping()
	case err != nil || a.o.Route == "":
		return ui.To(ui.PageHome)
	}
	return route
}

func (a *App) enter(start opened) {
	route := a.firstRoute(start)
	a.founded = false
	a.connection = connect(a.store, start.me.Org, start.settings, a.share)
	var leaveDemo func()
	a.inDemo = start.demo || a.dirAfterDemo != ""
	if a.dirAfterDemo != "" || start.demo && !demo.IsRole(a.dir) { // a role opened with --data has no folder to return to
		leaveDemo = a.leaveDemo
	}
	a.shellWork, a.appearance.settings = a.work.Child(), start.settings
	a.shell = ui.New(ui.Options{
		Window: a.window, Store: a.store, Work: a.shellWork, Me: start.me, Reference: start.reference, Now: a.now, Makers: a.screens(), Settings: start.settings,
		Dress: a.chooseAppearance, Invitation: func(path string) error { return adviseOnInvitation(path, start.me.System) },
		LeaveDemo: leaveDemo, Counted: a.counted, ConcernsWaiting: concernsWaiting(a.store, a.now), CallAboutDates: bookcall.Dates(a.store),
	}, route)
	if start.demo {
		a.shareDemo()
	}
	if start.me.Rehearsal {
		a.window.SetTitle("Settle (rehearsal): " + start.me.System)
	} else {
		a.window.SetTitle("Settle: " + start.me.System)
	}
	if a.second {
		a.shell.Toast("Settle is also open in another window. You can use both windows, and your changes will appear in each.", nil)
	}
	if warning := a.store.Misplaced(); warning != "" {
		a.shell.Fail(core.Errorf(core.Unavailable, "%s", warning))
	}
	if a.notice != "" {
		a.shell.Toast(a.notice, nil)
		a.notice = ""
	}
	a.askContact(start.me)
	a.painted()
	a.freeMemory()
}

// share shows the sync status.
func (a *App) share(_ replication.Status, now ui.Sharing) {
	a.work.Deliver(func() {
		if a.shell != nil {
			a.shell.Share(now, time.Now())
		}
	})
}

// painted adds a tiny raster to the window, to detect the first paint.
func (a *App) painted() {
	if a.o.Painted == nil {
		return
	}
	tell := sync.OnceFunc(a.o.Painted)
	speck := canvas.NewRasterWithPixels(func(_, _, _, _ int) color.Color {
		tell()
		return color.Transparent
	})
	speck.Resize(fyne.NewSize(2, 2))
	a.window.SetContent(container.NewStack(a.window.Content(), container.NewWithoutLayout(speck)))
}

func (a *App) now() time.Time {
	if a.o.Now.IsZero() {
		return time.Now()
	}
	return a.o.Now
}

// disconnect ends the connection to the others.
func (a *App) disconnect() {
	if a.connection != nil {
		a.connection.close()
	}
}

func (a *App) close() {
	if a.shell != nil {
		a.shell.Close()
	}
	if a.unlock != nil {
		a.unlock()
	}
	if a.store != nil {
		machine{a}.EndPrinting()
		backup.BeforeClosing(a.store, time.Now()) // for a shutdown, or changes that came after backUpThen
		if err := a.store.Close(); err != nil {
			ui.LogFailure(a.close, err)
		}
	}
}
