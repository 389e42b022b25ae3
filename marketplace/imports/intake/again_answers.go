package intake

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/volunteers"
)

// The headings of the time at which a form was filled in. In a list of arrivals, the others may be about a visa.
var (
	stampHeadings      = []string{"timestamp", "time stamp", "completion time"}
	otherStampHeadings = []string{"submitted", "submitted at", "submitted on", "date submitted", "submission date", "submission time"}
)

// stampColumn returns the column of a form's timestamps, or -1.
func (t *Table) stampColumn(ofArrivals bool) int {
	for i, heading := range t.Header {
		said := written.Fold(unbracketed(heading))
		if slices.Contains(stampHeadings, t.ungrouped(i)) || !ofArrivals && slices.Contains(otherStampHeadings, said) {
			return i
		}
	}
	return -1
}

var clockSeconds = regexp.MustCompile(`\d:\d\d:([0-5]\d)`)

// stamps reads a column of timestamps, by line. ahead counts those that are in the future.
func (t *Table) stamps(column int, order written.DayOrder, today time.Time) (all map[int]core.Instant, ahead int) {
	all = map[int]core.Instant{}
	for i := range t.Rows {
		cell := splitTime(t.Rows[i].Cells[column])
		at, _, err := written.Moment(cell.text, order, today.AddDate(-1, 0, 1))
		if days, _, ok := fromDays(cell.text, t.dates1904); ok && dayCount.MatchString(cell.text) {
			at, err = days, nil
		}
		second := 0
		if m := clockSeconds.FindStringSubmatch(cell.text); m != nil { // which a landing does not need, so Moment drops them
			second = int(m[1][0]-'0')*10 + int(m[1][1]-'0')
		}
		at = time.Date(at.Year(), at.Month(), at.Day(), at.Hour(), at.Minute(), second, 0, cmp.Or(cell.zone, core.London))
		if err != nil || !core.InstantOf(at).Valid() {
			continue
		}
		if all[t.Rows[i].Line] = core.InstantOf(at); at.After(today.AddDate(0, 0, 1)) {
			ahead++
		}
	}
	return all, ahead
}

// inOrderOfAnswers sorts the rows of a form by their timestamps, and returns those by line. A row without one stays
// after the row above it.
func (p *Plan) inOrderOfAnswers(rows []*Row) map[int]core.Instant {
	t, today := p.table, p.Reading.today
	column := t.stampColumn(p.one == "arrival")
	if column < 0 {
		return nil
	}
	order := p.Reading.samples[column].ownOrder(t, column).order
	if order == written.Open {
		order = cmp.Or(chosenOrder(p.Reading.all), order)
	}
	stamps, ahead := t.stamps(column, cmp.Or(order, written.DayFirst), today)
	if order == written.Open && ahead > 0 { // nobody has answered in the future
		if american, ahead := t.stamps(column, written.MonthFirst, today); ahead == 0 && len(american) == len(stamps) {
			stamps = american
		}
	}
	place, above := map[int]core.Instant{}, core.Instant(0)
	for _, r := range rows {
		if cell := r.Cells[column]; stamps[r.Line] == 0 && cell != "" && len(stamps) > 0 {
			p.remark(r, fmt.Sprintf("Settle cannot read the time “%s” in %s. It has assumed that this answer came after the one above it.",
				spreadsheet.Short(cell), t.columnName(column)))
		}
		above = cmp.Or(stamps[r.Line], above)
		place[r.Line] = above
	}
	slices.SortStableFunc(rows, func(a, b *Row) int { return cmp.Compare(place[a.Line], place[b.Line]) })
	return stamps
}

// asksForAllHelp reports whether each row has all the help that a person offers, as in a form with tick boxes. In other
// lists a volunteer has one row for each offer.
func asksForAllHelp(t *Table, column int) bool {
	if t.hasShortOffer() {
		return false
	}
	heading := t.Header[column]
	return t.stampColumn(false) >= 0 || strings.Contains(heading, "?") || hasWord(foldedWords(heading), wordSet("you your i tick")) ||
		slices.ContainsFunc(t.Rows, func(r Row) bool { return len(ticked(r.Cells[column])) > 1 })
}

// ticks is a volunteer's latest answer to a form.
type ticks struct {
	source    *Row
	name      string
	volunteer core.ID
	kinds     []core.OfferKind
	titles    []string // one for each of kinds
	rejected  bool     // so the help that they meant is not known
}

// includes tells offers of "Something else" apart by their titles, unless the answer has those very words.
func (t *ticks) includes(kind core.OfferKind, title string) bool {
	for i := range t.kinds {
		if t.kinds[i] == kind && (t.titles[i] == "" && !isWelcomeEvent(title) || strings.EqualFold(t.titles[i], title)) {
			return true
		}
	}
	return false
}

// latestTicks holds the answers by volunteer.
type latestTicks map[core.ID]*ticks

