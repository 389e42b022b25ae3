package ui

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// Store is what the shell itself needs of the marketplace and of this machine's preferences.
type Store interface {
	caution.Source
	query.ReferenceSource
	Do(ctx context.Context, c command.Command) (command.Receipt, error)
	Subscribe(f func(core.Change)) (cancel func())
	Me(ctx context.Context) (command.Me, error)
	Setting(ctx context.Context, key string) (string, error)
	SetSetting(ctx context.Context, key, value string) error
	Dir() string
	Agenda(ctx context.Context, q today.Query) (today.Agenda, error)
	Arrivals(ctx context.Context, f guests.ArrivalFilter) ([]guests.ArrivalRow, error)
	Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error)
	Members(ctx context.Context) ([]query.MemberRow, error)
	Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error)
	Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error)
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
	Guardians(ctx context.Context) ([]members.Guardian, error)
	PeopleErased(ctx context.Context) (int, error)
}

// Options are what the composition root gives the shell.
type Options struct {
	Window    fyne.Window
	Store     Store
	Work      *Work
	Me        command.Me
	Reference *assets.Reference
	Now       func() time.Time
	Makers    map[Page]Maker
	Settings  map[string]string  // preferences as they were when the window opened
	Dress     func(theme string) // applies a theme, with the contrast and text size in Settings
	// Invitation runs in the background. It returns advice as an error if a file is an invitation, else nil.
	Invitation func(path string) error
	// CallAboutDates shows the dialog for the function of that name. It may be nil.
	CallAboutDates func(desk Desk, booking core.ID, otherwise func())
	// LeaveDemo replaces the shell with the start page. It is nil except in the demo.
	LeaveDemo func()
	// Counted is told the number of tasks each time they are counted. It may be nil.
	Counted func(tasks int)
	// ConcernsWaiting runs in the background, and only for a guardian who has chosen the mark. It may be nil.
	ConcernsWaiting func(context.Context) (int, error)
}

// Shell is the window's frame: it holds the route, makes its screen, and is the [Desk] of every screen.
type Shell struct {
	o          Options
	changing   sync.RWMutex // guards o.Me and o.Reference, which pages also read in the background
	nav        *nav
	page       *fyne.Container
	holder     *xwidget.PageHolder // of page
	current    Route
	opened     Route // current, before the page replaced it
	kept       keptPages
	screen     Screen
	history    []Route
	errand     errand
	over       overlays
	userLoad   Latest
	placesLoad Latest
	searchLoad Latest // the palette's search
	dropLoad   Latest // a file that was dropped on the window
	unsub      func()
	sharing    Sharing
	keys       []fyne.Shortcut // registered with the window

	ownersKeys func(*fyne.KeyEvent) // the window's handler before the shell's

	guardians    []members.Guardian
	guardianLoad Latest
	markLoad     Latest

	offersHelp bool
	offersLoad Latest
}

var _ Desk = (*Shell)(nil)

// New builds the shell in its window and goes to the first route.
func New(o Options, first Route) *Shell {
	s := &Shell{o: o, page: container.NewStack()}
	s.holder = xwidget.HoldPages(s.page, s.copyable, s.writeEmail)
	s.nav = newNav(s)
	s.over = newOverlays(s)
	s.o.Window.SetContent(container.NewStack(newFrame(s.nav, s.holder), s.over.layer()))
	s.shortcuts()
	s.o.Window.SetOnDropped(func(_ fyne.Position, files []fyne.URI) { s.dropped(files) })
	s.unsub = s.o.Store.Subscribe(func(c core.Change) {
		s.o.Work.Deliver(func() { s.changed(c) })
	})
	if _, ok := s.o.Makers[first.Page]; !ok {
		first = To(PageHome)
	}
	s.open(first)
	s.followErasures(core.Change{})
	s.reloadGuardians()
	s.markConcerns()
	s.reloadOffers()
	s.count()
	return s
}

// Close ends the subscription. The owner closes Work and the store.
func (s *Shell) Close() { s.unsub() }

