package app

import (
	"os"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestABuildWithoutTagsDeclaresFyneDo(t *testing.T) {
	file, err := os.ReadFile("../FyneApp.toml")
	expect.NoError(t, err)
	expect.Equal(t, Metadata(string(file)).Migrations["fyneDo"], true)
}
