package core

// Transfer returns the fact that ends the epoch and gives the calendar to another device.
func (e *Epoch) Transfer(to DeviceID) *KeeperHanded {
	return &KeeperHanded{To: to, Ends: e.Opened, Last: e.last}
}

// Transfer is [Epoch.Transfer] for an offer.
func (o *Offer) Transfer(to DeviceID) *OfferHanded { return (*OfferHanded)(o.Kept.Transfer(to)) }

// IsKeptByColleague reports whether the keeper belongs to a present or former lead or coordinator, other than the first
// host or volunteer.
func (e *Epoch) IsKeptByColleague(sys *System) bool {
	return e.first.keptByColleague(sys, e.Keeper)
}

// FirstOrg returns the organisation that the room or offer began with. Whoever covers must act for it.
func (e *Epoch) FirstOrg() string { return e.first.org }

// StaysWithLeads reports whether the calendar has never moved, or has only passed between leads who covered for each other.
func (r *Room) StaysWithLeads() bool { return r.Epoch <= 1 || r.Kept.covered && !r.Kept.givenAway }
