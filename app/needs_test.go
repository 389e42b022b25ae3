//go:build trials

package app

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/today"
)

func TestTheDemoSaysTheSameOfEachPersonEverywhere(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")
	t.Run("no status is cut", func(t *testing.T) { checkStatusesFit(t, d) })

	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time = d.shell.Me(), d.o.Now
	t.Run("a bed and a pickup have one word and colour", func(t *testing.T) {
		for _, org := range []string{"RA2", "RTK", "RTP"} {
			checkNeeds(t, desk, org)
		}
	})
	t.Run("a flight is listed whole, with or without beds", func(t *testing.T) {
		listed := needsIn(desk, ui.To(ui.PageArrivals).Set("show", "gaps").Set("org", "RTK"))
		for _, name := range []string{"Emily Reyes", "Patience Moyo", "Sindhu Nair"} {
			expect.NotEqual(t, listed[name].bed, xwidget.Cell{}, name)
		}
	})
	t.Run("someone who lands this week without a bed is under Today", func(t *testing.T) {
		agenda, err := d.store.Agenda(t.Context(), today.Query{Summary: true})
		expect.NoError(t, err)
		expect.Equal(t, slices.ContainsFunc(agenda.First, func(task command.Task) bool {
			return task.Kind == command.TaskPlaceArrival && strings.Contains(task.Title, "Rosalie")
		}), true)
	})
	t.Run("Home and Gaps count the same beds", func(t *testing.T) {
		uitest.Wants(t, desk.open(ui.To(ui.PageHome)), "Miriam Lungu needs to move", "Rosalie Tan arrives on Saturday 28 November and has no bed",
			"Nadia Rahman arrives on Saturday 12 December and has no bed", "Elena Petrova arrives on Saturday 12 December and has no bed")
		uitest.Wants(t, desk.open(ui.To(ui.PageArrivals).Set("show", "gaps").Set("org", roster.Supported)), "3 need a bed within 5 weeks")
	})
}

type shownNeeds struct {
	bed, pickup xwidget.Cell
	page        ui.Route
}

// needsIn reads a list of arrivals in which the pickup follows the bed.
func needsIn(desk tour, r ui.Route) map[string]shownNeeds {
	const bedColumn = 2
	grid, all := uitest.All[*xwidget.Grid](desk.open(r))[0], map[string]shownNeeds{}
	for i := range grid.Len() {
		grid.OnActivated(i)
		cells := grid.Cells(i)
		all[cells[0].Text] = shownNeeds{cells[bedColumn], cells[bedColumn+1], desk.Routes[len(desk.Routes)-1]}
	}
	return all
}

func checkNeeds(t *testing.T, desk tour, org string) {
	list := ui.To(ui.PageArrivals).Set("org", org)
	all, compared := needsIn(desk, list.Set("show", "all").Set("past", "yes")), 0
	for name, gaps := range needsIn(desk, list.Set("show", "gaps").Set("days", "366")) {
		compared++
		page := desk.open(gaps.page)
		for _, pair := range [][2]xwidget.Cell{{gaps.bed, all[name].bed}, {gaps.pickup, all[name].pickup}} {
			want, listed := pair[0], pair[1]
			want.Secondary, listed.Secondary = "", ""
			expect.Equal(t, listed, want, name)
			if !agreesWith(page, want) {
				t.Errorf("Gaps says %v of %s, and their page does not", want, name)
			}
		}
	}
	expect.NotEqual(t, compared, 0, org)
}

// agreesWith reports whether a page has a cell's status. A cell with a name has a warning unless its status is settled.
func agreesWith(page fyne.CanvasObject, cell xwidget.Cell) bool {
	hasName := cell.Tag == "" && strings.Contains(uitest.Said(page), strings.TrimPrefix(cell.Text, "With "))
	return slices.ContainsFunc(uitest.All[*xwidget.Tag](page), func(tag *xwidget.Tag) bool {
		status := parts.QuietCell(xwidget.TagCell(tag.Tone, tag.Text))
		return status == cell || hasName && (status.Tag == "") == (cell.Warning == "")
	})
}

func checkStatusesFit(t *testing.T, d *theDesktop) {
	for _, width := range []float32{911, 1024, 1100, 1280, 1366} {
		d.window.Resize(fyne.NewSize(width, 768))
		for _, show := range []string{"gaps", "all"} {
			d.shell.Go(ui.To(ui.PageArrivals).Set("show", show))
			d.until("the list has loaded", func() bool { return !d.work.Busy() })
			d.window.Content().Refresh()
			statuses := 0
			for _, o := range test.LaidOutObjects(uitest.All[*xwidget.Grid](d.window.Content())[0]) {
				if text, ok := o.(*canvas.Text); ok && !text.Hidden && text.TextStyle.Bold && text.TextSize == look.TextCaption &&
					text.Alignment == fyne.TextAlignCenter {
					statuses++
					expect.Equal(t, strings.HasSuffix(text.Text, "…"), false, text.Text, show, width)
				}
			}
			expect.NotEqual(t, statuses, 0, show)
		}
	}
}
