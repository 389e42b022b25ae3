//go:build trials

package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// TestAHostsMoneyAddsUp plays stays around 6 April, at rents that need rounding, with sharers and every kind of payer.
func TestAHostsMoneyAddsUp(t *testing.T) {
	terms := []m.PaymentTerms{
		{Payer: m.PayerTrust},
		{Payer: m.PayerTrust},
		{Payer: m.PayerTrust, Nights: 17},
		{Payer: m.PayerTrust, Nights: 9, ViaTrust: true},
		{Payer: m.PayerGuest},
		{Payer: m.PayerGuest, ViaTrust: true},
	}
	seen := map[string]bool{}
	for seed := range uint64(12) {
		h := &rentHistory{t: t, random: rand.New(rand.NewPCG(seed, 2)), org: "RA2"}
		h.store, h.clock = found(t)
		h.clock.runOn(t, int(h.today().TaxYear().To-h.today())-25, h.store)
		h.began = h.today()
		guests := map[m.ID][]m.ID{}
		book := func() {
			nights := m.Range{From: h.today(), To: h.today() + m.Date(20+h.random.IntN(50))}
			room := do(t, h.store, m.ListRoom{Words: m.RoomWords{Title: "Attic"}, Week: m.Pence(60_00 + h.random.IntN(30_00)), Live: true, Facts: m.RoomFacts{
				HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: m.Cell{Lat: 5124, Lon: -60}, Guests: 2,
				Pending: true, Import: [16]byte{1, byte(len(h.stays))},
			}}).Subjects[0]
			do(t, h.store, m.NameOwner{Room: room, Person: personAt(t, h.store)})
			var party []m.ID
			for i := range 1 + h.random.IntN(2) {
				party = append(party, do(t, h.store, nurse(nights.From, "Ada", fmt.Sprint("Guest", len(h.stays), i), func(c *m.RecordArrival) {
					c.Personal.Email, c.Personal.Reference = "", ""
				})).Began[0])
			}
			id := do(t, h.store, m.RequestBooking{Room: room, Arrivals: party, Dates: nights}).Began[0]
			do(t, h.store, m.AcceptBooking{Booking: id})
			do(t, h.store, m.ConfirmBooking{Booking: id})
			do(t, h.store, m.MarkArrived{Booking: id, On: nights.From})
			h.stays, guests[id] = append(h.stays, &rentStay{id: id, nights: nights}), party
		}
		try := func(c m.Command) { _, _ = h.store.Do(t.Context(), c) } // a random step may be refused
		wait := func() { h.clock.runOn(t, 1+h.random.IntN(12), h.store) }
		setPayer := func() { try(payment.Set{Booking: h.anyStay().id, Terms: terms[h.random.IntN(len(terms))]}) }
		export := func() { try(h.anyMonth().List) }
		pay := func() { try(h.anyMonth().MarkPaid(h.today())) }
		sharerLeaves := func() {
			s := h.anyStay()
			try(m.RemoveGuest{Booking: s.id, Arrival: guests[s.id][0], On: max(s.nights.From+1, h.today()-8)})
		}
		steps := []func(){wait, wait, wait, book, setPayer, setPayer, export, export, pay, h.shorten, sharerLeaves}
		book()
		for range 40 {
			steps[h.random.IntN(len(steps))]()
			y, rent := sure(h.store.OwnYear(t.Context())), sure(h.store.HostRent(t.Context(), personAt(t, h.store)))
			expect.Equal(t, y.Earned(), earnedThisYear(t, h.store, h.today()), seed, y)
			expect.Equal(t, y.Other, 0, seed, y)
			expect.Equal(t, y.Sent+y.NotSent+y.Reductions+y.Earlier, rent.Total(rentpaid.Sent)+rent.Total(rentpaid.NotSent), seed, y)
			for part, sum := range map[string]m.Pence{
				"paid": y.Paid, "sent": y.Sent, "not sent": y.NotSent, "reductions": -y.Reductions, "guests": y.FromGuests,
				"no payer": y.NoPayer, "earlier": y.Earlier,
			} {
				expect.Equal(t, sum > 0 && sum < 1_00, false, "only rounding", seed, part, y)
				if sum > 0 && h.today().TaxYear().From > h.began {
					seen[part] = true
				}
			}
		}
	}
	expect.Equal(t, len(seen), 7, seen)
}
