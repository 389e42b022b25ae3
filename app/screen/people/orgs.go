package people

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/region"
)

func typeOf(k core.OrgType) region.EmployerType {
	for _, t := range region.EmployerTypes() {
		if t.Type == k {
			return t
		}
	}
	return region.EmployerType{Label: "Unknown type (update Settle)"}
}

// orgs is the view of organisations.
type orgs struct {
	s     *screen
	rows  []members.OrgRow
	count map[string]int // people of each
	grid  *xwidget.Grid
	card  *xwidget.Card
}

func newOrgs(s *screen) *orgs {
	o := &orgs{s: s}
	o.grid = xwidget.NewTwoLineGrid([]xwidget.Column[members.OrgRow]{
		{Title: "Organisation", Flex: 2.6, Cell: func(r members.OrgRow) xwidget.Cell {
			return xwidget.Cell{Text: nameOfOrg(r), Bold: true}
		}},
		{Title: "Type", Flex: 1.3, HideBelow: 800, Text: func(r members.OrgRow) string { return typeOf(r.Type).Label }},
		{Title: "Status", Flex: 2.1, HideBelow: 480, Cell: func(r members.OrgRow) xwidget.Cell {
			stands, successors := o.validity(r)
			if successors == "" {
				return xwidget.Cell{Text: stands}
			}
			return xwidget.Cell{Text: stands, Secondary: "Replaced by " + successors}
		}},
		{Title: "People", Width: 84, Right: true, Text: func(r members.OrgRow) string { return plural.Number(o.count[r.Code]) }},
	}, xwidget.RowsOf(&o.rows))
	o.grid.OnActivated = func(i int) {
		if i >= 0 && i < len(o.rows) {
			o.open(o.rows[i])
		}
	}
	o.card = xwidget.NewPlainCard(o.grid)
	return o
}

// show returns the organisations that match, or why there are none. The current row stays with its organisation.
func (o *orgs) show(all pageData, text string) fyne.CanvasObject {
	was := ""
	if i := o.grid.Current(); i >= 0 && i < len(o.rows) {
		was = o.rows[i].Code
	}
	o.rows, o.count = nil, map[string]int{}
	for _, m := range all.members {
		o.count[m.Person.Org]++
	}
	for _, r := range all.orgs.Recorded {
		if matches(text, r.NameText, r.Code) {
			o.rows = append(o.rows, r)
		}
	}
	if len(o.rows) == 0 {
		return xwidget.Middle(xwidget.NewEmptyState(look.IconBuilding, "No organisations found", "Try another name or code.",
			xwidget.NewButton(xwidget.Secondary, "Show all organisations", func() {
				o.s.text.SetText("")
				o.s.chose()
			})))
	}
	o.grid.Reload()
	if i := slices.IndexFunc(o.rows, func(r members.OrgRow) bool { return r.Code == was }); was != "" && i != o.grid.Current() {
		o.grid.Select(i)
	}
	return o.card
}

func nameOfOrg(r members.OrgRow) string { return cmp.Or(r.NameText, r.Code) }

// validity says from when to when an organisation exists, and who followed it.
func (o *orgs) validity(r members.OrgRow) (stands, successors string) {
	switch today := o.s.today(); {
	case !r.ValidTo.IsZero() && today > r.ValidTo:
		stands = "Closed on " + r.ValidTo.Long()
	case !r.ValidTo.IsZero():
		stands = "Closes on " + r.ValidTo.Long()
	case !r.ValidFrom.IsZero() && today < r.ValidFrom:
		stands = "Opens on " + r.ValidFrom.Long()
	case !r.ValidFrom.IsZero():
		stands = "Open since " + r.ValidFrom.Long()
	default:
		stands = "Open"
	}
	if len(r.Successors) > 0 {
		names := make([]string, len(r.Successors))
		for i, code := range r.Successors {
			names[i] = o.s.all.orgs.Name(code)
		}
		successors = strings.Join(names, ", ")
	}
	return stands, successors
}

