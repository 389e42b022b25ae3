package callsheet

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

const title = "Requests"

type screen struct {
	desk   ui.Desk
	data   Data
	after  xwidget.After
	latest ui.Latest
	filter filter

	asked    core.ID    // the booking or pairing whose call the route opens
	callee   contactKey // who that call is to
	unchosen bool       // that call has gone, so nobody is selected until the user chooses

	items    []*item   // as they are stored
	finished []*item   // what the user has finished during this visit
	housed   []core.ID // the guests whose bookings they have confirmed
	held     []*answer
	rows     []*row
	loaded   bool
	closed   bool
	booking  bool // so that a second press books nothing
	byKey    bool // the latest action was a letter typed in the list

	packsDue                 bool      // a guest with a confirmed bed needs to be sent a pack
	packReady                []core.ID // the guests whose packs can go with the emails
	latestPacks, latestReady ui.Latest

	header                 *xwidget.PageHeader
	stopButton, nextButton *xwidget.Button
	emailsButton           *xwidget.Button
	tabs                   *xwidget.Tabs
	shortList              *xwidget.Chip
	search                 *xwidget.TextField
	grid                   *xwidget.Grid
	pane                   pane
	undoing                undoBar
	list, body, offline    *fyne.Container
	page                   fyne.CanvasObject
	replies                *ReplyPanel // nil unless the user may import them

	offlineRoute computer.Route // that the offline banner describes
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Searcher = (*screen)(nil)
	_ ui.Paster   = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Sharer   = (*screen)(nil)
	_ ui.Shower   = (*screen)(nil)
	_ ui.Closer   = (*screen)(nil)
	_ ui.Undoer   = (*screen)(nil)
)

// Open makes the page for a route, whose parameters are who (hosts or volunteers), status, text and call.
func Open(desk ui.Desk, data Data, r ui.Route, after xwidget.After) ui.Screen {
	return &screen{desk: desk, data: data, after: after, filter: filter{r.Get("who"), r.Get("status"), r.Get("text")}, asked: r.GetID("call")}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.stopButton = xwidget.NewButton(xwidget.Quiet, "Stop searches", func() {
		s.focusList()
		s.stop(s.found())
	})
	s.nextButton = xwidget.NewButton(xwidget.Primary, "Confirm bookings", func() {
		s.focusList()
		s.takeNextStep()
	})
	s.emailsButton = xwidget.NewButton(xwidget.Quiet, "Save emails", s.saveEmails)
	s.stopButton.Hidden, s.emailsButton.Hidden, s.nextButton.Hidden = true, true, true
	s.offline = xwidget.VBox(0)
	actions, parts := []fyne.CanvasObject{s.stopButton}, []fyne.CanvasObject{s.offline}
	if s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		s.replies = NewReplyPanel(s.desk, s.data, func() { s.page.Refresh() })
		parts = append(parts, s.replies.Content())
		actions = append(actions, xwidget.NewButton(xwidget.Quiet, "Import replies", s.replies.Open))
	}
	s.header = xwidget.NewPageHeader(title, "", append(actions, s.emailsButton, s.nextButton)...)
	s.tabs = xwidget.NewTabs(nil, "", func(status string) { s.setFilter(filter{s.filter.who, status, s.filter.text}) })
	s.tabs.Hidden = true
	s.grid = xwidget.NewTwoLineGrid(s.columns(), xwidget.RowsOf(&s.rows))
	s.grid.Empty = xwidget.NewEmptyState(look.IconFind, "Nobody is on this list", "Try another tab or a different search.", nil)
	s.grid.KeepOrder()
	s.grid.OnMoved, s.grid.OnTyped = func(int) { s.showPane() }, s.typed
	s.buildPane()
	s.buildUndoBar()
	s.list = container.New(listAndPane{}, s.undoing.card, s.pane.card)
	s.body = xwidget.Stack(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading requests…")))
	s.page = xwidget.NewTablePage(s.header, nil, s.body, append(parts, s.tabs)...)
	s.Shared(s.desk.Sharing())
	s.load()
	return s.page
}

func (s *screen) filters() fyne.CanvasObject {
	s.search = xwidget.NewSearchField("Name, room or reference")
	s.search.SetText(s.filter.text)
	s.search.OnChanged = s.find
	s.search.OnSubmitted = func(string) { s.focusList() }
	who := s.filter.who
	only := xwidget.NewChip(look.Icon{}, "Only "+who, func(on bool) {
		f := filter{"", s.filter.status, s.filter.text}
		if on {
			f.who = who
		}
		s.setFilter(f)
	})
	only.On, only.Hidden = true, who != onlyHosts && who != onlyVolunteers
	s.shortList = xwidget.NewChip(look.Icon{}, "", func(bool) {
		s.setFilter(filter{s.filter.who, s.tabs.Current, s.filter.text})
		s.focusList()
	})
	return xwidget.Row(look.Space8, xwidget.Grow(s.search), only, s.shortList)
}

