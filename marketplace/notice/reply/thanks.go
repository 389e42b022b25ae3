package reply

import (
	"regexp"
	"strings"
)

const onlyThanks = "This seems to be only thanks or agreement, so it does not become a task."

var (
	clause = regexp.MustCompile(`[^,.!;–-]+`)
	// agreement starts a clause, so that "not correct" is not one.
	agreement = regexp.MustCompile(`(?i)^(\s*(?:(?:` +
		`(?:good )?(?:morning|afternoon|evening)|have a (?:good|lovely|nice|great) (?:day|weekend)|` +
		`(?:(?:i (?:can )?confirm|confirming) (?:that )?)?` +
		`(?:(?:(?:that|this|it)(?: all)?|all|everything|(?:the )?(?:payment|money|details|figures))` +
		`(?:[’']?s| is| are| looks?| seems?| has been)? |looks |sounds )?(?:all )?` +
		`(?:ok|okay|correct|right|fine|good|great|perfect|lovely|brilliant|super|wonderful|noted|received|understood|agreed|confirmed)` +
		`(?: here| (?:to|by|with) me)?|` +
		`no (?:problem|worries|issues|changes?(?: here)?)|will do|got it|yes|yep|ta|(?:much )?appreciated|` +
		`(?:many )?(?:thanks|thank ?you)(?: (?:so|very) much| a lot| again| kindly)?` +
		`(?: for (?:(?:sending )?this|that|confirming|letting (?:me|us) know|(?:the|your) (?:email|update|confirmation|reminder|help|payment)))?|` +
		`(?:warmest|kindest) regards|yours sincerely|take care|bw` +
		`)\b))+`)
	friendlySign = regexp.MustCompile(`[👍🙂😊❤🙏][\x{1F3FB}-\x{1F3FF}\x{FE0F}]?`)
	// goodReaction is how Outlook and Gmail put a thumbs-up or a heart. Any other reaction may be bad news.
	goodReaction = regexp.MustCompile(`(?m)^(\[(like|heart)\]\s.{1,200} reacted to your message:|` +
		`[👍❤💖][\x{1F3FB}-\x{1F3FF}\x{FE0F}]?\s+.{1,200} reacted via Gmail(\s*<\S+>)?)$`)
)

// asThanks turns plain agreement into thanks, for an email that asked nothing.
func asThanks(lines []string) (all []string) {
	for line := range strings.SplitSeq(goodReaction.ReplaceAllString(strings.Join(lines, "\n"), "Thanks"), "\n") {
		inFooter := isFooter(line)
		all = append(all, clause.ReplaceAllStringFunc(friendlySign.ReplaceAllString(line, ", Thanks, "), func(words string) string {
			if inFooter || hasAny(words, []string{"please"}) { // "Correct please" asks for something
				return words
			}
			return agreement.ReplaceAllString(words, " Thanks ")
		}))
	}
	return all
}

// isOnlyThanks reports whether some writing has nothing but thanks, plain agreement and signatures.
func (w writing) isOnlyThanks(lead string, names ...string) bool {
	const mostBytes = 16 << 10 // with a signature and a disclaimer
	if len(strings.Join(w.own, "")) > mostBytes {
		return false
	}
	own, below := read(asThanks(w.own), lead, names...), read(w.below, "", append(names, lead)...)
	hasNews := own.message || own.extra || own.stray || own.answer == saysNo
	return !hasNews && typed(w.inside) == nil && !below.message && !below.extra && below.answer == saysNothing
}
