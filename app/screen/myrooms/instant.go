package myrooms

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/rooms"
)

// instant builds the card of the rules for automatic acceptance.
func (s *roomPage) instant() fyne.CanvasObject {
	words := []fyne.CanvasObject{xwidget.NewText(xwidget.Body, s.d.Instant.Label()+".")}
	verb := "Change rules"
	if !s.d.Instant.On {
		words, verb = append(words, xwidget.NewText(xwidget.Caption, "You can set rules so that Settle accepts suitable "+
			"requests for you, whenever the computer that manages this calendar is connected.")), "Set acceptance rules"
	}
	return xwidget.NewTitledCard("Automatic acceptance", xwidget.VBox(look.Space16, xwidget.VBox(look.Space4, words...),
		xwidget.Flow(0, xwidget.NewButton(xwidget.Secondary, verb, s.askInstant))))
}

// askInstant takes the host's rules.
func (s *roomPage) askInstant() {
	content := xwidget.VBox(look.Space16)
	v := listing.NewInstant(func() { content.Refresh() })
	v.Write(s.d.Instant.RoomRules)
	ui.ActForm{
		Title: "Automatic acceptance", Verb: "Save rules", Cancel: "Cancel", Box: content,
		Fields: v.Fields(), Content: []fyne.CanvasObject{v.Content()},
		Body: "Settle will accept requests that meet your rules straight away, as long as " +
			"the computer that manages this room’s calendar is connected. " +
			"Your address, phone number and instructions for getting in are then shared with the guest’s recruitment " +
			"leads and the coordinators. These rules also apply to requests that you have not answered yet.",
		Run: func(done func(command.Receipt), failed func(error)) {
			if !v.Check() {
				failed(nil)
				return
			}
			rules, toast := v.Read(), "Automatic acceptance is off. You will need to answer each request."
			if rules.On {
				toast = "Your rules have been saved. Requests that meet them will be accepted automatically."
			}
			s.desk.Try(rooms.SetInstantRules{Room: s.d.ID, RoomRules: rules}, toast, done, failed)
		},
	}.Show(s.desk)
}
