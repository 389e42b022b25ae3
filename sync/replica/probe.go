package replica

import (
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// Photo is a photo with its size in bytes.
type Photo struct {
	ID   BlobID
	Size int
	To   oplog.DeviceID // the only peer that is to hold it; zero for any
}

func (l *link) shouldHold(p Photo) bool { return p.To == oplog.DeviceID{} || p.To == l.peer }

// Unshared lists the local photos that a peer has yet to confirm. It replaces the previous list. [PhotoHeld] reports
// each one that a peer confirms.
type Unshared struct{ Photos []Photo }

func (Unshared) event() {}

// probing asks a peer for the last byte of each unshared photo, round after round. The peer only answers with it if it
// has stored the photo.
type probing struct {
	todo  []Photo // the rest of this round
	asked *Photo
	pause time.Duration // between rounds, with exponential backoff
	next  time.Time
}

func (e *Engine) onUnshared(ev Unshared) {
	e.unshared = slices.DeleteFunc(ev.Photos, func(p Photo) bool { return p.Size < 1 || p.Size > MaxBlob })
	for _, l := range e.links {
		e.probeSoon(l)
	}
}

func (e *Engine) probeSoon(l *link) {
	l.probing.pause, l.probing.next = 0, e.now.Add(ackDelay)
	e.mark(l)
}

// probe asks for the next photo, once the peer has the entries that name it.
func (e *Engine) probe(l *link) {
	p := &l.probing
	if !slices.ContainsFunc(e.unshared, l.shouldHold) || !l.member() || l.blobAsked != nil || l.view.confirmed < e.logs.held[e.c.Self].Seq {
		return
	}
	if len(p.todo) == 0 {
		if e.now.Before(p.next) {
			return
		}
		p.todo = slices.DeleteFunc(slices.Clone(e.unshared), func(p Photo) bool { return !l.shouldHold(p) })
	}
	p.asked, p.todo = &p.todo[0], p.todo[1:]
	l.blobAsked = &p.asked.ID
	e.send(l, wantBlobFrame(p.asked.ID, p.asked.Size-1))
}

// probed takes the peer's answer.
func (e *Engine) probed(l *link, s chunk) {
	p := &l.probing
	if at := slices.Index(e.unshared, *p.asked); at >= 0 && s.total == p.asked.Size {
		e.unshared = slices.Delete(e.unshared, at, at+1)
		e.emit(Notice{Kind: PhotoHeld, Link: l.id, Peer: l.peer, Blob: s.id})
	}
	if p.asked = nil; len(p.todo) == 0 {
		p.pause = min(max(2*p.pause, ackDelay), recheck*e.c.Limits.Retry)
		p.next = e.now.Add(p.pause)
	}
}

// offered fetches a photo that a peer probed for and that is not here: its owner knows nobody who holds it.
func (e *Engine) offered(id BlobID) {
	if w := &e.blobs; len(w.queue) < maxQueue && !w.fetching(id) && !slices.Contains(w.queue, id) {
		w.queue = append(w.queue, id)
	}
}
