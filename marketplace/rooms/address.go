package rooms

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// GiveAddress sets a home's address and its rooms' access details: for rooms that have none, after a move, or after the
// loss of the device that could read them. Empty fields keep their values.
type GiveAddress struct {
	Home             core.ID // zero puts the rooms into the home at the address, which is added if it is new
	Rooms            []core.ID
	Address          string
	Phone, DoorNotes string
}

// Decide implements [command.Command].
func (c GiveAddress) Decide(v command.View) ([]core.Draft, error) {
	b, contact := command.NewBatchView(v), RoomContact{Phone: c.Phone, DoorNotes: c.DoorNotes}.Changed(RoomContact{})
	if !c.Home.IsZero() {
		for _, id := range c.Rooms { // a move changes them too
			if err := b.Follow(id); err != nil {
				return nil, err
			}
		}
		if err := b.Decide(ChangeHome{Home: c.Home, Address: c.Address, Was: &HomeRow{}}); err != nil || contact == nil {
			return b.Drafts, err
		}
	}
	for _, id := range c.Rooms {
		r, err := RoomToChange(b, id)
		if err != nil {
			return nil, err
		}
		change := ChangeRoom{Room: id, Contact: contact, Facts: factsAt(&r.Facts, c.Address)}
		if c.Home.IsZero() {
			if change.Facts, err = Readdress(b, r, r.Owner, c.Address); err != nil {
				return nil, err
			}
		}
		if err := b.Decide(change); err != nil {
			return nil, err
		}
	}
	return b.Drafts, nil
}

// HomeFor returns the home at an address for a room, and adds it if there is none. So a block has one address.
func HomeFor(b *command.BatchView, room *core.RoomFacts, owner core.ID, address string) (core.ID, error) {
	add := AddHome{Host: room.Host, Org: room.HostOrg, LodgerLimit: room.Capacity(), Address: address}
	if room.Host.IsZero() {
		add.OfOrganisation, add.LodgerLimit = true, core.NoLodgerLimit
	} else {
		owner = core.ID{}
	}
	known, err := homesAt(b, command.AddressKey(address))
	if err != nil {
		return core.ID{}, err
	}
	for _, id := range known {
		h, err := b.Home(id)
		if err != nil {
			return core.ID{}, err
		}
		if h.Facts.Host == room.Host && h.Facts.Org == room.HostOrg && (h.Owner == owner || id == room.Home || !room.Host.IsZero()) {
			return id, nil
		}
	}
	if was, err := b.Home(room.Home); err == nil && was.Owner == owner { // the address is being corrected
		add.LodgerLimit, add.Allowance = was.Facts.LodgerLimit, was.Facts.Allowance
	}
	id := core.SubjectOf(b.Next(0))
	if err := b.Decide(add); err != nil {
		return core.ID{}, err
	}
	b.Take(OwnerDrafts(id, owner))
	return id, nil
}

// homesAt returns the homes with an address, as far as the actor can read them. A batch decrypts each address once.
func homesAt(b *command.BatchView, key string) (found []core.ID, err error) {
	if outer, ok := b.View.(*command.BatchView); ok {
		found, err = homesAt(outer, key)
	} else {
		if b.StoredHomes == nil {
			b.StoredHomes, err = homesByAddress(b.View)
		}
		found = b.StoredHomes[key]
	}
	return slices.Concat(found, b.NewHomes[key]), err
}

func homesByAddress(v command.View) (map[string][]core.ID, error) {
	all := map[string][]core.ID{}
	addresses, err := v.Index().Addresses(v.Actor().Person)
	for _, a := range addresses {
		fields, err := v.Opened(a.In)
		if err != nil {
			return nil, err
		}
		if key := command.AddressKey(fields[core.FieldAddress]); key != "" {
			all[key] = append(all[key], a.Home)
		}
	}
	return all, err
}

// AddressWay enters the address of a room that has none.
func AddressWay(room core.ID) command.Way {
	return command.Way{Label: "Enter address", Do: GiveAddress{Rooms: []core.ID{room}}, Open: true}
}

// WayIn seals the address, telephone number and door notes to the leads of the guest's organisation.
func WayIn(v command.View, r *core.Room, guestOrg string) (core.Private, error) {
	listed, err := r.Opened(v.Opened)
	if err != nil {
		return core.Private{}, err
	}
	address, err := AddressOf(v, r)
	if err != nil {
		return core.Private{}, err
	}
	host, err := HostContact(v, r, listed)
	if err != nil {
		return core.Private{}, err
	}
	fields := map[core.Field]string{}
	for field, value := range map[core.Field]string{
		core.FieldAddress: address, core.FieldPhone: host.Phone, core.FieldDoorNotes: listed[core.FieldDoorNotes],
	} {
		if value != "" {
			fields[field] = value
		}
	}
	if len(fields) == 0 {
		return core.Private{}, nil
	}
	own, err := members.ContactChoicesOf(v, r.HostPerson())
	if err != nil {
		return core.Private{}, err
	}
	if host.Phone == "" && own.PhoneRemoved() {
		fields[core.FieldPhone] = "" // readers merge this over the number that was sent before
	}
	if notes, known := listed[core.FieldDoorNotes]; known { // likewise, so that the old house's are not kept
		fields[core.FieldDoorNotes] = notes
	}
	to := []core.Audience{{Ring: core.RingLeads, Org: guestOrg}}
	if r.Facts.Host.IsZero() { // so that the other leads of the room can tell that the address was sent
		to = append(to, core.Audience{Ring: core.RingLeads, Org: r.Facts.HostOrg})
	}
	return core.Private{Seal: []core.Seal{{Class: core.ClassB, To: to, Fields: fields}}}, nil
}

// AddressOf returns the room's address, if this device can read it.
func AddressOf(v command.View, r *core.Room) (string, error) {
	if r.Facts.Home.IsZero() {
		return "", nil
	}
	h, err := v.Home(r.Facts.Home)
	if core.CodeOf(err) == core.NotFound {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	opened, err := v.Opened(h.Last)
	return opened[core.FieldAddress], err
}

// WayInDraft seals the details that this device has to the leads who booked, and to the trusts that guests have moved to.
func WayInDraft(v command.View, r *core.Room, b *core.Booking, moved []string) (core.Draft, error) {
	private, err := WayIn(v, r, b.Facts.GuestOrg)
	for i := 0; i < len(moved) && len(private.Seal) > 0; i++ {
		private.Seal[0].To = append(private.Seal[0].To, core.Audience{Ring: core.RingLeads, Org: moved[i]})
		private.Seal[0].Fields[core.FieldSentTo] = strings.Join(moved, " ")
	}
	return core.Draft{
		Subject: r.ID, Fact: &core.BookingWayIn{Booking: b.ID}, Private: private, DeleteAfter: min(b.Facts.Dates.To+core.BookingKept, core.MaxDate),
	}, err
}

// SentWithoutAddress notices an acceptance on a computer that did not have the address yet.
func SentWithoutAddress(v command.View, b *core.Booking) (bool, error) {
	for _, ref := range []core.Ref{b.WayIn, b.Consent, b.Accepted} {
		if ref.IsZero() {
			continue
		}
		fields, err := v.Opened(ref)
		if err != nil || fields[core.FieldAddress] != "" || ref == b.WayIn && len(fields) == 0 { // erased, or not for this device
			return false, err
		}
		if waiting, err := command.Awaits(v, ref); waiting || err != nil {
			return false, err
		}
	}
	return true, nil
}
