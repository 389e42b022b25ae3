package people

import (
	"cmp"
	"context"
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/safety"
)

// memberStanding is what a lead may know about one member's checks and placements.
type memberStanding struct {
	approval safety.Approval // zero if they need none
	homes    []safety.Home
	stop     *safety.Stop
	warnings caution.Warnings
}

// withStanding loads a member's standing and passes it to show.
func (s *screen) withStanding(person core.ID, show func(memberStanding)) {
	ui.LoadOrFail(s.desk, &s.opening, func(ctx context.Context) (memberStanding, error) {
		return safety.ReadAll(ctx, s.data, func(v command.View) (memberStanding, error) {
			approval, approvalErr := safety.ApprovalOf(v, person)
			homes, homesErr := safety.HomesOf(v, person)
			stops, stopsErr := safety.Stops(v)
			warned, warnedErr := caution.About(v, caution.InList(person))
			return memberStanding{approval, homes, stopOn(stops, person), warned}, errors.Join(approvalErr, homesErr, stopsErr, warnedErr)
		})
	}, show)
}

// openChecks shows one row of the Approvals tab in a sheet.
func (s *screen) openChecks(a safety.Approval) {
	ui.LoadOrFail(s.desk, &s.opening, func(ctx context.Context) (offered, error) { return s.readOffered(ctx, a.Person, a.Org) },
		func(o offered) {
			s.showChecks(a, o)
		})
}

func (s *screen) showChecks(a safety.Approval, o offered) {
	s.withStanding(a.Person, func(p memberStanding) {
		d, name := &drawer{}, cmp.Or(a.Name, "Someone")
		parts := xwidget.VBox(look.Space24, labelled("Organisation", s.all.orgs.Name(a.Org)))
		parts.Objects = append(parts.Objects, s.offeredParts(a.Person, o, d.then)...)
		parts.Objects = append(parts.Objects, s.standingParts(a.Person, name, p, d)...)
		d.close = s.desk.Sheet(name, parts)
	})
}

// standingParts returns the parts of a person's sheet that are about safety.
func (s *screen) standingParts(person core.ID, name string, p memberStanding, d *drawer) (parts []fyne.CanvasObject) {
	if p.stop != nil {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerError, "Placements are stopped", stoppedBy(p.stop)+" "+notTold(name)))
	}
	for _, w := range p.warnings.Open {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerWarning, w.Title, w.Detail))
	}
	if !p.approval.Person.IsZero() {
		parts = append(parts, s.checksPart(p, d))
	}
	if person == s.desk.Me().Person {
		return parts
	}
	acts := xwidget.Flow(look.Space8)
	d.add(acts, xwidget.Secondary, "Report a problem", func() { s.report(safety.Report{Person: person}) })
	switch {
	case p.stop == nil:
		d.add(acts, xwidget.Secondary, "Stop placements", func() { forms.StopPlacements(s.desk, person, name, nil) })
	case p.stop.MayResume:
		d.add(acts, xwidget.Secondary, "Resume placements", func() { askResume(s.desk, s.data, person, name) })
	}
	if d.hasMore {
		return parts
	}
	return append(parts, xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Caption, "If there is a problem"), acts))
}

func (s *screen) checksPart(p memberStanding, d *drawer) fyne.CanvasObject {
	a := p.approval
	part := xwidget.VBox(look.Space8, labelled("Approval ("+approvedAs(a)+")", a.Progress()))
	for _, c := range a.Made {
		label := c.Check.Label()
		if c.Outcode != "" {
			label += " (" + c.Outcode + ")"
		}
		part.Add(xwidget.Row(look.Space8, xwidget.NewGlyph(look.IconCheck, look.Success.Figure(), 20),
			xwidget.Grow(xwidget.VBox(0, xwidget.NewText(xwidget.Body, label), xwidget.NewText(xwidget.Caption, c.On.Long())))))
	}
	if !a.MayRecord {
		part.Add(xwidget.NewText(xwidget.Muted, s.whoRecords(a)))
		return part
	}
	acts := xwidget.Flow(look.Space8)
	d.add(acts, xwidget.Primary, "Record checks", func() { s.askChecks([]safety.Approval{a}, p.homes, nil) })
	if len(a.Made) > 0 {
		d.addRare(acts, xwidget.Secondary, "Correct a mistake", func() { s.removeChecks(p) })
	}
	label, email := "Thank them for offering", forms.ThanksEmail{To: a.Person, Draft: thanks.Offered}
	if a.State == safety.Approved {
		label, email.Draft = "Email their approval", thanks.Approved
	}
	if a.State != safety.Expired {
		d.addRare(acts, xwidget.Secondary, label, func() { forms.DraftThanks(s.desk, s.data, email) })
	}
	part.Add(acts)
	return part
}

func labelled(label, text string) fyne.CanvasObject {
	return xwidget.VBox(2, xwidget.NewText(xwidget.Caption, label), xwidget.NewText(xwidget.Body, text))
}
