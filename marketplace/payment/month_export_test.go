package payment_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

func TestBookedNightsAreExportedApartFromWhatIsOwed(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(core.StateArrived, nightsFrom(readingDay-4, 7))
	month := readMonth(t, l, february)
	for column, want := range map[string][]string{
		"Type": {"Rent", "Booked"}, "Owed": {"40.00", "0.00"}, "Booked": {"0.00", "30.00"}, "Booked nights": {"0", "3"},
	} {
		expect.Equal(t, exportedCells(t, month, true, column), want, column)
	}
	byHost := exportedCells(t, month, false, "Calculation")
	expect.Len(t, byHost, 1)
	expect.Contains(t, byHost[0], ". Booked: ")
	expect.Equal(t, month.Writer("doc", false, "", readingDay.Time()) == nil, true, "an unknown format")
}

func TestALongerStayIsOnlyPaidForOnce(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january, 7), 7000)
	o.export(january)
	o.stay(0, nightsFrom(january, 9), 7000)
	expect.Contains(t, changes(&o.Books)[0].Detail, "owes £20.00 more")
	month := payment.Month{List: o.List(january)}
	expect.Contains(t, month.ListNotes()[0], "This list replaces the one from 10 April 2027")
	expect.Equal(t, month.Balances().Total(), payment.Sums{Owed: 9000, ToPay: 9000})

	o.Paid = []*core.Entry{{Fact: &core.RentPaid{List: o.Exports[0].Ref, On: o.Today}}}
	month.List = o.List(january)
	expect.Equal(t, month.Balances().Total(), payment.Sums{Owed: 9000, Paid: 7000, ToPay: 2000})
	o.stay(0, nightsFrom(january, 5), 7000)
	month.List = o.List(january)
	expect.Equal(t, month.Balances().Total(), payment.Sums{Owed: 5000, Paid: 7000, ToRecover: 2000})
}

func TestAMonthWithoutEveryPayerIsNeverPaid(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january, 7), 7000)
	o.stay(1, nightsFrom(january-101, 105), 7000) // it began before the trust's default
	o.export(january)
	o.Paid = []*core.Entry{{Fact: &core.RentPaid{List: o.Exports[0].Ref, On: o.Today}}}
	o.Payees = []*core.Entry{{Fact: &core.PayeePaid{List: o.Exports[0].Ref, Rows: []uint{1}}}} // there is no such row
	months, _ := o.Review()
	expect.Len(t, months, 5)
	expect.Equal(t, months[4].Status(), "1 stay with no payer")
	expect.Equal(t, months[4].Paid, 7000)
}

func TestAFinancialYearEndsWithMarch(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(march2027-1, 35), 7000)
	o.export(march2027)
	o.Paid = []*core.Entry{{Fact: &core.RentPaid{List: o.Exports[0].Ref, On: o.Today}}}
	months, _ := o.Review()
	expect.Equal(t, months.YearTotals(), []string{
		"Financial year 2027/28 (April to March): £30.00 of rent, £0.00 paid.",
		"Financial year 2026/27 (April to March): £320.00 of rent, £310.00 paid.",
	})
}

func TestNothingIsOwedWithoutAConfirmedBooking(t *testing.T) {
	for name, change := range map[string]func(*office){
		"only accepted":         func(o *office) { o.Bookings[0].State = core.StateAccepted },
		"not on this computer":  func(o *office) { o.Bookings = nil },
		"a month still to come": func(o *office) { o.Today = january - 1 },
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t, trustPays(0))
			o.stay(0, nightsFrom(january, 7), 7000)
			change(o)
			expect.Len(t, o.List(january).Rows, 0)
		})
	}
}

// hall is a ledger whose rooms belong to a trust, and are each shared by 2 guests.
type hall struct{ *ledger }

func (hall) RoomDetail(_ context.Context, id core.ID) (rooms.RoomDetail, error) {
	return rooms.RoomDetail{Room: core.Room{ID: id, Facts: core.RoomFacts{Supply: core.SupplyTrust}}, HostOrgName: "Royal Surrey"}, nil
}

