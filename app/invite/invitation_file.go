package invite

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"errors"
	"io"
	"os"
	"regexp"
)

// MaxText bounds the text of an invitation, in bytes.
const MaxText = 16 << 10

const (
	markerLine = "settle records 1"
	lineLength = 76
)

var marker = regexp.MustCompile(`\nend\r?\n(` + markerLine + `\r?\n)`)

// splitFile returns the text at the start, and where the records begin. That is 0 if there are none.
func splitFile(r *bufio.Reader) (text []byte, records int, err error) {
	text, err = r.Peek(MaxText + 1)
	if at := marker.FindSubmatchIndex(text); at != nil {
		return text[:at[2]], at[3], nil
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return text, 0, err
}

// ReadFile returns a file's text without its records. The text is cut off one byte after [MaxText].
func ReadFile(path string) (text []byte, hasRecords bool, err error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, false, err
	}
	defer func() { _ = f.Close() }() // it was only read
	text, records, err := splitFile(bufio.NewReaderSize(f, MaxText+1))
	return text, records > 0, err
}

// RecordsIn returns the transfer file inside an invitation. Any other file is passed through.
func RecordsIn(file io.Reader) io.Reader {
	r := bufio.NewReaderSize(file, 64<<10)
	if _, records, _ := splitFile(r); records > 0 { // whoever reads on meets the same error
		_, _ = r.Discard(records) // these bytes are in the buffer
		return untilDamage{base64.NewDecoder(base64.StdEncoding, r)}
	}
	return r
}

// untilDamage ends at bad base 64, which decryption then reports like any other incomplete file.
type untilDamage struct{ io.Reader }

func (u untilDamage) Read(p []byte) (int, error) {
	n, err := u.Reader.Read(p)
	if _, bad := errors.AsType[base64.CorruptInputError](err); bad || errors.Is(err, io.ErrUnexpectedEOF) {
		err = io.EOF
	}
	return n, err
}

// WriteFile writes an invitation's text, and then the transfer file that records writes.
func WriteFile(file io.Writer, text []byte, records func(io.Writer) error) error {
	out := bufio.NewWriter(file)
	if _, err := out.Write(append(bytes.Clone(text), markerLine+"\n"...)); err != nil {
		return err
	}
	encoded := base64.NewEncoder(base64.StdEncoding, &lineWrapper{out: out})
	if err := records(encoded); err != nil {
		return err
	}
	return errors.Join(encoded.Close(), out.WriteByte('\n'), out.Flush())
}

// lineWrapper breaks text into lines that mail systems leave alone.
type lineWrapper struct {
	out     *bufio.Writer
	written int
}

func (l *lineWrapper) Write(p []byte) (int, error) {
	for n, c := range p {
		err := l.out.WriteByte(c)
		if l.written++; err == nil && l.written%lineLength == 0 {
			err = l.out.WriteByte('\n')
		}
		if err != nil {
			return n, err
		}
	}
	return len(p), nil
}
