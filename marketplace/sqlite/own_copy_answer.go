package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Answer is what a full computer has for a partial one.
type Answer struct {
	Excerpt  *excerpt.Excerpt
	Revision int64 // of the snapshot: see [Store.Revision]

	Own    []oplog.DeviceID // her computers, whose logs she holds whole
	Ranges []oplog.Range    // what she lacks of those
	Photos []core.BlobID    // that she lacks

	// Her receipt: how much of her list this computer holds. It shows no more of someone else's log than she has.
	Held  []oplog.Held
	Shown []uint64

	// Reached is this computer's receipt: how far she has all that is hers in each log.
	Reached []oplog.Held
	Lacks   int // loose entries
	// Delivered is the part of Reached that other computers have yet to hear of: see [Store.NoteDelivered].
	Delivered []core.Ref
	// News identifies each thing that she lacks, except letters, which may be about concerns.
	News []uint64
}

// LeaveOutPhotos takes the photos out of the answer and its news.
func (a *Answer) LeaveOutPhotos() {
	for _, id := range a.Photos {
		a.News = slices.DeleteFunc(a.News, func(item uint64) bool { return item == binary.BigEndian.Uint64(id[:]) })
	}
	a.Photos = nil
}

// maxAnswerPhotos bounds the bytes of photos in one answer. The next one brings more.
const maxAnswerPhotos = 8 << 20

// ErrNoSource means that this computer is partial itself.
var ErrNoSource = core.Errorf(core.NotAllowed, "This computer only holds your own records, so it cannot give another computer theirs. "+
	"Ask a recruitment lead or a coordinator for a transfer file.")

// AnswerFor answers a member's list from one snapshot. reader is her computer with seq 0, or her invitation.
// Without a list, it answers the last one that [Store.NoteList] was given, or else an empty one.
func (s *Store) AnswerFor(ctx context.Context, reader oplog.Place, held *excerpt.List) (Answer, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (_ Answer, err error) {
		if !a.me.Roles.Has(core.FullRoles) {
			return Answer{}, ErrNoSource
		}
		person, device, err := a.readerAt(ctx, refOf(reader))
		if err != nil {
			return Answer{}, err
		}
		if held == nil {
			if held, err = lastListOf(ctx, a, device); err != nil {
				return Answer{}, err
			}
		}
		c, err := a.chooseFor(ctx, person, device)
		if err != nil {
			return Answer{}, err
		}
		return c.answer(reader, held)
	})
}

// IsForNewcomer reports whether an invitation is for a host or volunteer who has no records yet. Their envelope has no
// guest or booking, so it can go in the invitation, which may later be withdrawn.
func (s *Store) IsForNewcomer(ctx context.Context, invitation oplog.Place) (bool, error) {
	return get(ctx, s.ask, func(a *asking) (bool, error) {
		person, device, err := a.readerAt(ctx, refOf(invitation))
		if err != nil || a.sys.Persons[person].EverHeld(core.FullRoles) || len(a.owners().devices[person]) > 0 {
			return false, err
		}
		c, err := a.chooseFor(ctx, person, device)
		if err != nil {
			return false, err
		}
		ownsRecords := len(c.mine) > 1 // she is one of them herself
		return !ownsRecords && len(c.supported)+len(c.stays) == 0, nil
	})
}

const askForInvitation = "Ask your Settle registrar (who manages access) for a new invitation."

var (
	errNoReader        = core.Errorf(core.NotAllowed, "That computer does not belong to a current member. "+askForInvitation)
	errSpentInvitation = core.Errorf(core.NotAllowed, "Settle cannot save a file for that invitation. It has expired, been withdrawn or "+
		"been used twice, or its computer has been removed. "+askForInvitation)
)

// readerAt returns who reads a file for a computer or an invitation. device is zero if the invitation is still open.
func (a *asking) readerAt(ctx context.Context, ref core.Ref) (person core.ID, device core.DeviceID, err error) {
	if device = ref.Device; ref.Seq > 0 {
		if person, device, err = a.holderOf(ctx, ref); err != nil || device.IsZero() {
			return person, device, err
		}
	}
	actor, isMember := a.sys.ActorOf(device)
	if !isMember {
		return core.ID{}, core.DeviceID{}, errNoReader
	}
	return actor.Person, device, nil
}

