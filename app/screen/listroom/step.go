package listroom

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// The steps in their order.
const (
	stepHost = iota
	stepHome
	stepLiving
	stepSafety
	stepRoom
	stepRules
	stepPhotos
)

var stepNames = []string{
	"Contact details", "Address, rent and who can stay", "Getting to work and who lives there", "Safety checks and permission",
	"Bed, features and description", "House rules and length of stay", "Photos",
}

// stepKeys are the steps' names in a route.
var stepKeys = map[string]int{
	"home": stepHome, "price": stepHome, "safety": stepSafety, "room": stepRoom, "rules": stepRules, "photos": stepPhotos,
}

// validation is how much must be answered.
type validation int

const (
	forDraft validation = iota // nothing is wrong
	forOffer                   // enough for a proposal and a pack
	forLive                    // all that a host needs to publish
)

// step is one part of the page.
type step interface {
	content() fyne.CanvasObject
	// fields are the step's fields in their order.
	fields() []*xwidget.Field
	// named returns the field that a refusal is about, or nil.
	named(field string) *xwidget.Field
	// write puts answers into the fields, read takes them out.
	write(*answers)
	read(*answers)
	// check sets the fields' errors.
	check(*answers, validation)
	// arrange shows the questions that apply.
	arrange(*answers)
}

// layOut folds every step away, except for the first questions about a new room. A host is asked the rest later, so
// their offer has one fold around them all.
func (s *screen) layOut() {
	var fields []*xwidget.Field
	card, rest := xwidget.VBox(look.Space16), xwidget.VBox(look.Space16)
	s.folds = make([]*xwidget.Details, len(s.steps))
	for i, st := range s.steps {
		fields = append(fields, st.fields()...)
		if s.room == nil && i <= stepHome {
			card.Add(st.content())
			continue
		}
		if i > 0 {
			rest.Add(xwidget.NewRule())
		}
		s.folds[i] = xwidget.NewDetails(stepNames[i], st.content())
		rest.Add(s.folds[i])
	}
	card.Add(s.steps[stepHost].(*hostStep).fChecked) // it is optional, so it follows all that is required
	s.optional = nil
	if s.room == nil && !s.leads() {
		s.optional = xwidget.NewDetails("Add photos and more details (optional)", rest)
		card.Add(s.optional)
	} else {
		card.Add(rest)
	}
	s.summary = xwidget.NewErrorSummary(fields...)
	main := xwidget.VBox(look.PageGap, s.summary, xwidget.NewCard(card))
	s.body.Objects = []fyne.CanvasObject{xwidget.MainAside(440, 260, look.PageGap, main, s.aside())}
}

// stepsToOpen returns the step of the route, or else those that lack an answer. The first gets the focus.
func (s *screen) stepsToOpen() []int {
	if asked, ok := stepKeys[s.route.Get("step")]; ok {
		return []int{asked}
	}
	d := s.room
	if d == nil {
		return []int{stepHost}
	}
	inHome := d.Facts.Supply == core.SupplyHome
	checked := d.Facts.Guards == core.AllGuards && !d.ChecksOver(s.today()) && len(d.Undeclared()) == 0
	switch {
	case checked && d.State != core.RoomDraft:
		return []int{stepHome}
	case d.Reprice, d.Week == 0, d.Facts.Home.IsZero(), inHome && d.Facts.Household.Adults == 0:
		return []int{stepHome, stepSafety}
	}
	return []int{stepSafety}
}

func (s *screen) openStep(i int) {
	if s.folds[i] == nil {
		return
	}
	if s.optional != nil {
		s.optional.SetOpen(true)
	}
	s.folds[i].SetOpen(true)
}

// Shown focuses the first question to answer.
func (s *screen) Shown() {
	if !s.ready || s.desk.Window().Canvas() == nil {
		return
	}
	fields := s.steps[s.stepsToOpen()[0]].fields()
	if asked := s.askedField(); asked != nil && !asked.Hidden {
		asked.Focus()
		return
	}
	if i := slices.IndexFunc(fields, func(f *xwidget.Field) bool { return !f.Hidden }); i >= 0 {
		fields[i].Focus()
	}
}

// askedField returns the field that the route names, or the safety date that it is about. It may return nil.
func (s *screen) askedField() *xwidget.Field {
	i, ok := stepKeys[s.route.Get("step")]
	switch name := s.route.Get("field"); {
	case !ok || s.room == nil:
		return nil
	case name != "":
		return s.steps[i].named(name)
	case i != stepSafety:
		return nil
	case s.a.Smoke.IsZero():
		return s.steps[i].named("smoke alarm test")
	}
	return s.steps[i].named(fieldOf(s.a.safety().CheckAge(s.a.needsReport(), s.today())))
}

// arrange follows an answer that other questions depend on.
func (s *screen) arrange() {
	if !s.ready {
		return
	}
	s.a = s.gather()
	for _, st := range s.steps {
		st.arrange(&s.a)
	}
	if s.room == nil {
		s.headNewRoom()
	}
	s.nameButtons()
	s.page.Refresh()
}

// passes shows every problem at its field, and reports whether there is none.
func (s *screen) passes(how validation) bool {
	for _, st := range s.steps {
		for _, f := range st.fields() {
			f.SetError("")
		}
		st.check(&s.a, how)
	}
	return s.showProblems()
}

// showProblems opens each step that has an error, and lists the errors at the top.
func (s *screen) showProblems(others ...string) bool {
	for i, st := range s.steps {
		for _, f := range st.fields() {
			if f.Hidden {
				f.SetError("")
			} else if f.Error != "" {
				s.openStep(i)
			}
		}
	}
	s.page.Refresh()
	return s.summary.Update(others...)
}

// refused shows a refusal at the field that it is about, or else at the top.
func (s *screen) refused(err error) {
	s.saving = false
	for _, st := range s.steps {
		if f := st.named(fieldOf(err)); f != nil && !f.Hidden {
			f.SetError(core.Sentence(err))
			s.showProblems()
			return
		}
	}
	s.showProblems(core.Sentence(err))
}
