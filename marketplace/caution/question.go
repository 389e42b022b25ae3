package caution

import "slices"

// Question marks a caution that must be answered before its command is saved. Most cautions have none.
type Question int

// The questions. Only a yes lets the command go ahead.
const (
	DifferentPerson Question = iota + 1 // someone has the details of a person whose placements are stopped
	AnotherRoom                         // a new listing has the title of one that its host already has
)

// Wording is how the window and settlectl put a question.
type Wording struct {
	Question string
	Yes      string // on a button
	Option   string // of settlectl, which every command that can raise the question must have
	IfYes    string // begins a sentence about that option
	IfNo     string
}

var wordings = map[Question]Wording{
	DifferentPerson: {
		Question: "Are they different people?",
		Yes:      "They are different people",
		Option:   "--different-person",
		IfYes:    "If you have checked that they are different people",
		IfNo:     "If they may be the same person, do not place anyone with them.",
	},
	AnotherRoom: {
		Question: "Is this another room?",
		Yes:      "Add another room",
		Option:   "--another-room",
		IfYes:    "If this is another room",
		IfNo:     "If this is the same room, change the first listing instead.",
	},
}

// Wording returns the words for a question.
func (q Question) Wording() Wording { return wordings[q] }

// FirstQuestion takes the cautions of the first question out of a list. The question is zero if there is none.
func (l List) FirstQuestion() (_ Question, reasons, rest List) {
	i := slices.IndexFunc(l, func(c Caution) bool { return c.Question != 0 })
	if i < 0 {
		return 0, nil, l
	}
	for _, c := range l {
		if c.Question == l[i].Question {
			reasons = append(reasons, c)
		} else {
			rest = append(rest, c)
		}
	}
	return l[i].Question, reasons, rest
}

// ask makes some sentences the reasons for a question, even if they have already been added as warnings.
func (c *checker) ask(q Question, sentences ...string) {
	c.add(CheckFirst, sentences...)
	for i, found := range c.found {
		if slices.Contains(sentences, found.Text) {
			c.found[i].Question = q
		}
	}
}
