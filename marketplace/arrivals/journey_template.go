package arrivals

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func (s JourneyStep) rule() core.StepRule {
	groups := slices.Compact(slices.Sorted(slices.Values(s.Groups)))
	return core.StepRule{Key: s.Key, Phase: s.Phase, Who: s.Who, Groups: groups, If: s.If, From: s.From, Days: s.Days, Floor: s.Floor, Off: s.Off, Private: s.Private}
}

// Equal reports whether two steps agree in all that a trust can edit.
func (s JourneyStep) Equal(o JourneyStep) bool {
	return s.Title == o.Title && s.Optional == o.Optional && reflect.DeepEqual(s.rule(), o.rule())
}

// InTemplate returns "floor", "on" or "off".
func (s JourneyStep) InTemplate() string {
	switch {
	case s.Floor:
		return "floor"
	case s.Off:
		return "off"
	}
	return "on"
}

// LikelyPhase returns the phase that fits the step's due day.
func (s JourneyStep) LikelyPhase() core.Phase {
	switch {
	case s.From == fromLanding && s.Days < 0:
		return Phases[0]
	case (s.From == fromLanding || s.From == core.DayStart) && s.Days <= 7:
		return Phases[1]
	case s.Days < 90:
		return Phases[2]
	}
	return Phases[3]
}

// Index returns the position of the step with a key, or -1.
func (t Template) Index(key string) int {
	for i := range t { // without copying each step
		if t[i].Key == key {
			return i
		}
	}
	return -1
}

// Step returns the step with a key, or the zero step.
func (t Template) Step(key string) JourneyStep {
	if i := t.Index(key); i >= 0 {
		return t[i]
	}
	return JourneyStep{}
}

// Put replaces the step that has the key of s, or appends s.
func (t *Template) Put(s JourneyStep) {
	if i := t.Index(s.Key); i >= 0 {
		(*t)[i] = s
	} else {
		*t = append(*t, s)
	}
}

// NewKey returns an unused key for a new step. It holds no words of the title, since facts cannot be erased.
func (t Template) NewKey(title string) string {
	for sum := sha256.Sum256([]byte(written.Fold(title))); ; sum = sha256.Sum256(sum[:]) {
		if key := fmt.Sprintf("own_%x", sum[:3]); t.Index(key) < 0 {
			return key
		}
	}
}

// AnchorLabel names what a step's days count from.
func (t Template) AnchorLabel(from string) string {
	return cmp.Or(map[string]string{
		fromLanding: "landing", core.DayStart: "the first working day", core.DayRegistration: "registration", fromStayEnd: "the end of the stay", fromChildren: "the children’s arrival",
	}[from], "“"+cmp.Or(t.Step(from).Title, from)+"”")
}

// When says when a step is due: "14 days before landing".
func (t Template) When(s JourneyStep) string {
	switch anchor := t.AnchorLabel(s.From); {
	case s.Days < 0:
		return plural.Of(-s.Days, "day") + " before " + anchor
	case s.Days > 0:
		return plural.Of(s.Days, "day") + " after " + anchor
	default:
		return "by " + anchor
	}
}

// ChangesTo lists how next differs from t, a line a step.
func (t Template) ChangesTo(next Template) (lines []string) {
	for _, s := range next {
		switch was := t.Step(s.Key); {
		case s.Off || s.Equal(was):
		case was.Key == "" || was.Off || was.Optional && !s.Optional:
			lines = append(lines, "Added: "+s.Title+", due "+next.When(s))
		case was.From != s.From || was.Days != s.Days:
			lines = append(lines, "Moved: "+s.Title+", now due "+next.When(s))
		default:
			lines = append(lines, "Changed: "+s.Title)
		}
	}
	for _, was := range t {
		if s := next.Step(was.Key); !was.Off && (s.Off || s.Key == "") {
			lines = append(lines, "Removed: "+was.Title)
		}
	}
	return lines
}

