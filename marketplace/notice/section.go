package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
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
		n.Key.Kind != kindIntroduction, true,
	}, true)
}

func (s *section) notices() []Notice { return append([]Notice{s.main}, s.others...) }

func (s *section) asks() bool { return s.main.NeedsAnswer() || s.main.StillGo() != nil }

// text is the section as it reads without links.
func (s *section) text(now marketplace.Instant) string {
	if s.main.UsesSettle && !s.main.Contact.LeadsAnswer {
		return s.textWith("Open Settle and select Accept or Decline.", now)
	}
	return s.textWith("", now)
}

// textWith gives one way to answer a question. The default is to reply. What a reader needs first is at the top, for a
// phone's screen.
func (s *section) textWith(how string, now marketplace.Instant) string {
	n := &s.main
	var who, steps, advice block
	for _, part := range s.notices() {
		who, advice = addNew(who, part.whoAndWhen(now)), addNew(advice, part.advice())
		steps = addNew(steps, numbered(part.steps()))
	}
	opening := block{n.wording().opening}
	stay, payers := n.stayBlocks()
	blocks := slices.Concat([]block{opening}, s.otherNews(), []block{who, steps, stay, payers})
	if n.NeedsAnswer() { // the answer depends on the dates and the rent
		opening = append(opening, n.howToAnswer(how, now))
		blocks = slices.Concat([]block{opening, stay}, s.otherNews(), []block{payers, who, steps})
	}
	for _, paragraph := range slices.Concat(addNew(advice, slices.Clone(s.advice)), n.whatAcceptingShares(), n.howToGetNumber()) {
		blocks = append(blocks, block{paragraph})
	}
	return joinBlocks(append(blocks, signOff(n.ID, n.LeadName, n.LeadOrgName, s.phone))...)
}

// addNew keeps repeats within the lines, because 2 guests can have the same flight.
func addNew(b, lines block) block {
	return append(b, slices.DeleteFunc(lines, func(line string) bool { return slices.Contains(b, line) })...)
}

// otherNews gives the opening of each other notice, without repeating what the help involves.
func (s *section) otherNews() (all []block) {
	said := s.main.wording().opening
	for _, n := range s.others {
		opening, duties := n.wording().opening, n.duties()
		if n.Key.Kind == kindIntroduction && n.introductions() == 0 { // there are no earlier details to replace
			opening = duties
		}
		if strings.Contains(said, duties) {
			opening = strings.TrimSuffix(opening, duties)
		}
		if opening != "" {
			all, said = append(all, block{strings.TrimSpace(opening)}), said+opening
		}
	}
	return append(all, s.also)
}
