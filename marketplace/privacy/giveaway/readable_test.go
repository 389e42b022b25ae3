package giveaway_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
)

func TestOnlyTheClauseWithARemovalIsLeftOut(t *testing.T) {
	for stored, want := range map[string]string{
		"Two dogs. Ring [removed].":                         "Two dogs.",
		"Code [removed]! Meals are £9.50, if you want them": "Meals are £9.50, if you want them",
		"No meat, ring [removed] - no smoking.":             "No meat, no smoking.",
		"Quiet\n[removed]\nNo pets":                         "Quiet\nNo pets",
		"[removed]":                                         "",
	} {
		expect.Equal(t, giveaway.Readable(stored), want)
	}
}

func TestATitleWithARemovalIsGeneral(t *testing.T) {
	facts := core.RoomFacts{Supply: core.SupplyTrust, Outcode: "KT16"}
	expect.Equal(t, giveaway.ReadableTitle("[removed]: accessible room", facts), "Trust-owned room, KT16")
	expect.Equal(t, giveaway.ReadableTitle("Attic", facts), "Attic")
}
