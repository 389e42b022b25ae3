package command_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestRewordingAGapKeepsItsLabel(t *testing.T) {
	nights := core.Range{From: core.NewDate(2027, 3, 1), To: core.NewDate(2027, 3, 4)}
	for want, gap := range map[[2]string]command.Gap{
		{"", ""}:                                      {},
		{"No bed", "No bed"}:                          {Kind: core.GapBed, All: true},
		{"No bed 1 Mar", "No bed from 1 Mar"}:         {Kind: core.GapBed, Nights: nights},
		{"Still expected", "Needs cancelling"}:        {Kind: core.GapClosed},
		{"Pickup: other time", "Flight changed"}:      {Kind: core.GapPickup, Cause: command.CauseMoved},
		{"Two drivers", "Extra driver not cancelled"}: {Kind: core.GapTwoDrivers},
		{"Other dates", "Dates do not match"}:         {Kind: core.GapBed, Cause: command.CauseMoved},
	} {
		expect.Equal(t, [2]string{gap.Label(), gap.Words()}, want)
	}
}
