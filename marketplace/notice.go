package marketplace

import "slices"

// FieldTerms is the text of a [NoticeGiven], with the terms as the teller's computer had them. Package notice writes and reads it.
const FieldTerms Field = 239

// RecordNotices records emails that this node has sent, or phone calls by a lead of either side.
type RecordNotices []NoticeGiven

// Decide implements [Command].
func (c RecordNotices) Decide(v View) (drafts []Draft, err error) {
	for _, given := range c {
		if !given.allows(nil, v.Actor(), 0) {
			return nil, Errorf(NotAllowed, "Only a lead or coordinator can record a phone call. Ask one of them.")
		}
		if given.Outcome == NoticePhoned {
			err = mayPhoneAbout(v, given.Key.About)
		}
		if err != nil {
			return nil, err
		}
		draft := Draft{Fact: &given}
		if given.Terms != "" {
			draft.Private.Text, draft.DeleteAfter = map[Field]string{FieldTerms: given.Terms}, min(DateOf(v.Now())+BookingKept, MaxDate)
		}
		given.Terms, drafts = "", append(drafts, draft)
	}
	return drafts, nil
}

// mayPhoneAbout allows either side of a booking or pairing. It also allows the leads of a guest who has since changed
// trust, because they pass on news to her. A call to a guest can also be recorded against the guest.
func mayPhoneAbout(v View, agreement ID) error {
	leads := func(guest ID) bool { _, err := arrivalToChange(v, guest); return err == nil }
	if _, err := arrivalToChange(v, agreement); CodeOf(err) != NotFound {
		return err
	}
	if _, b, err := bookingOf(v, agreement); CodeOf(err) != NotFound {
		if err == nil && !slices.ContainsFunc(b.Guests(), leads) {
			_, _, err = onSide(v, agreement, SideNone)
		}
		return err
	}
	_, p, err := pairingOf(v, agreement)
	if err == nil && !leads(p.Facts.Arrival) {
		_, _, err = partyTo(v, agreement)
	}
	return err
}

// copyForNode returns the copy that the member's node needs, and the entry that already holds it, if any.
func (d ContactDetails) copyForNode(v View) (want *AddressCopied, held Ref, err error) {
	sys, today := v.System(), DateOf(v.Now())
	if !d.Mail() {
		return nil, held, nil
	}
	org := sys.Persons[d.Person].Org
	node := sys.NodeOf(org, today)
	if !node.Active {
		return nil, held, nil
	}
	all, err := v.Index().Contacts(d.Person)
	if i := slices.IndexFunc(all, func(e *Entry) bool {
		f, ok := e.Fact.(*AddressCopied)
		return ok && f.Of == d.EmailIn && f.Node == node.Device && sys.statesFor(f.Org, org, today)
	}); i >= 0 {
		held = all[i].Ref
	}
	return &AddressCopied{Person: d.Person, Org: org, Of: d.EmailIn, Node: node.Device}, held, err
}

// Duties seals the email address to the member's node, if this device can read it and nobody has done so.
func (d ContactDetails) Duties(v View) ([]Draft, error) {
	want, held, err := d.copyForNode(v)
	if err != nil || want == nil || !held.IsZero() || !want.allows(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, err
	}
	fields, err := v.Opened(d.EmailIn)
	if err != nil || fields[FieldEmail] == "" {
		return nil, err
	}
	seal := Seal{
		Class: ClassB, Keys: [][32]byte{v.System().Devices[want.Node].Recipient},
		Fields: map[Field]string{FieldEmail: fields[FieldEmail]},
	}
	return []Draft{{Fact: want, Private: Private{Seal: []Seal{seal}}}}, nil
}

// EmailOnNode returns the address to write to. It is empty unless this device is the member's node and has its copy.
func (d ContactDetails) EmailOnNode(v View) (string, error) {
	_, held, err := d.copyForNode(v)
	if err != nil || held.IsZero() {
		return "", err
	}
	fields, err := v.Opened(held)
	return fields[FieldEmail], err
}
