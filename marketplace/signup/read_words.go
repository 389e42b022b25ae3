package signup

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// writer is someone who has made an offer, with the other lines that they wrote.
type writer struct {
	name, email, sender string
	lines               []string
	has                 map[string]bool
}

type writers map[[2]string]*writer

func (all writers) of(cells []string) *writer {
	key := [2]string{written.Fold(cells[slices.Index(questions, askName)]), strings.ToLower(cells[slices.Index(questions, askEmail)])}
	if all[key] == nil {
		all[key] = &writer{name: key[0], email: key[1], has: map[string]bool{}}
	}
	return all[key]
}

// addWords gives each row its writer's own words.
func (a *Answers) addWords(emails [][]*passage) {
	all := writers{}
	for _, email := range emails {
		var above []*passage // since the last offer
		for _, p := range withAppealsAnswered(email) {
			if a.share(p, all, above) == nil {
				above = append(above, p)
			} else {
				above = nil
			}
		}
	}
	for i := range a.Rows {
		w := all.of(a.Rows[i].Cells)
		a.Rows[i].Words, a.Rows[i].Sender = w.text(), w.sender
	}
}

// withAppealsAnswered moves whatever was typed into a quoted appeal to the reply above it.
func withAppealsAnswered(email []*passage) (all []*passage) {
	for _, p := range email {
		if p.isAppeal && all != nil {
			reply := all[len(all)-1]
			reply.pieces = append(reply.pieces, p.pieces...)
		} else {
			all = append(all, p)
		}
	}
	return all
}

// share gives a passage's lines to the writers of its offers, and returns the last of them. The passages above
// count too, if they are from the same person.
func (a *Answers) share(p *passage, all writers, above []*passage) (last *writer) {
	var lines []string
	for _, x := range p.pieces {
		if x.form == nil || isBlank(x.form.cells) {
			lines = append(lines, x.text)
			continue
		}
		w := all.of(x.form.cells)
		if last == nil {
			w.sender = cmp.Or(w.sender, p.sender)
			a.addFollowUps(w, p, above)
		} else if last != w {
			lines = a.divide(lines, last)
		}
		w.add(lines...)
		w.add(x.form.comments...)
		last, lines = w, nil
	}
	if last != nil {
		last.add(lines...)
	}
	return last
}

func (a *Answers) addFollowUps(w *writer, offer *passage, above []*passage) {
	for _, p := range above {
		var lines []string
		for _, x := range p.pieces {
			lines = append(lines, x.text)
		}
		if p.sender == "" && offer.sender != "" { // a colleague may have forwarded it, and the host can ask to see her notes
			a.leaveUnclaimed(lines, w)
		} else if p.sender == "" || strings.EqualFold(p.sender, w.email) || strings.EqualFold(p.sender, w.sender) {
			w.add(lines...)
		}
	}
}

// divide deals with the lines between 2 people's offers, pasted without headers. It returns those of the second.
func (a *Answers) divide(lines []string, first *writer) []string {
	if at := slices.IndexFunc(lines, greeting.MatchString); at >= 0 {
		first.add(lines[:at]...)
		return lines[at:]
	}
	a.leaveUnclaimed(lines, first)
	return nil
}

func (a *Answers) leaveUnclaimed(lines []string, possible *writer) {
	either := writer{name: possible.name, has: map[string]bool{}}
	either.add(lines...)
	if either.lines != nil {
		a.Unclaimed = append(a.Unclaimed, either.text())
	}
}

const (
	hello   = `(hi|hello|dear|good (morning|afternoon|evening))\b`
	goodbye = `((many |with )?thanks|thank you|(kind |best |warm )?regards|best( wishes)?|cheers|yours( sincerely)?)`
)

var (
	greeting = regexp.MustCompile(`(?i)^` + hello)
	// These match folded text.
	saysNothing = regexp.MustCompile(`^(` + hello + `( \pL+)?|fyi|(begin )?(original|forwarded) message|)$`)
	closing     = regexp.MustCompile(`^` + goodbye + `\b`)
	// sentenceWord tells "Nurses only" from "Staff nurse".
	sentenceWord = regexp.MustCompile(`\b(i|we|my|our|a|is|are|no|not|only|please|prefer\w*|near|from|to|after|ps)\b`)
)

// add leaves out greetings and signatures. If in doubt it keeps a line, because any line may be a condition.
func (w *writer) add(lines ...string) {
	signed := false
	for _, line := range lines {
		folded := written.Fold(line)
		name := strings.TrimSpace(closing.ReplaceAllString(folded, ""))
		isDetail := mailfile.WorkDetail.MatchString(line) || strings.Contains(line, "@")
		switch {
		case saysNothing.MatchString(folded), mailfile.AppFooter.MatchString(line), w.has[folded]:
		case name == "" || strings.Contains(" "+w.name+" ", " "+name+" "):
			signed = true
		case signed && isDetail && !sentenceWord.MatchString(folded):
		default:
			w.lines, w.has[folded] = append(w.lines, line), true
		}
	}
}

var wrappedLine = regexp.MustCompile(`\n(\p{Ll})`)

func (w *writer) text() string {
	return wrappedLine.ReplaceAllString(strings.Join(w.lines, "\n"), " $1")
}

// plainAnswer matches the parts of a folded answer that an import understands.
var plainAnswer = func() *regexp.Regexp {
	known := `\w*\d\w*|a|spare|room|and|per|week(ly)?|month|pw|pounds|gbp|no|yes|all|bills|inc\w*|not sure`
	for _, kind := range core.OfferKinds() {
		known = written.Fold(kind.Label()) + "|" + known
	}
	return regexp.MustCompile(`\b(` + known + `)\b`)
}()

// comments returns what someone has typed among the questions, such as "A spare room, ladies only".
func comments(inside string, cells []string, ignored []Line) []string {
	all := []string{strings.Join(strings.Fields(question.Split(inside, 2)[0]), " ")}
	for _, q := range []string{askPhone, askPostcode, askRent, askIncludes, askHelp} {
		answer := cells[slices.Index(questions, q)]
		if rest := plainAnswer.ReplaceAllString(written.Fold(answer), ""); len(strings.TrimSpace(rest)) > 2 {
			all = append(all, strings.Replace(q+": ", "?:", "?", 1)+answer)
		}
	}
	answer := cells[slices.Index(questions, askWomen)]
	if _, isPlain := written.YesNo(answer); !isPlain && answer != "" {
		all = append(all, "Who can stay: "+answer) // the question's own words would read as a yes
	}
	for _, l := range ignored {
		all = append(all, l.Text)
	}
	return all
}
