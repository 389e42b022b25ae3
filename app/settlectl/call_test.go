package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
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

// interrupt is a context that is cancelled once it has been checked a number of times.
type interrupt struct {
	context.Context

	left atomic.Int64
}

func (c *interrupt) Err() error {
	if c.left.Add(-1) < 0 {
		return context.Canceled
	}
	return nil
}

func TestAStoppedCommandSendsEveryRequestOrSaysItSentNone(t *testing.T) {
	dir := t.TempDir()
	call := func(ctx context.Context, command string, more ...string) (code int, printed string) {
		var out bytes.Buffer
		args := append([]string{"--data", filepath.Join(dir, "data"), "--now=2027-01-04T09:00:00Z"}, strings.Fields(command)...)
		code = call((&cli.Env{Ctx: ctx, Out: &out, Err: &out}), append(args, more...))
		return code, out.String()
	}
	do := func(command string, more ...string) string {
		code, printed := call(t.Context(), command, more...)
		expect.Equal(t, code, cli.ExitDone, printed)
		return printed
	}
	do("found --system Trial --org RA2 --person Ada --rehearsal --no-require-approval")
	do("member add --org RA2 --name Joan --roles volunteer")
	for kind, rows := range map[string]string{
		"rooms":    "ref,outcode,rent,supply\nR1,GU2,90,home\nR2,GU2,95,home",
		"arrivals": "Name,Arrival,Nights,Profession\nAsha Guest,2027-02-01,28,Nurse\nBen Guest,2027-02-03,28,Nurse",
		"offers":   "kind,volunteer,capacity\nBuddy,Joan,2",
	} {
		file := filepath.Join(dir, kind+".csv")
		expect.NoError(t, os.WriteFile(file, []byte(rows), 0o600))
		do("import", kind, file)
	}
	for command, list := range map[string]string{"place": "bookings", "match --kind buddy": "pairings"} {
		printed := ""
		for checks := int64(0); !strings.Contains(do(list), " Guest"); checks += 1 + checks/4 {
			if checks > 0 && !strings.Contains(printed, "No requests were sent.") || checks > 1e6 {
				t.Fatalf("%s sent nothing within %d checks, and printed: %s", command, checks, printed)
			}
			ctx := &interrupt{Context: t.Context()}
			ctx.left.Store(checks)
			_, printed = call(ctx, command)
		}
		expect.Lacks(t, printed, "No requests were sent.")
		expect.Equal(t, strings.Count(do(list), " Guest"), 2)
	}
}
