package room

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// suspendReasons are those for which a coordinator suspends a room.
var suspendReasons = []core.Reason{
	core.ReasonNotSuitable, core.ReasonHomeRepairs, core.ReasonPrice,
	core.ReasonNotRecognised, core.ReasonAddedByMistake, core.ReasonOther,
}

// coordination builds the card for coordinators; nil for everybody else.
func (s *screen) coordination() fyne.CanvasObject {
	if !s.desk.Me().Roles.Has(core.RoleCoordinator) {
		return nil
	}
	card := xwidget.VBox(look.Space16)
	add := func(words, verb string, do func()) {
		card.Add(xwidget.NewText(xwidget.Muted, words))
		card.Add(xwidget.Flow(0, xwidget.NewButton(xwidget.Secondary, verb, do)))
	}
	switch s.d.StateNow {
	case core.RoomSuspended:
		add("This room is suspended. You can lift the suspension once the problem has been resolved.", "Lift suspension", s.liftSuspension)
	case core.RoomRetired, core.RoomDraft:
	default:
		add("Suspend this room if it should not be offered at the moment. "+
			"If guests are already booked, their leads will be asked to find them another bed.", "Suspend this room", s.openSuspend)
	}
	card.Add(listing.Erasures(s.desk, &s.d, s.load))
	return xwidget.NewTitledCard("For coordinators", card)
}

// openSuspend asks for the reason.
func (s *screen) openSuspend() {
	options := make([]xwidget.Option, len(suspendReasons))
	for i, r := range suspendReasons {
		options[i] = xwidget.Option{Value: r.String(), Label: r.Label()}
	}
	reason := xwidget.NewRadioGroup(options, nil)
	field := xwidget.NewField("Reason for suspending", "The host, the leads at their trust and coordinators can see this reason.", reason)
	advice := xwidget.NewInsetText("If you have a safety concern, cancel and select " +
		"“Stop placements” instead. The host can see if their room is suspended, but is not told if placements are stopped.")
	ui.ActForm{
		Title: "Suspend “" + s.name() + "”?", Verb: "Suspend room", Cancel: "Cancel", Destructive: true,
		Toast: "The room has been suspended.", Content: []fyne.CanvasObject{advice, field},
		Command: func() command.Command {
			why, err := core.ParseReason(reason.Value())
			if err != nil {
				field.SetError("Select a reason.")
			}
			return rooms.SetListingState{Room: s.d.ID, To: core.RoomSuspended, Reason: why}
		},
	}.Show(s.desk)
}

// liftSuspension offers the room again.
func (s *screen) liftSuspension() {
	s.desk.Act(rooms.SetListingState{Room: s.d.ID, To: core.RoomLive}, "The suspension has been lifted. "+
		"The listing is live again.", nil)
}
