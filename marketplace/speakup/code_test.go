package speakup

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestACodeShowsEveryWrongLetter(t *testing.T) {
	code := newCode()
	letters, err := parseCode("\ufeff " + strings.ToLower(strings.ReplaceAll(code, "-", " – ")) + "\r\n")
	expect.NoError(t, err)
	expect.Equal(t, letters, strings.ReplaceAll(code, "-", ""))
	for i := range letters {
		for _, c := range codeAlphabet + "O1" {
			typed := letters[:i] + string(c) + letters[i+1:]
			_, err := parseCode(typed)
			expect.Equal(t, err == nil, typed == letters, typed)
		}
	}
}

func FuzzCode(f *testing.F) {
	f.Add("aaaa-aaaa-aaaa-aaaa-aaaa")
	f.Add("AAAAAAAAAéAAAAAAAAA")
	f.Fuzz(func(t *testing.T, typed string) {
		letters, err := parseCode(typed)
		expect.Equal(t, len(letters) == codeLength, err == nil)
	})
}
