package firstrun

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

const newInvitationLabel = "Use a new invitation"

// joinAgain explains which invitation to ask for when the data file is lost. Nothing is moved until it is used.
func (p *page) joinAgain() {
	next := xwidget.NewButton(xwidget.Primary, "I have my invitation", p.join)
	p.put(look.ReadableWidth,
		xwidget.NewTitle("Join again with a new invitation"),
		xwidget.NewText(xwidget.Body, "Ask your Settle registrar (who manages access) or coordinator to select your name in People, "+
			"then “Add a computer”. They must not add you as a new person."),
		xwidget.NewText(xwidget.Body, "The work that you have shared will come back from other computers. "+
			"You will need to enter any other work again. "+
			"Settle keeps a damaged data file for 30 days, or until anyone’s details are erased."),
		xwidget.NewText(xwidget.Muted, "If nobody else can invite you, ask your IT team to run settlectl recover on a colleague’s "+
			"computer. They will need the recovery file."),
		xwidget.Row(look.Space16, next, xwidget.NewButton(xwidget.Secondary, "Back", p.start)))
	p.window.Canvas().Focus(next)
}

// withStartAgain adds the way out for someone who is locked out to their other buttons.
func (p *page) withStartAgain(lockedOut bool, buttons ...fyne.CanvasObject) []fyne.CanvasObject {
	if !lockedOut {
		return buttons
	}
	return append(buttons, xwidget.NewButton(xwidget.Secondary, newInvitationLabel, p.startAgain))
}

func (p *page) startAgain() {
	move := func() {
		p.run("Moving your locked data", func(folder string) {
			p.end("Continue", p.backend.Open, xwidget.NewTitle("You can now use a new invitation"),
				xwidget.NewText(xwidget.Body, "Your locked data is in "+folder+". Erasing personal details does not affect "+
					"that folder, so delete it when you no longer need it."))
		}, func(context.Context, func(int, int)) (string, error) { return p.backend.SetAside() })
	}
	back := xwidget.NewButton(xwidget.Secondary, "Back", p.start)
	p.put(look.ReadableWidth,
		xwidget.NewTitle("Start again with a new invitation?"),
		xwidget.NewText(xwidget.Body, "First ask your Settle registrar (who manages access) to remove this computer and invite you again. "+
			"The work that you have shared will come back from other computers. You will need to enter any other work again."),
		xwidget.NewText(xwidget.Body, "Settle will move your locked data to another folder. Nothing will be deleted."),
		xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Start again", move), back))
	p.window.Canvas().Focus(back)
}
