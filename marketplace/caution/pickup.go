package caution

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
)

// acceptingPickup warns if the answer is to a landing that has since changed.
func (c *checker) acceptingPickup(pairing core.ID, drafts []core.Draft) {
	if moved, _ := drafted[*core.PairingRetimed](drafts); moved != nil {
		return
	}
	if lands, airport := volunteers.NewLanding(c, pairing); !lands.IsZero() {
		c.add(Read, coming.FlightChanged(lands, airport)+" A task on the Home page will ask whether the driver can still go.")
	}
}
