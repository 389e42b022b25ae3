package cli

import (
	"errors"
	"os"
	"strings"

	"golang.org/x/term"

	"settle.example/settle/app/setup"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// PassphraseFile is the environment variable that names a file whose first line is the passphrase of the data folder.
const PassphraseFile = "SETTLE_PASSPHRASE_FILE"

// SavedPassphrase is the first line of a file.
type SavedPassphrase struct {
	Words string // whichever program saved them
	bytes string // up to 0.12.0, keys were locked with these, including any byte-order mark
}

// ReadPassphrase returns an empty passphrase if no file is named.
func ReadPassphrase(path string) (SavedPassphrase, error) {
	if path == "" {
		return SavedPassphrase{}, nil
	}
	file, err := os.ReadFile(path)
	if err != nil {
		return SavedPassphrase{}, core.Errorf(core.NotFound, "Settle cannot read the passphrase from %s. Check the file name.", path)
	}
	// In Windows, "echo words > file" saves a space after the words.
	return SavedPassphrase{Words: strings.TrimSpace(firstLine(disk.DecodeText(file))), bytes: firstLine(string(file))}, nil
}

func firstLine(text string) string {
	first, _, _ := strings.Cut(text, "\n")
	return strings.TrimSuffix(first, "\r")
}

// Try opens something with the words or, if they are wrong, with the bytes.
func (p SavedPassphrase) Try(open func(passphrase string) error) error {
	err := open(p.Words)
	if errors.Is(err, identity.ErrPassphrase) && p.bytes != p.Words {
		return open(p.bytes)
	}
	return err
}

// Unlocking opens the store with the passphrase in SETTLE_PASSPHRASE_FILE. If it needs another, it prompts once at the
// terminal and retries.
func (e *Env) Unlocking(open func(o sqlite.Options) error) error {
	given, err := ReadPassphrase(os.Getenv(PassphraseFile))
	if err != nil {
		return err
	}
	err = given.Try(func(passphrase string) error { return open(setup.Options(e.Now, passphrase)) })
	if !errors.Is(err, core.ErrLocked) {
		return err
	}
	if given.Words == "" && AtTerminal() {
		passphrase, err := e.askToUnlock(err)
		if err != nil {
			return err
		}
		return open(setup.Options(e.Now, passphrase))
	}
	return core.Errorf(core.Locked, "%s Put the passphrase on the first line of a file that only you can "+
		"read. Then set %s to the name of that file.", core.Sentence(err), PassphraseFile)
}

// askToUnlock asks for the passphrase that locked wants. A new one is typed twice.
func (e *Env) askToUnlock(locked error) (string, error) {
	if own, ok := errors.AsType[*core.Error](locked); ok && own.Field == core.FieldNewPassphrase {
		e.Say("%s", own.Message)
		return e.AskNewPassphrase()
	}
	return e.ask("Passphrase: ")
}

// NowAsUsage makes --now on a real system a usage error, the exit code that scripts expect of join and restore.
func NowAsUsage(o sqlite.Options) sqlite.Options {
	if o.RefuseReal != nil {
		o.RefuseReal = core.Errorf(core.Invalid, "%s", core.Sentence(o.RefuseReal))
	}
	return o
}

// ask reads a line from the terminal without showing it.
func (e *Env) ask(prompt string) (string, error) {
	if _, err := e.Err.Write([]byte(prompt)); err != nil {
		return "", err
	}
	b, err := term.ReadPassword(int(os.Stdin.Fd()))
	e.Say("")
	if err != nil {
		return "", core.Errorf(core.Invalid, "No passphrase was entered.")
	}
	return string(b), nil
}

// AskNewPassphrase asks twice, and fails if the answers differ or there is no terminal.
func (e *Env) AskNewPassphrase() (string, error) {
	if !AtTerminal() {
		return "", UsageError{Err: errors.New("this command cannot ask for a passphrase because it is not running in a " +
			"terminal. Use --passphrase-file instead")}
	}
	first, err := e.ask("New passphrase: ")
	if err != nil {
		return "", err
	}
	again, err := e.ask("Confirm new passphrase: ")
	if err == nil && first != again {
		err = core.Errorf(core.Invalid, "The passphrases do not match, so nothing was changed. Try again.")
	}
	return first, err
}
