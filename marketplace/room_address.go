package marketplace

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// NoLodgerLimit is the limit of a home that leads manage, if nobody has given one. Version 0.1.0 reads it as a limit.
const NoLodgerLimit = maxLodgers

// Limited reports whether the home has a limit on lodgers.
func (f *HomeAdded) Limited() bool { return !f.Host.IsZero() || f.LodgerLimit != NoLodgerLimit }

// GiveAddress sets a home's address and its rooms' access details: for rooms that have none, after a move, or after the
// loss of the device that could read them. Empty fields keep their values.
type GiveAddress struct {
	Home             ID // zero puts the rooms into the home at the address, which is added if it is new
	Rooms            []ID
	Address          string
	Phone, DoorNotes string
}

// Decide implements [Command].
func (c GiveAddress) Decide(v View) ([]Draft, error) {
	b, contact := newBatchView(v), RoomContact{Phone: c.Phone, DoorNotes: c.DoorNotes}.Changed(RoomContact{})
	if !c.Home.IsZero() {
		for _, id := range c.Rooms { // a move changes them too
			if err := b.follow(id); err != nil {
				return nil, err
			}
		}
		if err := b.decide(ChangeHome{Home: c.Home, Address: c.Address, Was: &HomeRow{}}); err != nil || contact == nil {
			return b.drafts, err
		}
	}
	for _, id := range c.Rooms {
		r, err := roomToChange(b, id)
		if err != nil {
			return nil, err
		}
		change := ChangeRoom{Room: id, Contact: contact, Facts: r.Facts.at(c.Address)}
		if c.Home.IsZero() {
			if change.Facts, err = b.readdress(r, r.Owner, c.Address); err != nil {
				return nil, err
			}
		}
		if err := b.decide(change); err != nil {
			return nil, err
		}
	}
	return b.drafts, nil
}

// homeFor returns the home at an address for a room, and adds it if there is none. So a block has one address.
func (b *batchView) homeFor(room *RoomFacts, owner ID, address string) (ID, error) {
	add := AddHome{Host: room.Host, Org: room.HostOrg, LodgerLimit: room.capacity(), Address: address}
	if room.Host.IsZero() {
		add.OfOrganisation, add.LodgerLimit = true, NoLodgerLimit
	} else {
		owner = ID{}
	}
	known, err := b.homesAt(addressKey(address))
	if err != nil {
		return ID{}, err
	}
	for _, id := range known {
		h, err := b.Home(id)
		if err != nil {
			return ID{}, err
		}
		if h.Facts.Host == room.Host && h.Facts.Org == room.HostOrg && (h.Owner == owner || id == room.Home || !room.Host.IsZero()) {
			return id, nil
		}
	}
	if was, err := b.Home(room.Home); err == nil && was.Owner == owner { // the address is being corrected
		add.LodgerLimit, add.Allowance = was.Facts.LodgerLimit, was.Facts.Allowance
	}
	id := SubjectOf(b.Next(0))
	if err := b.decide(add); err != nil {
		return ID{}, err
	}
	b.take(ownerDrafts(id, owner))
	return id, nil
}

// homesAt returns the homes with an address, as far as the actor can read them. A batch decrypts each address once.
func (b *batchView) homesAt(key string) (found []ID, err error) {
	if outer, ok := b.View.(*batchView); ok {
		found, err = outer.homesAt(key)
	} else {
		if b.storedHomes == nil {
			b.storedHomes, err = homesByAddress(b.View)
		}
		found = b.storedHomes[key]
	}
	return slices.Concat(found, b.newHomes[key]), err
}

func homesByAddress(v View) (map[string][]ID, error) {
	all := map[string][]ID{}
	addresses, err := v.Index().Addresses(v.Actor().Person)
	for _, a := range addresses {
		fields, err := v.Opened(a.In)
		if err != nil {
			return nil, err
		}
		if key := addressKey(fields[FieldAddress]); key != "" {
			all[key] = append(all[key], a.Home)
		}
	}
	return all, err
}

// AddressEntry names the entry that holds a home's address.
type AddressEntry struct {
	Home ID
	In   Ref
}

