//go:build trials

package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestTheWorkOfRepliesGrowsWithTheirNumber(t *testing.T) {
	few, _ := importCohort(t, 10)
	many, _ := importCohort(t, 100)
	expect.AtLeast(t, 12, many/few)
}
