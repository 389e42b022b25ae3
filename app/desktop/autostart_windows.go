package desktop

import (
	"errors"
	"os"
	"slices"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/registry"
)

// The keys are variables so that tests can leave the real ones alone.
var (
	runKey = `Software\Microsoft\Windows\CurrentVersion\Run`
	// Task Manager's switch leaves the entry in place, and sets the lowest bit of a value here.
	switchKey = `Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run`
)

const valueName = "Settle"

func autostartEntry(command []string) string { return windows.ComposeCommandLine(command) }

// starts also accepts another installed copy, because a person's own copy starts the one in Program Files.
func entryStarts(saved string, command []string) bool {
	words, err := windows.DecomposeCommandLine(saved)
	if err != nil || len(words) == 0 || !slices.Equal(words[1:], command[1:]) {
		return false
	}
	_, err = os.Stat(words[0])
	return err == nil
}

func readAutostart() (entry string) {
	if switchedOff() {
		return ""
	}
	_ = withKey(runKey, registry.QUERY_VALUE, func(key registry.Key) (err error) { // a missing value is no entry
		entry, _, err = key.GetStringValue(valueName)
		return err
	})
	return entry
}

func switchedOff() bool {
	var state []byte
	_ = withKey(switchKey, registry.QUERY_VALUE, func(key registry.Key) (err error) { // a missing value means on
		state, _, err = key.GetBinaryValue(valueName)
		return err
	})
	return len(state) > 0 && state[0]&1 != 0
}

// write also resets Task Manager's switch, since the person has now asked for the opposite.
func writeAutostart(entry string) error {
	err := withKey(runKey, registry.SET_VALUE, func(key registry.Key) error { return key.SetStringValue(valueName, entry) })
	if err != nil {
		return err
	}
	return deleteFrom(switchKey)
}

func removeAutostart() error { return errors.Join(deleteFrom(runKey), deleteFrom(switchKey)) }

func deleteFrom(path string) error {
	err := withKey(path, registry.SET_VALUE, func(key registry.Key) error { return key.DeleteValue(valueName) })
	if errors.Is(err, registry.ErrNotExist) {
		return nil
	}
	return err
}

func withKey(path string, access uint32, use func(registry.Key) error) error {
	key, _, err := registry.CreateKey(registry.CURRENT_USER, path, access)
	if err != nil {
		return err
	}
	return errors.Join(use(key), key.Close())
}
