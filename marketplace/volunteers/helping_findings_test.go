package volunteers

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestTheGravestFindingComesFirst(t *testing.T) {
	expect.Equal(t, (Busy | Stopped | Away).First(), Stopped)
	expect.Equal(t, (Busy.If(true) | Stopped.If(false)).First(), Busy)
	expect.Equal(t, Findings(0).First(), None)
}

func TestWhichFindingsALeadCanOverrule(t *testing.T) {
	expect.Equal(t, (None-1)&^Refuse, TooFar|TooFewSeats|OwnTeam|Avoided|Unsuited|Tried|AskedEnough)
}
