package sqlite

import (
	"strings"
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
)

func FuzzPassedKeys(f *testing.F) {
	f.Add(passedKey{boxSum{1}, identity.FileKey{2}}.String() + "\nzz\n00")
	f.Add(strings.Repeat("ab", 16))
	f.Fuzz(func(t *testing.T, text string) {
		keys, lower := map[boxSum][]identity.FileKey{}, strings.ToLower(text)
		addFileKeys(keys, text)
		for box, some := range keys {
			for _, key := range some {
				if line := (passedKey{box, key}).String(); !strings.Contains(lower, line) {
					t.Errorf("%s is not in the text", line)
				}
			}
		}
		if readers := readersIn(map[core.Field]string{core.FieldLetterReaders: text}); len(readers) > len(text)/32 {
			t.Errorf("got %d readers from %d bytes", len(readers), len(text))
		}
	})
}
