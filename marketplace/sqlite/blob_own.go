package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/oplog"
)

// OwnPhoto is a photo that was added here.
type OwnPhoto struct {
	ID     marketplace.BlobID
	Size   int
	Seq    uint64         // of the entry in this device's log that added it; 0 under an earlier key
	Holder oplog.DeviceID // who last confirmed that they hold it; zero for nobody
}

// OwnPhotos is the photos that were added here and that a room shows, by their ids.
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

// NoteHolders keeps who holds own photos.
func (s *Store) NoteHolders(ctx context.Context, photos []OwnPhoto) error {
	if len(photos) == 0 {
		return nil
	}
	return s.writeSoon(ctx, func(t *tx) error {
		for _, p := range photos {
			if err := t.exec(ctx, `UPDATE own_photo SET holder = ? WHERE blob = ?`, p.Holder, p.ID); err != nil {
				return err
			}
		}
		return nil
	})
}
