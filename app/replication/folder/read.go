package folder

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

const (
	// maxRounds bounds how often one pass goes back to files that waited for others.
	maxRounds = 8
	// maxWaiting is how long a pass may spend on files that hang, before it gets on with writing.
	maxWaiting = 3 * patience
	// removalTakes is how long a removal that has reached a partial computer may take to reach a full one.
	removalTakes = 24 * time.Hour
)

func (f *Folder) list(ctx context.Context, dir string) (map[string]stamp, error) {
	listed, err := within(ctx, &f.watchdog, dir, 0, func() (map[string]stamp, error) { return f.disk.list(dir) })
	return listed, cannotList(dir, err)
}

// read takes in every file that is new, or that has something which could not be used before.
func (p *pass) read() error {
	listed, err := p.list(p.ctx, p.Dir)
	if err != nil {
		return err
	}
	if err := p.refresh(); err != nil {
		return err
	}
	_, p.recoveryFile = listed[sqlite.RecoveryName]
	p.follow(listed, &p.here.Header, p.at)
	files := p.newestFirst()
	for range maxRounds {
		before := p.here.progress
		if files, err = p.readEach(files); err != nil {
			return err
		}
		if p.here.progress == before {
			break
		}
	}
	if err := p.reportVersions(); err != nil {
		return err
	}
	heard, err := p.noteReceipts()
	if err != nil {
		return err
	}
	_, corrected := p.here.wasFast(p.readerFiles(), p.at)
	err = p.store.Repair(p.ctx, corrected)
	// After a restore, the files that bring the news are ones that this folder has already noted.
	if err == nil && (heard || p.here.marks.WasRestored) && p.isCaughtUp() {
		err = p.store.CaughtUp(p.ctx)
	}
	return errors.Join(err, p.refresh())
}

// reportVersions reports each file once, because it may stay in the folder long after its writer has been upgraded.
func (p *pass) reportVersions() error {
	for _, f := range p.memberFiles() {
		if f.Reported {
			continue
		}
		if err := p.store.NoteVersion(p.ctx, f.Header.Version < p.here.Version, f.Header.Made, f.Header.From); err != nil {
			return err
		}
		f.Reported = true
	}
	return nil
}

// noteReceipts waits until this computer holds all that a header does. Until then it must not seem to have the news, since
// what is missing may be a safety stop.
func (p *pass) noteReceipts() (heard bool, _ error) {
	for _, f := range slices.Concat(p.readerFiles(), p.askerFiles()) {
		if !p.holdsAllOf(f) { // even if it was noted, as a backup may have been restored since
			if err := p.store.NoteAhead(p.ctx, f.Header.From, f.Header.Held); err != nil {
				return heard, err
			}
			continue
		}
		if f.Noted || f.Label.Behind {
			continue
		}
		if err := p.transfer.Receipt(p.ctx, f.Header, f.Label.Part == asList); err != nil {
			return heard, err
		}
		f.Noted, heard = true, true
	}
	return heard, nil
}

func (p *pass) holdsAllOf(f *file) bool {
	return !slices.ContainsFunc(f.Header.Held, func(h oplog.Held) bool {
		here := p.here.Head(h.Device).Seq
		isDropped := here == 0 && f.Label.Part == asEnvelope
		return h.Seq > here && !isDropped
	})
}

// isCaughtUp reports whether this computer holds all that some reader did.
func (p *pass) isCaughtUp() bool {
	return p.unread == 0 && slices.ContainsFunc(p.readerFiles(), p.holdsAllOf) || p.isOnlySource()
}

// readEach returns the files that can be tried again in this pass.
func (p *pass) readEach(files []*file) (readable []*file, _ error) {
	var waited time.Duration
	for _, f := range files {
		if !strings.EqualFold(filepath.Ext(f.Name), extension) {
			f.Verdict = stray
		} else if f.Stamp.Size > maxFile {
			f.Verdict = oversized
		}
		if f.Verdict != unopened && !p.worthRetrying(f) {
			readable = append(readable, f)
			continue
		}
		path, began := filepath.Join(p.Dir, f.Name), time.Now()
		content, err := within(p.ctx, &p.watchdog, path, f.Stamp.Size, func() ([]byte, error) { return p.disk.read(path) })
		switch {
		case p.ctx.Err() != nil:
			return nil, p.ctx.Err()
		case errors.Is(err, fs.ErrNotExist):
			delete(p.Files, f.Name)
		case err != nil:
			p.unread++
			waited += time.Since(began)
		default:
			if err := p.take(f, content); err != nil {
				f.Verdict = unopened
				return nil, err
			}
			readable = append(readable, f)
		}
		if waited >= maxWaiting {
			break
		}
	}
	return readable, nil
}

