package volunteers

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// HasNewNumber reports whether the host's number or door notes differ from those that the guest's side was sent at a time.
// A guest's pack has the ones that the host gave on accepting.
func HasNewNumber(v command.View, r *core.Room, b *core.Booking, sentAt core.Instant) (bool, error) {
	contact, err := members.ContactOf(v, r.HostPerson())
	if err != nil || !contact.PhoneIn.IsZero() && contact.Phone == "" { // this computer could only send an older one
		return false, err
	}
	var sent map[core.Field]string
	for _, ref := range []core.Ref{b.WayIn, b.Consent, b.Accepted} {
		if !ref.IsZero() {
			sent, err = v.Opened(ref)
			break
		}
	}
	if err != nil || len(sent) == 0 {
		return min(contact.PhoneSince.Instant(), core.InstantOf(v.Now())) > sentAt, err
	}
	wayIn, err := rooms.WayIn(v, r, b.Facts.GuestOrg)
	if err != nil || len(wayIn.Seal) == 0 {
		return false, err
	}
	now := wayIn.Seal[0].Fields
	if now[core.FieldDoorNotes] != "" && now[core.FieldDoorNotes] != sent[core.FieldDoorNotes] {
		return true, nil
	}
	phone, known := now[core.FieldPhone]
	return known && phone != sent[core.FieldPhone], nil
}

// NewNumbersDue brings a volunteer's number on each match up to date, because a guest's pack has the one that they gave on
// accepting.
func NewNumbersDue(v command.View, o *core.Offer) (due []core.Draft, _ error) {
	given := slices.DeleteFunc(slices.Clone(o.Pairings), func(p *core.Pairing) bool { return p.State != core.PairingAccepted || p.NotedAt.IsZero() })
	if len(given) == 0 || !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, nil
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	contact, err := members.ContactChoicesOf(v, merges.Kept(o.Facts.Volunteer))
	given = slices.DeleteFunc(given, func(p *core.Pairing) bool { return p.NotedAt > contact.PhoneSince.Instant() })
	if err != nil || len(given) == 0 {
		return nil, err
	}
	history, err := members.ContactHistoryOf(v, contact.Person, merges.Duplicates(contact.Person)...)
	for _, p := range given {
		told, err := ReadPairingDetails(v.Opened, p.DetailsIn())
		if err != nil {
			return nil, err
		}
		if phone := history.Current(told.VolunteerPhone); phone != told.VolunteerPhone && (phone == "" || fitsPack(phone)) {
			due = append(due, sealedNote(v, o, p, core.FieldVolunteerPhone, phone))
		}
	}
	return due, err
}
