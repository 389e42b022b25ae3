package disk

import (
	"errors"

	"golang.org/x/sys/windows"
)

// isHeld includes "access denied", which Windows also says of an open target, and of a folder with an open file in it.
func isHeld(err error) bool {
	return errors.Is(err, windows.ERROR_SHARING_VIOLATION) || errors.Is(err, windows.ERROR_ACCESS_DENIED)
}
