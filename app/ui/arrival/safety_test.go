package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestACheckInAsksTheGuestAndAStoppedBedIsFlagged(t *testing.T) {
	g := newGuest(t)
	stay := g.moveIn(g.Member("Hana Host"))
	desk, screen := show(g.Scheme, g.Founder, g.route())
	uitest.Lacks(t, desk.Page(), "needs another room")

	uitest.Press(t, desk, "Record guest’s answers")
	uitest.All[*xwidget.RadioGroup](desk.Dialogs[0].Content)[0].SetValue("no")
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, desk.Done, []m.Command{safety.Answers{Booking: stay, From: m.SideGuest, Guest: g.id, Safe: m.WishNo}})
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Wants(t, desk.Page(), "needs another room", "“Loft room” is not available", "Did not feel safe.")

	desk.SayYes = true
	uitest.Press(t, desk, "Mark as a mistake")
	screen.(ui.Reloader).Reload(m.Change{})
	uitest.Lacks(t, desk.Page(), "Did not feel safe.")
	uitest.Wants(t, desk.Page(), "needs another room")
}
