package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// This is the rule in OWN_COPY.md, written plainly: it reads every entry. Tests use it to make partial computers.

// OwnEntry is an entry that a partial computer holds.
type OwnEntry struct {
	*core.Entry
	Class string
	Body  []byte
}

// OwnEntries returns what a store's user would hold on a partial computer.
func OwnEntries(ctx context.Context, s *Store) (held []OwnEntry, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		r, err := chooseOwn(ctx, a)
		for _, e := range r.entries {
			if class := r.chosen[e.entry.Ref]; class != "" {
				held = append(held, OwnEntry{e.entry, class, r.bodies[e.row]})
			}
		}
		return err
	})
	return held, err
}

// Partial copies a store into an empty folder, without the entries that its user would not be sent.
func Partial(ctx context.Context, s *Store, dir string) (*Store, error) {
	var others []int64
	err := s.askEvenIfRemoved(ctx, func(a *asking) error {
		r, err := chooseOwn(ctx, a)
		for _, e := range r.entries {
			if r.chosen[e.entry.Ref] == "" {
				others = append(others, e.row)
			}
		}
		return errors.Join(err, db.Copy(ctx, filepath.Join(dir, fileName), a.querier.(reader).Conn, nil))
	})
	if err = errors.Join(err, os.CopyFS(filepath.Join(dir, keysName), os.DirFS(filepath.Join(s.dir, keysName)))); err != nil {
		return nil, err
	}
	if err := keepKeysPrivate(filepath.Join(dir, keysName)); err != nil {
		return nil, err
	}
	options := Options{Now: s.now}
	whole, err := openFile(dir, options)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(whole.write(ctx, func(t *tx) error { return t.dropEntries(ctx, others) }), whole.Close()); err != nil {
		return nil, err
	}
	return Open(ctx, dir, options)
}

func keepKeysPrivate(dir string) error {
	files, err := os.ReadDir(dir)
	for _, file := range files {
		err = errors.Join(err, os.Chmod(filepath.Join(dir, file.Name()), 0o600))
	}
	return errors.Join(err, os.Chmod(dir, 0o700))
}

// dropEntries leaves the tables to be rebuilt when the file is next opened.
func (t *tx) dropEntries(ctx context.Context, rows []int64) error {
	var own []core.DeviceID
	for id := range t.sys.Devices {
		if t.isOwn(id) {
			own = append(own, id)
		}
	}
	const dropped, loose = " IN (SELECT value FROM json_each(?))", "key NOT IN (SELECT unhex(value) FROM json_each(?))"
	t.meta.rules, t.meta.members = 0, t.nextRevision()
	return errors.Join(t.unpack(ctx, 0, math.MaxInt64), t.flush(),
		t.exec(ctx, "DELETE FROM text WHERE entry"+dropped, list(rows)),
		t.exec(ctx, "DELETE FROM part WHERE entry"+dropped, list(rows)),
		t.exec(ctx, "DELETE FROM entry WHERE id"+dropped, list(rows)),
		t.exec(ctx, "DELETE FROM head WHERE device IN (SELECT id FROM device WHERE "+loose+")", list(own)),
		t.exec(ctx, "UPDATE device SET seq = 0, hash = zeroblob(32), clock = 0, anchor = 0, since = 0 WHERE "+loose, list(own)),
		t.dropEmpty(ctx), t.set(ctx, settingPartial, "yes"))
}

// SystemOf returns the ID of a store's system.
func SystemOf(ctx context.Context, s *Store) (oplog.Hash, error) {
	m, err := get(ctx, s.readers.look, func(q querier) (meta, error) { return readMeta(ctx, q) })
	return m.system, err
}

// StateOf returns the hash of a folded record.
func StateOf(ctx context.Context, s *Store, record core.ID) (state []byte, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		_, err := one(ctx, q, "SELECT state FROM aggregate WHERE subject = ?", []any{record}, &state)
		return err
	})
	return state, err
}

// ownRule chooses one member's entries.
type ownRule struct {
	ctx context.Context
	*asking
	err     error
	entries []storedEntry
	bodies  map[int64][]byte
	chosen  map[core.Ref]string // the class

	mine        map[core.ID]bool         // her records as a member, and her homes, rooms, offers, bookings and pairings
	guestsUntil map[core.ID]core.Instant // when her last agreement with each guest ended
	supported   map[core.ID]bool         // the guests whose pastoral contact she is, and their bookings and pairings
	listings    map[core.ID][]core.ID    // the rooms and offers of those, with what is other people's in each
	members     map[core.ID]bool         // whose membership she holds
}

