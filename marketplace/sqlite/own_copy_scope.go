package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// owners says whose each computer is. It includes removed ones, and any that share an invitation.
type owners struct {
	members    int64 // see meta.members
	of         map[core.DeviceID]core.ID
	devices    map[core.ID][]core.DeviceID
	everFull   []core.ID       // who has ever had a full role
	full       []core.DeviceID // the current keys of those who have one now
	nobodys    []core.DeviceID // removed, and without an owner
	successors map[core.DeviceID]core.DeviceID
}

// owners is cached, because a source would otherwise read every member for each answer.
func (a *asking) owners() *owners {
	if known := a.s.owners.Load(); known != nil && known.members == a.members && a.members != 0 {
		return known
	}
	o := ownersIn(a.sys)
	if o.members = a.members; a.members != 0 {
		a.s.owners.Store(o)
	}
	return o
}

func ownersIn(sys *core.System) *owners {
	o := &owners{of: map[core.DeviceID]core.ID{}, devices: map[core.ID][]core.DeviceID{}, successors: map[core.DeviceID]core.DeviceID{}}
	for _, i := range sys.Invitations {
		for _, device := range i.Uses {
			o.of[device] = i.Person
		}
	}
	for _, d := range sys.Gone {
		o.of[d.ID] = d.Person
	}
	for id, d := range sys.Devices {
		o.of[id], o.successors[d.Of] = d.Person, id
	}
	for device, person := range o.of {
		o.devices[person] = append(o.devices[person], device)
	}
	for _, r := range sys.Removals() {
		if !r.Device.IsZero() && o.of[r.Device].IsZero() {
			o.nobodys = append(o.nobodys, r.Device)
		}
	}
	for id, p := range sys.Persons {
		if !p.EverHeld(core.FullRoles) {
			continue
		}
		o.everFull = append(o.everFull, id)
		for _, device := range o.devices[id] {
			if admissionOf(sys, device) == AdmissionMember && o.successors[device].IsZero() {
				o.full = append(o.full, device)
			}
		}
	}
	return o
}

// ownScope is the records that one member has to do with.
type ownScope struct {
	reader core.ID
	device core.DeviceID   // zero until she has used her invitation
	keys   []core.DeviceID // that one, and those that the computer had before

	mine        map[core.ID]bool         // her records as a member, and her homes, rooms, offers, bookings and pairings
	guestsUntil map[core.ID]core.Instant // when her last agreement with each guest ended, or they left her home; zero if she only wrote about them
	oldGuests   map[core.ID]bool         // those who have left her home, or are going to
	briefsUntil map[core.ID]core.Instant // when they do, by booking or pairing
	supported   map[core.ID]bool         // the guests whose pastoral contact she is, and their bookings and pairings
	listings    map[core.ID][]core.ID    // the homes, rooms and offers of those, with what is other people's in each
	helpers     map[core.ID]bool         // the hosts and volunteers of those
}

// Rooms and offers of the members in ?1.
const (
	herRooms  = "SELECT room FROM room WHERE host IN ids(?1) UNION SELECT room FROM room WHERE owner IN ids(?1) AND +host IS NULL"
	herOffers = "SELECT offer FROM offer WHERE volunteer IN ids(?1)"
)

func (a *asking) scopeOf(ctx context.Context, person core.ID, device core.DeviceID) (*ownScope, error) {
	s := &ownScope{
		reader: person, device: device,
		mine: map[core.ID]bool{}, supported: map[core.ID]bool{}, listings: map[core.ID][]core.ID{}, helpers: map[core.ID]bool{},
		guestsUntil: map[core.ID]core.Instant{}, briefsUntil: map[core.ID]core.Instant{}, oldGuests: map[core.ID]bool{},
	}
	if !device.IsZero() {
		s.keys = append(a.sys.EarlierKeys(device), device)
	}
	if err := s.findOwn(ctx, a); err != nil {
		return nil, err
	}
	return s, s.findSupported(ctx, a)
}

func (s *ownScope) findOwn(ctx context.Context, a *asking) error {
	people, err := a.withDuplicates(ctx, s.reader)
	if err != nil {
		return err
	}
	records, err := a.ids(ctx, `SELECT unhex(value) FROM json_each(?1)
		UNION SELECT id FROM home WHERE host IN ids(?1) UNION SELECT id FROM home WHERE owner IN ids(?1) AND +host IS NULL
		UNION SELECT id FROM room WHERE room IN (`+herRooms+`) UNION SELECT home FROM room WHERE room IN (`+herRooms+`) AND +home IS NOT NULL
		UNION SELECT id FROM booking WHERE room IN (`+herRooms+`)
		UNION SELECT id FROM offer WHERE offer IN (`+herOffers+`) UNION SELECT id FROM pairing WHERE offer IN (`+herOffers+`)`, people)
	if err != nil {
		return err
	}
	for _, id := range records {
		s.mine[id] = true
	}
	return s.findGuests(ctx, a, people)
}

