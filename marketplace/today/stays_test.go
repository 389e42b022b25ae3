package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/today"
)

// landlord is a lead whose trust has a room.
type landlord struct{ *lead }

func (landlord) BookingRow(marketplace.ID) marketplace.BookingRow { return marketplace.BookingRow{} }

func (landlord) ArrivalName(marketplace.ID) string { return "Ada" }

func (landlord) CheckedBooking(marketplace.ID) (*marketplace.Room, *marketplace.Booking) {
	return nil, nil
}

func TestARightToRentCheckIsNotLateUntilTheGuestHasMovedIn(t *testing.T) {
	for arrivedOn, late := range map[marketplace.Date]bool{0: false, friday: true} {
		rows := taskrows.Rows{Bookings: []taskrows.Booking{{
			HostOrg: "RXX", State: marketplace.StateConfirmed, NeedsCheck: true, ArrivedOn: arrivedOn,
			Dates: marketplace.Range{From: friday, To: friday + 28},
		}}}
		a := today.AgendaOf(landlord{newLead(t)}, &rows, today.Query{Urgent: true, Kind: marketplace.TaskRightToRent, Limit: 1})
		expect.Len(t, a.Tasks, 1)
		expect.Equal(t, a.Tasks[0].Overdue, late)
	}
}

func TestARightToRentCheckOutlastsThePlannedStay(t *testing.T) {
	for state, want := range map[marketplace.BookingState]int{
		marketplace.StateConfirmed: 1, marketplace.StateArrived: 1, marketplace.StateNoShow: 0, marketplace.StateCompleted: 0,
	} {
		rows := taskrows.Rows{Bookings: []taskrows.Booking{{
			HostOrg: "RXX", State: state, NeedsCheck: true, Dates: marketplace.Range{From: friday - 60, To: friday - 30},
		}}}
		expect.Equal(t, today.AgendaOf(landlord{newLead(t)}, &rows, today.Query{Kind: marketplace.TaskRightToRent}).TotalTasks, want)
	}
}
