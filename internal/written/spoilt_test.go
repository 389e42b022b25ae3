package written

import "testing"

func TestSpoiltValues(t *testing.T) {
	for text, want := range map[string]bool{"9.198E+11": true, "9,2e+12": true, "######": true, "919800000001": false, "E+11": false, "": false, "2E": false, "Ada E+1": false} {
		if SpoiltNumber(text) != want {
			t.Errorf("SpoiltNumber(%q) is %t", text, !want)
		}
	}
	for text, want := range map[string]bool{"Ad?b?y?": true, "Ok?nkw?": true, "NÃºÃ±ez": true, "Núñez": false, "JOÃO": false, "?": false, "Ada ?": false} {
		if SpoiltLetters(text) != want {
			t.Errorf("SpoiltLetters(%q) is %t", text, !want)
		}
	}
}
