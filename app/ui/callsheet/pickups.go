package callsheet

import (
	"cmp"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace"
)

// addOutdatedPickup adds the call to a taxi firm or colleague who expects another flight.
func (l *lister) addOutdatedPickup(guest *marketplace.ArrivalRow) {
	name, phone := guest.Personal.Collector()
	name = cmp.Or(name, "Whoever is collecting "+guest.Name)
	l.add(&item{
		contact: contact{key: contactKey{driver: name + phone}, name: name, number: phone, canDial: phone != ""},
		arrival: guest.Arrival, guest: guest.Name, what: marketplace.OfferPickup.Label(),
		status: standing.RequestToFollowUp, why: "Flight change", due: guest.PickupGap.TellDriverBy(guest.At, marketplace.InstantOf(l.now)),
		lines: []string{
			"The pickup was arranged for " + guest.PickupGap.Expected.Long() + ".",
			"The flight now lands on " + marketplace.LandingInFull(guest.At) + ". Phone them, then update the pickup.",
		},
		cover: marketplace.Way{Label: "Update pickup", Do: marketplace.Arrange{Arrival: guest.Arrival, Gap: marketplace.GapPickup}},
	})
}
