package sqlite

import (
	"crypto/sha256"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
)

// A release lets a node email one agreement's details to one address. It is a ContactShared whose About is the release's
// id. So it stops counting when the node, the address or the trust's choice changes.
type release struct {
	id core.ID // zero if the trusts do not allow one
	members.MailDomains
}

// releaseFor needs both trusts to have turned these emails on. The guest's trust chooses the domains.
func (a *asking) releaseFor(v command.View, agreement core.ID, guestOrg string, to notice.Reach) (r release, err error) {
	if !to.Node.Active || !to.Contact.Mail() {
		return r, nil
	}
	if a.mailDomains == nil {
		a.mailDomains = map[string]members.MailDomains{}
	}
	for _, org := range []string{to.Node.Org, guestOrg} {
		if _, known := a.mailDomains[org]; !known {
			a.mailDomains[org], err = members.MailDomainsOf(v, org)
		}
		if r.MailDomains = a.mailDomains[org]; err != nil || len(r.Domains) == 0 {
			return release{}, err
		}
	}
	address, choice := core.SubjectOf(to.Contact.EmailIn), core.SubjectOf(r.SetIn)
	sum := sha256.Sum256(slices.Concat(agreement[:], to.Node.Device[:], address[:], choice[:]))
	r.id = core.ID(sum[:])
	return r, nil
}

// releases drafts the copies that nodes need for the confirmed agreements of some guests, or of everyone.
func (d *shareDuties) releases(a *asking, v command.View, guests []core.ID) (due []core.Draft, _ error) {
	if on, err := one(d.ctx, a, "SELECT 1 FROM statement WHERE kind = ? LIMIT 1", []any{core.MailDomainsSet{}.Kind()}, nil); !on {
		return nil, err
	}
	due, err := d.releaseNotes(a, v, guests)
	if err != nil {
		return nil, err
	}
	whose := "p.arrival IN ids(:guests)"
	if d.everyone || d.addresses {
		whose = "TRUE"
	}
	rows, err := collect(d.ctx, a, `SELECT b.id, ifnull(b.host, b.owner), b.ends, 1 FROM booking_person p JOIN booking b ON b.booking = p.booking
			WHERE `+whose+` AND b.state = {booking: confirmed} AND b.ends > :today
		UNION SELECT p.id, o.volunteer, :today + max(0, p.at - :now, v.at - :now) / :day, o.kind = {help: pickup}
			FROM pairing p CROSS JOIN offer o ON o.offer = p.offer CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
			WHERE `+whose+` AND p.state = {pairing: accepted} AND max(p.at, p.answered_at, v.at) > :now - iif(p.at > 0, 1, :newsDays) * :day`,
		params{"guests": list(guests), "today": a.today, "now": a.now, "day": day, "newsDays": notice.NewsDays}.Args(),
		func(s *sharing) []any { return []any{&s.about, &s.reader, &s.ends, &s.flight} })
	for i := 0; i < len(rows) && err == nil; i++ {
		var drafts []core.Draft
		drafts, err = d.release(a, v, rows[i])
		due = append(due, drafts...)
	}
	return due, err
}

// reachOfReader follows a merge of the reader's records, and returns how they are emailed.
func (d *shareDuties) reachOfReader(a *asking, v command.View, s *sharing) (to notice.Reach, err error) {
	if s.reader, err = a.toBeTold(d.ctx, s.reader); err != nil || a.sys.Persons[s.reader] == nil {
		return to, err
	}
	to.Node = a.sys.NodeOf(a.sys.Persons[s.reader].Org, a.today)
	to.Contact, err = members.ContactOf(v, s.reader)
	return to, err
}

// mayReach allows for another trust's address, which cannot be read here. The node checks every address.
func (r release) mayReach(to notice.Reach) bool {
	return !r.id.IsZero() && (to.Contact.Email == "" || r.Allows(to.Contact.Email))
}

func (d *shareDuties) release(a *asking, v command.View, s sharing) (due []core.Draft, err error) {
	s.agreement = s.about
	to, err := d.reachOfReader(a, v, &s)
	if err != nil {
		return nil, err
	}
	wanted := []core.Field{core.FieldGivenName, core.FieldFamilyName}
	if s.flight {
		wanted = append(wanted, core.FieldFlight, core.FieldTerminal)
	}
	guests, err := a.expectedGuests(d.ctx, s.agreement)
	for i, g := range guests {
		r, err := a.releaseFor(v, s.agreement, g.org, to)
		if err != nil {
			return nil, err
		}
		if !r.mayReach(to) || !a.actsFor(g.org) {
			continue
		}
		s.about, s.node, s.arrival, s.named, s.asked, s.org, s.details = r.id, to.Node.Device, g.arrival, g.named, g.asked, g.org, g.last
		var lead []core.Draft
		details, err := d.guestsDetails(a, v, s, wanted...)
		if err == nil && i == 0 {
			lead, err = d.leadsNumber(a, v, s)
		}
		if err != nil {
			return nil, err
		}
		due = slices.Concat(due, lead, details) // in this order, so that no email goes without the number
	}
	return due, err
}
