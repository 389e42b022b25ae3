package people

import (
	"slices"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
)

func typeOptions() (options []xwidget.Option) {
	for _, t := range region.EmployerTypes() {
		options = append(options, xwidget.Option{Value: t.Name, Label: t.Label})
	}
	return options
}

// addEmployer opens the form for an employer, from England's list of trusts or by name.
func (s *screen) addEmployer() {
	ref := s.desk.Reference()
	const fromList = "listed"
	var others []xwidget.Option
	for _, o := range ref.Organisations() {
		if o.Until.IsZero() && !ref.InSystem(o.Code) {
			others = append(others, xwidget.Option{Value: o.Code, Label: o.Name})
		}
	}
	slices.SortFunc(others, func(a, b xwidget.Option) int { return strings.Compare(a.Label, b.Label) })
	listed := xwidget.NewSelect("Select a trust or board", others, nil)
	kind := xwidget.NewSelect("Select a type", append([]xwidget.Option{{Value: fromList, Label: "NHS trust or board from the national list"}}, typeOptions()...), nil)
	name, postcode, code := textField("", core.MaxName), textField("", maxPostcode), textField("", 12)
	listedField := xwidget.NewField("Trust or board", "Start typing to search. The organisation’s hospitals will also be added.", listed)
	byName := []*xwidget.Field{
		xwidget.NewField("Name", "", name).WithKey("name"),
		xwidget.NewField("Postcode (optional)", "Enter the postcode where most staff work. "+
			"Settle uses it to find rooms nearby.", postcode).WithKey("postcode"),
		xwidget.NewField("NHS organisation (ODS) code (optional)", "If you leave this empty, Settle will create a code.", code).WithKey("org"),
	}
	f := ui.ActForm{Title: "Add an employer", Verb: "Add employer", Cancel: "Cancel", Box: xwidget.VBox(look.Space16)}
	f.Fields = append([]*xwidget.Field{xwidget.NewField("Type of employer", "", kind).WithKey("type"), listedField.WithKey(fromList)}, byName...)
	listedField.Hidden = true
	kind.OnChanged = func(o xwidget.Option) {
		listedField.Hidden = o.Value != fromList
		for _, x := range byName {
			x.Hidden = o.Value == fromList
		}
		f.Box.Refresh()
	}
	f.Run = ui.BuildAndTry(s.desk, "The employer has been added.", func() (command.Command, error) {
		switch {
		case kind.Value() == "":
			return nil, core.Errorf(core.Invalid, "Select the type of employer.").On("type")
		case kind.Value() != fromList:
			return region.NewEmployer(ref, region.Employer{Name: name.Text(), Code: code.Text(), Type: region.TypeNamed(kind.Value()), Postcode: postcode.Text()})
		case listed.Value() == "":
			return nil, core.Errorf(core.Invalid, "Select a trust or board.").On(fromList)
		}
		return region.NewEmployer(ref, region.Employer{Name: listed.Value()})
	})
	f.Show(s.desk)
}
