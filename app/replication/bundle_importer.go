package replication

import (
	"bufio"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// importer reads one bundle.
type importer struct {
	ctx   context.Context
	store *sqlite.Store
	r     *bufio.Reader
	o     Importing
	done  Imported

	noReceipt      bool                      // the caller decides whether to believe the header
	only           func(oplog.DeviceID) bool // the logs to take; nil takes all
	isFromStranger bool                      // nothing is stored unless an excerpt shows who it is
	refusesExcerpt bool
	ownOnly        bool // see keepOthersOut

	held       *excerpt.List // if it is a partial computer's bundle
	signedList []byte
	taken      *excerpt.Excerpt // if it is an envelope

	heads  map[oplog.DeviceID]oplog.Held // nil until load
	cuts   map[oplog.DeviceID]uint64
	owed   map[oplog.Place]bool // private parts that are lacking here
	runs   []*oplog.Run         // read and not stored yet
	size   int
	passed int

	unproven int // bytes in memory, which a stranger's runs must not exhaust
}

// take imports the bundle that open reads. The local log can only give way to one that can be read twice.
func (i *importer) take(open func(use func(*bufio.Reader, Contents) error) error, twice bool) error {
	if twice {
		if err := open(func(r *bufio.Reader, c Contents) (err error) {
			i.done.GaveWay, err = giveWay(i.ctx, i.store, r, c)
			return err
		}); err != nil {
			return err
		}
	}
	return open(func(r *bufio.Reader, c Contents) error {
		i.r, i.done.Contents = r, c
		if err := i.keepOthersOut(); err != nil {
			return err
		}
		return i.run()
	})
}

// keepOthersOut stops an earlier version's file, or another host's, from filling a partial computer again. It still takes
// her own logs.
func (i *importer) keepOthersOut() error {
	isPartial, err := i.store.IsPartial(i.ctx)
	if err != nil || !isPartial || i.only != nil {
		return err
	}
	maker, err := i.store.Admission(i.ctx, i.done.From)
	self, failed := i.store.Admission(i.ctx, oplog.DeviceID(i.store.Device()))
	if self == sqlite.AdmissionPartial && (i.done.IsOutdated() || maker == sqlite.AdmissionPartial) {
		i.ownOnly = true
	}
	return errors.Join(err, failed)
}

func (i *importer) run() error {
	for {
		if err := i.ctx.Err(); err != nil {
			return err
		}
		kind, err := i.r.ReadByte()
		if err != nil {
			return errors.Join(i.flush(), torn(err))
		}
		if kind != itemRuns && kind != itemExcerpt {
			if err := i.flush(); err != nil {
				return err
			}
		}
		if kind == itemEnd {
			return i.end()
		}
		if err := i.item(kind); err != nil {
			return errors.Join(err, i.flush())
		}
	}
}

func (i *importer) item(kind byte) error {
	switch kind {
	case itemRuns:
		return i.entries()
	case itemFork:
		return i.fork()
	case itemList:
		return i.list()
	case itemExcerpt:
		return i.excerpt()
	case itemPhoto:
		return i.photo()
	case itemPadding:
		return i.padding()
	}
	return errTorn
}

func (i *importer) end() error {
	if _, err := i.r.ReadByte(); !errors.Is(err, io.EOF) {
		return errTorn
	}
	if !i.noReceipt {
		if err := errors.Join(i.noteList(), recordHolder(i.ctx, i.store, &i.done.Contents, i.held != nil, computer.ByHand)); err != nil {
			return err
		}
		if err := i.noteCaughtUp(); err != nil {
			return err
		}
	}
	if i.noReceipt && i.done.isOld() {
		return nil
	}
	return i.store.Flush(i.ctx) // the file may be removed after this, or its writer may drop what it sent
}

func (i *importer) noteList() error {
	if i.held == nil {
		return nil
	}
	return i.store.NoteList(i.ctx, i.held, i.signedList, time.Now())
}

// noteCaughtUp tells the store if it now holds all that the exporter did.
func (i *importer) noteCaughtUp() error {
	counts, err := standsForAll(i.ctx, i.store, i.done.From)
	if err != nil || !counts || i.taken != nil {
		return err
	}
	if err := i.load(); err != nil {
		return err
	}
	for _, theirs := range i.done.Held {
		if _, cut := i.cuts[theirs.Device]; !cut && i.heads[theirs.Device].Seq < theirs.Seq {
			return nil
		}
	}
	return i.store.CaughtUp(i.ctx)
}

// torn turns a read error into one for a person.
func torn(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, replica.ErrFrame) {
		return errTorn
	}
	return decryptError(err, true)
}

// maxOwed bounds the private parts that one bundle is searched for.
const maxOwed = 1 << 16

// load reads what is here. A partial computer's visit seldom brings entries, and then costs its source nothing for each log.
func (i *importer) load() error {
	if i.heads != nil {
		return nil
	}
	heads, err := i.store.Heads(i.ctx)
	if err != nil {
		return err
	}
	i.heads = make(map[oplog.DeviceID]oplog.Held, len(heads))
	for _, h := range heads {
		i.heads[h.Device] = h
	}
	cuts, err := i.store.Cuts(i.ctx)
	if err != nil {
		return err
	}
	i.cuts = make(map[oplog.DeviceID]uint64, len(cuts))
	for _, c := range cuts {
		i.cuts[c.Device] = c.At
	}
	owed, err := i.store.Owed(i.ctx, maxOwed)
	i.owed = make(map[oplog.Place]bool, len(owed))
	for _, at := range owed {
		i.owed[at] = true
	}
	return err
}

