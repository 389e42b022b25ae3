package listroom

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// rulesStep asks for how long, with how much notice and under which rules the room is let.
type rulesStep struct {
	least, most, notice, gap             *xwidget.NumberField
	rules                                *xwidget.TextField
	instant                              *listing.Instant
	fLeast, fMost, fNotice, fGap, fRules *xwidget.Field
	box                                  *fyne.Container
}

func newRulesStep(s *screen) *rulesStep {
	r := &rulesStep{}
	r.least, r.most = xwidget.NewNumberField(1, 1200), xwidget.NewNumberField(1, 1200)
	r.notice, r.gap = xwidget.NewNumberField(0, 366), xwidget.NewNumberField(0, 366)
	r.rules = xwidget.NewTextArea(4, core.MaxProse)
	r.fLeast = xwidget.NewField("Minimum nights (optional)", "", r.least)
	r.fMost = xwidget.NewField("Maximum nights (optional)", "", r.most)
	r.fNotice = xwidget.NewField("Notice needed, in days (optional)", "Enter how many days’ notice is needed before a guest arrives.", r.notice)
	r.fGap = xwidget.NewField("Days between guests (optional)", "Enter how many days are needed to get the room ready.", r.gap)
	r.fRules = xwidget.NewField("House rules (optional)", "Add any rules, for example about noise, visitors or using the "+
		"kitchen. These rules will be included in the agreement between the host and guest.", r.rules)
	r.instant = listing.NewInstant(s.arrange)
	r.box = xwidget.VBox(look.Space24, xwidget.Columns(2, 220, look.Space16, r.fLeast, r.fMost), xwidget.Columns(2, 220, look.Space16, r.fNotice, r.fGap), r.fRules, r.instant.Content())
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
}

func (r *rulesStep) read(a *answers) {
	a.MinNights, a.MaxNights, a.Notice, a.Gap = number(r.least), number(r.most), number(r.notice), number(r.gap)
	a.Rules = strings.TrimSpace(r.rules.Text())
	a.Instant = r.instant.Read()
}

func (r *rulesStep) check(a *answers, _ validation) {
	checkNumber(r.fLeast, r.least)
	checkNumber(r.fMost, r.most)
	checkNumber(r.fNotice, r.notice)
	checkNumber(r.fGap, r.gap)
	r.instant.Check()
	if a.MaxNights > 0 && a.MinNights > a.MaxNights {
		r.fMost.SetError("The maximum number of nights cannot be less than the minimum. Change one of the numbers.")
	}
}

func (r *rulesStep) arrange(*answers) {}
