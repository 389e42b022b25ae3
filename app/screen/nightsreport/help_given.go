package nightsreport

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

const helpTitle = "Help given"

// showsHelp reports whether the page counts help from volunteers instead of nights.
func (s *screen) showsHelp() bool { return s.route.Get("show") == "help" }

// tabs switch between nights and help, and keep the filters.
func (s *screen) tabs() fyne.CanvasObject {
	current := ""
	if s.showsHelp() {
		current = "help"
	}
	return xwidget.NewTabs([]xwidget.Option{{Label: "Nights provided"}, {Value: "help", Label: helpTitle}}, current,
		func(show string) { s.desk.Go(s.route.Set("show", show)) })
}

func (s *screen) countHelp(ctx context.Context, f nights.Filter, by nights.By) (nights.HelpCounts, error) {
	f.By = by
	return nights.CountHelp(ctx, s.data, f)
}

func (s *screen) helpReport(internal bool) report.Help {
	return report.Help{Scope: s.ledger(internal), HelpCounts: s.help}
}

// exportedHelp gives totals unless months were asked for, because nearly every month's figure would be a star.
func exportedHelp(h report.Help, monthly bool) report.Help {
	if monthly || h.Scope.By != nights.ByMonth {
		return h
	}
	h.Scope.By = 0
	if len(h.Rows) > 0 {
		h.Rows = []nights.HelpRow{h.Whole}
	}
	return h
}

// keepMonthColumn gives a table of totals the columns that programs expect of the usual export.
func keepMonthColumn(t *report.Table) {
	t.Columns = slices.Insert(t.Columns, 0, report.Column{Title: "Month"})
	t.Rows[0] = slices.Insert(t.Rows[0], 0, report.Text("Total"))
}

func (s *screen) loadHelp() {
	f, by := s.f, s.by
	count := func(ctx context.Context) (nights.HelpCounts, error) { return s.countHelp(ctx, f, by) }
	ui.Load(s.desk.Work(), &s.latest, count, func(counts nights.HelpCounts, err error) {
		if err != nil {
			s.put(ui.Failure(err, s.load))
			return
		}
		s.help = counts
		s.table.reload()
		s.put(s.helpFigures())
	})
}

func (s *screen) helpFigures() fyne.CanvasObject {
	waiting := xwidget.NewText(xwidget.Muted, s.helpReport(s.exact()).WaitingNote())
	waiting.Hidden = waiting.Content == ""
	if len(s.help.Rows) == 0 {
		title := "No volunteer help has been recorded yet"
		action := xwidget.NewButton(xwidget.Secondary, "View volunteers", func() { s.desk.Go(ui.To(ui.PageWelcome)) })
		if s.filters.any() {
			title, action = "No volunteer help found for these filters", xwidget.NewButton(xwidget.Secondary, "Show all help", s.filters.clear)
		}
		return xwidget.VBox(look.PageGap, waiting, xwidget.NewCard(xwidget.NewEmptyState(look.IconWelcome, title,
			"Volunteer help appears here once it is marked as done, or once a volunteer’s first contact with the person is "+
				"recorded.", action)))
	}
	if !s.exact() {
		return xwidget.VBox(look.PageGap, xwidget.NewInsetText(starsExplained), waiting, s.table.root)
	}
	var tiles []fyne.CanvasObject
	for kind := range nights.HelpKinds {
		f := s.help.Whole.Of[kind]
		tiles = append(tiles, xwidget.NewStatTile(look.Info, kind.Label(), plural.Number(f.Given), "for "+people(f.People), nil))
	}
	return xwidget.VBox(look.PageGap, xwidget.Columns(len(tiles), 160, look.PageGap, tiles...), waiting, s.table.root)
}
