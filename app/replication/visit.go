package replication

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// visits implements gossip.Visits with bundles. The connection is encrypted already.
type visits struct{ store *sqlite.Store }

// Bounds of one request. The next takes the rest.
const (
	maxRequestEntries = 10_000
	maxRequestPhotos  = 8
)

var errNotAsExpected = errors.New("the other computer sent the wrong kind of bundle")

// Ask first sends no entries. After a rollback they would fork her log, and the answer lets it give way instead.
func (v visits) Ask(ctx context.Context, source oplog.DeviceID, isKnown bool, swap func([]byte) ([]byte, error)) (gossip.Visited, error) {
	self := v.store.Device()
	var last *importer
	var sent *exporter
	offered := map[core.BlobID]bool{} // the source may have no use for a photo, which must not hold up the rest
	for range gossip.MaxRequests {
		e, err := v.request(ctx, last, isKnown, offered)
		if err != nil {
			return gossip.Visited{}, err
		}
		isIdle := len(e.ranges)+len(e.photos) == 0 && !e.isWithheld
		if last != nil && last.done.isOld() && sent.isWhole && (isIdle || e.repeats(sent)) {
			return v.visited(ctx, &last.done.Contents, len(e.ranges) == 0)
		}
		request, err := e.unfinished()
		if err != nil {
			return gossip.Visited{}, err
		}
		answer, err := swap(append(request, itemEnd))
		if err != nil {
			return gossip.Visited{}, err
		}
		sent, last = e, &importer{ctx: ctx, store: v.store, noReceipt: true, isFromStranger: !isKnown}
		switch err := last.takeBytes(answer); {
		case errors.Is(err, sqlite.ErrOutOfStep): // another source's answer came in between
			last = nil
		case err != nil:
			return gossip.Visited{}, err
		case v.store.Device() != self:
			return gossip.Visited{}, nil // it has given way, and the service starts again with its new key
		case last.taken == nil || last.done.From != source:
			return gossip.Visited{}, errNotAsExpected
		default:
			isKnown = true // or the store would have refused its excerpt
		}
	}
	return gossip.Visited{}, nil
}

func (i Imported) isOld() bool { return i.New+i.NewPhotos+i.NewParts+i.Forks == 0 }

// request plans her list, and whatever the last answer showed the source to lack.
func (v visits) request(ctx context.Context, last *importer, isKnown bool, offered map[core.BlobID]bool) (*exporter, error) {
	e := &exporter{ctx: ctx, store: v.store, isPartial: true, isWhole: isKnown}
	if last != nil {
		e.o.Since, e.wants = &last.done.Contents, last.taken.Wants
	}
	if err := e.plan(); err != nil {
		return nil, err
	}
	if last != nil {
		at := last.done.head(e.contents.From)
		here, err := v.store.HashAt(ctx, oplog.Place{Device: at.Device, Seq: at.Seq})
		if err != nil {
			return nil, err
		}
		e.isWithheld = at.Seq > 0 && here != at.Hash && len(last.taken.Whole) == len(e.contents.Held)
	}
	switch {
	case !isKnown:
		e.contents.Held, e.contents.Shown = nil, nil
	case e.isWithheld: // so that the source sends her log back
		e.contents.Held = slices.DeleteFunc(e.contents.Held, func(h oplog.Held) bool { return h.Device == e.contents.From })
	}
	if last == nil || e.isWithheld || len(last.taken.Whole) == 0 {
		e.ranges, e.photos = nil, nil
	}
	e.photos = slices.DeleteFunc(e.photos, func(id core.BlobID) bool { return offered[id] })
	e.ranges, e.photos = firstEntries(e.ranges, maxRequestEntries), e.photos[:min(len(e.photos), maxRequestPhotos)]
	for _, id := range e.photos {
		offered[id] = true
	}
	return e, e.addList(isKnown)
}

