package cli

import (
	"strings"
	"testing"

	"settle.example/settle/marketplace/core"
)

func TestAnIDIsFoundByItsFirstDigits(t *testing.T) {
	held := []core.ID{{0xab, 0xcd, 0xef, 0x01}, {0xab, 0xcd, 0xef, 0x02}, {0x12, 0x34, 0x56, 0x78}}
	page := func(offset int) ([]core.ID, error) { return held[min(offset, len(held)):], nil }
	for name, c := range map[string]struct {
		typed string
		want  core.ID
		says  string
	}{
		"the only one":          {"123456", held[2], ""},
		"capitals and spaces":   {" ABCDEF01 ", held[0], ""},
		"the whole id":          {held[1].String(), held[1], ""},
		"more than one":         {"abcdef", core.ID{}, "More than one ID starts with abcdef"},
		"none":                  {"ffffff", core.ID{}, "no room with an ID that starts with ffffff"},
		"too short":             {"abcde", core.ID{}, "at least the first 6 characters"},
		"no id at all":          {"Sunny room", core.ID{}, "not a valid ID for a room"},
		"what a terminal obeys": {"\x1b[2J\x1b[2J", core.ID{}, "not a valid ID for a room"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Pick("a room", c.typed, page)
			if c.says == "" && (err != nil || got != c.want) {
				t.Errorf("found %v, %v", got, err)
			}
			if c.says != "" && (err == nil || !strings.Contains(err.Error(), c.says) || strings.ContainsRune(err.Error(), '\x1b')) {
				t.Errorf("it says %v", err)
			}
		})
	}
}
