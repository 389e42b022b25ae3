package myrooms

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	m "settle.example/settle/marketplace"
)

func TestAnAnswerThatWaitsForThisComputerNamesNoOther(t *testing.T) {
	answered := request{turn: m.Turn{For: m.WaitsForKeeper, Keeper: m.KeeperRow{Here: true}}}
	uitest.Wants(t, answered.answeredCard(uitest.New(t), ""), "Settle will hold the nights for this guest shortly.")
}
