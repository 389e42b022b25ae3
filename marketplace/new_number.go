package marketplace

import "slices"

// A guest's pack has the numbers that her host and driver gave when they accepted. These duties pass on a new one.

// hasNewNumber reports whether the host's number or door notes differ from those that the guest's side was sent at a time.
func (r *Room) hasNewNumber(v View, b *Booking, sentAt Instant) (bool, error) {
	contact, err := ContactOf(v, r.HostPerson())
	if err != nil || !contact.PhoneIn.IsZero() && contact.Phone == "" { // this computer could only send an older one
		return false, err
	}
	var sent map[Field]string
	for _, ref := range []Ref{b.WayIn, b.Consent, b.Accepted} {
		if !ref.IsZero() {
			sent, err = v.Opened(ref)
			break
		}
	}
	if err != nil || len(sent) == 0 {
		return min(contact.PhoneSince.Instant(), InstantOf(v.Now())) > sentAt, err
	}
	wayIn, err := r.wayIn(v, b.Facts.GuestOrg)
	if err != nil || len(wayIn.Seal) == 0 {
		return false, err
	}
	now := wayIn.Seal[0].Fields
	if now[FieldDoorNotes] != "" && now[FieldDoorNotes] != sent[FieldDoorNotes] {
		return true, nil
	}
	phone, known := now[FieldPhone]
	return known && phone != sent[FieldPhone], nil
}

// newNumbersDue brings a volunteer's number on each match up to date.
func (o *Offer) newNumbersDue(v View) (due []Draft, _ error) {
	given := slices.DeleteFunc(slices.Clone(o.Pairings), func(p *Pairing) bool { return p.State != PairingAccepted || p.NotedAt.IsZero() })
	if len(given) == 0 || !o.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, nil
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	contact, err := ContactChoicesOf(v, merges.Kept(o.Facts.Volunteer))
	given = slices.DeleteFunc(given, func(p *Pairing) bool { return p.NotedAt > contact.PhoneSince.Instant() })
	if err != nil || len(given) == 0 {
		return nil, err
	}
	history, err := ContactHistoryOf(v, contact.Person, merges.Duplicates(contact.Person)...)
	for _, p := range given {
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if phone := history.Current(told.VolunteerPhone); phone != told.VolunteerPhone && (phone == "" || fitsPack(phone)) {
			due = append(due, o.sealedNote(v, p, fieldVolunteerPhone, phone))
		}
	}
	return due, err
}
