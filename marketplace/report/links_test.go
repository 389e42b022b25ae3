package report

import (
	"regexp"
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
