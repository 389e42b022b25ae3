package reply

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/written"
)

// maxShown limits a name or subject on a screen, in characters.
const maxShown = 200

// oneLine makes someone else's text safe to show: one line, without invisible characters.
func oneLine(text string, most int) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) })
	if line := []rune(strings.Join(words, " ")); len(line) > most {
		return string(line[:most-1]) + "…"
	}
	return strings.Join(words, " ")
}

var (
	aboutEmail = regexp.MustCompile(`(?i)mail|message|recipient`)
	aboutMe    = regexp.MustCompile(`\bI\b|(?i:\b(me|my)\b)`)
)

// typedLine is a line and its place in the email.
type typedLine struct {
	text  string
	apart bool // it starts a paragraph
	legal bool // its paragraph is a disclaimer

	clear     bool // every word is understood
	courtesy  bool // it is nearly a plain answer, a closing or a name
	named     bool // the writer signs with it
	nameplate bool // with their full name
	detail    bool // it is a job, an address or a phone number
}

// typed returns the lines that a person may have typed, without those that mail systems add.
func typed(lines []string) (kept []string) {
	for _, line := range layOut(lines) {
		kept = append(kept, line.text)
	}
	return kept
}

// wrapsAt is the shortest line that a mail program is taken to have wrapped.
const wrapsAt = 60

func layOut(lines []string) (kept []typedLine) {
	lines = strings.Split(mailfile.Banner.ReplaceAllString(strings.Join(lines, "\n"), ""), "\n")
	legal, next := false, typedLine{apart: true}
	for i := 0; i < len(lines); i++ {
		line := strings.TrimSpace(lines[i])
		if strings.Trim(line, "_-*=") == "" || mailfile.AppFooter.MatchString(line) {
			next = typedLine{apart: true}
			continue
		}
		legal = legal || mailfile.Disclaimer.MatchString(line)
		for end := min(i+20, len(lines)-1); i < end && lines[i+1] != "" && !strings.HasSuffix(line, "."); i++ {
			if !legal && (len(lines[i]) < wrapsAt || lowerWords(lines[i]) < 4 || lowerWords(lines[i+1]) == 0) {
				break
			}
			line += " " + lines[i+1]
		}
		if legal && isFooter(line) ||
			legal && aboutEmail.MatchString(line) && !aboutMe.MatchString(line) && !isPointed(line) && !particular.MatchString(line) {
			next = typedLine{apart: true, legal: true}
			continue
		}
		next.text, next.legal = line, next.legal || thisEmail.MatchString(line)
		kept = append(kept, next)
		next.apart = false
	}
	return kept
}

// meaning is what the sender's own words amount to.
type meaning uint8

const (
	saysNothing meaning = iota // beyond greetings and a signature
	saysYes
	saysNo
	saysMore // than Settle can be sure of
)

// phrases is every folded phrase that a plain answer can contain.
var phrases = func() map[string]meaning {
	all := map[string]meaning{}
	for says, list := range map[meaning]string{
		saysYes: "yes|yes i can|yes we can|yes of course|yes happy to|yes happy to help|yes thats fine|yes that is fine|" +
			"accept|accepted|i accept|we accept",
		saysNo: "no|no sorry|sorry no|no i cant|no i cannot|no i cant sorry|sorry no i cant|decline|declined|i decline|we decline",
		saysNothing: "please|thanks|thank you|many thanks|with thanks|thanks very much|thank you very much|cheers|regards|" +
			"kind regards|best regards|warm regards|best wishes|all the best|hi|hello|good morning|good afternoon|good evening",
	} {
		for phrase := range strings.SplitSeq(list, "|") {
			all[phrase] = says
		}
	}
	return all
}()

const longestPhrase = 4 // words

// hedges are words that a greeting or signature does not contain, but a condition or a change of mind does.
var hedges = slices.Concat(ofWriter, ofRequest, strings.Fields(`yes no not but if unless only until till except however
	although though provided providing sorry unfortunately actually maybe perhaps possibly probably cannot cant wont dont ps nb
	need needs must after before away leave unavailable full rent gbp week weeks night nights accept decline
	cancel subject depends pending tbc call prefer preferred`))

// A plain answer has these hedges too, if it is a sentence.
var (
	ofWriter  = strings.Fields("i im ive ill we my me")
	ofRequest = strings.Fields("room guest guests dates date")
)

var greeting = regexp.MustCompile(`^(?i:hi|hello|dear|good (morning|afternoon|evening))( (\p{Lu}[\p{L}'’-]*|all|team|there)){1,2}([,.!]|$)`)

// reading is what some lines amount to.
type reading struct {
	answer   meaning  // of the lines that are clear
	doubtful []string // the others
	message  bool     // some of those do not look like part of a signature
	notes    []note   // those lines
	extra    bool     // a line above the signature has a word that is not understood, even if it may be a courtesy
	stray    bool     // a line below the name is not plainly part of a signature
	unsure   bool     // the answer itself is in doubt
	proposed meaning  // the answer, or a guess at it
	rank     rank
}

