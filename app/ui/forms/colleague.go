package forms

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// Colleague is the dialog that adds a colleague who already lives in the UK, or changes their details.
// Only Record is needed.
type Colleague struct {
	Record      arrivals.RecordColleague // what the fields start with
	Title, Body string
	Command     func(arrivals.RecordColleague) command.Command // if there is more to save than the record
	Done        func(command.Receipt)
}

// Open shows the dialog.
func (f Colleague) Open(desk ui.Desk) {
	record := f.Record
	record.Org = cmp.Or(record.Org, desk.Me().Org)
	texts := map[*string]*xwidget.TextField{}
	text := func(label string, value *string) *xwidget.Field {
		texts[value] = xwidget.NewTextField("")
		texts[value].SetText(*value)
		return xwidget.NewField(label, "", texts[value])
	}
	email := text("Email", &record.Personal.Email)
	fields := []fyne.CanvasObject{text("Given name", &record.Personal.Given), text("Family name", &record.Personal.Family)}
	fields = append(append(fields, colleagueJobFields(desk, &record)...), text("Their manager (will not be asked to help them)", &record.Manager),
		email, text("Phone", &record.Personal.Phone), text("Preferred contact method", &record.ContactBy))
	wishes := xwidget.Columns(2, 240, look.Space16, MatchByField("They would like a volunteer who", &record.MatchBy),
		listing.LanguagesField(desk.Reference(), "Languages they speak", &record.Languages))
	ui.ActForm{
		Title: cmp.Or(f.Title, "Add a colleague"), Body: f.Body, Verb: "Save", Cancel: "Cancel", Toast: "The colleague’s details have been saved.",
		Content: []fyne.CanvasObject{xwidget.Columns(3, 240, look.Space16, fields...), wishes}, Done: f.Done,
		Box: xwidget.WideBox(look.Space16),
		Command: func() command.Command {
			for value, input := range texts {
				*value = strings.TrimSpace(input.Text())
			}
			address, err := members.CheckEmail(record.Personal.Email)
			if err != nil {
				email.SetError(core.Sentence(err))
				return nil
			}
			record.Personal.Email = address
			if f.Command != nil {
				return f.Command(record)
			}
			return record
		},
	}.Show(desk)
}

func colleagueJobFields(desk ui.Desk, record *arrivals.RecordColleague) (fields []fyne.CanvasObject) {
	ref := desk.Reference()
	add := func(label string, options []xwidget.Option, value *string, name string) {
		fields = append(fields, xwidget.NewField(label, "", parts.SelectOf(label, options, *value, name, func(o xwidget.Option) { *value = o.Value })))
	}
	groups, sites := []xwidget.Option{{Label: "Not known"}}, []xwidget.Option{{Label: "Not known"}}
	for _, g := range ref.StaffGroupsByLabel() {
		groups = append(groups, xwidget.Option{Value: g.Code, Label: g.Label})
	}
	workplaces, _ := ref.SitesLocalFirst(record.Org)
	for _, site := range workplaces {
		sites = append(sites, xwidget.Option{Value: site.Code, Label: site.Name, Note: site.Postcode})
	}
	add("Staff group", groups, &record.Group, "")
	add("Workplace", sites, &record.Site, ref.SiteName(record.Site))
	if desk.Me().Roles.Has(core.RoleCoordinator) {
		add("Employer", parts.TrustOptions(ref), &record.Org, ref.OrganisationName(record.Org))
	}
	return fields
}

// MatchByField edits what someone would like to have in common with a volunteer. See [core.FieldMatchBy].
func MatchByField(label string, wishes *string) *xwidget.Field {
	input := xwidget.NewCheckGroup([]xwidget.Option{
		{Value: guests.MatchByLanguage, Label: "Speaks the same language"},
		{Value: guests.MatchByOrigin, Label: "Also moved to the UK from overseas"},
	}, false, func(ticked []string) { *wishes = strings.Join(ticked, ",") })
	input.SetValues(strings.Split(*wishes, ",")...)
	return xwidget.NewField(label, "", input)
}
