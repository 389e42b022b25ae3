package replication

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"time"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// ImportPlain takes in a bundle as it is before it is encrypted.
func ImportPlain(ctx context.Context, store *sqlite.Store, plain []byte) (Imported, error) {
	r := bufio.NewReader(bytes.NewReader(plain))
	c, err := readContents(r)
	if err != nil {
		return Imported{}, err
	}
	i := importer{ctx: ctx, store: store, r: r}
	i.done.Contents = c
	err = i.run()
	return i.done, err
}

// IdleSince is Peer.idleSince.
func IdleSince(p, was Peer, now time.Time) time.Time { return p.idleSince(was, now) }

// Copied is Status.copied.
func Copied(s Status, due sqlite.Renewal, twin, now time.Time) bool { return s.copied(due, twin, now) }

// Replaced is the nodes whose confirmations no longer count.
var Replaced = replaced

// Visit has a partial computer visit a source, without a network. pass can watch or break each message.
func Visit(ctx context.Context, asker, source *sqlite.Store, pass func(message []byte) ([]byte, error)) (gossip.Visited, error) {
	from := oplog.DeviceID(source.Device())
	known, err := asker.Admission(ctx, from)
	if err != nil {
		return gossip.Visited{}, err
	}
	return newVisits(asker).Ask(ctx, from, known == sqlite.AdmissionMember, func(request []byte) (answer []byte, err error) {
		if request, err = pass(request); err != nil {
			return nil, err
		}
		if answer, _, err = newVisits(source).Answer(ctx, oplog.DeviceID(asker.Device()), request); err != nil {
			return nil, err
		}
		return pass(answer)
	})
}

// Readable returns all that a computer's keys open in a file.
func Readable(ctx context.Context, store *sqlite.Store, file []byte) ([]byte, error) {
	keys, err := keysOf(ctx, store, nil)
	if err != nil {
		return nil, err
	}
	r, err := decryptBundle(bytes.NewReader(file), keys)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

// Seal encrypts a bundle with envelopes.
var Seal = transfer{}.Seal
