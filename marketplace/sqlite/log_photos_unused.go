package sqlite

import (
	"context"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
)

// How long a photo that no listing shows stays on the disk. It is not served meanwhile.
const (
	// photoGrace lets a form finish saving and a removal be undone. Reordering also removes photos and adds them again.
	photoGrace = time.Hour
	// photoDoubt is for a photo whose entry is not in effect, because a computer that was removed or copied may return.
	photoDoubt = 60 * 24 * time.Hour
)

// releasePhoto notes when to delete a stored photo, unless a listing shows it by then. certain means that no entry that
// is out of effect can bring it back.
func (t *tx) releasePhoto(ctx context.Context, id core.BlobID, after time.Duration, certain bool) error {
	return t.exec(ctx, `INSERT OR REPLACE INTO unused_photo (blob, until, certain) SELECT id, ?, ? FROM blob WHERE id = ?`,
		t.now.Add(after).Unix(), certain, id)
}

// dropPhotos deletes a room's rows in the table photo, and releases the photos that r no longer shows. r may be nil.
func dropPhotos(ctx context.Context, t *tx, room int64, r *core.Room) error {
	shown, err := collectColumn[core.BlobID](ctx, t, "SELECT blob FROM photo WHERE room = ?", []any{room})
	if err != nil || len(shown) == 0 {
		return err
	}
	for _, id := range shown {
		is := func(p core.Photo) bool { return p.Blob == id }
		if r != nil && slices.ContainsFunc(r.Photos, is) {
			continue
		}
		if err := t.releasePhoto(ctx, id, photoGrace, r != nil && slices.ContainsFunc(r.Removed, is)); err != nil {
			return err
		}
	}
	return t.exec(ctx, "DELETE FROM photo WHERE room = ?", room)
}

// releaseErasedPhotos lets this transaction delete the photos that a room's entries have erased.
func (t *tx) releaseErasedPhotos(ctx context.Context, entries []storedEntry) error {
	for i := range entries {
		f, ok := entries[i].entry.Fact.(*core.RoomPhotosErased)
		if !ok || entries[i].outcome != core.Applied {
			continue
		}
		for _, id := range f.Photos {
			if err := t.releasePhoto(ctx, id, 0, true); err != nil {
				return err
			}
		}
	}
	return nil
}

type unusedPhoto struct {
	id                  core.BlobID
	certain, shown, own bool
}

// deleteUnusedPhotos deletes the released photos that are due. It reads only those, except after a rebuild.
func (t *tx) deleteUnusedPhotos(ctx context.Context) error {
	if t.meta.rules != rules { // the table photo is not filled yet
		return nil
	}
	now := t.now.Unix()
	if t.metaBefore.rules != rules { // an older version kept every photo
		if err := t.exec(ctx, `INSERT OR IGNORE INTO unused_photo (blob, until, certain)
			SELECT id, ?, 0 FROM blob WHERE id NOT IN (SELECT blob FROM photo)`, now); err != nil {
			return err
		}
	}
	// The second range is for a clock that was far ahead.
	due, err := collect(ctx, t, `SELECT u.blob, u.certain, EXISTS (SELECT 1 FROM photo WHERE blob = u.blob),
		EXISTS (SELECT 1 FROM own_photo WHERE blob = u.blob) FROM unused_photo u WHERE u.until <= ? OR u.until > ?`,
		[]any{now, t.now.Add(2 * photoDoubt).Unix()}, func(p *unusedPhoto) []any { return []any{&p.id, &p.certain, &p.shown, &p.own} })
	for _, p := range due {
		if err := t.deleteUnusedPhoto(ctx, p); err != nil {
			return err
		}
	}
	return err
}

func (t *tx) deleteUnusedPhoto(ctx context.Context, p unusedPhoto) error {
	const forget = `DELETE FROM unused_photo WHERE blob = ?`
	if p.shown {
		return t.exec(ctx, forget, p.id)
	}
	if !p.certain {
		doubt, err := one(ctx, t, `SELECT 1 FROM entry WHERE outcome <> {outcome: applied}
				AND why NOT IN ('full', 'born_already', 'over') AND instr(body, ?1)
			UNION ALL SELECT 1 FROM tail WHERE instr(body, ?1) UNION ALL SELECT 1 FROM taken WHERE instr(body, ?1) LIMIT 1`, []any{p.id}, nil)
		if err != nil {
			return err
		}
		if _, member := t.sys.ActorOf(t.meta.self); doubt { // a removed computer keeps its own work until it is back
			return t.releasePhoto(ctx, p.id, photoDoubt, member || !p.own)
		}
	}
	for _, statement := range []string{
		`DELETE FROM blob WHERE id = ?`, `DELETE FROM own_photo WHERE blob = ?`, `DELETE FROM node_photo WHERE blob = ?`, forget,
	} {
		if err := t.exec(ctx, statement, p.id); err != nil {
			return err
		}
	}
	t.truncate = true
	return nil
}
