package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/today"
)

// landlord is a lead whose trust has a room.
type landlord struct{ *lead }

func (landlord) BookingRow(core.ID) bookings.BookingRow { return bookings.BookingRow{} }

func (landlord) ArrivalName(core.ID) string { return "Ada" }

func (landlord) CheckedBooking(core.ID) (*core.Room, *core.Booking) {
	return nil, nil
}

func TestARightToRentCheckIsNotLateUntilTheGuestHasMovedIn(t *testing.T) {
	for arrivedOn, late := range map[core.Date]bool{0: false, friday: true} {
		rows := today.Rows{Bookings: []today.Booking{{
			HostOrg: "RXX", State: core.StateConfirmed, NeedsCheck: true, ArrivedOn: arrivedOn,
			Dates: core.Range{From: friday, To: friday + 28},
		}}}
		a := today.AgendaOf(landlord{newLead(t)}, &rows, today.Query{Urgent: true, Kind: command.TaskRightToRent, Limit: 1})
		expect.Len(t, a.Tasks, 1)
		expect.Equal(t, a.Tasks[0].Overdue, late)
	}
}

func TestARightToRentCheckOutlastsThePlannedStay(t *testing.T) {
	for state, want := range map[core.BookingState]int{
		core.StateConfirmed: 1, core.StateArrived: 1, core.StateNoShow: 0, core.StateCompleted: 0,
	} {
		rows := today.Rows{Bookings: []today.Booking{{
			HostOrg: "RXX", State: state, NeedsCheck: true, Dates: core.Range{From: friday - 60, To: friday - 30},
		}}}
		expect.Equal(t, today.AgendaOf(landlord{newLead(t)}, &rows, today.Query{Kind: command.TaskRightToRent}).TotalTasks, want)
	}
}

func TestNobodyIsAskedWhetherADelayedGuestHasArrived(t *testing.T) {
	c := newColleagues(t)
	b := today.Booking{ID: core.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: core.StateConfirmed, Dates: c.Stay(-1, 28)}
	delayed := coming.Plan{
		ID: b.ID, Person: c.host, Room: core.ID{2}, State: coming.Confirmed, Dates: b.Dates, Guests: []coming.Guest{{Lands: core.LandingOn(c.Today() + 3)}},
	}
	rows := today.Rows{Bookings: []today.Booking{b}, Plans: []coming.Plan{delayed}}
	expect.Equal(t, today.AgendaOf(desk{view: c.all["host"].View()}, &rows, today.Query{Kind: command.TaskMarkArrived}).TotalTasks, 0)
}
