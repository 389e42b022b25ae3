package replication

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"slices"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// A file for members of both kinds has several bundles, each encrypted again: an envelope for each partial computer, and
// last the one for full computers. Every member can open the outer layer, so an earlier version says that it is too old.
const (
	partsVersion = 3
	itemEnvelope = 'V' // a length and an encrypted bundle
	maxEnvelope  = 64 << 20
)

// encryptParts returns a writer for the full computers' bundle. envelope returns nil for a computer that gets none.
func encryptParts(out io.Writer, to sqlite.Recipients, envelope func(oplog.DeviceID) ([]byte, error)) (io.WriteCloser, error) {
	if len(to.Partial) == 0 {
		return identity.EncryptFile(out, to.Full)
	}
	readers := slices.Collect(maps.Keys(to.Partial))
	rand.Shuffle(len(readers), func(i, j int) { readers[i], readers[j] = readers[j], readers[i] })
	outer, err := outerLayer(out, slices.AppendSeq(slices.Clone(to.Full), maps.Values(to.Partial)))
	if err != nil {
		return nil, err
	}
	if _, err := io.WriteString(outer, firstLine(partsVersion)); err != nil {
		return nil, err
	}
	for _, reader := range readers {
		part, err := envelope(reader)
		if err == nil && part != nil {
			part, err = identity.EncryptBytes(part, to.Partial[reader])
		}
		if err == nil && part != nil {
			_, err = outer.Write(sizedItem(itemEnvelope, part))
		}
		if err != nil {
			return nil, err
		}
	}
	if _, err := outer.Write([]byte{itemEnd}); err != nil {
		return nil, err
	}
	inner, err := identity.EncryptFile(outer, to.Full)
	return nestedWriter{inner, outer}, err
}

// outerLayer is left out if there are too many members for one. Outsiders can then count the envelopes.
func outerLayer(out io.Writer, members []identity.Recipient) (io.WriteCloser, error) {
	if len(members) > identity.MaxReaders {
		return unclosed{out}, nil
	}
	return identity.EncryptFile(out, members)
}

type unclosed struct{ io.Writer }

func (unclosed) Close() error { return nil }

type nestedWriter struct {
	io.WriteCloser
	outer io.Closer
}

func (w nestedWriter) Close() error { return errors.Join(w.WriteCloser.Close(), w.outer.Close()) }

// decryptBundle returns the bundle in a file that is for these keys, of which the first is the present one. It fails
// as identity.DecryptFile does.
func decryptBundle(in io.Reader, keys []identity.Key) (*bufio.Reader, error) {
	const buffer = 64 << 10
	hasParts := func(r *bufio.Reader) bool {
		line, _ := r.Peek(len(firstLine(partsVersion))) // what reads it next reports any damage
		return string(line) == firstLine(partsVersion)
	}
	var plain io.Reader
	r := bufio.NewReaderSize(in, buffer)
	if !hasParts(r) {
		outer, err := identity.DecryptFile(r, keys...)
		if err != nil {
			return nil, err
		}
		if r = bufio.NewReaderSize(outer, buffer); !hasParts(r) {
			return r, nil
		}
	}
	var err error
	f := fields{r: r}
	f.fill(make([]byte, len(firstLine(partsVersion))))
	var forFormerKey io.Reader // the file may also have one for the present key
	for range oplog.MaxDevices {
		switch kind, err := r.ReadByte(); {
		case err == nil && kind == itemEnd:
			if plain, err = identity.DecryptFile(r, keys...); errors.Is(err, identity.ErrNotForYou) && forFormerKey != nil {
				plain, err = forFormerKey, nil
			}
			return bufio.NewReaderSize(plain, buffer), tornPart(err)
		case err != nil || kind != itemEnvelope:
			return nil, errTorn
		}
		part := f.sized(maxEnvelope)
		if f.err != nil {
			return nil, errTorn
		}
		if plain, err = identity.DecryptFile(bytes.NewReader(part), keys[0]); !errors.Is(err, identity.ErrNotForYou) {
			return bufio.NewReaderSize(plain, buffer), tornPart(err)
		}
		if plain, err = identity.DecryptFile(bytes.NewReader(part), keys[1:]...); err == nil {
			forFormerKey = plain
		}
	}
	return nil, errTorn
}

func tornPart(err error) error {
	if errors.Is(err, identity.ErrDamaged) {
		return errTorn
	}
	return err
}
