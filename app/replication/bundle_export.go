package replication

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// Exporting says what goes into a bundle.
type Exporting struct {
	// Since omits what the exporter of another bundle already held. If that is a partial computer, the file is only for
	// it. Nil omits nothing.
	Since *Contents
	// For is an invitation whose holder may open the bundle too. A host's or volunteer's is only for them. Nil means
	// members only.
	For *Invitation
	// NoPhotos leaves photos out.
	NoPhotos bool
	// Replace allows overwriting an existing file, once the bundle is complete.
	Replace  bool
	Progress Progress
}

// Exported is a bundle that has been saved.
type Exported struct {
	Contents
	WhoCanOpen string // in sentences, for the user
}

// Export writes a bundle and syncs it to disk. A cancelled export leaves no file. It fails with Refused if the file
// exists and Replace is false, and with Unavailable if the write fails.
func Export(ctx context.Context, store *sqlite.Store, file string, o Exporting) (Exported, error) {
	to, err := audienceOf(ctx, store, o)
	if err != nil {
		return Exported{}, err
	}
	if _, err := os.Lstat(file); err == nil && !o.Replace {
		return Exported{}, core.Errorf(core.Refused, "A file with that name already exists. Choose another name.")
	}
	const full = "The transfer file could not be saved. Check that the USB stick is plugged in, has enough space and is " +
		"not read-only. Then try again."
	part := file + ".part"
	out, err := os.OpenFile(part, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return Exported{}, unreadable(err, full)
	}
	c, err := exportTo(ctx, store, out, to, o)
	if err == nil {
		err = unreadable(out.Sync(), full)
	}
	if shut := out.Close(); err == nil {
		err = unreadable(shut, full)
	}
	if err == nil {
		err = unreadable(disk.RenameOrCopy(part, file), full)
	}
	if err != nil {
		err = errors.Join(err, ignoreMissing(os.Remove(part)))
		if failed, ok := errors.AsType[*fs.PathError](err); ok {
			return Exported{}, unreadable(failed, full)
		}
	}
	return Exported{c, to.describe(oplog.DeviceID(store.Device()), o)}, err
}

func ignoreMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// exporter writes one bundle.
type exporter struct {
	ctx      context.Context
	store    *sqlite.Store
	w        *bufio.Writer
	o        Exporting
	contents Contents
	ranges   []oplog.Range
	removals []oplog.Range // written before the ranges, which they may overlap
	photos   []core.BlobID
	done     int

	attached []byte         // the item of a list or an excerpt
	answer   *sqlite.Answer // of an envelope

	isPartial  bool          // it is a partial computer's bundle
	isWhole    bool          // with all that it holds on its list
	isWithheld bool          // apart from its own log: see visits.request
	isHeldBack bool          // its entries must wait: see visits.mayOvertake
	wants      []oplog.Place // private parts that its source lacks
}

func exportTo(ctx context.Context, store *sqlite.Store, out io.Writer, to audience, o Exporting) (Contents, error) {
	e, encrypted, err := to.begin(ctx, store, out, o)
	if err != nil {
		return Contents{}, err
	}
	e.w = bufio.NewWriterSize(encrypted, 64<<10)
	end := func() error { return e.w.WriteByte(itemEnd) }
	for _, step := range []func() error{e.body, end, e.w.Flush, encrypted.Close, func() error { return e.checkReaders(to) }} {
		if err == nil {
			err = step()
		}
		if err == nil {
			err = ctx.Err()
		}
	}
	return e.contents, err
}

// body writes everything but the end item.
func (e *exporter) body() error {
	if _, err := e.w.Write(e.contents.bytes()); err != nil {
		return err
	}
	if len(e.contents.Held) > 0 {
		if err := e.forks(); err != nil {
			return err
		}
	}
	sent := map[oplog.DeviceID]uint64{}
	for _, ranges := range [][]oplog.Range{e.removals, e.ranges} {
		if err := e.entries(ranges, sent); err != nil {
			return err
		}
	}
	if _, err := e.w.Write(e.attached); err != nil {
		return err
	}
	return e.blobs()
}

// checkReaders fails if a reader was removed or lost a role during the export, since the file may have entries from after that.
func (e *exporter) checkReaders(to audience) error {
	now, err := e.store.Standings(e.ctx)
	for id, is := range now {
		if was := to.members[id]; is == sqlite.AdmissionRevoked && was != is || is == sqlite.AdmissionPartial && was == sqlite.AdmissionMember {
			return core.Errorf(core.Changed, "Someone’s access changed while Settle was saving the file. Save it again.")
		}
	}
	return err
}

// planRemovals includes recent removals, even if the intended reader has them. Any full computer can import the file, and would
// otherwise pass its bookings on to the removed computer. They go first, in case the file is cut short.
func (e *exporter) planRemovals(theirs map[oplog.DeviceID]uint64) error {
	places, _, err := e.store.RecentRemovals(e.ctx)
	for _, at := range places {
		e.removals = append(e.removals, oplog.Range{Device: at.Device, From: 1, To: at.Seq})
		e.contents.Entries += min(at.Seq, theirs[at.Device])
	}
	return err
}

