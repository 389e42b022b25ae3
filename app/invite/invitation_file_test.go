package invite_test

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"settle.example/settle/app/invite"
	"settle.example/settle/internal/test/expect"
)

func FuzzRecords(f *testing.F) {
	for _, seed := range []string{"", "\nend\nsettle records 1\nQUJD*", strings.Repeat("\x00\xff\n", invite.MaxText)} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, records []byte) {
		_, err := io.ReadAll(invite.RecordsIn(bytes.NewReader(records)))
		expect.NoError(t, err)

		var file strings.Builder
		expect.NoError(t, invite.WriteFile(&file, []byte("code\nend\n"), func(w io.Writer) error {
			_, err := w.Write(records)
			return err
		}))
		for _, lineEnd := range []string{"\n", "\r\n"} {
			got, err := io.ReadAll(invite.RecordsIn(strings.NewReader(strings.ReplaceAll(file.String(), "\n", lineEnd))))
			expect.NoError(t, err)
			expect.Equal(t, string(got), string(records))
		}
	})
}
