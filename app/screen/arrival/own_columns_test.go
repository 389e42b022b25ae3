package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/guests"
)

func TestOwnColumnsAreAddedAndEditedOnTheGuestsPage(t *testing.T) {
	g := newGuest(t)
	enter := func(button, verb string, texts ...string) *uitest.Desk {
		desk := g.open()
		uitest.Press(t, desk, button)
		for i, text := range texts {
			uitest.All[*xwidget.TextField](desk.LastDialog().Content)[i].SetText(text)
		}
		uitest.Answer(t, desk, verb)
		return desk
	}
	uitest.Lacks(t, g.open().Page(), "Your columns")
	enter("Add your own column", "Add column", "Ward", "Elm")
	uitest.Wants(t, g.open().Page(), "Your columns", "Ward", "Elm")
	uitest.Wants(t, enter("Add column", "Add column", "ward", "Oak").LastDialog().Content, "already has this column")
	uitest.Wants(t, enter("Add column", "Add column", "Visa", "March").LastDialog().Content, "Settle never keeps")

	enter("Change", "Save", "Oak")
	expect.Equal(t, g.saved().Own, guests.OwnColumns{{Heading: "Ward", Text: "Oak"}})
	enter("Change", "Save", "")
	expect.Len(t, g.saved().Own, 0)
}
