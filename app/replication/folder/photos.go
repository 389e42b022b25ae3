package folder

import (
	"cmp"
	"encoding/binary"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

const (
	maxPhotoBytes = 8 << 20
	// photoDelay is how long a photo is left to the computer that added it.
	photoDelay = 24 * time.Hour
)

func shortID(id core.BlobID) uint64 { return binary.BigEndian.Uint64(id[:]) }

// writePhotos keeps photos in a file of their own, so that they are not uploaded again with every change. It reports
// whether that file is needed.
func (p *pass) writePhotos() (needed bool, _ error) {
	photos, err := p.photosToSend()
	if err != nil || len(photos) == 0 {
		return false, err
	}
	l := label{Purpose: forPhotos}
	for _, id := range photos {
		l.Photos = append(l.Photos, shortID(id))
	}
	if last := p.current()[p.own(forPhotos)]; last != nil && last.Label.Epoch == p.here.epoch && !p.lacksPhotosOf(last) &&
		!slices.ContainsFunc(l.Photos, func(id uint64) bool { return !slices.Contains(last.Label.Photos, id) }) {
		return true, nil
	}
	return true, p.publish(Header{Version: p.here.Version, System: p.here.System, From: p.here.From}, l, contents{photos: photos})
}

// photosToSend serves the readers that wrote last first, so that someone on leave does not hold up the others.
func (p *pass) photosToSend() (chosen []core.BlobID, _ error) {
	asked, lacked := map[uint64]int64{}, map[uint64]time.Time{}
	for _, r := range p.readerFiles() {
		for _, id := range p.here.Shown {
			if !r.Header.shows(id) {
				asked[id] = max(asked[id], r.Seen.Unix())
				lacked[id] = cmp.Or(p.Lacked[id], p.at)
			}
		}
	}
	p.Lacked = lacked
	if len(lacked) == 0 {
		return nil, nil
	}
	added, err := p.store.OwnPhotos(p.ctx)
	if err != nil {
		return nil, err
	}
	all, err := p.store.PhotosNotAt(p.ctx, nil)
	slices.SortStableFunc(all, func(a, b sqlite.OwnPhoto) int { return cmp.Compare(asked[shortID(b.ID)], asked[shortID(a.ID)]) })
	size, current := 0, p.current()
	for _, photo := range all {
		since, wanted := lacked[shortID(photo.ID)]
		if !wanted || size+photo.Size > maxPhotoBytes-2*padTo {
			continue
		}
		ours := slices.ContainsFunc(added, func(own sqlite.OwnPhoto) bool { return own.ID == photo.ID })
		if ours || elapsed(since, p.at, photoDelay) && !p.isOffered(shortID(photo.ID), current) {
			chosen = append(chosen, photo.ID)
			size += photo.Size
		}
	}
	return chosen, err
}

// isOffered reports whether another computer's file has a photo for all the present members.
func (p *pass) isOffered(photo uint64, current map[slot]*file) bool {
	for at, f := range current {
		if at.purpose == forPhotos && !f.Mine && f.Label.Epoch == p.here.epoch && slices.Contains(f.Label.Photos, photo) {
			return true
		}
	}
	return false
}
