//go:build trials

package payment_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestAHostsMoneyAddsUp plays stays around 6 April, at rents that need rounding, with sharers and every kind of payer.
func TestAHostsMoneyAddsUp(t *testing.T) {
	terms := []core.PaymentTerms{
		{Payer: core.PayerTrust},
		{Payer: core.PayerTrust},
		{Payer: core.PayerTrust, Nights: 17},
		{Payer: core.PayerTrust, Nights: 9, ViaTrust: true},
		{Payer: core.PayerGuest},
		{Payer: core.PayerGuest, ViaTrust: true},
	}
	seen := map[string]bool{}
	for seed := range uint64(12) {
		h := &rentHistory{t: t, random: rand.New(rand.NewPCG(seed, 2)), org: "RA2"}
		h.store, h.clock = storetest.Found(t)
		h.clock.RunOn(t, int(rooms.TaxYearOf(h.today()).To-h.today())-25, h.store)
		h.began = h.today()
		guests := map[core.ID][]core.ID{}
		book := func() {
			nights := core.Range{From: h.today(), To: h.today() + core.Date(20+h.random.IntN(50))}
			room := storetest.Do(t, h.store, rooms.ListRoom{Words: rooms.RoomWords{Title: "Attic"}, Week: core.Pence(60_00 + h.random.IntN(30_00)), Live: true, Facts: core.RoomFacts{
				HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Guests: 2,
				Pending: true, Import: [16]byte{1, byte(len(h.stays))},
			}}).Subjects[0]
			storetest.Do(t, h.store, rooms.NameOwner{Room: room, Person: storetest.PersonAt(t, h.store)})
			var party []core.ID
			for i := range 1 + h.random.IntN(2) {
				party = append(party, storetest.Do(t, h.store, storetest.Nurse(nights.From, "Ada", fmt.Sprint("Guest", len(h.stays), i), func(c *arrivals.RecordArrival) {
					c.Personal.Email, c.Personal.Reference = "", ""
				})).Began[0])
			}
			id := storetest.Do(t, h.store, bookings.RequestBooking{Room: room, Arrivals: party, Dates: nights}).Began[0]
			storetest.Do(t, h.store, bookings.AcceptBooking{Booking: id})
			storetest.Do(t, h.store, bookings.ConfirmBooking{Booking: id})
			storetest.Do(t, h.store, bookings.MarkArrived{Booking: id, On: nights.From})
			h.stays, guests[id] = append(h.stays, &rentStay{id: id, nights: nights}), party
		}
		try := func(c command.Command) { _, _ = h.store.Do(t.Context(), c) } // a random step may be refused
		wait := func() { h.clock.RunOn(t, 1+h.random.IntN(12), h.store) }
		setPayer := func() { try(payment.Set{Booking: h.anyStay().id, Terms: terms[h.random.IntN(len(terms))]}) }
		export := func() { try(h.anyMonth().List) }
		pay := func() { try(h.anyMonth().MarkPaid(h.today())) }
		sharerLeaves := func() {
			s := h.anyStay()
			try(bookings.RemoveGuest{Booking: s.id, Arrival: guests[s.id][0], On: max(s.nights.From+1, h.today()-8)})
		}
		steps := []func(){wait, wait, wait, book, setPayer, setPayer, export, export, pay, h.shorten, sharerLeaves}
		book()
		for range 40 {
			steps[h.random.IntN(len(steps))]()
			y, rent := storetest.Must(h.store.OwnYear(t.Context())), storetest.Must(h.store.HostRent(t.Context(), storetest.PersonAt(t, h.store)))
			expect.Equal(t, y.Earned(), storetest.EarnedThisYear(t, h.store, h.today()), seed, y)
			expect.Equal(t, y.Other, 0, seed, y)
			expect.Equal(t, y.Sent+y.NotSent+y.Reductions+y.Earlier, rent.Total(payment.Sent)+rent.Total(payment.NotSent), seed, y)
			for part, sum := range map[string]core.Pence{
				"paid": y.Paid, "sent": y.Sent, "not sent": y.NotSent, "reductions": -y.Reductions, "guests": y.FromGuests,
				"no payer": y.NoPayer, "earlier": y.Earlier,
			} {
				expect.Equal(t, sum > 0 && sum < 1_00, false, "only rounding", seed, part, y)
				if sum > 0 && rooms.TaxYearOf(h.today()).From > h.began {
					seen[part] = true
				}
			}
		}
	}
	expect.Equal(t, len(seen), 7, seen)
}
