package forms

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// AsPlannedLabel names the action: "They arrived" or "They left".
func AsPlannedLabel(kind asplanned.Kind) string {
	if kind == asplanned.Departure {
		return "They left"
	}
	if kind == asplanned.Check {
		return "Record hosts’ checks"
	}
	return "They arrived"
}

// OpenAsPlanned asks which of the events that are due happened. only is as in [asplanned.Due].
func OpenAsPlanned(desk ui.Desk, data asplanned.Source, kind asplanned.Kind, only ...core.ID) {
	now := core.InstantOf(desk.Now())
	openDueEvents(desk, data, kind, func(ctx context.Context, src asplanned.Source) ([]asplanned.Event, error) {
		return asplanned.Due(ctx, src, kind, only, now)
	})
}

// OpenUncounted asks about the arrivals that a report is missing.
func OpenUncounted(desk ui.Desk, data asplanned.Source, f nights.Filter) {
	now := core.InstantOf(desk.Now())
	openDueEvents(desk, data, asplanned.Arrival, func(ctx context.Context, src asplanned.Source) ([]asplanned.Event, error) {
		return asplanned.Uncounted(ctx, src, f, now)
	})
}

func openDueEvents(desk ui.Desk, data asplanned.Source, kind asplanned.Kind, due func(context.Context, asplanned.Source) ([]asplanned.Event, error)) {
	read := func(ctx context.Context) ([]asplanned.Event, error) { return due(ctx, data) }
	ui.LoadOrFail(desk, new(ui.Latest), read, func(events []asplanned.Event) {
		switch {
		case len(events) == 0 && kind == asplanned.Check:
			desk.Toast("This list is for single guests whose first check is due. View each booking to record other checks.", nil)
		case len(events) == 0:
			desk.Toast(asplanned.NothingDue, nil)
		default:
			(&asPlannedForm{desk: desk, events: events}).show(AsPlannedLabel(kind))
		}
	})
}

type asPlannedForm struct {
	desk    ui.Desk
	events  []asplanned.Event
	boxes   []*xwidget.CheckBox // one for each event
	dismiss func()
}

func (f *asPlannedForm) show(title string) {
	verb, advice := "Record as planned", "Untick anything that did not happen as planned. To record a different date or a no-show, view the booking."
	if f.events[0].Kind == asplanned.Check {
		verb, advice = "Record checks", "Only tick a right to rent check if the host has confirmed it and has kept a dated copy. "+
			"You cannot undo this. For a different date, an agent or more adults, view the booking."
	}
	content := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Body, advice))
	for _, e := range f.events {
		content.Objects = append(content.Objects, f.row(e))
	}
	padded := xwidget.Inset(0, look.Space16, 0, 0, content)
	f.dismiss = ui.ActForm{Title: title, Verb: verb, Content: []fyne.CanvasObject{padded}, Run: f.save}.ShowClosable(f.desk)
}

func (f *asPlannedForm) row(e asplanned.Event) fyne.CanvasObject {
	box := xwidget.NewCheckBox(e.Words, func(ticked bool) {
		for i, other := range f.events { // somebody who did not come was probably not met
			if e.Kind == asplanned.Arrival && other.Kind == asplanned.Pickup && other.Involves(e.People) {
				f.boxes[i].SetChecked(ticked && other.Presumed())
			}
		}
	})
	arrivalInDoubt := slices.ContainsFunc(f.events, func(other asplanned.Event) bool {
		return e.Kind == asplanned.Pickup && other.Kind == asplanned.Arrival && !other.Presumed() && other.Involves(e.People)
	})
	box.Checked, f.boxes = e.Presumed() && !arrivalInDoubt, append(f.boxes, box)
	words := xwidget.VBox(0, box)
	if note := strings.TrimSpace(e.Doubt + " " + e.Note); note != "" {
		words.Add(xwidget.Inset(0, 0, 0, look.Space40, xwidget.NewText(xwidget.Muted, note)))
	}
	if e.Kind == asplanned.Pickup {
		return words
	}
	return xwidget.Row(look.Space8, xwidget.Grow(words), xwidget.NewLink("View booking", func() {
		f.dismiss()
		f.desk.Go(ui.ToID(ui.PageBooking, e.ID))
	}))
}

func (f *asPlannedForm) save(done func(command.Receipt), failed func(error)) {
	var chosen []asplanned.Event
	for i, e := range f.events {
		if f.boxes[i].Checked {
			chosen = append(chosen, e)
		}
	}
	if len(chosen) == 0 {
		failed(core.Errorf(core.Invalid, "Tick what happened, or select “Not now”."))
		return
	}
	record, undo := asplanned.Commands(chosen)
	f.desk.Try(record, "", func(r command.Receipt) {
		done(r)
		var revert func()
		if len(undo.Commands) > 0 {
			revert = func() { f.desk.Act(undo, "The change has been undone.", nil) }
		}
		f.desk.Toast("You have recorded "+asplanned.Count(chosen)+".", revert)
	}, failed)
}
