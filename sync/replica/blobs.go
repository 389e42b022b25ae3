package replica

import (
	"crypto/sha256"
	"slices"
	"time"
)

// blobFetcher fetches the photos that a screen needs. On an always-on machine it fetches all missing photos.
type blobFetcher struct {
	queue   []BlobID // to be fetched
	waiting []*fetch // postponed: no peer had them, or the link was lost
	retry   time.Time
	fetches []*fetch

	due     bool // ask the log what is missing
	after   time.Time
	reading bool

	suppliers suppliers
}

// fetch is the download of one photo. It tries links in turn.
type fetch struct {
	id       BlobID
	bytes    []byte
	total    int
	link     *link           // the link asked for the next chunk
	tried    map[LinkID]bool // links that lack it or are too slow
	senders  map[LinkID]bool
	since    time.Time
	onScreen bool // a screen asked for it
}

const (
	maxFetches = 4   // concurrent downloads
	maxQueue   = 256 // photos that wait
	maxMissing = 64  // photos prefetched in one batch
)

// wanted queues a photo that a screen asks for.
func (e *Engine) wanted(id BlobID) {
	w := &e.blobs
	if w.fetching(id) {
		return
	}
	if at := slices.IndexFunc(w.waiting, func(f *fetch) bool { return f.id == id }); at >= 0 {
		w.wait(w.waiting[at])
	} else {
		w.wait(&fetch{id: id, onScreen: true})
	}
	w.resume()
}

func (w *blobFetcher) fetching(id BlobID) bool {
	return slices.ContainsFunc(w.fetches, func(f *fetch) bool { return f.id == id })
}

// wait postpones a fetch. Only a few postponed fetches keep their chunks. A full queue drops its oldest fetch, since
// the screen has moved on.
func (w *blobFetcher) wait(f *fetch) {
	w.waiting = slices.DeleteFunc(w.waiting, func(other *fetch) bool { return other == f })
	begun := 0
	for _, other := range w.waiting {
		if other.total > 0 {
			begun++
		}
	}
	if begun >= maxFetches {
		f.bytes, f.total, f.senders = nil, 0, nil
	}
	if w.waiting = append(w.waiting, f); len(w.waiting) > maxQueue {
		w.waiting = w.waiting[1:]
	}
}

// resume restarts postponed fetches, newest first.
func (w *blobFetcher) resume() {
	for len(w.waiting) > 0 && len(w.fetches) < maxFetches {
		last := len(w.waiting) - 1
		f := w.waiting[last]
		w.waiting = w.waiting[:last]
		if !w.fetching(f.id) {
			w.begin(f)
		}
	}
}

func (w *blobFetcher) begin(f *fetch) {
	f.tried = map[LinkID]bool{}
	if f.senders == nil {
		f.senders = map[LinkID]bool{}
	}
	w.fetches = append(w.fetches, f)
}

// retryBlobs schedules missing photos again when a peer connects.
func (e *Engine) retryBlobs(*link) {
	e.blobs.retry = e.now
	if e.c.AlwaysOn {
		e.blobs.due, e.blobs.after = true, e.now
	}
}

// fetchBlobs advances all photo downloads.
func (e *Engine) fetchBlobs() {
	w := &e.blobs
	if len(w.waiting) > 0 && !w.retry.IsZero() && !e.now.Before(w.retry) {
		w.retry = e.now.Add(e.c.Limits.Retry)
		if !e.c.AlwaysOn { // there each reading of what is missing begins a round
			w.suppliers.nextRound(len(e.links))
		}
		w.resume()
	}
	for len(w.queue) > 0 && len(w.fetches) < maxFetches {
		if id := w.queue[0]; !w.fetching(id) {
			w.begin(&fetch{id: id})
		}
		w.queue = w.queue[1:]
	}
	for _, f := range slices.Clone(w.fetches) {
		if f.link == nil {
			e.fetchFrom(f)
		}
	}
	if !w.due || w.reading || len(w.queue) > 0 || len(w.fetches) > 0 || e.now.Before(w.after) || !slices.ContainsFunc(e.links, (*link).member) {
		return
	}
	w.reading = true
	w.suppliers.nextRound(len(e.links))
	task(e, func(id TaskID) Task { return ReadMissing{ID: id, Limit: maxMissing} }, func(done MissingRead) {
		w.reading = false
		w.due = done.Err != nil || len(done.Blobs) > 0
		w.after = e.now.Add(e.c.Limits.Retry)
		w.queue = done.Blobs[:min(len(done.Blobs), maxMissing)]
	})
}

