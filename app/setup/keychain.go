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

// service is the keyring's service name.
const service = "Settle"

// Off is the environment variable that, set to off, keeps Settle away from the keyring: for servers and tests.
const Off = "SETTLE_KEYRING"

// timeout is long, because the user may have to unlock the keyring first.
const timeout = 2 * time.Minute

var errTimeout = errors.New("the password store did not respond")

// chain keeps the secrets of device keys: in the Credential Manager on Windows, the keychain on macOS, or a Secret
// Service such as GNOME Keyring or KWallet on Linux. Without one, Settle keeps its key in a file that only its own account
// may read, or under a passphrase.
type chain struct{}

var _ sqlite.Vault = chain{}

// System returns the keyring of the system, or nil where there is none to ask.
func System() sqlite.Vault {
	if os.Getenv(Off) == "off" || !reachable(runtime.GOOS, os.Getenv) {
		return nil
	}
	return chain{}
}

// reachable is false without a session bus. Calling the keyring then would start one.
func reachable(system string, env func(string) string) bool {
	if system == "windows" || system == "darwin" || env("DBUS_SESSION_BUS_ADDRESS") != "" {
		return true
	}
	_, err := os.Stat(filepath.Join("/run/user", strconv.Itoa(os.Getuid()), "bus"))
	return err == nil
}

// Secret reads a secret.
func (chain) Secret(name string) (secret string, ok bool, err error) {
	secret, err = withTimeout(func() (string, error) { return keyring.Get(service, name) })
	if errors.Is(err, keyring.ErrNotFound) {
		return "", false, nil
	}
	return secret, err == nil, err
}

// Keep stores a secret.
func (chain) Keep(name, secret string) error {
	_, err := withTimeout(func() (string, error) { return "", keyring.Set(service, name, secret) })
	return err
}

// Forget removes a secret.
func (chain) Forget(name string) error {
	_, err := withTimeout(func() (string, error) { return "", keyring.Delete(service, name) })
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
	case <-time.After(timeout):
		return "", errTimeout
	}
}