func chooseOwn(ctx context.Context, a *asking) (*ownRule, error) {
	r := &ownRule{
		ctx: ctx, asking: a, chosen: map[core.Ref]string{}, mine: map[core.ID]bool{}, guestsUntil: map[core.ID]core.Instant{},
		supported: map[core.ID]bool{}, listings: map[core.ID][]core.ID{}, members: map[core.ID]bool{},
	}
	r.entries, r.err = entriesWhere(ctx, a.querier, "1")
	bodies, err := collectMap[int64, []byte](ctx, a, "SELECT id, body FROM entry", nil)
	r.bodies, r.err = bodies, errors.Join(r.err, err)
	r.findOwn()
	r.findSupported()
	for id, p := range a.sys.Persons {
		r.members[id] = r.mine[id] || p.EverHeld(core.FullRoles)
	}
	for count := -1; count < len(r.chosen); { // an entry can bring a member, whose entries can bring others
		count = len(r.chosen)
		for i := range r.entries {
			if e := &r.entries[i]; r.chosen[e.entry.Ref] == "" {
				r.choose(e, r.classOf(e))
			}
		}
	}
	return r, r.err
}

func (r *ownRule) choose(e *storedEntry, class string) {
	if class == "" {
		return
	}
	r.chosen[e.entry.Ref], r.members[r.ownerOf(e.entry.Ref.Device)] = class, true
	for id := range r.sys.Persons {
		r.members[id] = r.members[id] || bytes.Contains(r.bodies[e.row], id[:])
	}
}

func (r *ownRule) selectIDs(query string, args ...any) []core.ID {
	ids, err := r.ids(r.ctx, query, args...)
	r.err = errors.Join(r.err, err)
	return ids
}

func (r *ownRule) findOwn() {
	people, err := r.withDuplicates(r.ctx, r.me.Person)
	r.err = errors.Join(r.err, err)
	const hers = "SELECT room FROM room WHERE ifnull(host, owner) IN " + myPeople
	for _, id := range r.selectIDs(`SELECT unhex(value) FROM json_each(?1) UNION SELECT id FROM home WHERE ifnull(host, owner) IN `+myPeople+`
		UNION SELECT id FROM room WHERE room IN (`+hers+`) UNION SELECT home FROM room WHERE room IN (`+hers+`) AND home IS NOT NULL
		UNION SELECT id FROM booking WHERE room IN (`+hers+`) UNION SELECT id FROM offer WHERE volunteer IN `+myPeople+`
		UNION SELECT p.id FROM pairing p JOIN offer o ON o.offer = p.offer WHERE o.volunteer IN `+myPeople, people) {
		r.mine[id] = true
	}
	r.guestsUntil, err = collectMap[core.ID, core.Instant](r.ctx, r, `SELECT arrival, max(until) FROM (
		SELECT p.arrival, CASE WHEN b.state = {booking: draft} THEN 0 WHEN p.left_on IS NOT NULL THEN max(b.guests_at, b.asked_at)
			WHEN b.state IN ({booking: confirmed, arrived, conflict}) THEN ?2 ELSE max(b.deadline, b.ended_at, b.news_at) END AS until
		FROM booking b JOIN booking_person p ON p.booking = b.booking WHERE b.room IN (`+hers+`)
		UNION ALL SELECT p.arrival, CASE p.state WHEN {pairing: accepted} THEN ?2 WHEN {pairing: asked} THEN p.deadline
			ELSE (SELECT max(e.clock >> 16) / 1000 FROM entry e WHERE e.aggregate = o.offer AND instr(e.body, p.id)) END
		FROM pairing p JOIN offer o ON o.offer = p.offer WHERE o.volunteer IN `+myPeople+`) GROUP BY arrival`, []any{people, int64(math.MaxInt64)})
	r.err = errors.Join(r.err, err)
}

