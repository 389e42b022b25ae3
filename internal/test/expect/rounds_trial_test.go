//go:build trials

package expect_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestATrialPlaysEveryRound(t *testing.T) {
	want := 100
	if testing.Short() {
		want = 10
	}
	expect.Equal(t, expect.Rounds(100), want)
}
