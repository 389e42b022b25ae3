package reply

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Nobody can prove that words are harmless. So words that are not a signature count as a note, which the lead reads
// among the others, unless they show a sign of a condition, a question or a change of mind.

// note is a line that is neither an answer nor plainly part of a signature.
type note struct {
	text   string
	atWork bool // it is below a job title, workplace or phone number, where trusts put their slogans

	isChange bool // see [typedLine.announcesChange]
}

var (
	negation = regexp.MustCompile(`(?i)^\W*(no|un)|n['’]t\b`)
	appName  = regexp.MustCompile(`(?i)^sent from my\b`)
	pronoun  = regexp.MustCompile(`(?i)\b(i|we|my|me)\b`)
	// reopens is how a refusal turns into an offer.
	reopens = strings.Fields("yes accept but if unless only can could")
)

// topics are the words that start Settle's own names for what a home has and what a guest needs.
var topics = func() (all []string) {
	for _, label := range slices.Concat((^core.Features(0)).Labels(), (^core.Needs(0)).Labels()) {
		if word, _, _ := strings.Cut(written.Fold(label), " "); len(word) > 3 {
			all = append(all, word)
		}
	}
	return append(all, "car") // what a driver offers
}()

// noticeWords is the length from which an impersonal line in a signature is taken to be a notice for every reader.
const noticeWords = 8

// qualifies reports whether the note shows a sign of changing the answer.
func (n note) qualifies(answer meaning, writer string) bool {
	text := appName.ReplaceAllString(withoutContacts(n.text), "")
	if n.atWork { // a slogan can say "we", and answers its own question
		text = strings.ReplaceAll(pronoun.ReplaceAllString(text, ""), "? ", " ")
	}
	if answer == saysNo { // a refusal has reasons, not conditions
		return isPointed(text) || hasAny(text, reopens)
	}
	first, _, _ := strings.Cut(text, " ")
	switch {
	case n.atWork && workPattern.MatchString(n.text) && !particular.MatchString(text):
		return isPointed(text)
	case particular.MatchString(text), weekday.MatchString(text), hasAny(text, topics),
		guests.MentionsNeed(text),
		strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.So, r) }):
		return true
	case n.atWork && len(strings.Fields(text)) >= noticeWords && !aboutMe.MatchString(n.text):
		return isPointed(text)
	case n.atWork:
	case hasSymbol(text), negation.MatchString(text), strings.ContainsAny(text, "0123456789"),
		hasAny(first, strings.Fields(written.Fold(writer))) && lowerWords(text) > 0: // "Will try"
		return true
	}
	return isPointed(text) || hasHedge(text)
}