func (r *ownRule) findSupported() {
	guests := r.selectIDs("SELECT id FROM arrival WHERE pastoral = ?", r.me.Person)
	agreements := r.selectIDs(`SELECT b.id FROM booking b JOIN booking_person p ON p.booking = b.booking WHERE p.arrival IN `+myPeople+`
		UNION SELECT id FROM pairing WHERE arrival IN `+myPeople, list(guests))
	for _, id := range slices.Concat(guests, agreements) {
		r.supported[id] = true
	}
	for _, sharer := range r.selectIDs("SELECT p.arrival FROM booking b JOIN booking_person p ON p.booking = b.booking WHERE b.id IN "+myPeople, list(agreements)) {
		r.guestsUntil[sharer] = math.MaxInt64
	}
	for _, home := range r.selectIDs("SELECT r.home FROM booking b JOIN room r ON r.room = b.room WHERE r.home IS NOT NULL AND b.id IN "+myPeople, list(agreements)) {
		r.listings[home] = nil
	}
	const all = `(SELECT id, room AS listing, id AS agreement FROM booking UNION SELECT id, offer, id FROM pairing
		UNION SELECT c.id, b.room, b.id FROM change c JOIN booking b ON b.booking = c.booking)`
	for _, listing := range r.selectIDs("SELECT g.subject FROM "+all+" x JOIN aggregate g ON g.id = x.listing WHERE x.id IN "+myPeople, list(agreements)) {
		r.listings[listing] = append([]core.ID{}, r.selectIDs("SELECT id FROM "+all+" WHERE agreement NOT IN "+myPeople+
			" AND listing = (SELECT id FROM aggregate WHERE subject = ?2)", list(agreements), listing)...)
	}
}

// helpsSupported reports whether a member hosts or volunteers for a guest whose pastoral contact she is.
func (r *ownRule) helpsSupported(person core.ID) bool {
	records, err := r.withDuplicates(r.ctx, person)
	kept, keptErr := r.kept(r.ctx, person)
	r.err = errors.Join(r.err, err, keptErr)
	return slices.ContainsFunc(r.selectIDs(`SELECT id FROM room WHERE ifnull(host, owner) IN `+myPeople+` OR ifnull(host, owner) = ?2
		UNION SELECT id FROM offer WHERE volunteer IN `+myPeople+` OR volunteer = ?2`, records, kept), func(listing core.ID) bool {
		_, isSupported := r.listings[listing]
		return isSupported
	})
}

func (r *ownRule) ownerOf(device core.DeviceID) core.ID {
	if d := r.sys.Devices[device]; d != nil {
		return d.Person
	}
	if i, used := r.sys.InvitationUsedBy(device); used {
		return i.Person
	}
	return core.ID{}
}

func when(holds bool, class string) string {
	if holds {
		return class
	}
	return ""
}

// classOf is empty for an entry that is withheld.
func (r *ownRule) classOf(stored *storedEntry) string {
	e := stored.entry
	others, isSupported := r.listings[e.Subject]
	_, isGuest := r.guestsUntil[e.Subject]
	switch {
	case r.ownerOf(e.Ref.Device) == r.me.Person:
		return "log"
	case stored.aggregate == core.AggregateSystem:
		return when(r.isSystemFor(e), "system")
	case r.mine[e.Subject]:
		return "own"
	case r.supported[e.Subject]:
		return "pastoral"
	case isSupported:
		return when(!r.isOthers(stored, others), "pastoral")
	case isGuest || r.isInHerLog(e.Subject):
		return when(r.isOfGuest(e), "guest")
	case stored.aggregate == core.AggregateLetter:
		return r.classOfLetter(e)
	}
	return r.classOfStatement(stored)
}

// isOthers reports whether an entry in a listing is about its calendar, or about someone else's booking or pairing.
func (r *ownRule) isOthers(e *storedEntry, others []core.ID) bool {
	switch e.entry.Fact.(type) {
	case *core.RoomBlockAsked, *core.KeeperBlocked, *core.KeeperOpened:
		return true
	}
	return slices.ContainsFunc(others, func(id core.ID) bool {
		return id == core.SubjectOf(e.entry.Ref) || bytes.Contains(r.bodies[e.row], id[:])
	})
}

func (r *ownRule) isInHerLog(guest core.ID) bool {
	return slices.ContainsFunc(r.entries, func(e storedEntry) bool {
		return e.entry.Subject == guest && e.aggregate == core.AggregateArrival && r.ownerOf(e.entry.Ref.Device) == r.me.Person
	})
}

// isOfGuest allows the few steps that decide a stay's first night and say that a taxi is booked. None says where she sleeps.
func (r *ownRule) isOfGuest(e *core.Entry) bool {
	inTime := e.Clock.Instant() <= r.guestsUntil[e.Subject]
	switch f := e.Fact.(type) {
	case *core.ArrivalRecorded, *core.ColleagueRecorded, *core.ArrivalErased:
		return true
	case *core.TeamNamed: // she may not get the entry that replaced her as the pastoral contact
		return inTime && !r.mine[f.Person]
	case *core.ArrivalChanged, *core.RecordEdited, *core.ArrivalClosed, *core.ArrivalReopened, *core.ArrivalJoined, *core.JourneyRetracted:
		return inTime
	case *core.ArrivalStep:
		isHarmless := f.Step == core.GapSteps[core.GapAstray] || f.Step == core.GapSteps[core.GapPickup] || strings.HasPrefix(f.Step, core.TaxiForKey)
		return inTime && (isHarmless || r.chosen[f.Undoes] != "")
	case *core.StepTicked:
		return inTime && (f.Step == core.StepInUK || f.Step == core.DayStart)
	}
	return false
}

