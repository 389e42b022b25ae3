package intake

import (
	"fmt"
	"regexp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// unavailable is the dates on which rooms are not free, by their references.
type unavailable struct {
	ranges  map[string][]core.Range
	notRead []Remark
	marked  int
}

// readUnavailable reads a table of ranges [from, to). A range that cannot be read is remarked on and left out.
func readUnavailable(t *Table, a Answers) (*unavailable, error) {
	read, err := readingFor(t, UnavailableColumns, nil, Answers{Today: a.Today, All: map[string]string{AskMarked: a.All[AskMarked], AskDates: a.All[AskDates]}})
	if err != nil {
		return nil, err
	}
	p := newPlan(t, read, UnavailableColumns)
	u := &unavailable{ranges: map[string][]core.Range{}}
	for _, source := range p.screen() {
		r := newReader(t, read, UnavailableColumns, source)
		ref, dates := r.needed("ref"), r.nightsTaken()
		if r.reason != "" {
			p.remark(source, r.reason+" These dates were left out.")
			continue
		}
		for _, text := range r.remarks {
			p.remark(source, text)
		}
		u.ranges[ref] = append(u.ranges[ref], dates)
	}
	for _, note := range p.Notes() {
		u.notRead = append(u.notRead, Remark{Text: t.Name + ": " + note.String()})
	}
	u.marked = p.Marked
	return u, nil
}

// nightsTaken reads a range by its first night and its end, its last night or its length.
func (r *reader) nightsTaken() (dates core.Range) {
	end := "to"
	for _, key := range []string{"to:nights", "to:last", "to"} {
		if r.text(key) != "" {
			end = key
		}
	}
	r.needed("from")
	r.needed(end)
	if end == "to:nights" {
		dates.From, _ = r.dates("to")
		dates.To = dates.From + core.Date(r.nights(end, dates.From.Time(), unlimitedNights))
	} else if dates.From, dates.To = r.dates(end); end == "to:last" || includesLastNight(r.heading(end)) {
		dates.To++
	}
	if r.reason == "" && !dates.Valid() {
		r.fail("to", "The end date (“%s”) must be 1 to 1,200 nights after the start date (“%s”).", spreadsheet.Short(r.text(end)), spreadsheet.Short(r.text("from")))
	}
	return dates
}

// includesLastNight reports whether a heading makes its date the last night, not the day of leaving.
func includesLastNight(heading string) bool { return affirms(heading, inclusive) }

var inclusive = regexp.MustCompile(`\b(last night|incl\w*)`)

// remarks says which ranges were not used: those that cannot be read, those of rooms that are not in the file, and those
// of rooms that were refused.
func (u *unavailable) remarks(p *Plan) {
	p.Remarks = append(p.Remarks, u.notRead...)
	p.Marked += u.marked
	refused := map[int]bool{}
	for _, l := range p.LeftOut {
		refused[l.Line] = true
	}
	for _, r := range p.Rejected {
		refused[r.Line] = true
	}
	there, taken := map[string]bool{}, map[string]bool{}
	for i := range p.table.Rows {
		ref := p.mapping.cell(&p.table.Rows[i], "ref")
		there[ref] = true
		taken[ref] = taken[ref] || !refused[p.table.Rows[i].Line]
	}
	left, rooms, strangers := 0, 0, []string{}
	for ref, ranges := range u.ranges {
		switch {
		case !there[ref]:
			strangers = append(strangers, spreadsheet.Short(ref))
		case !taken[ref]:
			left, rooms = left+len(ranges), rooms+1
		}
	}
	switch {
	case left == 1:
		p.Remarks = append(p.Remarks, Remark{Text: "1 set of unavailable dates was left out because it is for a room that " +
			"was not imported."})
	case left > 1:
		p.Remarks = append(p.Remarks, Remark{Text: fmt.Sprintf("%d sets of unavailable dates were left out because they "+
			"are for %s that Settle did not import.", left, plural.Count(rooms, "room", "rooms"))})
	}
	if len(strangers) > 0 {
		slices.Sort(strangers)
		p.Remarks = append(p.Remarks, Remark{Text: fmt.Sprintf("Some dates were left out because these rooms are not in %s: %s.", p.table.Name, headingsFound(strangers))})
	}
}
