package sqlite

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// A lead's computer passes a member's later computer the key of each box that it can open itself, and that was sealed
// to that member about their own rooms, offers or contact details. So the member gets nothing that they could not read
// before. Concerns are sealed to keys that no ring holds, and an erased box has no key.

// withReaders adds a message's readers to its sealed fields.
func withReaders(fields map[core.Field]string, to []identity.Recipient) map[core.Field]string {
	ids := make([]string, len(to))
	for i, r := range to {
		id := identity.RingIDOf(r)
		ids[i] = hex.EncodeToString(id[:])
	}
	fields = maps.Clone(fields)
	fields[core.FieldLetterReaders] = strings.Join(ids, " ")
	return fields
}

func readersIn(fields map[core.Field]string) (ids []oplog.RingID) {
	for word := range strings.FieldsSeq(fields[core.FieldLetterReaders]) {
		if raw, err := hex.DecodeString(word); err == nil && len(raw) == len(oplog.RingID{}) {
			ids = append(ids, oplog.RingID(raw))
		}
	}
	return ids
}

// keyDuties passes keys to the later computers of members whose records have changed. A transaction has one.
type keyDuties struct {
	ctx      context.Context // of the transaction
	t        *tx
	people   map[core.ID]bool
	letters  []*core.Entry
	received bool // this computer has been passed keys
}

func (t *tx) keyDuties(ctx context.Context) *keyDuties {
	d, ok := t.dutySources[dutyKey{turn: keyTurn}].(*keyDuties)
	if !ok {
		d = &keyDuties{ctx: ctx, t: t, people: map[core.ID]bool{}}
		t.dutySources[dutyKey{turn: keyTurn}] = d
	}
	return d
}

// watchKeys notes what a folded aggregate may mean for a later computer.
func (t *tx) watchKeys(ctx context.Context, f *folded) error {
	const lateMessage = 28 * day // an older one goes with the other keys of its booking
	if person := f.member(); !person.IsZero() {
		t.keyDuties(ctx).people[person] = true
	}
	if f.letter != nil && f.letter.Clock.Instant() > core.InstantOf(t.now)-lateMessage {
		d := t.keyDuties(ctx)
		d.letters = append(d.letters, f.letter)
	}
	if f.statement == nil {
		return nil
	}
	passed, ok := f.statement.Fact.(*core.KeysPassed)
	if !ok || passed.Device != t.meta.self {
		return nil
	}
	t.keyDuties(ctx).received = true
	for _, query := range []string{"SELECT id FROM room WHERE host = ?", "SELECT id FROM offer WHERE volunteer = ?"} {
		ids, err := (&asking{querier: t}).ids(ctx, query, passed.Person)
		if err != nil {
			return err
		}
		for _, id := range ids { // so that their pages are read again
			a, err := t.aggregate(ctx, id)
			if err != nil {
				return err
			}
			t.noteChanged(a)
		}
	}
	return t.set(ctx, settingKeysPassed, fmt.Sprint(t.meta.revision, f.statement.Subject))
}

// Duties implements dutySource.
func (d *keyDuties) Duties(v command.View) (due []core.Draft, err error) {
	me, a := v.Actor(), &asking{querier: d.t, s: d.t.s, sys: d.t.sys}
	if d.received {
		if due, err = d.addressesDue(v, a); err != nil {
			return nil, err
		}
	}
	computers := d.severalComputers(me)
	if len(computers) == 0 {
		return due, nil
	}
	messages, err := d.messagesTo(a, computers)
	if err != nil {
		return nil, err
	}
	for _, person := range slices.SortedFunc(maps.Keys(computers), func(x, y core.ID) int { return bytes.Compare(x[:], y[:]) }) {
		if !d.people[person] && messages[person] == nil {
			continue
		}
		later, err := d.laterComputers(computers[person])
		if err != nil {
			return nil, err
		}
		for _, c := range later {
			drafts, err := c.keysDue(d.ctx, a, messages[person])
			if err != nil {
				return nil, err
			}
			due = append(due, drafts...)
		}
	}
	return due, nil
}

// addressesDue lets the user's rooms send an address that this computer could not read before.
func (d *keyDuties) addressesDue(v command.View, a *asking) (due []core.Draft, _ error) {
	rooms, err := a.ids(d.ctx, "SELECT id FROM room WHERE host = ? ORDER BY id", v.Actor().Person)
	for _, id := range rooms {
		if d.t.dutySources[dutyKey{recordTurn, id}] != nil { // its turn is still to come
			continue
		}
		r, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		drafts, err := duty.OfRoom(v, r)
		if err != nil {
			return nil, err
		}
		due = append(due, drafts...)
	}
	return due, err
}

// severalComputers returns, by member, the computers of those who have had more than one and whom the actor may help.
func (d *keyDuties) severalComputers(me core.Actor) map[core.ID][]*core.Device {
	leads := me.Roles.Has(core.RoleLead | core.RoleCoordinator)
	all := map[core.ID][]*core.Device{}
	for _, device := range d.t.sys.Devices {
		if (leads || device.Person == me.Person) && (d.people[device.Person] || d.letters != nil) {
			all[device.Person] = append(all[device.Person], device)
		}
	}
	maps.DeleteFunc(all, func(person core.ID, devices []*core.Device) bool {
		return len(devices) < 2 || !d.t.sys.Reachable(person)
	})
	return all
}

