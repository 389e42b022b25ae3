package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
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
	hasLeftThem           bool  // they lived with this host or volunteer, who hears no more of them
}

// expectedGuests leaves out those who are no longer coming.
func (a *asking) expectedGuests(ctx context.Context, agreement core.ID) ([]expectedGuest, error) {
	all, err := collect(ctx, a, `SELECT b.arrival, `+namedLead+`, b.lead, ifnull(v.org, b.guest_org), v.last_entry, b.known, b.place,
			EXISTS (SELECT 1 FROM booking_person x CROSS JOIN booking e ON e.booking = x.booking
				WHERE x.arrival = b.arrival AND (e.starts <= :today OR e.arrived_on > 0)) FROM (
			SELECT p.arrival, p.place, k.lead, k.guest_org, EXISTS (SELECT 1 FROM booking_person x CROSS JOIN booking e ON e.booking = x.booking
				WHERE x.arrival = p.arrival AND e.room = k.room AND e.arrived_on > 0) AS known
			FROM booking k CROSS JOIN booking_person p ON p.booking = k.booking WHERE k.id = :agreement AND p.left_on IS NULL
			UNION ALL SELECT arrival, 0, lead, guest_org, 0 FROM pairing WHERE id = :agreement
		) b LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE v.closed = 0 OR b.arrival IN (SELECT id FROM colleague)`, params{"agreement": agreement, "today": a.today}.Args(),
		func(g *expectedGuest) []any {
			return []any{&g.arrival, &g.named, &g.asked, &g.org, &g.last, &g.known, &g.place, &g.hasLeftThem}
		})
	for i := 0; i < len(all) && err == nil; i++ {
		if g := &all[i]; g.hasLeftThem { // the query only knows that one of their stays has begun
			g.hasLeftThem, err = a.hasNewsEnded(ctx, agreement, g.arrival)
		}
	}
	slices.SortFunc(all, func(x, y expectedGuest) int { return x.place - y.place }) // SQLite is slow to sort so few
	return all, err
}

// fillIntroduction adds what every full computer can tell about an introduction that is needed.
func (a *asking) fillIntroduction(ctx context.Context, g *notice.Agreement) error {
	in := &g.Introduction
	if in.Version == "" {
		return nil
	}
	guests, err := a.expectedGuests(ctx, g.ID)
	if err != nil || !slices.ContainsFunc(guests, func(x expectedGuest) bool { return !x.known && !x.hasLeftThem }) {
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
		if guest.hasLeftThem {
			continue
		}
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
	if src.err != nil {
		return src.err
	}
	return a.introduceLead(ctx, g, guests[0], g.ID)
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
		if guest.hasLeftThem {
			return nil
		}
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
	return slices.ContainsFunc(a.overTLS.Orders[guest], func(o safety.KeptAwayOrder) bool {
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
	err := a.fillPlanLead(ctx, &p)
	if err == nil {
		err = a.describeLead(ctx, &p.Plan)
	}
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

// fillNote adds the lead's note to a request. One that has expired needs it too, because a reply may quote it.
func (a *asking) fillNote(ctx context.Context, g *notice.Agreement) error {
	if g.Room.IsZero() || g.OfTrust || g.Stage != notice.Asked && g.Stage != notice.Over && g.Cause != notice.CauseExpired && !g.AgreedWithoutLead() {
		return nil
	}
	_, b, err := a.keptBooking(ctx, g.ID)
	if b == nil {
		return err
	}
	fields, err := typedRequest(trialView{ctx, a}, b)
	g.Note = fields[core.FieldNote]
	return err
}

// noteByEmail adds the note if it was released to this node.
func (a *asking) noteByEmail(ctx context.Context, g *notice.Agreement) error {
	if a.overTLS == nil || g.Stage != notice.Asked || g.Room.IsZero() {
		return nil
	}
	_, b, err := a.keptBooking(ctx, g.ID)
	if b == nil {
		return err
	}
	v, guest := trialView{ctx, a}, b.Facts.People[0]
	address, unread := g.Contact.EmailOnNode(v)
	r, err := a.releaseFor(v, g.ID, b.Facts.GuestOrg, g.Reach)
	if err = cmp.Or(err, unread); err != nil || !r.Allows(address) || a.isKeptFromEmails(g.Person, guest) {
		return err
	}
	fields, _, err := a.sharedContact(ctx, r.id, guest, b.NamesIn())
	g.Note = fields[core.FieldNote]
	return err
}
