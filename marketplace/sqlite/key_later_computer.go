package sqlite

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Only a member's own computers can grant their ring. Until one does, a later computer opens single boxes with the keys
// that leads have passed to it (see duty_keys.go).

// boxSum identifies a sealed box.
type boxSum [8]byte

func sumOf(bytes []byte) boxSum {
	sum := sha256.Sum256(bytes)
	return boxSum(sum[:len(boxSum{})])
}

// laterKeys is what one of several computers of a member can and cannot open. It is zero for an only computer, and is
// never changed once it is shared.
type laterKeys struct {
	held      map[oplog.RingID]bool
	elsewhere map[oplog.RingID]bool // the member's keys that this computer lacks
	lacksRing bool
	passed    map[boxSum][]identity.FileKey
	stamp     string // of settingKeysPassed, when passed was read
}

// settingKeysPassed changes whenever keys for this computer arrive.
const settingKeysPassed = "keys.passed"

// keysOf returns the ids of a member's rings, and of the keys of all their computers.
func keysOf(sys *core.System, person core.ID) (rings, devices []oplog.RingID) {
	for i := range sys.Rings {
		if r := &sys.Rings[i]; r.For.Ring == core.RingPerson && r.For.Person == person {
			rings = append(rings, ringID(r))
		}
	}
	for _, d := range sys.Devices {
		if d.Person == person {
			devices = append(devices, identity.RingIDOf(identity.Recipient(d.Recipient)))
		}
	}
	return rings, devices
}

func newLaterKeys(sys *core.System, person core.ID, self identity.Key, open map[oplog.RingID]identity.Key) laterKeys {
	rings, devices := keysOf(sys, person)
	if len(devices) < 2 {
		return laterKeys{}
	}
	k := laterKeys{held: map[oplog.RingID]bool{identity.RingIDOf(self.Recipient()): true}, elsewhere: map[oplog.RingID]bool{}}
	for id := range open {
		k.held[id] = true
	}
	for _, id := range slices.Concat(rings, devices) {
		k.elsewhere[id] = !k.held[id]
	}
	k.lacksRing = namesAny(rings, k.elsewhere)
	return k
}

func namesAny(readers []oplog.RingID, keys map[oplog.RingID]bool) bool {
	return slices.ContainsFunc(readers, func(id oplog.RingID) bool { return keys[id] })
}

// laterKeys must follow a call of ringKeys on the same snapshot.
func (s *Store) laterKeys(ctx context.Context, q querier) (laterKeys, error) {
	s.keyring.mu.Lock()
	defer s.keyring.mu.Unlock()
	k := s.keyring.later
	if k.elsewhere == nil {
		return k, nil
	}
	var stamp string
	_, err := one(ctx, q, `SELECT value FROM setting WHERE key = ?`, []any{settingKeysPassed}, &stamp)
	if err != nil || stamp == k.stamp {
		return k, err
	}
	if k.passed, err = s.readPassedKeys(ctx, q); err == nil {
		k.stamp = stamp
		s.keyring.later = k
	}
	return k, err
}

func keysPassedTo(ctx context.Context, q querier, device core.DeviceID) ([]storedEntry, error) {
	all, err := entriesWhere(ctx, q, "id IN ("+statementsNaming+")", core.KeysPassed{}.Kind(), shortKey(device))
	return slices.DeleteFunc(all, func(e storedEntry) bool {
		f, ok := factIn[*core.KeysPassed](e)
		return !ok || f.Device != device
	}), err
}

func (s *Store) readPassedKeys(ctx context.Context, q querier) (map[boxSum][]identity.FileKey, error) {
	self, passed := s.device(), map[boxSum][]identity.FileKey{}
	if self == nil {
		return nil, nil
	}
	all, err := keysPassedTo(ctx, q, core.DeviceID(self.ID()))
	for _, e := range all {
		p, _, err := s.private(ctx, q, e.row)
		if err != nil {
			return nil, err
		}
		addFileKeys(passed, unseal(p, e.entry.Ref.Device, []identity.Key{self.Key()})[core.FieldFileKeys])
	}
	return passed, err
}

// passedKey is one line of FieldFileKeys.
type passedKey struct {
	box boxSum
	key identity.FileKey
}

func (k passedKey) String() string { return fmt.Sprintf("%x%x", k.box, k.key) }

