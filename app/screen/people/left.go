package people

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

const leftLabel = "This person has left"

// mayRecordLeaving reports whether to offer the action for a member. Nobody removes themselves.
func (s *screen) mayRecordLeaving(r query.MemberRow) bool {
	return s.manages() && s.data != nil && !r.This
}

// left asks who takes over, if there is anything to take over, and then shows what will happen.
func (s *screen) left(r query.MemberRow) {
	ui.LoadOrFail(s.desk, &s.opening, func(ctx context.Context) (leaver.Choices, error) {
		return safety.Read(ctx, s.data, leaver.ChoicesFor, r.Person.ID)
	}, func(c leaver.Choices) {
		switch {
		case c.Obstacle != "":
			s.desk.Dialog("Before "+nameOf(r)+" can leave", xwidget.NewText(xwidget.Body, c.Obstacle), ui.Verb{Text: "Close", Kind: xwidget.Secondary})
		case len(c.Successors) > 0:
			s.askSuccessor(r, c)
		default:
			s.planLeaving(leaver.Leave{Person: r.Person.ID}, func() {}, s.desk.Fail)
		}
	})
}

func (s *screen) askSuccessor(r query.MemberRow, c leaver.Choices) {
	var own, others []xwidget.Option
	for _, m := range s.all.members {
		if !slices.Contains(c.Successors, m.Person.ID) {
			continue
		}
		o := xwidget.Option{Value: m.Person.ID.String(), Label: nameOf(m), Note: s.all.orgs.Name(m.Person.Org)}
		if m.Person.Org == r.Person.Org {
			own = append(own, o)
		} else {
			others = append(others, o)
		}
	}
	question := "Who will take over their work?"
	if !c.NeedsSuccessor {
		question = "Who will take over their work? (optional)"
	}
	who, phone := xwidget.NewSelect("Select a colleague", append(own, others...), nil), textField("", 40)
	ui.ActForm{
		Title: nameOf(r) + " has left", Verb: "Continue", Cancel: "Cancel", Body: "You will see what will happen before anything changes.",
		Fields: []*xwidget.Field{
			xwidget.NewField(question, "The list only shows colleagues who have the roles needed to take over.", who).WithKey("successor"),
			xwidget.NewField("That colleague’s work phone number (optional)", "All members can see this number, and it goes in "+
				"emails to hosts and volunteers. If you leave it empty, packs use the number in their contact details.", phone).WithKey("phone"),
		},
		Run: func(done func(command.Receipt), failed func(error)) {
			successor, _ := core.ParseID(who.Value()) // zero if nobody is selected
			leave := leaver.Leave{Person: r.Person.ID, Successor: successor, Phone: strings.TrimSpace(phone.Text())}
			s.planLeaving(leave, func() { done(command.Receipt{}) }, failed)
		},
	}.Show(s.desk)
}

// planLeaving calls planned just before it shows the plan.
func (s *screen) planLeaving(c leaver.Leave, planned func(), failed func(error)) {
	ui.Load(s.desk.Work(), &s.opening, func(ctx context.Context) (leaver.Plan, error) {
		return safety.Read(ctx, s.data, leaver.PlanOf, c)
	}, func(p leaver.Plan, err error) {
		if err != nil {
			failed(err)
			return
		}
		planned()
		s.confirmLeaving(c, p)
	})
}

func (s *screen) confirmLeaving(c leaver.Leave, p leaver.Plan) {
	if len(p.Steps) == 0 {
		s.desk.Dialog(p.Name+" has already left", xwidget.NewText(xwidget.Body, "They have no roles, computers or invitations. "+
			"If they come back, change their roles and add a computer for them."), ui.Verb{Text: "Close", Kind: xwidget.Secondary})
		return
	}
	if advice := s.desk.Sharing().Route.BeforeLeaving(); advice != "" {
		p.Warnings = append(p.Warnings, advice)
	}
	if s.usesFolder() {
		p.Warnings = append(p.Warnings, computer.RemoveFolderAccess)
	}
	ui.ActForm{
		Title: "Record that " + p.Name + " has left?", Verb: "Remove their access", Cancel: "Cancel", Destructive: true,
		Toast:   "Their access has been removed. Other computers will block them as soon as they receive this change.",
		Content: []fyne.CanvasObject{xwidget.VBox(look.Space8, append(points(look.IconCheck, p.Steps), points(look.IconWarning, p.Warnings)...)...)},
		Command: func() command.Command { return c },
	}.Show(s.desk)
}

func points(icon look.Icon, sentences []string) (rows []fyne.CanvasObject) {
	for _, sentence := range sentences {
		rows = append(rows, parts.Point(icon, sentence))
	}
	return rows
}

// leavingAdvice is for the removal of someone's last computer. It is nil for any other.
func (s *screen) leavingAdvice(r query.MemberRow, closing func()) fyne.CanvasObject {
	active := slices.DeleteFunc(slices.Clone(r.Devices), func(d core.Device) bool { return d.Revoked })
	if !s.mayRecordLeaving(r) || len(active) > 1 {
		return nil
	}
	return xwidget.VBox(look.Space8, xwidget.NewInsetText("This is "+nameOf(r)+"’s only computer. Removing it does not hand over "+
		"their work or tell their colleagues. If they have left, select “"+leftLabel+"” instead."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, leftLabel, func() {
			closing()
			s.left(r)
		})))
}
