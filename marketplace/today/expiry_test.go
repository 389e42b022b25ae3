package today_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
)

func TestASenderHearsBeforeAnInvitationExpires(t *testing.T) {
	sent := func(change func(*core.Invitation)) func(*home) {
		return func(h *home) {
			i := core.Invitation{By: h.maya.Person, At: at(-12, 9), Until: at(2, 9)}
			change(&i)
			h.reader, h.query.Kind = h.maya, "invitations_expiring"
			h.w.System().Invitations = []core.Invitation{i}
		}
	}
	checkHome(t, asIs, homeCases{
		{"in 2 days", sent(func(*core.Invitation) {}), "1 unused invitation expires"},
		{"next week", sent(func(i *core.Invitation) { i.Until = at(7, 9) }), nothing},
		{"used", sent(func(i *core.Invitation) { i.Uses = []core.DeviceID{{1}} }), nothing},
		{"withdrawn", sent(func(i *core.Invitation) { i.Withdrawn = true }), nothing},
		{"a colleague's", sent(func(i *core.Invitation) { i.By = someID }), nothing},
	})
}

func TestNewerRentsCanBeDismissed(t *testing.T) {
	checkHome(t, func(h *home) { h.reader, h.query.Kind, h.NewerRents.From = h.maya, "newer_rents", friday }, homeCases{
		{"offered", asIs, "Newer average rents"},
		{"dismissed", func(h *home) { h.Setup.Hidden = []string{"home.hide.newer_rents"} }, nothing},
	})
}

func TestTheCapIsDatedByItsAverages(t *testing.T) {
	version := func(daysAgo core.Date, average core.Pence, rentsTo core.Date) core.Cap {
		return core.Cap{From: friday - daysAgo, Percent: 90, Areas: map[string]core.CapArea{"Guildford": {Average: average, Effective: rentsTo}}}
	}
	caps := func(all ...core.Cap) func(*home) { return func(h *home) { h.w.System().Caps = all } }
	checkHome(t, func(h *home) { h.reader, h.query.Kind = h.maya, "review_rents" }, homeCases{
		{"recent", caps(version(334, 100, 0)), nothing},
		{"nearly due", caps(version(335, 100, 0)), "Check the rent cap"},
		{"overdue", caps(version(400, 100, 0)), "Check the rent cap"},
		{"the same averages again", caps(version(400, 100, 0), version(9, 100, 0)), "Check the rent cap"},
		{"raised", caps(version(400, 100, 0), version(9, 110, 0)), nothing},
		{"raised from next month", caps(version(400, 100, 0), version(-30, 110, 0)), nothing},
		{"a new cap with old rents", caps(version(9, 100, core.NewDate(2024, 9, 30))), "Check the rent cap"},
		{"a new cap with recent rents", caps(version(9, 100, core.NewDate(2025, 9, 30))), nothing},
	})
}