// fetchFrom asks the next peer for the next chunk.
func (e *Engine) fetchFrom(f *fetch) {
	untried := false
	for _, l := range e.blobs.suppliers.among(e.links) {
		if !l.member() || f.tried[l.id] {
			continue
		}
		untried = true
		if l.blobAsked == nil {
			f.link, f.since = l, e.now
			l.blobAsked = &f.id
			e.send(l, wantBlobFrame(f.id, len(f.bytes)))
			return
		}
	}
	if !untried {
		e.blobs.drop(f)
		if f.onScreen || f.total > 0 {
			e.blobs.wait(f)
			if e.blobs.retry.IsZero() || !e.now.Before(e.blobs.retry) {
				e.blobs.retry = e.now.Add(e.c.Limits.Retry)
			}
		}
	}
}

func (w *blobFetcher) drop(f *fetch) {
	w.fetches = slices.DeleteFunc(w.fetches, func(other *fetch) bool { return other == f })
}

// onBlob receives a chunk.
func (e *Engine) onBlob(l *link, b []byte) Reason {
	s, err := parseChunk(b)
	if err != nil {
		return Malformed
	}
	if l.blobAsked == nil || *l.blobAsked != s.id {
		return OutOfPlace
	}
	l.blobAsked = nil
	if l.probing.asked != nil {
		e.probed(l, s)
		return NoReason
	}
	at := slices.IndexFunc(e.blobs.fetches, func(f *fetch) bool { return f.id == s.id && f.link == l })
	if at < 0 {
		return NoReason // too late: another link was asked
	}
	f := e.blobs.fetches[at]
	f.link = nil
	if s.total == 0 {
		f.tried[l.id] = true
		return NoReason
	}
	if s.offset != len(f.bytes) || f.total != 0 && s.total != f.total {
		return Faulty
	}
	f.total = s.total
	f.senders[l.id] = true
	e.blobs.suppliers.note(l)
	if f.bytes = append(f.bytes, s.bytes...); len(f.bytes) < f.total {
		return NoReason
	}
	if sha256.Sum256(f.bytes) != f.id {
		alone := len(f.senders) == 1
		f.bytes, f.total = nil, 0
		f.tried[l.id] = true
		clear(f.senders)
		if alone {
			return Faulty
		}
		return NoReason
	}
	e.blobs.drop(f)
	if !e.c.AlwaysOn { // so that it is not offered back
		e.emit(Notice{Kind: PhotoHeld, Link: l.id, Peer: l.peer, Blob: f.id})
	}
	task(e, func(id TaskID) Task { return StoreBlob{ID: id, Blob: f.bytes} }, func(done BlobStored) {
		if done.Err != nil {
			e.emit(Notice{Kind: DiskFailed, Err: done.Err})
		}
	})
	return NoReason
}

// dropBlob frees a closed link's download for other links.
func (e *Engine) dropBlob(l *link) {
	for _, f := range e.blobs.fetches {
		if f.link == l {
			f.link = nil
		}
	}
}

// checkBlobStalls reassigns stalled downloads and expires the cached photo.
func (e *Engine) checkBlobStalls() {
	for _, f := range e.blobs.fetches {
		if f.link != nil && e.now.Sub(f.since) >= e.c.Limits.Stall {
			f.tried[f.link.id] = true
			f.link = nil
		}
	}
	if e.now.Sub(e.cached.at) >= e.c.Limits.Stall {
		e.cached = cachedBlob{}
	}
}