// holderOf returns the invited person, and the latest key of the computer that has used their invitation. A removed
// computer keeps the invitation's key, so it could open the file even if another computer was admitted in its place.
func (a *asking) holderOf(ctx context.Context, invitation core.Ref) (person core.ID, device core.DeviceID, _ error) {
	i, isKnown := a.sys.InvitationByRef(invitation)
	if !isKnown || i.Withdrawn || a.sys.Persons[i.Person] == nil {
		return person, device, errSpentInvitation
	}
	for _, r := range a.sys.Removals() {
		keys := append([]core.DeviceID{r.Device}, a.sys.EarlierKeys(r.Device)...)
		if used, err := a.invitedBy(ctx, keys[len(keys)-1]); err != nil || used == invitation {
			return person, device, cmp.Or(err, error(errSpentInvitation))
		}
	}
	switch i.StateAt(a.now) {
	case core.InvitationOpen:
		return i.Person, device, nil
	case core.InvitationUsed:
		for next := i.Uses[0]; !next.IsZero(); next = a.owners().successors[next] {
			device = next
		}
		return i.Person, device, nil
	default:
		return person, device, errSpentInvitation
	}
}

func refOf(at oplog.Place) core.Ref { return core.Ref{Device: core.DeviceID(at.Device), Seq: at.Seq} }

func placeOf(ref core.Ref) oplog.Place {
	return oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq}
}

func shortSum(system oplog.Hash, at oplog.Place, body []byte) excerpt.Sum {
	sum := identity.SumOfEntry(system, at.Device, at.Seq, body)
	return excerpt.Sum(sum[:])
}

// answering compares the chosen entries with her list.
type answering struct {
	*chooser
	Answer
	list   *excerpt.List
	listed map[core.Ref]*excerpt.Item
	whole  map[core.DeviceID]uint64 // how far she holds the history that is here
	lacked map[core.DeviceID]uint64 // the first chosen entry that she lacks
	items  map[core.Ref]excerpt.Item
}

func (c *chooser) answer(reader oplog.Place, held *excerpt.List) (Answer, error) {
	m, err := readMeta(c.ctx, c)
	n := &answering{
		chooser: c, list: held, listed: map[core.Ref]*excerpt.Item{}, whole: map[core.DeviceID]uint64{},
		lacked: map[core.DeviceID]uint64{}, items: map[core.Ref]excerpt.Item{},
	}
	n.Excerpt = &excerpt.Excerpt{System: m.system, From: oplog.DeviceID(m.self), For: reader, Whole: held.Whole, Complete: true}
	n.Revision = m.revision
	for at, item := range excerpt.Items(held.Loose) {
		n.listed[refOf(at)] = item
	}
	for _, key := range held.Former {
		if owner := c.owners.of[core.DeviceID(key)]; !owner.IsZero() && owner != c.reader {
			n.Excerpt.NotHers = append(n.Excerpt.NotHers, key)
		}
	}
	for _, step := range []func() error{n.compareLogs, n.addOwnLogs, n.comparePhotos, n.addChosen, n.addUnchosen, n.addReached, n.addDelivered} {
		if err == nil {
			err = step()
		}
	}
	for _, ref := range slices.SortedFunc(maps.Keys(n.items), compareRefs) {
		if item := n.items[ref]; !item.Drop || n.Excerpt.Complete {
			n.Excerpt.Logs = excerpt.Add(n.Excerpt.Logs, oplog.DeviceID(ref.Device), item)
			if item.Drop {
				n.noteNews('d', ref)
			}
		}
	}
	slices.SortFunc(n.Held, compareHeld)
	return n.Answer, err
}

func compareRefs(a, b core.Ref) int {
	return cmp.Or(core.CompareDevices(a.Device, b.Device), cmp.Compare(a.Seq, b.Seq))
}

func compareHeld(a, b oplog.Held) int { return a.Device.Compare(b.Device) }

