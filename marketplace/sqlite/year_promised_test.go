//go:build trials

package sqlite_test

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// Once the leads have done their tasks, the trust's share that each host last heard is what the exports would pay, or
// she has heard that rent starts when her guest comes.

const rentStarts, whenTheyCome = "start of the rent", "when they come"

// rentStartIn takes figures that come without the warning to be firm.
func rentStartIn(words string) belief {
	switch {
	case strings.Contains(words, "Rent starts on the night your guest comes"):
		return belief{rentStarts: whenTheyCome}
	case sharesIn(words) != nil:
		return belief{rentStarts: ""}
	}
	return nil
}

// termsAsHeard is termsOf, except while a landing is late and the host knows that rent starts when her guest comes. She
// may then have heard sums that count from a landing, including one that has since moved.
func (w *week) termsAsHeard(b *core.Booking, heard belief) belief {
	terms := w.termsOf(b)
	landsLate := !slices.ContainsFunc(b.Guests(), func(id core.ID) bool { return w.guest(id).Facts.At.Date() <= b.Dates.From+1 })
	if !b.ArrivedOn.IsZero() || !landsLate || w.beliefs[b.ID][rentStarts] != whenTheyCome {
		return terms
	}
	for _, sum := range []string{trustShare, guestShare, "total"} {
		landed := *b
		for night := b.Dates.From + 1; night < b.Dates.To && heard[sum] != "" && heard[sum] != terms[sum]; night++ {
			landed.ArrivedOn = night
			if w.termsOf(&landed)[sum] == heard[sum] {
				terms[sum] = heard[sum]
			}
		}
	}
	return terms
}

// checkPromised leaves a recorded arrival to the third promise, which compares the same share.
func (w *week) checkPromised(b weekStay) {
	host, heard := w.hostOf(b.room), w.beliefs[b.ID]
	isSilenced := host == noHost || host.left || host.stopped
	if isSilenced || b.State != core.StateConfirmed || heard[trustShare] == "" || w.truthOfStay(b)[trustShare] == "" {
		return
	}
	if slices.ContainsFunc(b.Guests(), func(id core.ID) bool { return !w.isToLand(w.guest(id)) }) { // a task asks when she came
		return
	}
	paid := *b.Booking
	paid.ArrivedOn = sure(w.coordinator.store.KnownStays(ctx, []core.ID{b.ID}))[b.ID].FirstNight()
	if share := w.sharesOf(&paid)[trustShare]; share != heard[trustShare] && heard[rentStarts] != whenTheyCome {
		w.breaks("promised", "%s expects %s, but the exports would pay %s (%s)", host.name, heard[trustShare], share, w.nameOf(b.ID))
	}
	w.saved["a promise of rent"]++
}

// upsetFirstNights books guests who do not fly straight to their room on its first night.
func (w *week) upsetFirstNights() {
	upsets := []func(*colleague, *weekGuest, *colleague){w.landLate, w.startWorkLater, w.dropHotel, w.extendAsAgreed}
	for _, i := range w.Perm(len(upsets)) {
		hosts := where(w.hosts[3:5], func(h *colleague) bool { return !h.left && !h.stopped && w.leads[h.org] != nil })
		if len(hosts) == 0 {
			return
		}
		host, arrival := anyOf(w, hosts...), w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = host.org, w.landing(w.today()+5), 14
		lead := w.leads[host.org]
		upsets[i](lead, w.guest(w.must(lead, arrival)), host)
	}
}

// bookAndTell reports false if the host cannot be booked, for example without an approval.
func (w *week) bookAndTell(lead *colleague, g *weekGuest, host *colleague, nights core.Range) (weekStay, bool) {
	listing := w.importedRoom(host.org, host.id)
	w.must(lead, listing)
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import })
	stay := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{g.ID}, Dates: nights})
	w.attempt(lead, bookings.AcceptBooking{Booking: stay})
	w.shareAll()
	w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	w.tellHosts()
	b := w.stay(stay)
	return b, b.Booking != nil && b.State == core.StateConfirmed
}

