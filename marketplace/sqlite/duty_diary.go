package sqlite

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// diaryDuties erases the notes about erased people, and passes the keys of the others to later readers.
type diaryDuties struct {
	ctx   context.Context // of the transaction
	t     *tx
	since int64 // the first revision to look at
}

// reviewNotes makes the duties due for the notes that have changed since a revision. For 0, that is all of them.
func (t *tx) reviewNotes(ctx context.Context, since int64) {
	key := dutyKey{turn: diaryTurn}
	if d, ok := t.dutySources[key].(diaryDuties); ok {
		since = min(since, d.since)
	}
	t.dutySources[key] = diaryDuties{ctx, t, since}
}

// watchDiary notes what a folded aggregate means for the notes.
func (t *tx) watchDiary(ctx context.Context, f *folded) error {
	if f.arrival != nil && (f.arrival.Erased || !f.arrival.JoinedTo.IsZero()) {
		t.reviewNotes(ctx, 0)
	}
	if f.room != nil && f.room.State == core.RoomRetired && f.room.HostPerson().IsZero() {
		t.reviewNotes(ctx, 0)
	}
	if f.statement == nil {
		return nil
	}
	switch fact := f.statement.Fact.(type) {
	case *core.MemberErased, *core.MemberMerged:
		t.reviewNotes(ctx, 0)
	case *core.KeysPassed:
		if fact.Device == t.meta.self {
			t.reviewNotes(ctx, 0)
		}
	case *core.RecordNoted:
		t.reviewNotes(ctx, t.nextRevision())
		return t.noteDiaryChanged(ctx)
	}
	return nil
}

func (t *tx) noteDiaryChanged(ctx context.Context) error {
	return t.set(ctx, settingDiary, strconv.FormatInt(t.nextRevision(), 10))
}

// Duties implements dutySource.
func (d diaryDuties) Duties(v command.View) ([]core.Draft, error) {
	isStaff := func(t core.Term) bool { return t.Roles.Has(core.RoleLead | core.RoleCoordinator) }
	if p := d.t.sys.Persons[v.Actor().Person]; p == nil || !slices.ContainsFunc(p.Terms, isStaff) {
		return nil, nil
	}
	a := d.t.asking(v.Actor())
	lines, err := a.diaryLines(d.ctx, d.since)
	if err != nil || len(lines) == 0 {
		return nil, err
	}
	if d.since == 0 {
		a.keepDiary(lines, diaryStamp{})
	}
	keys := map[*diary.Line]passedKey{}
	for _, l := range lines {
		keys[l.Line] = l.key
	}
	return d.draft(v, keys)
}

func (d diaryDuties) draft(v command.View, keys map[*diary.Line]passedKey) ([]core.Draft, error) {
	var failed error
	passed := map[core.DeviceID]map[boxSum]bool{}
	lines := slices.SortedFunc(maps.Keys(keys), func(x, y *diary.Line) int { return x.Ref.Compare(y.Ref) })
	duties, err := diary.DutiesFor(v, lines, func(device core.DeviceID, l *diary.Line) bool {
		if passed[device] == nil && failed == nil {
			passed[device], failed = sumsPassedTo(d.ctx, d.t, device)
		}
		key := keys[l].key
		return passed[device][sumOf(key[:])]
	})
	due := duties.Erasures
	for _, device := range slices.SortedFunc(maps.Keys(duties.Keys), func(x, y core.DeviceID) int { return slices.Compare(x[:], y[:]) }) {
		var lacking []passedKey
		for _, l := range duties.Keys[device] {
			lacking = append(lacking, keys[l])
		}
		due = append(due, passKeys(d.t.sys.Devices[device], lacking)...)
	}
	return due, cmp.Or(err, failed)
}
