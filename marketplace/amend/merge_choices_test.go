package amend_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
)

func TestWhichValueStays(t *testing.T) {
	for name, c := range map[string]struct {
		usual, other, chosen, want, dropped string
		locked                              bool
	}{
		"only one is known":     {other: "BA118", want: "BA118"},
		"only the usual one is": {usual: "BA118", other: " ", want: "BA118"},
		"spelt differently":     {usual: "BA118", other: "ba 118", want: "BA118"},
		"different":             {usual: "BA118", other: "EK15", want: "BA118", dropped: "EK15"},
		"chosen":                {usual: "BA118", other: "EK15", chosen: "EK15", want: "EK15", dropped: "BA118"},
		"changed since":         {usual: "BA118", other: "EK17", chosen: "EK15", want: "BA118", dropped: "EK17"},
		"locked":                {other: "EK15", chosen: "EK15", dropped: "EK15", locked: true},
	} {
		choices := amend.MergeChoices{Keep: map[string]string{"Flight": c.chosen}}
		if c.locked {
			choices.Lock()
		}
		for range 2 {
			expect.Equal(t, choices.Text("Flight", c.usual, c.other), c.want, name)
		}
		dropped := ""
		for _, d := range choices.Found {
			dropped += d.Dropped
		}
		expect.Equal(t, dropped, c.dropped, name)
	}
}