func (r reading) says() meaning {
	if len(r.doubtful) > 0 || r.message {
		return saysMore
	}
	return r.answer
}

// mostNames stops a long list of words from being learnt as short names, which every later word is compared with.
const mostNames = 20

// read classifies lines that were written to a lead. names are those that the writer might sign with.
func read(text []string, lead string, names ...string) (r reading) {
	name := strings.Fields(written.Fold(strings.Join(names, " ")))
	either := append(slices.DeleteFunc(strings.Fields(written.Fold(lead)), hasDate), name...)
	lines := layOut(text)
	closing, inFull := false, false // the line before was like "Kind regards"; the full name has been seen
	for i := range lines {
		l, line := &lines[i], lines[i].text
		if hello := greeting.FindString(line); i == 0 && !hasHedge(hello) {
			line = line[len(hello):]
		}
		line = kisses.ReplaceAllString(line, "")
		found, named := readLine(line, name)
		if found == saysMore {
			found, _ = readLine(line, either)
		}
		l.clear = found != saysMore || isNameplate(line, name)
		if !l.clear && !inFull {
			if short := shortName(line, name, closing || kisses.MatchString(l.text)); short != "" && len(name) < mostNames {
				name = append(name, short)
			}
			if found, named = readLine(line, name); found == saysMore {
				found = readNearly(line, either)
			}
		}
		l.nameplate = isNameplate(line, name)
		l.named, l.courtesy, inFull = named || l.nameplate, found != saysMore, inFull || l.nameplate
		l.detail = !l.clear && !l.courtesy && !l.named && isSignature(l.text)
		if found == saysYes || found == saysNo {
			if r.answer = cmp.Or(r.answer, found); found != r.answer {
				l.clear, r.message, r.unsure = false, true, true
			}
		}
		closing = found == saysNothing && !named && line != ""
	}
	r.sortLines(lines, name, either)
	return r
}

// readNearly classifies a line that has one word more than a plain one, such as "Yes, happy to host" or "Warmest regards".
func readNearly(line string, names []string) (answer meaning) {
	var other []string
	polite := hasAny(line, names) && lowerWords(line) == 0
	for words := strings.Fields(written.Fold(line)); len(words) > 0; {
		length, found := phraseAt(words)
		switch {
		case found == saysNo: // as in "No problem"
			return saysMore
		case length > 0:
			answer = cmp.Or(answer, found)
			polite = polite || length > 1 || found == saysNothing && words[0] != "please"
		case !slices.Contains(names, words[0]):
			other = append(other, words[0])
		}
		words = words[max(length, 1):]
	}
	if !polite || len(other) != 1 || hasHedge(other[0]) || isPointed(line) || hasSymbol(line) ||
		weekday.MatchString(line) || strings.ContainsAny(line, "0123456789") {
		return saysMore
	}
	return answer
}

func hasSymbol(line string) bool {
	return strings.ContainsAny(line, "?…") || strings.ContainsFunc(line, unicode.IsSymbol) || strings.Contains(line, "..")
}

// readLine classifies one line, and reports whether it has part of the name.
func readLine(line string, name []string) (answer meaning, named bool) {
	if hasSymbol(line) {
		return saysMore, false
	}
	for words := strings.Fields(written.Fold(line)); len(words) > 0; {
		length, found := phraseAt(words)
		switch {
		case length == 0 && slices.Contains(name, words[0]):
			length, named = 1, true
		case length == 0, found != saysNothing && answer != saysNothing && found != answer:
			return saysMore, false
		case found != saysNothing:
			answer = found
		}
		words = words[length:]
	}
	return answer, named
}

// phraseAt returns the longest phrase that the words start with. Its length is 0 if there is none.
func phraseAt(words []string) (length int, says meaning) {
	for length = min(len(words), longestPhrase); length > 0; length-- {
		if says, ok := phrases[strings.Join(words[:length], " ")]; ok {
			return length, says
		}
	}
	return 0, saysNothing
}

func hasHedge(text string) bool { return strings.Contains(text, "?") || hasAny(text, hedges) }

var organisation = regexp.MustCompile(`\([^()]*\)`)

// sameName accepts "FIELD, Nora (ROYAL SURREY NHS FOUNDATION TRUST)" for Nora Field, but no initial or nickname.
func sameName(shown, recorded string) bool {
	return nameKey(recorded) != "" && nameKey(shown) == nameKey(recorded)
}

var titles = []string{"dr", "mr", "mrs", "ms", "miss", "prof"}

func nameKey(name string) string {
	words := strings.Fields(written.Fold(organisation.ReplaceAllString(name, " ")))
	slices.Sort(words)
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return slices.Contains(titles, w) }), " ")
}
