package sqlite_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// newPaidStay has a guest who has spent 3 nights with Hana, at the trust's expense.
func newPaidStay(t *testing.T) *keeping {
	k := newKeeping(t, core.RoleHost)
	k.hosts()
	k.c.runOn(t, 4, k.everyone...)
	k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
	k.do(k.lead, payment.SetDefault{Org: "RXX", From: k.dates.From, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	return k
}

func (k *keeping) rentMonth(s *sqlite.Store) *payment.Month {
	return sure(payment.ReadMonth(k.t.Context(), s, "RXX", k.dates.From, core.DateOf(k.c.now)))
}

func TestAPaymentSurvivesAColleaguesOfflineExport(t *testing.T) {
	k := newPaidStay(t)
	do(t, k.lead, k.rentMonth(k.lead).List)
	do(t, k.lead, k.rentMonth(k.lead).MarkPaid(k.dates.From))
	k.c.now = k.c.now.Add(time.Hour)
	do(t, k.coordinator, k.rentMonth(k.coordinator).List)
	k.share()
	rent := sure(k.hana.HostRent(t.Context(), k.person(k.hana)))
	expect.Equal(t, rent[0].Status(), "paid on "+k.dates.From.Long())
	expect.Equal(t, rent.Total(payment.Paid), k.rentMonth(k.lead).Owed)
	expect.Len(t, sure(k.newHost.HostRent(t.Context(), k.person(k.hana))), 0)
	expect.Len(t, sure(k.newHost.HostRent(t.Context(), sure(k.lead.BookingDetail(t.Context(), k.own)).Room)), 0)

	_, err := k.hana.Do(t.Context(), k.rentMonth(k.lead).MarkPaid(0))
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	k.do(k.coordinator, k.rentMonth(k.coordinator).MarkPaid(0))
	expect.Equal(t, k.rentMonth(k.lead).Progress().State, payment.Sent)
}

func TestFinanceIsToldOfAPaymentOnAListThatDoesNotCount(t *testing.T) {
	k := newPaidStay(t)
	paid := k.rentMonth(k.lead).List
	do(t, k.lead, paid)
	do(t, k.lead, k.rentMonth(k.lead).MarkPaid(k.dates.From))
	k.c.now = k.c.now.Add(time.Hour)
	do(t, k.coordinator, payment.Set{Booking: k.own, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 1}})
	do(t, k.coordinator, k.rentMonth(k.coordinator).List)
	k.share()
	expect.Contains(t, rentFile(t, sure(k.rentMonth(k.lead).Copy())), "was paid "+paid.Total().String())
	for range 2 { // before and after exporting again
		month := k.rentMonth(k.lead)
		owed := month.List.Total()
		expect.Equal(t, month.Balances()[0].Sums, payment.Sums{Owed: owed, Paid: paid.Total(), ToRecover: paid.Total() - owed})
		do(t, k.lead, month.List)
	}
}

func rentFile(t *testing.T, month *payment.Month) string {
	t.Helper()
	var file strings.Builder
	expect.NoError(t, month.Writer("csv", false, "Trial", month.Days.To.Time())(&file))
	return file.String()
}

func TestAReturnedPaymentSurvivesOfflineWork(t *testing.T) {
	k := newPaidStay(t)
	host, now := k.person(k.hana), core.DateOf(k.c.now)
	markHost := func(on core.Date) {
		month := k.rentMonth(k.lead)
		do(t, k.lead, month.MarkPayee(sure(month.FindPayee(host.String())), on))
		k.c.now = k.c.now.Add(time.Minute)
	}
	k.do(k.lead, k.rentMonth(k.lead).List)
	markHost(k.dates.From)
	markHost(0)
	k.do(k.coordinator, k.rentMonth(k.coordinator).MarkPaid(now))
	expect.Equal(t, sure(k.hana.HostRent(t.Context(), host))[0].Status(), "not paid yet")
	expect.Equal(t, k.hasTask(k.lead, "host_not_paid"), true)

	markHost(now)
	k.do(k.coordinator, k.rentMonth(k.coordinator).List)
	expect.Equal(t, sure(k.hana.HostRent(t.Context(), host))[0].Status(), "paid on "+now.Long())
	expect.Equal(t, k.hasTask(k.lead, "host_not_paid"), false)
}

func TestBothLeadsHearOfRentExportedTwice(t *testing.T) {
	k := newPaidStay(t)
	both := []*sqlite.Store{k.lead, k.coordinator}
	for _, s := range both {
		do(t, s, k.rentMonth(s).List)
		do(t, s, k.rentMonth(s).MarkPaid(k.dates.From))
	}
	k.share()
	for _, s := range both {
		expect.Contains(t, k.rentMonth(s).Warnings()[0], k.rentMonth(s).Owed.String()+" for "+k.rentMonth(s).Name()+" may have been paid twice")
	}
	expect.Equal(t, k.hasTask(k.lead, "rent_sent_twice"), true)
	k.do(k.coordinator, k.rentMonth(k.coordinator).MarkPaid(k.dates.From))
	expect.Equal(t, k.hasTask(k.lead, "rent_sent_twice"), false)
	expect.Equal(t, k.rentMonth(k.lead).Progress().Paid, k.rentMonth(k.lead).Owed)
}

func TestRentIsNotCalledPaidTwiceWhileOneListIsUnpaid(t *testing.T) {
	k := newPaidStay(t)
	do(t, k.coordinator, k.rentMonth(k.coordinator).List)
	do(t, k.lead, k.rentMonth(k.lead).List)
	k.do(k.lead, k.rentMonth(k.lead).MarkPaid(k.dates.From))
	month := k.rentMonth(k.lead)
	expect.Contains(t, month.Warnings()[0], "may have 2 lists for the same rent ("+month.Owed.String())
}

func TestAStoppedHostSeesNoRentForTheNextRoom(t *testing.T) {
	k := newPaidStay(t)
	k.stop()
	k.dates.From = core.DateOf(k.c.now)
	next := k.book(k.newHost, k.newRoom)
	k.do(k.lead, bookings.MoveBooking{Booking: k.own, To: next})
	k.do(k.lead, bookings.MarkArrived{Booking: next})
	k.do(k.coordinator, members.ChangeRoles{Person: k.person(k.hana), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	k.c.runOn(t, 2, k.everyone...)
	k.do(k.lead, k.rentMonth(k.lead).List)
	k.do(k.lead, k.rentMonth(k.lead).MarkPaid(k.dates.From))
	expect.Len(t, sure(k.lead.HostRent(t.Context(), k.person(k.newHost))), 1)
	expect.Len(t, sure(k.hana.HostRent(t.Context(), k.person(k.newHost))), 0)
	expect.Len(t, k.rentMonth(k.hana).Months, 0)
	_, err := k.rentMonth(k.hana).Copy()
	expect.Equal(t, core.CodeOf(err), core.Changed)
}
