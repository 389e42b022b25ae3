package sqlite

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
)

// newLeadNumbers returns when the lead's number changed, for each agreement with someone who cannot look it up in Settle.
func (a *asking) newLeadNumbers(ctx context.Context) (map[core.ID]core.Instant, error) {
	oldest := a.now - notice.NewsDays*day
	leads, err := a.ids(ctx, `SELECT p.id FROM person p WHERE p.roles & :leading AND (SELECT count(*) > 1 AND max(instant(e.clock)) > :oldest
		FROM member_contact c CROSS JOIN entry e ON e.id = c.entry WHERE c.person = p.id)`, params{"leading": core.RoleLead | core.RoleCoordinator, "oldest": oldest})
	changed := map[core.ID]core.Instant{}
	for _, lead := range leads {
		own, err := members.ContactChoicesOf(trialView{ctx, a}, lead)
		if err != nil {
			return nil, err
		}
		since := own.AsLead().PhoneSince.Instant()
		if since <= oldest {
			continue
		}
		agreements, err := a.relyingOnNumberOf(ctx, lead)
		if err != nil {
			return nil, err
		}
		for _, id := range agreements {
			changed[id] = since
		}
	}
	return changed, err
}

// relyingOnNumberOf returns the stays and matches of people without Settle whose number for a lead follows the lead's record.
func (a *asking) relyingOnNumberOf(ctx context.Context, person core.ID) (agreements []core.ID, _ error) {
	history, err := a.contactHistory(ctx, person)
	if err != nil || !history.HasChanges() {
		return nil, err
	}
	rows, err := collect(ctx, a, `SELECT b.id, b.helper, b.arrival, `+namedLead+`, b.lead FROM (
			SELECT id, host AS helper, arrival, lead, guest_org FROM booking WHERE state IN ({booking: confirmed, arrived}) AND ends > :today
			UNION ALL SELECT p.id, o.volunteer, p.arrival, p.lead, p.guest_org FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
				WHERE p.state = {pairing: accepted}
		) b CROSS JOIN aggregate g ON g.subject = b.arrival CROSS JOIN arrival v ON v.arrival = g.id WHERE :person IN (b.lead, v.lead)`,
		params{"person": person, "today": a.today}.Args(), func(s *sharing) []any { return []any{&s.about, &s.reader, &s.arrival, &s.named, &s.asked} })
	for _, s := range rows {
		if a.sys.Reachable(s.reader) {
			continue
		}
		lead, err := a.leadOf(ctx, s.reader, s.arrival, s.named, s.asked, 0)
		if err != nil {
			return nil, err
		}
		entered, err := a.open(ctx)(lead.contact)
		if err != nil {
			return nil, err
		}
		contact := entered[core.FieldPhone]
		if lead.person == person && (lead.contact.IsZero() || history.Current(contact) != contact) {
			agreements = append(agreements, s.about)
		}
	}
	return agreements, err
}

// fillLeadsNumber adds the lead's work number, if the user can read it, for a draft.
func (a *asking) fillLeadsNumber(ctx context.Context, g *notice.Agreement) error {
	contact, err := members.ContactOf(trialView{ctx, a}, g.Lead)
	g.LeadsOwnNumber = cmp.Or(contact.AsLead().Phone, g.LeadPhone)
	if err == nil && g.LeadsOwnNumber == "" && g.Lead == a.me.Person {
		_, err = one(ctx, a, "SELECT value FROM setting WHERE key = ?", []any{command.SettingLeadPhone}, &g.LeadsOwnNumber)
	}
	return err
}

// recentLeavers selects the statements that are still news. ?4 is as in agreementBookings.
const recentLeavers = `SELECT e.body FROM statement s CROSS JOIN entry e ON e.id = s.entry
	WHERE s.kind = 'member.left' AND instant(e.clock) > ?4`

// fillNewLeads names whoever has taken over from a lead who has left.
func (a *asking) fillNewLeads(ctx context.Context, all []notice.Agreement) error {
	v := trialView{ctx, a}
	recent, err := leaver.RecentOf(v)
	for i := 0; i < len(all) && err == nil; i++ {
		g := &all[i]
		var c leaver.Contact
		if c, err = recent.ContactFor(g.Lead, g.Arrival, g.GuestOrg, g.Since); err == nil && c.Person.IsZero() {
			c, err = leaver.ContactFor(v, g.Lead, g.GuestOrg)
		}
		if !c.Person.IsZero() {
			g.Lead, g.LeadPhone, g.LeadChanged = c.Person, c.Phone, c.Since
		}
	}
	return err
}
