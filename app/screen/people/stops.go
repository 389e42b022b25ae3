package people

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func stopOn(stops []safety.Stop, subject core.ID) *safety.Stop {
	if i := slices.IndexFunc(stops, func(s safety.Stop) bool { return s.Subject() == subject }); i >= 0 {
		return &stops[i]
	}
	return nil
}

func stoppedBy(s *safety.Stop) string {
	return "Stopped by " + s.ByName + " on " + s.Since.Date().Long() + "."
}

func notTold(name string) string { return "Settle has not told " + name + "." }

// stopsBody lists the stops in force and, for a coordinator, those that have ended.
func (s *screen) stopsBody(text string) fyne.CanvasObject {
	body, got := xwidget.VBox(look.Space16), &s.safety
	if got.attention.Awaited {
		body.Add(xwidget.NewBanner(xwidget.BannerWarning, "This list may be incomplete", safety.StopsAwaited))
	}
	var rows, resumed []fyne.CanvasObject
	for _, stop := range got.stops {
		if matches(text, stop.Name, stop.ByName) {
			rows = append(rows, s.stopRow(&stop))
		}
	}
	switch {
	case len(got.stops) == 0:
		rows = append(rows, xwidget.NewEmptyState(look.IconCheck, "There are no stopped placements to show",
			"If you are worried about a host or volunteer, you can stop placements with them.", nil))
	case len(rows) == 0:
		rows = append(rows, xwidget.NewEmptyState(look.IconFind, "No stopped placements found", "Check the name.", nil))
	}
	body.Add(xwidget.NewCard(xwidget.Ruled(rows...)))
	for _, r := range got.resumptions {
		if matches(text, r.Name, r.ByName) {
			resumed = append(resumed, xwidget.VBox(2, xwidget.NewText(xwidget.Strong, r.Name),
				xwidget.NewText(xwidget.Muted, "Resumed by "+r.ByName+" on "+r.At.Date().Long()+"."), xwidget.NewText(xwidget.Body, r.Note)))
		}
	}
	if len(resumed) > 0 {
		body.Add(xwidget.NewTitledCard("Resumed placements", xwidget.Ruled(resumed...)))
	}
	return body
}

func (s *screen) stopRow(stop *safety.Stop) fyne.CanvasObject {
	subject, detail := stop.Subject(), stoppedBy(stop)
	if !stop.Person.IsZero() {
		detail += " " + notTold(stop.Name)
	}
	words := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, stop.Name), xwidget.NewText(xwidget.Muted, detail))
	var guests []core.ID
	for _, x := range s.safety.displaced {
		for _, guest := range x.Guests {
			if x.Subject == subject && !slices.Contains(guests, guest) {
				guests = append(guests, guest)
			}
		}
	}
	if len(guests) > 0 {
		words.Add(xwidget.NewText(xwidget.Body, plural.Count(len(guests), "guest is", "guests are")+
			" still staying, booked or matched with them."))
	}
	if !stop.MayResume {
		return words
	}
	for _, n := range stop.Neighbours {
		spare := ui.CompactButton(xwidget.Quiet, "Resume this room", func() { askResume(s.desk, s.data, n.Room, n.Name) })
		words.Add(xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Body, n.Why(stop.Name)+" Only resume it if it is another home.")), spare))
	}
	acts := xwidget.VBox(2, ui.CompactButton(xwidget.Secondary, "Resume placements", func() { askResume(s.desk, s.data, subject, stop.Name) }))
	if i := slices.IndexFunc(s.safety.incidents, func(x safety.Incident) bool { return x.Stopped == subject }); i >= 0 {
		to := ui.ToID(ui.PageIncident, s.safety.incidents[i].ID)
		acts.Add(ui.CompactButton(xwidget.Quiet, "View incident", func() { s.desk.Go(to) }))
	}
	return xwidget.Row(look.Space16, xwidget.Grow(words), acts)
}

// askResume asks a coordinator why placements can resume.
func askResume(desk ui.Desk, source safety.Source, subject core.ID, name string) {
	ui.LoadOrFail(desk, new(ui.Latest), func(ctx context.Context) (string, error) {
		return safety.Read(ctx, source, safety.ResumeWarning, subject)
	}, func(warning string) {
		resumeForm(desk, subject, name, warning)
	})
}

func resumeForm(desk ui.Desk, subject core.ID, name, warning string) {
	note := proseField(3)
	ui.ActForm{
		Title: "Resume placements with " + name + "?", Verb: "Resume placements", Cancel: "Cancel", Toast: "Placements with " + name + " have resumed.",
		Body: "Leads at every trust will be able to place people with them again. " +
			"This does not close any incident, or lift a room’s suspension. " + warning,
		Fields: []*xwidget.Field{xwidget.NewField("Why can placements resume?", "Only coordinators can read this note.", note).WithKey("text")},
		Command: func() command.Command {
			return safety.ResumePlacements{Subject: subject, Note: note.Text()}
		},
	}.Show(desk)
}

// proseField keeps text that is too long, so that the writer can shorten it.
func proseField(lines int) *xwidget.TextField {
	box := xwidget.NewTextArea(lines, 10*safety.MaxText)
	box.SoftLimit = safety.MaxText
	return box
}
