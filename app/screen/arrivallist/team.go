package arrivallist

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// leadFilter chooses one lead's arrivals.
type leadFilter struct {
	*xwidget.Select
	latest ui.Latest
}

var anyLead = xwidget.Option{Label: "Any lead"}

func (f *leadFilter) build(choose func(lead string)) fyne.CanvasObject {
	f.Select = xwidget.NewSelect("Another lead", []xwidget.Option{anyLead}, func(o xwidget.Option) { choose(o.Value) })
	f.SetValue("")
	return xwidget.Sized(180, xwidget.Named("Recruitment lead", f.Select))
}

// load fills in the leads, then refreshes the page so that a chosen one is not left under More filters.
func (f *leadFilter) load(desk ui.Desk, data Data, route *ui.Route, page fyne.CanvasObject) {
	if f.Select == nil {
		return
	}
	org := desk.Me().Org
	if seesAllTrusts(desk) {
		org = ""
	}
	read := func(ctx context.Context) (map[core.ID]string, error) { return data.ArrivalLeads(ctx, org) }
	ui.Load(desk.Work(), &f.latest, read, func(leads map[core.ID]string, _ error) { // the grid reports a store that cannot be read
		options := []xwidget.Option{anyLead}
		for id, name := range leads {
			options = append(options, xwidget.Option{Value: id.String(), Label: name})
		}
		slices.SortFunc(options[1:], func(a, b xwidget.Option) int { return cmp.Compare(a.Label+a.Value, b.Label+b.Value) })
		chosen := route.GetID("lead")
		if !chosen.IsZero() && leads[chosen] == "" { // their last arrival has been handed over
			options = append(options, xwidget.Option{Value: chosen.String(), Label: f.Placeholder})
		}
		f.SetOptions(options)
		if !chosen.IsZero() {
			f.SetValue(chosen.String())
			page.Refresh()
		}
	})
}

// words describes the choice for a saved list.
func (f *leadFilter) words() []string {
	if f.Selected <= 0 {
		return nil
	}
	return []string{"Lead: " + f.Options[f.Selected].Label}
}
