package forms

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// StopPlacements opens the dialog that stops placements with a member or a room. name is the member's, the room's private host's
// or else the room's. done may be nil.
func StopPlacements(desk ui.Desk, subject core.ID, name string, done func()) {
	why := safetyTextArea(3)
	f := ui.ActForm{
		Title: "Stop placements with " + name + "?", Verb: "Stop placements", Cancel: "Cancel", Destructive: true,
		Toast: "Placements with " + name + " have been stopped.",
		Command: func() command.Command {
			return safety.StopPlacements{Subject: subject, Why: strings.TrimSpace(why.Text())}
		},
		Done: func(command.Receipt) {
			if done != nil {
				done()
			}
		},
	}
	if sharing := desk.Sharing(); sharing.Reached != "" || sharing.Route != "" && sharing.Linked == 0 {
		f.Toast += " Go to Home to see which leads to phone, as they may not have received this."
	}
	f.Content = []fyne.CanvasObject{
		paragraph("No lead at any trust will be able to place anyone with them. For a host or volunteer, this covers " +
			"all their rooms and offers. Only a coordinator can resume placements."),
		xwidget.NewInsetText("Nothing is cancelled, and Settle does not tell the host or volunteer. " +
			"If a guest is staying, booked or matched with them, the guest’s lead gets an urgent task."),
		xwidget.NewField("Reason (optional)", "A reason opens a safety incident. "+
			"Only the coordinators and the leads at your trust can read it.", why).WithKey("text"),
	}
	f.Show(desk)
}
