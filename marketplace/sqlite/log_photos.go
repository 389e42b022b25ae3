package sqlite

import (
	"context"
	"crypto/sha256"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// maxBlob bounds a photo as it is stored: 1,600 pixels of JPEG need a few hundred kilobytes.
const maxBlob = 2 << 20

var errPhotoSize = core.Errorf(core.Invalid, "The photo must be 2 MB or smaller. Choose a smaller photo.")

// PutPhoto stores a photo that is already re-encoded and stripped of metadata, and returns the id for AddPhoto. It is
// idempotent. A photo that is not added to a listing within an hour is deleted. It fails with Invalid if the photo is
// empty or too large.
func (s *Store) PutPhoto(ctx context.Context, jpeg []byte) (core.BlobID, error) {
	if len(jpeg) == 0 || len(jpeg) > maxBlob {
		return core.BlobID{}, errPhotoSize
	}
	id := core.BlobID(sha256.Sum256(jpeg))
	err := s.write(ctx, func(t *tx) error {
		if err := t.exec(ctx, `INSERT OR IGNORE INTO own_photo (blob) VALUES (?)`, id); err != nil {
			return err
		}
		if err := t.exec(ctx, `INSERT INTO blob (id, bytes) VALUES (?, ?) ON CONFLICT (id) DO NOTHING`, id, jpeg); err != nil {
			return err
		}
		return t.releasePhoto(ctx, id, photoGrace, false)
	})
	return id, err
}

// Blob returns a photo's bytes for another replica, or false if they are not stored or no room shows them.
func (s *Store) Blob(ctx context.Context, id core.BlobID) (jpeg []byte, ok bool, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		ok, err = one(ctx, q, `SELECT bytes FROM blob WHERE id = ?1 AND EXISTS (SELECT 1 FROM photo WHERE blob = ?1)`, []any{id}, &jpeg)
		return err
	})
	return jpeg, ok, err
}

// PutBlob stores a photo from another replica. It fails with Invalid if the photo is empty or too large, and with
// Refused if no room shows it, so that a peer cannot fill the disk.
func (s *Store) PutBlob(ctx context.Context, jpeg []byte) error {
	if len(jpeg) == 0 || len(jpeg) > maxBlob {
		return errPhotoSize
	}
	id := core.BlobID(sha256.Sum256(jpeg))
	return s.write(ctx, func(t *tx) error {
		shown, err := one(ctx, t, `SELECT room FROM photo WHERE blob = ?`, []any{id}, nil)
		if err != nil {
			return err
		}
		if !shown {
			return core.Errorf(core.Refused, "Another computer sent a photo that is not part of any listing, "+
				"so Settle did not save it.")
		}
		if err := t.exec(ctx, `INSERT INTO blob (id, bytes) VALUES (?, ?) ON CONFLICT (id) DO NOTHING`, id, jpeg); err != nil {
			return err
		}
		return t.notifyPhoto(ctx, id)
	})
}

// notifyPhoto notifies subscribers of the rooms that show a newly stored photo.
func (t *tx) notifyPhoto(ctx context.Context, id core.BlobID) error {
	return t.each(ctx, `SELECT room.id FROM photo JOIN room ON room.room = photo.room WHERE photo.blob = ?`, []any{id}, func(scan scanner) error {
		var subject core.ID
		if err := scan(&subject); err != nil {
			return err
		}
		a, err := t.aggregate(ctx, subject)
		if err != nil || a == nil {
			return err
		}
		return t.notify(ctx, a)
	})
}

// MissingBlobs returns up to limit photos that rooms show but that are not stored. The choice is random, so that photos
// which no peer has do not block the rest.
func (s *Store) MissingBlobs(ctx context.Context, limit int) ([]core.BlobID, error) {
	return get(ctx, s.readers.look, func(q querier) ([]core.BlobID, error) {
		return collectColumn[core.BlobID](ctx, q,
			`SELECT DISTINCT blob FROM photo WHERE NOT EXISTS (SELECT 1 FROM blob WHERE id = photo.blob) ORDER BY random() LIMIT ?`, []any{limit})
	})
}

