package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// settingDiary is the revision at which a note last arrived or went.
const settingDiary = "diary.revision"

// openDiary holds the decrypted notes, in memory only. Their subjects and days are sealed, so SQL cannot narrow them.
type openDiary struct {
	stamp diaryStamp // zero if it may be rolled back
	lines map[noteRow]openLine
	notes *command.OpenNotes
}

// diaryStamp changes whenever different notes may open.
type diaryStamp struct {
	notes, members int64
	passed         string
	self           core.DeviceID
}

// noteRow is an entry with its aggregate's revision, which changes if its private part does.
type noteRow struct{ entry, revision int64 }

// openLine has no Line if the entry does not open here.
type openLine struct {
	*diary.Line
	key passedKey
}

// OpenNotes implements [command.Index].
func (x storeIndex) OpenNotes() (*command.OpenNotes, error) {
	stamp := diaryStamp{self: x.a.self}
	_, err := one(x.ctx, x.a, "SELECT CAST(value AS INTEGER), ifnull((SELECT value FROM setting WHERE key = ?), '') FROM setting WHERE key = ?",
		[]any{settingKeysPassed, settingDiary}, &stamp.notes, &stamp.passed)
	if err != nil || stamp.notes == 0 {
		return &command.OpenNotes{}, err
	}
	if _, stamp.members, _, err = x.a.s.membersAt(x.ctx, x.a.querier); err != nil {
		return nil, err
	}
	if known := x.a.s.diary.Load(); known != nil && known.stamp == stamp {
		return known.notes, nil
	}
	lines, err := x.a.diaryLines(x.ctx, 0)
	if err != nil {
		return nil, err
	}
	return x.a.keepDiary(lines, stamp), nil
}

// OpenNotesFrom implements [command.Index].
func (x storeIndex) OpenNotesFrom(note core.ID) (*command.OpenNotes, error) {
	var since int64
	found, err := one(x.ctx, x.a, "SELECT revision FROM aggregate WHERE subject = ?", []any{note}, &since)
	if err != nil || !found {
		return &command.OpenNotes{}, err
	}
	lines, err := x.a.diaryLines(x.ctx, since)
	return diaryOf(lines), err
}

func diaryOf(lines map[noteRow]openLine) *command.OpenNotes {
	all := make([]*command.OpenNote, 0, len(lines))
	for _, l := range lines {
		all = append(all, (*command.OpenNote)(l.Line))
	}
	return &command.OpenNotes{Lines: all}
}

// keepDiary saves later queries from decrypting the lines again. A rollback would let a transaction's own revision be
// used again, so nothing with that revision is kept.
func (a *asking) keepDiary(lines map[noteRow]openLine, stamp diaryStamp) *command.OpenNotes {
	t, writing := a.querier.(*tx)
	kept := &openDiary{lines: map[noteRow]openLine{}, notes: diaryOf(lines)}
	if !writing || t.unchanged() {
		kept.stamp = stamp
	}
	for row, l := range lines {
		if !writing || row.revision <= t.metaBefore.revision {
			kept.lines[row] = l
		}
	}
	a.s.diary.Store(kept)
	return kept.notes
}

// diaryLines returns the lines that open here and have changed since a revision.
func (a *asking) diaryLines(ctx context.Context, since int64) (map[noteRow]openLine, error) {
	rows, err := collect(ctx, a, `SELECT s.entry, g.revision FROM statement s CROSS JOIN aggregate g ON g.id = s.statement
		WHERE s.kind = ? AND g.revision >= ?`, []any{core.RecordNoted{}.Kind(), since},
		func(r *noteRow) []any { return []any{&r.entry, &r.revision} })
	if err != nil {
		return nil, err
	}
	known, lines := a.s.diary.Load(), make(map[noteRow]openLine, len(rows))
	var sealed []sealedLine
	for _, row := range rows {
		if known != nil && known.lines[row].Line != nil {
			lines[row] = known.lines[row]
			continue
		}
		if sealed, err = a.appendSealed(ctx, sealed, row); err != nil {
			return nil, err
		}
	}
	return lines, a.openLines(ctx, sealed, lines)
}

type sealedLine struct {
	row  noteRow
	line diary.Line
	box  oplog.SealedBox
}

// appendSealed skips other trusts' notes, unless the user wrote them and so may have to erase them.
func (a *asking) appendSealed(ctx context.Context, all []sealedLine, row noteRow) ([]sealedLine, error) {
	e, found, err := entryAt(ctx, a.querier, row.entry)
	if err != nil || !found {
		return all, err
	}
	fact, ok := factIn[*core.RecordNoted](e)
	if _, author := a.sys.StandingOf(e.entry.Ref); !ok || !a.actsFor(fact.Org) && author.Person != a.me.Person {
		return all, nil
	}
	p, _, err := a.s.private(ctx, a.querier, row.entry)
	if err != nil || len(p.Sealed) != 1 {
		return all, err
	}
	return append(all, sealedLine{row, diary.Line{Entry: e.entry, Org: fact.Org, Until: e.deleteAfter}, p.Sealed[0]}), nil
}

func (a *asking) openLines(ctx context.Context, sealed []sealedLine, into map[noteRow]openLine) error {
	if len(sealed) == 0 {
		return nil
	}
	keys, err := a.s.ringKeys(ctx, a.querier)
	if err != nil {
		return err
	}
	passed, err := a.s.readPassedKeys(ctx, a.querier)
	if err != nil {
		return err
	}
	devices := map[oplog.RingID]core.DeviceID{}
	for id, d := range a.sys.Devices {
		devices[identity.RingIDOf(d.Recipient)] = id
	}
	opened := make([]openLine, len(sealed))
	inParallel(len(sealed), func(i int) { opened[i] = sealed[i].open(keys, passed) })
	for i, l := range opened {
		if l.Line == nil {
			continue
		}
		for _, key := range readersIn(l.Fields) {
			l.SealedTo = append(l.SealedTo, devices[key])
		}
		into[sealed[i].row] = l
	}
	return nil
}

func (s *sealedLine) open(keys []identity.Key, passed map[boxSum][]identity.FileKey) openLine {
	for _, key := range passed[sumOf(s.box.Ciphertext)] {
		if l := s.openWith(key); l.Line != nil {
			return l
		}
	}
	key, err := identity.FileKeyOf(s.box, keys...)
	if err != nil {
		return openLine{}
	}
	return s.openWith(key)
}

func (s *sealedLine) openWith(key identity.FileKey) openLine {
	fields, err := key.Unseal(s.box, oplog.DeviceID(s.line.Ref.Device))
	if err != nil {
		return openLine{}
	}
	line := s.line
	line.Fields = make(map[core.Field]string, len(fields))
	for field, value := range fields {
		line.Fields[core.Field(field)] = value
	}
	return openLine{&line, passedKey{sumOf(s.box.Ciphertext), key}}
}

// KeptFromNotes implements [command.Index].
func (x storeIndex) KeptFromNotes(records []core.ID) (command.Exclusion, error) {
	return safety.Guards{}.KeptFromNotes(trialView(x), x, records)
}
