package desktop

import (
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/windows/registry"

	"settle.example/settle/internal/test/expect"
)

func TestAnEntryForAnotherCopyCounts(t *testing.T) {
	own := filepath.Join(t.TempDir(), "Zoë's settle.exe")
	saved := autostartEntry([]string{own, "--background"})
	managed := []string{`C:\Program Files\Settle\settle.exe`, "--background"}
	expect.Equal(t, entryStarts(saved, managed), false, "that copy has gone")

	expect.NoError(t, os.WriteFile(own, nil, 0o600))
	expect.Equal(t, entryStarts(saved, managed), true)
	expect.Equal(t, entryStarts(saved, []string{own, "--background"}), true)
	expect.Equal(t, entryStarts(saved, []string{own, "--background", "--data", `D:\Other`}), false)
	expect.Equal(t, entryStarts("", managed), false)
}

func TestTheSwitchInTaskManagerCounts(t *testing.T) {
	realRun, realSwitch := runKey, switchKey
	runKey, switchKey = `Software\SettleTestRun`, `Software\SettleTestSwitch`
	t.Cleanup(func() {
		expect.NoError(t, registry.DeleteKey(registry.CURRENT_USER, runKey))
		expect.NoError(t, registry.DeleteKey(registry.CURRENT_USER, switchKey))
		runKey, switchKey = realRun, realSwitch
	})
	command := []string{os.Args[0], "--background"}
	expect.NoError(t, SetStartAtLogOn(command, true))
	for _, c := range []struct {
		state byte
		want  bool
	}{{2, true}, {6, true}, {7, false}, {3, false}} {
		expect.NoError(t, withKey(switchKey, registry.SET_VALUE, func(key registry.Key) error {
			return key.SetBinaryValue(valueName, append([]byte{c.state}, make([]byte, 11)...))
		}))
		expect.Equal(t, StartsAtLogOn(command), c.want, c.state)
	}

	expect.NoError(t, SetStartAtLogOn(command, true))
	expect.Equal(t, StartsAtLogOn(command), true, "ticking the box turns the switch on again")
}