func (n *answering) noteNews(kind byte, ref core.Ref) {
	id := core.SubjectOf(ref)
	n.News = append(n.News, binary.BigEndian.Uint64(id[:])^uint64(kind))
}

// headUpTo returns the head of a log, or an earlier entry. Its Seq is 0 if none is here.
func (n *answering) headUpTo(device core.DeviceID, most uint64) (h oplog.Held, isForked bool, _ error) {
	h.Device = oplog.DeviceID(device)
	_, err := one(n.ctx, n, `SELECT min(d.seq, ?2), e.hash, d.id IN (SELECT device FROM fork)
		FROM device d LEFT JOIN entry e ON e.id = d.id << 40 | min(d.seq, ?2) WHERE d.key = ?1`,
		[]any{device, min(most, maxSeq)}, &h.Seq, &h.Hash, &isForked)
	return h, isForked, err
}

func (n *answering) compareLogs() error {
	for _, theirs := range n.list.Whole {
		device := core.DeviceID(theirs.Device)
		ours, isForked, err := n.headUpTo(device, theirs.Seq)
		if err != nil {
			return err
		}
		if ours == theirs || ours.Seq < theirs.Seq && n.isHers(device) {
			n.whole[device] = theirs.Seq
		}
		if ours != theirs && !isForked {
			n.Excerpt.Complete = false
			reached := ours.Seq
			if n.isHers(device) {
				reached = n.lastNewsIn(device)
			}
			n.noteNews('h', core.Ref{Device: device, Seq: reached})
		}
		if isForked && ours.Seq < theirs.Seq { // so that she stops sending the rest
			ours = theirs
		}
		isShown := ours == theirs || n.everHeld(n.owners.of[device], core.FullRoles) // another host's head would date her work
		if ours.Seq > 0 && isShown && !n.isHers(device) {
			n.Held = append(n.Held, ours)
		}
	}
	return nil
}

func (n *answering) addOwnLogs() error {
	for _, at := range n.list.Owed {
		if device := core.DeviceID(at.Device); n.isHers(device) && at.Seq > 0 && at.Seq <= n.whole[device] {
			if part, _, err := n.partOf(refOf(at)); err != nil {
				return err
			} else if len(part) > 0 {
				n.whole[device] = at.Seq - 1
			}
		}
	}
	for _, device := range slices.SortedFunc(slices.Values(n.owners.devices[n.reader]), core.CompareDevices) {
		head, isForked, err := n.headUpTo(device, maxSeq)
		if err != nil {
			return err
		}
		if n.Own = append(n.Own, head.Device); isForked {
			n.noteNews('f', core.Ref{Device: device, Seq: head.Seq})
		}
		if head.Seq == 0 {
			continue
		}
		n.Held = append(n.Held, head)
		if from := n.whole[device] + 1; from <= head.Seq {
			n.Ranges = append(n.Ranges, oplog.Range{Device: head.Device, From: from, To: head.Seq})
		}
		if last := n.lastNewsIn(device); last > n.whole[device] {
			n.noteNews('r', core.Ref{Device: device, Seq: last})
		}
		if err := n.addOwnParts(device); err != nil {
			return err
		}
	}
	return nil
}

// lastNewsIn returns the last entry of one of her logs that is not a letter.
func (n *answering) lastNewsIn(device core.DeviceID) (seq uint64) {
	for ref, e := range n.chosen {
		if ref.Device == device && e.aggregate != core.AggregateLetter {
			seq = max(seq, ref.Seq)
		}
	}
	return seq
}

// addOwnParts lists the private parts of one of her logs that are erased or missing here.
func (n *answering) addOwnParts(device core.DeviceID) error {
	log, err := deviceNumber(n.ctx, n.querier, device)
	if err != nil {
		return err
	}
	return n.each(n.ctx, `SELECT entry, state = {part: owed} FROM part WHERE entry BETWEEN :first AND :last AND state IN ({part: owed, erased})`,
		params{"first": rowID(log, 1), "last": rowID(log, maxSeq)}.Args(), func(scan scanner) error {
			var row int64
			var isOwed bool
			err := scan(&row, &isOwed)
			switch ref := (core.Ref{Device: device, Seq: seqOfRow(row)}); {
			case !isOwed:
				n.addErased(ref)
			case len(n.Excerpt.Wants) < excerpt.MaxFew:
				n.Excerpt.Wants = append(n.Excerpt.Wants, placeOf(ref))
			}
			return err
		})
}

