package admincmd

import "testing"

func TestHowMuchABundleHolds(t *testing.T) {
	for want, c := range map[string][2]int{"1 change": {1, 0}, "2 changes and 1 photo": {2, 1}, "3 photos": {0, 3}, "0 changes": {0, 0}} {
		if got := entriesAndPhotos(c[0], c[1]); got != want {
			t.Errorf("it says %q, want %q", got, want)
		}
	}
}
