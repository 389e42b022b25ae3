// Package directoryscreen is the Directory page, which everyone can search and leads can edit.
package directoryscreen

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
)

// Data is what the page reads.
type Data interface {
	pack.SupportSource
	Organisations(ctx context.Context) ([]members.OrgRow, error)
}

type screen struct {
	desk   ui.Desk
	data   Data
	route  ui.Route
	org    string // whose directory it is; empty is the whole system
	latest ui.Latest

	directory *directory.Directory
	orgs      members.OrgNames
	rows      []directory.Item

	header      *xwidget.PageHeader
	search      *xwidget.TextField
	category    *xwidget.Select
	all         *xwidget.CheckBox
	erase       *xwidget.Link
	grid        *xwidget.Grid
	owner, body *fyne.Container
	page        fyne.CanvasObject
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Searcher = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
)

// New makes the page. The route's ID is an entry to open, and its parameter is org. Searches stay out of the route,
// because the next person at a shared computer could go back to them.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r, org: r.Owner(desk.Me())}
}

func (s *screen) mayEdit() bool     { return s.desk.Me().Speaks(s.org) }
func (s *screen) coordinates() bool { return s.desk.Me().Roles.Has(core.RoleCoordinator) }
func (s *screen) today() core.Date  { return core.DateOf(s.desk.Now()) }

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Directory", "Services, groups and events that you can contact directly")
	s.search = xwidget.NewSearchField("")
	s.search.OnChanged = func(string) { s.list() }
	const every = "All categories"
	s.category = xwidget.NewSelect(every, append([]xwidget.Option{{Label: every}}, categoryOptions()...), func(xwidget.Option) { s.list() })
	s.all = xwidget.NewCheckBox("Show past events and removed entries", func(bool) {
		s.erase.Hidden = !s.all.Checked || !s.coordinates()
		s.list()
		s.page.Refresh()
	})
	s.erase = xwidget.NewLink("Erase removed entries", s.eraseRemoved)
	s.erase.Hidden = true
	s.grid = xwidget.NewTwoLineGrid(s.columns(), xwidget.RowsOf(&s.rows))
	s.grid.OnActivated = func(row int) { s.showItem(s.rows[row]) }
	s.grid.Empty = xwidget.NewEmptyState(look.IconFind, "No entries match your search", "Try fewer words or another category.", nil)
	s.owner, s.body = xwidget.Stack(), xwidget.Stack()
	filters := []fyne.CanvasObject{
		xwidget.Sized(280, xwidget.NewField("Search", "", s.search)), xwidget.Sized(280, xwidget.NewField("Category", "", s.category)),
	}
	if s.coordinates() {
		filters = append(filters, s.owner)
	}
	always := len(filters)
	if s.mayEdit() {
		filters = append(filters, s.all, s.erase)
	}
	bar := xwidget.NewFilterBar(filters...)
	bar.Always = always
	s.page = xwidget.NewTablePage(s.header, nil, xwidget.NewPlainCard(s.body), bar)
	s.load()
	return s.page
}

func categoryOptions() (options []xwidget.Option) {
	for _, c := range directory.Categories() {
		options = append(options, xwidget.Option{Value: string(c), Label: c.Label()})
	}
	return options
}

func (s *screen) columns() []xwidget.Column[directory.Item] {
	return []xwidget.Column[directory.Item]{
		{Title: "Name", Flex: 5, Cell: func(it directory.Item) xwidget.Cell {
			if it.Removed {
				it.Name = "Removed: " + it.Name
			} else if it.Past(s.today()) {
				it.Name = "Past event: " + it.Name
			}
			return xwidget.Cell{Text: it.Name, Bold: true, Secondary: strings.ReplaceAll(it.Description, "\n", " ")}
		}},
		{Title: "Category", Width: 250, HideBelow: 860, Text: func(it directory.Item) string { return it.Category.Label() }},
		{Title: "Contact or date", Flex: 3, Cell: func(it directory.Item) xwidget.Cell {
			if it.Category == directory.Event {
				days := it.Date.Long()
				if it.LastDay > it.Date {
					days += " to " + it.LastDay.Long()
				}
				return xwidget.Cell{Text: days, Secondary: cmp.Or(it.Times, it.Address)}
			}
			return xwidget.Cell{Text: cmp.Or(it.Phone, it.Email, it.Website, it.Address), Secondary: it.Times}
		}},
	}
}

// Reload reads the directory again, and keeps the search.
func (s *screen) Reload(core.Change) { s.load() }

// FocusSearch implements [ui.Searcher].
func (s *screen) FocusSearch() { s.desk.Window().Canvas().Focus(s.search.FocusTarget()) }

func (s *screen) load() {
	var orgs []members.OrgRow
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (_ *directory.Directory, err error) {
		if orgs, err = s.data.Organisations(ctx); err != nil {
			return nil, err
		}
		return s.data.Directory(ctx, s.org)
	}, func(d *directory.Directory, err error) {
		defer s.page.Refresh()
		if err != nil {
			s.body.Objects = []fyne.CanvasObject{xwidget.VBox(0, ui.Failure(err, s.load))}
			return
		}
		first := s.directory == nil
		s.directory, s.orgs.Recorded, s.body.Objects = d, orgs, []fyne.CanvasObject{s.grid}
		if s.list(); first {
			s.firstLoaded()
		}
	})
}

func (s *screen) firstLoaded() {
	s.owner.Objects = []fyne.CanvasObject{xwidget.Sized(330, ui.OwnerField(s.desk, ui.Route{Page: s.route.Page, With: s.route.With}, s.orgs.Recorded))}
	if s.mayEdit() {
		s.header.SetActions(forms.WithSupportPageButton(s.desk, s.data,
			xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Export", s.export),
			xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import", func() { s.importFile("") }),
			xwidget.NewIconButton(xwidget.Primary, look.IconPlus, "Add an entry", func() {
				s.edit(directory.Item{Details: directory.Details{Category: directory.Category(s.category.Value())}})
			}))...)
	}
	if it, ok := s.directory.Item(s.route.ID); ok {
		s.showItem(it)
	}
}

func (s *screen) list() {
	if s.directory == nil {
		return
	}
	rows := s.directory.Find(directory.Filter{
		Words: s.search.Text(), Category: directory.Category(s.category.Value()), From: s.today(), All: s.all.Checked,
	})
	if !slices.Equal(rows, s.rows) {
		s.rows = rows
		s.grid.Reload()
	}
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "Your privacy", Body: "Settle does not record what you search for or who you contact. " +
			"You can use the Directory offline."},
		{Heading: "What the Directory includes", Body: "The Directory lists national services, entries shared by all " +
			"organisations and your own organisation’s entries. These are also printed in arrival packs. " +
			"Events are hidden once their date has passed."},
		{Heading: "Correcting an entry", Body: "Your recruitment lead or coordinator can add, edit and remove entries. Tell them if any details are out of date."},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "Using a spreadsheet", Body: "Recruitment leads can export their own entries, edit the file and import " +
			"it again. Leave the ID blank for a new entry. Deleting a row from the file does not remove the entry from the " +
			"Directory."},
	})
}
