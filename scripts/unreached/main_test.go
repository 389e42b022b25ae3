package main

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestExportedNamesOfEveryKindAreFound(t *testing.T) {
	found, err := unreached("./testdata/example/...")
	expect.NoError(t, err)
	var names []string
	for _, line := range found {
		names = append(names, line[strings.LastIndex(line, " ")+1:])
	}
	slices.Sort(names)
	expect.Equal(t, names, []string{"OnlyTested", "Refund", "Refund", "Sell", "Slogan", "Van"})
}
