package computer_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
)

func TestOnlyHereCountsLikeTheRestOfTheWindow(t *testing.T) {
	expect.Equal(t, computer.OnlyHere(0, 0), "")
	expect.Equal(t, computer.OnlyHere(0, 1), "1 photo is only on this computer")
	expect.Equal(t, computer.OnlyHere(3204, 1), "3,204 changes and 1 photo are only on this computer")
}
