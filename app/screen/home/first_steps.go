package home

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

var stepRoutes = map[core.TaskKind]ui.Route{
	today.StepCap:      ui.To(ui.PageCap),
	today.StepInvite:   ui.To(ui.PagePeople).Set("add", core.RoleLead.String()),
	today.StepRooms:    ui.To(ui.PageImport).Set("what", "rooms"),
	today.StepArrivals: ui.To(ui.PageImport).Set("what", "arrivals"),
	today.StepBook:     ui.To(ui.PageCohort),
	today.StepListRoom: ui.To(ui.PageListRoom),
	today.StepClaim:    ui.To(ui.PageMyRooms),
	today.StepOffer:    ui.To(ui.PageOffer),
	today.StepGuardian: ui.To(ui.PageSpeakUp).Set("show", "details"),
	today.StepScheme:   ui.To(ui.PageScheme),
	today.StepStays:    ui.To(ui.PageImport).Set("what", "tracker"),
	today.StepBackup:   ui.Safekeeping(),
	today.StepRecovery: ui.Safekeeping(),
	today.StepFolder:   ui.To(ui.PageSharing),
	today.StepAlwaysOn: ui.AlwaysOnComputer(),
}

// byHand has the form for one record, for the steps that can also import a list.
var byHand = map[core.TaskKind]struct {
	label string
	to    ui.Route
}{
	today.StepRooms:    {"Add a host and room", ui.To(ui.PageListRoom).Set("whose", "new").Set("then", "home")},
	today.StepArrivals: {"Add an arrival", ui.To(ui.PageArrival)},
}

// stepsShown is how many first steps are in view. The rest are behind a link.
const stepsShown = 4

// hideButton hides a first step or a suggestion on this computer.
func (s *screen) hideButton(label string, kind core.TaskKind) fyne.CanvasObject {
	return ui.CompactButton(xwidget.Quiet, label, func() {
		s.desk.SetSetting(today.DismissSetting(kind, core.DateOf(s.desk.Now())), "skipped")
		s.load()
	})
}

// firstSteps gives the next step the green button, if nothing else on the page comes first.
func (s *screen) firstSteps(summary today.Summary, comeFirst bool) (rows []fyne.CanvasObject) {
	for _, t := range summary.FirstSteps {
		setting := today.HideSetting(t.Kind)
		if s.desk.Setting(setting) != "" { // the store may not have saved it yet
			continue
		}
		start := func() {
			switch t.Kind {
			case today.StepFolder:
				forms.AskForFolder(s.desk, s.data, s.load)
				return
			case today.StepCap: // looking is enough
				s.desk.SetSetting(setting, "seen")
			}
			s.desk.Go(stepRoutes[t.Kind])
		}
		kind, row := xwidget.Secondary, xwidget.Row(look.Space8)
		if comeFirst && len(rows) == 0 {
			kind = xwidget.Primary
		}
		if form, ok := byHand[t.Kind]; ok {
			row.Add(ui.CompactButton(kind, form.label, func() { s.desk.Go(form.to) }))
			kind = xwidget.Quiet
		}
		row.Add(ui.CompactButton(kind, today.KindOf(t.Kind).Button, start))
		buttons := []fyne.CanvasObject{row}
		if t.Kind == today.StepRooms {
			row = xwidget.Row(look.Space8, ui.CompactButton(xwidget.Quiet, forms.AppealLabel, func() { forms.OpenAppeal(s.desk, s.data) }))
			buttons = append(buttons, row) // a second row, so that a narrow window can wrap it
		}
		row.Add(s.hideButton("Skip", t.Kind))
		rows = append(rows, taskRow(t, buttons...))
	}
	if len(rows) > stepsShown+1 && !s.allSteps {
		return append(rows[:stepsShown], xwidget.Row(0, xwidget.NewLink("Show later steps, such as working with colleagues", func() {
			s.allSteps = true
			s.load()
		})))
	}
	return rows
}
