package main

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite"
)

const savedWords = "a £5 café for Siân"

// eachSavedPassphrase runs a test in a folder with words.txt, as each program saves it, and plain.txt.
func eachSavedPassphrase(t *testing.T, test func(t *testing.T, file string)) {
	t.Setenv("SETTLE_KEYRING", "off")
	for program, saves := range map[string]struct {
		as     encoding.Encoding
		ending string
	}{
		"Notepad":      {unicode.UTF8BOM, ""},
		"Out-File":     {unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "\r\n"},
		"big-endian":   {unicode.UTF16(unicode.BigEndian, unicode.UseBOM), "\r\nA second line"},
		"Set-Content":  {charmap.Windows1252, "\r\n"},
		"echo to file": {unicode.UTF8, " \r\n"},
	} {
		t.Run(program, func(t *testing.T) {
			t.Chdir(t.TempDir())
			t.Setenv(cli.PassphraseFile, "")
			file, err := saves.as.NewEncoder().String(savedWords + saves.ending)
			expect.NoError(t, err)
			expect.NoError(t, os.WriteFile("words.txt", []byte(file), 0o600))
			expect.NoError(t, os.WriteFile("plain.txt", []byte(savedWords+"\n"), 0o600))
			test(t, file)
		})
	}
}

func TestAPassphraseIsTheWordsInItsFile(t *testing.T) {
	eachSavedPassphrase(t, func(t *testing.T, _ string) {
		answerOf(t, 0, "--data=data", "--json", "found", "--system=Trial", "--org=RA2", "--person=Ada Price",
			"--recovery=key.txt", "--passphrase-file=words.txt")
		answerOf(t, 0, "--data=data", "--json", "backup", "saved.backup")
		answerOf(t, 0, "--data=data", "--json", "passphrase", "set", "--passphrase-file=words.txt")
		answerOf(t, 0, "--data=new", "--json", "restore", "saved.backup", "--recovery=key.txt", "--passphrase-file=plain.txt")
		t.Setenv(cli.PassphraseFile, "plain.txt")
		answerOf(t, 0, "--data=data", "--json", "rooms")
	})
}

func TestWhatWasLockedWithAFilesBytesStillOpens(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	eachSavedPassphrase(t, func(t *testing.T, file string) {
		firstLine, _, _ := strings.Cut(file, "\n")
		firstLine = strings.TrimSuffix(firstLine, "\r")
		founding := setup.Founding{System: "Trial", Org: "RA2", Person: "Ada Price", Recovery: "key.txt", Passphrase: firstLine}
		s, err := setup.Found(t.Context(), "data", ref, founding, sqlite.Options{Passphrase: firstLine})
		expect.NoError(t, err)
		expect.NoError(t, s.Close())
		t.Setenv(cli.PassphraseFile, "words.txt")
		answerOf(t, 0, "--data=data", "--json", "backup", "saved.backup")
		answerOf(t, 0, "--data=data", "--json", "restore", "saved.backup")
		answerOf(t, 0, "--data=new", "--json", "restore", "saved.backup", "--recovery=key.txt", "--passphrase-file=words.txt")
	})
}
