package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
)

// chooser finds the entries that the rule gives one member. It starts from her records, and follows what each chosen entry
// names, so its work does not grow with the scheme.
type chooser struct {
	*asking
	*ownScope
	ctx    context.Context // of the query
	owners *owners
	err    error

	chosen    map[core.Ref]*bodiedEntry
	undecided []*bodiedEntry
	read      map[int64]bool // rows
	followed  map[mentionKey]bool
	next      []mentionKey // still to be looked up
	nextRows  []int64
	unsigned  []int64 // rows of chosen entries whose signatures are still to be looked up

	members   map[core.ID]bool      // whose membership she holds
	held      map[core.ID]bool      // the IDs of the chosen entries
	threads   map[core.ID]bool      // of her notes
	reports   map[core.ID]core.Date // until when each of her own notes is kept
	stays     map[core.ID]bool      // that were imported
	announced map[core.Ref]core.ID  // letters that are messages, with their bookings
	early     map[core.Ref]bool     // hand-overs to her that must wait
	herRings  map[[16]byte]bool     // see isSealedToHer

	rivals map[core.DeviceID]core.ID // computers that were removed from their first entry, with whose invitation they used
}

// bodiedEntry is an entry with its bytes.
type bodiedEntry struct {
	storedEntry
	body []byte
}

// chooseFor applies the rule for a member's computer. device is zero if she has yet to use her invitation.
func (a *asking) chooseFor(ctx context.Context, person core.ID, device core.DeviceID) (*chooser, error) {
	scope, err := a.scopeOf(ctx, person, device)
	if err != nil {
		return nil, err
	}
	c := &chooser{
		asking: a, ownScope: scope, ctx: ctx, owners: a.owners(),
		chosen: map[core.Ref]*bodiedEntry{}, read: map[int64]bool{}, followed: map[mentionKey]bool{}, members: map[core.ID]bool{},
		held: map[core.ID]bool{}, threads: map[core.ID]bool{}, reports: map[core.ID]core.Date{}, stays: map[core.ID]bool{},
		announced: map[core.Ref]core.ID{}, early: map[core.Ref]bool{},
	}
	c.findRivals()
	c.readOwnLogs()
	c.readRecords()
	c.follow(forEveryone)
	for _, id := range c.owners.everFull {
		c.addMember(id)
	}
	c.decide()
	return c, c.err
}

func (c *chooser) findRivals() {
	c.rivals = map[core.DeviceID]core.ID{}
	for _, device := range c.owners.nobodys {
		ref, err := c.invitedBy(c.ctx, device)
		c.err = cmp.Or(c.err, err)
		if i, ok := c.sys.InvitationByRef(ref); ok {
			c.rivals[device] = i.Person
			c.follow(keyOfDevice(device))
		}
	}
}

func (c *chooser) readOwnLogs() {
	for _, device := range c.owners.devices[c.reader] {
		log, err := deviceNumber(c.ctx, c.querier, device)
		c.err = cmp.Or(c.err, err)
		c.readEntries("id BETWEEN ? AND ?", rowID(log, 1), rowID(log, maxSeq))
	}
	for _, e := range c.undecided {
		if _, isGuest := c.guestsUntil[e.entry.Subject]; !isGuest && e.aggregate == core.AggregateArrival {
			c.guestsUntil[e.entry.Subject] = 0
		}
	}
}

func (c *chooser) readRecords() {
	var records []core.ID
	records = slices.AppendSeq(slices.AppendSeq(records, maps.Keys(c.mine)), maps.Keys(c.supported))
	records = slices.AppendSeq(slices.AppendSeq(records, maps.Keys(c.listings)), maps.Keys(c.guestsUntil))
	c.readEntries("aggregate IN (SELECT g.id FROM json_each(?) j CROSS JOIN aggregate g ON g.subject = unhex(j.value))", list(records))
	for _, id := range slices.AppendSeq(records, maps.Keys(c.helpers)) {
		c.follow(keyOf(id))
		if c.mine[id] && c.sys.Persons[id] != nil {
			c.addMember(id)
		}
	}
	c.holdBackHandovers()
}

// holdBackHandovers waits for the earlier keepers' logs on her behalf, because she cannot tell whether they are complete.
func (c *chooser) holdBackHandovers() {
	calendars := map[core.ID][]storedEntry{}
	for _, e := range c.undecided {
		if c.mine[e.entry.Subject] && (e.aggregate == core.AggregateRoom || e.aggregate == core.AggregateOffer) {
			calendars[e.entry.Subject] = append(calendars[e.entry.Subject], e.storedEntry)
		}
	}
	for _, entries := range calendars {
		sortEntries(entries)
		f := foldEntries(c.sys, entries[0].aggregate, entries)
		for _, last := range f.awaited(c.device) {
			here, err := logReaches(c.ctx, c, last)
			if c.err = cmp.Or(c.err, err); !here && !c.isHers(last.Device) {
				c.early[f.epoch().Opened] = true
			}
		}
	}
}

