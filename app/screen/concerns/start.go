package concerns

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
)

// showStart shows what everyone sees, whether or not a concern has been written.
func (s *screen) showStart() {
	header := xwidget.NewPageHeader("Speak up", "Talk in confidence about anything that worries you at work")
	body := column()
	s.showView(&view{update: func() {
		var actions []fyne.CanvasObject
		if s.desk.Me().Roles.Has(core.RoleGuardian) {
			actions = append(actions, xwidget.NewIconButton(xwidget.Primary, look.IconLock, "View concerns sent to you", s.showList))
		}
		header.SetActions(actions...)
		body.Objects = []fyne.CanvasObject{withAside(s.guardianCards(), s.adviceCard())}
	}}, header, emergency(), body)
}

func (s *screen) guardianCards() fyne.CanvasObject {
	var local, others []fyne.CanvasObject
	for _, g := range s.guardians {
		switch {
		case !g.Serving:
		case g.Local:
			local = append(local, s.guardianRow(g))
		default:
			others = append(others, s.guardianRow(g))
		}
	}
	actions := xwidget.Flow(look.Space8)
	if local == nil {
		local = append(local, paragraph(speakup.NoGuardian))
		if s.desk.Me().Roles.Has(core.RoleRegistrar) {
			actions.Add(xwidget.NewButton(xwidget.Secondary, "Invite your guardian", func() {
				s.desk.Go(ui.To(ui.PagePeople).Set("add", core.RoleGuardian.String()))
			}))
		}
	}
	if len(speakup.Reading(s.guardians)) > 0 {
		kind := xwidget.Primary
		if s.desk.Me().Roles.Has(core.RoleGuardian) {
			kind = xwidget.Secondary
		}
		actions.Add(xwidget.NewButton(kind, "Write to a guardian", s.showForm))
	}
	actions.Add(xwidget.NewButton(xwidget.Secondary, "Enter your code to read replies", func() { s.showCodeEntry("") }))
	cards := column(xwidget.NewTitledCard("Your Freedom to Speak Up guardian", column(
		paragraph("A guardian will listen to you and support you. You do not need proof or your manager’s permission."), xwidget.Ruled(local...), actions)))
	if s.desk.Me().Roles.Has(core.RoleGuardian) {
		cards.Add(xwidget.NewTitledCard("Your settings as a guardian", s.markBox(s.setMark)))
	}
	if others != nil {
		cards.Add(xwidget.NewTitledCard("Guardians at other organisations", xwidget.Ruled(others...)))
	}
	return cards
}

// markBox lets a guardian choose a mark in the menu. It is off at first, because anyone who sees the screen sees it too.
func (s *screen) markBox(changed func(bool)) *xwidget.CheckBox {
	box := xwidget.NewCheckBox("Show a mark when a concern is waiting", changed)
	box.Checked = s.desk.Setting(ui.SettingConcernMark) != ""
	box.Hint = "The mark appears beside Speak up in the menu, on this computer only. Anyone who sees your screen will see it."
	return box
}

func (s *screen) setMark(on bool) {
	s.desk.SetSetting(ui.SettingConcernMark, map[bool]string{true: "on"}[on])
}

// labelOf names a guardian, with their organisation unless it is the user's.
func labelOf(g members.Guardian) string {
	if g.Local {
		return g.Label()
	}
	return g.Label() + ", " + g.OrgName
}

func (s *screen) guardianRow(g members.Guardian) fyne.CanvasObject {
	row := xwidget.Row(look.Space16, xwidget.Grow(xwidget.VBox(2,
		xwidget.NewText(xwidget.Strong, labelOf(g)), paragraph(g.Contact()), xwidget.NewText(xwidget.Muted, speakup.ReadsSince(g)))))
	if speakup.MayEdit(s.desk.Me(), g) {
		edit := ui.CompactButton(xwidget.Secondary, "Edit details", func() { s.editDetails(g.Person) })
		row.Add(edit)
	}
	return row
}

func (s *screen) adviceCard() fyne.CanvasObject {
	today := core.DateOf(s.desk.Now())
	advice := column(paragraph("Settle does not tell your manager, your recruitment lead or the Home Office that you have spoken up."))
	for _, promise := range s.visa {
		advice.Add(xwidget.NewInsetText(promise.Text))
	}
	advice.Add(paragraph(command.RuleOn("speak_up_rights", today).String()))
	advice.Add(paragraph(command.RuleOn("speak_up_advice", today).String()))
	return column(xwidget.NewTitledCard("Your job and your visa", advice))
}

func (s *screen) editDetails(person core.ID) {
	ui.LoadOrFail(s.desk, new(ui.Latest), func(ctx context.Context) (speakup.Details, error) {
		return speakup.DetailsOf(ctx, s.data, person)
	}, func(d speakup.Details) {
		phone, hours := xwidget.NewTextField(""), xwidget.NewTextField("")
		deputy, reads := xwidget.NewCheckBox("Deputy guardian", nil), xwidget.NewCheckBox("I read concerns on this computer", nil)
		phone.SetText(d.Phone)
		hours.SetText(d.Hours)
		deputy.Checked, reads.Checked = d.Deputy, d.ReadsHere
		fields := []*xwidget.Field{
			xwidget.NewField("Work phone number", "", phone), xwidget.NewField("Best times to phone (optional)", "", hours),
			xwidget.NewField("Role", "", deputy),
		}
		mark := s.markBox(nil)
		hadMark := mark.Checked
		if person == s.desk.Me().Person {
			fields = append(fields, xwidget.NewField("Concerns",
				"Only select this if nobody else uses this computer. Settle does not send notifications, so check for "+
					"concerns every working day.", reads), xwidget.NewField("Menu", "", mark))
		}
		ui.ActForm{
			Title: "Guardian’s details", Body: "All staff can see these details. They also appear in arrival packs.",
			Toast: "The guardian’s details have been saved.", Verb: "Save details", Fields: fields, Command: func() command.Command {
				d.Phone, d.Hours, d.Deputy, d.ReadsHere = phone.Text(), hours.Text(), deputy.Checked, reads.Checked
				return d
			},
			Done: func(command.Receipt) {
				if mark.Checked != hadMark {
					s.setMark(mark.Checked)
					s.Reload(core.Change{})
				}
			},
		}.Show(s.desk)
	})
}
