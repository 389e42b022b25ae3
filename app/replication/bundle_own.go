package replication

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"time"

	"settle.example/settle/app/replication/folder"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
)

// A partial computer's bundle also has its list. The answer is an envelope: a bundle with her own logs and an excerpt of
// the others. The network, the shared folder and transfer files all carry these 2.

// addList makes the bundle a partial computer's. Without isWhole the list is empty, for a source that she does not know.
func (e *exporter) addList(isWhole bool) error {
	held := excerpt.List{System: e.contents.System, From: e.contents.From, Made: time.Now().UnixNano()}
	if isWhole {
		held.Whole, held.Photos = e.contents.Held, e.contents.Shown
		if err := e.store.FillList(e.ctx, &held); err != nil {
			return err
		}
	}
	_, key, err := e.store.Identity(e.ctx)
	if err != nil || key == nil {
		return err
	}
	signed, err := held.Sign(key)
	e.attached = sizedItem(itemList, signed)
	return err
}

func sizedItem(kind byte, content []byte) []byte {
	return append(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(content))), content...)
}

// envelopeFor plans the answer to a list. The arguments are those of [sqlite.Store.AnswerFor].
func envelopeFor(ctx context.Context, store *sqlite.Store, reader oplog.Place, held *excerpt.List, o Exporting) (*exporter, error) {
	answer, err := store.AnswerFor(ctx, reader, held)
	if err != nil {
		return nil, err
	}
	_, key, err := store.Identity(ctx)
	if err != nil {
		return nil, err
	}
	if key == nil {
		return nil, sqlite.ErrNoSource
	}
	signed, err := answer.Excerpt.Sign(key)
	if errors.Is(err, excerpt.ErrTooLarge) {
		return nil, folder.ErrTooLarge
	}
	e := &exporter{ctx: ctx, store: store, o: o, answer: &answer, ranges: answer.Ranges, attached: sizedItem(itemExcerpt, signed)}
	if o.NoPhotos {
		answer.LeaveOutPhotos()
	}
	e.photos = answer.Photos
	e.contents = newContents(answer.Excerpt.System, key.ID())
	e.contents.Held, e.contents.Shown, e.contents.Photos = answer.Held, answer.Shown, len(e.photos)
	e.contents.Entries = uint64(answer.Lacks) + entriesIn(answer.Ranges)
	return e, err
}

func entriesIn(ranges []oplog.Range) (n uint64) {
	for _, r := range ranges {
		n += r.To - r.From + 1
	}
	return n
}

// unfinished returns the bundle without its end item.
func (e *exporter) unfinished() ([]byte, error) {
	var plain bytes.Buffer
	e.w = bufio.NewWriter(&plain)
	err := errors.Join(e.body(), e.w.Flush())
	if plain.Len() > maxEnvelope-2<<20 {
		return nil, folder.ErrTooLarge
	}
	return plain.Bytes(), err
}

// paddedEnvelope answers a partial computer's last list. It is nil if this computer cannot be a source yet, or if the
// answer is too large, which must not stop everyone else's. A file for that computer alone reports the problem.
func paddedEnvelope(ctx context.Context, store *sqlite.Store, reader oplog.DeviceID, o Exporting) (plain []byte, _ error) {
	o.Progress = nil
	e, err := envelopeFor(ctx, store, oplog.Place{Device: reader}, nil, o)
	if err == nil {
		plain, err = e.unfinished()
	}
	switch {
	case errors.Is(err, sqlite.ErrNoSource), errors.Is(err, folder.ErrTooLarge):
		return nil, nil
	case err != nil:
		return nil, err
	}
	size := len(plain) + len(sizedItem(itemPadding, nil)) + 1
	return append(append(plain, sizedItem(itemPadding, make([]byte, folder.PaddedEnvelope(size)-size))...), itemEnd), nil
}

// list reads a partial computer's list.
func (i *importer) list() (err error) {
	f := fields{r: i.r}
	if i.signedList = f.sized(excerpt.MaxSize); f.err != nil {
		return torn(f.err)
	}
	if i.held, err = excerpt.ReadList(i.signedList); err != nil || i.held.From != i.done.From || i.held.System != i.done.System {
		return errTorn
	}
	return nil
}

// excerpt stores an envelope's entries, with the runs that came before them.
func (i *importer) excerpt() (err error) {
	f := fields{r: i.r}
	signed := f.sized(excerpt.MaxSize)
	if f.err != nil {
		return torn(f.err)
	}
	x, err := excerpt.ReadExcerpt(signed)
	if err != nil || x.From != i.done.From || i.refusesExcerpt {
		return errTorn
	}
	err = i.storeRuns(func(runs []*oplog.Run) (sqlite.Appended, error) { return i.store.TakeExcerpt(i.ctx, x, runs...) })
	if err == nil {
		i.taken, i.isFromStranger = x, false
		i.step(int(min(i.done.Entries, maxOwed)))
	}
	return err
}

func (i *importer) padding() error {
	f := fields{r: i.r}
	f.sized(maxEnvelope)
	return torn(f.err)
}

// receiptFrom returns how far a partial computer has all that is hers, by its last list.
func receiptFrom(ctx context.Context, store *sqlite.Store, device oplog.DeviceID) ([]oplog.Held, error) {
	answer, err := store.AnswerFor(ctx, oplog.Place{Device: device}, nil)
	if core.CodeOf(err) == core.NotAllowed { // one of the two is not what it takes
		return nil, nil
	}
	return answer.Reached, err
}
