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
		return contact.Phone != "" && min(contact.PhoneSince.Instant(), InstantOf(v.Now())) > sentAt, err
	}
	now, err := r.wayIn(v, b.Facts.GuestOrg)
	return len(now.Seal) > 0 && slices.ContainsFunc([]Field{FieldPhone, FieldDoorNotes}, func(f Field) bool {
		return now.Seal[0].Fields[f] != "" && now.Seal[0].Fields[f] != sent[f]
	}), err
}

// newNumbersDue replaces a volunteer's number on a match, if it is one that they have since replaced in their contact details.
func (o *Offer) newNumbersDue(v View) (due []Draft, _ error) {
	given := slices.DeleteFunc(slices.Clone(o.Pairings), func(p *Pairing) bool { return p.State != PairingAccepted || p.NotedAt.IsZero() })
	if len(given) == 0 || !o.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, nil
	}
	merges, err := MergesOf(v)
	if err != nil {
		return nil, err
	}
	contact, err := ContactChoicesOf(v, merges.Kept(o.Facts.Volunteer))
	given = slices.DeleteFunc(given, func(p *Pairing) bool { return p.NotedAt > contact.PhoneSince.Instant() })
	if err != nil || len(given) == 0 {
		return nil, err
	}
	if err := contact.open(v); err != nil || !fitsPack(contact.Phone) {
		return nil, err
	}
	earlier, err := numbersOf(v, merges.Records(contact.Person))
	for _, p := range given {
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if told.VolunteerPhone != contact.Phone && slices.Contains(earlier, told.VolunteerPhone) {
			due = append(due, o.sealedNote(v, p, fieldVolunteerPhone, contact.Phone))
		}
	}
	return due, err
}

// numbersOf returns every phone number that some records of a member have had.
func numbersOf(v View, records []ID) (all []string, _ error) {
	for _, person := range records {
		if _, err := replayContact(v, person, func(e *Entry) (bool, error) {
			was, err := openContact(v, person, e.Ref)
			if was[FieldPhone] != "" {
				all = append(all, was[FieldPhone])
			}
			return false, err
		}); err != nil {
			return nil, err
		}
	}
	return all, nil
}
