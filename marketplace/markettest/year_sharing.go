package markettest

import (
	"math/rand/v2"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// drawSharing adds 2 people who each share a room and a car with a newcomer. One will not come, and the other moves out.
// The diary follows only the newcomers, whose beds and nights must be as if they had never shared.
func (y *year) drawSharing(r *rand.Rand, add func(core.Date, string, func(*year, *rand.Rand))) {
	for i, name := range []string{"Yusuf Y.", "Xenia X."} {
		n := y.newcomers[i]
		mate := &newcomer{n: len(y.newcomers), name: name, sharesWith: n}
		y.newcomers = append(y.newcomers, mate)
		// The newcomer is recorded earlier on the same day, so no lead has booked for them yet.
		add(n.recorded, name+" is to share a room and a car with "+n.name, func(y *year, r *rand.Rand) { y.share(mate, r) })
		if i == 0 {
			add(n.lands.Date()-core.Date(1+r.IntN(10)), name+" will not come", func(y *year, _ *rand.Rand) { y.stayAway(mate) })
		} else {
			add(n.lands.Date()+core.Date(3+r.IntN(3)), name+" finds a home", func(y *year, _ *rand.Rand) { y.moveOut(mate) })
		}
	}
}

func (y *year) share(mate *newcomer, r *rand.Rand) {
	n := mate.sharesWith
	mate.org, mate.firstOrg, mate.lands, mate.airport, mate.nights = n.org, n.org, n.lands, n.airport, n.nights
	lead := y.leadOf(n.org)
	if !lead.knows(n) {
		return
	}
	y.record(mate)
	party, nights := []core.ID{n.id, mate.id}, lead.d.replica().arrivals[n.id].Facts.Wanted()
	for _, room := range shuffled(r, sorted(y.hosts)) {
		if y.try(lead, bookings.RequestBooking{Room: room, Arrivals: party, Dates: nights}) {
			y.count("shared rooms")
			break
		}
	}
	for _, car := range shuffled(r, sorted(y.drivers)) {
		if y.try(lead, volunteers.AskVolunteer{Offer: car, Arrival: n.id}) {
			if y.try(lead, volunteers.AskVolunteer{Offer: car, Arrival: mate.id}) {
				y.count("shared cars")
			}
			break
		}
	}
}

// moveOut closes a record as the window does, which also ends all that is open for that person.
func (y *year) moveOut(mate *newcomer) {
	lead := y.leadOf(mate.org)
	if !lead.knows(mate) {
		return
	}
	open := arrivals.Agreed{Bookings: sorted(lead.d.replica().stays[mate.id])}
	y.sparingOthers(lead, mate, func() {
		y.try(lead, arrivals.CloseArrival{Arrival: mate.id, Reason: core.ReasonFoundOwnHome, Open: &open})
	})
}

// sparingOthers checks that what a lead does for a closed record leaves the person they shared with lacking nothing new.
func (y *year) sparingOthers(lead *colleague, mate *newcomer, act func()) {
	n := mate.sharesWith
	if n == nil {
		act()
		return
	}
	before := lead.d.Gaps(n.id)
	act()
	for _, g := range lead.d.Gaps(n.id) {
		missing := g.Kind == core.GapBed || g.Kind == core.GapPickup
		known := slices.ContainsFunc(before, func(was command.Gap) bool { return was.Kind == g.Kind && was.Nights == g.Nights })
		if missing && !known && lead.d.replica().arrivals[mate.id].Closed {
			y.breaks("shared", "%s acts for %s, and now %s lacks something: %+v", lead.name, mate.name, n.name, g)
		}
	}
}
