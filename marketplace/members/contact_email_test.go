package members_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/members"
)

func TestAnEmailAddressCanComeWithItsName(t *testing.T) {
	for text, want := range map[string]string{
		"Nora Field <nora@example.org>":              "nora@example.org",
		"FIELD, Nora (A TRUST) <nora@example.org>; ": "nora@example.org",
		"'Nora@example.org' <nora@example.org>":      "nora@example.org",
		"Al <al@example.org>; Bo <bo@example.org>":   "",
		"al@example.org; Bo <bo@example.org>":        "",
		"Nora <>":                                    "",
	} {
		got, err := members.CheckEmail(text)
		expect.Equal(t, got, want, text)
		expect.Equal(t, err != nil, want == "", text)
	}
}
