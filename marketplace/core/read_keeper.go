package core

// Transfer returns the fact that ends the epoch and gives the calendar to another device.
func (e *Epoch) Transfer(to DeviceID) *KeeperHanded {
	return &KeeperHanded{To: to, Ends: e.Opened, Last: e.Last}
}

// Transfer is [Epoch.Transfer] for an offer.
func (o *Offer) Transfer(to DeviceID) *OfferHanded { return (*OfferHanded)(o.Kept.Transfer(to)) }

// IsKeptByColleague reports whether the keeper belongs to a present or former lead or coordinator, other than the first
// host or volunteer.
func (e *Epoch) IsKeptByColleague(sys *System) bool {
	return e.FirstOwner.KeptByColleague(sys, e.Keeper)
}

// FirstOrg returns the organisation that the room or offer began with. Whoever covers must act for it.
func (e *Epoch) FirstOrg() string { return e.FirstOwner.Org }

// StaysWithLeads reports whether the calendar has never moved, or has only passed between leads who covered for each other.
func (r *Room) StaysWithLeads() bool { return r.Epoch <= 1 || r.Kept.Covered && !r.Kept.GivenAway }