// addressKey ignores case, punctuation and spacing, but keeps "1, 12 High Street" and "11, 2 High Street" apart.
func addressKey(address string) string {
	words := strings.FieldsFunc(strings.ToLower(address), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return strings.Join(words, " ")
}

// RoomLacks is what a room still needs before a guest moves in.
type RoomLacks struct {
	Address, SafetyDates bool
}

// Lacks returns what the room still needs. Every computer knows this, without reading the details.
func (f *RoomFacts) Lacks() RoomLacks {
	return RoomLacks{Address: f.Home.IsZero(), SafetyDates: f.Guards&SafetyDated == 0}
}

// Warning says what to know before confirming a booking. It is empty if nothing is missing.
func (l RoomLacks) Warning() string {
	switch {
	case l.Address && l.SafetyDates:
		return "This room has no address and no safety check dates. The guest will not know where to go until the address is entered."
	case l.Address:
		return "This room has no address. The guest will not know where to go until it is entered."
	case l.SafetyDates:
		return "This room has no safety check dates, or only some. Ask the host about their gas check, alarms and any " +
			"electrical check before the guest moves in."
	}
	return ""
}

// AddressWay enters the address of a room that has none.
func AddressWay(room ID) Way {
	return Way{Label: "Enter address", Do: GiveAddress{Rooms: []ID{room}}, Open: true}
}

// wayIn seals the address, telephone number and door notes to the leads of the guest's organisation.
func (r *Room) wayIn(v View, guestOrg string) (Private, error) {
	listed, err := r.Opened(v.Opened)
	if err != nil {
		return Private{}, err
	}
	address, err := r.address(v)
	if err != nil {
		return Private{}, err
	}
	host, err := r.HostContact(v, listed)
	if err != nil {
		return Private{}, err
	}
	fields := map[Field]string{}
	for field, value := range map[Field]string{
		FieldAddress: address, FieldPhone: host.Phone, FieldDoorNotes: listed[FieldDoorNotes],
	} {
		if value != "" {
			fields[field] = value
		}
	}
	if len(fields) == 0 {
		return Private{}, nil
	}
	own, err := ContactChoicesOf(v, r.HostPerson())
	if err != nil {
		return Private{}, err
	}
	if host.Phone == "" && own.phoneRemoved() {
		fields[FieldPhone] = "" // readers merge this over the number that was sent before
	}
	if notes, known := listed[FieldDoorNotes]; known { // likewise, so that the old house's are not kept
		fields[FieldDoorNotes] = notes
	}
	to := []Audience{{Ring: RingLeads, Org: guestOrg}}
	if r.Facts.Host.IsZero() { // so that the other leads of the room can tell that the address was sent
		to = append(to, Audience{Ring: RingLeads, Org: r.Facts.HostOrg})
	}
	return Private{Seal: []Seal{{Class: ClassB, To: to, Fields: fields}}}, nil
}

// address returns the room's address, if this device can read it.
func (r *Room) address(v View) (string, error) {
	if r.Facts.Home.IsZero() {
		return "", nil
	}
	h, err := v.Home(r.Facts.Home)
	if CodeOf(err) == NotFound {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	opened, err := v.Opened(h.Last)
	return opened[FieldAddress], err
}

// wayInDue drafts the address and access details for the guest's side if the acceptance lacked them. It does so again
// after the address or number changes, or the guest moves to another trust.
func (r *Room) wayInDue(v View) ([]Draft, error) {
	var due []Draft
	for _, b := range r.Bookings {
		moved, resend, err := r.addressDue(v, b)
		if err != nil {
			return nil, err
		}
		if !resend && !r.owesWayIn(v.System(), b, v.Actor()) {
			continue
		}
		if withheld, err := r.withholdsAddress(v, b); err != nil {
			return nil, err
		} else if withheld {
			continue
		}
		d, err := r.wayInDraft(v, b, moved)
		if err != nil {
			return nil, err
		}
		if len(d.Private.Seal) == 0 {
			return nil, nil // this device has no details either
		}
		due = append(due, d)
	}
	return due, nil
}

// wayInDraft seals the details that this device has to the leads who booked, and to the trusts that guests have moved to.
func (r *Room) wayInDraft(v View, b *Booking, moved []string) (Draft, error) {
	private, err := r.wayIn(v, b.Facts.GuestOrg)
	for i := 0; i < len(moved) && len(private.Seal) > 0; i++ {
		private.Seal[0].To = append(private.Seal[0].To, Audience{Ring: RingLeads, Org: moved[i]})
		private.Seal[0].Fields[fieldSentTo] = strings.Join(moved, " ")
	}
	return Draft{
		Subject: r.ID, Fact: &BookingWayIn{Booking: b.ID}, Private: private, DeleteAfter: min(b.Facts.Dates.To+BookingKept, MaxDate),
	}, err
}

// addressDue reports whether this device has an address that a guest's leads lack. moved is their new trusts.
func (r *Room) addressDue(v View, b *Booking) (moved []string, due bool, err error) {
	now := InstantOf(v.Now())
	if r.Facts.Home.IsZero() || !b.promised() || b.Dates.To <= now.Date() || !r.MayChange(v.System(), v.Actor(), now.Date()) {
		return moved, false, nil
	}
	address, err := r.address(v)
	if address == "" {
		return moved, false, err
	}
	h, err := v.Home(r.Facts.Home)
	if err != nil {
		return moved, false, err
	}
	since, sentAt := max(h.Said, r.HomeSince), max(b.AcceptedAt, b.ConsentAt, b.WayInAt)
	changed := since == sentAt && (SubjectOf(h.Last) != h.ID || !r.HomeSince.IsZero()) // perhaps later in the same second
	for _, guest := range b.Guests() {
		if a, err := v.Arrival(guest); err == nil && a.Facts.Org != b.Facts.GuestOrg {
			moved, since, changed = append(moved, a.Facts.Org), max(since, a.orgSince), true
		}
	}
	if min(since, now) > sentAt || changed && b.WayIn.IsZero() {
		// Sending the same address again would put the guest's pack out of date.
		sent, err := v.Opened(cmp.Or(b.WayIn, b.Consent, b.Accepted))
		if err != nil || len(moved) > 0 || sent[FieldAddress] != address {
			return moved, true, err
		}
	}
	if len(moved) > 0 { // the last one may have been sent before this computer heard of the move
		sent, err := v.Opened(b.WayIn)
		missed := func(org string) bool { return !slices.Contains(strings.Fields(sent[fieldSentTo]), org) }
		if err != nil || len(sent) > 0 && slices.ContainsFunc(moved, missed) {
			return moved, true, err
		}
	}
	if due, err = b.sentWithoutAddress(v); !due && err == nil {
		due, err = r.hasNewNumber(v, b, sentAt)
	}
	return moved, due, err
}

// sentWithoutAddress notices an acceptance on a computer that did not have the address yet.
func (b *Booking) sentWithoutAddress(v View) (bool, error) {
	for _, ref := range []Ref{b.WayIn, b.Consent, b.Accepted} {
		if ref.IsZero() {
			continue
		}
		fields, err := v.Opened(ref)
		if err != nil || fields[FieldAddress] != "" || ref == b.WayIn && len(fields) == 0 { // erased, or not for this device
			return false, err
		}
		if waiting, err := awaits(v, ref); waiting || err != nil {
			return false, err
		}
	}
	return true, nil
}