func (p *pass) worthRetrying(f *file) bool {
	if f.Verdict != signed || p.here.isRemoved(f.Header.From) {
		return false
	}
	if f.TriedAt == p.here.progress {
		return !f.Imported && p.hasWaitedEnough(f)
	}
	if p.here.isPartial(p.here.From) && f.Label.Part != asEnvelope { // she may have dropped what it carries
		return !f.Imported
	}
	return !f.Imported || p.lacksPhotosOf(f) || slices.ContainsFunc(f.Label.Carries, func(r oplog.Range) bool {
		next := p.here.Head(r.Device).Seq + 1
		return r.From <= next && next <= r.To
	})
}

func (p *pass) lacksPhotosOf(f *file) bool {
	return slices.ContainsFunc(f.Label.Photos, func(id uint64) bool { return !p.here.shows(id) })
}

// take acts on one file. It only fails if the store does.
func (p *pass) take(f *file, content []byte) error {
	plain, verdict, err := p.open(f, content)
	if f.Verdict = verdict; verdict != signed {
		return err
	}
	if f.Header.From == p.here.From {
		f.Mine = true
		p.Serial = max(p.Serial, f.Label.Serial)
	}
	err = p.believe(f, plain)
	if errors.Is(err, ErrDamaged) {
		f.Verdict, err = damaged, nil
	}
	err = errors.Join(err, p.refresh())
	f.TriedAt, f.Label.Proof = p.here.progress, nil
	return err
}

// open decrypts a file and checks its signature. Nothing in it is used unless all of it has arrived.
func (p *pass) open(f *file, content []byte) ([]byte, verdict, error) {
	plain, err := p.transfer.Open(p.ctx, content)
	var h Header
	if err == nil {
		h, err = p.transfer.ReadHeader(plain)
	}
	if err == nil {
		f.Label, err = verify(plain, h.From)
	}
	switch {
	case errors.Is(err, ErrStore):
		return nil, unopened, err
	case errors.Is(err, ErrNewer):
		return nil, tooNew, nil
	case errors.Is(err, identity.ErrNotForYou), errors.Is(err, errUnsigned), err == nil && h.System != p.here.System:
		return nil, notForUs, nil
	case err != nil:
		return nil, damaged, nil
	}
	f.Header = h
	return plain, signed, nil
}

// believe uses a signed file as far as a connection would trust its writer.
func (p *pass) believe(f *file, plain []byte) error {
	writer := f.Header.From
	if p.here.isRemoved(writer) {
		p.noteCall(f)
		return p.noteUntaken(f)
	}
	switch {
	case f.Label.Part == asEnvelope:
		return p.takeEnvelope(f, plain)
	case p.here.isPartial(p.here.From) && (f.Header.Version < p.here.Version || f.Label.Part == asList):
		f.Imported = true // as far as it ever will be: it would bring back other people's records
		return p.noteRemoval(f)
	}
	if !p.here.isMember(writer) && !p.here.joining() {
		if err := p.admit(f, plain); err != nil || !p.here.isMember(writer) {
			return err
		}
	}
	if err := p.noteRemoval(f); err != nil {
		return err
	}
	if f.Label.Part == asList {
		p.noteWaiting(f)
	}
	if !p.mayImport(f) && !p.hasWaitedEnough(f) {
		return nil
	}
	f.Imported = true
	if f.Label.Purpose != forChanges && f.Label.Purpose != forPhotos {
		return nil
	}
	return p.transfer.Import(p.ctx, plain, nil)
}

// mayImport holds a file back until this computer would know of the same removals as its writer. Otherwise it could pass
// a booking on to a computer that has been removed.
func (p *pass) mayImport(f *file) bool {
	return !p.here.locked && holdsAll(&p.here.Header, f.Label.Needs)
}