func (r *ownRule) isSystemFor(e *core.Entry) bool {
	switch f := e.Fact.(type) {
	case *core.SystemFounded, *core.OrgRecorded, *core.CapSet, *core.CapServiced, *core.RetentionSet, *core.NodeNamed, *core.NodeReady:
		return true
	case *core.MemberJoined, *core.NodePlaced:
		return r.members[r.ownerOf(e.Ref.Device)]
	case *core.MemberInvited:
		return r.members[f.Person] || r.members[core.PersonOf(e.Ref)]
	case *core.MemberRoles:
		return r.members[f.Person]
	case *core.MemberRenamed:
		return r.members[f.Person]
	case *core.MemberRevoked:
		return r.members[r.ownerOf(f.Device)]
	case *core.MemberRevokedV2:
		return r.members[r.ownerOf(f.Device)]
	case *core.MemberUpheld:
		return r.members[r.ownerOf(f.Device)]
	case *core.LogRewritten:
		return r.members[r.ownerOf(f.Device)]
	case *core.MemberUninvited:
		return r.chosen[f.Invitation] != ""
	case *core.MemberDated:
		return r.chosen[f.Of] != ""
	case *core.LogHeld:
		return r.chosen[f.Answers] != ""
	case *core.RingMade:
		return r.needsRing(f.For)
	case *core.RingGranted:
		return slices.ContainsFunc(r.sys.Rings, func(ring core.Ring) bool { return ring.ID == f.Ring && r.needsRing(ring.For) })
	}
	return false
}

// needsRing leaves out other hosts' and volunteers' rings, which are made when they first seal something, such as a report.
func (r *ownRule) needsRing(of core.Audience) bool {
	p := r.sys.Persons[of.Person]
	return of.Ring != core.RingPerson || r.mine[of.Person] || p != nil && p.EverHeld(core.FullRoles)
}

// classOfLetter gives her all that guardians write, because choosing among those letters would expose concerns.
func (r *ownRule) classOfLetter(letter *core.Entry) string {
	for _, e := range r.entries {
		if sent, ok := e.entry.Fact.(*core.MessageSent); ok && sent.Letter == letter.Ref {
			return when(r.mine[sent.Booking], "own")
		}
	}
	author := r.sys.Persons[r.ownerOf(letter.Ref.Device)]
	return when(author != nil && author.EverHeld(core.RoleGuardian), "letters")
}

func (r *ownRule) classOfStatement(e *storedEntry) string {
	switch f := e.entry.Fact.(type) {
	case *core.WordsSet, *core.JourneySet, *core.StepsChosen, *core.DirectorySet, *core.GuardianNamed, *core.PaymentDefaultSet,
		*core.SiteRecorded, *core.OutcodeSet, *core.ChecksSet, *core.AssessmentGiven, *core.PledgeMade, *core.PledgeMoved, *core.MailDomainsSet:
		return "public"
	case *core.MemberContact:
		p := r.sys.Persons[f.Person]
		return when(r.mine[f.Person] || r.helpsSupported(f.Person) || p != nil && p.EverHeld(core.RoleLead|core.RoleCoordinator), "public")
	case *core.EntriesSigned:
		return when(slices.ContainsFunc(f.Seqs, func(seq uint64) bool { return r.chosen[core.Ref{Device: f.Of, Seq: seq}] != "" }), "signature")
	case *core.MemberLeft:
		return when(r.members[f.Person], "system")
	case *core.MemberErased:
		return when(r.members[f.Person], "system")
	case *core.MemberMerged:
		return when(r.members[f.Person] || r.members[f.Into], "system")
	case *core.GuestPayerSet:
		return when(r.supported[f.Arrival] || e.entry.Clock.Instant() <= r.guestsUntil[f.Arrival], "guest")
	case *core.PlanCopied:
		return when(r.mine[f.Reader] && r.mine[f.About], "copied")
	case *core.RentStated:
		return when(r.mine[f.Booking] || r.supported[f.Booking], "copied")
	case *core.RentListed:
		return when(r.mine[f.Booking], "copied")
	case *core.StayImported:
		return when(r.isHerImportedStay(f.Stay), "own")
	case *core.LeadsNoted:
		return r.classOfNote(e, f)
	case *core.ContactShared:
		return when(r.mine[f.About] || r.isSealedToHer(e), "own")
	case *core.VolunteerDescribed:
		return when(r.mine[f.Person] || r.helpsSupported(f.Person), "own")
	case *core.VersionSeen:
		return when(r.ownerOf(f.Device) == r.me.Person, "own")
	}
	about := recordsNamed(e.entry.Fact)
	isHers := func(id core.ID) bool { return r.mine[id] || r.supported[id] }
	if read, ok := e.entry.Fact.(*core.MessageRead); ok {
		return when(slices.ContainsFunc(slices.Collect(maps.Keys(r.chosen)), func(ref core.Ref) bool { return core.SubjectOf(ref) == read.Message }), "own")
	}
	return when(len(about) > 0 && !slices.ContainsFunc(about, func(id core.ID) bool { return !isHers(id) }), "own")
}

