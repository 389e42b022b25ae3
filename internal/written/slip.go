package written

// DifferingMiddles removes the start and end that 2 words share.
func DifferingMiddles[Letter byte | rune](a, b []Letter) ([]Letter, []Letter) {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return a, b
}

// AtMostSwap reports whether 2 words are the same, or would be if 2 neighbouring letters were swapped.
func AtMostSwap(a, b string) bool {
	x, y := DifferingMiddles([]byte(a), []byte(b))
	return len(x)+len(y) == 0 || len(x) == 2 && len(y) == 2 && x[0] == y[1] && x[1] == y[0]
}

// AtMostSlip also allows one wrong, missing or extra letter.
func AtMostSlip(a, b string) bool {
	x, y := DifferingMiddles([]byte(a), []byte(b))
	return len(x) <= 1 && len(y) <= 1 || AtMostSwap(a, b)
}
