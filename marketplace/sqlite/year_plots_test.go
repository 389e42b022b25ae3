//go:build trials

package sqlite_test

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// A plot is a few commands about the same people, which chance would seldom put in a row. Each history has one. A plot
// checks nothing itself, and any of its commands may be refused.
var weekPlots = []func(*week){(*week).reportHost, (*week).stopDriver, (*week).mergeBeds}

func (w *week) attempt(by *colleague, command command.Command) (began core.ID) {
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

func (w *week) book(g *weekGuest, r *core.Room) core.ID {
	id := w.attempt(w.leads[g.Facts.Org], bookings.RequestBooking{Room: r.ID, Arrivals: []core.ID{g.ID}, Dates: w.nightsOf(g)})
	w.attempt(w.leads[r.Facts.HostOrg], bookings.AcceptBooking{Booking: id})
	w.shareAll()
	w.attempt(w.leads[g.Facts.Org], bookings.ConfirmBooking{Booking: id})
	return id
}

func (w *week) delay(g *weekGuest) {
	facts, personal := g.Facts, g.personal
	facts.At, personal.Flight = w.landing(facts.At.Date()), w.unique("VS1%03d")
	w.attempt(w.leads[facts.Org], arrivals.ChangeArrival{Arrival: g.ID, Facts: facts, Personal: &personal})
}

func (w *week) reportHost() {
	s := w.newScene()
	room := s.roomThat(func(r *core.Room) bool { return hasComputer(w.hostOf(r)) && !w.hostOf(r).stopped })
	if s.impossible {
		return
	}
	g, lead := w.newGuest()
	host, stay, longer := w.hostOf(room), w.book(g, room), w.nightsOf(g)
	longer.To += 2
	w.attempt(lead, bookings.ProposeChange{Booking: stay, Side: core.SideGuest, Dates: longer})
	w.attempt(lead, safety.Report{Booking: stay, Kind: safety.KindSafety, Text: w.words()})
	w.attempt(host, bookings.AnswerChange{Booking: stay, Agree: true})
	w.delay(g)
	w.attempt(lead, bookings.CancelBooking{Booking: stay, Side: core.SideGuest})
	w.attempt(w.coordinator, anyOf[command.Command](w,
		members.ChangeRoles{Person: host.id, Org: g.Facts.Org, Roles: host.roles | core.RoleLead},
		safety.ResumePlacements{Subject: host.id, Note: w.words()}))
}

func (w *week) stopDriver() {
	g, lead := w.newGuest()
	driver := w.newScene().memberWho(func(c *colleague) bool { return isCurrent(c) && !c.stopped && c.org == w.node.org })
	facts := w.offerOf(driver)
	facts.Kind = core.OfferPickup
	pickup := w.attempt(lead, volunteers.AskVolunteer{Offer: w.attempt(w.leads[driver.org], volunteers.MakeOffer{Facts: facts}), Arrival: g.ID})
	w.attempt(w.leads[driver.org], volunteers.AcceptPairing{Pairing: pickup})
	w.attempt(lead, safety.StopPlacements{Subject: driver.id})
	w.delay(g)
}

func (w *week) mergeBeds() {
	s, duplicate := w.newScene(), w.duplicate()
	other := s.roomThat(func(r *core.Room) bool { return w.hostOf(r) == duplicate })
	keep := s.roomThat(func(r *core.Room) bool { return w.hostOf(r) != duplicate && w.hostOf(r).org == duplicate.org })
	if s.impossible {
		return
	}
	first, _ := w.newGuest()
	w.book(first, other)
	w.attempt(w.coordinator, merge.Merge{Keep: w.hostOf(keep).id, Duplicate: duplicate.id})
	if clashAlready(w.rooms[keep.ID], w.rooms[other.ID]) {
		return
	}
	w.attempt(w.coordinator, merge.KeepListing{Keep: keep.ID, Other: other.ID})
	w.shareAll()
	w.attempt(w.coordinator, rooms.OpenDates{Room: keep.ID, Ranges: []core.Range{w.nightsOf(first)}})
	second, _ := w.newGuest()
	w.book(second, keep)
}
