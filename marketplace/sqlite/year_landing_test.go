//go:build trials

package sqlite_test

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// The fourth promise also covers the landing: pack, host, driver and Gaps agree on the first night and on who has a driver.

// visit is a trust's check of a person's house or, without one, of the person.
type visit struct {
	person   *colleague
	org      string
	home     core.ID
	district string // a room in another one is in another house
}

func (w *week) noteApproval(command command.Command) {
	moved := func(home core.ID) {
		for v := range w.visits {
			w.visits[v] = w.visits[v] && (home.IsZero() || v.home != home)
		}
	}
	switch c := command.(type) {
	case safety.Approve:
		who := w.person(c.People[0])
		rooms := where(inOrder(w.rooms), func(r *core.Room) bool { return w.hostOf(r) == who })
		w.visits[visit{who, who.org, core.ID{}, ""}] = !c.Withdraw
		for _, r := range rooms {
			w.visits[visit{who, who.org, r.Facts.Home, r.Facts.Outcode}] = !c.Withdraw
		}
		who.checksCarried = who.checksCarried || len(rooms) == 0
	case members.ChangeRoles: // a trust's own checks count again if the person comes back to it
		who := w.person(c.Person)
		who.approved = who.approved || w.visits[visit{who, c.Org, core.ID{}, ""}]
	case rooms.ChangeHome:
		moved(c.Home)
	case rooms.GiveAddress:
		moved(c.Home)
	case bookings.KeepRoom:
		w.kept[c.Booking] = true
	case volunteers.KeepVolunteer:
		w.kept[c.Pairing] = true
	}
}

// isBarred reports whether a room lacks a required approval. The model does not follow checks from one record to another,
// or to a room that was listed as somebody else's or nobody's.
func (w *week) isBarred(r *core.Room) bool {
	if r.Facts.OfOrganisation() { // it has no host to approve
		return false
	}
	host := w.hostOf(r)
	if w.required && (host.checksCarried || isClaimedByAnother(r)) {
		return sure(w.coordinator.store.RoomDetail(w.t.Context(), r.ID)).Clearance.Barred()
	}
	return w.required && !w.visits[visit{host, host.org, r.Facts.Home, r.Facts.Outcode}]
}

// isKept reports whether a lead has chosen to go ahead, and has not been asked again.
func (w *week) isKept(agreement, guest core.ID) bool {
	return w.kept[agreement] && !w.isQuestioned(agreement, guest, command.CauseUnapproved)
}

// isQuestioned asks the lead's computer about what the model does not follow. The pages must still agree with the answer.
func (w *week) isQuestioned(agreement, guest core.ID, cause command.GapCause) bool {
	var all []command.Objection
	expect.NoError(w.t, w.leads[w.guest(guest).Facts.Org].store.WithView(w.t.Context(), func(v command.View) (err error) {
		if b := w.stay(agreement); b.Booking != nil {
			all, err = bookings.Objections(v, b.room, b.Booking)
			return err
		}
		p := firstWhere(w.matches(), func(p weekMatch) bool { return p.ID == agreement })
		all, err = volunteers.Objections(v, p.offer, p.Pairing)
		return err
	}))
	return slices.ContainsFunc(all, func(o command.Objection) bool { return o.Cause == cause })
}

func (w *week) canHelp(p weekMatch) bool {
	helper, guest := w.person(p.offer.Facts.Volunteer), p.Facts.Arrival
	switch {
	case helper.stopped, helper.left, w.isQuestioned(p.ID, guest, command.CauseAway):
		return false
	case helper.checksCarried:
		return !w.isQuestioned(p.ID, guest, command.CauseUnapproved)
	}
	return !w.required || w.visits[visit{helper, helper.org, core.ID{}, ""}] || w.isKept(p.ID, guest)
}

func outsideBeds(g *weekGuest) (all []core.Range) {
	for _, a := range g.Arranged {
		if a.Gap == core.GapBed {
			all = append(all, a.Days)
		}
	}
	return all
}

