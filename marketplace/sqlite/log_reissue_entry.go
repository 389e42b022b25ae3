package sqlite

import (
	"cmp"
	"context"
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// reissue writes the entries after a cut again under a new identity. Records that they create get new ids, so ids and
// refs in later entries are rewritten. Sealed boxes name their author, so they are opened and sealed again for the same
// readers.
type reissue struct {
	*logWriter
	old      oplog.DeviceID
	key      identity.Key
	another  bool                 // the log was another computer's
	openings map[core.ID]core.Ref // the entries that handed the old device's calendars and offers to this one
	ids      map[core.ID]core.ID
	refs     map[core.Ref]core.Ref
	rings    []identity.Key // keys of the rings created after the cut
	degraded int            // reissued entries that lost part of their effect

	cut  int
	done today.Reissue
}

// newReissue starts a reissue of a device's entries. key opens what was sealed to that device.
func (w *logWriter) newReissue(old oplog.DeviceID, key identity.Key) *reissue {
	return &reissue{logWriter: w, old: old, key: key, ids: map[core.ID]core.ID{}, refs: map[core.Ref]core.Ref{}}
}

// cutEntry is an entry that was removed from its log because it lay after the cut.
type cutEntry struct {
	storedEntry
	body, part []byte
}

// readCut reads rows of seq, body and private part.
func readCut(ctx context.Context, q querier, device oplog.DeviceID, query string, args ...any) (all []cutEntry, err error) {
	err = q.each(ctx, query, args, func(scan scanner) error {
		var seq uint64
		var s cutEntry
		if err := scan(&seq, &s.body, &s.part); err != nil {
			return err
		}
		e, err := oplog.DecodeBody(oplog.Position{Device: device, Seq: seq}, s.body)
		if err != nil {
			return db.ErrDamaged
		}
		s.storedEntry = decodeFacts(&e)
		s.deleteAfter = core.Date(e.DeleteAfter)
		all = append(all, s)
		return nil
	})
	return all, err
}

// tail reissues the saved end of one of this machine's logs and then deletes it.
func (r *reissue) tail(ctx context.Context, device int64) error {
	tail, err := readCut(ctx, r.t, r.old, `SELECT seq, body, private FROM tail WHERE device = ? ORDER BY seq`, device)
	if err != nil || len(tail) == 0 {
		return err
	}
	r.cut = len(tail)
	first := sha256.Sum256(tail[0].body)
	through, err := rewrittenThrough(ctx, r.t, core.DeviceID(r.old), first)
	if err != nil {
		return err
	}
	if err := r.all(ctx, tail, first, through); err != nil {
		return err
	}
	return r.t.exec(ctx, `DELETE FROM tail WHERE device = ?`, device)
}

// all reissues, in order, the history that starts with first, and logs that it did. Up to through, another device has
// already reissued the entries that any device may reissue.
func (r *reissue) all(ctx context.Context, all []cutEntry, first [32]byte, through uint64) error {
	for _, e := range all { // collect ring keys first: entries sealed to a new ring precede its RingMade
		if fact, ok := e.entry.Fact.(*core.RingMade); ok {
			var p oplog.Private
			if p.UnmarshalBinary(e.part) != nil {
				continue // erased or unreadable
			}
			if key, ok := r.ringKey(fact, &p); ok {
				r.rings = append(r.rings, key)
			}
		}
	}
	for _, e := range all {
		if needsNoReissue(e.entry.Fact) || e.entry.Ref.Seq <= through && anyoneMayReissue(e.entry) {
			continue
		}
		if read, ok := e.entry.Fact.(*core.MessageRead); ok && r.another && read.Reader != r.actor.Person {
			continue // the message only shows as unread again
		}
		degraded := r.degraded
		switch written, err := r.entry(ctx, &e.storedEntry, e.part); {
		case err != nil:
			return err
		case written && r.degraded == degraded:
			r.done.Again++
		default:
			r.done.Left++
			r.done.About = withTopic(r.done.About, e.entry.Kind)
		}
	}
	fact := &core.LogRewritten{Device: core.DeviceID(r.old), First: first, Through: all[len(all)-1].entry.Ref.Seq}
	if _, err := r.append(ctx, sealedDraft{draft: core.Draft{Fact: fact}}); err != nil {
		return err
	}
	// An arrival may have been erased meanwhile. Its duty erases what has just been written about it.
	if err := r.t.touchWhere(ctx, `SELECT DISTINCT a.id FROM erased x CROSS JOIN entry e ON e.id = x.entry
		CROSS JOIN aggregate a ON a.id = e.aggregate WHERE a.kind = ?`, core.AggregateArrival); err != nil {
		return err
	}
	return r.t.fold(ctx)
}

// needsNoReissue reports whether an entry needs no reissue: it applies only to the old key, or is a duty that this
// device performs by itself.
func needsNoReissue(fact core.Fact) bool {
	switch fact.(type) {
	case *core.SystemFounded, *core.MemberJoined, *core.KeeperBegan, *core.OfferBegan, *core.RingGranted, *core.LogHeld, *core.NodePlaced,
		*core.MemberCalled, *core.NodeReady, *core.AddressCopied, *core.ContactShared, *core.DeviceUpdated,
		*core.DeviceReads, *core.VersionSeen, *core.KeysPassed, *core.RentStated, *core.RentListed, *core.PlanCopied,
		*core.LeadsCopied, *core.EntriesSigned, *core.CopyDelivered:
		return true
	}
	return false
}

// entry reissues one entry. It returns false if that is impossible or the new entry is void.
func (r *reissue) entry(ctx context.Context, e *storedEntry, part []byte) (bool, error) {
	fact := e.entry.Fact
	if fact == nil {
		return false, nil // written by a newer version: its ids cannot be rewritten
	}
	if _, letter := fact.(*core.LetterWritten); r.another && !letter && !anyoneMayReissue(e.entry) {
		return false, nil
	}
	if sent, ok := fact.(*core.MessageSent); ok && r.refs[sent.Letter].IsZero() {
		return false, nil // its letter was not reissued
	}
	if i, ok := fact.(*core.MemberInvited); ok && i.Key != [32]byte{} {
		r.degraded++ // the person is created, but their invitation file names the old ref
	}
	f, handed := fact.(*core.KeeperHanded)
	if of, ok := fact.(*core.OfferHanded); ok {
		f, handed = (*core.KeeperHanded)(of), true
	}
	if opened, ok := r.openings[e.entry.Subject]; ok && handed {
		f.Ends, f.Last = opened, core.Ref{}
	}
	d := core.Draft{Fact: fact, DeleteAfter: e.deleteAfter}
	if _, attached := fact.(core.Attached); !attached && e.entry.Subject != core.SubjectOf(e.entry.Ref) {
		d.Subject = e.entry.Subject
		if other, ok := r.ids[d.Subject]; ok {
			d.Subject = other
		}
	}
	amend.RewriteIDs(fact, r.ids, r.refs)
	if r.another {
		askAs(fact, r.actor.Person)
	}
	private, ok, err := r.private(ctx, fact, part)
	if err != nil || !ok {
		return false, err
	}
	if err := r.setTime(ctx, e.entry, &d); err != nil {
		return false, err
	}
	l, err := r.append(ctx, sealedDraft{d, private})
	if err != nil {
		return false, err
	}
	now := core.Ref{Device: r.actor.Device, Seq: l.Seq}
	r.refs[e.entry.Ref] = now
	r.ids[core.SubjectOf(e.entry.Ref)] = core.SubjectOf(now)
	r.ids[core.PersonOf(e.entry.Ref)] = core.PersonOf(now)
	if err := r.t.fold(ctx); err != nil {
		return false, err
	}
	// The new keeper may already have given the same answer as a duty.
	return one(ctx, r.t, `SELECT 1 FROM entry WHERE id = ? AND (outcome <> ? OR why IN ('answered', 'not_held'))`,
		[]any{rowID(r.log.number, l.Seq), core.Void}, nil)
}

// askAs puts a request in the name of the person who restores it, since nobody may ask in another's name.
func askAs(fact core.Fact, lead core.ID) {
	switch f := fact.(type) {
	case *core.BookingDrafted:
		f.Facts.Lead = lead
	case *core.BookingRequested:
		f.Facts.Lead = lead
	case *core.StayNoted:
		f.Facts.Lead = lead
	case *core.PairingAskedFor:
		f.Lead = lead
	}
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// private seals the entry's private part again. It returns false if that fails and the entry needs the part.
func (r *reissue) private(ctx context.Context, fact core.Fact, part []byte) ([]byte, bool, error) {
	var p oplog.Private
	if part == nil || p.UnmarshalBinary(part) != nil {
		_, letter := fact.(*core.LetterWritten)
		_, ring := fact.(*core.RingMade)
		return nil, !letter && !ring, nil
	}
	switch f := fact.(type) {
	case *core.RingMade:
		return r.ring(f, &p)
	case *core.LetterWritten:
		return r.letter(ctx, &p)
	case *core.RecordNoted:
		return r.note(ctx, f, &p)
	}
	var boxes []oplog.SealedBox
	keys, err := r.keys(ctx)
	if err != nil {
		return nil, false, err
	}
	for _, box := range p.Sealed {
		fields, err := identity.Unseal(box, r.old, keys...)
		if err != nil {
			if r.another {
				return nil, false, nil // it was not sealed for this person
			}
			continue // the author can always read a box, so this one is damaged
		}
		again, err := sealBox(r.self, box.Class, fields, r.readersOf(box.Rings))
		if err != nil {
			return nil, false, err
		}
		boxes = append(boxes, again)
	}
	if len(boxes) == 0 && len(p.Text) == 0 {
		return nil, true, nil
	}
	b, err := oplog.NewPrivate(p.Text, boxes...).MarshalBinary()
	return b, err == nil, err
}

// keys returns the keys that may open what the old device sealed.
func (r *reissue) keys(ctx context.Context) ([]identity.Key, error) {
	keys := append([]identity.Key{r.key, r.self.Key()}, r.rings...)
	for i := range r.t.sys.Rings {
		key, ok, err := r.t.s.openRing(ctx, r.t, &r.t.sys.Rings[i], r.key, r.self.Key())
		if err != nil {
			return nil, err
		}
		if ok {
			keys = append(keys, key)
		}
	}
	return keys, nil
}

// readersOf returns the current recipients for a box. A replaced ring maps to its replacement, and the old device's key
// to this device's.
func (r *reissue) readersOf(rings []oplog.RingID) []identity.Recipient {
	to := []identity.Recipient{r.self.Recipient()}
	add := func(k identity.Recipient) {
		if !slices.Contains(to, k) {
			to = append(to, k)
		}
	}
	for i := range r.t.sys.Rings {
		ring := &r.t.sys.Rings[i]
		if !slices.Contains(rings, ringID(ring)) {
			continue
		}
		if newest, ok := r.t.sys.RingFor(ring.For); ok {
			ring = &newest
		}
		add(identity.Recipient(ring.Recipient))
	}
	for _, key := range r.rings {
		if slices.Contains(rings, identity.RingIDOf(key.Recipient())) {
			add(key.Recipient())
		}
	}
	for id, d := range r.t.sys.Devices {
		if _, ok := r.t.sys.ActorOf(id); ok && id != core.DeviceID(r.old) && slices.Contains(rings, identity.RingIDOf(identity.Recipient(d.Recipient))) {
			add(identity.Recipient(d.Recipient))
		}
	}
	slices.SortFunc(to[1:], func(a, b identity.Recipient) int { return slices.Compare(a[:], b[:]) })
	return to
}

// ring grants a ring's key to its devices as they are now.
func (r *reissue) ring(fact *core.RingMade, p *oplog.Private) ([]byte, bool, error) {
	key, ok := r.ringKey(fact, p)
	if !ok {
		return nil, false, nil
	}
	made, err := r.t.ringMade(madeRing{of: fact.For, ring: identity.Ring{Public: key.Recipient()}, key: key, replaces: fact.Replaces}, r.self)
	return made.private, err == nil, err
}

// ringKey opens the key of a ring that the old device made.
func (r *reissue) ringKey(fact *core.RingMade, p *oplog.Private) (identity.Key, bool) {
	ring := identity.Ring{Public: identity.Recipient(fact.Recipient)}
	for _, box := range p.Sealed {
		if key, err := identity.OpenRingKey(box.Ciphertext, ring, r.key); err == nil {
			return key, true
		}
	}
	return identity.Key{}, false
}

// letter seals a letter again. Letters do not name their readers. A message goes to both sides of its subject. Any
// other kind is sealed to this device only, so that it cannot reach the wrong person. One that this device cannot open,
// such as a concern, is copied unchanged: its readers accept an earlier device of the same person. Of another
// computer's letters, only messages are reissued.
func (r *reissue) letter(ctx context.Context, p *oplog.Private) ([]byte, bool, error) {
	keys, err := r.keys(ctx)
	if err != nil {
		return nil, false, err
	}
	for _, box := range p.Sealed {
		fields, err := identity.Unseal(box, r.old, keys...)
		if err != nil {
			continue
		}
		about, err := core.ParseID(fields[uint(core.FieldLetterAbout)])
		if other, ok := r.ids[about]; ok && err == nil {
			about = other
			fields[uint(core.FieldLetterAbout)] = about.String()
		}
		if fields[uint(core.FieldLetterKind)] != members.LetterMessage {
			if r.another {
				break
			}
			r.degraded++
			again, err := sealBox(r.self, box.Class, fields, []identity.Recipient{r.self.Recipient()})
			if err != nil {
				return nil, false, err
			}
			b, err := oplog.NewPrivate(nil, again).MarshalBinary()
			return b, err == nil, err
		}
		v := &view{ctx: ctx, t: r.t, w: r.logWriter}
		drafts, err := bookings.WriteLetter{About: about, Text: fields[uint(core.FieldLetterText)]}.Decide(v)
		if err != nil {
			return nil, false, v.err
		}
		heading, ok := r.messageHeading(v, about)
		if !ok {
			return nil, false, v.err
		}
		message := drafts[0].Private.Seal[0].Fields
		message[core.FieldLetterText] = heading + message[core.FieldLetterText]
		return r.sealAgain(ctx, drafts)
	}
	unchanged, err := p.MarshalBinary()
	return unchanged, err == nil && !r.another, err
}

// sealAgain returns the first draft's private part, sealed for those who may read it now.
func (r *reissue) sealAgain(ctx context.Context, drafts []core.Draft) ([]byte, bool, error) {
	limits, err := r.limits(ctx, drafts)
	if err != nil {
		return nil, false, err
	}
	private, err := r.sealer.private(ctx, drafts, limits)
	if err != nil {
		return nil, false, err
	}
	return private[0], true, nil
}

// messageHeading says whose words a message has, if someone else restores it. It holds no name, which would outlast that
// member's erasure. ok is false if the author is on neither side.
func (r *reissue) messageHeading(v command.View, about core.ID) (heading string, ok bool) {
	device := r.t.sys.Devices[core.DeviceID(r.old)]
	if !r.another || device == nil || device.Person == r.actor.Person {
		return "", !r.another || device != nil
	}
	const restored = "This message was restored after a computer problem. "
	if room, err := v.RoomOfBooking(about); err == nil && room.Facts.Host == device.Person {
		return restored + "The host wrote:\n", true
	}
	if offer, err := v.OfferOfPairing(about); err == nil && offer.Facts.Volunteer == device.Person {
		return restored + "The volunteer wrote:\n", true
	}
	author := r.t.sys.Persons[device.Person]
	return restored + "A recruitment lead or coordinator wrote:\n",
		author != nil && author.Roles.Has(core.RoleLead|core.RoleCoordinator)
}

// topics says what entries are about, by the first word of their kinds.
var topics = map[string]string{
	"room": "rooms", "home": "homes", "booking": "bookings", "change": "bookings", "keeper": "calendar dates", "arrival": "arrivals",
	"offer": "offers", "pairing": "matches", "letter": "messages", "member": "members",
	"words": "pack text", "journey": "arrival steps",
}

// withTopic adds what an entry of a kind is about, once.
func withTopic(about []string, kind string) []string {
	first, _, _ := strings.Cut(kind, ".")
	if topic := cmp.Or(topics[first], "other records"); !slices.Contains(about, topic) {
		return append(about, topic)
	}
	return about
}

// WrittenAgain describes, for the user, the result of the last GiveWay or reissue of another device's work.
func (s *Store) WrittenAgain(ctx context.Context) (said string, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		n, err := readNote[today.Reissue](ctx, q, settingAgain)
		said = today.DescribeReissue(n.What)
		return err
	})
	return said, err
}

// note seals a note again for its writer. The duties then pass its key to those who may read it now.
func (r *reissue) note(ctx context.Context, fact core.Fact, p *oplog.Private) ([]byte, bool, error) {
	keys, err := r.keys(ctx)
	if err != nil {
		return nil, false, err
	}
	fields := unseal(*p, core.DeviceID(r.old), keys)
	if len(fields) == 0 || r.another { // it would be signed by the wrong person
		return nil, false, nil
	}
	for field, value := range fields {
		if id, err := core.ParseID(value); err == nil && !r.ids[id].IsZero() {
			fields[field] = r.ids[id].String()
		}
	}
	seal := core.Seal{Class: core.ClassB, Fields: fields, Devices: []core.DeviceID{r.actor.Device}}
	drafts := []core.Draft{{Fact: fact, Private: core.Private{Seal: []core.Seal{seal}}}}
	return r.sealAgain(ctx, drafts)
}
