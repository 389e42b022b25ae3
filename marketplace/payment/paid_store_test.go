package payment_test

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
	"settle.example/settle/marketplace/sqlite/storetest"
)

// newPaidStay has a guest who has spent 3 nights with Hana, at the trust's expense.
func newPaidStay(t *testing.T) *storetest.KeptAway {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.Clock.RunOn(t, 4, k.Everyone...)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
	k.Do(k.Lead, payment.SetDefault{Org: "RXX", From: k.Dates.From, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	return k
}

func rentMonth(k *storetest.KeptAway, s *sqlite.Store) *payment.Month {
	return storetest.Must(payment.ReadMonth(k.T.Context(), s, "RXX", k.Dates.From, core.DateOf(k.Clock.Time)))
}

func TestAPaymentSurvivesAColleaguesOfflineExport(t *testing.T) {
	k := newPaidStay(t)
	storetest.Do(t, k.Lead, rentMonth(k, k.Lead).List)
	storetest.Do(t, k.Lead, rentMonth(k, k.Lead).MarkPaid(k.Dates.From))
	k.Clock.Time = k.Clock.Time.Add(time.Hour)
	storetest.Do(t, k.Coordinator, rentMonth(k, k.Coordinator).List)
	k.Share()
	rent := storetest.Must(k.Hana.HostRent(t.Context(), k.Person(k.Hana)))
	expect.Equal(t, rent[0].Status(), "paid on "+k.Dates.From.Long())
	expect.Equal(t, rent.Total(payment.Paid), rentMonth(k, k.Lead).Owed)
	expect.Len(t, storetest.Must(k.NewHost.HostRent(t.Context(), k.Person(k.Hana))), 0)
	expect.Len(t, storetest.Must(k.NewHost.HostRent(t.Context(), storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Room)), 0)

	_, err := k.Hana.Do(t.Context(), rentMonth(k, k.Lead).MarkPaid(0))
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	k.Do(k.Coordinator, rentMonth(k, k.Coordinator).MarkPaid(0))
	expect.Equal(t, rentMonth(k, k.Lead).Progress().State, payment.Sent)
}

func TestFinanceIsToldOfAPaymentOnAListThatDoesNotCount(t *testing.T) {
	k := newPaidStay(t)
	paid := rentMonth(k, k.Lead).List
	storetest.Do(t, k.Lead, paid)
	storetest.Do(t, k.Lead, rentMonth(k, k.Lead).MarkPaid(k.Dates.From))
	k.Clock.Time = k.Clock.Time.Add(time.Hour)
	storetest.Do(t, k.Coordinator, payment.Set{Booking: k.WithHana, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 1}})
	storetest.Do(t, k.Coordinator, rentMonth(k, k.Coordinator).List)
	k.Share()
	expect.Contains(t, rentFile(t, storetest.Must(rentMonth(k, k.Lead).Copy())), "was paid "+paid.Total().String())
	for range 2 { // before and after exporting again
		month := rentMonth(k, k.Lead)
		owed := month.List.Total()
		expect.Equal(t, month.Balances()[0].Sums, payment.Sums{Owed: owed, Paid: paid.Total(), ToRecover: paid.Total() - owed})
		storetest.Do(t, k.Lead, month.List)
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
	host, now := k.Person(k.Hana), core.DateOf(k.Clock.Time)
	markHost := func(on core.Date) {
		month := rentMonth(k, k.Lead)
		storetest.Do(t, k.Lead, month.MarkPayee(storetest.Must(month.FindPayee(host.String())), on))
		k.Clock.Time = k.Clock.Time.Add(time.Minute)
	}
	k.Do(k.Lead, rentMonth(k, k.Lead).List)
	markHost(k.Dates.From)
	markHost(0)
	k.Do(k.Coordinator, rentMonth(k, k.Coordinator).MarkPaid(now))
	expect.Equal(t, storetest.Must(k.Hana.HostRent(t.Context(), host))[0].Status(), "not paid yet")
	expect.Equal(t, k.HasTask(k.Lead, "host_not_paid"), true)

	markHost(now)
	k.Do(k.Coordinator, rentMonth(k, k.Coordinator).List)
	expect.Equal(t, storetest.Must(k.Hana.HostRent(t.Context(), host))[0].Status(), "paid on "+now.Long())
	expect.Equal(t, k.HasTask(k.Lead, "host_not_paid"), false)
}

func TestBothLeadsHearOfRentExportedTwice(t *testing.T) {
	k := newPaidStay(t)
	both := []*sqlite.Store{k.Lead, k.Coordinator}
	for _, s := range both {
		storetest.Do(t, s, rentMonth(k, s).List)
		storetest.Do(t, s, rentMonth(k, s).MarkPaid(k.Dates.From))
	}
	k.Share()
	for _, s := range both {
		expect.Contains(t, rentMonth(k, s).Warnings()[0], rentMonth(k, s).Owed.String()+" for "+rentMonth(k, s).Name()+" may have been paid twice")
	}
	expect.Equal(t, k.HasTask(k.Lead, "rent_sent_twice"), true)
	k.Do(k.Coordinator, rentMonth(k, k.Coordinator).MarkPaid(k.Dates.From))
	expect.Equal(t, k.HasTask(k.Lead, "rent_sent_twice"), false)
	expect.Equal(t, rentMonth(k, k.Lead).Progress().Paid, rentMonth(k, k.Lead).Owed)
}

func TestRentIsNotCalledPaidTwiceWhileOneListIsUnpaid(t *testing.T) {
	k := newPaidStay(t)
	storetest.Do(t, k.Coordinator, rentMonth(k, k.Coordinator).List)
	storetest.Do(t, k.Lead, rentMonth(k, k.Lead).List)
	k.Do(k.Lead, rentMonth(k, k.Lead).MarkPaid(k.Dates.From))
	month := rentMonth(k, k.Lead)
	expect.Contains(t, month.Warnings()[0], "may have 2 lists for the same rent ("+month.Owed.String())
}

func TestAStoppedHostSeesNoRentForTheNextRoom(t *testing.T) {
	k := newPaidStay(t)
	k.StopHana()
	k.Dates.From = core.DateOf(k.Clock.Time)
	next := k.Book(k.NewHost, k.NewRoom)
	k.Do(k.Lead, bookings.MoveBooking{Booking: k.WithHana, To: next})
	k.Do(k.Lead, bookings.MarkArrived{Booking: next})
	k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	k.Clock.RunOn(t, 2, k.Everyone...)
	k.Do(k.Lead, rentMonth(k, k.Lead).List)
	k.Do(k.Lead, rentMonth(k, k.Lead).MarkPaid(k.Dates.From))
	expect.Len(t, storetest.Must(k.Lead.HostRent(t.Context(), k.Person(k.NewHost))), 1)
	expect.Len(t, storetest.Must(k.Hana.HostRent(t.Context(), k.Person(k.NewHost))), 0)
	expect.Len(t, rentMonth(k, k.Hana).Months, 0)
	_, err := rentMonth(k, k.Hana).Copy()
	expect.Equal(t, core.CodeOf(err), core.Changed)
}
