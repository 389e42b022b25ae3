package setup

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"time"

	"github.com/zalando/go-keyring"

	"settle.example/settle/marketplace/sqlite"
)

// keyringService is the keyring's service name.
const keyringService = "Settle"

// KeyringVariable is the environment variable that, set to off, keeps Settle away from the keyring: for servers and tests.
const KeyringVariable = "SETTLE_KEYRING"

// keyringTimeout is long, because the user may have to unlock the keyring first.
const keyringTimeout = 2 * time.Minute

var errKeyringTimeout = errors.New("the password store did not respond")

// systemKeyring keeps the secrets of device keys: in the Credential Manager on Windows, the keychain on macOS, or a Secret
// Service such as GNOME Keyring or KWallet on Linux. Without one, Settle keeps its key in a file that only its own account
// may read, or under a passphrase.
type systemKeyring struct{}

var _ sqlite.Vault = systemKeyring{}

// Keyring returns the keyring of the system, or nil where there is none to ask.
func Keyring() sqlite.Vault {
	if os.Getenv(KeyringVariable) == "off" || !keyringReachable(runtime.GOOS, os.Getenv) {
		return nil
	}
	return systemKeyring{}
}

// keyringReachable is false without a session bus. Calling the keyring then would start one.
func keyringReachable(system string, env func(string) string) bool {
	if system == "windows" || system == "darwin" || env("DBUS_SESSION_BUS_ADDRESS") != "" {
		return true
	}
	_, err := os.Stat(filepath.Join("/run/user", strconv.Itoa(os.Getuid()), "bus"))
	return err == nil
}

// Secret reads a secret.
func (systemKeyring) Secret(name string) (secret string, ok bool, err error) {
	secret, err = withTimeout(func() (string, error) { return keyring.Get(keyringService, name) })
	if errors.Is(err, keyring.ErrNotFound) {
		return "", false, nil
	}
	return secret, err == nil, err
}

// Keep stores a secret.
func (systemKeyring) Keep(name, secret string) error {
	_, err := withTimeout(func() (string, error) { return "", keyring.Set(keyringService, name, secret) })
	return err
}

// Forget removes a secret.
func (systemKeyring) Forget(name string) error {
	_, err := withTimeout(func() (string, error) { return "", keyring.Delete(keyringService, name) })
	if errors.Is(err, keyring.ErrNotFound) {
		return nil
	}
	return err
}

// withTimeout calls the keyring, which has no timeout itself. A late result is dropped.
func withTimeout(ask func() (string, error)) (string, error) {
	type answer struct {
		secret string
		err    error
	}
	given := make(chan answer, 1)
	go func() {
		secret, err := ask()
		given <- answer{secret, err}
	}()
	select {
	case a := <-given:
		return a.secret, a.err
	case <-time.After(keyringTimeout):
		return "", errKeyringTimeout
	}
}
