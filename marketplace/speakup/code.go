package speakup

import (
	"crypto/ecdh"
	"crypto/ed25519"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha512"
	"strings"
	"unicode"

	"settle.example/settle/marketplace/core"
)

// A code is 19 random letters (86 bits) and a check letter. The alphabet omits I, L and O, which are misread in
// handwriting. Its size is prime, so the check detects any wrong letter and any two swapped letters.
const (
	codeAlphabet = "ABCDEFGHJKMNPQRSTUVWXYZ"
	codeLength   = 20
	codeGroup    = 4
	codeRounds   = 1 << 14 // of PBKDF2, which makes a guess cost about as much as one in 100 bits
)

func newCode() string {
	var letters string
	for len(letters) < codeLength-1 {
		if c := rand.Text()[:1]; strings.Contains(codeAlphabet, c) {
			letters += c
		}
	}
	letters += checkLetter(letters)
	var groups []string
	for i := 0; i < codeLength; i += codeGroup {
		groups = append(groups, letters[i:i+codeGroup])
	}
	return strings.Join(groups, "-")
}

func checkLetter(letters string) string {
	sum := 0
	for i, c := range letters {
		sum += (i + 1) * strings.IndexRune(codeAlphabet, c)
	}
	return string(codeAlphabet[sum%len(codeAlphabet)])
}

// parseCode returns a code's letters. It ignores case, spaces and dashes. Its errors never repeat the input.
func parseCode(typed string) (string, error) {
	letters := strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.In(r, unicode.Pd, unicode.Cf) {
			return -1
		}
		return unicode.ToUpper(r)
	}, typed)
	if len(letters) != codeLength || strings.Trim(letters, codeAlphabet) != "" {
		return "", core.Errorf(core.Invalid, "Enter the 20 letters of your code. "+
			"Codes do not contain numbers or the letters I, L or O.")
	}
	if checkLetter(letters[:codeLength-1]) != letters[codeLength-1:] {
		return "", core.Errorf(core.Invalid, "There is a mistake in this code. Check each letter and try again.")
	}
	return letters, nil
}

// keysOf derives the writer's keys for decrypting and for signing.
func keysOf(code string) (secret [32]byte, signer ed25519.PrivateKey, err error) {
	letters, err := parseCode(code)
	if err != nil {
		return secret, nil, err
	}
	both, err := pbkdf2.Key(sha512.New, letters, []byte("settle/concern-code/1"), codeRounds, 64)
	if err != nil {
		return secret, nil, err
	}
	return [32]byte(both[:32]), ed25519.NewKeyFromSeed(both[32:]), nil
}

func publicKey(secret [32]byte) [32]byte {
	key, err := ecdh.X25519().NewPrivateKey(secret[:])
	if err != nil {
		return [32]byte{} // X25519 is disabled; sealing to this key fails
	}
	return [32]byte(key.PublicKey().Bytes())
}
