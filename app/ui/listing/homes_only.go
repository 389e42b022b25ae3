package listing

import (
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/rentcap"
)

// NotCapped explains why a room has no rent cap.
const NotCapped = "Not capped. Your scheme only caps rooms in people’s homes."

// NotCappedNote replaces the [PriceNote] of a room that is not capped.
func NotCappedNote() (string, look.Tone) { return "Not capped", look.Warning }

// HomesOnlyButton lets a coordinator allow a university or trust room that the cap has just refused.
func HomesOnlyButton(desk ui.Desk, done func()) *xwidget.Button {
	const action = "Cap homes only"
	return xwidget.NewButton(xwidget.Secondary, action, func() {
		desk.Ask(ui.Question{Title: "Cap only the rooms in people’s homes?", Body: rentcap.HomesOnlyNote, Verb: action}, func() {
			desk.Act(rentcap.CapHomesOnly{}, "University and trust rooms are no longer capped.", func(command.Receipt) { done() })
		})
	})
}
