package home

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func (s *screen) coordinates() bool { return s.desk.Me().Roles.Has(core.RoleCoordinator) }

// schemePage is a coordinator's summary: the figures for every trust, with their own tasks.
func (s *screen) schemePage(d pageData, banners, rest []fyne.CanvasObject) fyne.CanvasObject {
	var urgent, table []fyne.CanvasObject
	rows := s.urgentRows(d)
	if all := s.linkToUrgent(d); len(rows)+len(all) > 0 {
		urgent = append(urgent, ruledCard(slices.Insert(rows, 0, parts.Head("Today", "", all...))))
	}
	scope := assets.ShortOrgName(d.ByTrust[0].Name)
	if len(d.ByTrust) > 1 {
		scope, table = "All "+plural.Of(len(d.ByTrust), "trust"), append(table, s.trustTable(d))
	}
	s.header.SetTitle(greeting(s.desk.Now(), s.desk.Me().Name), s.date()+" · "+scope)
	figures := append([]fyne.CanvasObject{s.schemeTiles(d)}, table...)
	above := min(len(figures), s.figuresAbove(d, len(banners)+len(rows)))
	return xwidget.VBox(cardGap, slices.Concat(banners, []fyne.CanvasObject{s.repay}, figures[:above], urgent, figures[above:], rest)...)
}

// figuresAbove returns what can go above some urgent tasks and leave them on the first screen: nothing (0), the tiles (1)
// or the table too (2).
func (s *screen) figuresAbove(d pageData, tasks int) int {
	const tilesOnOneLine = 1260 // the window's width
	const headingsAndTiles, taskHeight, trustHeight = 300, 78, 37
	window := s.desk.Window().Canvas().Size()
	switch spare := int(window.Height) - headingsAndTiles - tasks*taskHeight; {
	case window.Width < tilesOnOneLine, spare < 0, len(d.conflicts) > 0: // a double booking can fill the screen
		return 0
	case spare < min(len(d.ByTrust), trustsShown+1)*trustHeight:
		return 1
	}
	return 2
}

// cardGap and rowGap leave room for both the table and today's tasks.
const cardGap, rowGap = 12, 6

func ruledCard(rows []fyne.CanvasObject) fyne.CanvasObject {
	ruled := xwidget.VBox(rowGap, xwidget.Ruled(rows...).Objects...)
	return xwidget.NewPlainCard(xwidget.Inset(look.Space8, look.PageGap, look.Space8, look.PageGap, ruled))
}

// otherTasks folds a coordinator's routine work while something is urgent. Warnings stay in view.
func (s *screen) otherTasks(d pageData) []fyne.CanvasObject {
	rows := []fyne.CanvasObject{parts.Head("Your tasks", "")}
	var routine []today.Line
	for _, l := range d.Lines {
		switch {
		case s.isRaised(d, l):
		case l.Routine:
			routine = append(routine, l)
		default:
			rows = append(rows, s.lineRow(d, l))
		}
	}
	if len(routine) < 2 {
		return taskCard("Your tasks", s.kindRows(d))
	}
	d.Lines = routine
	fold := s.folds.New("tasks", "Routine tasks", func() fyne.CanvasObject { return xwidget.Ruled(s.kindRows(d)...) })
	return []fyne.CanvasObject{ruledCard(append(rows, fold))}
}
