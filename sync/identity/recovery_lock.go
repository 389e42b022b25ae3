package identity

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"filippo.io/age/armor"
)

const lockedTitle = "SETTLE LOCKED RECOVERY KEY"

const lockedPreface = lockedTitle + `

A copy of this file will not work, and nor will a printout. Only Settle on
this computer can unlock it.

To get a recovery file that works, open Settings in Settle and select "Print or
move recovery file". Or run: settlectl backup --move-recovery FOLDER

`

var errLockedCopy = errors.New("this is the locked file from the data folder, which does not work as a recovery file. " +
	"Use the file that Settle moved or printed")

// SaveRecoveryText saves the text of a recovery file in one step, replacing any file at path.
func SaveRecoveryText(path string, text []byte) error {
	return writeFile(filepath.Dir(path), filepath.Base(path), text)
}

// SaveLockedRecovery is [SaveRecoveryText] for a file that only d's key opens, so that whatever protects the key
// protects the file. It reads the file back, because the caller is about to rely on it alone.
func SaveLockedRecovery(path string, text []byte, d *Device) error {
	sealed, err := encrypt(text, []Recipient{d.Recipient()})
	if err != nil {
		return err
	}
	file := bytes.NewBufferString(lockedPreface)
	if err := writeArmoured(file, sealed); err != nil {
		return err
	}
	if err := SaveRecoveryText(path, file.Bytes()); err != nil {
		return err
	}
	_, err = ReadLockedRecovery(path, d.Key())
	return err
}

// ReadLockedRecovery returns the text that [SaveLockedRecovery] locked. It fails with ErrNotForYou or ErrDamaged.
func ReadLockedRecovery(path string, keys ...Key) ([]byte, error) {
	file, err := readRecoveryFile(path)
	if err != nil {
		return nil, err
	}
	sealed, found, err := readArmoured(file)
	if err != nil || !found {
		return nil, ErrDamaged
	}
	return decrypt(sealed, ageIdentities(keys))
}

func writeArmoured(to io.Writer, sealed []byte) error {
	w := armor.NewWriter(to)
	if _, err := w.Write(sealed); err != nil {
		return err
	}
	return w.Close()
}

// readArmoured returns the encrypted part that follows a file's words for people, if it has one.
func readArmoured(text []byte) (sealed []byte, found bool, err error) {
	start := bytes.Index(text, []byte(armor.Header))
	if start < 0 {
		return nil, false, nil
	}
	if sealed, err = io.ReadAll(armor.NewReader(bytes.NewReader(text[start:]))); err != nil {
		return nil, true, fmt.Errorf("%w. The encrypted part of the recovery file is incomplete", ErrDamaged)
	}
	return sealed, true, nil
}
