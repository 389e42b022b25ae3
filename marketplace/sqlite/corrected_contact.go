package sqlite

import (
	"context"
	"crypto/sha256"
	"fmt"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
)

// A lead's contact for one guest follows the lead's own record. Hosts and drivers can read neither, so they get a
// ContactShared with the result. Its About changes with that record, so an earlier correction stops counting.

// fieldCorrects is sealed in such a copy, and is all that is left if the number was removed. It holds the agreement's ID,
// by which a stop applies to the copy.
const fieldCorrects marketplace.Field = 249

func contactCopyID(v marketplace.View, agreement, lead marketplace.ID) (marketplace.ID, error) {
	own, err := marketplace.ContactChoicesOf(v, lead)
	sum := sha256.Sum256(fmt.Appendf(agreement[:], "settle/corrected-contact %d %d", uint64(own.PhoneSince), int64(own.EmailAt)))
	return marketplace.ID(sum[:]), err
}

// correctedContact reports whether the lead's contact for a guest has been corrected, and drafts the copy if it is due.
func (d *shareDuties) correctedContact(v marketplace.View, s sharing, lead planLead) (_ []marketplace.Draft, corrected bool, _ error) {
	history, err := marketplace.ContactHistoryOf(v, lead.person)
	if err != nil || !history.HasChanges() {
		return nil, false, err
	}
	entered, err := v.Opened(lead.contact)
	current := history.AsLead().Current(entered[marketplace.FieldPhone])
	if err != nil || current == entered[marketplace.FieldPhone] {
		return nil, false, err
	}
	fields := map[marketplace.Field]string{marketplace.FieldPhone: current, fieldCorrects: s.about.String()}
	if s.about, err = contactCopyID(v, s.about, lead.person); err != nil {
		return nil, false, err
	}
	open := func() (map[marketplace.Field]string, error) { return fields, nil }
	due, err := d.share(s, lead.person, lead.contact, open, marketplace.FieldPhone, fieldCorrects)
	return due, true, err
}

// leadsCopy opens the copy of the lead's number that was made for a plan.
func (a *asking) leadsCopy(ctx context.Context, p *coming.Plan) (map[marketplace.Field]string, error) {
	corrected, err := contactCopyID(trialView{ctx, a}, p.ID, p.Lead)
	if err != nil {
		return nil, err
	}
	fields, _, err := a.sharedContact(ctx, corrected, p.Lead, p.LeadPhoneIn)
	if err == nil && len(fields) == 0 {
		fields, _, err = a.sharedContact(ctx, p.ID, p.Lead, p.LeadPhoneIn)
	}
	return fields, err
}
