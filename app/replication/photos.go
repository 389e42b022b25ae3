package replication

import (
	"context"
	"encoding/binary"
	"slices"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// unshared is the photos that were added here and that nobody holds whose word counts.
func unshared(ctx context.Context, store *sqlite.Store, counts func(oplog.DeviceID) bool) ([]sqlite.OwnPhoto, error) {
	own, err := store.OwnPhotos(ctx)
	return slices.DeleteFunc(own, func(p sqlite.OwnPhoto) bool { return counts(p.Holder) }), err
}

// countPhotos takes the unshared photos, once it stands how far the log is shared.
func (s *Status) countPhotos(unshared []sqlite.OwnPhoto) {
	s.Photos, s.PhotosAlone = len(unshared), 0
	for _, p := range unshared {
		if p.Seq <= s.Shared {
			s.PhotosAlone++
		}
	}
}

// lookAtPhotos keeps who has confirmed photos, has the node ask after the rest, and returns those.
func (s *Service) lookAtPhotos(ctx context.Context, counts func(oplog.DeviceID) bool) ([]sqlite.OwnPhoto, error) {
	s.mu.Lock()
	held := s.held
	s.mu.Unlock()
	if s.store.NoteHolders(ctx, held) == nil { // else the next look tries again
		s.mu.Lock()
		s.held = s.held[len(held):]
		s.mu.Unlock()
	}
	waiting, err := unshared(ctx, s.store, counts)
	if err == nil && !slices.Equal(waiting, s.probed) {
		s.probed = waiting
		photos := make([]replica.Photo, len(waiting))
		for i, p := range waiting {
			photos[i] = replica.Photo{ID: replica.BlobID(p.ID), Size: p.Size}
		}
		s.node.Unshared(photos)
	}
	return waiting, err
}

// showPhotos notes which own photos the maker of a bundle holds.
func showPhotos(ctx context.Context, store *sqlite.Store, c *Contents) error {
	own, err := store.OwnPhotos(ctx)
	if err != nil {
		return err
	}
	var held []sqlite.OwnPhoto
	for _, p := range own {
		if _, shown := slices.BinarySearch(c.Shown, binary.BigEndian.Uint64(p.ID[:])); shown && p.Holder != c.From {
			held = append(held, sqlite.OwnPhoto{ID: p.ID, Holder: c.From})
		}
	}
	return store.NoteHolders(ctx, held)
}
