package db

import (
	"errors"
	"os"

	"github.com/gofrs/flock"

	"settle.example/settle/sync/identity"
)

// LockFile locks a dedicated file. The file is never deleted, or two processes could lock two files of the same name.
func LockFile(path string) (release func(), ok bool, err error) {
	lock := flock.New(path, flock.SetFlag(os.O_RDWR|os.O_CREATE)) // network drives only lock a file that is open for writing
	if ok, err = lock.TryLock(); !ok {
		return nil, false, Explain(err)
	}
	if err := identity.Belong(path); err != nil {
		return nil, false, Explain(errors.Join(err, lock.Unlock()))
	}
	return func() { _ = lock.Unlock() }, true, nil // at worst, the lock ends with the process
}