func (w *week) checkLanding(desk *leadDesk, g *weekGuest, pack string) {
	if slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool { return !b.ArrivedOn.IsZero() }) {
		return
	}
	night := core.Range{From: g.Facts.At.Date(), To: g.Facts.At.Date() + 1}
	outside := slices.ContainsFunc(outsideBeds(g), night.Overlaps)
	beds := where(w.staysOf(g), func(b weekStay) bool { return !outside && w.isUsable(b) && b.Dates.Overlaps(night) })
	hasHome := !g.Housing.From.IsZero() && g.Housing.From <= night.From
	outside = outside || hasHome && len(beds) == 0 && !slices.ContainsFunc(w.bedless(g), night.Overlaps)
	noRoom := regexp.MustCompile("From " + night.From.Time().Format("2 January") + ".*\nNo room is confirmed")
	if has := !noRoom.MatchString(pack); has != (outside || slices.ContainsFunc(beds, isFirm)) {
		w.breaks("agree", "the pack has a bed for the first night of %s: %t. It says %.600q", w.nameOf(g.ID), has, pack)
	}
	drivers, known := w.checkWhoHasADriver(desk, g, pack)
	for _, p := range drivers {
		w.checkDestination(desk, p, outside, beds)
	}
	for _, b := range where(beds, func(b weekStay) bool { return isFirm(b) && b.Dates.From == night.From }) {
		host := w.hostOf(b.room)
		if !hasComputer(host) || b.room.Facts.Host != host.id {
			continue
		}
		her := firstWhere(sure(host.store.Plan(w.t.Context(), b.ID)).Guests, func(x coming.Guest) bool { return x.Arrival == g.ID })
		met := her.Pickup.Driver != "" && !her.Pickup.InDoubt
		if her.Lands != g.Facts.At || known && met != (len(drivers) > 0) {
			w.breaks("agree", "the host of %s expects %s with %+v", w.nameOf(b.ID), her.Lands, her.Pickup)
		}
	}
}

// checkWhoHasADriver returns her drivers, and whether a host's computer can tell that.
func (w *week) checkWhoHasADriver(desk *leadDesk, g *weekGuest, pack string) (drivers []weekMatch, known bool) {
	asked := where(w.matches(), func(p weekMatch) bool {
		open := slices.Contains([]core.PairingState{core.PairingAsked, core.PairingAccepted, core.PairingDone, core.PairingEnded}, p.StateAt(w.now()))
		return open && p.Facts.Arrival == g.ID && p.offer.Facts.Kind == core.OfferPickup
	})
	if g.ArrangedFor(core.GapPickup) || slices.ContainsFunc(asked, func(p weekMatch) bool {
		return p.State != core.PairingAccepted || p.Facts.At != g.Facts.At && p.Facts.At.Date() == g.Facts.At.Date() // a driver may wait
	}) {
		return nil, false
	}
	drivers = where(asked, func(p weekMatch) bool { return p.Facts.At == g.Facts.At && w.canHelp(p) })
	if met := strings.Contains(pack, "will meet you"); met != (len(drivers) > 0) {
		w.breaks("agree", "the pack says that %s has a driver: %t", w.nameOf(g.ID), met)
	}
	row := firstWhere(desk.gaps.Rows, func(r arrivals.GapRow) bool { return r.Arrival == g.ID })
	lacks := slices.ContainsFunc(row.Lacks, func(l arrivals.Lack) bool {
		return l.Want == arrivals.WantPickup && (len(drivers) == 0 || l.Gap == nil || l.Gap.Kind == core.GapPickup)
	})
	if due := g.Facts.At.Date() <= w.today()+guests.PickupAhead; due && lacks == (len(drivers) > 0) {
		w.breaks("agree", "Gaps says that %s needs a driver: %t", w.nameOf(g.ID), lacks)
	}
	return drivers, len(drivers) == len(asked)
}

// checkDestination allows for a driver's computer not knowing of a stop, if the lead is asked to tell them.
func (w *week) checkDestination(desk *leadDesk, p weekMatch, outside bool, beds []weekStay) {
	driver := w.record(p.offer.Facts.Volunteer)
	toTell := strings.Contains(textIn(desk.tasks), "the address for "+w.nameOf(p.Facts.Arrival)+" Invented is changing")
	if !hasComputer(driver) || w.kept[p.ID] || toTell {
		return
	}
	going := sure(driver.store.Plan(w.t.Context(), p.ID)).Going
	goesHome := !w.guest(p.Facts.Arrival).Housing.From.IsZero() && strings.Contains(going, "their own home (ask the lead")
	right := going == "" || goesHome
	if outside {
		right = strings.Contains(going, "their lead has arranged") || goesHome
	} else if len(beds) > 0 {
		right = slices.ContainsFunc(beds, func(b weekStay) bool { return strings.HasSuffix(going, b.room.Facts.Outcode) })
	}
	if !right {
		w.breaks("agree", "the driver is sent to %q for %s", going, w.nameOf(p.ID))
	}
}
