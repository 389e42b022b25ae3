package setup

import "runtime/debug"

// Version is this version of Settle, as FyneApp.toml has it for the packaged desktop.
const Version = "0.14.0"

// commit is set by the linker: see scripts/version.sh.
var commit string

// FullVersion returns the version, alone on its line for scripts, and then the commit that was built, if it is known.
func FullVersion() string {
	var recorded []debug.BuildSetting
	if info, ok := debug.ReadBuildInfo(); ok {
		recorded = info.Settings
	}
	return fullVersion(commit, recorded)
}

// fullVersion falls back on what a plain `go build` records.
func fullVersion(commit string, recorded []debug.BuildSetting) string {
	if commit == "" {
		for _, s := range recorded {
			switch {
			case s.Key == "vcs.revision":
				commit = s.Value[:min(7, len(s.Value))] + commit
			case s.Key == "vcs.modified" && s.Value == "true":
				commit += "-modified"
			}
		}
	}
	if commit == "" {
		return Version
	}
	return Version + "\ncommit " + commit
}
