package listroom

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// rulesStep asks for how long, with how much notice and under which rules the room is let, and for a new room on which
// nights it is not.
type rulesStep struct {
	s      *screen
	blocks map[marketplace.Date]bool
	chosen marketplace.Range

	least, most, notice, gap             *xwidget.NumberField
	rules                                *xwidget.TextField
	instant                              *listing.Instant
	calendar                             *xwidget.OccupancyCalendar
	keep, open                           *xwidget.Button
	acts                                 *fyne.Container
	fLeast, fMost, fNotice, fGap, fRules *xwidget.Field
	box                                  *fyne.Container
}

func newRulesStep(s *screen) *rulesStep {
	r := &rulesStep{s: s, blocks: map[marketplace.Date]bool{}}
	r.least, r.most = xwidget.NewNumberField(1, 1200), xwidget.NewNumberField(1, 1200)
	r.notice, r.gap = xwidget.NewNumberField(0, 366), xwidget.NewNumberField(0, 366)
	r.rules = xwidget.NewTextArea(4, marketplace.MaxProse)
	r.fLeast = xwidget.NewField("Minimum nights (optional)", "", r.least)
	r.fMost = xwidget.NewField("Maximum nights (optional)", "", r.most)
	r.fNotice = xwidget.NewField("Notice needed, in days (optional)", "Enter how many days’ notice is needed before a guest arrives.", r.notice)
	r.fGap = xwidget.NewField("Days between guests (optional)", "Enter how many days are needed to get the room ready.", r.gap)
	r.fRules = xwidget.NewField("House rules (optional)", "Add any rules, for example about noise, visitors or using the "+
		"kitchen. These rules will be included in the agreement between the host and guest.", r.rules)
	r.instant = listing.NewInstant(r.relayout)
	r.box = xwidget.VBox(look.Space24, xwidget.Columns(2, 220, look.Space16, r.fLeast, r.fMost), xwidget.Columns(2, 220, look.Space16, r.fNotice, r.fGap), r.fRules, r.instant.Content())
	if s.room != nil {
		r.box.Add(xwidget.NewInsetText("To block nights when the room is not available, open the room’s calendar from the " +
			"My rooms page."))
		return r
	}
	r.calendar = xwidget.NewOccupancyCalendar(2, marketplace.DateOf(s.desk.Now()).Time(), r.state)
	r.calendar.AnyNight = true
	r.calendar.OnRange = r.choose
	r.keep = xwidget.NewButton(xwidget.Secondary, "Block these nights", func() { r.mark(true) })
	r.open = xwidget.NewButton(xwidget.Secondary, "Unblock these nights", func() { r.mark(false) })
	r.acts = xwidget.Flow(look.Space8, r.keep, r.open)
	r.box.Add(xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Strong, "Nights when the room is not available (optional)"), r.calendar, r.acts))
	r.offer()
	return r
}

func (r *rulesStep) content() fyne.CanvasObject { return r.box }

func (r *rulesStep) fields() []*xwidget.Field {
	return append([]*xwidget.Field{r.fLeast, r.fMost, r.fNotice, r.fGap, r.fRules}, r.instant.Fields()...)
}

func (r *rulesStep) named(field string) *xwidget.Field {
	if f := r.instant.Named(field); f != nil {
		return f
	}
	return map[string]*xwidget.Field{"min_nights": r.fLeast, "max_nights": r.fMost, "notice_days": r.fNotice, "gap_days": r.fGap, "house rules": r.fRules}[field]
}

func (r *rulesStep) write(a *answers) {
	writeNumber(r.least, a.MinNights)
	writeNumber(r.most, a.MaxNights)
	writeNumber(r.notice, a.Notice)
	writeNumber(r.gap, a.Gap)
	r.rules.SetText(a.Rules)
	r.instant.Write(a.Instant)
	clear(r.blocks)
	for _, b := range a.Blocks {
		for d := b.From; d < b.To; d++ {
			r.blocks[d] = true
		}
	}
}

func (r *rulesStep) read(a *answers) {
	a.MinNights, a.MaxNights, a.Notice, a.Gap = number(r.least), number(r.most), number(r.notice), number(r.gap)
	a.Rules = strings.TrimSpace(r.rules.Text())
	a.Instant = r.instant.Read()
	if r.calendar != nil && !r.keep.Hidden { // nights that are still selected were meant to be blocked
		r.mark(true)
	}
	a.Blocks = rangesOf(r.blocks)
}

// rangesOf joins single nights to ranges, in order.
func rangesOf(nights map[marketplace.Date]bool) []marketplace.Range {
	var dates []marketplace.Date
	for d, on := range nights {
		if on {
			dates = append(dates, d)
		}
	}
	slices.Sort(dates)
	var all []marketplace.Range
	for _, d := range dates {
		if n := len(all); n > 0 && all[n-1].To == d && all[n-1].Nights() < 1200 {
			all[n-1].To = d + 1
			continue
		}
		all = append(all, marketplace.Range{From: d, To: d + 1})
	}
	return all
}

func (r *rulesStep) check(a *answers, _ validation) []string {
	checkNumber(r.fLeast, r.least)
	checkNumber(r.fMost, r.most)
	checkNumber(r.fNotice, r.notice)
	checkNumber(r.fGap, r.gap)
	r.instant.Check()
	if a.MaxNights > 0 && a.MinNights > a.MaxNights {
		r.fMost.SetError("The maximum number of nights cannot be less than the minimum. Change one of the numbers.")
	}
	return nil
}

func (r *rulesStep) shown(*answers) {}

func (r *rulesStep) state(night time.Time) xwidget.NightState {
	if r.blocks[marketplace.NewDate(night.Date())] {
		return xwidget.NightBlocked
	}
	return xwidget.NightFree
}

// choose offers what can be done with the nights that were chosen.
func (r *rulesStep) choose(from, to time.Time) {
	r.chosen = marketplace.Range{}
	if !from.IsZero() {
		r.chosen = marketplace.Range{From: marketplace.NewDate(from.Date()), To: marketplace.NewDate(to.Date())}
	}
	r.offer()
}

func (r *rulesStep) offer() {
	kept := 0
	for d := r.chosen.From; d < r.chosen.To; d++ {
		if r.blocks[d] {
			kept++
		}
	}
	r.keep.Hidden, r.open.Hidden = kept == r.chosen.Nights(), kept == 0
	r.acts.Hidden = r.keep.Hidden && r.open.Hidden
	r.relayout()
}

// relayout lays the step out again.
func (r *rulesStep) relayout() {
	if r.box != nil {
		r.box.Refresh()
	}
	if r.s.ready {
		r.s.page.Refresh()
	}
}

// mark keeps the chosen nights for the host, or opens them again.
func (r *rulesStep) mark(kept bool) {
	for d := r.chosen.From; d < r.chosen.To; d++ {
		if delete(r.blocks, d); kept {
			r.blocks[d] = true
		}
	}
	r.chosen = marketplace.Range{}
	r.calendar.SetRange(time.Time{}, time.Time{})
	r.offer()
}

func (r *rulesStep) about() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "This step is optional", Body: "If you skip this step, recruitment leads can request any dates. " +
			"Each request will then need an answer."},
		{Heading: "Automatic acceptance", Body: "Settle accepts requests that meet these rules straight away. " +
			"You can change the rules or turn them off at any time. " +
			"This does not affect requests that have already been accepted."},
		{Heading: "What new colleagues need", Body: "New colleagues often need a room for 4 to 12 weeks from the day they arrive. " +
			"They may only know their arrival date a few weeks in advance."},
	}
}
