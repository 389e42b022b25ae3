package amend

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// MemberRecords is everything that belongs to one member.
type MemberRecords struct {
	Person *core.Person
	// Duplicates are the records that were merged into this one. The fields below include what they hold.
	Duplicates []*core.Person

	Erased core.Clock // when they were first erased; zero if they never were
	Homes  []*core.Home
	Rooms  []*core.Room
	Offers []*core.Offer
	// Entries have private parts with the member's own details, and are oldest first. They include the member's messages
	// that can be read here, but no concern and nothing about a guest.
	Entries []*core.Entry
}

// RecordsOfMember gathers a member's records.
func RecordsOfMember(v command.View, person core.ID) (*MemberRecords, error) {
	m := &MemberRecords{Person: v.System().Persons[person]}
	if m.Person == nil {
		return nil, core.Errorf(core.NotFound, "Settle cannot find this person. Check the list of members. "+
			"If they joined recently, this computer may not be up to date.")
	}
	parts, err := v.Parts(person)
	if err != nil {
		return nil, err
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	for _, id := range merges.Duplicates(person) {
		more, err := v.Parts(id)
		if err != nil {
			return nil, err
		}
		m.Duplicates, parts = append(m.Duplicates, v.System().Persons[id]), append(parts, more...)
	}
	if err := m.readErasure(v); err != nil {
		return nil, err
	}
	if err := m.readRooms(v); err != nil {
		return nil, err
	}
	if err := m.readOffers(v); err != nil {
		return nil, err
	}
	if err := m.readHomes(v, parts); err != nil {
		return nil, err
	}
	if err := m.readEntries(v, parts); err != nil {
		return nil, err
	}
	slices.SortFunc(m.Entries, func(x, y *core.Entry) int { return cmp.Or(cmp.Compare(x.Clock, y.Clock), x.Ref.Compare(y.Ref)) })
	m.Entries = slices.CompactFunc(m.Entries, func(x, y *core.Entry) bool { return x.Ref == y.Ref })
	return m, nil
}

func (m *MemberRecords) readErasure(v command.View) error {
	marks, err := v.Index().Erasures(m.Person.ID)
	if len(marks) > 0 {
		m.Erased = marks[0].Clock
	}
	return err
}

func (m *MemberRecords) readRooms(v command.View) error {
	ids, err := v.Index().RoomsOf(m.Person.ID)
	for _, id := range ids {
		r, err := v.Room(id)
		if err != nil {
			return err
		}
		m.Rooms = append(m.Rooms, r)
	}
	return err
}

// readHomes includes a home in which a room was imported before its host was known.
func (m *MemberRecords) readHomes(v command.View, parts []*core.Entry) error {
	own, err := members.HomesOf(v, m.Person.ID)
	if err != nil {
		return err
	}
	var ids []core.ID
	for _, h := range own {
		ids = append(ids, h.ID)
	}
	for _, r := range m.Rooms {
		ids = append(ids, r.Facts.Home)
	}
	for _, e := range parts {
		switch f := e.Fact.(type) {
		case *core.HomeAdded:
			ids = append(ids, e.Subject)
		case *core.RoomListed:
			ids = append(ids, f.Facts.Home)
		case *core.RoomChanged:
			ids = append(ids, f.Facts.Home)
		}
	}
	slices.SortFunc(ids, func(a, b core.ID) int { return slices.Compare(a[:], b[:]) })
	for _, id := range slices.Compact(ids) {
		h, err := v.Home(id)
		if id.IsZero() || core.CodeOf(err) == core.NotFound {
			continue
		}
		if err != nil {
			return err
		}
		if theirs, err := m.livesIn(v, h); err != nil {
			return err
		} else if theirs {
			m.Homes = append(m.Homes, h)
		}
	}
	return nil
}

func (m *MemberRecords) livesIn(v command.View, h *core.Home) (bool, error) {
	if !h.Facts.Host.IsZero() {
		return h.Facts.Host == m.Person.ID, nil
	}
	if h.Owner.IsZero() || h.Owner == m.Person.ID {
		return true, nil
	}
	marks, err := v.Index().Erasures(h.Owner) // its address was kept for this member's rooms
	return len(marks) > 0, err
}

func (m *MemberRecords) readOffers(v command.View) error {
	ids, err := v.Index().OffersBy(m.Person.ID)
	for _, id := range ids {
		o, err := v.Offer(id)
		if err != nil {
			return err
		}
		m.Offers = append(m.Offers, o)
	}
	return err
}

func (m *MemberRecords) readEntries(v command.View, parts []*core.Entry) error {
	for _, h := range m.Homes {
		more, err := v.Parts(h.ID)
		if err != nil {
			return err
		}
		parts = append(parts, more...)
	}
	for _, e := range parts {
		if theirs, err := m.isDescribedBy(v, e); err != nil {
			return err
		} else if theirs {
			m.Entries = append(m.Entries, e)
		}
	}
	return nil
}

// isDescribedBy reports whether an entry from [command.View.Parts] holds the member's own details.
func (m *MemberRecords) isDescribedBy(v command.View, e *core.Entry) (bool, error) {
	switch f := e.Fact.(type) {
	case *core.HomeAdded, *core.HomeChanged, *core.RoomListed, *core.RoomChanged, *core.RoomPhotoAdded, *core.OfferMade, *core.OfferMadeV2, *core.OfferChanged,
		*core.BookingConsented, *core.KeeperAccepted, *core.BookingWayIn, *core.MemberContact, *core.AddressCopied, *core.MemberChecked, *core.VolunteerDescribed:
		return true, nil
	case *core.BookingDeclined, *core.BookingCancelled, *core.BookingLeftOn, *core.PairingAnswered, *core.PairingTakenBack, *core.RoomMoved:
		return m.predatesErasure(e), nil // their only private part is a reason, such as being unwell
	case *core.ContactShared:
		return f.Of == m.Person.ID || slices.ContainsFunc(m.Duplicates, func(p *core.Person) bool { return f.Of == p.ID }), nil
	case *core.MemberLeft: // its text is the successor's phone number
		return f.Successor == m.Person.ID, nil
	case *core.GuardianNamed: // a registrar also writes these about others
		return f.Person == m.Person.ID && m.predatesErasure(e), nil
	case *core.PairingNoted: // the others are about the guest
		fields, err := v.Opened(e.Ref)
		_, phone := fields[core.FieldVolunteerPhone]
		return phone, err
	case *core.LetterWritten: // a concern belongs to its guardian too, and cannot be opened here
		fields, err := v.Opened(e.Ref)
		return fields[core.FieldLetterKind] == members.LetterMessage && (m.predatesErasure(e) || m.isPartyTo(fields[core.FieldLetterAbout])), err
	}
	return slices.Contains(m.names(), e.Ref), nil
}

// names returns the entries with every name of the member and their duplicates.
func (m *MemberRecords) names() []core.Ref {
	all := m.Person.Names()
	for _, p := range m.Duplicates {
		all = append(all, p.Names()...)
	}
	return all
}

// predatesErasure lets people end an erased member's last bookings, and lets one who is also a lead or guardian carry on.
func (m *MemberRecords) predatesErasure(e *core.Entry) bool {
	return m.Erased == 0 || e.Clock <= m.Erased
}

func (m *MemberRecords) isPartyTo(bookingOrPairing string) bool {
	id, err := core.ParseID(bookingOrPairing)
	return err == nil && (slices.ContainsFunc(m.Offers, func(o *core.Offer) bool { return o.Pairing(id) != nil }) ||
		slices.ContainsFunc(m.Rooms, func(r *core.Room) bool {
			return slices.ContainsFunc(r.Bookings, func(b *core.Booking) bool { return b.ID == id })
		}))
}
