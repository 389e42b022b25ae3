//go:build trials

package sqlite_test

import (
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/safety"
)

// A plot is a few commands about the same people, which chance would seldom put in a row. Each history has one. A plot
// checks nothing itself, and any of its commands may be refused.
var weekPlots = []func(*week){(*week).reportHost, (*week).stopDriver, (*week).mergeBeds}

func (w *week) attempt(by *colleague, command m.Command) (began m.ID) {
	if r, _ := w.do(by, command); len(r.Began) > 0 {
		began = r.Began[0]
	}
	return began
}

func (w *week) newGuest() (*weekGuest, *colleague) {
	c := w.newScene().recordArrival()
	c.Facts.At = w.landing(w.today() + 12)
	return w.guest(w.must(w.leads[c.Facts.Org], c)), w.leads[c.Facts.Org]
}

func (w *week) book(g *weekGuest, r *m.Room) m.ID {
	id := w.attempt(w.leads[g.Facts.Org], m.RequestBooking{Room: r.ID, Arrivals: []m.ID{g.ID}, Dates: w.nightsOf(g)})
	w.attempt(w.leads[r.Facts.HostOrg], m.AcceptBooking{Booking: id})
	w.shareAll()
	w.attempt(w.leads[g.Facts.Org], m.ConfirmBooking{Booking: id})
	return id
}

func (w *week) delay(g *weekGuest) {
	facts, personal := g.Facts, g.personal
	facts.At, personal.Flight = w.landing(facts.At.Date()), w.unique("VS1%03d")
	w.attempt(w.leads[facts.Org], m.ChangeArrival{Arrival: g.ID, Facts: facts, Personal: &personal})
}

func (w *week) reportHost() {
	s := w.newScene()
	room := s.roomThat(func(r *m.Room) bool { return hasComputer(w.hostOf(r)) && !w.hostOf(r).stopped })
	if s.impossible {
		return
	}
	g, lead := w.newGuest()
	host, stay, longer := w.hostOf(room), w.book(g, room), w.nightsOf(g)
	longer.To += 2
	w.attempt(lead, m.ProposeChange{Booking: stay, Side: m.SideGuest, Dates: longer})
	w.attempt(lead, safety.Report{Booking: stay, Kind: safety.KindSafety, Text: w.words()})
	w.attempt(host, m.AnswerChange{Booking: stay, Agree: true})
	w.delay(g)
	w.attempt(lead, m.CancelBooking{Booking: stay, Side: m.SideGuest})
	w.attempt(w.coordinator, anyOf[m.Command](w,
		m.ChangeRoles{Person: host.id, Org: g.Facts.Org, Roles: host.roles | m.RoleLead},
		safety.ResumePlacements{Subject: host.id, Note: w.words()}))
}

func (w *week) stopDriver() {
	g, lead := w.newGuest()
	driver := w.newScene().memberWho(func(c *colleague) bool { return isCurrent(c) && !c.stopped && c.org == w.node.org })
	facts := w.offerOf(driver)
	facts.Kind = m.OfferPickup
	pickup := w.attempt(lead, m.AskVolunteer{Offer: w.attempt(w.leads[driver.org], m.MakeOffer{Facts: facts}), Arrival: g.ID})
	w.attempt(w.leads[driver.org], m.AcceptPairing{Pairing: pickup})
	w.attempt(lead, safety.StopPlacements{Subject: driver.id})
	w.delay(g)
}

func (w *week) mergeBeds() {
	s, duplicate := w.newScene(), w.duplicate()
	other := s.roomThat(func(r *m.Room) bool { return w.hostOf(r) == duplicate })
	keep := s.roomThat(func(r *m.Room) bool { return w.hostOf(r) != duplicate && w.hostOf(r).org == duplicate.org })
	if s.impossible {
		return
	}
	first, _ := w.newGuest()
	w.book(first, other)
	w.attempt(w.coordinator, membermerge.Merge{Keep: w.hostOf(keep).id, Duplicate: duplicate.id})
	if clashAlready(w.rooms[keep.ID], w.rooms[other.ID]) {
		return
	}
	w.attempt(w.coordinator, membermerge.KeepListing{Keep: keep.ID, Other: other.ID})
	w.shareAll()
	w.attempt(w.coordinator, m.OpenDates{Room: keep.ID, Ranges: []m.Range{w.nightsOf(first)}})
	second, _ := w.newGuest()
	w.book(second, keep)
}