func (n *answering) addErased(ref core.Ref) {
	n.Excerpt.Erased = append(n.Excerpt.Erased, placeOf(ref))
	n.noteNews('e', ref)
}

func (n *answering) partOf(ref core.Ref) ([]byte, oplog.PrivateState, error) {
	row, err := entryRow(n.ctx, n.querier, ref)
	if err != nil {
		return nil, oplog.NoPrivate, err
	}
	return partAt(n.ctx, n, row)
}

func (n *answering) comparePhotos() error {
	for _, short := range n.list.Photos {
		from := binary.BigEndian.AppendUint64(nil, short)
		to := slices.Concat(from, bytes.Repeat([]byte{0xff}, len(core.BlobID{})))
		var isHere bool
		isShown, err := one(n.ctx, n, "SELECT EXISTS (SELECT 1 FROM blob WHERE id = photo.blob) FROM photo WHERE blob BETWEEN ? AND ?",
			[]any{from, to}, &isHere)
		switch {
		case err != nil:
			return err
		case isHere:
			n.Shown = append(n.Shown, short)
		case isShown:
			n.Excerpt.Complete = false
		}
	}
	rooms := slices.AppendSeq(slices.Collect(maps.Keys(n.mine)), maps.Keys(n.listings))
	room := maxAnswerPhotos
	if len(n.list.Whole) == 0 { // she has sent no list, and probably added them herself
		return nil
	}
	return n.each(n.ctx, `SELECT DISTINCT b.id, length(b.bytes) FROM json_each(?) j CROSS JOIN aggregate g ON g.subject = unhex(j.value)
		CROSS JOIN photo p ON p.room = g.id CROSS JOIN blob b ON b.id = p.blob ORDER BY 1`, []any{list(rooms)}, func(scan scanner) error {
		var id core.BlobID
		var size int
		err := scan(&id, &size)
		short := binary.BigEndian.Uint64(id[:])
		if _, isHeld := slices.BinarySearch(n.list.Photos, short); !isHeld && size <= room {
			n.Photos, n.News, room = append(n.Photos, id), append(n.News, short), room-size
			at, _ := slices.BinarySearch(n.Shown, short)
			n.Shown = slices.Insert(n.Shown, at, short)
		}
		return err
	})
}

func (n *answering) addChosen() error {
	var rows []int64
	for _, e := range n.chosen {
		rows = append(rows, e.row)
	}
	erased, err := collectMap[int64, bool](n.ctx, n, `SELECT p.entry, 1 FROM json_each(?) j CROSS JOIN part p ON p.entry = j.value
		WHERE p.state = {part: erased}`, []any{list(rows)})
	for ref, e := range n.chosen {
		if err == nil && !n.isHers(ref.Device) {
			err = n.addEntry(e, erased[e.row])
		}
	}
	for ref, e := range n.chosen { // she checks a signature when its entry arrives, so it goes again
		f, isSignature := e.entry.Fact.(*core.EntriesSigned)
		if item, isSent := n.items[ref]; isSignature && isSent &&
			slices.ContainsFunc(f.Seqs, func(seq uint64) bool { return n.items[core.Ref{Device: f.Of, Seq: seq}].Body != nil }) {
			item.Body = e.body
			n.items[ref] = item
		}
	}
	slices.SortFunc(n.Excerpt.Erased, func(a, b oplog.Place) int { return compareRefs(refOf(a), refOf(b)) })
	return err
}

