package setup_test

import (
	"os"
	"strings"
	"testing"

	"settle.example/settle/app/setup"
)

func TestTheVersionIsThatOfThePackagedDesktop(t *testing.T) {
	b, err := os.ReadFile("../../FyneApp.toml")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(b), `Version = "`+setup.Version+`"`) {
		t.Errorf("FyneApp.toml has another version than %s", setup.Version)
	}
}
