// Package steps is the "Arrival steps" page, on which a trust edits the steps of its newcomers' journeys.
package steps

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
)

// Data is what the page reads.
type Data interface {
	Steps(ctx context.Context, org string) (arrivals.Steps, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
}

type screen struct {
	desk   ui.Desk
	data   Data
	route  ui.Route
	latest ui.Latest

	saved arrivals.Steps
	draft arrivals.Template
	notes []string // of the last import
	rows  []arrivals.JourneyStep

	header         *xwidget.PageHeader
	search         *xwidget.TextField
	from           *xwidget.DateField
	fromField      *xwidget.Field
	grid           *xwidget.Grid
	owner, pending *fyne.Container
	length         *xwidget.Select
	page           fyne.CanvasObject
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Leaver   = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
)

const title = "Arrival steps"

// New makes the page. The route's choice is org.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader(title, "Loading…")
	s.search = xwidget.NewSearchField("")
	s.search.OnChanged = func(string) { s.list() }
	s.from = xwidget.NewDateField(nil)
	s.from.Now, s.from.Min = s.desk.Now, ui.DayOf(s.tomorrow())
	s.fromField = xwidget.NewField("Apply to people arriving on or after", "", s.from)
	s.grid = xwidget.NewGrid(s.columns(), xwidget.RowsOf(&s.rows))
	s.grid.KeepOrder()
	s.grid.OnActivated = func(row int) { s.edit(s.rows[row]) }
	s.grid.Empty = xwidget.NewEmptyState(look.IconFind, "No steps match your search", "Try different words, or add a step.", nil)
	s.owner, s.pending = xwidget.Stack(), xwidget.Stack()
	s.length = xwidget.NewSelect("", []xwidget.Option{{Value: "true", Label: "Short list"}, {Value: "false", Label: "Full list"}}, s.chooseList)
	fields := []fyne.CanvasObject{s.owner, xwidget.NewField("Find a step", "", s.search)}
	if s.desk.Me().Roles.Has(core.RoleCoordinator) {
		fields = append(fields, xwidget.NewField("Steps that all trusts track", "", s.length))
	}
	s.page = xwidget.NewTablePage(s.header, nil, xwidget.NewPlainCard(s.grid), s.pending,
		xwidget.Columns(len(fields), 200, look.PageGap, fields...))
	s.load()
	return s.page
}

func (s *screen) chooseList(o xwidget.Option) {
	s.desk.Act(arrivals.ChooseSteps{Short: o.Value == "true"}, "All trusts now use the "+strings.ToLower(o.Label)+".", nil)
}

func (s *screen) tomorrow() core.Date { return core.DateOf(s.desk.Now()) + 1 }

func (s *screen) columns() []xwidget.Column[arrivals.JourneyStep] {
	type step = arrivals.JourneyStep
	return []xwidget.Column[step]{
		{Title: "Step", Flex: 5, Text: func(r step) string { return r.Title }},
		{Title: "Due", Flex: 3, Text: func(r step) string { return s.draft.When(r) }},
		{Title: "Who", Width: 90, HideBelow: 860, Text: func(r step) string { return label(r.Who) }},
		{Width: 96, Cell: func(r step) xwidget.Cell {
			switch {
			case !r.Equal(s.saved.Template.Step(r.Key)):
				return xwidget.TagCell(look.Warning, "Not saved")
			case r.Off:
				return xwidget.TagCell(look.Neutral, "Not used")
			case r.Optional:
				return xwidget.TagCell(look.Neutral, "Optional")
			case r.Floor:
				return xwidget.TagCell(look.Info, "Required")
			case !r.Equal(s.saved.Base.Step(r.Key)):
				return xwidget.TagCell(look.Success, "Custom")
			}
			return xwidget.Cell{}
		}},
	}
}

// Reload reads the steps again if any may have changed.
func (s *screen) Reload(c core.Change) {
	if c.Members() || slices.Contains(c.Kinds, core.AggregateStatement) {
		s.load()
	}
}

// Leave asks before changes are lost.
func (s *screen) Leave() string {
	if s.saved.Template.ChangesTo(s.draft) != nil {
		return "You have not saved your changes to the steps."
	}
	return ""
}

func (s *screen) load() {
	var orgs []members.OrgRow
	org := s.route.Owner(s.desk.Me())
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (steps arrivals.Steps, err error) {
		if orgs, err = s.data.Organisations(ctx); err != nil {
			return steps, err
		}
		return s.data.Steps(ctx, org)
	}, func(steps arrivals.Steps, err error) {
		if err != nil {
			s.notice(ui.Failure(err, s.load))
			return
		}
		if s.Leave() == "" {
			s.from.SetValue(ui.DayOf(max(steps.From, s.tomorrow())))
		}
		s.saved, s.draft = steps, s.editsOn(steps.Template)
		s.owner.Objects = []fyne.CanvasObject{ui.OwnerField(s.desk, s.route, orgs)}
		s.header.SetActions(
			xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Export", s.export),
			xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import", func() { s.desk.Open("Import steps", []string{"csv", "xlsx"}, s.read) }),
			xwidget.NewIconButton(xwidget.Secondary, look.IconPlus, "Add a step", func() { s.edit(arrivals.JourneyStep{Who: "lead", From: "arrival"}) }))
		s.show()
	})
}