// isHerImportedStay looks at each version, because the one that removes a stay names nobody.
func (r *ownRule) isHerImportedStay(stay core.ID) bool {
	return slices.ContainsFunc(r.entries, func(e storedEntry) bool {
		f, ok := e.entry.Fact.(*core.StayImported)
		return ok && f.Stay == stay && (r.mine[cmp.Or(f.Host, f.Room)] || slices.ContainsFunc(f.People, func(id core.ID) bool { return r.supported[id] }))
	})
}

// recordsNamed returns what must all be hers for her to get a statement. It is empty for a kind that she never gets.
func recordsNamed(fact core.Fact) []core.ID {
	switch f := fact.(type) {
	case *core.NoticeGiven:
		return []core.ID{f.Key.Person}
	case *core.NoticeUnanswered:
		return []core.ID{f.Key.Person}
	case *core.AddressCopied:
		return []core.ID{f.Person}
	case *core.MemberChecked:
		return []core.ID{f.Person}
	case *core.KeysPassed:
		return []core.ID{f.Person}
	case *core.HostAwaited:
		return []core.ID{f.Room}
	case *core.AreaConfirmed:
		return []core.ID{f.Room}
	case *core.BedShared:
		return []core.ID{f.Kept, f.Other}
	case *core.ObjectionsAccepted:
		return []core.ID{f.About}
	case *core.PaymentSet:
		return []core.ID{f.Booking}
	case *core.NotMovedIn:
		return []core.ID{f.Booking}
	case *core.StayAgreed:
		return []core.ID{f.Booking}
	case *core.MessageSent:
		return []core.ID{f.Booking}
	case *core.MovePlanned:
		return []core.ID{f.Booking, f.Instead}
	}
	return nil
}

// classOfNote gives her the orders for her computer, and how their stops and her own reports end.
func (r *ownRule) classOfNote(e *storedEntry, note *core.LeadsNoted) string {
	if note.For == r.self {
		return "orders"
	}
	inHerThread := slices.ContainsFunc(r.entries, func(other storedEntry) bool {
		f, ok := other.entry.Fact.(*core.LeadsNoted)
		return ok && r.chosen[other.entry.Ref] != "" && (f.Thread == note.Thread || other.entry.Subject == note.Thread)
	})
	switch {
	case !inHerThread || note.Thread.IsZero():
		return ""
	case note.Topic == core.NoteStop:
		return when(note.Open != core.SwitchKept, "orders")
	}
	return when(note.Topic == core.NoteIncident && (note.Open != core.SwitchKept || r.isSealedToHer(e) || r.prolongs(note)), "own")
}

// prolongs reports whether a note copies her own report so that it is kept for longer.
func (r *ownRule) prolongs(note *core.LeadsNoted) bool {
	return slices.ContainsFunc(r.entries, func(e storedEntry) bool {
		report, ok := e.entry.Fact.(*core.LeadsNoted)
		return ok && r.chosen[e.entry.Ref] == "log" && e.entry.Subject == note.Of && report.Until < note.Until
	})
}

func (r *ownRule) isSealedToHer(e *storedEntry) bool {
	keys := []identity.Recipient{r.sys.Devices[r.self].Recipient}
	for _, ring := range r.sys.Rings {
		if ring.For.Person == r.me.Person {
			keys = append(keys, ring.Recipient)
		}
	}
	p, _, err := r.s.private(r.ctx, r.querier, e.row)
	r.err = errors.Join(r.err, err)
	for _, box := range p.Sealed {
		if slices.ContainsFunc(keys, func(key identity.Recipient) bool { return slices.Contains(box.Rings, identity.RingIDOf(key)) }) {
			return true
		}
	}
	return false
}
