//go:build trials

package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// TestListener plays a fortnight in which plans keep failing, for people with and without Settle. Every other history has
// no relay.
func TestListener(t *testing.T) {
	playHistories(t, func(w *week, seed uint64) {
		w.noRelay, w.bounces = seed%2 == 1, 15
		w.begin()
		upsets := upsetDraws()
		for range 12 {
			w.askSomeoneWithoutSettle()
			w.askAMember()
			for range 7 {
				w.try(anyOf(w, upsets...))
			}
			w.upsetTerms()
			w.upsetTerms()
			if w.chance(75) { // or else the leads are busy
				w.tellEveryone()
			}
			w.passDay()
		}
		w.tellEveryone()
	})
}

func upsetDraws() []commandDraw {
	usual := strings.Fields(`ChangeArrival EditPersonal AcceptBooking ConfirmBooking WithdrawBooking DeclineBooking CancelBooking
		ProposeChange MarkArrived MarkNoShow MarkLeft UndoDeparture CorrectBooking AddGuest RemoveGuest Set AcceptPairing TakeBackPairing`)
	draws := where(everyDraw(), func(d commandDraw) bool {
		_, name, _ := strings.Cut(d.name, ".")
		return slices.Contains(usual, name)
	})
	answer := draw(func(s *scene) bookings.AnswerChange {
		b := s.stayThat(func(b weekStay) bool { _, isOpen := b.OpenChange(s.now()); return isOpen })
		return bookings.AnswerChange{Booking: b.ID, Agree: s.chance(50), ForHost: s.chance(30)}
	})
	late := draw(func(s *scene) bookings.AcceptExpired {
		return bookings.AcceptExpired{Request: s.stayThat(func(b weekStay) bool { return b.StateAt(s.now()) == core.StateExpired }).ID}
	})
	return append(draws, answer, answer, late, draw((*scene).proposeChange), draw((*scene).proposeChange))
}

// askSomeoneWithoutSettle often leaves the booking or match half made, so that deadlines pass.
func (w *week) askSomeoneWithoutSettle() {
	c := w.newScene().recordArrival()
	c.Facts.Nights += 7
	lead, host := w.leads[c.Facts.Org], anyOf(w, w.hosts[3:]...)
	g, listing := w.guest(w.must(lead, c)), w.importedRoom(host.org, host.id)
	w.must(w.leads[host.org], listing)
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import })
	stay := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{g.ID}, Dates: w.nightsOf(g)})
	if w.chance(75) {
		w.attempt(w.leads[host.org], bookings.AcceptBooking{Booking: stay})
		w.shareAll()
	}
	if w.chance(70) {
		w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	}
	if w.chance(50) {
		offer := w.attempt(w.leads[host.org], volunteers.MakeOffer{Facts: w.offerOf(host)})
		match := w.attempt(lead, volunteers.AskVolunteer{Offer: offer, Arrival: g.ID})
		if w.chance(60) {
			w.attempt(w.leads[host.org], volunteers.AcceptPairing{Pairing: match})
		}
	}
}

// askAMember books a host who reads Home, and may then ask for other dates.
func (w *week) askAMember() {
	if w.chance(50) {
		w.findHelp()
		return
	}
	c := w.newScene().recordArrival()
	c.Facts.Nights += 7
	lead, host := w.leads[c.Facts.Org], anyOf(w, w.hosts[:3]...)
	g := w.guest(w.must(lead, c))
	room := w.must(host, w.listing(w.must(host, rooms.AddHome{LodgerLimit: 4, Address: w.address()})))
	nights := w.nightsOf(g)
	stay := w.attempt(lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{g.ID}, Dates: nights})
	w.attempt(host, bookings.AcceptBooking{Booking: stay})
	w.shareAll()
	if w.chance(80) {
		w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	}
	if w.chance(50) {
		w.attempt(host, bookings.ProposeChange{Booking: stay, Dates: core.Range{From: nights.From, To: nights.To - 1}})
	}
}

func (w *week) tellEveryone() {
	w.shareAll()
	defer w.holdClock()()
	w.sendEmails()
	asked := len(w.matches()) // a lead's computer may ask another volunteer meanwhile
	w.checkTold()
	for _, g := range w.guests {
		lead := w.leads[g.Facts.Org]
		p := sure(pack.Read(w.t.Context(), lead.store, g.ID, w.clock.now))
		w.checkPack(&leadDesk{lead: lead}, g, p, textIn(p.Document()))
	}
	if again := w.sendEmails(); len(again) > len(w.matches())-asked {
		w.breaks("told", "a second round has more emails: %s", again)
	}
}
