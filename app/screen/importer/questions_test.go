package importer_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestThePreviewAsksBeforeItGuesses(t *testing.T) {
	desk, scheme, screen := put(t, "rooms")
	paste := func(rent, question, answer string) {
		screen.(ui.Paster).Pasted("Title\tPostcode\tWeekly rent\nAttic\tGU1 1XX\t" + rent + "\n")
		if question != "" {
			uitest.Lacks(t, desk.Page(), "Import 1 room")
			fieldLabelled(t, desk, question).Control.(*xwidget.RadioGroup).OnChanged(xwidget.Option{Value: answer})
		}
		uitest.Press(t, desk, "Import 1 room")
	}
	paste("90", "What type of rooms are these?", "trust")
	paste("95", "", "")
	paste("90", "Go back to the earlier rent for “Attic” (line 2)?", "yes")
	listed := listedRooms(t, scheme)
	expect.Len(t, listed, 1)
	expect.Equal(t, []any{listed[0].Supply, listed[0].Week}, []any{core.SupplyTrust, core.Pence(9000)})
}

func TestThePreviewAsksWhetherARowCorrectsARoom(t *testing.T) {
	desk, scheme, screen := put(t, "rooms")
	paste := func(street string) {
		screen.(ui.Paster).Pasted(fmt.Sprintf("Host\tEmail\tTitle\tPostcode\tWeekly rent\nLou Marsh\tlou@example.org\t%s room\tGU1 1XX\t90\n", street))
	}
	paste("Gardn")
	uitest.Press(t, desk, "Import 1 room")
	paste("Garden")
	uitest.Lacks(t, desk.Page(), "Import 1 room")
	question := fieldLabelled(t, desk, "Is “Garden room” (line 2) the same room as “Gardn room”?").Control.(*xwidget.RadioGroup)
	question.OnChanged(xwidget.Option{Value: "yes"})
	uitest.Press(t, desk, "Import 1 room")
	listed := listedRooms(t, scheme)
	expect.Len(t, listed, 1)
	expect.Equal(t, listed[0].Title, "Garden room")
}

func TestThePreviewAsksWhoIsAlreadyInTheUK(t *testing.T) {
	desk, _, screen := put(t, "arrivals")
	screen.(ui.Paster).Pasted("Name\tLanding date\tFirst working day\tAccount No\nAda Obi\t16 March\t23 March\t21213029\n" +
		"Bea Second\t\t23 March\t\nCy Third\t\t23 March\t\n")
	answer := func(question, value string) {
		fieldLabelled(t, desk, question).Control.(*xwidget.RadioGroup).OnChanged(xwidget.Option{Value: value})
	}
	uitest.Wants(t, desk.Page(), "1 new, 2 rejected", "Settle never keeps bank details.")
	uitest.Lacks(t, desk.Page(), "21213029")
	answer("Are the 2 people with no landing date already in the UK?", "yes")
	uitest.Wants(t, desk.Page(), "3 new")
	answer("Is Cy Third (line 4) already in the UK?", "no")
	uitest.Press(t, desk, "Import 2 people")
}
