package forms

import (
	"cmp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// AskSafetyQuestions opens the three questions for the booking and side that c names. guests are those of a shared room to choose
// from, and may be empty.
func AskSafetyQuestions(desk ui.Desk, src safety.Source, c safety.Answers, guests []xwidget.Option) {
	loadBriefings(desk, src, safety.Report{Booking: c.Booking}, func(b briefings) {
		f := answersForm(&c, b, guests)
		f.Done = func(command.Receipt) {
			if c.Safe == core.WishNo {
				explainUnsafe(desk, src, c, b)
			} else {
				desk.Toast("The answers have been saved.", nil)
			}
		}
		f.Show(desk)
	})
}

func answersForm(c *safety.Answers, b briefings, guests []xwidget.Option) ui.ActForm {
	f := ui.ActForm{Title: "Record the guest’s answers", Verb: "Save answers", Cancel: "Cancel"}
	intro, feelSafe := "Ask the guest in private about "+cmp.Or(b.host.About, "their stay")+". The host never sees the answers.", "Do you feel safe there?"
	unsafe := "“No” opens a safety incident and stops placements with the host."
	if c.From == core.SideHost {
		f.Title, intro = "Record the host’s answers", "Ask the host in private. The guest never sees the answers."
		feelSafe, unsafe = "Do you feel safe with your guest?", "“No” opens a safety incident."
	}
	if b.own() {
		f.Title, intro = "Answer 3 questions", "Your guest never sees your answers."
		unsafe = "“No” is reported to the coordinators as a safety problem."
	}
	yesNo := []xwidget.Option{{Value: "yes", Label: "Yes"}, {Value: "no", Label: "No"}}
	wishes := map[string]core.Wish{"yes": core.WishYes, "no": core.WishNo}
	var ways []xwidget.Option
	for _, g := range []safety.Going{safety.GoingWell, safety.GoingOK, safety.GoingBadly} {
		ways = append(ways, xwidget.Option{Value: string(g), Label: g.Label()})
	}
	safe, going, again := xwidget.NewRadioGroup(yesNo, nil), xwidget.NewRadioGroup(ways, nil), xwidget.NewRadioGroup(yesNo, nil)
	who := xwidget.NewSelect("Select a guest", guests, nil)
	whoField := xwidget.NewField("Which guest is answering?", "", who).WithKey("guest")
	f.Content = []fyne.CanvasObject{paragraph(intro + " Only the coordinators and the leads at the guest’s trust can read them.")}
	chooses := len(guests) > 1 && c.From == core.SideGuest
	if chooses {
		f.Content = append(f.Content, whoField)
	}
	f.Content = append(f.Content, xwidget.NewField(feelSafe, unsafe, safe).WithKey("safe"), xwidget.Columns(2, 200, look.Space16,
		xwidget.NewField("How is it going?", "Optional", going).WithKey("going"),
		xwidget.NewField("Would you do it again?", "Optional", again).WithKey("again")))
	f.Command = func() command.Command {
		c.Safe, c.Going, c.Again = wishes[safe.Value()], safety.Going(going.Value()), wishes[again.Value()]
		if chooses {
			var err error
			if c.Guest, err = core.ParseID(who.Value()); err != nil {
				whoField.SetError("Select the guest who is answering.")
			}
		}
		return *c
	}
	return f
}

// readAndExplainUnsafe says what "I do not feel safe" has set in motion, and what is left for the user to do.
func readAndExplainUnsafe(desk ui.Desk, src safety.Source, c safety.Answers) {
	loadBriefings(desk, src, safety.Report{Booking: c.Booking}, func(b briefings) { explainUnsafe(desk, src, c, b) })
}

func explainUnsafe(desk ui.Desk, src safety.Source, c safety.Answers, b briefings) {
	title, briefing := "A safety incident has been opened", b.guest
	happened := "The guest has not been told, and the booking has not been cancelled."
	next := "Ask the host what they need now. Then phone a coordinator, because their computer may be offline."
	switch {
	case b.own():
		title, happened = "Your answer has been saved", "The coordinators and your guest’s recruitment leads will see "+
			"that you do not feel safe. Your guest has not been told, and the booking has not been cancelled."
		next = "Phone a recruitment lead now, because they may not open Settle today. " +
			"You can add details with “Report a problem”."
	case c.From == core.SideGuest:
		briefing, happened = b.host, "Placements with "+b.host.About+" have been stopped. Settle does not tell the host, "+
			"and the booking has not been cancelled."
		next = "Ask the guest whether they need somewhere else to sleep tonight, and find them another room. " +
			"Before anyone speaks to the host, phone a coordinator who is not involved."
	}
	happened = desk.Sharing().WithDelay(happened)
	content := xwidget.VBox(look.Space16, paragraph(happened), xwidget.NewText(xwidget.Strong, next), xwidget.NewInsetText(briefing.Emergency))
	if briefing.Warning != "" {
		content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", briefing.Warning))
	}
	loadSafety(desk, src, safety.Incidents, func(all []safety.Incident) {
		verbs := []ui.Verb{{Text: "Close", Kind: xwidget.Secondary}}
		goes := func(kind xwidget.ButtonKind, text string, to ui.Route) {
			verbs = append(verbs, ui.Verb{Text: text, Kind: kind, Do: func() bool { desk.Go(to); return true }})
		}
		for _, x := range all { // the latest first
			if x.Booking == c.Booking && x.Open && x.Kind == safety.KindSafety && !x.ReporterOnly {
				goes(xwidget.Secondary, "View incident", ui.ToID(ui.PageIncident, x.ID))
				break
			}
		}
		if c.From == core.SideGuest {
			goes(xwidget.Primary, "Find another room", ui.ToID(ui.PageBooking, c.Booking).Set("do", "rehouse"))
		}
		desk.Dialog(title, content, verbs...)
	})
}