// addFileKeys skips malformed lines. It keeps a few keys for a box, so that a wrong one cannot hide the right one.
func addFileKeys(to map[boxSum][]identity.FileKey, text string) {
	const keysForABox, sumSize = 4, len(boxSum{})
	for line := range strings.FieldsSeq(text) {
		raw, err := hex.DecodeString(line)
		if err != nil || len(raw) != sumSize+len(identity.FileKey{}) {
			continue
		}
		box, key := boxSum(raw[:sumSize]), identity.FileKey(raw[sumSize:])
		if len(to[box]) < keysForABox && !slices.Contains(to[box], key) {
			to[box] = append(to[box], key)
		}
	}
}

// open adds the fields of the boxes whose keys were passed.
func (k laterKeys) open(p oplog.Private, author core.DeviceID, fields map[core.Field]string) {
	if len(k.passed) == 0 {
		return
	}
	for _, box := range p.Sealed {
		for _, key := range k.passed[sumOf(box.Ciphertext)] {
			opened, _ := key.Unseal(box, oplog.DeviceID(author)) // a wrong key opens nothing
			for field, value := range opened {
				fields[core.Field(field)] = value
			}
		}
	}
}

// awaitedClasses returns the classes of an entry's boxes that are meant for the user but do not open here yet.
func (s *Store) awaitedClasses(ctx context.Context, q querier, row int64) (classes []oplog.Class, _ error) {
	if _, err := s.ringKeys(ctx, q); err != nil {
		return nil, err
	}
	k, err := s.laterKeys(ctx, q)
	if err != nil || k.elsewhere == nil || row == 0 {
		return nil, err
	}
	p, _, err := s.openable(ctx, q, row)
	for _, box := range p.Sealed {
		if namesAny(box.Rings, k.elsewhere) && !namesAny(box.Rings, k.held) && k.passed[sumOf(box.Ciphertext)] == nil {
			classes = append(classes, box.Class)
		}
	}
	return classes, err
}

// awaits reports whether any of the entries has details for the user that do not open here yet.
func (a *asking) awaits(ctx context.Context, refs ...core.Ref) (bool, error) {
	for _, ref := range refs {
		row, err := entryRow(ctx, a.querier, ref)
		if err != nil {
			return false, err
		}
		if waiting, err := a.awaitsRow(ctx, row); waiting || err != nil {
			return waiting, err
		}
	}
	return false, nil
}

func (a *asking) awaitsRow(ctx context.Context, row int64) (bool, error) {
	classes, err := a.s.awaitedClasses(ctx, a.querier, row)
	return len(classes) > 0, err
}

// recall fills in a host's address, phone number and door notes where their own record does not open here. Leads never
// had that record, but they can pass on what the host sent with a later acceptance.
func (s *Store) recall(ctx context.Context, q querier, row int64, fields map[core.Field]string) (map[core.Field]string, error) {
	classes, err := s.awaitedClasses(ctx, q, row)
	if err != nil || !slices.Contains(classes, oplog.ClassB) {
		return fields, err
	}
	e, _, err := entryAt(ctx, q, row)
	if err != nil {
		return nil, err
	}
	var rooms string
	var wanted []core.Field
	switch e.entry.Fact.(type) {
	case *core.HomeAdded, *core.HomeChanged:
		rooms, wanted = "SELECT room FROM room WHERE home = ?", []core.Field{core.FieldAddress}
	case *core.RoomListed, *core.RoomChanged:
		rooms, wanted = "SELECT record(?)", []core.Field{core.FieldPhone, core.FieldDoorNotes}
	default:
		return fields, nil
	}
	history, err := entriesWhere(ctx, q, "outcome = {outcome: applied} AND aggregate IN ("+rooms+")", e.entry.Subject)
	if err != nil {
		return nil, err
	}
	sent, err := s.lastSent(ctx, q, e, history)
	fields = maps.Clone(fields)
	for _, field := range wanted {
		if sent[field] != "" {
			fields[field] = sent[field]
		}
	}
	return fields, err
}

