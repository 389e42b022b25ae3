package identity

import (
	"bytes"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"
	"unicode"

	"settle.example/settle/internal/disk"
	"settle.example/settle/sync/oplog"
)

// Recovery holds the keys that restore a system. It is written to a file once, when the system is founded, and kept
// apart from every computer.
type Recovery struct {
	Name   string    // the system's, for people; it is not read back
	Made   time.Time // for people; it is not read back
	System oplog.Hash
	Root   SigningKey
	Rings  []Key // of the trusts' recovery rings, at most MaxRecoveryRings

	// Backups is the only key in a file that stands in for a lost one. It opens later backups, and the [Spare] in each.
	Backups Key
}

// IsReplacement reports whether the file only opens later backups.
func (r Recovery) IsReplacement() bool { return r.Backups.secret != nil }

// MaxRecoveryRings bounds the rings of a recovery file.
const MaxRecoveryRings = 64

const (
	recoveryMax   = 32 << 10
	recoveryBegin = "settle recovery 1"
	recoveryAny   = "settle recovery "
	recoveryEnd   = "end"
	tagRecovery   = "settle/recovery/1"
	checkSize     = 3 // bytes; with the 32 of a key these make 14 groups of 4 letters
)

var errRecoveryNoKey = errors.New("a recovery file must contain the system's master key and no more than 64 recovery keys " +
	"for trusts")

// WriteRecovery writes a new recovery file, readable by its owner alone and on
// the disk when it returns. It never overwrites a file. With a passphrase the
// keys are encrypted. It fails with ErrWeakPassphrase or the disk's error.
func WriteRecovery(path string, r Recovery, passphrase string) error {
	text, err := FormatRecovery(r, passphrase)
	if err != nil {
		return err
	}
	if err := writeNew(path, text); err != nil {
		return fmt.Errorf("cannot save the recovery file: %w", err)
	}
	return nil
}

// writeNew creates a file durably, readable only by its owner. It never overwrites, and removes a partial file.
func writeNew(path string, text []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err = errors.Join(err, f.Sync(), f.Close(), Belong(path)); err == nil {
		err = syncDir(filepath.Dir(path))
	}
	if err != nil {
		_ = os.Remove(path)
	}
	return err
}

// ReadRecovery reads a recovery file, which may have been typed into any editor; see ParseRecovery.
func ReadRecovery(path, passphrase string) (Recovery, error) {
	file, err := readRecoveryFile(path)
	if err != nil {
		return Recovery{}, err
	}
	return ParseRecovery([]byte(disk.DecodeText(file)), passphrase)
}

func readRecoveryFile(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("cannot open the recovery file: %w", err)
	}
	defer func() { _ = f.Close() }()
	file, err := io.ReadAll(io.LimitReader(f, recoveryMax+1))
	if err != nil {
		return nil, fmt.Errorf("cannot read the recovery file: %w", err)
	}
	return file, nil
}

// FormatRecovery returns the text of a recovery file: what it is, for people, and
// then one line for each key, which can be typed in from paper.
func FormatRecovery(r Recovery, passphrase string) ([]byte, error) {
	var preface, mainKey string
	switch {
	case r.IsReplacement():
		preface, mainKey = replacementPreface, keyLine("backups", r.Backups.secret().raw)
	case r.Root.secret != nil && len(r.Rings) <= MaxRecoveryRings:
		preface, mainKey = recoveryPreface, keyLine("root", r.Root.Seed())
	default:
		return nil, errRecoveryNoKey
	}

	var keys strings.Builder
	fmt.Fprintf(&keys, "%s\n%s\n%s\n", recoveryBegin, keyLine("system", r.System), mainKey)
	for _, k := range r.Rings {
		if k.secret == nil {
			return nil, errRecoveryNoKey
		}
		fmt.Fprintln(&keys, keyLine("ring", k.secret().raw))
	}
	fmt.Fprintln(&keys, recoveryEnd)

	var out bytes.Buffer
	fmt.Fprintf(&out, preface+recoveryAdvice, oneLine(r.Name), r.Made.Format("2 January 2006"))
	if passphrase == "" {
		out.WriteString(keys.String())
		return out.Bytes(), nil
	}
	sealed, err := protect([]byte(keys.String()), passphrase)
	if err != nil {
		return nil, err
	}
	if err := writeArmoured(&out, sealed); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

const recoveryPreface = `SETTLE RECOVERY FILE

This is the master key for the Settle system "%s".
It was created on %s.

Anyone who has this file can appoint new registrars (who manage access) and
unlock a lost computer's data. No backup opens on another computer without it.
`

const replacementPreface = `SETTLE RECOVERY FILE

This replaces a lost recovery file for the Settle system "%s".
It was created on %s.

Anyone who has this file can restore the later backups of each computer whose
owner has agreed to use it. It cannot appoint a registrar.
`

const recoveryAdvice = `
* Print this file and keep the paper in a safe. Then delete the file from
  this computer.
* Do not send it by email, and do not keep it on a shared drive.
* To use it, choose this file in Settle, or type in the lines below from
  your printed copy.

`

// oneLine keeps a name from looking like a part of the file.
func oneLine(name string) string {
	name = strings.Map(func(c rune) rune {
		if !unicode.IsPrint(c) || c == unicode.ReplacementChar {
			return ' '
		}
		return c
	}, name)
	if runes := []rune(name); len(runes) > 60 {
		name = string(runes[:60]) + "…"
	}
	return name
}

// keyLine is a label and 32 bytes with a check, as 14 groups of 4 letters.
func keyLine(label string, value [32]byte) string {
	letters := base32.StdEncoding.EncodeToString(append(value[:], lineCheck(label, value)...))
	var line strings.Builder
	fmt.Fprintf(&line, "%-7s", label)
	for ; letters != ""; letters = letters[4:] {
		line.WriteString(" " + letters[:4])
	}
	return line.String()
}

func lineCheck(label string, value [32]byte) []byte {
	sum := sha256.Sum256(append([]byte(tagRecovery+label), value[:]...))
	return sum[:checkSize]
}

// Format hides the secrets from every verb of fmt.
func (r Recovery) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, "[recovery keys]") }

// LogValue hides the secrets from slog.
func (r Recovery) LogValue() slog.Value { return slog.StringValue("[recovery keys]") }
