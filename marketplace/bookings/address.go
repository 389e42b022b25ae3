package bookings

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// WithholdsAddress reports whether the host answers in person and has not agreed to the booking. Losing a computer
// does not end that.
func WithholdsAddress(v command.View, r *core.Room, b *core.Booking) (bool, error) {
	if r.Facts.Host.IsZero() || agreedByHost(r, v.System(), b) {
		return false, nil
	}
	d, err := members.ContactChoicesOf(v, r.Facts.Host)
	return d.KeepsAnswers(), err
}

// AddressDue reports whether this device has an address that a guest's leads lack. moved is their new trusts.
func AddressDue(v command.View, r *core.Room, b *core.Booking) (moved []string, due bool, err error) {
	now := core.InstantOf(v.Now())
	if r.Facts.Home.IsZero() || !b.Promised() || b.Dates.To <= now.Date() || !r.MayChange(v.System(), v.Actor(), now.Date()) {
		return moved, false, nil
	}
	address, err := rooms.AddressOf(v, r)
	if address == "" {
		return moved, false, err
	}
	h, err := v.Home(r.Facts.Home)
	if err != nil {
		return moved, false, err
	}
	since, sentAt := max(h.Said, r.HomeSince), max(b.AcceptedAt, b.ConsentAt, b.WayInAt)
	changed := since == sentAt && (core.SubjectOf(h.Last) != h.ID || !r.HomeSince.IsZero()) // perhaps later in the same second
	for _, guest := range b.Guests() {
		if a, err := v.Arrival(guest); err == nil && a.Facts.Org != b.Facts.GuestOrg {
			moved, since, changed = append(moved, a.Facts.Org), max(since, a.MovedAt()), true
		}
	}
	if min(since, now) > sentAt || changed && b.WayIn.IsZero() {
		// Sending the same address again would put the guest's pack out of date.
		sent, err := v.Opened(cmp.Or(b.WayIn, b.Consent, b.Accepted))
		if err != nil || len(moved) > 0 || sent[core.FieldAddress] != address {
			return moved, true, err
		}
	}
	if len(moved) > 0 { // the last one may have been sent before this computer heard of the move
		sent, err := v.Opened(b.WayIn)
		missed := func(org string) bool { return !slices.Contains(strings.Fields(sent[core.FieldSentTo]), org) }
		if err != nil || len(sent) > 0 && slices.ContainsFunc(moved, missed) {
			return moved, true, err
		}
	}
	if due, err = rooms.SentWithoutAddress(v, b); !due && err == nil {
		due, err = hasNewNumber(v, r, b, sentAt)
	}
	return moved, due, err
}

// hasNewNumber reports whether the host's number or door notes differ from those that the guest's side was sent at a time.
// A guest's pack has the ones that the host gave on accepting.
func hasNewNumber(v command.View, r *core.Room, b *core.Booking, sentAt core.Instant) (bool, error) {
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