// editsOn repeats the unsaved edits on a newer template, so that saving keeps what a colleague changed meanwhile.
func (s *screen) editsOn(newer arrivals.Template) arrivals.Template {
	next := slices.DeleteFunc(slices.Clone(newer), func(step arrivals.JourneyStep) bool {
		return s.saved.Template.Index(step.Key) >= 0 && s.draft.Index(step.Key) < 0
	})
	for _, step := range s.draft {
		if !step.Equal(s.saved.Template.Step(step.Key)) {
			next.Put(step)
		}
	}
	return next
}

func (s *screen) notice(o ...fyne.CanvasObject) {
	s.pending.Objects, s.pending.Hidden = o, len(o) == 0
	s.page.Refresh()
}

func (s *screen) show() {
	subtitle := "Select a step to change it."
	if !s.saved.From.IsZero() {
		subtitle = "These steps apply to people who arrive on or after " + s.saved.From.Long() + "."
	}
	s.header.SetTitle(title, subtitle)
	s.length.SetValue(strconv.FormatBool(s.saved.Base.IsShort()))
	s.list()
	changes := s.saved.Template.ChangesTo(s.draft)
	if changes == nil {
		s.notice()
		return
	}
	discard := xwidget.NewButton(xwidget.Secondary, "Discard changes", func() {
		s.draft, s.notes = slices.Clone(s.saved.Template), nil
		s.show()
	})
	s.notice(xwidget.NewTitledCard(plural.Count(len(changes), "change", "changes")+" not saved yet",
		xwidget.MainAside(320, 260, look.PageGap, xwidget.NewText(xwidget.Body, strings.Join(append(changes, s.notes...), "\n")), s.fromField),
		discard, xwidget.NewButton(xwidget.Primary, "Save steps", s.save)))
}

// list fills the grid in the order of a journey, with what is left out last.
func (s *screen) list() {
	s.rows = slices.DeleteFunc(slices.Clone(s.draft), func(r arrivals.JourneyStep) bool {
		return !strings.Contains(strings.ToLower(r.Title), strings.ToLower(strings.TrimSpace(s.search.Text())))
	})
	order := func(r arrivals.JourneyStep) int {
		if r.Off {
			return len(arrivals.Phases) + 1
		}
		if r.Optional {
			return len(arrivals.Phases)
		}
		return slices.Index(arrivals.Phases, r.Phase)
	}
	slices.SortStableFunc(s.rows, func(a, b arrivals.JourneyStep) int {
		return cmp.Or(order(a)-order(b), cmp.Compare(a.From, b.From), a.Days-b.Days)
	})
	s.grid.Reload()
}

func (s *screen) save() {
	if _, err := s.from.Value(); !s.fromField.Check(err) {
		return
	}
	c := arrivals.SetJourney{Org: s.saved.Org, From: ui.DateIn(s.from), Steps: s.draft}
	s.desk.Try(c, "The steps have been saved. They apply to people who arrive on or after "+c.From.Long()+".", func(command.Receipt) { s.notes = nil },
		func(err error) { s.fromField.SetError(core.Sentence(err)) })
}

func (s *screen) export() {
	steps := s.draft
	file := ui.FileToSave{Title: "Export the steps", Name: "steps-" + cmp.Or(s.saved.Org, "system") + ".xlsx", What: "The list of steps"}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		return savefile.Write(ctx, path, file.What, intake.StepsAs(path, steps))
	})
}

// Dropped reads a spreadsheet of steps.
func (s *screen) Dropped(files []fyne.URI) {
	if len(files) > 0 && s.draft != nil {
		s.read(files[0].Path())
	}
}

// read makes a spreadsheet the draft.
func (s *screen) read(path string) {
	var steps arrivals.Template
	var notes []string
	saved, ref := s.saved, s.desk.Reference()
	ui.RunLong(s.desk, "Reading "+filepath.Base(path), func(context.Context, func(int, int)) (err error) {
		steps, notes, err = intake.ReadSteps(path, saved, ref)
		return err
	}, func() {
		s.draft, s.notes = steps, notes
		if s.show(); s.Leave() == "" {
			s.desk.Toast(strings.Join(append(notes, "This file does not contain any changes to the steps."), " "), nil)
		}
	})
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "The short and full lists", Body: "The short list has about 13 steps for each person. The other steps are " +
			"optional, so nobody is reminded about them. A coordinator can change the list for everyone at any time. " +
			"To track one optional step, select it and untick “Optional”."},
		{Heading: "When changes apply", Body: "Changes apply to people who arrive on or after the date you select. " +
			"The earliest date you can select is tomorrow. Anyone who arrives before your chosen date keeps their current " +
			"steps. If you change when a completed step is due, it stays marked as done."},
		{Heading: "Required steps", Body: "Every trust must include these steps. You can reword a required step or make " +
			"someone else responsible for it. You can also make it due earlier, or up to 7 days later. " +
			"A coordinator can add required steps under “All organisations”."},
		{Heading: "Editing steps in a spreadsheet", Body: "Export the steps, edit the file and then import it. " +
			"Do not change anything in the Key column. Leave that column blank for new rows. " +
			"If you delete a row, that step is removed. You can check the changes before you save them."},
		{Heading: "Steps for your new colleague to complete", Body: "Your new colleague’s steps for the first 4 weeks appear in " +
			"their arrival pack, exactly as you wrote them. Private steps are not included."},
	}
}
