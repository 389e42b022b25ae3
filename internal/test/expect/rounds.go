package expect

import (
	"flag"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	_ "pgregory.net/rapid" // defines the flags that init sets
)

// trials is read when a test starts. As a constant, it would make Go compile every test again for the tag.
var trials = builtWith("trials")

func builtWith(tag string) bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-tags" && slices.Contains(strings.Split(s.Value, ","), tag)
	})
}

// Rounds returns how many random cases a test tries: n with the build tag "trials", and otherwise, or with -short, a tenth.
func Rounds[N int | uint64](n N) N {
	if trials && !testing.Short() {
		return n
	}
	return (n + 9) / 10
}

// Property tests get a fixed seed, so that no result depends on luck. RAPID_SEED=0 asks for new seeds.
func init() {
	setDefault("rapid.seed", "RAPID_SEED", "1")
	if !trials {
		setDefault("rapid.checks", "RAPID_CHECKS", "20")
	}
}

// setDefault sets a flag before the command line is read, unless an environment variable already has.
func setDefault(name, variable, value string) {
	if os.Getenv(variable) != "" {
		return
	}
	f := flag.Lookup(name)
	f.DefValue = value
	if err := f.Value.Set(value); err != nil {
		panic(err)
	}
}
