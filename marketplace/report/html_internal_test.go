package report

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
)

type writeCounter int

func (n *writeCounter) Write(p []byte) (int, error) {
	*n++
	return len(p), nil
}

func TestAWebPageIsSavedInFewWrites(t *testing.T) {
	var writes writeCounter
	sections := slices.Repeat([]Section{{Minor: true, Paragraphs: []string{"Welcome."}}}, 100)
	expect.NoError(t, WriteHTML(&writes, Report{Title: "Pack", Handout: 12, Sections: sections}))
	expect.AtMost(t, int(writes), 3)
}