// find leaves a tab that has no match, because someone who phones back could be on any of them.
func (s *screen) find(text string) {
	f := filter{s.filter.who, s.filter.status, text}
	if found := those(s.shownItems(), f.matcher()); len(found) > 0 && f.tab(found).people(found) == 0 {
		f.status = ""
	}
	s.setFilter(f)
}

// matching returns the items that pass the filter, on any tab.
func (s *screen) matching() []*item { return those(s.shownItems(), s.filter.matcher()) }

// setFilter also stores the filter in the route, so that Back returns to it.
func (s *screen) setFilter(f filter) {
	if f == s.filter {
		return
	}
	s.filter, s.rows, s.unchosen = f, nil, false
	s.desk.Replace(ui.To(ui.PageCallSheet).Set("who", f.who).Set("status", f.status).Set("text", f.text))
	if s.grid.Select(-1); s.loaded {
		s.show()
	}
}

// Reload implements [ui.Reloader].
func (s *screen) Reload(c core.Change) {
	if s.load(); s.replies != nil {
		s.replies.Reload(c)
	}
}

// Shown implements [ui.Shower].
func (s *screen) Shown() {
	if s.unchosen { // the list would select its first row
		s.FocusSearch()
		return
	}
	s.focusList()
}

// Closed implements [ui.Closer].
func (s *screen) Closed() {
	s.closed = true
	s.saveAll()
}

// Resumed implements [ui.Resumer]. What was finished is a copy, whose dates may have been changed on another page.
func (s *screen) Resumed() { s.closed, s.finished = false, nil }

// Shared implements [ui.Sharer].
func (s *screen) Shared(now ui.Sharing) {
	isOffline := !now.Alone && now.Linked == 0 && now.Waits > 0
	if now.Route == computer.ByFolder { // waiting for a receipt is normal, and the status line reports a problem
		isOffline = false
	}
	if isOffline && (len(s.offline.Objects) == 0 || s.offlineRoute != now.Route) {
		said := "Hosts and volunteers who use Settle will get your new requests and confirmations " + now.Route.When() + ". " +
			"You may need to phone or email the others."
		if now.Route != computer.ByHand {
			said = "You are offline. " + said
		}
		s.offline.Objects, s.offlineRoute = nil, now.Route
		s.offline.Add(xwidget.NewBanner(xwidget.BannerWarning, "", said,
			s.button(action{label: "Open Sharing", kind: xwidget.Secondary, do: s.goes(ui.To(ui.PageSharing))})))
	}
	if s.offline.Hidden == isOffline {
		s.offline.Hidden = !isOffline
		s.page.Refresh()
	}
}

// Pasted implements [ui.Paster].
func (s *screen) Pasted(text string) {
	if s.replies != nil {
		s.replies.Pasted(text)
	}
}

// Dropped implements [ui.Dropper].
func (s *screen) Dropped(files []fyne.URI) {
	if s.replies != nil {
		s.replies.Dropped(files)
	}
}

// FocusSearch implements [ui.Searcher].
func (s *screen) FocusSearch() {
	if s.tabs.Visible() { // or else there is no list to search
		s.desk.Window().Canvas().Focus(s.search.FocusTarget())
	}
}

func (s *screen) focused() fyne.Focusable { return s.desk.Window().Canvas().Focused() }

func (s *screen) focusList() {
	if len(s.rows) > 0 && !s.closed {
		s.desk.Window().Canvas().Focus(s.grid.FocusTarget())
	}
}

func (s *screen) load() {
	me, now := s.desk.Me().Person, s.desk.Now()
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) ([]*item, error) {
		r, err := read(ctx, s.data, core.InstantOf(now))
		return itemsOf(r, me, now), err
	}, func(items []*item, err error) {
		switch isFirst := !s.loaded; {
		case s.closed:
		case err != nil:
			s.put(xwidget.VBox(0, ui.Failure(err, s.load)))
		default:
			s.items, s.loaded = items, true
			if s.show(); isFirst && xwidget.FocusIsFree(s.desk.Window().Canvas()) && s.page.Size().Width > 0 {
				s.Shown()
			}
			s.checkPacks()
			s.checkReadyPacks()
		}
	})
}

func (s *screen) current() *row {
	if i := s.grid.Current(); i >= 0 && i < len(s.rows) {
		return s.rows[i]
	}
	return nil
}

