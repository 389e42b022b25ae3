package forms

import (
	"reflect"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/safety"
)

// briefings are those of a report about the host or volunteer, and of the same report about the guest.
type briefings struct{ host, guest safety.Briefing }

// own reports whether the user is the host or volunteer, whose reports are always about the guest.
func (b briefings) own() bool { return reflect.DeepEqual(b.host, b.guest) }

// handlesIncidents reports whether the user deals with incidents. Everyone else sends a report to those who do.
func handlesIncidents(desk ui.Desk) bool {
	return desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// ReportProblemButton is the safety action at the top of a page. It is the same for every role, so the last argument is ignored.
func ReportProblemButton(desk ui.Desk, src safety.Source, c safety.Report, _ bool) fyne.CanvasObject {
	return xwidget.NewIconButton(xwidget.Secondary, look.IconWarning, "Report a problem", func() { ReportProblem(desk, src, c, nil) })
}

func loadBriefings(desk ui.Desk, src safety.Source, c safety.Report, open func(briefings)) {
	loadSafety(desk, src, func(v command.View) (b briefings, err error) {
		c.AboutGuest = false
		if b.host, err = safety.BriefingFor(v, c); err != nil {
			return b, err
		}
		c.AboutGuest = true
		if b.guest, err = safety.BriefingFor(v, c); err != nil || v.Actor().Roles.Has(members.LeadRoles) {
			return b, err
		}
		// No lead is named, because the report may be about them.
		urgent, err := notice.OutOfHoursText(v, v.Actor().Org)
		if urgent != "" {
			b.host.Emergency += " " + coming.OutOfHoursLabel + notice.CleanText(urgent)
		}
		return b, err
	}, open)
}

// ReportProblem opens the form that reports a problem with the booking, match or person that c names. done gets the new
// incident, and may be nil.
func ReportProblem(desk ui.Desk, src safety.Source, c safety.Report, done func(incident core.ID)) {
	loadBriefings(desk, src, c, func(b briefings) {
		f := reportForm(c, b, handlesIncidents(desk))
		f.Done = func(r command.Receipt) {
			if done != nil && len(r.Began) > 0 {
				done(r.Began[0])
			}
		}
		f.Show(desk)
	})
}

func reportForm(c safety.Report, b briefings, isStaff bool) ui.ActForm {
	var kinds []xwidget.Option
	for _, k := range safety.Kinds() {
		kinds = append(kinds, xwidget.Option{Value: string(k), Label: k.Label()})
	}
	kind, text := xwidget.NewSelect("Select a type", kinds, nil), safetyTextArea(4)
	kind.SetValue(string(c.Kind))
	text.SetText(c.Text)
	f := ui.ActForm{Title: "Report a problem", Verb: "Save incident", Cancel: "Cancel", Toast: "The incident has been saved."}
	kindField, textField := xwidget.NewField("Type of problem", "", kind).WithKey("kind"), xwidget.NewField("What happened?", "", text).WithKey("text")

	readers, warning := xwidget.NewText(xwidget.Muted, ""), xwidget.NewBanner(xwidget.BannerWarning, "", "")
	brief := func() {
		chosen := b.host
		if c.AboutGuest {
			chosen = b.guest
		}
		readers.Hidden, warning.Hidden, kindField.Hint = chosen.Readers == "", chosen.Warning == "", chosen.Stops
		readers.SetContent(chosen.Readers)
		warning.Set(xwidget.BannerWarning, "", chosen.Warning)
		kindField.Refresh()
	}
	brief()
	content := xwidget.VBox(look.Space8, xwidget.NewInsetText(b.host.Emergency), readers, warning)
	f.Content = []fyne.CanvasObject{content}
	atRisk := xwidget.NewRadioGroup([]xwidget.Option{{Value: "yes", Label: "Yes"}, {Value: "no", Label: "No, or I am not sure"}}, nil)
	atRiskField := xwidget.NewField("Is "+b.host.About+" the person at risk?",
		"Unless you select Yes, Settle warns leads before they place this guest.", atRisk)
	aboutStranger := false
	f.Command = func() command.Command {
		if aboutStranger {
			return safety.Report{Person: b.guest.Guest, AtRisk: true, Kind: safety.Kind(kind.Value()), Text: text.Text()}
		}
		if b.host.AsksAtRisk && atRisk.Value() == "" {
			atRiskField.SetError("Select whether they are the person at risk.")
		}
		c.Kind, c.Text, c.AtRisk = safety.Kind(kind.Value()), text.Text(), atRisk.Value() == "yes"
		return c
	}
	if !isStaff || c.Person.IsZero() && b.own() {
		f.Verb = "Send report"
		f.Toast = "Your report has been saved. If it is urgent, phone a recruitment lead as well."
	}
	if b.host.Unread && b.guest.Unread {
		f.Verb = "Save report"
		f.Toast = "Your report has been saved, but nobody can read it yet. Phone your trust’s safeguarding team."
	}
	if !c.Person.IsZero() {
		f.Title += " involving " + b.host.About
	} else if !b.own() {
		f.Content = append(f.Content, aboutField(c, b, func(about string) {
			c.AboutGuest, aboutStranger = about != core.SideHost.String(), about == someoneElse
			brief()
			content.Refresh()
		}))
	}
	if b.host.AsksAtRisk {
		f.Content = append(f.Content, atRiskField)
	}
	f.Content = append(f.Content, kindField, textField)
	return f
}

// someoneElse files the report on the guest's own record, because she may be at risk somewhere other than this home.
const someoneElse = "other"

func aboutField(c safety.Report, b briefings, changed func(about string)) *xwidget.Field {
	host, guest := core.SideHost.String(), core.SideGuest.String()
	role := "The host or room: "
	if !c.Pairing.IsZero() {
		role = "The volunteer: "
	}
	options := []xwidget.Option{{Value: host, Label: role + b.host.About}, {Value: guest, Label: "The guest: " + b.guest.About}}
	if !b.guest.Guest.IsZero() {
		options = append(options, xwidget.Option{Value: someoneElse, Label: "Someone else, and the guest is at risk"})
	}
	about := xwidget.NewRadioGroup(options, func(o xwidget.Option) { changed(o.Value) })
	if about.SetValue(host); c.AboutGuest {
		about.SetValue(guest)
	}
	return xwidget.NewField("Who is it about?", "", about)
}
