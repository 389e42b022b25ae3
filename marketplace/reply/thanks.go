package reply

import (
	"strings"

	"settle.example/settle/internal/lazy/regexp"
)

const onlyThanks = "This seems to be only thanks or agreement, so it does not become a task."

// newsWords could pass for a name or a closing.
var newsWords = strings.Fields("cancelled cancelling left gone moved wrong incorrect")

var (
	clause = regexp.MustCompile(`[^,.!;–-]+`)
	// agreement starts a clause, so that "not correct" is not one.
	agreement = regexp.MustCompile(`(?i)^(\s*(?:(?:` +
		`(?:(?:that|this|it|all|everything)(?:[’']?s| is| looks| seems)? |looks |sounds )?(?:all )?` +
		`(?:ok|okay|correct|right|fine|good|great|perfect|lovely|brilliant|noted|received|understood|agreed)|` +
		`no (?:problem|worries)|will do|got it|yes|` +
		`(?:many )?(?:thanks|thank you)(?: (?:so|very) much| a lot| again)?` +
		`(?: for (?:this|that|confirming|letting (?:me|us) know|(?:the|your) (?:email|update|confirmation|reminder|help)))?|` +
		`(?:warmest|kindest) regards|yours sincerely|take care` +
		`)\b|[👍🙂😊][\x{1F3FB}-\x{1F3FF}]?))+`)
)

// asThanks turns plain agreement into thanks, for an email that asked nothing.
func asThanks(lines []string) (all []string) {
	for _, line := range lines {
		all = append(all, clause.ReplaceAllStringFunc(line, func(words string) string {
			if isFooter(line) || hasAny(words, []string{"please"}) { // "Correct please" asks for something
				return words
			}
			return agreement.ReplaceAllString(words, " Thanks ")
		}))
	}
	return all
}

// isOnlyThanks reports whether some writing has nothing but thanks, plain agreement and signatures.
func (w writing) isOnlyThanks(lead string, names ...string) bool {
	own, below := read(asThanks(w.own), lead, names...), read(w.below, "", append(names, lead)...)
	hasNews := hasAny(strings.Join(own.doubtful, " "), newsWords) || own.message || own.extra || own.answer == saysNo
	return !hasNews && typed(w.inside) == nil && !below.message && !below.extra && below.answer == saysNothing
}