// lastSent returns the newest details that the author of a home's or room's entry sent to a guest's leads. It returns
// none that may have been out of date since.
func (s *Store) lastSent(ctx context.Context, q querier, of storedEntry, history []storedEntry) (sent map[core.Field]string, _ error) {
	ofRoom, homes := of.aggregate == core.AggregateRoom, map[core.ID]core.ID{}
	for _, e := range history {
		later := of.entry.Before(e.entry)
		switch f := e.entry.Fact.(type) {
		case *core.RoomListed:
			homes[e.entry.Subject] = f.Facts.Home
		case *core.RoomChanged:
			homes[e.entry.Subject] = f.Facts.Home
			classes, err := s.awaitedClasses(ctx, q, e.row)
			if err != nil || ofRoom && later && slices.Contains(classes, oplog.ClassB) {
				return nil, err
			}
		case *core.BookingConsented, *core.KeeperAccepted, *core.BookingWayIn:
			if !later || e.entry.Ref.Device != of.entry.Ref.Device || !ofRoom && homes[e.entry.Subject] != of.entry.Subject {
				continue
			}
			fields, err := s.opened(ctx, q, e.entry.Ref)
			if err != nil {
				return nil, err
			}
			if len(fields) > 0 {
				sent = fields
			}
		}
	}
	return sent, nil
}

// roomWaiting says that a host's own details of a room have not reached this computer.
func (a *asking) roomWaiting(ctx context.Context, d *rooms.RoomDetail) error {
	if !d.Mine || d.Facts.Host.IsZero() {
		return nil
	}
	waiting, err := a.awaitsAddress(ctx, d.Facts.Home, d.Address)
	if err == nil && !waiting && (d.Phone+d.DoorNotes == "" || d.Safety[core.FieldSmokeAlarm] == "") {
		waiting, err = a.awaits(ctx, d.Sealed...)
	}
	if waiting {
		d.Waiting = command.WaitingForHome
	}
	return err
}

func (a *asking) awaitsAddress(ctx context.Context, home core.ID, address string) (bool, error) {
	if address != "" || home.IsZero() {
		return false, nil
	}
	var last int64
	if _, err := one(ctx, a, "SELECT last_entry FROM home WHERE home = record(?)", []any{home}, &last); err != nil {
		return false, err
	}
	return a.awaitsRow(ctx, last)
}

// bookingWaiting says what a host's computer still lacks of a booking.
func (a *asking) bookingWaiting(ctx context.Context, d *bookings.BookingDetail, r *core.Room) (err error) {
	if a.me.Person.IsZero() || r.Facts.Host != a.me.Person {
		return nil
	}
	if d.AwaitsGuest, err = a.awaits(ctx, d.Fold.NamesIn()); err != nil {
		return err
	}
	if !d.AwaitsGuest {
		if d.AwaitsGuest, err = bookings.AwaitsBriefing(trialView{ctx, a}, r, &d.Fold); err != nil {
			return err
		}
	}
	if d.AwaitsGuest {
		for i := range d.Names { // they are descriptions
			d.Names[i] += command.WaitingName
		}
	} else if d.AwaitsGuest, err = a.awaits(ctx, d.Fold.Began); err != nil { // its key comes with those of the messages
		return err
	}
	d.AwaitsAddress, err = a.awaitsAddress(ctx, r.Facts.Home, d.Address)
	return err
}

// countAwaited counts the user's current bookings and pairings whose guests' details have not reached this computer.
func (a *asking) countAwaited(ctx context.Context) (n int, _ error) {
	if _, err := a.s.ringKeys(ctx, a.querier); err != nil {
		return 0, err
	}
	if k, err := a.s.laterKeys(ctx, a.querier); err != nil || k.elsewhere == nil {
		return 0, err
	}
	rows, err := collectColumn[int64](ctx, a, `SELECT b.began_entry FROM room r CROSS JOIN booking b ON b.room = r.room
			WHERE r.host = :me AND b.ends >= :today AND b.state IN ({booking: requested, accepted, confirmed, arrived})
			AND (b.deadline = 0 OR b.deadline >= :now)
		UNION ALL SELECT p.asked_entry FROM offer o CROSS JOIN pairing p ON p.offer = o.offer
			WHERE o.volunteer = :me AND (p.state = {pairing: accepted} OR p.state = {pairing: asked} AND p.deadline >= :now)`,
		params{"me": a.me.Person, "today": a.today, "now": a.now}.Args())
	for _, row := range rows {
		waiting, err := a.awaitsRow(ctx, row)
		if err != nil {
			return 0, err
		}
		if waiting {
			n++
		}
	}
	return n, err
}
