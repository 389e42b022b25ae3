package app

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/travel"
)

// tour opens pages of the demo on a desk that loads them at once.
type tour struct {
	*uitest.Desk
	screens map[ui.Page]ui.Maker
}

func (d tour) open(r ui.Route) fyne.CanvasObject {
	d.Put(d.screens[r.Page](d.Desk, r))
	return d.Page()
}

func firstNumber(words string) int {
	first, _, _ := strings.Cut(words, " ")
	if n, err := strconv.Atoi(first); err == nil {
		return n
	}
	return -1
}

// whoIsReady reads the list of all arrivals, and checks that Gaps and each person's page agree.
func whoIsReady(t *testing.T, desk tour) map[string]bool {
	isReady := map[string]bool{}
	for _, show := range []string{"all", "gaps"} {
		grid := uitest.All[*xwidget.Grid](desk.open(ui.To(ui.PageArrivals).Set("show", show)))[0]
		routes := map[string]ui.Route{}
		for i := range grid.Len() {
			cells := grid.Cells(i)
			name, ready := cells[0].Text, slices.ContainsFunc(cells, func(c xwidget.Cell) bool { return c.Text == travel.Ready })
			if show == "all" {
				isReady[name] = ready
			}
			expect.Equal(t, ready, isReady[name], name)
			grid.OnActivated(i)
			routes[name] = desk.Routes[len(desk.Routes)-1]
		}
		for name, route := range routes {
			if show == "gaps" {
				expect.Equal(t, strings.Contains(uitest.Said(desk.open(route)), travel.Ready), isReady[name], name)
			}
		}
	}
	return isReady
}
