package importer

import (
	"context"
	"path/filepath"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/imports/reimport"
)

// loadEarlier finds the imports of this kind that can be undone.
func (s *screen) loadEarlier() {
	read := func(ctx context.Context) ([]intake.Last, error) { return intake.Imports(ctx, s.store) }
	ui.Load(s.desk.Work(), &s.latest, read, func(all []intake.Last, _ error) {
		s.earlier = slices.DeleteFunc(all, func(l intake.Last) bool { return l.What != s.kind.Record })
		if len(s.earlier) > 0 && s.b.table == nil && !s.importing {
			s.choose()
		}
	})
}

func (s *screen) earlierCard() fyne.CanvasObject {
	rows := xwidget.VBox(look.Space8)
	for _, l := range s.earlier {
		withdraw := xwidget.NewButton(xwidget.Quiet, "Withdraw requests", func() { s.withdraw(l) })
		withdraw.Hidden = l.What != intake.Arrivals.Record
		rows.Add(xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Body, importName(l))), withdraw,
			xwidget.NewButton(xwidget.Secondary, "Undo import", func() { s.undo(l) })))
	}
	return xwidget.NewTitledCard("Recent imports on this computer, newest first", rows)
}

// importName tells apart the imports of one file.
func importName(l intake.Last) string {
	name := filepath.Base(l.File) + ", " + plural.Of(l.Rows, "row")
	if l.What == reimport.Tracker {
		name = filepath.Base(l.File) + ", " + plural.Of(l.Rows, "record")
	}
	if !l.At.IsZero() {
		name += ", " + core.DateOf(l.At).Long()
	}
	if len(l.Retry) > 0 {
		name += " (partly undone)"
	}
	return name
}

func (s *screen) withdraw(l intake.Last) {
	s.desk.Ask(ui.Question{
		Title: "Withdraw the requests for this list?", Verb: "Withdraw requests", Keep: "Keep requests", Destructive: true,
		Body: "Settle will stop searching for beds and volunteers for the people added from " + filepath.Base(l.File) +
			". It will withdraw their unanswered requests, except any shared with someone from another list.",
	}, func() {
		var stopped int
		ui.RunLong(s.desk, "Withdrawing the requests", func(ctx context.Context, _ func(int, int)) (err error) {
			stopped, err = l.StopSearches(ctx, s.store)
			return err
		}, func() {
			s.desk.Toast("Settle has stopped "+plural.Count(stopped, "search or request", "searches and requests")+".", nil)
		})
	})
}

func askToUndo(desk ui.Desk, last intake.Last, undo func()) {
	name, kept := filepath.Base(last.File), "Records that someone has used or changed since the import will be kept."
	if last.What == reimport.Tracker {
		name += " (" + plural.Of(last.Rows, "record") + ")"
		kept += " So will any changes that it made to earlier bookings."
	}
	desk.Ask(ui.Question{
		Title: "Undo this import?", Body: "This will undo the import of " + name + " on every computer. " + kept,
		Verb: "Undo import", Keep: "Keep import", Destructive: true,
	}, undo)
}
