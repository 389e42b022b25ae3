package callsheet

import (
	"cmp"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// addOutdatedPickup adds the call to a taxi firm or colleague who expects another flight.
func (l *lister) addOutdatedPickup(guest *guests.ArrivalRow) {
	name, phone := guest.Personal.Collector()
	name = cmp.Or(name, "Whoever is collecting "+guest.Name)
	l.add(&item{
		contact: contact{key: contactKey{driver: name + phone}, name: name, number: phone, canDial: phone != ""},
		arrival: guest.Arrival, guest: guest.Name, what: core.OfferPickup.Label(),
		status: standing.RequestToFollowUp, why: "Flight change", due: guest.PickupGap.TellDriverBy(guest.At, core.InstantOf(l.now)),
		lines: []string{
			"The pickup was arranged for " + guest.PickupGap.Expected.Long() + ".",
			"The flight now lands on " + core.LandingInFull(guest.At) + ". Phone them, then update the pickup.",
		},
		cover: command.Way{Label: "Update pickup", Do: arrivals.Arrange{Arrival: guest.Arrival, Gap: core.GapPickup}},
	})
}