// Steps is the template of an organisation, or of the whole system, for one day of landing. Templates may be shared:
// clone one before changing it.
type Steps struct {
	Org      string
	Template Template
	Base     Template  // without Org's changes
	From     core.Date // of those changes; zero without any
}

// StepsOf works out the steps from the statements of kinds journey.set and journey.chosen. [core.MaxDate] gives the newest.
func StepsOf(sys *core.System, all []command.Statement, org string, lands core.Date) Steps {
	s := Steps{Org: org, Base: chosenSteps(all)}
	if org != "" {
		s.Base = StepsOf(sys, all, "", lands).Template
	}
	s.Template = s.Base
	for _, st := range slices.Backward(all) {
		if f, ok := st.Fact.(*core.JourneySet); ok && f.From <= lands && sys.StatesFor(f.Org, org, lands) {
			s.From, s.Template = f.From, slices.Clone(s.Base)
			s.ApplyRules(f.Steps, st.Text)
			break
		}
	}
	return s
}

// ApplyRules changes the steps as one stored statement says.
func (s *Steps) ApplyRules(rules []core.StepRule, titles string) {
	for _, r := range rules {
		var title string
		title, titles, _ = strings.Cut(titles, "\n")
		step := s.bounded(JourneyStep{
			Key: r.Key, Title: cmp.Or(title, s.Base.Step(r.Key).Title, "The text for this step is not available on this computer"), Phase: r.Phase, Who: r.Who,
			Groups: r.Groups, If: r.If, From: r.From, Days: r.Days, Floor: r.Floor, Off: r.Off, Private: r.Private,
		})
		if step.Check() == nil {
			s.Template.Put(step)
		}
	}
}

// bounded applies what the base fixes: the floor stays, a private step stays private, and only the system adds to the floor.
func (s Steps) bounded(step JourneyStep) JourneyStep {
	base := s.Base.Step(step.Key)
	step.Helper, step.Why, step.Private = base.Helper, base.Why, step.Private || base.Private
	step.Floor = base.Floor || step.Floor && !step.Off && s.Org == ""
	if base.Floor {
		if step.From != base.From {
			step.From, step.Days = base.From, base.Days
		}
		step.Private = base.Private // the coordinator counts the floor
		step.Off, step.Groups, step.If, step.Days = false, base.Groups, base.If, min(step.Days, base.Days+core.FloorSlack)
	}
	step.Optional = step.Optional && step.Equal(base) // a trust tracks any step that it has changed
	return step
}

// Revised checks an edited template and returns it as it would hold. A step of the base that it lacks is taken out, unless
// it is of the floor.
func (s Steps) Revised(edited Template) (Template, error) {
	next := slices.Clone(s.Base)
	for i := range next {
		next[i].Off, next[i].Optional = !next[i].Floor, next[i].Optional && next[i].Floor
	}
	for i, step := range edited {
		step.Title = strings.Join(strings.Fields(step.Title), " ")
		if err := step.Check(); err != nil {
			return nil, err
		}
		kept := s.bounded(step)
		switch {
		case edited.Index(step.Key) != i:
			return nil, core.Errorf(core.Invalid, "More than one step has the key %s. Leave the key empty for a new step.", step.Key).On("key")
		case kept.From != step.From || kept.Days != step.Days:
			kept.Days = s.Base.Step(step.Key).Days + core.FloorSlack
			return nil, core.Errorf(core.Invalid, "“%s” is a required step. The latest it can be due is %s.", step.Title, next.When(kept)).On("days")
		case kept.If != step.If || !slices.Equal(kept.rule().Groups, step.rule().Groups):
			return nil, core.Errorf(core.Invalid, "“%s” is a required step. You cannot change who it applies to.", step.Title).On("if")
		}
		if next.Put(kept); len(next) > core.MaxTemplateSteps {
			return nil, core.Errorf(core.Invalid, "You can have up to %d steps, including steps you have turned off. Remove some steps.", core.MaxTemplateSteps)
		}
	}
	return next, next.checkAnchors()
}