func (h hall) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	b, err := h.ledger.BookingDetail(ctx, id)
	b.Names, b.Fold.Facts.People = []string{"Ada", "Bea"}, []core.ID{id, {9}}
	return b, err
}

func TestATrustIsPaidOnceForAllItsRooms(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(core.StateCompleted, nightsFrom(february, 7))
	l.book(core.StateCompleted, nightsFrom(february, 7))
	hosts := readMonth(t, hall{l}, february).Hosts
	expect.Len(t, hosts, 1)
	expect.Equal(t, hosts[0].Name, "Royal Surrey")
	expect.Equal(t, hosts[0].Owed, 14000)
	expect.Equal(t, hosts[0].Rooms(), "Attic")
	expect.Equal(t, hosts[0].Lines[0].Guest, "Ada and Bea")
}

func TestAnEarlierStartCanAdjustAMonthByAPenny(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(february, 1), 10000)
	expect.Equal(t, o.export(february).Total(), 1429)
	o.stay(0, nightsFrom(february-1, 2), 10000) // 2 nights cost £28.57, of which January's is £14.29
	expect.Equal(t, o.export(march2027).Total(), -1)
}

// parting is a hall from which Ada leaves early.
type parting struct {
	hall
	on core.Date
}

func (p parting) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	b, err := p.hall.BookingDetail(ctx, id)
	b.Fold.GuestsLeft = []core.GuestLeft{{Arrival: id, On: p.on}}
	return b, err
}

func TestFinanceGetsEachSharersPart(t *testing.T) {
	for name, c := range map[string]struct {
		leaves       core.Date
		guests, want string
	}{
		"both stay":           {march2027, "Ada and Bea", "100.00 | Ada £50.00; Bea £50.00"},
		"one leaves":          {february + 4, "Ada and Bea", "100.00 | Ada £20.00; Bea £80.00"},
		"one left last month": {february - 2, "Bea", "100.00 | Bea £100.00"},
	} {
		t.Run(name, func(t *testing.T) {
			l := &ledger{terms: core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true}}
			l.book(core.StateCompleted, nightsFrom(february-7, 17))
			month := readMonth(t, parting{hall{l}, c.leaves}, february)
			got := exportedCells(t, month, true, "Guest", "To collect from guests", "Each sharer’s part")
			expect.Equal(t, got, []string{c.guests + " | " + c.want})
			expect.Equal(t, month.Hosts[0].Lines[0].Guest, c.guests)
		})
	}
}

func TestARowThatIsOutOfDateIsNotDividedByGuesswork(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(core.StateCompleted, nightsFrom(february, 7))
	month := readMonth(t, hall{l}, february)
	month.List.Rows = []core.RentRow{
		{Booking: core.ID{1}, From: february, Nights: 7, Week: 8000, Owed: 8000},
		{Booking: core.ID{1}, From: february, Nights: -7, Week: 8000, Owed: -8000, Adjusts: true},
		{Booking: core.ID{1}, From: february, Nights: 7, Week: 7000, Owed: 7001, Adjusts: true},
	}
	const unknown = "Changed after an export. Ask the recruitment lead."
	expect.Equal(t, exportedCells(t, month, true, "Each sharer’s part"), []string{unknown, unknown, "Ada £35.01; Bea £35.00"})
}

func TestASharedNightCountsOnceForItsHost(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(core.StateCompleted, nightsFrom(february, 7))
	month := readMonth(t, hall{l}, february)
	month.List.Rows = []core.RentRow{
		{Booking: core.ID{1}, From: february, Nights: 5, Week: 3500, Owed: 2500},
		{Booking: core.ID{1}, From: february, Nights: 7, Week: 3500, Owed: 3500, FromGuest: true},
	}
	expect.Equal(t, exportedCells(t, month, false, "Nights", "Owed"), []string{"7 | 60.00"})
	expect.Equal(t, month.Stays()[0].Nights, 7)
}
