package replica

import (
	"errors"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// partFetcher fetches missing private parts in batches. It tries its suppliers in turn until a batch is complete or all
// were asked.
type partFetcher struct {
	due     bool
	after   time.Time // not before
	reading bool
	batch   []Place         // still owed
	tried   map[LinkID]bool // links that were asked for the batch
	found   bool            // some of the batch has come
	link    *link           // the link being asked
	asked   []Place         // what has not been answered yet
	since   time.Time
	storing bool
	inVain  bool // nobody had the last batch, and no peer or entry has come since

	suppliers suppliers
}

// partsBytes is the read size for a frame of parts. It leaves room for one more part of the largest size.
const partsBytes = 48 << 10

// exchangesParts reports whether missing parts may still travel over a link. A node has too many links to hold them all
// up for that, and stays connected anyway.
func (e *Engine) exchangesParts(l *link) bool {
	w := &e.parts
	return len(l.answers.parts) > 0 || w.due && !w.inVain && (!e.c.AlwaysOn || w.link == l)
}

// fetchParts requests the current batch or reads the next.
func (e *Engine) fetchParts() {
	w := &e.parts
	if w.reading || w.storing || w.link != nil || !w.due || e.now.Before(w.after) {
		return
	}
	links := w.suppliers.among(e.links)
	if len(w.batch) > 0 {
		for _, l := range links {
			if l.member() && l.view.whole && !w.tried[l.id] && len(l.asked.spans) == 0 {
				w.tried[l.id] = true
				w.link, w.asked, w.since = l, slices.Clone(w.batch), e.now
				e.send(l, wantPartsFrame(w.asked))
				return
			}
		}
	}
	if !slices.ContainsFunc(links, (*link).level) {
		return
	}
	if len(w.batch) > 0 && !w.found { // nobody has these now
		w.batch, w.after, w.inVain = nil, e.now.Add(e.c.Limits.Retry), true
		w.suppliers.nextRound(len(e.links))
		return
	}
	w.reading = true
	task(e, func(id TaskID) Task { return ReadOwed{ID: id, Limit: maxPositions} }, func(done OwedRead) {
		w.reading, w.found = false, false
		w.batch, w.tried = done.Places, map[LinkID]bool{}
		switch {
		case done.Err != nil:
			w.after = e.now.Add(e.c.Limits.Retry)
		case len(done.Places) == 0:
			w.due = false
		}
	})
}

// onParts receives parts in the order requested.
func (e *Engine) onParts(l *link, b []byte) Reason {
	answers, err := parseParts(b)
	if err != nil {
		return Malformed
	}
	w := &e.parts
	if w.link != l || len(answers) == 0 || len(answers) > len(w.asked) {
		return OutOfPlace
	}
	var got []Part
	for i, part := range answers {
		if part != nil {
			got = append(got, Part{Place: w.asked[i], Bytes: part})
		}
	}
	w.asked = w.asked[len(answers):]
	w.since = e.now
	if len(w.asked) == 0 {
		w.link = nil
	}
	if len(got) == 0 {
		return NoReason
	}
	w.found, w.inVain = true, false
	w.suppliers.note(l)
	w.batch = slices.DeleteFunc(w.batch, func(at Place) bool {
		return slices.ContainsFunc(got, func(p Part) bool { return p.Place == at })
	})
	w.storing = true
	task(e, func(id TaskID) Task { return StoreParts{ID: id, Parts: got} }, func(done PartsStored) {
		w.storing = false
		switch {
		case done.Err == nil:
		case isFault(done.Err):
			e.close(l, Faulty)
		default:
			w.after = e.now.Add(e.c.Limits.Retry)
			e.emit(Notice{Kind: DiskFailed, Err: done.Err})
		}
	})
	return NoReason
}

// dropParts frees a closed link's request for other links.
func (e *Engine) dropParts(l *link) {
	if e.parts.link == l {
		e.parts.link, e.parts.asked = nil, nil
	}
}

func (e *Engine) onWantParts(l *link, b []byte) Reason {
	positions, err := parseWantParts(b)
	if err != nil {
		return Malformed
	}
	if len(l.answers.parts) > 0 {
		return OutOfPlace
	}
	l.answers.parts = positions
	return NoReason
}

// isFault reports whether an error of the log is about the data and not the disk.
func isFault(err error) bool {
	return slices.ContainsFunc([]error{
		oplog.ErrPrivate, oplog.ErrDamaged, oplog.ErrTooLarge, oplog.ErrBroken, oplog.ErrSignature,
		oplog.ErrWrongSystem, oplog.ErrFork, oplog.ErrGap, oplog.ErrDuplicate, oplog.ErrClockBackwards,
	}, func(fault error) bool { return errors.Is(err, fault) })
}
