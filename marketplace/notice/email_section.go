package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// section is all that one email says about a booking or match. A lead's draft and the relay both use it.
type section struct {
	main   Notice   // the question, if there is one; it gives the subject
	others []Notice // whose terms the main one covers
	also   block    // the opening of a reminder about the same plan
	advice block    // that is due, whatever the notices are
	phone  string   // the lead's, in their own email
}

// sectionsOf puts the questions first. Each needs its own answer, so a second one about a booking has its own section.
func sectionsOf(all []Notice) (sections []section) {
	all = slices.Clone(all)
	slices.SortStableFunc(all, func(x, y Notice) int { return cmp.Compare(x.rank(), y.rank()) })
	for _, n := range all {
		i := slices.IndexFunc(sections, func(s section) bool { return s.main.ID == n.ID })
		if i < 0 || n.NeedsAnswer() {
			sections = append(sections, section{main: n})
		} else {
			sections[i].others = append(sections[i].others, n)
		}
	}
	return sections
}

// rank orders notices by how much they matter to the reader.
func (n *Notice) rank() int {
	return slices.Index([]bool{
		n.NeedsAnswer(), n.StillGo() != nil, n.Key.Kind == kindCancelled, n.Key.Kind == kindMoved,
		n.Key.Kind == kindConfirmed,
		n.Key.Kind != kindIntroduction && !n.isReceipt() && !n.isTold(), true,
	}, true)
}

func (s *section) notices() []Notice { return append([]Notice{s.main}, s.others...) }

func (s *section) asks() bool { return s.main.NeedsAnswer() || s.main.StillGo() != nil }

// compose puts what a reader needs first at the top, for a phone's screen. It only has buttons if replyTo is set.
func (s *section) compose(replyTo string, now core.Instant) EmailBody {
	n := &s.main
	var who, first, advice block
	var steps EmailPart
	for _, part := range s.notices() {
		who = addNew(who, part.whoAndWhen(now))
		first = addNew(first, part.beforeAnswering())
		advice = addNew(advice, part.advice())
		if heading, all := part.steps(); len(all) > 0 {
			steps = EmailPart{Text: heading, Steps: all}
		}
	}
	heading, opening := s.opening()
	if strings.Contains(heading, n.onlyGuest()) {
		who = slices.DeleteFunc(who, func(line string) bool { return line == n.nameLabel()+": "+n.onlyGuest() })
	}
	advice = slices.DeleteFunc(addNew(advice, slices.Clone(s.advice)), func(line string) bool {
		return slices.Contains(first, line) || slices.Contains(steps.Steps, line)
	})
	steps.Steps = joinAsks(steps.Steps)
	return slices.Concat(
		EmailBody{{Heading: heading}, {Text: opening}, {Terms: n.termRows(who)}},
		Paragraphs(first...),
		s.answer(replyTo, now),
		EmailBody{steps},
		Paragraphs(append(advice, n.whatAcceptingShares()...)...),
		EmailBody{{Contact: s.contact()}})
}

// opening returns the heading, and the rest of the news.
func (s *section) opening() (heading, rest string) {
	n := &s.main
	heading, rest = firstSentence(n.wording().opening)
	if headline := n.headline(); headline != "" && (n.Key.Kind == kindConfirmed || n.Key.Kind == kindIntroduction) {
		heading, rest = headline, n.wording().opening
	}
	return heading, joinKnown(" ", append([]string{rest}, s.otherNews()...)...)
}

func firstSentence(text string) (first, rest string) {
	first, rest, _ = strings.Cut(text, ". ")
	if question, after, asks := strings.Cut(text, "? "); asks && len(question) < len(first) {
		return question + "?", after
	}
	return sentence(first), rest
}

// contact ends with the reference, straight after the lead's number, because imports of replies read it there.
func (s *section) contact() block {
	n, phone := &s.main, s.phone
	var other block
	if slices.ContainsFunc(s.notices(), func(part Notice) bool { return part.introduces() }) {
		other = n.whoToCall()
	}
	if number, isSame := strings.CutSuffix(n.Introduction.Lead, " ("+n.LeadName+")"); isSame && other != nil {
		phone, other = number, nil
	}
	return append(other, signOff(n.ID, n.LeadName, assets.ShortOrgName(n.LeadOrgName), phone)...)
}

// addNew keeps repeats within the lines, because 2 guests can have the same flight.
func addNew(b, lines block) block {
	return append(b, slices.DeleteFunc(lines, func(line string) bool { return slices.Contains(b, line) })...)
}

// otherNews gives the opening of each other notice, without repeating what the help involves.
func (s *section) otherNews() (all block) {
	said := s.main.wording().opening
	for _, n := range s.others {
		opening, duties := n.wording().opening, n.duties()
		if n.Key.Kind == kindIntroduction && n.introductions() == 0 { // there are no earlier details to replace
			opening = duties
		}
		if strings.Contains(said, duties) {
			opening = strings.TrimSuffix(opening, duties)
		}
		if !strings.Contains(said, opening) {
			all, said = append(all, strings.TrimSpace(opening)), said+opening
		}
	}
	return append(all, s.also...)
}
