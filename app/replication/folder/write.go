package folder

import (
	"errors"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// errOvertaken means that the members changed while a file was being made.
var errOvertaken = errors.New("the members have changed")

// write saves the files that are due, and returns which of this computer's are still needed. That is nil after a failure.
func (p *pass) write(flush bool) (map[slot]bool, error) {
	if p.here.locked {
		return map[slot]bool{}, nil
	}
	needed := map[slot]bool{p.own(forChanges): true}
	err := p.writeChanges(flush)
	if err == nil && !p.here.isPartial(p.here.From) {
		err = p.writeNotices(needed)
	}
	if err == nil {
		needed[p.own(forPhotos)], err = p.writePhotos()
	}
	switch {
	case errors.Is(err, errOvertaken):
		return p.write(flush)
	case err != nil:
		return nil, err
	}
	return needed, nil
}

func (p *pass) own(kind purpose) slot { return slot{writer: p.here.From, purpose: kind} }

// compare looks up what the plan needs to know about a file. Most files name the same heads, so hashes keeps those that
// have been looked up.
func (p *pass) compare(f *file, hashes map[oplog.Place]oplog.Hash) (reader, error) {
	r := reader{file: f, differs: map[oplog.DeviceID]bool{}}
	for _, theirs := range f.Header.Held {
		at := oplog.Place{Device: theirs.Device, Seq: theirs.Seq}
		ours, known := hashes[at]
		if !known {
			var err error
			if ours, err = p.store.HashAt(p.ctx, at); err != nil {
				return r, err
			}
			hashes[at] = ours
		}
		if !ours.IsZero() && ours != theirs.Hash {
			r.differs[theirs.Device] = true
		}
	}
	for _, at := range f.Label.Wants {
		if _, here, err := p.store.Part(p.ctx, at); err != nil {
			return r, err
		} else if here {
			r.wants = append(r.wants, at)
		}
	}
	return r, nil
}

func (p *pass) writeChanges(flush bool) error {
	var readers []reader
	hashes := p.here.headHashes()
	for _, f := range p.readerFiles() {
		r, err := p.compare(f, hashes)
		if err != nil {
			return err
		}
		readers = append(readers, r)
	}
	next := planFor(&p.here, readers)
	p.withheld = next.withheld
	due, err := p.isDue(next, len(readers)+len(p.askerFiles()))
	question := p.question()
	if due = due || flush; err != nil || !due && p.Answered == question {
		return err
	}
	answers, err := p.answers()
	if err != nil {
		return err
	}
	if !due && !p.hasNewsIn(answers) {
		p.Answered = question
		return nil
	}
	for i, r := range next.ranges { // a computer that lacked only a letter would otherwise need a file of its own
		before, err := p.store.BeforeLetters(p.ctx, oplog.Place{Device: r.Device, Seq: r.From - 1})
		if err != nil {
			return err
		}
		next.ranges[i].From = before + 1
	}
	h := p.here.Header
	if next.withheld {
		h.Held = slices.DeleteFunc(slices.Clone(h.Held), func(log oplog.Held) bool { return log.Device == h.From })
	}
	wants, err := p.store.Owed(p.ctx, maxWants)
	if err != nil {
		return err
	}
	l := label{Purpose: forChanges, Carries: next.ranges, Needs: next.needs, Wants: wants}
	if p.here.isPartial(p.here.From) {
		l.Part, l.Wants = asList, nil
	}
	if err = p.publish(h, l, contents{answers: answers}); err == nil {
		p.NewsAt, p.Told, p.Answered = time.Time{}, newsIn(answers), question
	}
	return err
}

func (p *pass) isDue(next plan, readers int) (bool, error) {
	last := p.current()[p.own(forChanges)]
	if last == nil || p.Unwritten || elapsed(last.Seen, p.at, routineEvery) {
		return true, nil
	}
	if p.NewsAt.IsZero() && !p.here.isPartial(p.here.From) && owesReceipt(&p.here, last) {
		p.NewsAt = p.at
	}
	if !p.NewsAt.IsZero() && elapsed(p.NewsAt, p.at, receiptDelay(readers)) {
		return true, nil
	}
	own, err := p.compare(last, p.here.headHashes())
	return next.outdates(&p.here, own), err
}

// writeNotices answers each computer that a connection would refuse. A notice has no heads or entries, so it is
// in its reader's format: a removed computer must lock, whatever its version.
func (p *pass) writeNotices(needed map[slot]bool) error {
	current := p.current()
	for at, f := range current {
		notice := slot{writer: p.here.From, reader: at.writer}
		switch {
		case at.purpose != forChanges || f.Mine:
			continue
		case p.here.isRemoved(at.writer):
			notice.purpose = forRemoved
		case f.Used && !p.here.isMember(at.writer):
			notice.purpose = forUsed
		default:
			continue
		}
		to := []identity.Recipient{identity.Recipient(f.Label.ReplyTo), p.here.key.Recipient()}
		needed[notice] = true
		if current[notice] != nil {
			continue
		}
		if _, unusable := identity.EncryptBytes(nil, to...); unusable != nil {
			continue
		}
		h := Header{Version: f.Header.Version, System: p.here.System, From: p.here.From}
		if err := p.publish(h, label{Purpose: notice.purpose, For: notice.reader}, contents{to: to}); err != nil {
			return err
		}
	}
	return nil
}

// contents is what a file has besides entries.
type contents struct {
	photos  []core.BlobID
	answers []answer
	to      []identity.Recipient // nil is every member that may read it
}

// publish puts a new file in the folder.
func (p *pass) publish(h Header, l label, c contents) (err error) {
	h.Made = p.at.UTC().Truncate(time.Second)
	p.Serial++
	l.Serial, l.ReplyTo = p.Serial, oplog.Hash(p.here.key.Recipient())
	epoch, to := p.here.epoch, sqlite.Recipients{Full: c.to}
	if c.to == nil {
		l.Epoch = epoch
		if to, err = p.transfer.Recipients(p.ctx); err != nil {
			return err
		}
	}
	if l.Purpose != forChanges {
		to.Partial = nil
	}
	plain, err := p.pack(h, l, c.photos)
	if err != nil {
		return err
	}
	envelopes, err := p.envelopes(c.answers, l)
	if err != nil {
		return err
	}
	// The store may have given entries that were saved after the plan, and perhaps after a removal.
	if err := p.refresh(); err != nil {
		return err
	}
	if p.here.epoch != epoch || p.here.From != h.From {
		return errOvertaken
	}
	content, err := p.transfer.Seal(plain, to, envelopes)
	if err != nil {
		return err
	}
	if len(content) > maxFile {
		return errTooMuch
	}
	f := &file{Name: newName(h.System), Seen: p.at, Verdict: signed, Header: h, Label: l, Mine: true, Imported: true}
	path := filepath.Join(p.Dir, f.Name)
	f.Stamp, err = within(p.ctx, &p.watchdog, "write "+p.Dir, int64(len(content)), func() (stamp, error) {
		return p.disk.create(path, content)
	})
	if l.Purpose == forChanges {
		p.Unwritten = err != nil
	}
	if err != nil {
		f.Verdict = unopened // part of it may be there, and is ours to delete
	}
	p.Files[f.Name] = f
	return cannotWrite(p.Dir, err)
}

func (p *pass) pack(h Header, l label, photos []core.BlobID) ([]byte, error) {
	proof, err := p.store.Proof(p.ctx, replica.MaxProof)
	if err != nil {
		return nil, err
	}
	if l.For.IsZero() {
		if l.Proof, err = replica.PackRuns(proof); err != nil {
			return nil, err
		}
	}
	var body bounded
	if err := p.transfer.Write(p.ctx, &body, h, l.Carries, photos, l.Part == asList); err != nil {
		return nil, err
	}
	return sign(body, l, p.here.key)
}

// bounded collects a file's body, leaving room for its label and encryption.
type bounded []byte

func (b *bounded) Write(more []byte) (int, error) {
	if len(*b)+len(more) > maxFile-2*maxLabel {
		return 0, errTooMuch
	}
	*b = append(*b, more...)
	return len(more), nil
}
