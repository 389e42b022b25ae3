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

// trackerOn has a guest who has been with a host since 70 days ago, and one in a hotel.
func trackerOn(today core.Date) string {
	return fmt.Sprintf(`Name,Ward,Landed,Staying with,Address,Until,Rent pw,Passport no,Notes
Ada Obi,Elm,%s,Nora Field,5 Larch Road GU2 7XX,%s,98,P1234567,
Bea Ray,Oak,%s,Station Hotel,,%[2]s,,,£79 a night
`, (today - 70).String(), (today + 20).String(), (today - 2).String())
}

func answer(t *testing.T, desk *uitest.Desk, question, value string) {
	t.Helper()
	fieldLabelled(t, desk, question).Control.(*xwidget.RadioGroup).OnChanged(xwidget.Option{Value: value})
}

func answerAboutTracker(t *testing.T, desk *uitest.Desk) {
	t.Helper()
	answer(t, desk, "Has your trust checked these hosts?", "yes")
	answer(t, desk, "Who usually pays for a guest’s room?", "trust")
	answer(t, desk, "What is the last month that hosts were paid for in full?", "none")
}

func TestATrackerIsCheckedImportedAndUndone(t *testing.T) {
	desk, scheme, s := put(t, "tracker")
	s.(ui.Paster).Pasted(trackerOn(scheme.Today()))
	uitest.Wants(t, desk.Page(), "Is this right?", "Nothing has been saved yet", "Kept as your own columns: Ward",
		"never keeps these details: Passport no")
	expect.Contains(t, uitest.Painted(desk.Page()), "Station Hotel")
	expect.NotEqual(t, s.(ui.Leaver).Leave(), "")

	uitest.Press(t, desk, "Import tracker")
	expect.Contains(t, desk.Toasts[0], "Answer this question first")
	expect.Len(t, expected(t, scheme), 0)

	answerAboutTracker(t, desk)
	expect.Contains(t, uitest.Painted(desk.Page()), "£980.00", "70 nights")
	uitest.Picture(t, desk, "import-tracker")
	uitest.Press(t, desk, "Import tracker")
	expect.Len(t, expected(t, scheme), 2)
	expect.Equal(t, desk.Routes[0].Page, ui.PageArrivals)
	expect.Equal(t, s.(ui.Leaver).Leave(), "")

	desk.SayYes = true
	desk.Undos[len(desk.Undos)-1]()
	expect.Len(t, expected(t, scheme), 0)
	uitest.Wants(t, desk.Page(), "Choose your tracker")
}

func TestATrackersRefusedRowStaysOnThePage(t *testing.T) {
	desk, scheme, s := put(t, "tracker")
	s.(ui.Paster).Pasted(trackerOn(scheme.Today()) + "Dee Fox,Oak,soon,,,,,,\n")
	uitest.Wants(t, desk.Page(), "Will not be imported", "Line 4 (Dee Fox)")
	answerAboutTracker(t, desk)
	uitest.Press(t, desk, "Import tracker")

	expect.Len(t, expected(t, scheme), 2)
	expect.Len(t, desk.Routes, 0)
	uitest.Wants(t, desk.Page(), "Not imported", "Line 4 (Dee Fox)", "Undo import")
}

func TestAListOfArrivalsWithPlacesIsReadAsATracker(t *testing.T) {
	desk, scheme, s := put(t, "arrivals")
	s.(ui.Paster).Pasted(trackerOn(scheme.Today()))
	expect.Len(t, desk.Routes, 1)
	expect.Equal(t, desk.Routes[0].Get("what"), "tracker")
	expect.Contains(t, desk.Routes[0].Get("text"), "Nora Field")
}
