package duty

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// OfMember returns what this device must write so that a member gives their details only once. rooms are theirs.
func OfMember(v command.View, person core.ID, rooms []core.ID) ([]core.Draft, error) {
	p, err := members.ManagedMember(v, person)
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
func contactForNewTrust(v command.View, p *core.Person, history []*core.Entry) ([]core.Draft, error) {
	previous := map[core.Ref]string{}
	for _, e := range history {
		if f, ok := e.Fact.(*core.MemberContact); ok && !v.System().StatesFor(f.Org, p.Org, core.DateOf(v.Now())) {
			previous[e.Ref] = f.Org
		}
	}
	if len(previous) == 0 || p.Present && p.ID != v.Actor().Person {
		return nil, nil
	}
	d, err := members.ContactOf(v, p.ID)
	again := amend.SetContact{Mail: members.SwitchTo(!d.MailOff)}
	if previous[d.EmailIn] != "" && d.Email != "" {
		again.Email = &d.Email
	}
	if previous[d.PhoneIn] != "" && d.Phone != "" && !d.PhoneBeforeLead {
		again.Phone = &d.Phone
	}
	if err != nil || again.Email == nil && again.Phone == nil {
		return nil, err
	}
	drafts, err := again.Drafts(p.Org, members.ContactDetails{Person: p.ID})
	for _, draft := range drafts {
		seal := &draft.Private.Seal[0]
		seal.To = append(seal.To, core.Audience{Ring: core.RingLeads, Org: cmp.Or(previous[d.PhoneIn], previous[d.EmailIn])})
	}
	return drafts, err
}

// contactFromListings gives a member the details in their newest listing that has any. A detail that has ever been
// entered or removed is left alone. Only the device on which it was typed does this, so two devices never disagree.
func contactFromListings(v command.View, p *core.Person, history []*core.Entry, ids []core.ID) ([]core.Draft, error) {
	hasEmail, hasPhone := false, p.Roles.Has(members.LeadRoles) // a lead's number goes to more people than a host's
	for _, e := range history {
		if f, ok := e.Fact.(*core.MemberContact); ok {
			hasEmail, hasPhone = hasEmail || f.Email != core.SwitchKept, hasPhone || f.Phone != core.SwitchKept
		}
	}
	if hasEmail && hasPhone {
		return nil, nil
	}
	var rooms []*core.Room
	for _, id := range ids {
		r, err := v.Room(id)
		if command.UnlessMissing(err) != nil {
			return nil, err
		}
		if err == nil && r.State != core.RoomRetired && r.HostPerson() == p.ID {
			rooms = append(rooms, r)
		}
	}
	slices.SortStableFunc(rooms, func(a, b *core.Room) int { return cmp.Compare(a.ListedAt, b.ListedAt) })
	var change amend.SetContact
	for _, r := range rooms {
		typed, err := typedHere(v, r)
		if err != nil {
			return nil, err
		}
		if email, _ := members.CheckEmail(typed[core.FieldEmail]); email != "" && !hasEmail { // a listing accepts any text
			change.Email = &email
		}
		if phone := typed[core.FieldPhone]; phone != "" && !hasPhone {
			change.Phone = &phone
		}
	}
	return change.Drafts(p.Org, members.ContactDetails{Person: p.ID})
}

// typedHere returns the listing's sealed fields whose current values were entered on this device.
func typedHere(v command.View, r *core.Room) (map[core.Field]string, error) {
	typed := map[core.Field]string{}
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
func copiesForMember(v command.View, p *core.Person, history []*core.Entry) (due []core.Draft, _ error) {
	if !p.Present || p.ID == v.Actor().Person {
		return nil, nil
	}
	d, err := members.ContactChoicesOf(v, p.ID)
	if err != nil {
		return nil, err
	}
	for _, of := range slices.Compact([]core.Ref{d.EmailIn, d.PhoneIn}) {
		if of.Device != v.Actor().Device || len(members.ContactCopiesOf(v, p, history, of)) > 0 {
			continue
		}
		fields, err := v.Opened(of)
		if err != nil {
			return nil, err
		}
		if len(fields) > 0 { // or else they have been erased
			due = append(due, core.Draft{
				Fact:    &core.AddressCopied{Person: p.ID, Org: p.Org, Of: of, Node: anyDeviceOf(v.System(), p.ID)},
				Private: core.Private{Seal: []core.Seal{{Class: core.ClassB, To: []core.Audience{{Ring: core.RingPerson, Person: p.ID}}, Fields: fields}}},
			})
		}
	}
	return due, nil
}
