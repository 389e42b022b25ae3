package bookcall_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

func TestAnOrdinaryCallSavesNoRefusalOrMissedCallThatCouldBeTraced(t *testing.T) {
	for _, label := range []string{bookcall.SaidNo, bookcall.NoAnswer} {
		o := newOffice(t)
		stopped := o.Invite(o.helen, members.InvitePerson{Name: "Sam Stone", Org: "RA2", Roles: core.RoleVolunteer})
		o.Do(o.helen, arrivals.NameTeam{Arrival: o.stay.Arrival, Role: core.TeamPastoral, Person: stopped.Person})
		o.Do(o.helen, safety.StopPlacements{Subject: stopped.Person})
		bookcall.Open(o.desk, o.helen.Store, o.room, listing.Stay{Dates: o.stay.Dates}, nil)
		o.press(label)
		expect.Len(t, o.desk.Done, 0)
		expect.Contains(t, fmt.Sprint(o.desk.Toasts), "Nothing from this call has been saved")
	}
}
