package folder

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"math/bits"
	"slices"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// PaddedEnvelope returns the size to which an envelope is padded. Most then have the same, so that nobody can follow one
// host's from file to file.
func PaddedEnvelope(size int) int {
	const least, step = 8 << 10, 1 << 20
	if size > step {
		return (size + step - 1) &^ (step - 1)
	}
	return max(least, 1<<bits.Len(uint(size-1)))
}

// Serves reports whether a file has an envelope for one of a scheme's partial computers. In a large scheme she must have
// sent a list here. The rest use the network, and would each add their whole copy.
func Serves(partialComputers int, hasSentList bool) bool {
	const smallScheme = 50
	return hasSentList || partialComputers <= smallScheme
}

// maxAnswered bounds the envelopes of one file, in bytes. The next file has the rest.
const maxAnswered = maxFile / 4

// photosUntil is the size beyond which a file's envelopes have no photos. Hosts who are away acknowledge none, so theirs would
// otherwise crowd other hosts' requests out of every file.
const photosUntil = maxAnswered / 4

// answer is an envelope without its label.
type answer struct {
	sqlite.Answer
	to    oplog.DeviceID
	plain []byte
}

// askerFiles returns the current file of each partial computer, on a full one.
func (p *pass) askerFiles() []*file {
	return slices.DeleteFunc(p.memberFiles(), func(f *file) bool { return !p.here.isPartial(f.Header.From) || !p.here.isFull(p.here.From) })
}

// asker is a partial computer that may need an envelope.
type asker struct {
	device oplog.DeviceID
	file   *file // nil if she has none in the folder
}

// askers returns those that wrote last first. A host who seldom opens Settle has no file, but must find her request waiting.
func (p *pass) askers() (all []asker) {
	if !p.here.isFull(p.here.From) {
		return nil
	}
	files, absent := p.askerFiles(), maps.Clone(p.here.members)
	maps.DeleteFunc(absent, func(id oplog.DeviceID, _ sqlite.Admission) bool { return !p.here.isPartial(id) })
	partial := len(absent)
	slices.SortStableFunc(files, func(a, b *file) int { return b.Seen.Compare(a.Seen) })
	for _, f := range files {
		all = append(all, asker{f.Header.From, f})
		delete(absent, f.Header.From)
	}
	for _, device := range slices.SortedFunc(maps.Keys(absent), func(a, b oplog.DeviceID) int { return bytes.Compare(a[:], b[:]) }) {
		if Serves(partial, p.here.listed[device]) {
			all = append(all, asker{device: device})
		}
	}
	return all
}

// isOnlySource reports whether this is the only full computer, and has read what the others wrote.
func (p *pass) isOnlySource() bool {
	return p.here.marks.IsOnlyFull && p.unread == 0 && slices.ContainsFunc(p.askerFiles(), p.holdsAllOf)
}

// question changes whenever an answer may have, so that an idle pass works none out. It is zero if nobody asks.
func (p *pass) question() oplog.Hash {
	askers := p.askers()
	if len(askers) == 0 {
		return oplog.Hash{}
	}
	text := fmt.Append(nil, p.here.progress, p.here.Shown)
	for _, a := range askers {
		if a.file != nil {
			text = append(text, a.file.Name...)
		}
	}
	return sha256.Sum256(text)
}

// answers includes a computer that lacks nothing, if it has a file. That tells her that she has the news, and after a
// rollback that she must not publish.
func (p *pass) answers() (all []answer, _ error) {
	size := 0
	p.Unanswered = false
	for _, to := range p.askers() {
		if to.file != nil && to.file.Header.Version < p.here.Version || size > maxAnswered {
			continue
		}
		a, plain, err := p.transfer.Answer(p.ctx, to.device, p.at.UTC().Truncate(time.Second), to.file != nil && size <= photosUntil)
		switch {
		case errors.Is(err, sqlite.ErrNoSource): // it is still catching up
			return nil, nil
		case errors.Is(err, ErrTooLarge):
			p.Unanswered = true
		case err != nil:
			return nil, err
		case to.file != nil || len(a.News) > 0:
			all, size = append(all, answer{a, to.device, plain}), size+len(plain)
		}
	}
	return all, nil
}

// hasNewsIn reports whether this computer's current file lacks something that cannot wait.
func (p *pass) hasNewsIn(answers []answer) bool {
	return slices.ContainsFunc(answers, func(a answer) bool {
		told, wasAnswered := p.Told[a.to]
		return !wasAnswered || slices.ContainsFunc(a.News, func(item uint64) bool {
			_, isTold := slices.BinarySearch(told, item)
			return !isTold
		})
	})
}

func newsIn(answers []answer) map[oplog.DeviceID][]uint64 {
	if len(answers) == 0 {
		return nil
	}
	told := map[oplog.DeviceID][]uint64{}
	for _, a := range answers {
		told[a.to] = slices.Sorted(slices.Values(a.News))
	}
	return told
}

// envelopes gives each answer a label of its own, because the file's would show everyone's logs.
func (p *pass) envelopes(answers []answer, of label) (map[oplog.DeviceID][]byte, error) {
	if len(answers) == 0 {
		return nil, nil
	}
	delivery, err := p.store.Delivery(p.ctx)
	if err != nil {
		return nil, err
	}
	isBehind := slices.ContainsFunc(delivery.Others, func(c computer.Computer) bool { return c.Ahead && !c.IsPartial })
	all := map[oplog.DeviceID][]byte{}
	for _, a := range answers {
		l := label{
			Purpose: forChanges, Part: asEnvelope, Serial: of.Serial, ReplyTo: of.ReplyTo,
			Behind: isBehind, Carries: a.Ranges, Wants: a.Excerpt.Wants,
		}
		plain, err := sign(a.plain, l, p.here.key)
		if err != nil {
			return nil, err
		}
		all[a.to] = plain
	}
	return all, nil
}

// takeEnvelope needs no proof of its writer, because the store checks that against the entries in it. It passes over one
// that its writer has replaced, which could bring back what has been dropped since.
func (p *pass) takeEnvelope(f *file, plain []byte) error {
	if err := p.noteRemoval(f); err != nil || p.here.locked {
		return err
	}
	if p.current()[f.slot()] != f {
		f.Imported = true
		return nil
	}
	err := p.transfer.ImportEnvelope(p.ctx, plain, p.here.isFull(f.Header.From))
	f.Unusable = errors.Is(err, sqlite.ErrOutOfStep) || errors.Is(err, sqlite.ErrUntrusted)
	if f.Imported = err == nil; f.Unusable {
		return nil
	}
	return err
}
