package identity

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"filippo.io/age"

	"settle.example/settle/internal/test/expect"
)

func TestStanzasOpenExactlyAsInTheAgeLibrary(t *testing.T) {
	key, err := newKey(clamp([32]byte{7, 7, 7}))
	expect.Equal(t, err == nil, true)
	library, fileKey := key.AgeIdentity(), []byte("sixteen byte key")
	for name, spoil := range map[string]func(*age.Stanza){
		"sound":          func(*age.Stanza) {},
		"another type":   func(s *age.Stanza) { s.Type = "scrypt" },
		"no share":       func(s *age.Stanza) { s.Args = nil },
		"two shares":     func(s *age.Stanza) { s.Args = append(s.Args, s.Args[0]) },
		"short share":    func(s *age.Stanza) { s.Args[0] = s.Args[0][:40] },
		"spare bits set": func(s *age.Stanza) { s.Args[0] = s.Args[0][:42] + "B" },
		"low order":      func(s *age.Stanza) { s.Args[0] = strings.Repeat("A", 43) },
		"long body":      func(s *age.Stanza) { s.Body = append(s.Body, 0) },
		"changed body":   func(s *age.Stanza) { s.Body[0]++ },
	} {
		for _, to := range []age.Recipient{library.Recipient(), key.Recipient()} {
			stanzas, err := to.Wrap(fileKey)
			expect.Equal(t, err == nil, true)
			spoil(stanzas[0])
			want, wantErr := library.Unwrap(stanzas)
			got, err := key.secret().Unwrap(stanzas)
			sameError := errors.Is(err, age.ErrIncorrectIdentity) == errors.Is(wantErr, age.ErrIncorrectIdentity)
			if !bytes.Equal(got, want) || !sameError || (err == nil) != (name == "sound") {
				t.Errorf("%s: got %q, %v; want %q, %v", name, got, err, want, wantErr)
			}
		}
	}
}
