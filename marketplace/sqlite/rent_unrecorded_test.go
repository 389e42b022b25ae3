package sqlite_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// newOverdueStay has a guest who was due at Hana's some nights ago. Hana is also a lead.
func newOverdueStay(t *testing.T, nights int) *keeping {
	t.Helper()
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.do(k.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 2, ViaTrust: true}})
	k.hosts()
	k.c.runOn(t, nights+1, append(k.everyone, k.coordinator)...)
	return k
}

func (k *keeping) firstMonth(s *sqlite.Store) *payment.Month {
	return sure(payment.ReadMonth(k.t.Context(), s, "RXX", k.dates.From, core.DateOf(k.c.now)))
}

func TestAListAsPlannedIsTheOneThatRecordingWouldGive(t *testing.T) {
	for _, nights := range []int{3, 40} {
		k := newOverdueStay(t, nights)
		file := func(month *payment.Month) string {
			var b strings.Builder
			expect.NoError(t, month.Writer("html", false, "Trial", k.dates.To.Time())(&b))
			return b.String()
		}
		before := k.firstMonth(k.lead)
		unchanged := file(before)
		assumed, _ := before.AsPlanned([]core.ID{k.own})
		expect.Equal(t, assumed.List.Total(), before.Additions[0].Owed)
		expect.Equal(t, file(before), unchanged)
		k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
		expect.Equal(t, file(assumed), file(k.firstMonth(k.lead)))
	}
}

func TestTwoLeadsExportTheSameUnrecordedStay(t *testing.T) {
	k := newOverdueStay(t, 3)
	for _, s := range []*sqlite.Store{k.lead, k.hana} {
		_, record := k.firstMonth(s).AsPlanned([]core.ID{k.own})
		sure(s.Do(t.Context(), record))
	}
	k.share()
	month := k.firstMonth(k.lead)
	expect.Equal(t, month.Nights, 3)
	expect.Equal(t, month.List.Total(), month.Owed)
	expect.Equal(t, month.Hosts[0].Lines[0].Disputed, false)
	expect.Equal(t, k.hasTask(k.lead, "rent_sent_twice"), true)
}

func TestAnExportAsPlannedSavesEverythingOrNothing(t *testing.T) {
	k := newOverdueStay(t, 3)
	_, record := k.firstMonth(k.lead).AsPlanned([]core.ID{k.own})
	k.do(k.hana, k.firstMonth(k.hana).List)
	_, err := k.lead.Do(t.Context(), record)
	expect.Equal(t, core.CodeOf(err), core.Changed, "a colleague exported first")
	expect.Len(t, k.firstMonth(k.lead).Additions, 1)

	_, record = k.firstMonth(k.lead).AsPlanned([]core.ID{k.own})
	k.do(k.hana, bookings.MarkArrived{Booking: k.own, On: k.dates.From + 1})
	_, err = k.lead.Do(t.Context(), record)
	expect.Equal(t, core.CodeOf(err), core.Changed, "the host knew better")
	expect.Len(t, sure(k.lead.PaymentBooks(t.Context(), "RXX")).Exports, 1)
}

func TestHomesEstimateFollowsALaterLanding(t *testing.T) {
	k := newOverdueStay(t, 40)
	estimate := func() string { return shown(t, k.lead, today.Query{Kind: "rent_not_sent"}) }
	before := estimate()
	d := sure(k.lead.ArrivalDetail(t.Context(), k.guest))
	seen := d.Seen()
	seen.Facts.At = core.LandingOn(k.dates.From + 5)
	k.do(k.lead, arrivals.ChangeArrival{Arrival: k.guest, Facts: seen.Facts, Personal: &seen.Personal})
	addition := k.firstMonth(k.lead).Additions[0]
	expect.Equal(t, addition.FirstNight, k.dates.From+5)
	about := "About " + payment.Pounds((addition.Owed+50)/100*100) + " "
	expect.Lacks(t, before, about)
	expect.Contains(t, estimate(), about)
}

func TestADoubtTellsAHostNothingOfAnIncident(t *testing.T) {
	k := newOverdueStay(t, 3)
	doubt := func(s *sqlite.Store) string {
		b := sure(s.BookingDetail(t.Context(), k.own))
		_, words := probable.Begun(sure(s.KnownStays(t.Context(), []core.ID{k.own}))[k.own], &b)
		return words
	}
	before := doubt(k.hana)
	expect.Equal(t, doubt(k.lead), "")
	k.do(k.lead, safety.Report{Booking: k.own, Kind: safety.KindMoney, Text: "She was asked for cash."})
	expect.Contains(t, doubt(k.lead), "incident")
	expect.Equal(t, doubt(k.hana), before)
}

func TestHomeCountsUnrecordedStaysSeparately(t *testing.T) {
	k := newOverdueStay(t, 3)
	counts := func() []int {
		h := sure(k.lead.Home(t.Context(), today.Query{}))
		return []int{h.Staying, h.UnrecordedGuests, h.NightsMonth, h.UnrecordedNights}
	}
	expect.Equal(t, counts(), []int{0, 1, 0, 3})
	expect.Equal(t, sure(k.coordinator.UnrecordedNights(t.Context(), nights.Filter{})).ByTrust, map[string]int{"RXX": 3})
	expect.Equal(t, len(sure(k.newHost.UnrecordedNights(t.Context(), nights.Filter{})).ByTrust), 0)
	k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
	expect.Equal(t, counts(), []int{1, 0, 3, 0})
}
