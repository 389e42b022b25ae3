package rooms

import "settle.example/settle/marketplace/core"

// What a host is told before they save or publish a listing. Keep it true to [core.RoomFacts] and [RoomWords].
const (
	// ListingShown says what Settle shows to other members.
	ListingShown = "Once you publish, the people who run the scheme can see the host’s name and trust, the listing, its photos and the " +
		"household details. They see the first part of the postcode and any journey times, but not the address. " +
		"Recruitment leads and coordinators can also see the room’s calendar and bookings."

	// ListingStored says what is on every full computer's disk although Settle does not show it.
	ListingStored = "These details are stored without encryption on the computers of the people who run the scheme, even for a draft. " +
		"So are blocked nights and the dates and rent of each booking. " +
		"Someone who examines Settle’s files could read them, and only the text and photos can be erased. " +
		"The address, phone number, email address and instructions for getting in are encrypted."
)

// listingReaders returns the readers of the listing's sealed fields: the host or, without one, the organisation's leads.
func listingReaders(f *core.RoomFacts) []core.Audience {
	if f.Host.IsZero() {
		return []core.Audience{{Ring: core.RingLeads, Org: f.HostOrg}, {Ring: core.RingRecovery, Org: f.HostOrg}}
	}
	return []core.Audience{{Ring: core.RingPerson, Person: f.Host}, {Ring: core.RingRecovery, Org: f.HostOrg}}
}

// ListingSeals puts contact and safety into a private part for those who may read them.
func ListingSeals(f *core.RoomFacts, contact, safety map[core.Field]string) []core.Seal {
	var seals []core.Seal
	if len(contact) > 0 {
		seals = append(seals, core.Seal{Class: core.ClassB, To: listingReaders(f), Fields: contact})
	}
	if len(safety) > 0 {
		to := append([]core.Audience{{Ring: core.RingCoordinator}}, listingReaders(f)...)
		seals = append(seals, core.Seal{Class: core.ClassC, To: to, Fields: safety})
	}
	return seals
}

// BothSides returns the readers of a booking's sealed fields: the guest's leads, and the host or, for a room without
// one, the leads of its organisation.
func BothSides(r *core.Room, guestOrg string) []core.Audience {
	return []core.Audience{listingReaders(&r.Facts)[0], {Ring: core.RingLeads, Org: guestOrg}, {Ring: core.RingRecovery, Org: guestOrg}}
}
