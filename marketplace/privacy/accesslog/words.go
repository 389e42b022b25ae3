package accesslog

import (
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// listOf joins words as "a, b and c".
func listOf(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:len(words)-1], ", ") + " and " + words[len(words)-1]
}

// namesShown is how many people an alert names.
const namesShown = 5

// someOf is listOf for n things, of which only the first few are worded.
func someOf(n int, word func(i int) string) string {
	var words []string
	for i := range min(n, namesShown) {
		words = append(words, word(i))
	}
	if n > namesShown {
		words = append(words, plural.Of(n-namesShown, "other"))
	}
	return listOf(words)
}

func computerID(id core.DeviceID) string { return id.String()[:8] }

// postWords returns "lead and registrar at Northfield Trust".
func (h *history) postWords(p post) string {
	if p.roles == 0 {
		return "no role at " + h.orgName(p.org)
	}
	names := (p.roles &^ core.RoleAlwaysOn).Names()
	if p.roles.Has(core.RoleAlwaysOn) {
		names = append(names, "always-on computer")
	}
	return listOf(names) + " at " + h.orgName(p.org)
}

func teamWords(role core.TeamRole) string {
	if role == core.TeamLead {
		return "recruitment lead"
	}
	return "pastoral contact"
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	var said []string
	for _, s := range all {
		if s != "" {
			said = append(said, s)
		}
	}
	return strings.Join(said, " ")
}

// when returns the words if they apply.
func when(applies bool, words string) string {
	if applies {
		return words
	}
	return ""
}
