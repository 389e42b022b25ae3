package reply

import (
	"slices"
	"strings"
)

// nhsFooter is what NHSmail adds to every email. It is the only text that is hidden from the lead, so it must match exactly.
var nhsFooter = letters(`This message may contain confidential information. If you are not the intended recipient please:
	i) inform the sender that you have received the message in error before deleting it; and
	ii) do not disclose, copy or distribute information in this e-mail or take any action in relation to its content
	(to do so is strictly prohibited and may be unlawful). Thank you for your co-operation.
	NHSmail is the secure email, collaboration and directory service available for all NHS staff in England. NHSmail is
	approved for exchanging patient data and other sensitive information with NHSmail and other accredited email services.
	For more information and to find out how you can switch visit Joining NHSmail – NHSmail Support`)

// isFooter reports whether a line is in the footer, and is too long for that to be chance.
func isFooter(line string) bool {
	key := letters(line)
	return len(key) > 20 && strings.Contains(nhsFooter, key)
}

// footerIn marks the lines of the footer, however it is wrapped.
func footerIn(lines []string) []bool {
	marks, last := make([]bool, len(lines)), ""
	for i, line := range lines {
		if marks[i] = isFooter(line) || letters(line) != "" && isFooter(last+line); marks[i] {
			last = line
		} else {
			last = ""
		}
	}
	return marks
}

func withoutFooter(text string) string {
	var kept strings.Builder
	lines := slices.Collect(strings.Lines(text))
	for i, isInFooter := range footerIn(lines) {
		if !isInFooter {
			kept.WriteString(lines[i])
		}
	}
	return kept.String()
}
