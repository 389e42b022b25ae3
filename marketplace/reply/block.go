package reply

import (
	"regexp"
	"slices"
	"strings"
)

// block is the lines that are neither an answer nor a courtesy, up to the writer's name or the end of the email.
type block struct {
	lines          []typedLine
	signed, inFull bool // the writer's name is above them
}

// addMessage adds lines that come before the writer signs off.
func (r *reading) addMessage(b block) {
	for _, line := range b.lines {
		if !b.signed || !isSignature(line.text) {
			r.doubtful, r.message = append(r.doubtful, line.text), true
		}
	}
}

// addSignature adds the last block. A line is a message unless both its form and its place are those of a signature.
func (r *reading) addSignature(b block) {
	last, phone := -1, len(b.lines) // the last line that is surely a detail, and the first with a phone number
	sure := make([]bool, len(b.lines))
	for i, line := range b.lines {
		if sure[i] = isSignature(line.text); sure[i] {
			last = i
		}
		if phoneNumber.MatchString(line.text) {
			phone = min(phone, i)
		}
	}
	for i, line := range b.lines {
		town := i > 0 && i < last && site.MatchString(b.lines[i-1].text) && !strings.Contains(line.text, " ") && isLabel(line.text)
		if b.signed && (sure[i] || town) {
			continue
		}
		var fits bool
		switch {
		case isStandardText(line, b.inFull || last >= 0 && last < i):
			fits = true
		case !b.signed && last < 1: // without a name, one line is not a signature
		case sure[i]:
			fits = true
		case !isLabel(line.text):
		case i < last:
			next := b.lines[i+1]
			displacesJob := i == 0 && job.MatchString(next.text) && !workDetail.MatchString(line.text)
			fits = !displacesJob && (!next.apart || (b.inFull || i > 0) && i <= phone)
		default:
			fits = !line.apart && (workDetail.MatchString(line.text) || b.inFull && i < phone)
		}
		r.doubtful, r.message = append(r.doubtful, line.text), r.message || !fits
	}
}

var (
	// nounInTitle is a hedge that only describes the next word, as in "Night Sister" or "Room 12".
	nounInTitle = regexp.MustCompile(`\bNight \p{Lu}|\bRoom \w?\d`)
	weekday     = regexp.MustCompile(`(?i)\w{3}days?\b|\bweek|\b(mon|tues?|wed|thu|thurs|fri)\b`)
	// thisEmail is how a disclaimer refers to what it covers.
	thisEmail = regexp.MustCompile(`(?i)\bthis (e-?mail|message)|\brecipient|\bprinting\b`)
	// workPattern is a habit, unlike "I am working on Friday".
	workPattern = regexp.MustCompile(`(?i)\b(i|not|don.t) work\b|\bworking (day|hour|pattern)`)
	// ofHabit is the hedges that a working pattern or disclaimer needs, and particular ties a line to this request.
	ofHabit    = regexp.MustCompile(`(?i)\b(i|my|me|not|don.t|if|before|need)\b`)
	particular = regexp.MustCompile(`(?i)\b(she|her|he|him|then|so|(that|this|next) \w*day)\b`)
	publicLink = regexp.MustCompile(`(^|\s)[@#]\pL|https?:|www\.`)
	mottoBreak = regexp.MustCompile(`[|,•·–]| - |\. `)
)

// isLabel reports whether a line could name a job, department or place that Settle does not know.
func isLabel(line string) bool {
	for _, part := range separator.Split(nounInTitle.ReplaceAllString(line, "XX"), -1) {
		switch {
		case workDetail.MatchString(part) || contact.MatchString(part):
			if !isCaption(part, 1) || isClause(part) && lowerWords(part) > 0 && !phoneNumber.MatchString(part) {
				return false
			}
		case !isCaption(part, 0), isClause(part), weekday.MatchString(part), strings.ContainsAny(part, ":!"),
			strings.HasSuffix(part, "."), strings.Contains(letters(part), "?"):
			return false
		}
	}
	return true
}

// isStandardText reports whether a line is clearly a disclaimer or, below a signature, a working pattern or strapline.
func isStandardText(line typedLine, below bool) bool {
	text := contact.ReplaceAllString(line.text, "")
	switch {
	case isPointed(line.text):
		return false
	case line.legal && !aboutMe.MatchString(text) && len(text) > 2*wrapsAt && (below || len(aboutEmail.FindAllString(text, 2)) > 1):
		return true
	case particular.MatchString(text), hasHedge(ofHabit.ReplaceAllString(text, "")):
		return false
	case line.legal && !aboutMe.MatchString(text) && len(strings.Fields(text)) > 5 && (below || len(text) > wrapsAt):
		return true
	case workPattern.MatchString(line.text):
		return below && (!line.apart || !strings.EqualFold(workPattern.FindString(text), "i work") || aboutEmail.MatchString(text))
	}
	values := mottoBreak.Split(strings.TrimSuffix(text, "."), -1)
	motto := len(values) >= 3 && !slices.ContainsFunc(values, func(value string) bool {
		return !isCaption(value, len(strings.Fields(value))/2) || isClause(value) || weekday.MatchString(value)
	})
	return below && !hasHedge(text) && (motto || publicLink.MatchString(line.text))
}
