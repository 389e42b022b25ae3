//go:build linux

package desktop

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestOnAndOff(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	command := []string{"/opt/my settle", "--data", "/home/$(id) \"100%\"\nHidden=true"}
	expect.Equal(t, StartsAtLogOn(command), false)
	expect.NoError(t, SetStartAtLogOn(command, false))

	expect.NoError(t, SetStartAtLogOn(command, true))
	expect.Equal(t, StartsAtLogOn(command), true)
	expect.Equal(t, StartsAtLogOn(command[:1]), false, "another data folder")
	expect.Contains(t, readAutostart(), `Exec="/opt/my settle" "--data" "/home/\\$(id) \\"100%%\\"\nHidden=true"`+"\n")

	expect.NoError(t, SetStartAtLogOn(command, false))
	expect.Equal(t, readAutostart(), "")
}