// OwnPhoto is a photo that was added here.
type OwnPhoto struct {
	ID     core.BlobID
	Size   int
	Seq    uint64         // of the entry in this device's log that added it; 0 under an earlier key
	Holder oplog.DeviceID // the last peer that confirmed having it; zero for none
}

// OwnPhotos returns the photos that were added here and that a room shows, ordered by id.
func (s *Store) OwnPhotos(ctx context.Context) (all []OwnPhoto, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		return q.each(ctx, `SELECT o.blob, length(blob.bytes), coalesce(o.holder, zeroblob(32)),
			(SELECT coalesce(max(entry.id), 0) FROM photo CROSS JOIN entry ON entry.aggregate = photo.room WHERE photo.blob = o.blob
				AND entry.id >> 40 = (SELECT device.id FROM device JOIN meta ON meta.self = device.key) AND instr(entry.body, o.blob))
			FROM own_photo o CROSS JOIN blob ON blob.id = o.blob
			WHERE EXISTS (SELECT 1 FROM photo WHERE photo.blob = o.blob) ORDER BY o.blob`, nil, func(scan scanner) error {
			var p OwnPhoto
			var row int64
			err := scan(&p.ID, &p.Size, &p.Holder, &row)
			p.Seq = seqOfRow(row)
			all = append(all, p)
			return err
		})
	})
	return all, err
}

// NoteHolders records which peers hold the photos that were added here.
func (s *Store) NoteHolders(ctx context.Context, photos []OwnPhoto) error {
	return s.noteHolders(ctx, `UPDATE own_photo SET holder = ? WHERE blob = ?`, photos)
}

// NoteNodeHolders records which always-on computers hold photos, wherever they were added.
func (s *Store) NoteNodeHolders(ctx context.Context, photos []OwnPhoto) error {
	return s.noteHolders(ctx, `INSERT OR REPLACE INTO node_photo (holder, blob) VALUES (?, ?)`, photos)
}

// PhotosNotAt returns the id and size of each stored photo that a room shows and none of the nodes has confirmed.
func (s *Store) PhotosNotAt(ctx context.Context, nodes []oplog.DeviceID) ([]OwnPhoto, error) {
	var keys []byte
	for _, node := range nodes {
		keys = append(keys, node[:]...)
	}
	return get(ctx, s.readers.look, func(q querier) ([]OwnPhoto, error) {
		return collect(ctx, q, `SELECT b.id, length(b.bytes) FROM blob b
			WHERE NOT EXISTS (SELECT 1 FROM node_photo n WHERE n.blob = b.id AND instr(?, n.holder))
			AND EXISTS (SELECT 1 FROM photo WHERE photo.blob = b.id) ORDER BY b.id`,
			[]any{keys}, func(p *OwnPhoto) []any { return []any{&p.ID, &p.Size} })
	})
}

func (s *Store) noteHolders(ctx context.Context, statement string, photos []OwnPhoto) error {
	if len(photos) == 0 {
		return nil
	}
	return s.writeLazy(ctx, func(t *tx) error {
		for _, p := range photos {
			if err := t.exec(ctx, statement, p.Holder, p.ID); err != nil {
				return err
			}
		}
		return nil
	})
}

// HeldBlobs returns up to limit ids of stored photos that rooms show, in order, starting after the given id.
func (s *Store) HeldBlobs(ctx context.Context, after core.BlobID, limit int) ([]core.BlobID, error) {
	return get(ctx, s.readers.look, func(q querier) ([]core.BlobID, error) {
		return collectColumn[core.BlobID](ctx, q,
			`SELECT id FROM blob WHERE id > ? AND id IN (SELECT blob FROM photo) ORDER BY id LIMIT ?`, []any{after, limit})
	})
}