func (s *screen) show() {
	items, matches := s.shownItems(), s.filter.matcher()
	matching, asked := those(items, matches), s.takeAsked(items)
	current := s.filter.tab(matching)
	if len(matching) > 0 { // the tab must not change while the user works through it
		s.filter.status = current.status
	}
	rows := rowsOf(items, func(it *item) bool { return current.has(it) && matches(it) })
	s.rows = arrange(s.rows[:min(s.grid.Current()+1, len(s.rows))], rows)
	isEmpty := len(items) == 0 && len(s.rows) == 0
	s.tabs.Options, s.tabs.Current, s.tabs.Hidden = tabOptions(matching, current), cmp.Or(current.under, current.status), isEmpty
	s.shortList.Text, s.shortList.On, s.shortList.Hidden = current.label, true, current.under == ""
	s.showNextStep(items)
	s.showEmails()
	s.stopButton.Hidden = len(stopsOf(s.found())) == 0
	s.header.Subtitle = summary(items)
	if s.grid.Reload(); asked != nil {
		s.grid.Select(slices.IndexFunc(s.rows, func(r *row) bool { return r.key == asked.key }))
	} else if s.grid.Current() < 0 && !s.unchosen {
		s.grid.Select(0)
	}
	s.showPane()
	s.showHeld()
	if isEmpty {
		s.put(xwidget.NewCard(xwidget.NewEmptyState(look.IconCheck, "You have no open requests", "Requests to hosts and volunteers will appear here.",
			xwidget.NewButton(xwidget.Secondary, "Go to Arrivals", s.goes(ui.To(ui.PageArrivals))))))
		return
	}
	s.put(s.list)
}

// takeAsked returns the call that the route opens, once, and turns to its tab. If the call has gone, nobody is selected,
// because a lead who has already dialled could read out someone else's.
func (s *screen) takeAsked(items []*item) *item {
	id := s.asked
	if id.IsZero() {
		return nil
	}
	s.asked = core.ID{}
	s.desk.Replace(ui.To(ui.PageCallSheet))
	found := those(items, func(it *item) bool { return it.id == id && (it.needsCall() || it.canAnswer()) })
	if s.unchosen = len(found) == 0; s.unchosen {
		s.desk.Toast("That call is no longer needed.", nil)
		return nil
	}
	s.filter.status, s.callee = filter{}.tab(found).status, found[0].key
	return found[0]
}

func (s *screen) put(content fyne.CanvasObject) {
	s.body.Objects = []fyne.CanvasObject{content}
	s.page.Refresh()
}

// Help implements [ui.Helper].
func (s *screen) Help() []ui.HelpSection {
	return append([]ui.HelpSection{
		{Heading: "Recording an answer", Body: "Select a person to see all their requests. Read out the dates, the rent and the guest’s needs. " +
			"Then record their answer. “They said yes: book it” is saved straight away, and shows what to tell them. " +
			"If the person needs time to decide, select “Mark as contacted”."},
		{Heading: "Keys for the list", Body: "Up and down arrows: select a person\nB: book it\n" +
			"A: yes to all their requests, without confirming a room\nD: no to all their requests\n" +
			"N: no answer\nM: mark as contacted\nW: email instead\nC: confirm a booking\nE: enter a missing address\nV: view details\n" +
			"U: undo\nS: save answers now\nTab: go to the person’s buttons\n\nAfter a key, Settle selects the next person."},
		{Heading: "Undoing an answer", Body: "Unless you book, Settle waits 10 seconds before it saves an answer, so that you can undo it. " +
			"It saves sooner if you leave this page or close Settle. You cannot undo a saved answer, because Settle may " +
			"already have sent emails or asked someone else."},
		{Heading: "Confirming bookings", Body: "You have up to 3 working days to confirm after a host accepts. The green button confirms " +
			"every booking that is ready. If a booking is marked “Check first”, read its warning and tick its box to include it. " +
			"Then select “Create packs” to see who has not been sent a pack yet."},
		{Heading: "Giving a guest’s details", Body: "A confirmed host or volunteer who does not use Settle stays here until they know who is coming. " +
			"Phone them and select “I have told them”, or save the emails and send them yourself. " +
			"To send the details automatically, go to Settings, then Scheme details."},
		{Heading: "What “Emailed” means", Body: "Your trust’s mail server has accepted the email, or a lead has marked it as sent. " +
			"Settle cannot tell whether it has been read."},
		{Heading: "People at another trust", Body: "Only the coordinators and the leads at a person’s own trust can see " +
			"their phone number. " +
			"Those leads also have this person on their Requests page."},
	}, repliesHelp()...)
}
