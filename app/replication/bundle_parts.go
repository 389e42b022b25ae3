package replication

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"slices"

	"settle.example/settle/app/replication/folder"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// A file for members of both kinds has several bundles, each encrypted again: an envelope for each partial computer, and
// last the one for full computers. Every member can open the outer layer, so an earlier version says that it is too old.
const (
	partsVersion = 3
	maxEnvelope  = 64 << 20
)

// encryptParts returns a writer for the full computers' bundle.
func encryptParts(out io.Writer, to sqlite.Recipients, envelopes []folder.Envelope) (io.WriteCloser, error) {
	if len(to.Partial) == 0 {
		return identity.EncryptFile(out, to.Full)
	}
	outer, err := identity.EncryptFile(out, slices.AppendSeq(slices.Clone(to.Full), maps.Values(to.Partial)))
	if err != nil {
		return nil, err
	}
	envelopes = slices.DeleteFunc(slices.Clone(envelopes), func(e folder.Envelope) bool { return to.Partial[e.For] == identity.Recipient{} })
	if _, err := outer.Write(binary.BigEndian.AppendUint32([]byte(firstLine(partsVersion)), uint32(len(envelopes)))); err != nil {
		return nil, err
	}
	for _, i := range rand.Perm(len(envelopes)) {
		part, err := identity.EncryptBytes(envelopes[i].Plain, to.Partial[envelopes[i].For])
		if err != nil {
			return nil, err
		}
		if _, err := outer.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(part))), part...)); err != nil {
			return nil, err
		}
	}
	inner, err := identity.EncryptFile(outer, to.Full)
	return nestedWriter{inner, outer}, err
}

type nestedWriter struct {
	io.WriteCloser
	outer io.Closer
}

func (w nestedWriter) Close() error { return errors.Join(w.WriteCloser.Close(), w.outer.Close()) }

// decryptBundle returns the bundle in a file that is for these keys. It fails as identity.DecryptFile does.
func decryptBundle(in io.Reader, keys []identity.Key) (*bufio.Reader, error) {
	const buffer = 64 << 10
	plain, err := identity.DecryptFile(in, keys...)
	if err != nil {
		return nil, err
	}
	r := bufio.NewReaderSize(plain, buffer)
	if line, _ := r.Peek(len(firstLine(partsVersion))); string(line) != firstLine(partsVersion) {
		return r, nil // its header reports any damage
	}
	f := fields{r: r}
	f.fill(make([]byte, len(firstLine(partsVersion))))
	count := f.u32()
	for range min(count, identity.MaxReaders) {
		part := f.sized(maxEnvelope)
		if f.err != nil {
			break
		}
		if plain, err = identity.DecryptFile(bytes.NewReader(part), keys...); !errors.Is(err, identity.ErrNotForYou) {
			return bufio.NewReaderSize(plain, buffer), tornPart(err)
		}
	}
	if f.err != nil || count > identity.MaxReaders {
		return nil, errTorn
	}
	plain, err = identity.DecryptFile(r, keys...)
	return bufio.NewReaderSize(plain, buffer), tornPart(err)
}

func tornPart(err error) error {
	if errors.Is(err, identity.ErrDamaged) {
		return errTorn
	}
	return err
}
