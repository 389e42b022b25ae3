package caution

import (
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
)

// acceptingPickup warns if the answer is to a landing that has since changed.
func (c *checker) acceptingPickup(pairing marketplace.ID, drafts []marketplace.Draft) {
	if moved, _ := drafted[*marketplace.PairingRetimed](drafts); moved != nil {
		return
	}
	if lands, airport := marketplace.NewLanding(c, pairing); !lands.IsZero() {
		c.add(Read, coming.FlightChanged(lands, airport)+" A task on the Home page will ask whether the driver can still go.")
	}
}
