package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestOnlyTheHostWhoWasPaidOutsideIsLeftOut(t *testing.T) {
	x := newTrust(t).owingForJanuary().after(paySamOutside)
	month := x.month(january)
	expect.Equal(t, month.Progress().Due, true)
	expect.Equal(t, month.Progress().NotSent, 200_00)
	expect.Len(t, labels(month), 0)
	expect.Len(t, changes(x.books()), 0)
	expect.Len(t, x.month(february).List.Rows, 0)
}

func TestAStayThatWasEnteredLateMayAlreadyBePaid(t *testing.T) {
	for name, dates := range map[string]core.Range{"ended": nightsFrom(january+4, 10), "current": nightsFrom(january+4, 40)} {
		t.Run(name, func(t *testing.T) {
			x := newTrust(t)
			x.AdvanceTo(february + 2)
			x.hosts["Sam"] = x.Join("Sam", "RA2", core.RoleHost)
			x.lead.Do(bookings.BookCurrentStay{Room: x.hosts["Sam"].Room(), Arrivals: []core.ID{x.lead.Arrival()}, Nights: dates})
			expect.Equal(t, labels(x.month(january)), []string{"May already be paid"})
			expect.Equal(t, x.month(january).MayBePaidOutside(), true)
			x.after(paySamOutside)
			expect.Len(t, labels(x.month(january)), 0)
			expect.Equal(t, x.month(january).Balances().Total().ToPay, 0)
		})
	}
}

func TestAStayThatIsEnteredAfterItsMonthWasPaidOutsideCanBeMarkedToo(t *testing.T) {
	x := newTrust(t).owingForJanuary().after(payOutside)
	x.hosts["Vic"] = x.Join("Vic", "RA2", core.RoleHost)
	x.lead.Do(bookings.BookCurrentStay{Room: x.hosts["Vic"].Room(), Arrivals: []core.ID{x.lead.Arrival()}, Nights: nightsFrom(january+4, 10)})
	expect.Equal(t, x.month(january).MayBePaidOutside(), true)
	x.lead.Do(x.month(january).HostPaidOutside(x.payee("Vic")))
	expect.Equal(t, x.month(january).Progress().State, payment.Paid)
}

func TestHostsWhoWereMarkedOnDifferentComputersAreAllPaid(t *testing.T) {
	x := newTrust(t).owingForJanuary().after(onTwoComputers(steps{paySamOutside}, steps{payUmaOutside}))
	expect.Equal(t, x.month(january).Balances().Total(), payment.Sums{Owed: 300_00, Paid: 300_00})
	expect.Len(t, changes(x.books()), 0)
}
