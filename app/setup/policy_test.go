package setup

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

func TestTheDataPolicy(t *testing.T) {
	root, usual := t.TempDir(), t.TempDir()
	env := func(name string) string { return map[string]string{"USERNAME": "Zoë Ọlá 李", "Disk": root}[name] }
	for value, want := range map[string]string{
		"":                         usual,
		"%Disk%/%USERNAME%/Settle": filepath.Join(root, "Zoë Ọlá 李", "Settle"),
		`"` + root + `/100%/" `:    filepath.Join(root, "100%"),
		root + "/%USRNAME%":        "",
		"Settle/%USERNAME%":        "",
	} {
		got, err := chooseFolder(usual, value, env)
		expect.Equal(t, got, want, value)
		expect.Equal(t, err != nil, want == "", value)
	}

	expect.NoError(t, os.WriteFile(filepath.Join(usual, "settle.db"), []byte("data"), 0o600))
	got, err := chooseFolder(usual, root, env)
	expect.NoError(t, err)
	expect.Equal(t, got, usual, "a later policy hides nobody's data")
}

func TestTheListenPolicy(t *testing.T) {
	for value, want := range map[string][2]bool{"": {}, "1": {true, true}, " On": {true, true}, "0": {false, true}, "of": {false, true}} {
		listen, decided := parseSwitch(value)
		expect.Equal(t, [2]bool{listen, decided}, want, value)
	}
}

func TestOnlyANewWindowsInstallationDoesNotListen(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	for system, want := range map[string]string{"windows": "off", "linux": ""} {
		s, err := Found(t.Context(), t.TempDir(), ref, Founding{System: "Kent", Person: "Mo Khan", Org: "RA2", Roles: core.RoleLead},
			sqlite.Options{FirstSettings: firstSettings(system)})
		expect.NoError(t, err)
		for _, key := range []string{"share.listen", "share.discover"} {
			got, err := s.Setting(t.Context(), key)
			expect.NoError(t, err)
			expect.Equal(t, got, want, system, key)
		}
		expect.NoError(t, s.Close())
	}
}

func TestWhichProfilesAreDeleted(t *testing.T) {
	home := t.TempDir()
	for p, want := range map[profile]bool{
		{}: false, {temporary: true}: true, {mandatory: true}: true,
		{roaming: true}: false, {cacheDeleted: true}: false, {roaming: true, cacheDeleted: true}: true,
	} {
		p.folder = home
		expect.Equal(t, p.deletes(filepath.Join(home, "AppData", "Settle")), want, p)
		expect.Equal(t, p.deletes(home+"-kept"), false, p)
		expect.Equal(t, p.outlivedBy(home+"-kept"), want, p)
		expect.Equal(t, p.outlivedBy(filepath.Join(home, "AppData", "Settle")), false, p)
	}
}

func TestOnlyAPersonalDiskStandsForTheComputer(t *testing.T) {
	home := t.TempDir()
	personal, data := []string{"", home}, filepath.Join(home, "Settle")
	expect.Equal(t, personalDisk(data, personal, "profile", "system"), "profile")
	expect.Equal(t, personalDisk(data, personal, "system", "system"), "")
	expect.Equal(t, personalDisk(data, personal, "system", ""), "")
	expect.Equal(t, personalDisk(t.TempDir(), personal, "second", "system"), "")
}

func TestAPersonalCopyYieldsUnlessItsDataCouldBeNewer(t *testing.T) {
	for _, c := range []struct {
		managed       string
		hasData, want bool
	}{{"", false, false}, {"0.9.0", true, true}, {"0.10.0", true, true}, {"0.8.5", true, false}, {"0.8.5", false, true}} {
		expect.Equal(t, yieldsTo(c.managed, "0.9.0", c.hasData), c.want, c)
	}
	expect.Equal(t, yieldsTo("0.9.0", "0.10.0", true), false, "0.9.0 is only the later one as text")
}
