package ui

import (
	"slices"
	"sync"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// Titler is a Screen about one thing that has a name, such as a room. The name may be "" until it is loaded.
type Titler interface{ Title() string }

// Commander is a Screen that adds commands to the palette.
type Commander interface{ Commands() []xwidget.Command }

// visit is a recent page, offered in the palette.
type visit struct {
	route Route
	title string
}

// recentKept is how many recent pages the palette offers.
const recentKept = 6

// visited records the page being left, if it has a title. Navigation entries are always in the palette.
func (o *overlays) visited() {
	s := o.shell
	titled, ok := s.screen.(Titler)
	if !ok || titled.Title() == "" {
		return
	}
	o.recent = slices.DeleteFunc(o.recent, func(v visit) bool { return v.route.Page == s.current.Page && v.route.ID == s.current.ID })
	o.recent = slices.Insert(o.recent, 0, visit{s.current, titled.Title()})
	o.recent = o.recent[:min(len(o.recent), recentKept)]
}

// title returns the page's title, or else its label in the menu.
func (s *Shell) title() string {
	if t, ok := s.screen.(Titler); ok && t.Title() != "" {
		return t.Title()
	}
	return s.itemOf(s.current).label
}

// itemOf returns the item of the menu that a route belongs to, or an empty one.
func (s *Shell) itemOf(r Route) menuItem {
	if _, part := placeIn(s.nav.menu, r); part != nil {
		return *part
	}
	return menuItem{icon: look.IconArrowRight}
}

// OpenPalette shows the command palette.
func (s *Shell) OpenPalette() {
	if s.over.palette != nil && s.over.palette.IsOpen() {
		s.over.palette.Close()
		return
	}
	s.over.palette = xwidget.NewCommandPalette("Search for a page, person or action", s.commands())
	suggestions := sync.OnceValue(s.suggestions) // not until something is typed
	s.over.palette.Suggest = func(query string) []xwidget.Command { return suggestions().find(query) }
	s.over.palette.OnSearch, s.over.palette.OnHelp = s.find, s.Help
	s.over.palette.ShowIn(s.over.canvas())
}

// commands lists the page's commands, the navigation, recent pages and global actions.
func (s *Shell) commands() []xwidget.Command {
	var all []xwidget.Command
	if c, ok := s.screen.(Commander); ok {
		all = append(all, c.Commands()...)
	}
	for _, page := range s.kept.drafts {
		all = append(all, xwidget.Command{Title: page.title, Hint: "Unsaved", Words: "unsaved continue", Icon: look.IconEdit, Run: s.goes(page.route)})
	}
	for _, item := range s.nav.menu {
		for _, p := range slices.Concat([]menuItem{item}, item.parts) {
			all = append(all, xwidget.Command{Title: p.label, Hint: "Go to", Words: p.keywords, Icon: p.icon, Run: s.goes(p.route)})
		}
	}
	for _, v := range s.over.recent {
		if v.route != s.current {
			all = append(all, xwidget.Command{Title: v.title, Hint: "Recent", Icon: s.itemOf(v.route).icon, Run: s.goes(v.route)})
		}
	}
	for _, a := range s.acts() {
		all = append(all, xwidget.Command{Title: a.title, Hint: "Open", Words: a.words, Icon: a.icon, Run: s.goes(a.route)})
	}
	if searcher, ok := s.screen.(Searcher); ok {
		all = append(all, xwidget.Command{Title: "Search on this page", Hint: "Action", Keys: chord("F"), Icon: look.IconFind, Run: searcher.FocusSearch})
	}
	all = append(all, xwidget.Command{Title: "Read this page", Hint: "Action", Keys: chord("R"), Words: "copy text spell screen reader", Icon: look.IconInfo, Run: s.ReadPage})
	if len(s.history) > 0 {
		all = append(all, xwidget.Command{Title: "Go back", Hint: "Action", Keys: backKeys(), Icon: look.IconArrowLeft, Run: s.Back})
	}
	return append(all, xwidget.Command{Title: "Help with this page", Hint: "Action", Keys: "F1", Words: "what how explain keyboard shortcuts keys", Icon: look.IconHelp, Run: s.Help})
}

func (s *Shell) goes(r Route) func() { return func() { s.Go(r) } }

// act is a palette command that opens a page.
type act struct {
	title, words string
	icon         look.Icon
	route        Route
	roles        core.Roles
}

// acts returns those that the user may open.
func (s *Shell) acts() []act {
	return slices.DeleteFunc(slices.Clone(acts), func(a act) bool { return s.o.Me.Removed || a.roles != 0 && !s.o.Me.Roles.Has(a.roles) })
}

var acts = []act{
	{"Offer help", "volunteer buddy pickup driver mentor", look.IconWelcome, To(PageOffer), 0},
	{"Offer a room", "list a room add new spare host", look.IconPlus, OfferOwnRoom(), 0},
	{"Offer a room for a host or trust", "list add new colleague trust residence", look.IconPlus, To(PageListRoom), leads},
	{"Add an arrival", "new guest person recruit", look.IconPlus, To(PageArrival), leads},
	{"Reminders", "add a reminder notes overdue", look.IconEdit, Reminders(), leads},
	{"Import your tracker", "spreadsheet csv excel upload hosts stays hotels", look.IconUpload, importOf("tracker"), leads},
	{"Import arrivals", "spreadsheet csv excel upload cohort", look.IconUpload, To(PageImport).Set("what", "arrivals"), leads},
	{"Find beds", "place a cohort many arrivals proposal allocate ask hosts", look.IconBed, To(PageCohort), leads},
	{"Match a cohort", "volunteers buddies pickups drivers", look.IconWelcome, To(PageMatch), leads},
	{"My volunteering", "buddy pickup offers", look.IconWelcome, To(PageWelcome).Set("view", "mine"), leads},
	{"Volunteers to recruit", "shortage drivers buddies", look.IconWelcome, To(PageMatch).Set("show", "recruit"), leads},
	{"Mentoring for colleagues", "mentor career coach", look.IconWelcome, To(PageMatch).Set("view", "colleagues"), leads},
	{"Import rooms", "spreadsheet csv excel upload supply", look.IconUpload, To(PageImport).Set("what", "rooms"), leads},
	{"Import stays", "spreadsheet csv excel upload past history", look.IconUpload, importOf("stays"), leads},
	{"Import offers", "spreadsheet csv excel upload volunteers welcome", look.IconUpload, To(PageImport).Set("what", "offers"), leads},
	{"Import directory entries", "spreadsheet csv excel upload services events", look.IconUpload, To(PageImport).Set("what", "directory"), leads},
	{"View help given by volunteers", "report figures pickups buddies mentoring", look.IconReports, To(PageNights).Set("show", "help"), leads},
	{"Approvals", "checks hosts volunteers dbs approve safeguarding", look.IconCheck, To(PagePeople).Set("view", "approvals"), leads},
	{"Income and tax", "rent a room limit", look.IconPound, To(PageMyRooms).Set("view", "tax"), core.RoleHost},
	{"Stopped placements", "stop resume safety safeguarding", look.IconLock, To(PagePeople).Set("view", "stops"), leads},
	{"Create arrival packs", "make cohort pdf folder missing", look.IconDownload, To(PagePacks), leads},
	{"Action plan", "pledge progress", look.IconReports, To(PageProgress).Set("view", "plan"), leads},
}
