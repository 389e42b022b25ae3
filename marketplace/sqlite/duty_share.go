package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// shareDuties gives hosts and volunteers the numbers that they may need.
type shareDuties struct {
	ctx      context.Context // of the transaction
	t        *tx
	everyone bool // otherwise only the arrivals whose plans the transaction touched

	addresses bool      // there is a change in who can be emailed a guest's details
	joined    []core.ID // members with a new computer, whose guests count as touched
	computers map[core.ID][]core.DeviceID
}

// watchShares returns the transaction's duties. Only leads and coordinators have any.
func (t *tx) watchShares(ctx context.Context) *shareDuties {
	d, ok := t.dutySources[dutyKey{turn: shareTurn}].(*shareDuties)
	if !ok {
		d = &shareDuties{ctx: ctx, t: t}
		if me, _ := t.sys.ActorOf(t.meta.self); me.Roles.Has(core.RoleLead|core.RoleCoordinator) && !t.meta.partial {
			t.dutySources[dutyKey{turn: shareTurn}] = d
		}
	}
	return d
}

// longestMatch is for how many days a buddy or mentor keeps the lead's number, because such a match has no last day.
const longestMatch = "366"

// sharing is one guest of an open booking or pairing.
type sharing struct {
	about, reader, arrival, named, asked core.ID
	org                                  string
	ends                                 core.Date
	details                              int64 // the arrival's last entry, if a host is to have their details

	agreement core.ID // about may be a copy's own ID instead

	readerOrg string // without a reader: the copy is for the leads who manage the room

	node   core.DeviceID // for a release: the copy is for this computer to email
	flight bool          // for a release: the reader needs to know it
}

// Duties implements dutySource.
func (d *shareDuties) Duties(v command.View) (due []core.Draft, _ error) {
	me, now := v.Actor(), core.InstantOf(v.Now())
	a := &asking{s: d.t.s, querier: d.t, sys: d.t.sys, me: me, now: now, today: now.Date()}
	touched, err := d.touchedArrivals(a)
	if err != nil {
		return nil, err
	}
	none, err := d.leavesAllToOthers(me.Person)
	if err != nil {
		return nil, err
	}
	if none {
		return d.releases(a, v, touched)
	}
	bookings := "SELECT booking FROM booking_person WHERE arrival IN ids(:guests)"
	pairings := "p.arrival IN ids(:guests)"
	if d.everyone {
		bookings, pairings = "SELECT booking FROM booking WHERE state IN ({booking: requested, accepted, confirmed, arrived})", "TRUE"
	}
	rows, err := collect(d.ctx, a, `SELECT b.id, b.host, p.arrival, iif(p.arrival = b.arrival, `+namedLead+`, NULL),
			iif(p.arrival = b.arrival, b.lead, NULL), b.guest_org, b.ends,
			iif(b.state IN ({booking: confirmed, arrived}) AND v.closed = 0, v.last_entry, 0)
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE b.booking IN (`+bookings+`) AND b.host IS NOT NULL AND p.left_on IS NULL AND b.ends >= :today
			AND (b.state IN ({booking: confirmed, arrived}) OR b.state IN ({booking: requested, accepted}) AND b.deadline >= :now)
			AND (:isCoordinator OR b.guest_org IN list(:trusts))
		UNION ALL SELECT p.id, o.volunteer, p.arrival, iif(v.org = p.guest_org, v.lead, NULL), p.lead, p.guest_org,
			iif(p.at > 0, :today, :today + `+longestMatch+`), 0
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE `+pairings+` AND (p.at = 0 OR max(p.at, ifnull(v.at, 0)) > :now - 86400)
			AND (p.state = {pairing: accepted} OR p.state = {pairing: asked} AND p.deadline >= :now) AND (:isCoordinator OR p.guest_org IN list(:trusts))
		ORDER BY 1, 3`,
		params{
			"guests":        list(touched),
			"trusts":        list(a.orgCodes(me.Org)),
			"today":         a.today,
			"now":           now,
			"isCoordinator": me.Roles.Has(core.RoleCoordinator),
		}.Args(),
		func(s *sharing) []any {
			return []any{&s.about, &s.reader, &s.arrival, &s.named, &s.asked, &s.org, &s.ends, &s.details}
		})
	if err != nil {
		return nil, err
	}
	for _, s := range rows {
		s.agreement = s.about
		if !a.sys.Reachable(s.reader) || s.reader == me.Person || d.leavesToOthers(s, me.Person) {
			continue
		}
		lead, err := d.leadsNumber(a, v, s)
		if err != nil {
			return nil, err
		}
		guest, err := d.guestsDetails(a, v, s, core.FieldPhone, core.FieldFlight, core.FieldTerminal)
		if err != nil {
			return nil, err
		}
		due = append(append(due, lead...), guest...)
	}
	names, err := d.correctedNames(a, touched)
	if err != nil {
		return nil, err
	}
	pastoral, err := d.pastoralContacts(a, v, touched)
	if err != nil {
		return nil, err
	}
	releases, err := d.releases(a, v, touched)
	return slices.Concat(due, names, pastoral, releases), err
}

// leavesToOthers reports whether a computer that is catching up passes over another lead's guest. Computers that were up to
// date have looked at them already, and each look decrypts the guest's details.
func (d *shareDuties) leavesToOthers(s sharing, me core.ID) bool {
	return d.t.catchingUp && s.named != me && s.asked != me && !slices.Contains(d.joined, s.reader)
}