func (n *answering) addEntry(e *bodiedEntry, isErased bool) (err error) {
	ref := e.entry.Ref
	item := excerpt.Item{Seq: ref.Seq, Sum: shortSum(n.Excerpt.System, placeOf(ref), e.body)}
	listed := n.listed[ref]
	if listed != nil && listed.Sum != item.Sum {
		listed = nil
	}
	isHeld := listed != nil || ref.Seq <= n.whole[ref.Device]
	if isErased && (listed == nil || listed.State != oplog.NoPrivate) {
		n.addErased(ref)
	}
	if !isHeld || listed != nil && listed.State == oplog.Owed {
		if item.Private, item.State, err = partAt(n.ctx, n, e.row); len(item.Private) > 0 {
			item.State = oplog.Present // also if it is hidden here: see Part
		}
	}
	if !isHeld || item.State == oplog.Present {
		item.Body = e.body
		n.Lacks++
		if n.lacked[ref.Device] = min(cmp.Or(n.lacked[ref.Device], ref.Seq), ref.Seq); e.aggregate != core.AggregateLetter {
			n.noteNews(byte(item.State), ref)
		}
	}
	n.items[ref] = item
	return err
}

// addUnchosen marks the rest of her list to be dropped.
func (n *answering) addUnchosen() error {
	for at, listed := range excerpt.Items(n.list.Loose) {
		ref := refOf(at)
		if n.chosen[ref] != nil {
			continue
		}
		if mayCome, err := n.mayCome(ref); err != nil {
			return err
		} else if mayCome {
			n.Excerpt.Complete = false
		}
		if _, state, err := n.partOf(ref); err != nil {
			return err
		} else if state == oplog.Erased && listed.State != oplog.NoPrivate {
			n.addErased(ref)
		}
		n.items[ref] = excerpt.Item{Seq: ref.Seq, Sum: listed.Sum, Drop: true}
	}
	for _, h := range n.list.Whole {
		if device := core.DeviceID(h.Device); n.Excerpt.Complete && !n.isHers(device) {
			n.noteNews('d', core.Ref{Device: device})
		}
	}
	return nil
}

// lastEntriesTake is how long a replaced or removed key's last entries may take to come from another full computer.
const lastEntriesTake = 7 * day

// mayCome reports whether an entry on her list is one that this computer has yet to receive. It is false for a stranger's,
// or she could find out when another host writes by listing entries that she does not have.
func (n *answering) mayCome(ref core.Ref) (bool, error) {
	owner := n.owners.of[ref.Device]
	if !owner.IsZero() && !n.members[owner] {
		return false, nil
	}
	var cut, successorJoined uint64
	var isHere, isForked bool
	_, err := one(n.ctx, n, `SELECT d.seq >= ?2, f.at IS NOT NULL, f.at,
			(SELECT instant(e.clock) FROM device s CROSS JOIN entry e ON e.id = s.id << 40 | 1 WHERE s.key = ?3)
		FROM device d LEFT JOIN fork f ON f.device = d.id WHERE d.key = ?1`,
		[]any{ref.Device, ref.Seq, n.owners.successors[ref.Device]}, &isHere, &isForked, &cut, &successorJoined)
	if standing, _ := n.sys.StandingOf(ref); err != nil || isHere || isForked && ref.Seq > cut || standing == core.StandingRevoked {
		return false, err
	}
	ended := core.Instant(successorJoined)
	for _, r := range n.sys.Removals() {
		if r.Device == ref.Device {
			ended = r.At
		}
	}
	isOnlyFull, err := n.isOnlyFull(n.ctx)
	return ended.IsZero() || !isOnlyFull && n.now < ended+lastEntriesTake, err
}

func (n *answering) addReached() error {
	logs := map[core.DeviceID]uint64{}
	for ref := range n.chosen {
		logs[ref.Device] = cmp.Or(n.lacked[ref.Device], maxSeq+1) - 1
		if n.isHers(ref.Device) {
			logs[ref.Device] = n.whole[ref.Device]
		}
	}
	for _, device := range slices.SortedFunc(maps.Keys(logs), core.CompareDevices) {
		head, _, err := n.headUpTo(device, logs[device])
		if err != nil {
			return err
		}
		if head.Seq > 0 {
			n.Reached = append(n.Reached, head)
		}
	}
	return nil
}