// Replace updates the current route without rebuilding the page.
func (s *Shell) Replace(r Route) {
	if r.Page == s.current.Page {
		s.current = r
		s.nav.mark(r)
	}
}

func (s *Shell) open(r Route) {
	maker, ok := s.o.Makers[r.Page]
	if !ok {
		maker = func(d Desk, _ Route) Screen { return missing{d} }
	}
	if s.o.Me.Removed && !opensWhenRemoved(r.Page) {
		maker = func(d Desk, _ Route) Screen { return removedPage{d} }
	}
	if fault.Catch(func() { s.build(r, maker) }) != nil {
		s.screen = nil
		s.build(r, func(Desk, Route) Screen { return brokenPage{func() { s.open(r) }} })
	}
}

// build replaces the page.
func (s *Shell) build(r Route, maker Maker) {
	s.vacate(r)
	s.opened = r
	s.screen = maker(s, r)
	s.present(s.screen.Content())
	if shower, ok := s.screen.(Shower); ok {
		shower.Shown()
	}
}

// vacate closes the page and its dialogs, ready for the next route.
func (s *Shell) vacate(next Route) {
	if closer, ok := s.screen.(Closer); ok {
		closer.Closed()
	}
	s.over.clear()
	s.current, s.holder.Back = next, nil
	if next.isRecord() {
		s.holder.Back = s.Back
	}
}

func (s *Shell) present(content fyne.CanvasObject) {
	s.page.Objects = []fyne.CanvasObject{content}
	s.holder.Refresh() // Fyne can only focus inside a widget that has a renderer
	s.nav.mark(s.current)
	xwidget.ResetFocus(s.o.Window.Canvas())
}

// changed reloads the screen and recounts the tasks after the store changed.
func (s *Shell) changed(c core.Change) {
	s.reloadPage(c)
	s.followErasures(c)
	s.count()
	if c.Members() {
		s.reloadUser()
	}
	if c.Members() || slices.Contains(c.Kinds, core.AggregateStatement) {
		s.reloadReference()
		s.reloadGuardians()
	}
	if c.Members() || slices.Contains(c.Kinds, core.AggregateLetter) {
		s.markConcerns()
	}
	if slices.Contains(c.Kinds, core.AggregateOffer) {
		s.reloadOffers()
	}
}

// reloadPage recovers, so that a page's panic cannot keep the shell from noticing a lost role.
func (s *Shell) reloadPage(c core.Change) {
	defer fault.Recover()
	if r, ok := s.screen.(Reloader); ok {
		r.Reload(c)
	}
}

// reloadOffers shows My volunteering once the user has offered help.
func (s *Shell) reloadOffers() {
	own := volunteers.OfferFilter{Volunteer: s.o.Me.Person, Limit: 1}
	if s.offersHelp || own.Volunteer.IsZero() {
		return
	}
	Load(s.o.Work, &s.offersLoad, func(ctx context.Context) ([]volunteers.OfferRow, error) { return s.o.Store.Offers(ctx, own) },
		func(offers []volunteers.OfferRow, _ error) { // the page reports a store that cannot be read
			s.offersHelp = len(offers) > 0
			s.nav.allow(s.o.Me, s.offersHelp)
		})
}

// OffersHelp reports whether the user has made an offer of help.
func (s *Shell) OffersHelp() bool { return s.offersHelp }

// reloadReference picks up employers, workplaces and rental areas that a coordinator has changed.
func (s *Shell) reloadReference() {
	Load(s.o.Work, &s.placesLoad, s.o.Store.Reference, func(ref *assets.Reference, err error) {
		if err != nil || ref == s.o.Reference {
			return // the page reports a store that cannot be read
		}
		s.changing.Lock()
		s.o.Reference = ref
		s.changing.Unlock()
		s.kept.lists = nil // their filters list the old places
		s.reloadPage(core.Change{})
	})
}

