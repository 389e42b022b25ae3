package setup

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/signup"
)

func TestTheSchemePolicy(t *testing.T) {
	const file = "\ufeffSchemeName = \"Welcome Home\"\r\n#SchemeEmail=old@example.org\nschemeform=https://forms.example/r?id=1\n"
	got := schemeFrom(func(name string) string { return valueIn(file, name) })
	expect.Equal(t, got, signup.Scheme{Name: "Welcome Home", Form: "https://forms.example/r?id=1"})
}
