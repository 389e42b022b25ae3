package payment_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

func TestBookedNightsAreExportedApartFromWhatIsOwed(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(m.StateArrived, nights(today-4, 7))
	month := readMonth(t, l, february)
	for column, want := range map[string][]string{
		"Type": {"Rent", "Booked"}, "Owed": {"40.00", "0.00"}, "Booked": {"0.00", "30.00"}, "Booked nights": {"0", "3"},
	} {
		expect.Equal(t, exportedCells(t, month, true, column), want, column)
	}
	byHost := exportedCells(t, month, false, "Calculation")
	expect.Len(t, byHost, 1)
	expect.Contains(t, byHost[0], ". Booked: ")
	expect.Equal(t, month.Writer("doc", false, "", today.Time()) == nil, true, "an unknown format")
}

func TestALongerStayIsOnlyPaidForOnce(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nights(january, 7), 7000)
	o.export(january)
	o.stay(0, nights(january, 9), 7000)
	expect.Contains(t, o.Changes()[0].Detail, "owes £20.00 more")
	month := payment.Month{List: o.List(january)}
	expect.Contains(t, month.ListNotes()[0], "only pay the difference, which is £20.00")
}

func TestNothingIsOwedWithoutAConfirmedBooking(t *testing.T) {
	for name, change := range map[string]func(*office){
		"only accepted":         func(o *office) { o.Bookings[0].State = m.StateAccepted },
		"not on this computer":  func(o *office) { o.Bookings = nil },
		"a month still to come": func(o *office) { o.Today = january - 1 },
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t, trustPays(0))
			o.stay(0, nights(january, 7), 7000)
			change(o)
			expect.Len(t, o.List(january).Rows, 0)
		})
	}
}

// hall is a ledger whose rooms belong to a trust, and are each shared by 2 guests.
type hall struct{ *ledger }

func (hall) RoomDetail(_ context.Context, id m.ID) (m.RoomDetail, error) {
	return m.RoomDetail{Room: m.Room{ID: id, Facts: m.RoomFacts{Supply: m.SupplyTrust}}, HostOrgName: "Royal Surrey"}, nil
}

func (h hall) BookingDetail(ctx context.Context, id m.ID) (m.BookingDetail, error) {
	b, err := h.ledger.BookingDetail(ctx, id)
	b.Names, b.Fold.Facts.People = []string{"Ada", "Bea"}, []m.ID{id, {9}}
	return b, err
}

func TestATrustIsPaidOnceForAllItsRooms(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(m.StateCompleted, nights(february, 7))
	l.book(m.StateCompleted, nights(february, 7))
	hosts := readMonth(t, hall{l}, february).Hosts
	expect.Len(t, hosts, 1)
	expect.Equal(t, hosts[0].Name, "Royal Surrey")
	expect.Equal(t, hosts[0].Owed, 14000)
	expect.Equal(t, hosts[0].Rooms(), "Attic")
	expect.Equal(t, hosts[0].Lines[0].Guest, "Ada and Bea")
}

func TestAnEarlierStartCanAdjustAMonthByAPenny(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nights(february, 1), 10000)
	expect.Equal(t, o.export(february).Total(), 1429)
	o.stay(0, nights(february-1, 2), 10000) // 2 nights cost £28.57, of which January's is £14.29
	expect.Equal(t, o.export(march).Total(), -1)
}
