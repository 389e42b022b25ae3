package firstrun

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// another helps a member to ask for the invitation that makes this computer theirs.
func (p *page) another() {
	name, lost := xwidget.NewTextField(""), xwidget.NewCheckBox("It is lost or stolen", nil)
	gone := xwidget.NewCheckBox("My other computer is broken or replaced", nil)
	name.MaxLength = core.MaxName
	field := xwidget.NewField("Your name", "Enter it as it appears in Settle", name)
	copied := xwidget.NewText(xwidget.Strong, "")
	copied.Hidden = true
	copyMessage := func() {
		typed := strings.TrimSpace(name.Text())
		if field.SetError(""); typed == "" {
			field.SetError("Enter your name")
			return
		}
		fyne.CurrentApp().Clipboard().SetContent(anotherMessage(typed, gone.Checked, lost.Checked))
		copied.Hidden = false
		copied.SetContent("The message has been copied. Paste it into an email to your registrar or coordinator.")
		p.column.Refresh()
	}
	p.put(look.ReadableWidth,
		xwidget.NewTitle("Use Settle on this computer too"),
		xwidget.NewText(xwidget.Muted, "You keep your roles, rooms and bookings. You do not need your other computer to join."),
		xwidget.NewTitledCard("1. Ask for an invitation", xwidget.NewForm(copyMessage, xwidget.VBox(look.Space16,
			xwidget.NewText(xwidget.Body, "Ask your Settle registrar (who manages access) or coordinator to add a computer for you. "+
				"Your recruitment lead can tell you who they are. They may phone you to check that it is you."),
			field, xwidget.Flow(look.Space16, gone, lost),
			xwidget.Row(0, xwidget.NewIconButton(xwidget.Secondary, look.IconCopy, "Copy a message to send", copyMessage)), copied))),
		xwidget.NewTitledCard("2. Join with the invitation", xwidget.VBox(look.Space16,
			xwidget.NewText(xwidget.Body, "Guests’ names and messages will appear once a recruitment lead’s computer has connected."),
			xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "I have my invitation", p.join),
				xwidget.NewButton(xwidget.Secondary, "Back", p.start)))))
	p.window.Canvas().Focus(name.FocusTarget())
}

func anotherMessage(name string, gone, lost bool) string {
	message := "Hello,\n\nI already use Settle as " + name + ", and I need it on another computer. " +
		"Please do not add me as a new person.\n\nGo to People, select my name, then select \"Add a computer\". " +
		"Please check that this message is really from me before you send the invitation.\n\n"
	if lost {
		message += "My other computer has been lost or stolen, so please remove it on the same page.\n\n"
	} else if gone {
		message += "My other computer is broken or has been replaced, so please remove it on the same page.\n\n"
	}
	return message + "Thank you\n" + name + "\n"
}
