package detail

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// addContact adds what each side may know of the other. The host's side always sees the address and door notes. The
// guests' leads see them once the booking is confirmed.
func (p *page) addContact() {
	if p.Me.Person.IsZero() {
		return
	}
	r, b := p.room, p.booking
	isHostsSide, isGuestsSide := r.Sides(p.Sys, b, p.Me, p.Today)
	leadsAGuest := isGuestsSide || slices.ContainsFunc(b.Guests(), p.leads) // any of them may have moved to another trust
	wasSentWayIn := leadsAGuest && !b.ConfirmedAt.IsZero()

	if wasSentWayIn {
		p.addWayIn()
	}
	if isGuestsSide {
		p.addPickups()
	}
	if isHostsSide {
		p.addHostsOwn()
	}

	// A host and the guests' leads see the same number: the one that she sent with her yes.
	isClaimed := !r.Facts.Host.IsZero()
	if r.Facts.Host == p.Me.Person || wasSentWayIn && isClaimed {
		if sent := p.opened(b.Consent, b.Accepted, b.WayIn)[core.FieldPhone]; sent != "" {
			p.detail.Phone = p.corrected(sent)
		}
	}
}

func (p *page) leads(guest core.ID) bool { return p.ActsFor(p.store.PlannedArrival(guest).Facts.Org) }

// addWayIn adds the details that the guests' side was sent. The way into one house is never given with another's address.
func (p *page) addWayIn() {
	sent, latest := p.opened(p.booking.Consent, p.booking.Accepted), p.opened(p.booking.WayIn)
	if !rooms.IsSameAddress(sent[core.FieldAddress], latest[core.FieldAddress]) {
		delete(sent, core.FieldDoorNotes)
	}
	maps.Copy(sent, latest)

	p.detail.Address = sent[core.FieldAddress]
	p.detail.DoorNotes = sent[core.FieldDoorNotes]
	p.detail.Phone = p.corrected(sent[core.FieldPhone])
}

// corrected returns the number that has replaced one of the host's. Only the leads of her own trust can read a new one.
func (p *page) corrected(phone string) string {
	history, err := members.ContactHistoryOf(p.View, p.room.HostPerson())
	p.store.Keep(err)
	return history.Current(phone)
}

// addPickups adds the drivers who expect the guest's present landing.
func (p *page) addPickups() {
	for _, help := range p.store.OpenPairings(p.detail.Arrival) {
		if help.Kind == core.OfferPickup && help.State == core.PairingAccepted && help.Lands.IsZero() {
			p.detail.Pickups = append(p.detail.Pickups, help)
		}
	}
}

// addHostsOwn adds the room's sealed details.
func (p *page) addHostsOwn() {
	d := &p.detail
	sealed, err := p.room.Opened(p.View.Opened)
	p.store.Keep(err)
	host, err := rooms.HostContact(p.View, p.room, sealed)
	p.store.Keep(err)

	d.RoomReference = sealed[core.FieldReference]
	d.HostEmail = host.Email
	d.Phone = cmp.Or(host.Phone, d.Phone)
	d.Address = cmp.Or(p.store.AddressOf(p.room.Facts.Home), d.Address)
	if notes, isKnown := sealed[core.FieldDoorNotes]; isKnown { // a move leaves them empty
		d.DoorNotes = notes
	}
}

// opened merges the readable sealed fields of some entries. Later entries override earlier ones.
func (p *page) opened(entries ...core.Ref) map[core.Field]string {
	all := map[core.Field]string{}
	for _, entry := range entries {
		fields, err := p.View.Opened(entry)
		p.store.Keep(err)
		maps.Copy(all, fields)
	}
	return all
}
