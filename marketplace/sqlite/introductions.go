package sqlite

import (
	"cmp"
	"context"
	"crypto/sha256"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

// expectedGuest is one guest of a booking or pairing.
type expectedGuest struct {
	place                 int
	arrival, named, asked core.ID // see leadOf
	org                   string
	last                  int64 // the arrival's last entry; zero for a colleague who lives here already
	known                 bool  // they have stayed in this room
}

// expectedGuests leaves out those who are no longer coming.
func (a *asking) expectedGuests(ctx context.Context, agreement core.ID) ([]expectedGuest, error) {
	all, err := collect(ctx, a, `SELECT b.arrival, `+namedLead+`, b.lead, ifnull(v.org, b.guest_org), v.last_entry, b.known, b.place FROM (
			SELECT p.arrival, p.place, k.lead, k.guest_org, EXISTS (SELECT 1 FROM booking_person x CROSS JOIN booking e ON e.booking = x.booking
				WHERE x.arrival = p.arrival AND e.room = k.room AND e.arrived_on > 0) AS known
			FROM booking k CROSS JOIN booking_person p ON p.booking = k.booking WHERE k.id = ?1 AND p.left_on IS NULL
			UNION ALL SELECT arrival, 0, lead, guest_org, 0 FROM pairing WHERE id = ?1
		) b LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE v.closed = 0 OR b.arrival IN (SELECT id FROM colleague)`, []any{agreement},
		func(g *expectedGuest) []any {
			return []any{&g.arrival, &g.named, &g.asked, &g.org, &g.last, &g.known, &g.place}
		})
	slices.SortFunc(all, func(x, y expectedGuest) int { return x.place - y.place }) // SQLite is slow to sort so few
	return all, err
}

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
	whose := "p.arrival IN " + myPeople
	if d.everyone || d.addresses {
		whose = "?1 IS NOT NULL"
	}
	rows, err := collect(d.ctx, a, `SELECT b.id, ifnull(b.host, b.owner), b.ends, 1 FROM booking_person p JOIN booking b ON b.booking = p.booking
			WHERE `+whose+` AND b.state = {booking: confirmed} AND b.ends > ?2
		UNION SELECT p.id, o.volunteer, ?2 + max(0, p.at - ?3, v.at - ?3) / ?4, o.kind = {help: pickup}
			FROM pairing p CROSS JOIN offer o ON o.offer = p.offer CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
			WHERE `+whose+` AND p.state = {pairing: accepted} AND max(p.at, p.answered_at, v.at) > ?3 - iif(p.at > 0, 1, ?5) * ?4`,
		[]any{list(guests), a.today, a.now, day, notice.NewsDays},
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
	agreement := s.about
	to, err := d.reachOfReader(a, v, &s)
	if err != nil {
		return nil, err
	}
	wanted := []core.Field{core.FieldGivenName, core.FieldFamilyName}
	if s.flight {
		wanted = append(wanted, core.FieldFlight, core.FieldTerminal)
	}
	guests, err := a.expectedGuests(d.ctx, agreement)
	for i, g := range guests {
		r, err := a.releaseFor(v, agreement, g.org, to)
		if err != nil {
			return nil, err
		}
		if !r.mayReach(to) || !a.actsFor(g.org) {
			continue
		}
		s.about, s.node, s.arrival, s.named, s.asked, s.org, s.details = r.id, to.Node.Device, g.arrival, g.named, g.asked, g.org, g.last
		var lead []core.Draft
		details, err := d.guestsDetails(v, s, wanted...)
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

// fillIntroduction adds what every computer can tell about an introduction that is needed.
func (a *asking) fillIntroduction(ctx context.Context, g *notice.Agreement) error {
	in := &g.Introduction
	if in.Version == "" {
		return nil
	}
	guests, err := a.expectedGuests(ctx, g.ID)
	if err != nil || !slices.ContainsFunc(guests, func(x expectedGuest) bool { return !x.known }) {
		in.Version = ""
		return err
	}
	in.Since, in.Allowed, in.Released = max(in.Since, g.Since, g.GuestsAt), true, true
	for _, guest := range guests {
		in.Version += " " + guest.arrival.String()
		r, err := a.releaseFor(trialView{ctx, a}, g.ID, guest.org, g.Reach)
		var at core.Instant
		if err == nil && !r.id.IsZero() && guest.last != 0 {
			at, err = a.releasedAt(ctx, r, guest)
		}
		if err != nil {
			return err
		}
		in.Since, in.Allowed, in.Released = max(in.Since, at), in.Allowed && !r.id.IsZero(), in.Released && !at.IsZero()
	}
	if g.Help == core.OfferPickup && !g.Lands.IsZero() {
		plan, err := a.publicPlan(ctx, g.Arrival) // so that the node and the leads agree on the version
		if err != nil {
			return err
		}
		bed := cmp.Or(plan.Destination(g.Lands).Bed, &arrivals.JourneyBed{})
		in.Version, in.Since = in.Version+" "+bed.Outcode, max(in.Since, bed.Accepted)
	}
	return nil
}

func (a *asking) releasedAt(ctx context.Context, r release, g expectedGuest) (core.Instant, error) {
	var clock core.Clock
	source, err := refOfRow(ctx, a.querier, g.last)
	if err == nil {
		_, err = one(ctx, a, `SELECT min(e.clock) FROM shared_contact c CROSS JOIN entry e ON e.id = c.entry
			WHERE c.person = ? AND c.about = ? AND c.source = ?`, []any{g.arrival, r.id, core.SubjectOf(source)}, &clock)
	}
	return clock.Instant(), err
}

// introduceByLead adds the details that a lead has to pass on. Another trust's leads have those in the request.
func (a *asking) introduceByLead(ctx context.Context, g *notice.Agreement) error {
	isNeeded := g.Introduction.Version != "" || g.Unconfirmed || !max(g.NumberAt, g.NameAt, g.LeadNumberAt).IsZero()
	if !isNeeded || g.Introduction.Guests != nil || g.Introduction.Unreadable {
		return nil
	}
	guests, err := a.expectedGuests(ctx, g.ID)
	if err != nil || len(guests) == 0 {
		return err
	}
	src := a.taskSource(ctx)
	for _, guest := range guests {
		var fields map[core.Field]string
		if guest.last != 0 {
			fields, err = a.personal(ctx, guest.last)
		}
		if err == nil && len(fields) == 0 {
			var asked int64
			src.lookUp(requestEntry, g.ID, &asked)
			fields, err = a.opened(ctx, asked)
			if err == nil && len(fields) == 0 {
				g.Introduction.Guests, g.Introduction.Unreadable = nil, true
				return src.err
			}
			if !g.Room.IsZero() { // a booking's request lists the whole party, so GuestName picks from it
				fields = nil
			}
		}
		src.keep(err)
		told := guestIn(fields)
		told.ID, told.People = guest.arrival, core.NeedsOf(fields).Heads(1)
		if g.Room.IsZero() && (g.Help != core.OfferPickup || told.Phone == "") { // a driver only needs a number
			details, err := a.pairingDetails(ctx, g.ID, guest.arrival)
			src.keep(err)
			told.Email, told.ContactBy = fields[core.FieldEmail], details.ContactBy
		}
		if told.Name == "" {
			told.Name = src.GuestName(g.ID, guest.arrival)
		}
		g.Introduction.Guests = append(g.Introduction.Guests, told)
	}
	return cmp.Or(src.err, a.introduceLead(ctx, g, guests[0], g.ID))
}

// introduceByEmail adds the details that this node may email. It only uses releases, even if it can read the originals.
func (a *asking) introduceByEmail(ctx context.Context, g *notice.Agreement) error {
	if a.overTLS == nil || g.Stage != notice.Confirmed || g.Introduction.Guests != nil {
		return nil
	}
	v := trialView{ctx, a}
	address, unread := g.Contact.EmailOnNode(v)
	guests, err := a.expectedGuests(ctx, g.ID)
	if err = cmp.Or(err, unread); err != nil || len(guests) == 0 {
		return err
	}
	var told []notice.Guest
	var first core.ID
	for _, guest := range guests {
		r, err := a.releaseFor(v, g.ID, guest.org, g.Reach)
		if err != nil || a.isKeptFromEmails(g.Person, guest.arrival) || !r.Allows(address) || guest.last == 0 {
			return err
		}
		source, err := refOfRow(ctx, a.querier, guest.last)
		if err != nil {
			return err
		}
		fields, _, err := a.sharedContact(ctx, r.id, guest.arrival, source)
		if err != nil || len(namesIn(fields)) == 0 {
			return err
		}
		named := guestIn(fields)
		named.ID = guest.arrival
		told, first = append(told, named), cmp.Or(first, r.id)
	}
	g.Introduction.Guests = told
	return a.introduceLead(ctx, g, guests[0], first)
}

func (a *asking) isKeptFromEmails(person, guest core.ID) bool {
	return slices.ContainsFunc(a.overTLS.Orders[guest], func(o safety.Order) bool {
		return o.Keeps(core.Actor{Person: person})
	})
}

func guestIn(fields map[core.Field]string) notice.Guest {
	return notice.Guest{
		Name: cmp.Or(namesIn(fields)...), Flight: fields[core.FieldFlight], Terminal: fields[core.FieldTerminal],
		Phone: written.WithoutMistypedAbroad(fields[core.FieldPhone]),
	}
}

// introduceLead adds the number that a plan would show. about finds its copy.
func (a *asking) introduceLead(ctx context.Context, g *notice.Agreement, guest expectedGuest, about core.ID) error {
	p := planRow{arrival: guest.arrival, named: guest.named, asked: guest.asked}
	p.ID = about
	err := cmp.Or(a.fillPlanLead(ctx, &p), a.describeLead(ctx, &p.Plan))
	if p.LeadPhone.Text != "" {
		g.Introduction.Lead = p.LeadPhone.Text + " (" + p.LeadName + ")"
	}
	return err
}

// Introduce adds what a lead has to pass on, for a task's text.
func (s *taskSource) Introduce(g *notice.Agreement) {
	s.keep(s.a.introduceByLead(s.ctx, g))
	s.keep(s.a.fillEmailTerms(s.ctx, g))
}

// Untold returns an arrival's needs whose host or driver has yet to be told who is coming and when.
func (s *Store) Untold(ctx context.Context, arrival core.ID) (all []arrivals.Want, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if err := a.requireArrival(ctx, arrival); err != nil {
			return err
		}
		rows, err := collect(ctx, a, `SELECT b.id, b.guest_org FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
				WHERE p.arrival = ?1 AND p.left_on IS NULL AND b.state = {booking: confirmed}
			UNION ALL SELECT p.id, p.guest_org FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
				WHERE p.arrival = ?1 AND p.state = {pairing: accepted} AND o.kind = {help: pickup}`,
			[]any{arrival}, func(r *sharing) []any { return []any{&r.about, &r.org} })
		for _, row := range rows {
			found, err := a.agreements(ctx, []string{row.org}, row.about)
			if err == nil {
				_, err = a.noticesForUser(ctx, found) // marks those who are stopped
			}
			switch {
			case err != nil:
				return err
			case len(found) == 0 || !found[0].IsUntold(a.now):
			case found[0].Room.IsZero():
				all = append(all, arrivals.WantPickup)
			default:
				all = append(all, arrivals.WantBed)
			}
		}
		return err
	})
	return all, err
}