// plan fixes the bundle's contents at the current heads. Later entries are left out.
func (e *exporter) plan() error {
	system, _, err := e.store.Identity(e.ctx)
	if err != nil {
		return err
	}
	e.contents = newContents(system, oplog.DeviceID(e.store.Device()))
	theirs := map[oplog.DeviceID]uint64{}
	var seen []uint64
	if e.o.Since != nil {
		if e.o.Since.System != system {
			return errForeign
		}
		for _, h := range e.o.Since.Held {
			here, err := e.store.HashAt(e.ctx, oplog.Place{Device: h.Device, Seq: h.Seq})
			if err != nil {
				return err
			}
			if here.IsZero() || here == h.Hash { // a different history gets the whole log, to find the fork point
				theirs[h.Device] = h.Seq
			}
		}
		seen = e.o.Since.Shown
	}
	for _, at := range e.wants {
		theirs[at.Device] = min(theirs[at.Device], max(at.Seq, 1)-1)
	}
	if e.contents.Held, err = e.store.Heads(e.ctx); err != nil {
		return err
	}
	for _, h := range e.contents.Held {
		if from := theirs[h.Device] + 1; from <= h.Seq {
			e.ranges = append(e.ranges, oplog.Range{Device: h.Device, From: from, To: h.Seq})
			e.contents.Entries += h.Seq - from + 1
		}
	}
	if len(e.ranges) > 0 && !e.isPartial {
		if err := e.planRemovals(theirs); err != nil {
			return err
		}
	}
	return e.planPhotos(seen)
}

func (e *exporter) planPhotos(seen []uint64) error {
	var after core.BlobID
	for len(e.contents.Shown) < maxShown {
		ids, err := e.store.HeldBlobs(e.ctx, after, 1000)
		if err != nil || len(ids) == 0 {
			return err
		}
		for _, id := range ids[:min(len(ids), maxShown-len(e.contents.Shown))] {
			short := binary.BigEndian.Uint64(id[:])
			e.contents.Shown = append(e.contents.Shown, short)
			if _, there := slices.BinarySearch(seen, short); !there && !e.o.NoPhotos {
				e.photos = append(e.photos, id)
				e.contents.Photos++
			}
		}
		after = ids[len(ids)-1]
	}
	return nil
}

// forks writes the fork proofs. They hold entries, so an envelope only has its reader's.
func (e *exporter) forks() error {
	cuts, err := e.store.Cuts(e.ctx)
	if err != nil {
		return err
	}
	for _, c := range cuts {
		if e.answer != nil && !slices.Contains(e.answer.Own, c.Device) {
			continue
		}
		a, b, err := e.store.ForkProof(e.ctx, c.Device)
		if err != nil || a == nil {
			return err
		}
		if err := e.w.WriteByte(itemFork); err != nil {
			return err
		}
		for _, run := range []*oplog.Run{a, b} {
			if err := e.runs([]*oplog.Run{run}, false); err != nil {
				return err
			}
		}
	}
	return nil
}

// entries writes the runs in clock order, so that dependencies come first. last is how far each log has been written.
func (e *exporter) entries(ranges []oplog.Range, last map[oplog.DeviceID]uint64) error {
	const most = 1 << 20
	for {
		ranges = slices.DeleteFunc(slices.Clone(ranges), func(r oplog.Range) bool { return last[r.Device] >= r.To })
		for i := range ranges {
			ranges[i].From = max(ranges[i].From, last[ranges[i].Device]+1)
		}
		if err := e.ctx.Err(); err != nil || len(ranges) == 0 {
			return err
		}
		runs, err := e.store.ReadRuns(e.ctx, ranges, most)
		if err != nil {
			return err
		}
		if len(runs) == 0 {
			return nil
		}
		if err := e.runs(runs, true); err != nil {
			return err
		}
		for _, r := range runs {
			last[r.Device] = r.Last()
			e.step(len(r.Records))
		}
	}
}

func (e *exporter) runs(runs []*oplog.Run, item bool) error {
	frames, err := replica.PackRuns(runs)
	if err != nil {
		return err
	}
	for _, frame := range frames {
		if item {
			if err := e.w.WriteByte(itemRuns); err != nil {
				return err
			}
		}
		if _, err := e.w.Write(frame); err != nil {
			return err
		}
	}
	return nil
}

// blobs writes the photos, and skips any deleted since plan.
func (e *exporter) blobs() error {
	for _, id := range e.photos {
		if err := e.ctx.Err(); err != nil {
			return err
		}
		jpeg, ok, err := e.store.Blob(e.ctx, id)
		if err != nil {
			return err
		}
		if ok && len(jpeg) > 0 && len(jpeg) <= maxBlob {
			head := binary.BigEndian.AppendUint32([]byte{itemPhoto}, uint32(len(jpeg)))
			if _, err := e.w.Write(append(head, jpeg...)); err != nil {
				return err
			}
		}
		e.step(1)
	}
	return nil
}

func (e *exporter) step(n int) {
	e.done += n
	if e.o.Progress != nil {
		total := int(e.contents.Entries) + e.contents.Photos
		e.o.Progress(min(e.done, total), total)
	}
}
