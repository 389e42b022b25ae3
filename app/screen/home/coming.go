package home

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/today"
)

// comingRows returns the plans that are not shown under Today.
func (s *screen) comingRows(d pageData) (rows []fyne.CanvasObject) {
	for _, c := range d.Coming {
		if !slices.ContainsFunc(d.First, c.Is) {
			rows = append(rows, s.plan(c))
		}
	}
	if d.ComingLater > 0 {
		rows = append(rows, xwidget.Row(0, xwidget.NewLink("Show "+plural.Of(d.ComingLater, "later arrangement"), func() {
			s.query.Every = true
			s.load()
		})))
	}
	return rows
}

// planOf returns the plan behind a task, if the page has it.
func (d *pageData) planOf(t command.Task) (today.Coming, bool) {
	if i := slices.IndexFunc(d.Coming, func(c today.Coming) bool { return c.Is(t) }); i >= 0 {
		return d.Coming[i], true
	}
	return today.Coming{}, false
}

// plan shows one fact a line, so that a number is quick to find at an airport or the front door.
func (s *screen) plan(c today.Coming) fyne.CanvasObject {
	facts := xwidget.VBox(2)
	if len(c.Changes) > 0 {
		facts.Add(xwidget.Inset(0, 0, look.Space8, 0, xwidget.NewBanner(xwidget.BannerWarning, "", strings.Join(c.Changes, " "))))
	}
	for _, l := range c.Lines {
		label := container.NewGridWrap(fyne.NewSize(132, 22), xwidget.NewLine(xwidget.Muted, l.Label))
		facts.Add(xwidget.TopRow(look.Space8, label, xwidget.Grow(xwidget.NewText(xwidget.Body, l.Value))))
	}
	if len(c.Ways()) > 0 { // they replace the button to its page, where a driver can stop
		facts.Add(s.linkTo("View details or stop helping", taskRoute(c.Task)))
	}
	c.Detail = ""
	return xwidget.VBox(look.Space4, s.task(c.Task), xwidget.Inset(0, 0, 0, look.Space40, facts))
}