func firstEntries(ranges []oplog.Range, most uint64) []oplog.Range {
	for i, r := range ranges {
		if r.To-r.From+1 >= most {
			ranges[i].To = r.From + most - 1
			return ranges[:i+1]
		}
		most -= r.To - r.From + 1
	}
	return ranges
}

// repeats reports whether a request would only send again what the source has not taken.
func (e *exporter) repeats(sent *exporter) bool {
	return slices.Equal(e.ranges, sent.ranges) && len(e.photos) == 0 && e.isWithheld == sent.isWithheld
}

func (v visits) visited(ctx context.Context, receipt *Contents, isInStep bool) (gossip.Visited, error) {
	held := receipt.head(oplog.DeviceID(v.store.Device()))
	here, err := v.store.HashAt(ctx, oplog.Place{Device: held.Device, Seq: held.Seq})
	if err != nil || here != held.Hash {
		return gossip.Visited{}, err
	}
	return gossip.Visited{InStep: isInStep, Own: held.Seq}, recordPhotos(ctx, v.store, receipt)
}

// Answer stores what she has sent before it answers, so that the answer is her receipt.
func (v visits) Answer(ctx context.Context, asker oplog.DeviceID, request []byte) ([]byte, gossip.Visited, error) {
	i := &importer{ctx: ctx, store: v.store, noReceipt: true, refusesExcerpt: true}
	if err := i.takeBytes(request); err != nil {
		return nil, gossip.Visited{}, err
	}
	if i.held == nil || i.held.From != asker {
		return nil, gossip.Visited{}, errNotAsExpected
	}
	e, err := envelopeFor(ctx, v.store, oplog.Place{Device: asker}, i.held, Exporting{})
	if err != nil {
		return nil, gossip.Visited{}, err
	}
	answer, err := e.unfinished()
	reached := Contents{Held: e.answer.Reached}
	isInStep := e.contents.Entries == 0 && e.answer.Excerpt.Complete
	return append(answer, itemEnd), gossip.Visited{InStep: isInStep, Own: reached.head(e.contents.From).Seq}, err
}

// takeBytes imports a bundle that is not encrypted.
func (i *importer) takeBytes(bundle []byte) error {
	system, _, err := i.store.Identity(i.ctx)
	if err != nil {
		return err
	}
	return i.take(func(use func(*bufio.Reader, Contents) error) error {
		r := bufio.NewReader(bytes.NewReader(bundle))
		c, err := readContents(r)
		switch {
		case err != nil:
			return err
		case c.System != system:
			return errForeign
		}
		return use(r, c)
	}, !i.isFromStranger)
}

// visited notes a visit as a link that has ended. It must not block.
func (s *Service) visited(peer oplog.DeviceID, v gossip.Visited) {
	isLevel := v.InStep && s.admission.counts(peer)
	if isLevel {
		s.note(TroubleNone, "")
		s.heard(peer, false)
	}
	s.notice(gossip.Notice{Notice: replica.Notice{Kind: replica.PeerLeft, Peer: peer, Seq: v.Own, Level: isLevel}})
}

// serviceVisits keeps the service's members up to date with each visit, before that is reported.
type serviceVisits struct {
	visits
	s *Service
}

// Ask is never in step if it shows that she has a full role, because she then lacks most of the records.
func (v serviceVisits) Ask(ctx context.Context, source oplog.DeviceID, isKnown bool, swap func([]byte) ([]byte, error)) (gossip.Visited, error) {
	self := oplog.DeviceID(v.s.self)
	v.s.wasPartial.CompareAndSwap(false, v.s.admission.Standing(self) == replica.Partial)
	visited, err := v.visits.Ask(ctx, source, isKnown, swap)
	changed, failed := v.s.admission.refresh(ctx)
	if changed {
		v.s.onChange(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}})
	}
	visited.InStep = visited.InStep && v.s.admission.Standing(self) == replica.Partial
	return visited, errors.Join(err, failed)
}
