package desktop

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestOnAndOff(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	command := []string{"/opt/my settle", "--data", "/home/$(id) \"100%\"\nHidden=true"}
	expect.Equal(t, Enabled(command), false)
	expect.NoError(t, Set(command, false))

	expect.NoError(t, Set(command, true))
	expect.Equal(t, Enabled(command), true)
	expect.Equal(t, Enabled(command[:1]), false, "another data folder")
	expect.Contains(t, read(), `Exec="/opt/my settle" "--data" "/home/\\$(id) \\"100%%\\"\nHidden=true"`+"\n")

	expect.NoError(t, Set(command, false))
	expect.Equal(t, read(), "")
}
