package giveaway

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// Each line of the file has its private details in braces.
func TestDescriptions(t *testing.T) {
	file, err := os.ReadFile("testdata/descriptions.txt")
	expect.NoError(t, err)
	private := regexp.MustCompile(`\{.*?\}`)
	for line := range strings.Lines(string(file)) {
		got, _ := Hide(strings.NewReplacer("{", "", "}", "").Replace(line), true)
		_, left := Hide(got, true)
		if got != private.ReplaceAllString(line, Removed) || left != nil {
			t.Errorf("%q became %q", line, got)
		}
	}
}

func TestATrustsBuildingMayGiveItsAddress(t *testing.T) {
	_, found := Hide("4 Elm Road, GU2 7XX. Reception 01632 960123. Door code 4821.", false)
	expect.Equal(t, found, []string{"4821"})
}
