package written

import "testing"

func TestPostcode(t *testing.T) {
	for text, want := range map[string]string{"gu27xx": "GU2 7XX", "GU2 7XX": "GU2 7XX", " gu2 ": "GU2 ", "SW1A 1AA": "SW1A 1AA", "GU2 OXX": "GU2 0XX", "Guildford": "", "": "", "7XX": "", "GU27 2AB": "GU27 2AB", "GU27": "GU27 ", "GU2 7": "GU2 "} {
		out, in, ok := Postcode(text)
		got := out + " " + in
		if !ok {
			got = ""
		}
		if got != want {
			t.Errorf("Postcode(%q) is %q, not %q", text, got, want)
		}
	}
}