// checkAnchors finds a step that would never be due.
func (t Template) checkAnchors() error {
	for _, s := range t {
		for from, hops := s.From, 0; !s.Off && !slices.Contains(StepAnchors, from); hops++ {
			anchor := t.Step(from)
			switch {
			case anchor.Key == "" || anchor.Off:
				return core.Errorf(core.Invalid, "The due date for “%s” is based on %s, which is not one of your steps. "+
					"Choose another step or date to base it on.", s.Title, t.AnchorLabel(from)).On("from")
			case hops > len(t):
				return core.Errorf(core.Invalid, "Settle cannot work out when “%s” is due, because some steps depend on each other. "+
					"Base one of those steps on the landing date.", s.Title).On("from")
			}
			from = anchor.From
		}
	}
	return nil
}

// SetJourney sets the steps of whoever lands from a date on.
type SetJourney struct {
	Org   string    // empty is the whole system
	From  core.Date // tomorrow at the earliest
	Steps Template  // all of them: see [Steps.Revised]
}

// Decide implements [command.Command].
func (c SetJourney) Decide(v command.View) ([]core.Draft, error) {
	fact, today := &core.JourneySet{Org: c.Org, From: c.From}, core.DateOf(v.Now())
	all, err := command.StatementsFor(v, fact)
	if err != nil {
		return nil, err
	}
	if !fact.Valid(today) {
		return nil, core.Errorf(core.Invalid, "You cannot change the steps for people who have already landed. Choose %s or a later date.", (today + 1).Long()).On("date")
	}
	chosen, err := v.Statements(core.StepsChosen{}.Kind())
	if err != nil {
		return nil, err
	}
	newest := StepsOf(v.System(), slices.Concat(all, chosen), c.Org, core.MaxDate)
	next, err := newest.Revised(c.Steps)
	if err != nil {
		return nil, err
	}
	var titles []string
	differs := len(next) != len(newest.Template) || c.From < newest.From
	for _, step := range next {
		differs = differs || !step.Equal(newest.Template.Step(step.Key))
		if !step.Equal(newest.Base.Step(step.Key)) {
			fact.Steps, titles = append(fact.Steps, step.rule()), append(titles, step.Title)
		}
	}
	text := strings.Join(titles, "\n")
	switch {
	case !differs:
		return nil, nil
	case len(text) > core.MaxTitlesBytes:
		return nil, core.Errorf(core.Invalid, "There is too much text in these steps. Shorten the longest steps.")
	}
	return command.StatementDraft(fact, text), nil
}

// Template is the steps from which plans are worked out.
type Template []JourneyStep

// BuiltinTemplate returns the steps that come with Settle, those that are off included.
func BuiltinTemplate() Template { return slices.Clone(builtinSteps()) }

var builtinSteps = sync.OnceValue(func() (t Template) {
	for _, s := range assets.JourneySteps() {
		t = append(t, JourneyStep{
			Key: s.Key, Title: s.Title, Phase: core.Phase(s.Phase), Who: s.Who, Groups: s.Groups, If: s.If, From: s.From, Days: s.Days,
			Floor: s.InTemplate == "floor", Off: s.InTemplate == "off", Private: s.Private, Helper: s.Helper, Why: s.Why,
		})
	}
	return t
})

// TopicVisa is the pack text in which a trust promises that speaking up will not affect a visa.
const TopicVisa = "visa"

// WithVisaPromise returns the steps of a trust that has made that promise. It leaves a title that the trust wrote.
func (t Template) WithVisaPromise() Template {
	step := t.Step("guardian_met")
	if step.Title != builtinSteps().Step("guardian_met").Title {
		return t
	}
	step.Title += ", and explain your trust’s promise about their visa"
	t = slices.Clone(t)
	t.Put(step)
	return t
}