// add notes one part of an answer. The answers come in order.
func (all latestTicks) add(r *offerReader, f *core.OfferFacts) {
	if !r.wholeAnswer || f.Volunteer.IsZero() {
		return
	}
	t := all[f.Volunteer]
	if t == nil || t.source.Line != r.row.Line {
		t = &ticks{source: r.row, name: r.person, volunteer: f.Volunteer}
		all[f.Volunteer] = t
	}
	if r.leftOut == "" {
		t.kinds, t.rejected = append(t.kinds, f.Kind), t.rejected || r.reason != ""
		t.titles = append(t.titles, r.title())
	}
}

// closeUnticked plans to close the offers that volunteers no longer tick. Their matches continue.
func (p *Plan) closeUnticked(ctx context.Context, store Store, latest latestTicks) error {
	var answers []*ticks
	for _, t := range latest {
		if at := p.stamps[t.source.Line]; !t.rejected && (at == 0 || at >= p.memory.Answered(t.volunteer)) {
			answers = append(answers, t)
		}
	}
	slices.SortFunc(answers, func(a, b *ticks) int { return a.source.Line - b.source.Line })
	var rows []row
	for batch := range slices.Chunk(answers, batchRows) {
		err := inspect(ctx, store, func(v command.View) error {
			for _, t := range batch {
				more, err := p.untick(v, t)
				if rows = append(rows, more...); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return p.try(ctx, store, rows)
}

func (p *Plan) untick(v command.View, t *ticks) (rows []row, _ error) {
	at := p.stamps[t.source.Line]
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	merged := len(merges.Duplicates(t.volunteer)) > 0 // the offer may come from their other record's answer
	ids, err := v.Index().OffersBy(t.volunteer)
	for _, id := range ids {
		o, err := v.Offer(id)
		if err != nil {
			return nil, err
		}
		words, err := volunteers.OfferWords(o, v.Text)
		if err != nil {
			return nil, err
		}
		if o.StateAt(core.InstantOf(v.Now())) == core.OfferClosed || t.includes(o.Facts.Kind, words[core.FieldTitle]) {
			continue
		}
		switch what, err := p.memory.Row(v, t.volunteer, at).Unticked(o); {
		case err != nil:
			return nil, err
		case what == reimport.Ask, what == reimport.Close && merged:
			p.remark(t.source, fmt.Sprintf("%s has not selected “%s” in this answer. Settle has left that offer open, because it "+
				"cannot tell whether this answer is newer. Ask them, and close the offer if they have stopped.", t.name, o.Facts.Kind.Label()))
		case what == reimport.Close:
			command := imports.ImportOffer{Offer: id, Facts: o.Facts, Close: true}
			if o.Facts.Kind == core.OfferOther || isWelcomeEvent(words[core.FieldTitle]) {
				command.Title = words[core.FieldTitle]
			}
			rows = append(rows, row{source: t.source, command: command, name: t.name, about: t.volunteer, answered: at})
			p.remarkMatches(t, o, core.InstantOf(v.Now()))
		}
	}
	return rows, err
}

func (p *Plan) remarkMatches(t *ticks, o *core.Offer, now core.Instant) {
	open := 0
	for _, pairing := range o.Pairings {
		if state := pairing.StateAt(now); state == core.PairingAccepted || state == core.PairingAsked {
			open++
		}
	}
	if open > 0 {
		p.remark(t.source, fmt.Sprintf("%s no longer offers “%s”, but still has %s for it. Settle has not cancelled anything. "+
			"Ask whether they can still help.", t.name, o.Facts.Kind.Label(), plural.Count(open, "match or request", "matches or requests")))
	}
}

// arrivalsTwice makes a recruit's later answer to a form replace their earlier one. In other lists, it points out a person
// who may be listed twice.
type arrivalsTwice struct {
	ofForm bool
	lines  map[string]*listedArrival // by organisation and name
}

type listedArrival struct {
	line int
	same string
	person
}

func (s arrivalsTwice) add(r *reader, c *imports.ImportArrival) {
	name := wordsOf(nameOf(&c.Personal))
	if name == "" || r.reason != "" {
		return
	}
	key := c.Facts.Org + " " + name
	is, was := &listedArrival{r.row.Line, fmt.Sprint(r.row.Line), personOf(&c.Personal, c.Facts.Org, c.Facts.At, c.Facts.Import)}, s.lines[key]
	switch hasKey := is.key != [16]byte{}; {
	case was == nil, hasKey && is.key != was.key && !is.sameContact(&was.person):
	case s.ofForm && is.key == was.key && (hasKey || is.sameContact(&was.person)):
		is.same = was.same
	case is.sameContact(&was.person) || is.within(&was.person, sameFlight):
		r.warn("%s is also on line %d. Settle has treated them as 2 people. If they are the same person, merge the 2 records.",
			nameOf(&c.Personal), was.line)
	}
	if s.lines[key] = is; s.ofForm {
		r.same = is.same
	}
}
