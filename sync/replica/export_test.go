package replica

import (
	"time"

	"settle.example/settle/sync/oplog"
)

// Frames for tests that pretend to be a peer.
var (
	HelloFrame = func(system oplog.Hash, d Digest) []byte {
		return hello{version: version, system: system, digest: d}.frame()
	}
	TimedHello = func(system oplog.Hash, at time.Time) []byte {
		return hello{version: version, system: system, at: at}.frame()
	}
	// HelloOf greets with another version. The first had no time.
	HelloOf = func(version byte, system oplog.Hash) []byte {
		frame := hello{version: version, system: system}.frame()
		if version == 1 {
			return endFrame(frame[:len(frame)-8])
		}
		return frame
	}
	TimedRefusal = func(at time.Time) []byte { return endFrame(appendTime(refusedFrame(NotAMember), at)) }
	WhoFrame     = whoFrame
	ProofFrame   = proofFrame
	RefusedFrame = refusedFrame
	MoreFrame    = moreFrame
	CheckFrame   = checkFrame
	TraceFrame   = traceFrame
	StrandFrame  = strandFrame
	ForkFrame    = forkFrame
	CutsFrame    = cutsFrame
	PartsFrame   = partsFrame
	WantBlob     = wantBlobFrame
	WantParts    = wantPartsFrame
)

// HeadsFrame lists logs as a peer does; whole makes it a whole list.
func HeadsFrame(whole bool, held ...Held) []byte {
	h := heads{}
	if whole {
		h.flags = listFlag | firstFlag | lastFlag
	}
	for _, one := range held {
		h.records = append(h.records, headRecord{one.Device, one.Seq, short(one.Hash)})
	}
	return h.frame()
}

// WantFrame asks for ranges.
func WantFrame(window int, ranges ...oplog.Range) []byte {
	return want{window: window, ranges: ranges}.frame()
}

// Ranges is what a want asks for.
func Ranges(frame []byte) ([]oplog.Range, error) {
	_, b, err := splitFrame(frame)
	if err != nil {
		return nil, err
	}
	w, err := parseWant(b)
	return w.ranges, err
}

// RunsFrames packs runs as the answer to a want, the last with the end.
func RunsFrames(asked, end bool, all ...*oplog.Run) (frames [][]byte) {
	full, err := pack(all, asked, end)
	if err != nil {
		return nil
	}
	for _, p := range full {
		frames = append(frames, p.frame)
	}
	return frames
}

// SliceFrame is a piece of a photo.
func SliceFrame(id BlobID, total, offset int, b []byte) []byte {
	return chunk{id: id, total: total, offset: offset, bytes: b}.frame()
}

// Kind returns the name of a frame's kind.
func Kind(frame []byte) string {
	if k, _, err := splitFrame(frame); err == nil && int(k) < len(kindNames) {
		return kindNames[k]
	}
	return ""
}

// Decode takes any frame apart as the engine does.
func Decode(frame []byte) error {
	k, b, err := splitFrame(frame)
	if err != nil {
		return err
	}
	switch k {
	case kindHello:
		_, err = parseHello(b)
	case kindWho:
		if len(b) > 0 {
			err = malformed("a question with bytes after it")
		}
	case kindProof:
		_, err = parseProof(b)
	case kindRefused:
		_, _, err = parseRefused(b)
	case kindCuts:
		_, err = parseCuts(b)
	case kindHeads:
		_, err = parseHeads(b)
	case kindCheck:
		_, _, err = parseCheck(b)
	case kindWant:
		_, err = parseWant(b)
	case kindMore:
		_, err = parseMore(b)
	case kindRuns:
		_, err = parseRuns(b)
	case kindTrace:
		_, err = parseTrace(b)
	case kindStrand:
		_, _, err = parseStrand(b)
	case kindFork:
		_, _, err = parseFork(b)
	case kindWantParts:
		_, err = parseWantParts(b)
	case kindParts:
		_, err = parseParts(b)
	case kindWantBlob:
		_, _, err = parseWantBlob(b)
	case kindBlob:
		_, err = parseChunk(b)
	default:
		err = malformed("a frame of no kind")
	}
	return err
}

// Bombs are frames that decompress to more than they may.
func Bombs(plain []byte) [][]byte {
	b := append(newFrame(kindRuns, len(plain)), askedFlag)
	honest := endFrame(appendCompressed(b, len(b)-1, plain))
	low := append([]byte(nil), honest...)
	low[headerSize+1], low[headerSize+2], low[headerSize+3], low[headerSize+4] = 0, 0, 1, 0
	return [][]byte{honest, low}
}

// Room is an engine's memory use: received and requested entries, queued frames, and peers' heads.
func (e *Engine) Room() (entries, frames, marks int) {
	entries = e.granted + e.pendCost + e.storeCost
	for _, l := range e.links {
		for _, f := range l.control {
			frames += len(f)
		}
		for _, f := range l.pushes {
			frames += len(f)
		}
		for _, p := range l.serving.ready {
			frames += len(p.frame)
		}
		marks += len(l.view.differ) + len(l.asked.todo) + len(l.outbox.updates) + len(l.searches)
	}
	return entries, frames, marks
}

// Links returns how many links are open.
func (e *Engine) Links() int { return len(e.links) }

// MaxCost bounds what a frame of runs counts.
const MaxCost = maxCost

// Visits counts how often steps have visited a link.
func (e *Engine) Visits() int { return int(e.agenda.visits) }

// Overlooked visits every link that is not waiting for Written, and returns what that does. It is nothing if the last
// step marked all links that it should have. late is what the engine as a whole would have done in its next step.
func (e *Engine) Overlooked() (late, overlooked []Effect) {
	for again := true; again; again = len(e.out) > 0 {
		late, e.out = append(late, e.out...), nil
		e.advance()
	}
	for _, l := range e.links {
		if !l.busy {
			e.mark(l)
		}
	}
	due := e.due
	e.advance()
	for _, f := range e.out {
		if wake, ok := f.(Wake); ok && !due.IsZero() && wake.At.After(due) { // waking too early does no harm
			late = append(late, f)
		} else {
			overlooked = append(overlooked, f)
		}
	}
	e.out = nil
	return late, overlooked
}

// RoomyLinks counts the links whose maps have grown.
func (e *Engine) RoomyLinks() (n int) {
	for _, l := range e.links {
		if l.roomy {
			n++
		}
	}
	return n
}