// reloadUser reloads the user, because a registrar may have changed their roles or removed this computer.
func (s *Shell) reloadUser() {
	Load(s.o.Work, &s.userLoad, s.o.Store.Me, func(me command.Me, err error) {
		was := s.o.Me
		if err != nil || me == was {
			return // the page reports a store that cannot be read
		}
		s.changing.Lock()
		s.o.Me = me
		s.changing.Unlock()
		s.nav.allow(s.o.Me, s.offersHelp)
		s.markConcerns()
		s.kept.lists = nil // their buttons are for the old roles
		if lost := was.Roles&^me.Roles != 0; lost || me.Removed != was.Removed {
			s.forgetPages()
		}
		switch {
		case me.Removed || was.Removed: // the page says so
		case me.Roles != was.Roles:
			s.Toast("Your roles have changed. The menu on the left shows the pages you can now use.", nil)
		case me.Org != was.Org:
			s.Toast("Your organisation has been changed to "+me.OrgName+".", nil)
		}
		s.reloadPage(core.Change{})
		s.count()
	})
}

// Recount counts the tasks again, because time has passed.
func (s *Shell) Recount() { s.count() }

// Conceal prepares for the window being hidden. Whoever opens it next must not find Speak up there.
func (s *Shell) Conceal() {
	if s.current.Page == PageSpeakUp {
		s.open(To(PageHome))
	}
}

// count puts urgent tasks, and requests for the user to answer, on Home's navigation entry. The tray is told of all tasks.
func (s *Shell) count() {
	s.o.Work.Start(func(ctx context.Context) {
		pressing, tasks, err := s.countTasks(ctx)
		if err != nil && !errors.Is(err, visibility.ErrRemoved) {
			return // the home page itself says what is wrong
		}
		s.o.Work.Deliver(func() {
			s.nav.home.SetCount(pressing)
			if s.o.Counted != nil {
				s.o.Counted(tasks)
			}
		})
	})
}

// countTasks avoids wording the tasks.
func (s *Shell) countTasks(ctx context.Context) (pressing, all int, _ error) {
	agenda, err := s.o.Store.Agenda(ctx, today.Query{Urgent: true})
	return agenda.TotalTasks + agenda.ToAnswer, agenda.Separate, err
}

// Me returns the person at this device.
func (s *Shell) Me() command.Me {
	s.changing.RLock()
	defer s.changing.RUnlock()
	return s.o.Me
}

// Now returns the time as the system has it.
func (s *Shell) Now() time.Time { return s.o.Now() }

// Reference returns the reference data.
func (s *Shell) Reference() *assets.Reference {
	s.changing.RLock()
	defer s.changing.RUnlock()
	return s.o.Reference
}

// Window returns the window, for the clipboard and the focus.
func (s *Shell) Window() fyne.Window { return s.o.Window }

// Work returns the runner for background work.
func (s *Shell) Work() *Work { return s.o.Work }

// DataFolder returns where the store is kept.
func (s *Shell) DataFolder() string { return s.o.Store.Dir() }

// Setting returns a preference of this machine.
func (s *Shell) Setting(key string) string { return s.o.Settings[key] }

// SetSetting changes a preference in memory at once, and on disk in the background.
func (s *Shell) SetSetting(key, value string) {
	s.o.Settings[key] = value
	if key == SettingTheme || key == SettingContrast || key == SettingTextSize {
		s.o.Dress(s.o.Settings[SettingTheme])
	}
	if key == SettingConcernMark {
		s.markConcerns()
	}
	s.o.Work.Start(func(ctx context.Context) {
		if err := s.o.Store.SetSetting(ctx, key, value); err != nil {
			s.o.Work.Deliver(func() { s.Fail(err) })
		}
	})
}

// missing is the screen for an unknown route.
type missing struct{ desk Desk }

// Content shows a notice and a link to Home.
func (m missing) Content() fyne.CanvasObject {
	return xwidget.Middle(xwidget.NewEmptyState(look.IconFind, "Page not found", "This page does not exist in this version of Settle.",
		xwidget.NewButton(xwidget.Primary, "Go to Home", func() { m.desk.Go(To(PageHome)) })))
}
