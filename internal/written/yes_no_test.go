package written

import "testing"

func TestYesNo(t *testing.T) {
	for text, want := range map[string]string{"Yes": "yes", "Y": "yes", "✓": "yes", "1": "yes", "x": "yes", "no": "no", "–": "no", "Not available": "no", "Available": "yes", "0": "no", "maybe": "", "": "", "yes and no": ""} {
		yes, ok := YesNo(text)
		got := map[bool]string{true: "yes", false: "no"}[yes]
		if !ok {
			got = ""
		}
		if got != want {
			t.Errorf("YesNo(%q) is %q", text, got)
		}
	}
}
