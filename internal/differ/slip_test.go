package differ_test

import (
	"testing"

	"settle.example/settle/internal/differ"
	"settle.example/settle/internal/test/expect"
)

func TestTypingSlips(t *testing.T) {
	for typed, want := range map[string]struct{ swap, slip bool }{
		"mill": {true, true}, "mlil": {true, true},
		"mil": {false, true}, "milll": {false, true}, "hill": {false, true},
		"lilm": {}, "hall": {}, "mi": {}, "": {},
	} {
		for _, pair := range [][2]string{{"mill", typed}, {typed, "mill"}} {
			expect.Equal(t, differ.AtMostSwap(pair[0], pair[1]), want.swap, pair)
			expect.Equal(t, differ.AtMostSlip(pair[0], pair[1]), want.slip, pair)
		}
	}
}
