package notice_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// checkStates counts the constants in the source, so that a new state fails here until it has a row.
func checkStates[S core.BookingState | core.ChangeState | core.PairingState](t *testing.T, file, name string) {
	t.Helper()
	source, err := os.ReadFile("../core/" + file)
	expect.NoError(t, err)
	block := regexp.MustCompile(`(?s)\w+ ` + name + ` = iota\n.*?\n\)`).Find(source)
	states := strings.Split(strings.TrimSuffix(string(block), "\n)"), "\n")
	expect.AtLeast(t, len(states), 2, name)
	for i, state := range states {
		for _, agreed := range []bool{false, true} {
			v := notice.VerdictOf(S(i), notice.Circumstances{Agreed: agreed})
			expect.Equal(t, v.Kind != 0, v.Silence == "", state, "needs either news or a silence")
		}
	}
}

func TestEveryStateHasNewsOrASilence(t *testing.T) {
	checkStates[core.BookingState](t, "codes.go", "BookingState")
	checkStates[core.ChangeState](t, "booking.go", "ChangeState")
	checkStates[core.PairingState](t, "codes.go", "PairingState")
}
