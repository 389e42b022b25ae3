package assets

import "strings"

// JourneyStep is a row of journey_steps.csv.
type JourneyStep struct {
	Key, Title, Phase, Who string
	Groups                 []string
	If, From               string
	Days                   int
	Helper                 string
	InTemplate             string // floor, on or off
	Private                bool
	Why                    string
	FormerTitles           []string // as earlier versions exported it
}

// JourneySteps reads the built-in steps in the order of their file.
func JourneySteps() (all []JourneyStep) {
	p := &Problems{}
	if t := readTable(embedded, "reference/journey_steps.csv", nil, p); t != nil {
		for _, x := range t.rows {
			all = append(all, JourneyStep{
				Key: x.text("key"), Title: x.text("step"), Phase: x.text("phase"), Who: x.text("who"),
				Groups: strings.FieldsFunc(x.optional("staff_groups"), func(r rune) bool { return r == ';' }),
				If:     x.optional("applies_if"), From: x.text("counted_from"), Days: int(x.number("due_day", -366, 366)),
				Helper: x.optional("helper_kind"), InTemplate: x.text("in_template"), Private: x.optional("private") != "", Why: x.text("why"),
				FormerTitles: strings.FieldsFunc(x.optional("former_step"), func(r rune) bool { return r == '|' }),
			})
		}
	}
	if err := p.err(); err != nil {
		panic(err) // the file is part of the program
	}
	return all
}
