package myrooms

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestAnAnswerThatWaitsForThisComputerNamesNoOther(t *testing.T) {
	answered := request{turn: bookings.Turn{For: core.WaitsForKeeper, Keeper: command.KeeperRow{Here: true}}}
	uitest.Wants(t, answered.answeredCard(uitest.New(t), ""), "Settle will hold the nights for this guest shortly.")
}