// readEntries adds candidates.
func (c *chooser) readEntries(where string, args ...any) {
	err := c.each(c.ctx, "SELECT id, hash, body, outcome, why FROM entry WHERE "+where, args, func(scan scanner) error {
		var r storedRow
		if err := scan(&r.id, &r.hash, &r.body, &r.outcome, &r.why); err != nil || c.read[r.id] {
			return err
		}
		c.read[r.id] = true
		device, err := deviceKey(c.ctx, c.querier, deviceOfRow(r.id))
		if err != nil {
			return err
		}
		e, err := decodeRow(r.id, device, r.hash, r.body, r.outcome, r.why)
		if err == nil {
			c.consider(&bodiedEntry{e, r.body})
		}
		return err
	})
	c.err = cmp.Or(c.err, err)
}

func (c *chooser) consider(e *bodiedEntry) {
	c.undecided = append(c.undecided, e)
	if sent, ok := e.entry.Fact.(*core.MessageSent); ok && sent.Letter.Device == e.entry.Ref.Device {
		c.announced[sent.Letter] = sent.Booking
		c.nextRows = append(c.nextRows, rowID(deviceOfRow(e.row), min(sent.Letter.Seq, maxSeq)))
	}
	if e.aggregate == core.AggregateLetter { // it may be a message
		c.follow(keyOf(core.SubjectOf(e.entry.Ref)))
	}
}

func (c *chooser) follow(key mentionKey) {
	if !c.followed[key] {
		c.followed[key], c.next = true, append(c.next, key)
	}
}

// decide reads and chooses until neither finds more.
func (c *chooser) decide() {
	for count := -1; count < len(c.chosen) && c.err == nil; {
		count = len(c.chosen)
		for len(c.next)+len(c.nextRows)+len(c.unsigned) > 0 && c.err == nil {
			c.readNext()
		}
		c.undecided = slices.DeleteFunc(c.undecided, func(e *bodiedEntry) bool {
			allowed := c.allows(e) && !c.isLateCopy(e.entry)
			if allowed {
				c.choose(e)
			}
			return allowed
		})
	}
}

func (c *chooser) readNext() {
	rows, err := mentioned(c.ctx, c, c.next)
	signatures, failed := collectColumn[int64](c.ctx, c, `SELECT e.id FROM json_each(?) j CROSS JOIN signed s ON s.entry = j.value
		CROSS JOIN entry e ON e.aggregate = s.statement`, []any{list(c.unsigned)})
	rows = slices.DeleteFunc(slices.Concat(rows, signatures, c.nextRows), func(row int64) bool { return c.read[row] })
	c.next, c.nextRows, c.unsigned, c.err = nil, nil, nil, cmp.Or(c.err, err, failed)
	c.readEntries("id IN list(?)", list(rows))
}

func (c *chooser) choose(e *bodiedEntry) {
	id := core.SubjectOf(e.entry.Ref)
	c.chosen[e.entry.Ref], c.held[id] = e, true
	c.addMember(c.owners.of[e.entry.Ref.Device])
	c.addMembersNamedIn(e.body)
	if decidesKeys(&e.storedEntry) {
		c.unsigned = append(c.unsigned, e.row)
		c.follow(keyOf(id))
	}
	switch f := e.entry.Fact.(type) {
	case *core.MessageSent, *core.ArrivalRecorded, *core.ArrivalChanged, *core.TeamNamed:
		c.follow(keyOf(id))
	case *core.StayImported:
		c.stays[f.Stay] = true
		c.follow(keyOf(f.Stay))
	case *core.LeadsNoted:
		if c.isHers(e.entry.Ref.Device) {
			c.reports[id] = f.Until
		}
		for _, thread := range []core.ID{f.Thread, id} {
			if !thread.IsZero() {
				c.threads[thread] = true
				c.follow(keyOf(thread))
			}
		}
	}
}

// addMembersNamedIn looks at each value that is encoded like an ID, so that a new field cannot be forgotten.
func (c *chooser) addMembersNamedIn(body []byte) {
	const startOfID = 0x40 + byte(len(core.ID{}))
	for {
		at := bytes.IndexByte(body, startOfID)
		if body = body[at+1:]; at < 0 || len(body) < len(core.ID{}) {
			return
		}
		if id := core.ID(body); c.sys.Persons[id] != nil {
			c.addMember(id)
		}
	}
}

func (c *chooser) addMember(person core.ID) {
	if person.IsZero() || c.members[person] {
		return
	}
	c.members[person] = true
	c.follow(keyOf(person))
	isGuardian := c.everHeld(person, core.RoleGuardian)
	for _, device := range c.owners.devices[person] {
		c.follow(keyOfDevice(device))
		if isGuardian {
			c.follow(keyOfLetters(device))
		}
	}
}
