//go:build unix

package cli

import (
	"math"
	"os/signal"
	"syscall"
)

// HandleFileSizeLimit turns the file size limit (ulimit -f) into a reported error, like a full disk, instead of a fatal signal.
func HandleFileSizeLimit() { signal.Ignore(syscall.SIGXFSZ) }

// OpenFileLimit returns how many files the process may open. Go has already raised that as far as it is allowed to.
func OpenFileLimit() int {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit) != nil {
		return math.MaxInt32
	}
	return int(min(limit.Cur, math.MaxInt32))
}
