package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
	expect.Equal(t, desk.Done, []command.Command{safety.Answers{Booking: stay, From: core.SideGuest, Guest: g.id, Safe: core.WishNo}})
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Wants(t, desk.Page(), "needs another room", "“Loft room” is not available", "Did not feel safe.")

	desk.SayYes = true
	uitest.Press(t, desk, "Mark as a mistake")
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Lacks(t, desk.Page(), "Did not feel safe.")
	uitest.Wants(t, desk.Page(), "needs another room")
}
