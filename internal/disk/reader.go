package disk

import (
	"errors"
	"io"
)

// Reader remembers a failure to read. Decoders report one as damage, although the file may be sound.
type Reader struct {
	From io.Reader
	Err  error // the first
}

// Read implements [io.Reader].
func (r *Reader) Read(b []byte) (int, error) {
	n, err := r.From.Read(b)
	if r.Err == nil && !errors.Is(err, io.EOF) {
		r.Err = err
	}
	return n, err
}
