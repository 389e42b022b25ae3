package replication

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"time"

	"settle.example/settle/app/replication/folder"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// SharedFolder returns the store's shared folder. A [Service] makes its passes, but [SyncOnce] only uses the network.
// clock is as in [Options].
func SharedFolder(store *sqlite.Store, clock func() time.Time) *folder.Folder {
	if clock == nil {
		clock = time.Now
	}
	return folder.New(store, transfer{store}, clock)
}

// lastPassWithin is how long closing, or a removal, waits for the shared folder.
const lastPassWithin = 3 * time.Second

// ReadBeforeRemoving takes in what is waiting in the shared folder, because nothing is taken from a removed computer.
// A stolen laptop must be removed whatever the folder's state, so a failure is ignored. Home names what is found later.
func ReadBeforeRemoving(ctx context.Context, store *sqlite.Store) {
	ctx, cancel := context.WithTimeout(ctx, lastPassWithin)
	defer cancel()
	_, _ = SharedFolder(store, nil).Read(ctx)
}

// visitFolder makes passes until ctx ends, and then one more.
func (s *Service) visitFolder(ctx context.Context) {
	shared := SharedFolder(s.store, s.now)
	failed := false
	for visit := shared.Flush; ctx.Err() == nil; visit = shared.Pass {
		report, err := visit(ctx)
		s.caughtUp.CompareAndSwap(false, report.CaughtUp)
		if (report.Failed || err != nil) && !failed && ctx.Err() == nil {
			s.log.Warn("the shared folder is not working", slog.Any("err", err))
		}
		failed = report.Failed || err != nil
		select {
		case <-ctx.Done():
		case <-time.After(folder.Every):
		}
	}
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastPassWithin)
	defer cancel()
	_, _ = shared.Flush(last) // what is not written now goes when Settle next opens
}

// transfer implements folder.Transfer with bundles.
type transfer struct{ store *sqlite.Store }

func (t transfer) Open(ctx context.Context, file []byte) ([]byte, error) {
	keys, err := keysOf(ctx, t.store, nil)
	if err != nil {
		return nil, errors.Join(folder.ErrStore, err)
	}
	r, err := decryptBundle(bytes.NewReader(file), keys)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

func (t transfer) Recipients(ctx context.Context) (sqlite.Recipients, error) {
	to, err := readersOf(ctx, t.store)
	return to, cmp.Or(err, checkCount(to))
}

func (transfer) Seal(plain []byte, to sqlite.Recipients, envelopes map[oplog.DeviceID][]byte) ([]byte, error) {
	var file bytes.Buffer
	w, err := encryptParts(&file, to, func(reader oplog.DeviceID) ([]byte, error) { return envelopes[reader], nil })
	if err != nil {
		return nil, err
	}
	_, err = w.Write(plain)
	err = errors.Join(err, w.Close())
	return file.Bytes(), err
}

func (t transfer) Answer(ctx context.Context, to oplog.DeviceID, made time.Time, withPhotos bool) (sqlite.Answer, []byte, error) {
	e, err := envelopeFor(ctx, t.store, oplog.Place{Device: to}, nil, Exporting{NoPhotos: !withPhotos})
	if err != nil {
		return sqlite.Answer{}, nil, err
	}
	e.contents.Made = made
	plain, err := e.unfinished()
	return *e.answer, plain, err
}

func (t transfer) Header(ctx context.Context) (folder.Header, error) {
	system, _, unknown := t.store.Identity(ctx)
	heads, err := t.store.Heads(ctx)
	contents := Contents{Version: bundleVersion, System: system, Held: heads}
	e := exporter{ctx: ctx, store: t.store, o: Exporting{NoPhotos: true}, contents: contents}
	err = errors.Join(unknown, err, e.planPhotos(nil))
	return folder.Header(e.contents), err
}

func (t transfer) Write(ctx context.Context, w io.Writer, h folder.Header, entries []oplog.Range, photos []core.BlobID, withList bool) error {
	e := exporter{ctx: ctx, store: t.store, w: bufio.NewWriter(w), contents: Contents(h), ranges: entries, photos: photos}
	e.contents.Entries, e.contents.Photos = entriesIn(entries), len(photos)
	if withList {
		if err := e.addList(true); err != nil {
			return err
		}
	}
	return errors.Join(e.body(), e.w.Flush())
}

func (transfer) ReadHeader(file []byte) (folder.Header, error) {
	c, err := readContents(bufio.NewReader(bytes.NewReader(file)))
	if errors.Is(err, errNewer) {
		err = folder.ErrNewer
	}
	return folder.Header(c), err
}

func (t transfer) Import(ctx context.Context, file []byte, from func(oplog.DeviceID) bool) error {
	i := importer{ctx: ctx, store: t.store, only: from, noReceipt: true, refusesExcerpt: true}
	err := i.takeBytes(file)
	switch {
	case errors.Is(err, errTorn):
		return folder.ErrDamaged
	case err != nil || from != nil:
		return err
	}
	return i.noteList()
}

func (t transfer) ImportEnvelope(ctx context.Context, file []byte, isKnown bool) error {
	i := importer{ctx: ctx, store: t.store, noReceipt: true, isFromStranger: !isKnown}
	err := i.takeBytes(file)
	if errors.Is(err, errTorn) || err == nil && i.taken == nil {
		return folder.ErrDamaged
	}
	return err
}

func (t transfer) Receipt(ctx context.Context, h folder.Header, hasList bool) error {
	return recordHolder(ctx, t.store, (*Contents)(&h), hasList, computer.ByFolder)
}
