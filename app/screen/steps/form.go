package steps

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

var labels = map[string]string{
	"hr":                  "HR",
	"to six months":       "Up to 6 months",
	"lands from abroad":   "They are arriving from overseas",
	"route=international": "They were recruited from overseas",
	"wants a buddy":       "They want a buddy",
	"has a buddy":         "They have a buddy",
	"lodges in a home":    "They are staying in a host’s home",
	"clinical work":       "They have a clinical role",
	"not registered yet":  "They do not have professional registration yet",
	"children come":       "Their children are coming",
	"family comes later":  "Their family is coming later",
	"rents on their own":  "They plan to rent their own home",
	"drives":              "They drive",
	"they ask":            "They ask for this step",
}

// label returns an owner, phase or condition as people read it.
func label(word string) string { return cmp.Or(labels[word], core.Phase(word).Label()) }

// sideLabel is not label, which takes "before" for the phase.
func sideLabel(side string) string {
	return map[string]string{"before": "Before", "after": "After"}[side]
}

// choice offers words. none, unless empty, labels the choice of no word.
func choice[S ~string](none string, words []S, chosen S, label func(string) string) *xwidget.Select {
	var options []xwidget.Option
	if none != "" {
		options = append(options, xwidget.Option{Label: none})
	}
	for _, word := range words {
		options = append(options, xwidget.Option{Value: string(word), Label: label(string(word))})
	}
	c := xwidget.NewSelect(none, options, nil)
	c.SetValue(string(chosen))
	return c
}

// form edits one step.
type form struct {
	step                               arrivals.JourneyStep
	title                              *xwidget.TextField
	days                               *xwidget.NumberField
	side, from, who, phase, condition  *xwidget.Select
	groups                             *xwidget.CheckGroup
	included, optional, private, floor *xwidget.CheckBox
}

func (s *screen) newForm(step arrivals.JourneyStep) *form {
	anchors, side := slices.Clone(arrivals.StepAnchors), "after"
	for _, other := range s.draft {
		if !other.Off && other.Key != step.Key {
			anchors = append(anchors, other.Key)
		}
	}
	if step.Days < 0 {
		side = "before"
	}
	var groups []xwidget.Option
	for _, g := range s.desk.Reference().StaffGroupsByLabel() {
		groups = append(groups, xwidget.Option{Value: g.Code, Label: g.Label})
	}
	groups = append(groups, xwidget.Option{Value: core.RouteRefugee.String(), Label: core.RouteRefugee.Label()})
	f := &form{
		step: step, title: xwidget.NewTextField(""), days: xwidget.NewNumberField(0, guests.JourneyLasts),
		side: choice("", []string{"before", "after"}, side, sideLabel), from: choice("", anchors, step.From, s.draft.AnchorLabel),
		who: choice("", arrivals.StepOwners, step.Who, label), phase: choice("Based on the due date", arrivals.Phases, step.Phase, label),
		condition: choice("Always", arrivals.StepConditions, step.If, label), groups: xwidget.NewCheckGroup(groups, true, nil),
		included: xwidget.NewCheckBox("Include this step", nil), private: xwidget.NewCheckBox("Private", nil), floor: xwidget.NewCheckBox("Required", nil),
	}
	f.optional = xwidget.NewCheckBox("Optional", nil)
	f.optional.SetChecked(step.Optional)
	f.title.MaxLength = core.MaxLine
	f.title.SetText(step.Title)
	f.days.SetValue(max(step.Days, -step.Days))
	f.groups.SetValues(step.Groups...)
	f.included.SetChecked(!step.Off)
	f.private.SetChecked(step.Private)
	f.floor.SetChecked(step.Floor)
	return f
}

func (f *form) read() (step arrivals.JourneyStep, err error) {
	step = f.step
	step.Title, step.From, step.Who, step.If, step.Groups = f.title.Text(), f.from.Value(), f.who.Value(), f.condition.Value(), f.groups.Values()
	step.Off, step.Private, step.Floor = !f.included.Checked, f.private.Checked, f.floor.Checked
	step.Optional = f.optional.Checked
	if step.Days, err = f.days.Value(); f.side.Value() == "before" {
		step.Days = -step.Days
	}
	step.Phase = cmp.Or(core.Phase(f.phase.Value()), step.LikelyPhase())
	return step, err
}

// edit changes a step of the draft, or adds one that has no key. It offers only what the base lets a trust change.
func (s *screen) edit(step arrivals.JourneyStep) {
	f, base := s.newForm(step), s.saved.Base.Step(step.Key)
	title, days := xwidget.NewField("What needs to be done?", step.Why, f.title), xwidget.NewField("Number of days", "", f.days)
	f.included.Hidden, f.private.Hidden, f.floor.Hidden = base.Floor, base.Floor || base.Private, base.Floor || s.saved.Org != ""
	f.optional.Hidden = !base.Optional
	condition := xwidget.NewField("When does this step apply?", "", f.condition)
	groups := xwidget.NewField("Which staff groups is it for?", "Leave all the boxes unticked to include all staff.", f.groups)
	condition.Hidden, groups.Hidden = base.Floor, base.Floor
	content := xwidget.WideBox(look.Space8)
	content.Objects = []fyne.CanvasObject{
		xwidget.Columns(2, 300, look.Space16, title, condition),
		xwidget.Columns(5, 130, look.Space16, days, xwidget.NewField("Before or after", "", f.side), xwidget.NewField("Counted from", "", f.from),
			xwidget.NewField("Who is responsible?", "", f.who), xwidget.NewField("Phase", "", f.phase)),
		xwidget.Flow(look.Space16, f.included, f.optional, f.private, f.floor), groups,
	}
	s.desk.Dialog("Step details", content, ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Apply change", Kind: xwidget.Primary, Do: func() bool {
		step, err := f.read()
		if !days.Check(err) {
			return false
		}
		step.Key = cmp.Or(step.Key, s.draft.NewKey(step.Title))
		next := slices.Clone(s.draft)
		next.Put(step)
		if next, err = s.saved.Revised(next); !title.Check(err) {
			title.Focus()
			return false
		}
		s.draft = next
		s.show()
		return true
	}})
}