// noteWaiting keeps the time from which a partial computer's files have been held back.
func (p *pass) noteWaiting(f *file) {
	writer := f.Header.From
	switch {
	case !p.mayImport(f):
		p.HeldBack[writer] = cmp.Or(p.HeldBack[writer], p.at)
	case p.current()[f.slot()] == f:
		delete(p.HeldBack, writer)
	}
}

// hasWaitedEnough lets a partial computer's file through in the end. She cannot send the removal, and it may never come.
func (p *pass) hasWaitedEnough(f *file) bool {
	since, waits := p.HeldBack[f.Header.From]
	return waits && f.Label.Part == asList && !p.here.locked && p.here.isMember(f.Header.From) && elapsed(since, p.at, removalTakes)
}

// admit checks an unknown writer's proof of membership. Its invitation may be in the same file, so members' entries are
// taken first. They have their own signatures.
func (p *pass) admit(f *file, plain []byte) error {
	for i := 0; i < maxRounds && p.mayImport(f); i++ {
		before := p.here.progress
		if err := errors.Join(p.transfer.Import(p.ctx, plain, p.here.isMember), p.refresh()); err != nil {
			return err
		}
		if p.here.progress == before {
			break
		}
	}
	var proof []*oplog.Run
	for _, frame := range f.Label.Proof {
		runs, err := replica.UnpackRuns(frame)
		if err != nil || len(proof)+len(runs) > replica.MaxProof {
			return ErrDamaged
		}
		proof = append(proof, runs...)
	}
	_, _, err := p.store.Admit(p.ctx, proof)
	again, used := errors.AsType[*sqlite.UsedAgain](err)
	f.Used = used
	if used {
		return p.store.KeepTry(p.ctx, again, "the shared folder")
	}
	return errors.Join(err, p.refresh())
}

// noteRemoval locks this computer when a member says that it has been removed. Only a later file from the same member
// unlocks it, so putting back an old one does nothing.
func (p *pass) noteRemoval(f *file) error {
	writer := f.Header.From
	refusal, refused := p.Refusals[writer]
	removed := f.Label.Purpose == forRemoved && f.Label.For == p.here.From
	if last := p.current()[slot{writer: writer, purpose: forChanges}]; last != nil && last.Label.Serial > f.Label.Serial {
		return nil
	}
	switch {
	case removed:
		p.Refusals[writer] = max(refusal, f.Label.Serial)
	case refused && f.Label.Purpose == forChanges && f.Label.Serial > refusal:
		delete(p.Refusals, writer)
	default:
		return nil
	}
	return errors.Join(p.store.NoteRemoved(p.ctx, writer, removed), p.refresh())
}

// noteCall tells the registrars that a removed computer is still being used.
func (p *pass) noteCall(f *file) {
	id := core.DeviceID(f.Header.From)
	if !f.Mine && f.Header.Made.Sub(p.here.marks.RemovedAt[id].Time()) > lateAfter {
		_ = p.store.NoteCall(p.ctx, id) // a computer that may not write can still share
	}
}

// noteUntaken tells the registrars if a removed computer had shared work that came too late to count.
func (p *pass) noteUntaken(f *file) error {
	writer := f.Header.From
	hasMore := f.Header.Head(writer).Seq > p.here.Head(writer).Seq
	wasSharedInTime := f.Header.Made.Sub(p.here.marks.RemovedAt[core.DeviceID(writer)].Time()) <= lateAfter
	if f.Mine || !hasMore || !wasSharedInTime {
		return nil
	}
	return p.store.NoteUntaken(p.ctx, core.DeviceID(writer))
}

// memberFiles returns the current file of each other member's computer.
func (p *pass) memberFiles() (all []*file) {
	for at, f := range p.current() {
		if at.purpose == forChanges && !f.Mine && p.here.isMember(at.writer) {
			all = append(all, f)
		}
	}
	slices.SortFunc(all, func(a, b *file) int { return a.Header.From.Compare(b.Header.From) })
	return all
}

// readerFiles returns those of the full computers that share with this one as what it now is. An envelope says nothing of
// other people's logs, and a partial computer takes nothing else.
func (p *pass) readerFiles() []*file {
	return slices.DeleteFunc(p.memberFiles(), func(f *file) bool {
		return !p.here.isFull(f.Header.From) || f.Unusable || (f.Label.Part == asEnvelope) != p.here.isPartial(p.here.From)
	})
}
