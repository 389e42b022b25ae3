package main

import (
	"errors"
	"os"

	"golang.org/x/term"

	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// passphraseFile is the environment variable that names a file whose first line is the passphrase of the data folder.
const passphraseFile = "SETTLE_PASSPHRASE_FILE"

// unlocking opens the store with the passphrase in SETTLE_PASSPHRASE_FILE. If it needs another, it prompts once at the
// terminal and retries.
func (e *env) unlocking(open func(o sqlite.Options) error) error {
	passphrase, err := firstLine(os.Getenv(passphraseFile))
	if err != nil {
		return err
	}
	err = open(setup.Options(e.now, passphrase))
	if !errors.Is(err, marketplace.ErrLocked) {
		return err
	}
	if passphrase == "" && atTerminal() {
		if passphrase, err = e.askToUnlock(err); err != nil {
			return err
		}
		return open(setup.Options(e.now, passphrase))
	}
	return marketplace.Errorf(marketplace.Locked, "%s Put the passphrase on the first line of a file that only you can "+
		"read. Then set %s to the name of that file.", marketplace.Sentence(err), passphraseFile)
}

// askToUnlock asks for the passphrase that locked wants. A new one is typed twice.
func (e *env) askToUnlock(locked error) (string, error) {
	if own, ok := errors.AsType[*marketplace.Error](locked); ok && own.Field == marketplace.FieldNewPassphrase {
		e.say("%s", own.Message)
		return e.askTwice()
	}
	return e.ask("Passphrase: ")
}

// nowAsUsage makes --now on a real system a usage error, the exit code that scripts expect of join and restore.
func nowAsUsage(o sqlite.Options) sqlite.Options {
	if o.RefuseReal != nil {
		o.RefuseReal = marketplace.Errorf(marketplace.Invalid, "%s", marketplace.Sentence(o.RefuseReal))
	}
	return o
}

func atTerminal() bool { return term.IsTerminal(int(os.Stdin.Fd())) }

// ask reads a line from the terminal without showing it.
func (e *env) ask(prompt string) (string, error) {
	if _, err := e.err.Write([]byte(prompt)); err != nil {
		return "", err
	}
	b, err := term.ReadPassword(int(os.Stdin.Fd()))
	e.say("")
	if err != nil {
		return "", marketplace.Errorf(marketplace.Invalid, "No passphrase was entered.")
	}
	return string(b), nil
}