// leavesAllToOthers reports whether leavesToOthers holds for every guest, as for a new lead, so that none need be read.
func (d *shareDuties) leavesAllToOthers(me core.ID) (bool, error) {
	if !d.t.catchingUp || len(d.joined) > 0 {
		return false, nil
	}
	leads, err := one(d.ctx, d.t, `SELECT 1 FROM arrival WHERE lead = ?1 UNION ALL SELECT 1 FROM booking WHERE lead = ?1
		UNION ALL SELECT 1 FROM pairing WHERE lead = ?1 LIMIT 1`, []any{me}, nil)
	return !leads, err
}

func (d *shareDuties) touchedArrivals(a *asking) ([]core.ID, error) {
	all := slices.Collect(maps.Keys(d.t.plans))
	for _, person := range d.joined {
		guests, err := a.ids(d.ctx, `SELECT p.arrival FROM room r CROSS JOIN booking b ON b.room = r.room
				CROSS JOIN booking_person p ON p.booking = b.booking WHERE r.host = :person AND b.ends >= :today
			UNION ALL SELECT p.arrival FROM offer o CROSS JOIN pairing p ON p.offer = o.offer
				WHERE o.volunteer = :person AND p.state IN ({pairing: asked, accepted})`, params{"person": person, "today": a.today})
		if err != nil {
			return nil, err
		}
		all = append(all, guests...)
	}
	return all, nil
}

func (d *shareDuties) leadsNumber(a *asking, v command.View, s sharing) ([]core.Draft, error) {
	src := a.lookups(d.ctx)
	desk := src.Notices()
	lead := desk.LeadOf(notice.LeadChoice{Helper: s.reader, Guest: s.arrival, Named: s.named, Asked: s.asked})
	source := desk.PhoneIn(lead)
	if src.err != nil || lead.Person == s.reader || source.IsZero() {
		return nil, src.err
	}
	if source == lead.Contact {
		if due, corrected, err := d.correctedContact(v, s, lead); corrected || err != nil {
			return due, err
		}
	}
	return d.share(s, lead.Person, source, func() (map[core.Field]string, error) { return v.Opened(source) }, core.FieldPhone)
}

func (d *shareDuties) guestsDetails(a *asking, v command.View, s sharing, wanted ...core.Field) ([]core.Draft, error) {
	if s.details == 0 {
		return nil, nil
	}
	source, err := refOfRow(d.ctx, d.t, s.details)
	if err != nil {
		return nil, err
	}
	return d.share(s, s.arrival, source, func() (map[core.Field]string, error) {
		if isOldHost, err := hasNewsEnded(d.ctx, a, s.agreement, s.arrival); isOldHost || err != nil {
			return nil, err
		}
		arrival, err := v.Arrival(s.arrival)
		if err != nil {
			return nil, err
		}
		return arrival.Opened(v.Opened)
	}, wanted...)
}

// share drafts a copy of some fields, unless the reader has one or there is nothing to copy. Readers only use the copy
// of the current source, so a removed number needs no entry.
func (d *shareDuties) share(s sharing, of core.ID, source core.Ref,
	open func() (map[core.Field]string, error), wanted ...core.Field,
) ([]core.Draft, error) {
	computers := []core.DeviceID{s.node}
	if s.node.IsZero() {
		computers = d.computersOf(s.reader)
	}
	done, err := one(d.ctx, d.t, "SELECT 1 FROM shared_contact WHERE about = ? AND person = ? AND source = ? AND computers >= ?",
		[]any{s.about, of, core.SubjectOf(source), len(computers)}, nil)
	if done || err != nil {
		return nil, err
	}
	all, err := open()
	fields := map[core.Field]string{}
	for _, f := range wanted {
		if all[f] != "" {
			fields[f] = all[f]
		}
	}
	if err != nil || len(fields) == 0 {
		return nil, err
	}
	to := []core.Audience{{Ring: core.RingPerson, Person: s.reader}, {Ring: core.RingLeads, Org: s.org}}
	if s.reader.IsZero() && s.readerOrg != "" {
		to[0] = core.Audience{Ring: core.RingLeads, Org: s.readerOrg}
	}
	return []core.Draft{{
		Fact:        &core.ContactShared{About: s.about, Org: s.org, Of: of, Source: source, Computers: len(computers)},
		Private:     core.Private{Seal: []core.Seal{{Class: core.ClassB, To: to, Devices: computers, Fields: fields}}},
		DeleteAfter: min(s.ends+core.BookingKept, core.MaxDate),
	}}, nil
}

// computersOf includes removed computers, so that the number only grows. Sealing leaves those out.
func (d *shareDuties) computersOf(person core.ID) []core.DeviceID {
	if d.computers == nil {
		d.computers = map[core.ID][]core.DeviceID{}
		for id, device := range d.t.sys.Devices {
			d.computers[device.Person] = append(d.computers[device.Person], id)
		}
	}
	return d.computers[person]
}

// sharedContact opens the copy of a person's details that was made from source. waiting is true if there is a copy that
// this computer cannot open yet.
func (a *asking) sharedContact(ctx context.Context, about, of core.ID, source core.Ref) (
	fields map[core.Field]string, waiting bool, _ error,
) {
	entries, err := collectColumn[int64](ctx, a, "SELECT entry FROM shared_contact WHERE about = ? AND person = ? AND source = ? ORDER BY computers DESC, entry",
		[]any{about, of, core.SubjectOf(source)})
	for i := 0; i < len(entries) && err == nil && len(fields) == 0; i++ {
		fields, err = a.opened(ctx, entries[i])
	}
	return fields, len(entries) > 0 && len(fields) == 0, err
}
