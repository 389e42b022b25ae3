package intake

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// OtherName is a row that has an arrival's reference and contact details, but not their name, or only a member's name.
type OtherName struct {
	Line        int
	Name, Known string // in the list, and in Settle
}

// Field returns the field of [Answers.All] that answers [AskSamePerson] for this row only.
func (o OtherName) Field() string { return AskSamePerson + ":" + strconv.Itoa(o.Line) }

// askedOfRows are the questions that can have an answer for each line.
var askedOfRows = []string{AskSamePerson, AskSameRoom, AskSameEvent, AskMoved, AskGoBack, AskInUK}

// WithoutLine returns a field of [Answers.All] without the line that [OtherName.Field] or [OtherRoom.Field] adds.
func WithoutLine(field string) string {
	question, line, _ := strings.Cut(field, ":")
	if _, err := strconv.Atoi(line); err == nil && slices.Contains(askedOfRows, question) {
		return question
	}
	return field
}

// samePersonAnswer prefers the answer for a line to the one for all rows.
func (r *Reading) samePersonAnswer(line int) string {
	return cmp.Or(r.all[OtherName{Line: line}.Field()], r.all[AskSamePerson])
}

// underOtherName finds the arrival who has a row's reference and contact details, whatever their name. It may be a
// correction, or an agency may have given the place to someone else.
func (d *arrivalIndex) underOtherName(p *person) (int, bool) {
	i, ok := d.emails[p.email]
	if !ok {
		i, ok = d.phones[p.phone]
	}
	if !ok || d.taken[i] {
		return 0, false
	}
	o := &d.who[i]
	sameReference := p.key != [16]byte{} && p.key == o.key || p.reference != "" && p.reference == o.reference && p.org == o.org
	return i, sameReference && p.within(o, d.maxShift(i))
}

// byOtherName matches such an arrival once they are known to be the same person.
func (d *arrivalIndex) byOtherName(p *person) (int, bool) {
	i, ok := d.underOtherName(p)
	return i, ok && d.isSame != nil && d.isSame(i, p)
}

// hadName reports whether an arrival had a row's name before it was corrected.
func hadName(v command.View, arrival core.ID, p *person) (bool, error) {
	past, ok := command.ViewAs[command.PastView](v)
	if !ok {
		return false, nil
	}
	history, err := past.History(arrival)
	for _, e := range history {
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return false, err
		}
		was := personOf(new(guests.PersonalOf(fields)), p.org, 0, p.key)
		if p.sameName(&was) {
			return true, nil
		}
	}
	return false, err
}

// askIfSame asks whether a row is about an arrival with another name. If the names are at all alike, it holds the row back
// until there is an answer. Otherwise a new person is more likely, and is the default.
func (p *Plan) askIfSame(d *arrivalIndex, source *Row, who *person) (heldBack bool) {
	i, inDoubt := d.underOtherName(who)
	if !inDoubt || p.Reading.samePersonAnswer(source.Line) != "" {
		return false
	}
	p.ask(AskSamePerson)
	known := spreadsheet.Short(nameOf(&d.known[i].Personal))
	question := fmt.Sprintf("Is %s (line %d) the same person as %s, who is already in Settle? "+
		"They have the same reference and contact details.", spreadsheet.Short(who.name), source.Line, known)
	alike := slices.ContainsFunc(who.words, func(word string) bool {
		return slices.ContainsFunc(d.who[i].words, func(other string) bool { return nearly(word, other) })
	})
	if !alike {
		p.caution("%s Settle adds a new person unless you choose to correct the name. You can also merge the 2 records afterwards.", question)
		return false
	}
	p.caution("%s", question)
	p.reject(source, "name", core.Refused, "This may be "+known+". Choose whether to correct the name or add a new person.")
	return true
}
