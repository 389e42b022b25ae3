package reply

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// rank orders replies from the plainest. The lead reads down the list and chooses where to stop, so a misjudged reply
// costs one click. No rank saves a reply.
type rank uint8

const (
	unranked      rank = iota // more than the words is in doubt
	signed                    // a certain answer and a signature
	noted                     // a certain answer and a note
	inOwnWords                // the answer is a sentence
	withStatement             // they also say something about themselves
	withCondition             // it is decided separately
)

var (
	agrees  = regexp.MustCompile(`(?i)\b(yes|accept|happy|fine|of course)\b`)
	refuses = regexp.MustCompile(`(?i)\b(not|cannot|\w+n['’]t|cant|wont|decline|unfortunately|un\w*able)\b|^no[,.]`)
	regrets = regexp.MustCompile(`(?i)\b(sorry|decline|unfortunately|un\w*able)\b|^no[,.]`)
	// label starts a line such as "Annual leave: 8 June", which is set out like a signature but may be news.
	label = regexp.MustCompile(`^\pL+( \pL+)+: `)
)

// guess proposes an answer for sentences that are not a plain one. The first word for or against decides.
func guess(notes []note) (answer meaning) {
	for _, n := range notes {
		switch yes, no := agrees.FindStringIndex(n.text), refuses.FindStringIndex(n.text); {
		case n.atWork:
		case no != nil && (yes == nil || no[0] < yes[0]):
			return saysNo
		case yes != nil:
			return saysYes
		case regrets.MatchString(n.text):
			answer = saysNo
		}
	}
	return answer
}

// isRefusal tells "Sorry, I cannot" from "I cannot wait" and "Sorry for the delay", since declining cannot be undone.
func isRefusal(notes []note) bool {
	var text string
	for _, n := range notes[:min(len(notes), 5)] {
		if !n.atWork {
			text += n.text + " "
		}
	}
	return refuses.MatchString(text) && regrets.MatchString(text) && !agrees.MatchString(text)
}

// rank places a note that comes with an answer, which was either typed or chosen with a link.
func (n note) rank(answer meaning, byLink bool, writer string) rank {
	if n.isChange {
		return max(withStatement, note{text: n.text, atWork: n.atWork}.rank(answer, byLink, writer))
	}
	text := appName.ReplaceAllString(n.text, "")
	if hasAny(text, []string{"please"}) && hasAny(text, []string{"me", "my"}) && !workPattern.MatchString(text) {
		return withCondition // they ask the lead to do something
	}
	labelled, agreed := n.atWork && isLabelled(text), answer == saysYes && agrees.MatchString(text)
	if !labelled && !n.qualifies(answer, writer) {
		if byLink || n.atWork {
			return noted
		} else if agreed || answer == saysNo {
			return inOwnWords
		}
		return withStatement
	}
	// What is left without the words that such a line needs?
	needed := slices.Concat(ofWriter, strings.Fields(written.Fold(writer)))
	if labelled {
		text = label.ReplaceAllString(text, "")
	} else if agreed {
		if len(strings.Fields(text)) < noticeWords { // a longer sentence has space for a condition
			needed = append(needed, ofRequest...)
		}
		text = agrees.ReplaceAllString(text, "")
	}
	n.text = strings.Join(slices.DeleteFunc(strings.Fields(text), func(word string) bool {
		return !hasSymbol(word) && (slices.Contains(needed, written.Fold(word)) || labelled && hasDate(word))
	}), " ")
	switch {
	case n.qualifies(answer, writer):
		return withCondition
	case agreed, publicLink.MatchString(text):
		return inOwnWords
	}
	return withStatement
}

func isLabelled(line string) bool {
	return label.MatchString(line) && !phoneNumber.MatchString(line) && !contact.MatchString(line) &&
		!publicLink.MatchString(line) && !workPattern.MatchString(line)
}