// messagesTo returns the new letters that are messages to or from those members.
func (d *keyDuties) messagesTo(a *asking, members map[core.ID][]*core.Device) (map[core.ID][]int64, error) {
	found := map[core.ID][]int64{}
	for _, e := range d.letters {
		_, author := a.sys.StandingOf(e.Ref)
		if members[author.Person] == nil && !author.Roles.Has(core.RoleLead|core.RoleCoordinator) {
			continue
		}
		fields, err := a.s.opened(d.ctx, d.t, e.Ref)
		if err != nil {
			return nil, err
		}
		about, err := core.ParseID(fields[core.FieldLetterAbout])
		if err != nil {
			continue // not a message, or not for this computer
		}
		party, err := a.ids(d.ctx, `SELECT host FROM booking WHERE id = ?1 AND host IS NOT NULL
			UNION ALL SELECT o.volunteer FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id = ?1`, about)
		if err != nil {
			return nil, err
		}
		row, err := entryRow(d.ctx, d.t, e.Ref)
		if err != nil {
			return nil, err
		}
		for _, person := range party {
			found[person] = append(found[person], row)
		}
	}
	return found, nil
}

// laterComputer is a computer that joined after another of the same member.
type laterComputer struct {
	*core.Device
	owner               core.Actor
	joined, memberSince core.Clock
	members, held       map[oplog.RingID]bool // all the member's keys, and those that this computer has
	lacksRing           bool
}

func (d *keyDuties) laterComputers(devices []*core.Device) (later []*laterComputer, _ error) {
	var all []*laterComputer
	for _, device := range devices {
		row, err := entryRow(d.ctx, d.t, device.Joined)
		if err != nil {
			return nil, err
		}
		c := &laterComputer{Device: device}
		if _, err := one(d.ctx, d.t, "SELECT clock FROM entry WHERE id = ?", []any{row}, &c.joined); err != nil {
			return nil, err
		}
		all = append(all, c)
	}
	slices.SortFunc(all, func(x, y *laterComputer) int {
		return compareEntries(&core.Entry{Clock: x.joined, Ref: x.Joined}, &core.Entry{Clock: y.joined, Ref: y.Joined})
	})
	for _, c := range all[1:] {
		if c.Revoked || c.ID == d.t.meta.self {
			continue
		}
		c.memberSince = all[0].joined
		later = append(later, c)
	}
	if len(later) == 0 {
		return nil, nil
	}
	return later, d.readKeys(later)
}

// readKeys finds which keys the later computers of one member hold. It reads each ring's grants once for all of them.
func (d *keyDuties) readKeys(later []*laterComputer) error {
	rings, own := keysOf(d.t.sys, later[0].Person)
	members := map[oplog.RingID]bool{}
	for _, id := range slices.Concat(rings, own) {
		members[id] = true
	}
	for _, c := range later {
		c.owner, _ = d.t.sys.ActorOf(c.ID)
		c.members, c.held = members, map[oplog.RingID]bool{d.t.keyOf(c.ID): true}
	}
	for i := range d.t.sys.Rings {
		r := &d.t.sys.Rings[i]
		var entitled []*core.Device
		for _, c := range later {
			if belongs(c.owner, r.For) {
				entitled = append(entitled, c.Device)
			}
		}
		missing, err := d.t.ungranted(d.ctx, r, entitled)
		if err != nil {
			return err
		}
		for _, c := range later {
			if slices.Contains(missing, c.Device) {
				c.lacksRing = c.lacksRing || r.For.Ring == core.RingPerson
			} else if belongs(c.owner, r.For) {
				c.held[ringID(r)] = true
			}
		}
	}
	return nil
}

// lacks reports whether a box with these readers is meant for the member, but does not open on this computer.
func (c *laterComputer) lacks(readers []oplog.RingID) bool {
	return namesAny(readers, c.members) && !namesAny(readers, c.held)
}

// keysDue drafts the keys that nobody has passed yet. messages are the rows of new ones.
func (c *laterComputer) keysDue(ctx context.Context, a *asking, messages []int64) ([]core.Draft, error) {
	rows, err := collectColumn[int64](ctx, a, `SELECT id FROM entry WHERE outcome = {outcome: applied} AND aggregate IN (SELECT room FROM room WHERE host = ?1
			UNION ALL SELECT home FROM home WHERE host = ?1 UNION ALL SELECT offer FROM offer WHERE volunteer = ?1)
		UNION SELECT entry FROM member_contact WHERE person = ?1 UNION SELECT entry FROM volunteer WHERE person = ?1 ORDER BY 1`,
		[]any{c.Person})
	if err != nil {
		return nil, err
	}
	passed, err := sumsPassedTo(ctx, a.querier, c.ID)
	if err != nil {
		return nil, err
	}
	keys, err := fileKeys(ctx, a, rows, passed, func(box oplog.SealedBox) bool { return c.lacks(box.Rings) })
	if err == nil && len(keys) > 0 { // only then, because finding messages means trying many letters
		messages, err = c.conversations(ctx, a)
	}
	if err == nil {
		messages, err = c.unreadMessages(ctx, a, messages)
	}
	if err != nil {
		return nil, err
	}
	more, err := fileKeys(ctx, a, messages, passed, func(oplog.SealedBox) bool { return true })
	return passKeys(c.Device, append(keys, more...)), err
}

