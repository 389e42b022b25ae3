package sqlite

import (
	"context"
	"crypto/sha256"
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
)

// A lead's contact for one guest follows the lead's own record. Hosts, drivers and pastoral contacts cannot read that,
// so they get a ContactShared with the result. Its About changes with the record, so an earlier correction stops counting.

// fieldCorrects is sealed in such a copy, and is all that is left if the number was removed. It holds the ID of the
// agreement or guest, by which a stop applies to the copy.
const fieldCorrects core.Field = 249

func contactCopyID(v command.View, agreement, lead core.ID) (core.ID, error) {
	own, err := members.ContactChoicesOf(v, lead)
	sum := sha256.Sum256(fmt.Appendf(agreement[:], "settle/corrected-contact %d %d", uint64(own.PhoneSince), int64(own.EmailAt)))
	return core.ID(sum[:]), err
}

// correctedContact reports whether the lead's contact for a guest has been corrected, and drafts the copy if it is due.
func (d *shareDuties) correctedContact(v command.View, s sharing, lead notice.ChosenLead) (_ []core.Draft, corrected bool, _ error) {
	history, err := members.ContactHistoryOf(v, lead.Person)
	if err != nil || !history.HasChanges() {
		return nil, false, err
	}
	entered, err := v.Opened(lead.Contact)
	current := history.AsLead().Current(entered[core.FieldPhone])
	if err != nil || current == entered[core.FieldPhone] {
		return nil, false, err
	}
	fields := map[core.Field]string{core.FieldPhone: current, fieldCorrects: s.about.String()}
	if s.about, err = contactCopyID(v, s.about, lead.Person); err != nil {
		return nil, false, err
	}
	open := func() (map[core.Field]string, error) { return fields, nil }
	due, err := d.share(s, lead.Person, lead.Contact, open, core.FieldPhone, fieldCorrects)
	return due, true, err
}

// leadsCopy opens the copy of the lead's number that was made for a plan.
func (a *asking) leadsCopy(ctx context.Context, p *coming.Plan) (map[core.Field]string, error) {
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

// pastoralContacts drafts the copies for those who give pastoral support.
func (d *shareDuties) pastoralContacts(a *asking, v command.View, touched []core.ID) (due []core.Draft, _ error) {
	which := "v.arrival IN (SELECT id FROM aggregate WHERE subject IN ids(?1))"
	if d.everyone {
		which = "?1 IS NOT NULL"
	}
	rows, err := collect(d.ctx, a, `SELECT v.id, v.pastoral, v.lead, v.org, v.at / ?2 + ?3 AS ends FROM arrival v
		WHERE `+which+` AND v.pastoral IS NOT NULL AND v.closed = 0 AND ends >= ?4
			AND (SELECT count(*) FROM member_contact c WHERE c.person = v.lead) > 1 ORDER BY v.id`,
		[]any{list(touched), day, guests.JourneyLasts, a.today},
		func(s *sharing) []any { return []any{&s.about, &s.reader, &s.named, &s.org, &s.ends} })
	for _, s := range rows {
		if !a.actsFor(s.org) || !a.sys.Reachable(s.reader) || s.reader == s.named || d.leavesToOthers(s, a.me.Person) {
			continue
		}
		lead, err := leadOf(d.ctx, a, notice.LeadChoice{Helper: s.reader, Guest: s.about, Named: s.named})
		if err != nil {
			return nil, err
		}
		if lead.Contact.IsZero() {
			continue
		}
		drafts, _, err := d.correctedContact(v, s, lead)
		if err != nil {
			return nil, err
		}
		due = append(due, drafts...)
	}
	return due, err
}

// correctForPastoral applies such a copy to a guest's lead.
func (a *asking) correctForPastoral(ctx context.Context, guest core.ID, member *core.TeamMember) error {
	lead, err := leadOf(ctx, a, notice.LeadChoice{Helper: a.me.Person, Guest: guest, Named: member.Person})
	if err != nil || lead.Contact.IsZero() {
		return err
	}
	fields, err := a.leadsCopy(ctx, &coming.Plan{ID: guest, Lead: lead.Person, LeadPhoneIn: lead.Contact})
	if err != nil || len(fields) == 0 {
		return err
	}
	own, err := members.ContactChoicesOf(trialView{ctx, a}, lead.Person)
	member.Contact, member.Corrected = fields[core.FieldPhone], max(member.Corrected, own.PhoneSince)
	return err
}

func leadOf(ctx context.Context, a *asking, c notice.LeadChoice) (notice.ChosenLead, error) {
	return decide(ctx, a, func(l *lookups) notice.ChosenLead { return l.Notices().LeadOf(c) })
}
