package report

import (
	"regexp"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// The slow patterns are replaced by one that matches anything, so each match is a text that they would have searched.
func TestOrdinaryWordsAreNotSearchedForLinks(t *testing.T) {
	links, phones := linkPattern, phonePattern
	t.Cleanup(func() { linkPattern, phonePattern = links, phones })
	linkPattern = regexp.MustCompile(`(.+)`)
	phonePattern = linkPattern

	const text = "Register with a GP in your first 2 weeks. It is free. You can find one at www.nhs.uk."
	expect.Len(t, findLinks(text), 1)
	expect.Equal(t, phoneRuns(text), []run{{Text: text}})
}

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

func TestTidyTextIsNotCopied(t *testing.T) {
	expect.Equal(t, testing.AllocsPerRun(10, func() { line("Your host’s rent is £90 a week.") }), 0.0)
	for typed, want := range map[string]string{" a": "a", "a ": "a", "a  b": "a b", "a\x7fb": "a b", "e\u0301": "é", "\xff": "?"} {
		expect.Equal(t, line(typed), want)
	}
}