// entries reads a frame of runs. Of runs already held it takes only missing private parts.
func (i *importer) entries() error {
	frame, err := replica.ReadFrame(i.r)
	if err != nil {
		return torn(err)
	}
	runs, err := replica.UnpackRuns(frame)
	if err != nil {
		return errTorn
	}
	if err := i.load(); err != nil {
		return err
	}
	for _, run := range runs {
		i.step(len(run.Records))
		if i.skips(run) {
			continue
		}
		if err := i.parts(run); err != nil {
			return err
		}
		switch known, err := i.known(run); {
		case err != nil:
			return err
		case known:
			continue
		}
		i.runs = append(i.runs, run)
		i.size += len(frame) / len(runs)
		for _, record := range run.Records {
			i.unproven += len(record.Body) + len(record.Private) + recordOverhead
		}
	}
	if i.isFromStranger && i.unproven > maxEnvelope {
		return errTorn
	}
	if i.size < appendSize {
		return nil
	}
	return i.flush()
}

// skips leaves this computer's own log until its writer is known, because only then can it give way instead of forking.
func (i *importer) skips(run *oplog.Run) bool {
	return i.only != nil && !i.only(run.Device) || i.ownOnly && i.heads[run.Device].Seq == 0 ||
		i.isFromStranger && run.Device == oplog.DeviceID(i.store.Device())
}

// known reports whether a run adds no entries. If it holds another history, the fork proof is stored.
func (i *importer) known(run *oplog.Run) (bool, error) {
	h := i.heads[run.Device]
	if run.Last() > h.Seq {
		return false, nil
	}
	here, err := i.store.HashAt(i.ctx, oplog.Place{Device: run.Device, Seq: run.Last()})
	if err != nil || here == run.Hash {
		return true, err
	}
	if err := i.flush(); err != nil {
		return true, err
	}
	found, err := i.compare(run)
	if !found {
		i.done.Faults++
	}
	return true, err
}

// parts stores the private parts of a run that are owed here.
func (i *importer) parts(run *oplog.Run) error {
	if len(i.owed) == 0 {
		return nil
	}
	for n := range run.Records {
		at := oplog.Place{Device: run.Device, Seq: run.First + uint64(n)}
		if run.Records[n].State != oplog.Present || !i.owed[at] {
			continue
		}
		switch err := i.store.PutPart(i.ctx, at, run.Records[n].Private); {
		case errors.Is(err, core.ErrInvalid):
			i.done.Faults++ // the part does not match its hash
		case err != nil:
			return err
		default:
			delete(i.owed, at)
			i.done.NewParts++
		}
	}
	return nil
}

// flush stores what was read.
func (i *importer) flush() error {
	if len(i.runs) == 0 || i.isFromStranger {
		return nil
	}
	return i.storeRuns(func(runs []*oplog.Run) (sqlite.Appended, error) { return i.store.Append(i.ctx, runs...) })
}

// storeRuns gives what was read to one of the store's methods.
func (i *importer) storeRuns(store func([]*oplog.Run) (sqlite.Appended, error)) error {
	runs := i.runs
	i.runs, i.size = nil, 0
	done, err := store(runs)
	if err = errors.Join(err, i.load()); err != nil {
		return err
	}
	i.done.New += done.Entries
	for _, h := range done.Held {
		i.heads[h.Device] = h
	}
	for _, fault := range done.Faults {
		if errors.Is(fault, oplog.ErrDuplicate) {
			continue
		}
		if errors.Is(fault, oplog.ErrGap) {
			i.done.Gaps++
			continue
		}
		found, err := i.prove(fault, runs)
		if err != nil {
			return err
		}
		if !found {
			i.done.Faults++
		}
	}
	return nil
}

// fork reads and stores a fork proof.
func (i *importer) fork() error {
	var pair [2]*oplog.Run
	for n := range pair {
		frame, err := replica.ReadFrame(i.r)
		if err != nil {
			return torn(err)
		}
		runs, err := replica.UnpackRuns(frame)
		if err != nil || len(runs) != 1 {
			return errTorn
		}
		pair[n] = runs[0]
	}
	if err := i.load(); err != nil || i.skips(pair[0]) || i.isFromStranger {
		return err
	}
	found, err := i.storeFork(pair[0], pair[1])
	if !found {
		i.done.Faults++
	}
	return err
}

// photo stores one photo. One that no room shows is left out.
func (i *importer) photo() error {
	f := fields{r: i.r}
	n := f.u32()
	if f.err != nil || n == 0 || n > maxBlob {
		return errTorn
	}
	jpeg := make([]byte, n)
	if f.fill(jpeg); f.err != nil {
		return torn(f.err)
	}
	i.step(1)
	id := core.BlobID(sha256.Sum256(jpeg))
	if _, here, err := i.store.Blob(i.ctx, id); err != nil || here {
		return err
	}
	err := i.store.PutBlob(i.ctx, jpeg)
	switch {
	case errors.Is(err, core.ErrRefused), errors.Is(err, core.ErrInvalid):
		return nil
	case err == nil:
		i.done.NewPhotos++
	}
	return err
}

func (i *importer) step(n int) {
	i.passed += n
	if i.o.Progress != nil {
		total := int(min(i.done.Entries, 1<<40)) + i.done.Photos
		i.o.Progress(min(i.passed, total), total)
	}
}
