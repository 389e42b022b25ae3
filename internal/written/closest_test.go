package written

import (
	"strings"
	"testing"
)

func TestClosest(t *testing.T) {
	names := []string{"Royal Surrey NHS Foundation Trust", "Frimley Health NHS Foundation Trust", "Kingston Hospital NHS Foundation Trust", "Malayalam", "Yoruba"}
	for text, want := range map[string]string{
		"Royal Surey": names[0], "Frimly Helth": names[1], "malayalm": "Malayalam", "Yorùbá nke": "Yoruba", "Kingstone": names[2], "xyz": "", "": "", strings.Repeat("Royal ", 99): "",
	} {
		if got := strings.Join(Closest(text, names, 1), ""); got != want {
			t.Errorf("Closest(%q) is %q, not %q", text, got, want)
		}
	}
}
