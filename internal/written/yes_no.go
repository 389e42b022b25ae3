package written

import "strings"

// YesNo reads a yes or a no.
func YesNo(text string) (yes, ok bool) {
	if len(text) > maxValue {
		return false, false
	}
	switch strings.TrimSpace(text) {
	case "✓", "✔", "☑", "✅":
		return true, true
	case "-", "–", "—", "✗", "✘", "☐", "❌":
		return false, true
	}
	switch Fold(text) {
	case "1", "yes", "y", "true", "x", "t", "ja", "yes please", "included", "available", "provided", "on":
		return true, true
	case "0", "no", "n", "false", "f", "nein", "none", "nil", "no thanks", "not included", "not available", "not provided", "unavailable", "without", "off":
		return false, true
	}
	return false, false
}
