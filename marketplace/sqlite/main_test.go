package sqlite_test

import (
	"flag"
	"os"
	"strconv"
	"testing"

	"go.uber.org/goleak"

	"settle.example/settle/internal/test/expect"
)

// TestMain lets the test binary act as other processes on the same folder (see child), and checks that no
// goroutine outlives its store.
func TestMain(m *testing.M) {
	if act := os.Getenv(childEnv); act != "" {
		os.Exit(child(act))
	}
	flag.Parse()
	if f := flag.Lookup("rapid.checks"); f.Value.String() == f.DefValue {
		// A check here founds several stores; a hundred of them wait for the disk more than for the processor.
		if err := f.Value.Set(strconv.Itoa(max(5, expect.Rounds(25)))); err != nil {
			panic(err)
		}
	}
	goleak.VerifyTestMain(m)
}
