package disk

import (
	"errors"
	"io"
	"os"
	"time"
)

// renamePatience is how long a held file is waited for.
const renamePatience = 2 * time.Second

// Rename is os.Rename, repeated for up to two seconds while another program holds the file. A virus scanner or
// OneDrive may hold each new file for a moment.
func Rename(from, to string) error {
	return retryWhileHeld(func() error { return os.Rename(from, to) }, isHeld, time.Sleep)
}

// RenameOrCopy is like [Rename], and then copies the file if the name is free. A crash can leave half a copy, so use it for
// exports and never for data or keys.
func RenameOrCopy(from, to string) error {
	err := Rename(from, to)
	if isHeld(err) && copyToNew(from, to) == nil {
		_ = os.Remove(from) // it may still be held
		return nil
	}
	return err
}

func retryWhileHeld(try func() error, held func(error) bool, sleep func(time.Duration)) error {
	var waited time.Duration
	for pause := time.Millisecond; ; pause = min(2*pause, renamePatience/10) {
		if err := try(); !held(err) || waited >= renamePatience {
			return err
		}
		sleep(pause)
		waited += pause
	}
}

func copyToNew(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }() // it was only read
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	if err = errors.Join(err, out.Sync(), out.Close()); err != nil {
		return errors.Join(err, os.Remove(to))
	}
	return nil
}
