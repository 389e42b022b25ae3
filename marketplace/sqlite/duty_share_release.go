package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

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

func (d *shareDuties) release(a *asking, v command.View, s sharing) (due []core.Draft, err error) {
	s.agreement = s.about
	src := a.lookups(d.ctx)
	desk := src.Notices()
	s.reader = desk.ToBeTold(s.reader)
	to := desk.ReachForRelease(s.reader)
	wanted := []core.Field{core.FieldGivenName, core.FieldFamilyName}
	if s.flight {
		wanted = append(wanted, core.FieldFlight, core.FieldTerminal)
	}
	for i, g := range src.ExpectedGuests(s.agreement) {
		r := desk.ReleaseFor(s.agreement, g.Org, to)
		if !r.MayReach(to) || !a.actsFor(g.Org) {
			continue
		}
		s.about, s.node = r.ID, to.Node.Device
		s.arrival, s.org = g.Arrival, g.Org
		s.named, s.asked = g.Named, g.Asked
		s.details = src.rowOf(g.Last)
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
	return due, src.err
}
