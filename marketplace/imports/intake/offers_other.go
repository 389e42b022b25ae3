package intake

import (
	"regexp"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/volunteers"
)

var (
	otherHelpWords = wordSet("support pastoral help advice guidance event events welcome social socials practice preparation interview " +
		"interviews cv applications lessons classes teaching tutoring training study conversation befriending translation " +
		"interpreting cooking meal meals coffee walks trips club group sport sports childcare babysitting counselling")
	personalWords = wordSet("i im me my we our he she his her no not t cannot cant unable sorry need needs needed having getting " +
		"only if but until after maybe")
	showsAround = regexp.MustCompile(`^ (i can )?show(ing)? (\w+ ){0,2}a?round `)
)

// namesOtherHelp reports whether an answer is the name of help that has no kind of its own, such as "Interview practice".
// It is not encrypted once it is a title, so it must not be a personal remark or contact details.
func namesOtherHelp(answer string) bool {
	_, hasKind := offerKind(answer)
	return !hasKind && !mayBePersonal(answer) && hasWord(foldedWords(answer), otherHelpWords) && !offersNoHelp(answer)
}

func mayBePersonal(answer string) bool {
	const mostWords = 5
	words := foldedWords(answer)
	return len(words) > mostWords || hasWord(words, personalWords) || strings.ContainsAny(answer, "0123456789@(")
}

// isWelcomeEvent finds help that is kept as a tour with its own title, so that a group can go together.
func isWelcomeEvent(name string) bool {
	return strings.Contains(written.Fold(name), "welcome event") && namesOtherHelp(name) && !volunteers.IsConfidentialHelp(name)
}

func (r *offerReader) title() string {
	if r.text("title") == "" && namesOtherHelp(r.text("kind")) {
		return r.text("kind")
	}
	return r.text("title")
}
