//go:build trials

package sqlite_test

import (
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestLateGuests draws the stays that a busy week seldom has time for: late, kept, shared and followed by a second room. It
// reads every story as the days pass, and then pays the rent. Each share that a page gave must be what was exported.
func TestLateGuests(t *testing.T) {
	read := playHistories(t, func(w *week, seed uint64) {
		w.noRelay = seed%2 == 1
		w.begin()
		lead := w.leads["RXX"]
		terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 9 + w.IntN(8), When: core.WeeklyInAdvance}
		w.must(lead, payment.SetDefault{Org: lead.org, From: w.today() + 2, Terms: terms})
		var parties []lateParty
		for range 3 {
			parties = append(parties, w.bookParty(lead))
		}
		w.tellEveryone()
		for _, upset := range []func(lateParty){w.delayParty, w.keepDates} {
			for _, p := range parties {
				upset(p)
			}
			w.checkStories()
			w.tellEveryone()
		}
		var promised map[core.ID]string
		for _, days := range []int{2, 2, 6} { // to the booked night, to a day between and to after every landing
			for range days {
				w.passDay()
			}
			promised = w.checkStories()
		}
		w.exportAsPlanned(lead)
		w.checkStories()
		w.tellEveryone()
		w.clock.SetDay(w.today() + 65)
		w.expectPaid(parties, promised, w.exportAsPlanned(lead))
	})
	expect.AtLeast(t, read["a trust's share"], 50)
	expect.AtLeast(t, read["a day of arrival"], 20)
}

// lateParty is one guest or 2 sharers, and their rooms in order.
type lateParty struct {
	guests []*weekGuest
	stays  []core.ID
}

func (w *week) bookParty(lead *colleague) (p lateParty) {
	first := w.today() + 2
	var guests []core.ID
	for range anyOf(w, 1, 1, 2) {
		c := w.newScene().recordArrival()
		c.Facts.Org, c.Facts.At, c.Facts.Nights, c.Facts.Needs = lead.org, w.landing(first), 24, 0
		guests = append(guests, w.must(lead, c))
		p.guests = append(p.guests, w.guest(guests[len(guests)-1]))
	}
	whole, early, later := core.Range{From: first, To: first + 24}, core.Range{From: first, To: first + 12}, core.Range{From: first + 12, To: first + 24}
	for _, nights := range anyOf(w, []core.Range{whole}, []core.Range{early, later}) {
		host := anyOf(w, w.hosts[1], w.hosts[3])
		room, answers := w.newRoomOf(host, lead)
		stay := w.must(lead, bookings.RequestBooking{Room: room, Arrivals: guests, Dates: nights})
		w.must(answers, bookings.AcceptBooking{Booking: stay})
		w.shareAll()
		w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
		p.stays, w.usedUp[stay] = append(p.stays, stay), true // the model only knows of a trust that pays for every night
	}
	return p
}

// newRoomOf also returns who answers for it.
func (w *week) newRoomOf(host, lead *colleague) (core.ID, *colleague) {
	if hasComputer(host) {
		return w.must(host, w.listing(w.must(host, rooms.AddHome{LodgerLimit: 4, Address: w.address()}))), host
	}
	listing := w.importedRoom(host.org, host.id)
	w.must(lead, listing)
	return firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import }).ID, lead
}

func (w *week) delayParty(p lateParty) {
	for _, g := range p.guests {
		facts := g.Facts
		facts.At = w.landing(facts.At.Date() + anyOf[core.Date](w, 0, 1, 3, 5, 7))
		w.must(w.leads[facts.Org], arrivals.ChangeArrival{Arrival: g.ID, Facts: facts, Personal: &g.personal})
	}
}

func (w *week) keepDates(p lateParty) {
	for _, g := range where(p.guests, func(*weekGuest) bool { return w.chance(40) }) {
		w.attempt(w.leads[g.Facts.Org], arrivals.Arrange{Arrival: g.ID, Gap: core.GapAstray})
	}
}

// exportAsPlanned records every arrival that an export offers, and returns what the trust's lists pay for each booking.
func (w *week) exportAsPlanned(lead *colleague) map[core.ID]core.Pence {
	paid := map[core.ID]core.Pence{}
	for day := w.today() - 100; day <= w.today(); day++ {
		if day.Time().Day() != 1 {
			continue
		}
		w.share(lead)
		for _, a := range storetest.Must(payment.ReadMonth(ctx, lead.store, lead.org, day, w.today())).Additions {
			w.attempt(lead, bookings.MarkArrived{Booking: a.Booking, On: a.FirstNight, AsPlanned: true})
		}
		for _, row := range storetest.Must(payment.ReadMonth(ctx, lead.store, lead.org, day, w.today())).List.Rows {
			if !row.Adjusts {
				paid[row.Booking] += row.Owed
			}
		}
	}
	return paid
}

func (w *week) expectPaid(parties []lateParty, promised map[core.ID]string, paid map[core.ID]core.Pence) {
	for _, p := range parties {
		for _, id := range p.stays {
			if share := promised[id]; share != payment.Pounds(paid[id]) && (share != "" || paid[id] > 0) {
				w.breaks("story", "the booking's page gave %q, but the exports pay %s (%s)", share, paid[id], w.nameOf(id))
			}
		}
	}
}

var billOfARoom = regexp.MustCompile(`(?m)^Your room: .* to (.*)$|^You pay your \w+: (£\S+) for \d+ nights? (from \d+ \w+)`)

// billsIn returns what a pack's email says that the guest pays, by the day on which each stay ends.
func billsIn(p *pack.Pack) map[string]string {
	_, email := p.Mailto()
	bills, stay := map[string]string{}, ""
	for _, found := range billOfARoom.FindAllStringSubmatch(strings.ReplaceAll(email, "\r", ""), -1) {
		if found[1] != "" {
			stay = found[1]
		}
		bills[stay] = strings.TrimSpace(found[2] + " " + found[3])
	}
	return bills
}

// checkBill is for a guest whom nobody has a task to update. What she last heard must be what she owes.
func (w *week) checkBill(g *weekGuest, p *pack.Pack, stays []weekStay) {
	bills := billsIn(p)
	for _, b := range stays {
		owes, isInPack := bills[b.Dates.To.Long()]
		if heard := g.bills[b.Dates.To.Long()]; isInPack && heard != owes {
			w.breaks("told", "%s last heard that she pays %q, but she owes %q (%s)", w.nameOf(g.ID), heard, owes, w.nameOf(b.ID))
		}
		w.saved["a guest's bill"]++
	}
}
