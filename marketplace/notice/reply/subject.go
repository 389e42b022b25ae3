package reply

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/notice"
)

// subject is what a subject line says.
type subject struct {
	tag    notice.Tag
	words  string // before the tag, folded
	action string // the folded words before the tag, unless the email is a reply or was forwarded

	text string // without the tag

	forwarded, automatic, bounced bool
	replied                       bool // or forwarded
	receipt                       bool // it only says that an email was delivered or read
	edited                        bool // they have added words
}

var (
	subjectPrefix = regexp.MustCompile(`(?i)^\s*(?:(re|aw|fwd?|ext|external)\s*:|[\[*]+\s*(?:ext|external|secure)(?: email| sender)?\s*[\]*]+:?)`)
	autoSubject   = regexp.MustCompile(`(?i)auto(matic|mated)?[ -]?(reply|response)|^\W*(out of (the )?office|ooo)\s*(:|re:|$)|` +
		`^\W*(auto|read|not read|delivered):`)
	receiptSubject = regexp.MustCompile(`(?i)^\W*(read|delivered):`)
	bounceSubject  = regexp.MustCompile(`(?i)^\W*(undeliver|delivery status notification|mail delivery fail)`)
)

// maxSubject limits how much of a subject is read, in bytes.
const maxSubject = 2000

func readSubject(line string) (s subject) {
	line = line[:min(len(line), maxSubject)]
	for {
		prefix := subjectPrefix.FindStringSubmatch(line)
		if prefix == nil {
			break
		}
		kind := strings.ToLower(prefix[1])
		s.forwarded = s.forwarded || strings.HasPrefix(kind, "fw")
		s.replied = s.replied || s.forwarded || kind == "re" || kind == "aw"
		line = line[len(prefix[0]):]
	}
	before, tag, after, _ := notice.CutTag(line)
	s.tag, s.automatic, s.bounced = tag, !s.replied && autoSubject.MatchString(line), bounceSubject.MatchString(line)
	s.receipt = receiptSubject.MatchString(line)
	s.edited = strings.TrimSpace(subjectPrefix.ReplaceAllString(after, "")) != ""
	if s.words = written.Fold(before); !s.replied && !strings.Contains(before, "?") {
		s.action = s.words
	}
	for _, answer := range []string{notice.ActionAccept, notice.ActionDecline} {
		if answer = written.Fold(answer); tag.Check != "" && strings.HasPrefix(s.action, answer+" ") {
			s.action, s.edited = answer, true
		}
	}
	s.text = before + " " + after
	return s
}

// is reports whether the email was started from the link with this action.
func (s subject) is(action string) bool { return s.action == written.Fold(action) }

// rentMonth returns the month of a rent email, which asks for no answer. It is zero for any other subject.
func (s subject) rentMonth() (month time.Time) {
	if found := rentSubject.FindStringSubmatch(s.words); found != nil && s.tag.Reference == "" {
		month, _ = time.Parse("January 2006", found[1])
	}
	return month
}

// ownSubjects has an example of each subject that a booking or match may no longer give. None of them is bad news.
//
//go:embed subjects.txt
var ownSubjects string

var (
	rentSubject = regexp.MustCompile(`your rent for (\w+ \d{4})`)
	// aroundEvent is what Settle adds to a subject. It matches a [pattern].
	aroundEvent = regexp.MustCompile(`^(practice)?(reminder)?|updated00(at0)?$`)
)

// isHarmless reports whether the subject is thanks, or one that Settle wrote, which may have been cut short. events are
// those of the record that it is about.
func (s subject) isHarmless(events string, names ...string) bool {
	key := aroundEvent.ReplaceAllString(pattern(s.text), "")
	for own := range strings.Lines(events + ownSubjects) {
		if strings.HasPrefix(aroundEvent.ReplaceAllString(pattern(own), ""), key) {
			return true
		}
	}
	return writing{own: []string{s.text}}.isOnlyThanks("", names...)
}

var quotedReference = regexp.MustCompile(`(?i)Reference:\s*([0-9a-f]{10})\b`)

// maxQuoted limits the requests that one email is listed under.
const maxQuoted = 20

// quotedReferences returns the references in an email's text, for when its subject has none.
func quotedReferences(body string) (all []string) {
	for _, found := range quotedReference.FindAllStringSubmatch(body, maxQuoted) {
		if reference := strings.ToLower(found[1]); !slices.Contains(all, reference) {
			all = append(all, reference)
		}
	}
	return all
}