// agreementEnds lists each guest of the bookings and pairings of the people in ?1. ?2 is the end of time.
//
// A stay is over after its last day, whatever its host records or leaves unrecorded. A correction ends an agreement again,
// so the time of that entry only counts up to the agreement's last day.
const agreementEnds = `SELECT b.id, p.arrival, iif(b.confirmed_at > 0, 0, b.asked_at), 0, 0, max(b.asked_at, b.confirmed_at),
		CASE WHEN b.state = {booking: draft} THEN 0
			WHEN p.left_on IS NOT NULL THEN min(b.guests_at, (p.left_on + 1) * 86400, (b.ends + 1) * 86400)
			WHEN b.state IN ({booking: confirmed, arrived, conflict}) THEN (b.ends + 1) * 86400
			ELSE max(b.deadline, min(b.ended_at, (iif(b.left_on > 0, min(b.left_on, b.ends), b.ends) + 1) * 86400)) END
	FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking WHERE b.room IN (` + herRooms + `)
	UNION ALL SELECT p.id, p.arrival, p.asked_at, o.kind, p.at, p.asked_at,
		CASE p.state WHEN {pairing: accepted} THEN ?2 WHEN {pairing: asked} THEN p.deadline
			ELSE min((SELECT max(instant(e.clock)) FROM entry e WHERE e.aggregate = p.offer AND instr(e.body, p.id)),
				max(p.deadline, p.answered_at, p.called_off, (p.finished_on + 1) * 86400)) END
	FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.offer IN (` + herOffers + `)`

// findGuests works out until when she gets each guest's record.
func (s *ownScope) findGuests(ctx context.Context, a *asking, people string) error {
	type agreement struct {
		id, guest    core.ID
		tie          guests.Tie
		agreed, ends core.Instant
	}
	all, err := collect(ctx, a, agreementEnds, []any{people, command.EndOfTime}, func(g *agreement) []any {
		return []any{&g.id, &g.guest, &g.tie.Asked, &g.tie.Help, &g.tie.Meeting, &g.agreed, &g.ends}
	})
	if err != nil {
		return err
	}
	for _, g := range all {
		g.tie.Person = s.reader
		newsEnds, err := guests.NewsEnds(trialView{ctx, a}, g.guest, g.tie)
		if err != nil {
			return err
		}
		until := max(g.agreed, min(g.ends, newsEnds-1))
		s.guestsUntil[g.guest] = max(s.guestsUntil[g.guest], until)
		if newsEnds != command.EndOfTime {
			s.oldGuests[g.guest] = true
			s.briefsUntil[g.id] = min(cmp.Or(s.briefsUntil[g.id], until), until)
		}
	}
	return nil
}

func (s *ownScope) findSupported(ctx context.Context, a *asking) error {
	supported, _, err := a.pastoralGuests(ctx, s.reader)
	if err != nil || len(supported) == 0 {
		return err
	}
	agreements, err := a.ids(ctx, `SELECT b.id FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival IN ids(?1)
		UNION SELECT id FROM pairing WHERE arrival IN ids(?1)`, list(supported))
	if err != nil {
		return err
	}
	for _, id := range slices.Concat(supported, agreements) {
		s.supported[id] = true
	}
	sharers, err := a.ids(ctx, "SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking WHERE b.id IN ids(?1)", list(agreements))
	if err != nil {
		return err
	}
	if sharers, _, err = a.splitOldGuests(ctx, s.reader, sharers); err != nil {
		return err
	}
	for _, sharer := range sharers {
		s.guestsUntil[sharer] = command.EndOfTime
	}
	return s.findListings(ctx, a, list(agreements))
}

// findListings finds the listings of some bookings and pairings.
func (s *ownScope) findListings(ctx context.Context, a *asking, agreements string) error {
	type listing struct {
		row              int64
		id, home, helper core.ID
	}
	listings, err := collect(ctx, a, `SELECT r.room, r.id, r.home, ifnull(r.host, r.owner) FROM booking b CROSS JOIN room r ON r.room = b.room WHERE b.id IN ids(?1)
		UNION SELECT o.offer, o.id, NULL, o.volunteer FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id IN ids(?1)`,
		[]any{agreements}, func(l *listing) []any { return []any{&l.row, &l.id, &l.home, &l.helper} })
	if err != nil {
		return err
	}
	merges, err := storeIndex{ctx, a}.Merges()
	if err != nil {
		return err
	}
	for _, l := range listings {
		if !l.home.IsZero() {
			s.listings[l.home] = nil
		}
		if !l.helper.IsZero() {
			for _, person := range append(merges.Duplicates(l.helper), l.helper, merges.Kept(l.helper)) {
				s.helpers[person] = true
			}
		}
		s.listings[l.id], err = a.ids(ctx, `SELECT id FROM booking WHERE room = :row AND id NOT IN ids(:agreements)
			UNION SELECT c.id FROM booking b CROSS JOIN change c ON c.booking = b.booking WHERE b.room = :row AND b.id NOT IN ids(:agreements)
			UNION SELECT id FROM pairing WHERE offer = :row AND id NOT IN ids(:agreements)`, params{"agreements": agreements, "row": l.row})
		if err != nil {
			return err
		}
	}
	return nil
}
