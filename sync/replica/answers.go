package replica

import (
	"crypto/sha256"
	"time"

	"settle.example/settle/sync/oplog"
)

// answers holds a peer's pending requests for anything but entries, one of each kind, and the fork proofs to send it.
// Each is read only after the previous frame is sent, so a peer that does not read costs one frame.
type answers struct {
	reading bool
	trace   *Place
	proofs  []oplog.DeviceID
	parts   []Place
	blob    *chunk
}

// answer begins the next answer.
func (e *Engine) answer(l *link) {
	a := &l.answers
	if a.reading || len(l.control) > 0 || !l.member() {
		return
	}
	switch {
	case a.trace != nil:
		e.answerTrace(l)
	case len(a.proofs) > 0:
		e.answerProof(l)
	case len(a.parts) > 0:
		e.answerParts(l)
	case a.blob != nil:
		e.answerBlob(l)
	}
}

func (e *Engine) answerTrace(l *link) {
	a := &l.answers
	at := *a.trace
	a.reading = true
	e.strand(at, func(run *oplog.Run) {
		a.reading, a.trace = false, nil
		e.send(l, strandFrame(at, run))
	})
}

func (e *Engine) answerProof(l *link) {
	a := &l.answers
	d := a.proofs[0]
	a.proofs = a.proofs[1:]
	a.reading = true
	task(e, func(id TaskID) Task { return ReadProof{ID: id, Device: d} }, func(done ProofRead) {
		a.reading = false
		e.mark(l)
		if done.Err != nil || done.A == nil || done.B == nil {
			return
		}
		if e.sendProof(l, done.A, done.B) {
			l.view.cuts[d] = e.logs.cuts[d].At
			e.postponeCheck(l)
		}
	})
}

func (e *Engine) answerParts(l *link) {
	a := &l.answers
	positions := a.parts
	a.reading = true
	task(e, func(id TaskID) Task { return ReadParts{ID: id, Places: positions, MaxBytes: partsBytes} }, func(done PartsRead) {
		a.reading = false
		looked, parts := done.Looked, done.Parts
		if done.Err != nil || looked < 1 || looked > len(positions) {
			looked, parts = len(positions), nil
		}
		frame := make([][]byte, looked)
		for i, at := range positions[:looked] {
			if len(parts) > 0 && parts[0].Place == at {
				if size := len(parts[0].Bytes); size > 0 && size <= oplog.MaxEntry {
					frame[i] = parts[0].Bytes
				}
				parts = parts[1:]
			}
		}
		a.parts = positions[looked:]
		e.send(l, partsFrame(frame))
	})
}

// cachedBlob is the photo that was read last. Peers request it chunk by chunk.
type cachedBlob struct {
	id    BlobID
	bytes []byte
	at    time.Time
}

func (e *Engine) onWantBlob(l *link, b []byte) Reason {
	id, offset, err := parseWantBlob(b)
	if err != nil {
		return Malformed
	}
	if l.answers.blob != nil {
		return OutOfPlace
	}
	l.answers.blob = &chunk{id: id, offset: offset}
	return NoReason
}

func (e *Engine) answerBlob(l *link) {
	a := &l.answers
	id := a.blob.id
	if e.cached.id == id && e.cached.bytes != nil && a.blob.offset > 0 {
		e.sendChunk(l)
		return
	}
	a.reading = true
	task(e, func(task TaskID) Task { return ReadBlob{ID: task, Blob: id} }, func(done BlobRead) {
		a.reading = false
		if done.Err != nil || len(done.Blob) > MaxBlob || sha256.Sum256(done.Blob) != id {
			done.Blob = nil
		}
		if done.Blob == nil && a.blob.offset > 0 {
			e.offered(id)
			e.blobs.suppliers.note(l)
		}
		e.cached = cachedBlob{id: id, bytes: done.Blob, at: e.now}
		e.sendChunk(l)
	})
}

func (e *Engine) sendChunk(l *link) {
	s := *l.answers.blob
	l.answers.blob = nil
	all := e.cached.bytes
	if s.total = len(all); s.offset >= s.total {
		s.total, s.offset = 0, 0
	} else {
		s.bytes = all[s.offset:min(s.offset+maxChunk, s.total)]
		if len(s.bytes) > 1 && s.offset+len(s.bytes) == s.total {
			e.probeSoon(l) // the peer is about to store it
		}
	}
	e.send(l, s.frame())
}
