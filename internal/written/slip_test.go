package written_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
)

func TestTypingSlips(t *testing.T) {
	for typed, want := range map[string]struct{ swap, slip bool }{
		"mill": {true, true}, "mlil": {true, true},
		"mil": {false, true}, "milll": {false, true}, "hill": {false, true},
		"lilm": {}, "hall": {}, "mi": {}, "": {},
	} {
		for _, pair := range [][2]string{{"mill", typed}, {typed, "mill"}} {
			expect.Equal(t, written.AtMostSwap(pair[0], pair[1]), want.swap, pair)
			expect.Equal(t, written.AtMostSlip(pair[0], pair[1]), want.slip, pair)
		}
	}
}