func sumsPassedTo(ctx context.Context, q querier, device core.DeviceID) (map[boxSum]bool, error) {
	earlier, err := keysPassedTo(ctx, q, device)
	passed := map[boxSum]bool{}
	for _, e := range earlier {
		for _, sum := range e.entry.Fact.(*core.KeysPassed).Sums {
			passed[sum] = true
		}
	}
	return passed, err
}

func (c *laterComputer) conversations(ctx context.Context, a *asking) (rows []int64, _ error) {
	threads, err := a.ids(ctx, `SELECT b.id FROM room r CROSS JOIN booking b ON b.room = r.room WHERE r.host = ?1
		UNION ALL SELECT p.id FROM offer o CROSS JOIN pairing p ON p.offer = o.offer WHERE o.volunteer = ?1`, c.Person)
	for _, about := range threads {
		more, err := a.lettersAbout(ctx, about)
		if err != nil {
			return nil, err
		}
		rows = append(rows, more...)
	}
	return rows, err
}

// unreadMessages keeps the messages that were sealed to the member and do not open on this computer.
func (c *laterComputer) unreadMessages(ctx context.Context, a *asking, rows []int64) (unread []int64, _ error) {
	for _, row := range rows {
		fields, err := a.opened(ctx, row)
		if err != nil {
			return nil, err
		}
		readers := readersIn(fields)
		lacks := c.lacks(readers)
		if !namesAny(readers, c.members) {
			if lacks, err = c.lacksUnaddressed(ctx, a, row, fields); err != nil {
				return nil, err
			}
		}
		if lacks && fields[core.FieldLetterKind] == members.LetterMessage {
			unread = append(unread, row)
		}
	}
	return unread, nil
}

// lacksUnaddressed decides for a message that names none of the member's keys: its version did not list readers, or their
// only computer had been removed. Those from before they had a computer, or had claimed the room, were only for leads.
func (c *laterComputer) lacksUnaddressed(ctx context.Context, a *asking, row int64, fields map[core.Field]string) (bool, error) {
	about, _ := core.ParseID(fields[core.FieldLetterAbout])
	var written, claimed core.Clock
	_, err := one(ctx, a, `SELECT clock, (SELECT coalesce(max(clock), 0) FROM entry
			WHERE aggregate = (SELECT room FROM booking WHERE id = :about) AND instr(body, :roomClaimed)) FROM entry WHERE id = :row`,
		params{"row": row, "about": about, "roomClaimed": []byte(core.RoomClaimed{}.Kind())}.Args(), &written, &claimed)
	lacks := c.lacksRing || written < c.joined
	if readersIn(fields) != nil {
		lacks = slices.ContainsFunc(a.sys.Removals(), func(r core.Removal) bool {
			removed := a.sys.Devices[r.Device]
			return removed != nil && removed.Person == c.Person && r.At <= written.Instant()
		})
	}
	return lacks && written > max(c.memberSince, claimed), err
}

// fileKeys returns the keys of the wanted boxes that open on this computer, and adds them to passed.
func fileKeys(ctx context.Context, a *asking, rows []int64, passed map[boxSum]bool, wanted func(oplog.SealedBox) bool) (found []passedKey, _ error) {
	ring, err := a.s.ringKeys(ctx, a.querier)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		p, _, err := a.s.openable(ctx, a.querier, row)
		if err != nil {
			return nil, err
		}
		for _, box := range p.Sealed {
			if !wanted(box) {
				continue
			}
			if key, err := identity.FileKeyOf(box, ring...); err == nil && !passed[sumOf(key[:])] {
				passed[sumOf(key[:])], found = true, append(found, passedKey{sumOf(box.Ciphertext), key})
			}
		}
	}
	return found, nil
}

func passKeys(c *core.Device, keys []passedKey) (due []core.Draft) {
	for some := range slices.Chunk(keys, core.MaxKeysPassed) {
		fact, lines := &core.KeysPassed{Person: c.Person, Device: c.ID}, make([]string, len(some))
		for i, k := range some {
			fact.Sums, lines[i] = append(fact.Sums, sumOf(k.key[:])), k.String()
		}
		due = append(due, core.Draft{Fact: fact, Private: core.Private{Seal: []core.Seal{{
			Class: core.ClassB, Keys: [][32]byte{c.Recipient},
			Fields: map[core.Field]string{core.FieldFileKeys: strings.Join(lines, "\n")},
		}}}})
	}
	return due
}
