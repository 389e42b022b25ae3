package progressreport

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/query"
)

// Data is what the page reads.
type Data interface {
	progress.Source
	payment.GuaranteesSource
	support.Source
	Members(ctx context.Context) ([]query.MemberRow, error)
}

const (
	viewCover      = "cover"
	viewAssessment = "assessment"
	viewPlan       = "plan"
	viewFigures    = "figures"
	viewGuarantees = "guarantees"
)

var views = []progress.Choice{
	{Key: viewCover, Label: "Support"},
	{Key: viewAssessment, Label: "Self-assessment"},
	{Key: viewPlan, Label: "Action plan"},
	{Key: viewFigures, Label: "Workforce figures"},
	{Key: viewGuarantees, Label: "Guarantees"},
}

type screen struct {
	desk   ui.Desk
	data   Data
	route  ui.Route
	view   string
	latest ui.Latest
	folds  parts.Folds
	loaded

	body, page *fyne.Container
}

type loaded struct {
	progress *progress.Progress
	org      string
	arrived
	members []query.MemberRow

	guarantees []payment.Guarantee
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
)

// New makes the page. The route's choices are view, org, list, and period or months. Its ID opens the plan that has that
// pledge, and who lists the people behind a figure.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	if r.Get("who") != "" {
		return &peopleList{desk: desk, data: data, route: r}
	}
	s := &screen{desk: desk, data: data, route: r, view: viewCover}
	if slices.ContainsFunc(views, func(c progress.Choice) bool { return c.Key == r.Get("view") }) {
		s.view = r.Get("view")
	}
	if !r.ID.IsZero() || s.view == viewCover && !s.seesTotals() {
		s.view = viewPlan
	}
	return s
}

// seesTotals is false for a host or volunteer, who comes here for a pledge of theirs.
func (s *screen) seesTotals() bool { return visibility.Totals.OpenTo(s.desk.Me().Roles) }

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	var actions []fyne.CanvasObject
	if s.seesTotals() {
		actions = append(actions, xwidget.NewIconButton(xwidget.Primary, look.IconDownload, "Create board paper", s.askForPaper))
	}
	header := xwidget.NewPageHeader("Progress", "How each trust supports its international staff", actions...)
	var options []xwidget.Option
	for _, v := range views {
		if v.Key == viewCover && !s.seesTotals() {
			continue
		}
		if v.Key != viewGuarantees || s.desk.Me().Roles.Has(core.RoleLead|core.RoleCoordinator) {
			options = append(options, xwidget.Option{Value: v.Key, Label: v.Label})
		}
	}
	tabs := xwidget.NewTabs(options, s.view, func(view string) { s.goWith("view", view) })
	s.body = xwidget.VBox(look.Space16, muted("Loading…"))
	s.page = xwidget.NewPage(xwidget.VBox(look.Space16, header, tabs), s.body)
	s.load()
	return s.page
}

// goWith changes one choice, and keeps the view and the organisation.
func (s *screen) goWith(key, value string) {
	s.desk.Go(ui.To(ui.PageProgress).Set("view", s.view).Set("org", s.org).Set("list", s.route.Get("list")).Set(key, value))
}

func (s *screen) needsCover() bool { return s.view == viewCover || s.view == viewAssessment }

// Reload reads the page again if its figures may have changed.
func (s *screen) Reload(c core.Change) {
	if s.needsCover() || s.view == viewGuarantees || c.Members() || slices.Contains(c.Kinds, core.AggregateStatement) {
		s.load()
	}
}

func (s *screen) months() int {
	months, _ := strconv.Atoi(s.route.Get("months")) // zero unless chosen
	return cmp.Or(months, progress.CoverMonths)
}

func (s *screen) load() {
	now := s.desk.Now()
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (l loaded, err error) {
		if l.progress, err = progress.Read(ctx, s.data, now); err != nil {
			return l, err
		}
		l.org = s.route.Get("org")
		for _, p := range l.progress.Pledges {
			if p.ID == s.route.ID {
				l.org = p.Org
			}
		}
		if l.org, err = l.progress.OrgOrOwn(l.org); err != nil {
			return l, err
		}
		if s.view == viewGuarantees {
			l.guarantees, err = payment.ReadGuarantees(ctx, s.data)
			return l, err
		}
		if s.view == viewCover {
			l.arrived, err = readArrived(ctx, s.data, l.progress, s.route)
			return l, err
		}
		if l.members, err = s.data.Members(ctx); err == nil && s.needsCover() {
			l.cover, err = l.progress.CoverBeside(ctx, s.months())
		}
		return l, err
	}, func(l loaded, err error) {
		if err != nil {
			s.body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
		} else {
			s.loaded = l
			s.body.Objects = s.parts()
		}
		s.page.Refresh()
	})
}

func (s *screen) parts() []fyne.CanvasObject {
	switch s.view {
	case viewAssessment:
		return s.assessmentParts()
	case viewPlan:
		return s.planParts()
	case viewGuarantees:
		return s.guaranteeParts()
	case viewFigures:
		return s.figuresParts()
	}
	return s.supportParts()
}

// routeField chooses one of the route's values.
func (s *screen) routeField(label, key string, choices []progress.Choice, current string) fyne.CanvasObject {
	choose := selectOf("", choices, current)
	choose.OnChanged = func(o xwidget.Option) { s.goWith(key, o.Value) }
	return xwidget.NewField(label, "", choose)
}

func (s *screen) orgField() fyne.CanvasObject {
	var choices []progress.Choice
	for _, o := range s.progress.Orgs {
		if o.Code == s.org || o.ValidOn(s.progress.Today) {
			choices = append(choices, progress.Choice{Key: o.Code, Label: o.NameText})
		}
	}
	return s.routeField("Organisation", "org", choices, s.org)
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Support", Body: "Each figure counts the people who were due that support, including any who have since left. " +
			"A bed, pickup or buddy counts once it is arranged. Support that your scheme does not track has no row. " +
			"Leads and coordinators see exact figures. Registrars, guardians and the ordinary board paper get rounded ones. " +
			"Other trusts’ leads cannot see wishes for a mentor. Only a trust’s own leads can count its medical support workers."},
		{Heading: "Self-assessment", Body: "Leads can enter answers for their own organisation. " +
			"Coordinators can enter them for any organisation. Settle keeps earlier answers to show what has changed. " +
			"Figures about arrivals cover the last 12 months."},
		{Heading: "Action plan", Body: "Settle suggests a pledge for each red or amber answer. " +
			"If a pledge is overdue, its owner will see a reminder on the Home page. " +
			"If the owner has left or does not use Settle, the leads will see the reminder instead."},
		{Heading: "Workforce figures", Body: "Enter or import workforce figures once a year. " +
			"Settle never stores the exact counts. " + progress.FiguresNote},
		{Heading: "Who can see this", Body: "Everyone in your system can read the answers, pledges and figures. " +
			"They also appear in the board paper. Only leads and coordinators can list guarantees."},
	}
}
