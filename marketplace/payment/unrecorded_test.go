package payment_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// withLateGuest adds Vic's guest, who is booked from 20 January and lands on the 25th. Nobody records the arrival.
func withLateGuest(t *testing.T) (*trust, core.ID) {
	x := newTrust(t)
	id := x.book("Vic", nightsFrom(january+19, 28), january+24)
	return x.owingForJanuary(), id
}

func TestAnOverdueStayWouldOweFromItsLandingUntilToday(t *testing.T) {
	for name, c := range map[string]struct {
		steps         steps
		month         core.Date
		owed, earlier core.Pence
	}{
		"January":                  {nil, january, 7000, 0},
		"2 nights of February":     {nil, february, 2000, 0},
		"once January is exported": {steps{export}, february, 10000, 7000},
	} {
		t.Run(name, func(t *testing.T) {
			x, id := withLateGuest(t)
			expect.Equal(t, x.after(c.steps...).month(c.month).Additions, []payment.Addition{{
				Lodging: payment.Lodging{Booking: id, Guest: "Bea Lodger", Host: "Vic"},
				Dates:   nightsFrom(january+19, 28), FirstNight: january + 24, Owed: c.owed, Earlier: c.earlier,
			}})
		})
	}
}

func TestTheEstimateAddsOverdueStaysToPastMonths(t *testing.T) {
	x, _ := withLateGuest(t)
	want := payment.Estimate{Months: payment.Months{{First: january, NotSent: 37000}}, Hosts: 3, Stays: 1, Next: january}
	expect.Equal(t, x.month(january).Estimate, want)
	expect.Contains(t, x.month(january).UncheckedMonths(), "for January 2027, because")

	x.after(export).AdvanceTo(march2027)
	want.Months = payment.Months{{First: january, NotSent: 7000}, {First: february, NotSent: 16000}}
	want.Hosts, want.Next = 1, february
	expect.Equal(t, x.month(january).Estimate, want)
}

func TestExportingAsPlannedRecordsTheArrivalWithTheList(t *testing.T) {
	x, id := withLateGuest(t)
	unchanged, _ := x.month(january).AsPlanned(nil)
	expect.Equal(t, unchanged.Owed, 30000)

	then, record := x.month(january).AsPlanned([]core.ID{id})
	expect.Equal(t, then.Charge.Nights, 37)
	expect.Equal(t, then.Owed, 37000)
	x.lead.Do(record)
	expect.Equal(t, x.Booking(id).ArrivedOn, january+24)
	expect.Equal(t, x.month(january).Progress().Sent, 37000)
	ongoing := slices.DeleteFunc(x.month(january).Ongoing(), func(s payment.Ongoing) bool { return s.HasLeft })
	expect.Len(t, ongoing, 1)
	expect.Equal(t, ongoing[0].Nights, nightsFrom(january+24, 7))
	expect.Equal(t, ongoing[0].Owed, 7000)
}

func TestAStayRecordedAfterItsMonthWasPaidOutsideMayBePaid(t *testing.T) {
	x, id := withLateGuest(t)
	x.after(payOutside).lead.Do(bookings.MarkArrived{Booking: id, On: january + 24})
	month := x.month(january)
	expect.Equal(t, month.Balances().Total(), payment.Sums{Owed: 37000, Paid: 30000, ToPay: 7000})
	expect.Equal(t, labels(month), []string{"May already be paid"})
}
