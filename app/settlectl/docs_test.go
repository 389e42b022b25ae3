package main

import (
	"os"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestTheGuideNamesEveryCommand(t *testing.T) {
	guide, err := os.ReadFile("../../docs/settlectl.md")
	expect.NoError(t, err)
	k, err := parser(&cli{}, &env{}, nil)
	expect.NoError(t, err)
	expect.AtLeast(t, len(k.Model.Children), 1)
	for _, command := range k.Model.Children {
		if !command.Hidden && !strings.Contains(string(guide), "`"+command.Name+"`") {
			t.Errorf("docs/settlectl.md does not name `%s`", command.Name)
		}
	}
}
