package members

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ContactHistory is the one rule for copies of a member's phone number or email address, such as those in a listing, a
// match or a guest's team. A value that their own record has held follows that record, even if it has been removed.
// Any other value was chosen for that copy, and stays. The zero value changes nothing.
type ContactHistory struct {
	Now            ContactDetails
	phones, emails []string // that have since been replaced or removed
	changed        core.Clock
}

// ContactHistoryOf reads as much of a member's history as this computer may. It decrypts nothing if there has been no change.
func ContactHistoryOf(v command.View, person core.ID, duplicates ...core.ID) (h ContactHistory, err error) {
	if h.Now, err = ContactChoicesOf(v, person); err != nil {
		return h, err
	}
	for _, record := range append([]core.ID{person}, duplicates...) {
		if _, err := ReplayContact(v, record, func(e *core.Entry) (bool, error) { return false, h.add(v, e) }); err != nil {
			return h, err
		}
	}
	if h.HasChanges() {
		err = h.Now.Open(v)
	}
	if h.Now.Phone == "" && (!h.Now.PhoneIn.IsZero() || h.Now.PhoneSince == 0) { // unknown here, which is not the same as removed
		h.phones = nil
	}
	if h.Now.Email == "" && !h.Now.EmailIn.IsZero() {
		h.emails = nil
	}
	return h, err
}

func (h *ContactHistory) add(v command.View, e *core.Entry) error {
	f := e.Fact.(*core.MemberContact)
	oldPhone, oldEmail := f.Phone == core.SwitchOn && e.Ref != h.Now.PhoneIn, f.Email == core.SwitchOn && e.Ref != h.Now.EmailIn
	if f.Phone != core.SwitchKept || f.Email != core.SwitchKept {
		h.changed = max(h.changed, e.Clock)
	}
	if !oldPhone && !oldEmail {
		return nil
	}
	was, err := openContact(v, f.Person, e.Ref)
	if oldPhone && was[core.FieldPhone] != "" {
		h.phones = append(h.phones, was[core.FieldPhone])
	}
	if oldEmail && was[core.FieldEmail] != "" {
		h.emails = append(h.emails, was[core.FieldEmail])
	}
	return err
}

// EveryContactOf returns each phone number and email address that a member has had, as far as this computer may read them.
func EveryContactOf(v command.View, person core.ID) (all []string, _ error) {
	_, err := ReplayContact(v, person, func(e *core.Entry) (bool, error) {
		fields, err := openContact(v, person, e.Ref)
		all = append(all, fields[core.FieldPhone], fields[core.FieldEmail])
		return false, err
	})
	return all, err
}

// HasChanges reports whether any copy could be out of date.
func (h ContactHistory) HasChanges() bool { return len(h.phones)+len(h.emails) > 0 }

// AsLead is like [ContactDetails.AsLead].
func (h ContactHistory) AsLead() ContactHistory {
	h.Now = h.Now.AsLead()
	return h
}

var phoneOrEmail = regexp.MustCompile(`[^\s,;:<>()]+@[\w.-]*\w|(\+|\(0)?\d[\d ()-]{7,}\d`)

// Current brings a copy up to date. The copy may have several details, with other words between them.
func (h ContactHistory) Current(copied string) string {
	if !h.HasChanges() {
		return copied
	}
	if whole := h.successor(copied); whole != copied {
		return whole
	}
	if text := phoneOrEmail.ReplaceAllStringFunc(copied, h.successor); text != copied {
		return strings.Trim(text, " ,;/")
	}
	return copied
}

func (h ContactHistory) successor(detail string) string {
	same := func(other string) bool { return plainPhone(other) == plainPhone(detail) }
	switch {
	case slices.ContainsFunc(h.phones, same):
		return h.Now.Phone
	case slices.ContainsFunc(h.emails, func(other string) bool { return strings.EqualFold(other, detail) }):
		return h.Now.Email
	}
	return detail
}

var plainPhone = strings.NewReplacer("+44", "0", "(0)", "", " ", "", "-", "", "(", "", ")", "").Replace

// Correct brings a team member's contact up to date.
func (h ContactHistory) Correct(m *core.TeamMember) {
	if current := h.AsLead().Current(m.Contact); current != m.Contact {
		m.Contact, m.Corrected = current, h.changed
	}
}

// EmailAsOf returns the email address that a member, arrival or room had at a time, if this computer can read it.
func EmailAsOf(v command.View, record core.ID, then core.Clock) (string, error) {
	past, err := command.PastOf(command.WithPast(v))
	if err != nil {
		return "", err
	}
	history := past.History
	if v.System().Persons[record] != nil {
		history = v.Index().Contacts
	}
	entries, err := history(record)
	for _, e := range slices.Backward(entries) {
		if e.Clock > then {
			continue
		}
		if fields, err := v.Opened(e.Ref); err != nil || fields[core.FieldEmail] != "" {
			return fields[core.FieldEmail], err
		}
	}
	return "", err
}
