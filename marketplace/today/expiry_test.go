package today_test

import (
	"testing"

	m "settle.example/settle/marketplace"
)

func TestASenderHearsBeforeAnInvitationExpires(t *testing.T) {
	sent := func(change func(*m.Invitation)) func(*home) {
		return func(h *home) {
			i := m.Invitation{By: h.maya.Person, At: at(-12, 9), Until: at(2, 9)}
			change(&i)
			h.reader, h.query.Kind = h.maya, "invitations_expiring"
			h.w.System().Invitations = []m.Invitation{i}
		}
	}
	checkHome(t, asIs, homeCases{
		{"in 2 days", sent(func(*m.Invitation) {}), "1 unused invitation expires"},
		{"next week", sent(func(i *m.Invitation) { i.Until = at(7, 9) }), nothing},
		{"used", sent(func(i *m.Invitation) { i.Uses = []m.DeviceID{{1}} }), nothing},
		{"withdrawn", sent(func(i *m.Invitation) { i.Withdrawn = true }), nothing},
		{"a colleague's", sent(func(i *m.Invitation) { i.By = someID }), nothing},
	})
}

func TestNewerRentsCanBeDismissed(t *testing.T) {
	checkHome(t, func(h *home) { h.reader, h.query.Kind, h.NewerRents.From = h.maya, "newer_rents", friday }, homeCases{
		{"offered", asIs, "Newer average rents"},
		{"dismissed", func(h *home) { h.Setup.Hidden = []string{"home.hide.newer_rents"} }, nothing},
	})
}