func (w *week) tellHosts() {
	w.shareAll()
	defer w.holdClock()()
	w.sendEmails()
	w.checkTold()
}

// expectFirmRent is for a first night that must not have moved.
func (w *week) expectFirmRent(b weekStay) {
	w.tellHosts()
	first := sure(w.coordinator.store.KnownStays(ctx, []core.ID{b.ID}))[b.ID].FirstNight()
	if first != b.Dates.From || w.beliefs[b.ID][rentStarts] == whenTheyCome {
		w.breaks("promised", "the rent of %s starts on %s, and its host heard %q", w.nameOf(b.ID), first, w.beliefs[b.ID][rentStarts])
	}
}

// landLate may keep the dates before or after the host has heard, and may then undo that.
func (w *week) landLate(lead *colleague, g *weekGuest, host *colleague) {
	b, booked := w.bookAndTell(lead, g, host, w.nightsOf(g))
	if !booked {
		return
	}
	later := g.Facts
	later.At = w.landing(b.Dates.From + core.Date(2+w.IntN(6)))
	w.must(lead, arrivals.ChangeArrival{Arrival: g.ID, Facts: later, Personal: &g.personal})
	if w.chance(60) {
		w.tellHosts()
	}
	w.must(lead, arrivals.Arrange{Arrival: g.ID, Gap: core.GapAstray})
	w.expectFirmRent(b)
	if w.chance(50) {
		w.must(lead, arrivals.Unarrange{Arrival: g.ID, Gap: core.GapAstray})
		w.tellHosts()
	}
}

func (w *week) startWorkLater(lead *colleague, g *weekGuest, host *colleague) {
	firstDay := g.Facts.At.Date()
	w.must(lead, arrivals.SetFirstWorkingDay{Arrival: g.ID, FirstDay: firstDay, InUK: true})
	if b, booked := w.bookAndTell(lead, g, host, core.Range{From: firstDay - core.Date(1+w.IntN(3)), To: firstDay + 14}); booked {
		w.must(lead, arrivals.SetFirstWorkingDay{Arrival: g.ID, FirstDay: firstDay + core.Date(w.IntN(4))})
		w.expectFirmRent(b)
	}
}

func (w *week) dropHotel(lead *colleague, g *weekGuest, host *colleague) {
	nights := w.nightsOf(g)
	w.must(lead, arrivals.Arrange{Arrival: g.ID, Gap: core.GapBed, Nights: core.Range{From: nights.From, To: nights.From + 3}})
	b, booked := w.bookAndTell(lead, g, host, core.Range{From: nights.From + 3, To: nights.To})
	if !booked {
		return
	}
	w.must(lead, bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: nights})
	w.tellHosts()
	w.must(lead, bookings.AnswerChange{Booking: b.ID, Agree: true})
	w.must(lead, arrivals.Unarrange{Arrival: g.ID, Gap: core.GapBed})
	w.tellHosts()
	if !strings.Contains(w.beliefs[b.ID]["landings"], timeOfDay(g.Facts.At)) {
		w.breaks("promised", "%s comes straight from a landing that %s has not heard", w.nameOf(g.ID), host.name)
	}
}

// extendAsAgreed goes past the trust's nights. The host has agreed to the dates, and still believes the old shares.
func (w *week) extendAsAgreed(lead *colleague, g *weekGuest, host *colleague) {
	b, booked := w.bookAndTell(lead, g, host, w.nightsOf(g))
	if !booked {
		return
	}
	w.must(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 14 + w.IntN(3)}})
	w.tellHosts()
	shares := w.sharesOf(b.Booking)
	w.must(lead, bookings.CorrectBooking{Booking: b.ID, Dates: core.Range{To: b.Dates.To + 7}, Agreed: true})
	w.learn(b.ID, shares)
	w.tellHosts()
}
