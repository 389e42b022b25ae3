package volunteers_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/volunteers"
)

func TestTheGravestFindingComesFirst(t *testing.T) {
	expect.Equal(t, (volunteers.Busy | volunteers.Stopped | volunteers.Away).First(), volunteers.Stopped)
	expect.Equal(t, (volunteers.Busy.If(true) | volunteers.Stopped.If(false)).First(), volunteers.Busy)
	expect.Equal(t, volunteers.Findings(0).First(), volunteers.None)
}

func TestWhichFindingsALeadCanOverrule(t *testing.T) {
	expect.Equal(t, (volunteers.None-1)&^volunteers.Refuse, volunteers.TooFar|volunteers.TooFewSeats|volunteers.OwnTeam|volunteers.Avoided|volunteers.Unsuited|volunteers.Tried|volunteers.AskedEnough)
}
