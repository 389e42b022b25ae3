package main

import (
	"encoding/csv"
	"strings"
	"testing"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/test/expect"
)

func TestEveryExampleParsesAndIsInItsCommandsHelp(t *testing.T) {
	for _, example := range examples {
		shell := csv.NewReader(strings.NewReader(strings.TrimPrefix(example, "settlectl ")))
		shell.Comma = ' '
		args, err := shell.Read()
		expect.NoError(t, err, example)
		var help strings.Builder
		k, err := parser(&grammar{}, &cli.Env{Out: &help}, args)
		expect.NoError(t, err)
		parsed, err := k.Parse(args)
		expect.NoError(t, err, example)
		expect.NoError(t, parsed.PrintUsage(false))
		expect.Contains(t, help.String(), example)
	}
}
