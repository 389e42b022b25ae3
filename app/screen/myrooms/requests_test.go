package myrooms

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestAnAnswerThatWaitsForThisComputerNamesNoOther(t *testing.T) {
	answered := request{turn: rooms.Turn{For: core.WaitsForKeeper, Keeper: command.KeeperRow{Here: true}}}
	uitest.Wants(t, answered.answeredCard(uitest.New(t), ""), "Settle will hold the nights for this guest shortly.")
}
