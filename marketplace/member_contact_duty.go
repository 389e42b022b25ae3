package marketplace

import (
	"cmp"
	"slices"
)

// ContactDuties returns what this device must write so that a member gives their details only once. rooms are theirs.
func ContactDuties(v View, person ID, rooms []ID) ([]Draft, error) {
	p, err := managedMember(v, person)
	if err != nil || v.System().HasLeft(person, 0) {
		return nil, nil
	}
	history, err := v.Index().Contacts(person)
	if err != nil {
		return nil, err
	}
	adopted, err := contactFromListings(v, p, history, rooms)
	if err != nil {
		return nil, err
	}
	if moved, err := contactForNewTrust(v, p, history); err != nil || len(moved) > 0 {
		return append(adopted, moved...), err
	}
	copies, err := copiesForMember(v, p, history)
	return append(adopted, copies...), err
}

// contactForNewTrust states a member's details again for the trust that they have moved to. The previous trust can still
// read them, because it may manage their rooms. A member with a computer looks after their own.
func contactForNewTrust(v View, p *Person, history []*Entry) ([]Draft, error) {
	previous := map[Ref]string{}
	for _, e := range history {
		if f, ok := e.Fact.(*MemberContact); ok && !v.System().statesFor(f.Org, p.Org, DateOf(v.Now())) {
			previous[e.Ref] = f.Org
		}
	}
	if len(previous) == 0 || p.present && p.ID != v.Actor().Person {
		return nil, nil
	}
	d, err := ContactOf(v, p.ID)
	again := SetContact{Mail: SwitchTo(!d.MailOff)}
	if previous[d.EmailIn] != "" && d.Email != "" {
		again.Email = &d.Email
	}
	if previous[d.PhoneIn] != "" && d.Phone != "" && !d.PhoneBeforeLead {
		again.Phone = &d.Phone
	}
	if err != nil || again.Email == nil && again.Phone == nil {
		return nil, err
	}
	drafts, err := again.drafts(p.Org, ContactDetails{Person: p.ID})
	for _, draft := range drafts {
		seal := &draft.Private.Seal[0]
		seal.To = append(seal.To, Audience{Ring: RingLeads, Org: cmp.Or(previous[d.PhoneIn], previous[d.EmailIn])})
	}
	return drafts, err
}

// contactFromListings gives a member the details in their newest listing that has any. A detail that has ever been
// entered or removed is left alone. Only the device on which it was typed does this, so two devices never disagree.
func contactFromListings(v View, p *Person, history []*Entry, ids []ID) ([]Draft, error) {
	hasEmail, hasPhone := false, p.Roles.Has(leadRoles) // a lead's number goes to more people than a host's
	for _, e := range history {
		if f, ok := e.Fact.(*MemberContact); ok {
			hasEmail, hasPhone = hasEmail || f.Email != SwitchKept, hasPhone || f.Phone != SwitchKept
		}
	}
	if hasEmail && hasPhone {
		return nil, nil
	}
	var rooms []*Room
	for _, id := range ids {
		r, err := v.Room(id)
		if unlessMissing(err) != nil {
			return nil, err
		}
		if err == nil && r.State != RoomRetired && r.HostPerson() == p.ID {
			rooms = append(rooms, r)
		}
	}
	slices.SortStableFunc(rooms, func(a, b *Room) int { return cmp.Compare(a.ListedAt, b.ListedAt) })
	var change SetContact
	for _, r := range rooms {
		typed, err := r.typedHere(v)
		if err != nil {
			return nil, err
		}
		if email, _ := CheckEmail(typed[FieldEmail]); email != "" && !hasEmail { // a listing accepts any text
			change.Email = &email
		}
		if phone := typed[FieldPhone]; phone != "" && !hasPhone {
			change.Phone = &phone
		}
	}
	return change.drafts(p.Org, ContactDetails{Person: p.ID})
}

// typedHere returns the listing's sealed fields whose current values were entered on this device.
func (r *Room) typedHere(v View) (map[Field]string, error) {
	typed := map[Field]string{}
	for _, ref := range r.Sealed {
		fields, err := v.Opened(ref)
		if err != nil {
			return nil, err
		}
		for field, value := range fields {
			if typed[field] = value; ref.Device != v.Actor().Device {
				delete(typed, field)
			}
		}
	}
	return typed, nil
}

// copiesForMember seals to a member the details that were entered here, perhaps before they had a computer. A copy
// names its original, so unlike a new statement it cannot replace a later change.
func copiesForMember(v View, p *Person, history []*Entry) (due []Draft, _ error) {
	if !p.present || p.ID == v.Actor().Person {
		return nil, nil
	}
	d, err := ContactChoicesOf(v, p.ID)
	if err != nil {
		return nil, err
	}
	for _, of := range slices.Compact([]Ref{d.EmailIn, d.PhoneIn}) {
		if of.Device != v.Actor().Device || len(copiesOf(v, p, history, of)) > 0 {
			continue
		}
		fields, err := v.Opened(of)
		if err != nil {
			return nil, err
		}
		if len(fields) > 0 { // or else they have been erased
			due = append(due, Draft{
				Fact:    &AddressCopied{Person: p.ID, Org: p.Org, Of: of, Node: v.System().anyDeviceOf(p.ID)},
				Private: Private{Seal: []Seal{{Class: ClassB, To: []Audience{{Ring: RingPerson, Person: p.ID}}, Fields: fields}}},
			})
		}
	}
	return due, nil
}

func (s *System) anyDeviceOf(person ID) (first DeviceID) {
	for id, d := range s.Devices {
		if d.Person == person && !d.Revoked && (first.IsZero() || slices.Compare(id[:], first[:]) < 0) {
			first = id
		}
	}
	return first
}

// copiesOf returns the copies of a statement that were made for the member's active devices.
func copiesOf(v View, p *Person, history []*Entry, of Ref) (copies []Ref) {
	sys := v.System()
	for _, e := range history {
		f, ok := e.Fact.(*AddressCopied)
		if !ok || f.Of != of || !sys.statesFor(f.Org, p.Org, DateOf(v.Now())) {
			continue
		}
		if d := sys.Devices[f.Node]; d != nil && d.Person == p.ID && !d.Revoked {
			copies = append(copies, e.Ref)
		}
	}
	return copies
}

// openContact reads a statement of a member's details or, on their own device, a copy of it.
func openContact(v View, person ID, in Ref) (map[Field]string, error) {
	fields, err := v.Opened(in)
	if err != nil || len(fields) > 0 || person != v.Actor().Person {
		return fields, err
	}
	history, err := v.Index().Contacts(person)
	for _, ref := range copiesOf(v, v.System().Persons[person], history, in) {
		if fields, err = v.Opened(ref); err != nil || len(fields) > 0 {
			break
		}
	}
	return fields, err
}

// HostContact returns how to reach the room's host, given the listing's sealed fields. The listing's details come first,
// unless they are ones that the host has since replaced or removed in their contact details.
func (r *Room) HostContact(v View, listed map[Field]string) (RoomContact, error) {
	history, err := ContactHistoryOf(v, r.HostPerson())
	if err != nil {
		return RoomContact{}, err
	}
	own := history.now
	err = own.open(v)
	return RoomContact{
		Phone: cmp.Or(history.Current(listed[FieldPhone]), own.Phone), Email: cmp.Or(history.Current(listed[FieldEmail]), own.Email),
	}, err
}
