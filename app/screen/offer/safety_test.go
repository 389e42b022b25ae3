package offer_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/safety"
)

func TestAStoppedVolunteerCannotBeAsked(t *testing.T) {
	l := newLift(t)
	desk, _ := l.show(l.Founder)
	uitest.Wants(t, desk.Page(), "has not been approved yet", "Request help")
	uitest.Press(t, desk, "Stop placements")
	desk.LastDialog().Verbs[1].Do()
	expect.Equal(t, desk.Done, []command.Command{safety.StopPlacements{Subject: l.tomasz.Person}})
	uitest.Wants(t, desk.Page(), command.NotAvailable)
	uitest.Lacks(t, desk.Page(), "Request help", "Stop placements")
}
