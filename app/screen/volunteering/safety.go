package volunteering

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func readWithSafety(ctx context.Context, data Data, me command.Me, r ui.Route) (d pageData, err error) {
	if d, err = readPage(ctx, data, me, r); err != nil {
		return d, err
	}
	if d.incidents, err = safety.ReadAll(ctx, data, safety.Incidents); err != nil {
		return d, err
	}
	if d.warnings, err = safety.ReadAll(ctx, data, d.readWarnings); err != nil {
		return d, err
	}
	d.approval, err = safety.ReadAll(ctx, data, safety.OwnHelpApproval)
	return d, err
}

func (d *pageData) readWarnings(v command.View) (_ map[core.ID]caution.Warnings, err error) {
	all := map[core.ID]caution.Warnings{}
	shown := d.pairings
	if d.focus != nil {
		shown = append(slices.Clip(shown), *d.focus)
	}
	for _, p := range shown {
		if all[p.VolunteerID], err = caution.About(v, caution.OfMember(p.VolunteerID)); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// incidentRows leaves out those that are warnings.
func (s *screen) incidentRows(g group) (rows []fyne.CanvasObject) {
	for _, x := range s.got.incidents {
		if g.has(x.Pairing) && (!x.Open || x.ReporterOnly) {
			rows = append(rows, forms.IncidentRow(s.desk, x))
		}
	}
	return rows
}

func (s *screen) reportButton(g group) (row buttonRow) {
	if isOwn(s.desk.Me(), g[0]) || isLead(s.desk.Me()) {
		row.add(xwidget.Quiet, "Report a problem", func() { s.report(g) })
	}
	return row
}

// report first asks who is involved, if several people share a car or an outing.
func (s *screen) report(g group) {
	open := func(p volunteers.PairingRow) {
		forms.ReportProblem(s.desk, s.data, safety.Report{Pairing: p.Pairing}, nil)
	}
	if len(g) == 1 {
		open(g[0])
		return
	}
	var names []string
	for _, p := range g {
		names = append(names, p.Guest)
	}
	who := radioButtons(names...)
	var dismiss func()
	dismiss = s.desk.Dialog("Who is involved?", xwidget.NewField("Person", "", who),
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Continue", Kind: xwidget.Primary, Do: func() bool {
			dismiss()
			open(g[who.Selected])
			return false
		}})
}
