package offering_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup/offering"
)

func TestAnIncompleteListingNamesOnlyWhatIsMissing(t *testing.T) {
	room := core.Room{Owner: core.ID{1}, Facts: core.RoomFacts{Guards: core.AllGuards}}
	const undeclared = "These details are missing: type of home; permission to let."
	expect.Equal(t, offering.Missing(&room), undeclared)
	room.Facts.Guards &^= core.Vouched
	expect.Equal(t, offering.Missing(&room), undeclared)
}

func TestTheChecklistAllowsPublishingOnlyWhenTheGuardsDo(t *testing.T) {
	for guards := range core.AllGuards + 1 {
		r := &core.Room{
			Week: 100_00, Facts: core.RoomFacts{Host: core.ID{1}, Home: core.ID{2}, Guards: guards, Household: core.Household{Adults: 1}},
			Declarations: []core.Declaration{{Premises: core.MainHome, Consents: true}},
		}
		left := offering.ChecklistOf(r, false, core.NewDate(2026, 11, 24)).Left()
		expect.Equal(t, left[0].Waiting, false)
		expect.Equal(t, left[0].Step == offering.StepPublish, guards == core.AllGuards)
		expect.Equal(t, left[len(left)-1].Waiting, guards != core.AllGuards)
	}
}
