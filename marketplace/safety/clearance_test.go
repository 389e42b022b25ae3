package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestOnlyLeadsSeeClearances(t *testing.T) {
	s := newScheme(t)
	expect.Equal(t, s.clearance(s.vic, s.room), command.Clearance{})
	expect.Equal(t, read(s, s.hana, safety.Guards{}.OfferClearance, s.Offer(s.offer)), command.Clearance{})
	expect.Contains(t, read(s, s.lea, safety.Guards{}.RowClearance, command.RoomPlace{Supply: core.SupplyHome}).Unapproved, "Nobody is named")
	expect.Equal(t, read(s, s.lea, safety.Guards{}.RowClearance, command.RoomPlace{Supply: core.SupplyTrust}).Unapproved, "")
}

func TestALeadWhoLacksTheStopsIsWarnedBeforeConfirming(t *testing.T) {
	s := newScheme(t)
	s.report(safety.KindSafety)
	cautions, err := safety.Guards{}.ConfirmCautions(s.Join("New Lead", "RA2", core.RoleLead).View(), s.Room(s.room), &core.Booking{})
	expect.NoError(t, err)
	expect.Equal(t, cautions, []string{safety.StopsAwaited})
}