// open shows an organisation: to amend it, or only to read where the user may not.
func (o *orgs) open(r members.OrgRow) {
	if o.s.coordinates() {
		o.edit(&r)
		return
	}
	stands, successors := o.validity(r)
	line := func(label, text string) fyne.CanvasObject {
		return xwidget.VBox(2, xwidget.NewText(xwidget.Caption, label), xwidget.NewText(xwidget.Body, text))
	}
	parts := xwidget.VBox(12, line("Code", r.Code), line("Type", typeOf(r.Type).Label), line("Status", stands))
	if successors != "" {
		parts.Add(line("Replaced by", successors))
	}
	o.s.desk.Sheet(nameOfOrg(r), xwidget.VBox(look.Space16, parts, xwidget.NewText(xwidget.Muted, "If any of this is wrong, ask your coordinator to change it.")))
}

// edit opens an organisation's form.
func (o *orgs) edit(r *members.OrgRow) {
	code, name := textField(r.Code, 12), textField(r.NameText, core.MaxLine)
	code.Disable()
	kind := xwidget.NewSelect("Select a type", typeOptions(), nil)
	kind.SetValue(typeOf(r.Type).Name)
	from, until := xwidget.NewDateField(nil), xwidget.NewDateField(nil)
	from.Now, until.Now = o.s.desk.Now, o.s.desk.Now
	from.SetValue(ui.DayOf(r.ValidFrom))
	until.SetValue(ui.DayOf(r.ValidTo))
	next := textField(strings.Join(r.Successors, ", "), core.MaxLine)
	f := ui.ActForm{Title: nameOfOrg(*r), Verb: "Save", Cancel: "Cancel", Toast: "The organisation has been saved."}
	fromField, untilField := xwidget.NewField("Opening date", "Leave this empty if you do not know the date.", from), xwidget.NewField("Closing date", "Leave this empty if the organisation is still open.", until)
	f.Fields = []*xwidget.Field{
		xwidget.NewField("ODS code", "This cannot be changed.", code).WithKey("org"),
		xwidget.NewField("Name", "", name).WithKey("name"),
		xwidget.NewField("Type", "", kind).WithKey("type"),
		fromField.WithKey("valid_from"),
		untilField.WithKey("valid_to"),
		xwidget.NewField("Replaced by", "If the organisation has closed, enter the codes of the "+
			"organisations that replaced it. Put the main one first.", next).WithKey("successors"),
	}
	kept := xwidget.NewNumberField(core.MinRetention, core.MaxRetention)
	keptField := xwidget.NewField("How many days to keep arrivals’ details", "This is counted from the end of the "+
		"person’s planned stay. The deletion dates of existing records will not change.", kept)
	keeps := r.KeptDays > 0
	if keeps {
		kept.SetValue(r.KeptDays)
		f.Fields = append(f.Fields, keptField.WithKey("days"))
	}
	f.Command = func() command.Command {
		first, err := from.Value()
		fromField.Check(err)
		last, err := until.Value()
		untilField.Check(err)
		c := members.RecordOrganisation{Code: code.Text(), Name: name.Text(), ValidFrom: ui.DateOf(first), ValidTo: ui.DateOf(last), Successors: codes(next.Text())}
		if c.Type = r.Type; kind.Value() != "" {
			c.Type = region.TypeNamed(kind.Value())
		}
		if days, err := kept.Value(); keeps && days != r.KeptDays {
			keptField.Check(err)
			return command.Batch{Commands: []command.Command{c, amend.SetRetention{Org: r.Code, Days: days}}}
		}
		return c
	}
	f.Show(o.s.desk)
}

// codes reads codes with commas or spaces between.
func codes(s string) []string {
	return strings.FieldsFunc(strings.ToUpper(s), func(r rune) bool { return r == ',' || r == ';' || r == ' ' })
}
