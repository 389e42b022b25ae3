package plural_test

import (
	"testing"

	"settle.example/settle/internal/expect"
	"settle.example/settle/internal/plural"
)

func TestANumberGetsItsNoun(t *testing.T) {
	for n, want := range map[int]string{0: "0 rooms", 1: "1 room", -100: "-100 rooms", 1234567: "1,234,567 rooms"} {
		expect.Equal(t, plural.Of(n, "room"), want)
	}
}
