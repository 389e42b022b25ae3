package replication

import (
	"bufio"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"time"

	"settle.example/settle/app/invite"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// Importing says how a bundle is opened.
type Importing struct {
	// With is an invitation whose holder the bundle was made for; nil where the device's own keys open it.
	With     *Invitation
	Progress Progress
}

// Imported says what a bundle brought.
type Imported struct {
	Contents
	New       int // entries that were not here
	NewPhotos int
	NewParts  int // private parts that were owed
	Faults    int // runs that did not verify and were skipped
	Forks     int // logs that are now known to have two histories
	Gaps      int // runs whose preceding entries are missing

	GaveWay bool // it brought another history of this device's log: see sqlite.Store.GiveWay
	Removed bool // it brought new entries, but the computer that made it has been removed
}

// Import stores a bundle's new contents, with the same checks as for the network. What was stored before a failure
// stays. It fails with a sentence for a person if the file is no bundle, is truncated, belongs to another system or is
// not for this device.
func Import(ctx context.Context, store *sqlite.Store, file string, o Importing) (Imported, error) {
	keys, err := keysOf(ctx, store, o.With)
	if err != nil {
		return Imported{}, err
	}
	if err := SharedFolder(store, nil).CheckCarried(ctx, file); err != nil {
		return Imported{}, err
	}
	open := func(use func(*bufio.Reader, Contents) error) error { return withBundle(ctx, store, file, keys, use) }
	info, err := os.Stat(file)
	i := importer{ctx: ctx, store: store, o: o}
	if err = i.take(open, err == nil && disk.IsOrdinaryFile(info.Mode())); err != nil {
		return i.done, err
	}
	if err := store.NoteVersion(ctx, i.done.IsOutdated(), i.done.Made, i.done.From); err != nil {
		return i.done, err
	}
	maker, err := store.Admission(ctx, i.done.From)
	i.done.Removed = i.done.New > 0 && maker == sqlite.AdmissionRevoked
	return i.done, err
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

// Inspect reads a bundle's header and stores nothing. It fails as Import does, but does not check the rest of the file.
func Inspect(ctx context.Context, store *sqlite.Store, file string, with *Invitation) (Contents, error) {
	var contents Contents
	keys, err := keysOf(ctx, store, with)
	if err != nil {
		return contents, err
	}
	err = withBundle(ctx, store, file, keys, func(_ *bufio.Reader, c Contents) error {
		contents = c
		return nil
	})
	return contents, err
}

func withBundle(ctx context.Context, store *sqlite.Store, file string, keys []identity.Key, f func(*bufio.Reader, Contents) error) error {
	in, err := os.Open(file)
	if err != nil {
		return unreadable(err, "The transfer file cannot be read. Check that the USB stick is plugged in, then choose the "+
			"file again.")
	}
	defer func() { _ = in.Close() }() // it is only read
	r, err := decryptBundle(invite.RecordsIn(in), keys)
	if errors.Is(err, identity.ErrNotForYou) {
		if self, _ := store.Admission(ctx, oplog.DeviceID(store.Device())); self == sqlite.AdmissionPartial {
			return errNotForHost
		}
	}
	if err != nil {
		return decryptError(err, false)
	}
	c, err := readContents(r)
	if err != nil {
		return err
	}
	system, _, err := store.Identity(ctx)
	if err != nil {
		return err
	}
	if c.System != system {
		return errForeign
	}
	return f(r, c)
}

// keysOf returns the keys that may open a bundle here.
func keysOf(ctx context.Context, store *sqlite.Store, with *Invitation) ([]identity.Key, error) {
	_, self, err := store.Identity(ctx)
	if err != nil {
		return nil, err
	}
	var keys []identity.Key
	if self != nil {
		keys = append(keys, self.Key())
	}
	keys = append(keys, store.FormerKeys()...) // the exporter may not know the new key
	if with != nil {
		opening, err := with.OneUse.Opening()
		if err != nil {
			return nil, err
		}
		keys = append(keys, opening)
	}
	j, err := joining(ctx, store)
	return append(keys, j.opening), err
}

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
