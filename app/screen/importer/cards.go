package importer

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/imports/reimport"
)

// source builds the card to choose the file in.
func (s *screen) source() fyne.CanvasObject {
	sentence := "Choose a file or drag one onto this window. You can also copy rows and their headings from a spreadsheet, then press Ctrl+V."
	paste := "Paste rows"
	if s.kind.Name == intake.People.Name {
		sentence, paste = sentence+" You can paste offer emails in the same way.", "Paste rows or emails"
	}
	first, title := xwidget.Primary, "Choose your list"
	if s.b.table != nil {
		first, title = xwidget.Secondary, "Import another list" // the import is then the primary button
	}
	acts := []fyne.CanvasObject{
		xwidget.NewIconButton(first, look.IconUpload, "Choose a file", s.pick),
		xwidget.NewIconButton(xwidget.Secondary, look.IconPaste, paste, func() { s.Pasted(fyne.CurrentApp().Clipboard().Content()) }),
	}
	if s.kind.Name == intake.Rooms.Name && s.b.table == nil {
		acts = append(acts, s.datesButton())
	}
	parts := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, sentence), xwidget.Flow(look.Space16, acts...))
	if s.b.table == nil {
		parts.Add(otherImports(s.desk, s.kind.Name))
	}
	return xwidget.NewTitledCard(title, parts)
}

// otherImports links to each kind of import but one.
func otherImports(desk ui.Desk, open string) fyne.CanvasObject {
	others := xwidget.Flow(look.Space16, xwidget.NewText(xwidget.Muted, "Or import"))
	if open != reimport.Tracker {
		others.Add(xwidget.NewLink("your whole tracker", func() { desk.Go(trackerRoute()) }))
	}
	for _, k := range kinds {
		if k.Name != open && (k.Name != intake.People.Name || mayAddPeople(desk.Me().Roles)) {
			others.Add(xwidget.NewLink(cmp.Or(k.link, k.many), func() { desk.Go(ui.To(ui.PageImport).Set("what", k.Name)) }))
		}
	}
	return others
}

func mayAddPeople(roles core.Roles) bool {
	return roles.Has(core.RoleCoordinator) || roles.Has(core.RoleLead) && roles.Has(core.RoleRegistrar)
}

// datesButton adds the file of dates on which the rooms are not free, or names the one that is added.
func (s *screen) datesButton() fyne.CanvasObject {
	label := "Add a file of unavailable dates"
	if s.b.unavailable != nil {
		label = "Unavailable dates: " + filepath.Base(s.b.unavailable.Name)
	}
	return xwidget.NewIconButton(xwidget.Secondary, look.IconCalendar, label, s.pickDates)
}

// show shows the mapping and the planned or actual result.
func (s *screen) show(err error) {
	parts := []fyne.CanvasObject{}
	if err != nil {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(err)))
	}
	if s.result == nil && s.plan != nil && s.plan.CheckBuilding {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerWarning, "Is this the same building?",
			"Rooms with these numbers are already listed, and the first part of the postcode is the same. "+
				"If this is a different building, enter its name under “List name”."))
	}
	if columns := s.possibleNames(); s.result == nil && len(columns) > 0 {
		parts = append(parts, s.namesCard(columns))
	}
	if s.result != nil {
		parts = append(parts, s.ending())
	} else {
		parts = append(parts, s.summary())
	}
	if s.plan != nil {
		if photos := s.photoCard(); photos != nil {
			parts = append(parts, photos)
		}
		if invite := s.inviteCard(); invite != nil {
			parts = append(parts, invite)
		}
		parts = slices.Concat(parts, s.details(), s.partCards())
	}
	if s.result == nil {
		parts = append(parts, s.columns())
	}
	s.put(append(parts, s.source())...)
}

// details returns the cards that describe the plan.
func (s *screen) details() (cards []fyne.CanvasObject) {
	for _, card := range []func() fyne.CanvasObject{s.changes, s.duplicates, s.refused, s.notes, s.preview} {
		if o := card(); o != nil {
			cards = append(cards, o)
		}
	}
	return cards
}

// counts sums up the plan: "24 people: 22 new, 2 refused".
func (s *screen) counts() string {
	p, said := s.plan, []string{}
	for _, of := range []struct {
		n     int
		words string
	}{{p.New, "new"}, {p.Updated, "changed"}, {p.Unchanged, "unchanged"}, {len(p.Rejected), "rejected"}} {
		if of.n > 0 {
			said = append(said, plural.Number(of.n)+" "+of.words)
		}
	}
	return strings.TrimSuffix(s.kind.count(p.Rows())+": "+strings.Join(said, ", "), ": ")
}

// summary shows the table's location and the planned result, and asks for defaults.
func (s *screen) summary() fyne.CanvasObject {
	t := s.b.table
	where := filepath.Base(t.Name)
	if t.Sheet != "" {
		where += ", sheet " + t.Sheet
	}
	switch n := len(t.Rows); n {
	case 0:
	case 1:
		where += ", row " + plural.Number(t.Rows[0].Line)
	default:
		where += fmt.Sprintf(", rows %s to %s", plural.Number(t.Rows[0].Line), plural.Number(t.Rows[n-1].Line))
	}
	card := xwidget.VBox(look.Space16)
	if s.plan != nil {
		counts := s.counts()
		if n := len(s.plan.LeftOut); n > 0 {
			counts += ". " + plural.Count(n, "other line", "other lines") + " left out."
		}
		lines := xwidget.VBox(look.Space4, xwidget.NewLiveText(xwidget.Strong, counts))
		for _, part := range s.parts() {
			lines.Add(xwidget.NewLiveText(xwidget.Strong, part.counts()))
		}
		if s.plan.Hosts != nil && s.plan.Hosts.New > 0 {
			lines.Add(xwidget.NewLiveText(xwidget.Strong, plural.Count(s.plan.Hosts.New, "new host", "new hosts")))
		}
		card.Add(lines)
		for _, q := range s.plan.Questions {
			card.Add(s.question(q))
		}
		if text := s.cautions(); text != "" {
			card.Add(xwidget.NewBanner(xwidget.BannerWarning, "Before you import", text))
		}
		if len(s.plan.OtherNames) > 0 {
			card.Add(s.otherNames())
		}
		if questions := s.possibleCorrections(); questions != nil {
			card.Add(questions)
		}
		if len(s.plan.NoFlights) > 0 {
			card.Add(s.whoIsInUK())
		}
		if row := s.offers(); len(row.Objects) > 0 {
			card.Add(row)
		}
	}
	for _, column := range s.b.read.Mapping.Missing(s.kind.Columns) {
		if column.Example() != "" {
			card.Add(s.valueForAll(column))
		}
	}
	if questions := s.roomQuestions(); questions != nil {
		card.Add(questions)
	}
	card.Add(s.forAll())
	if s.kind.Name == intake.Rooms.Name {
		fields := []fyne.CanvasObject{s.listNameField()}
		if _, said := s.b.read.Mapping["address"]; !said {
			const hint = "If all the rooms are in one building, enter its address and postcode."
			fields = append(fields, s.textForAll("address", "Address for all rows (optional)", hint))
		}
		card.Add(xwidget.FormColumn(float32(len(fields))*350, xwidget.Columns(len(fields), 300, look.Space16, fields...)))
	}
	row := xwidget.Flow(look.Space16, s.previewButtons()...)
	if s.kind.Name == intake.Rooms.Name {
		row.Add(s.datesButton())
	}
	for _, other := range t.Others {
		row.Add(xwidget.NewButton(xwidget.Secondary, "Use sheet “"+other+"” instead", func() { s.read(other, origin{}, s.open) }))
	}
	if s.recalled {
		row.Add(xwidget.NewText(xwidget.Muted, "Settle has used your choices from last time."))
		row.Add(xwidget.NewButton(xwidget.Quiet, "Reset choices", func() {
			s.recalled = false
			s.b.answers = s.defaultAnswers()
			s.detectColumns()
		}))
	}
	if len(row.Objects) > 0 {
		card.Add(row)
	}
	return xwidget.NewTitledCard(where, card)
}

// question offers to import a column that has been left out.
func (s *screen) question(q intake.Question) fyne.CanvasObject {
	label := "Yes, use “" + s.columnLabel(q.Column) + "”"
	yes := xwidget.NewButton(xwidget.Secondary, label, func() { s.mapColumn(q.Column, q.Field) })
	return xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Body, q.Text), xwidget.Flow(look.Space16, yes))
}

// otherNames asks about each row that may be a known person under another name.
func (s *screen) otherNames() fyne.CanvasObject {
	const most = 60 // any others are asked about at the next import
	var fields []fyne.CanvasObject
	for _, row := range s.plan.OtherNames[:min(len(s.plan.OtherNames), most)] {
		options := []xwidget.Option{{Value: "yes", Label: "Correct the name"}, {Value: "no", Label: "Add a new person"}}
		if row.Name == row.Known {
			options[0].Label = "Use their record"
		}
		label := fmt.Sprintf("%s (line %d)", row.Name, row.Line)
		fields = append(fields, s.selectForAll(label, "Settle has "+row.Known, row.Field(), s.b.answers.All[intake.AskSamePerson], options))
	}
	return xwidget.Columns(3, 220, look.Space16, fields...)
}

// offers returns a button for each offer in the cautions. Once it is selected, forAll can withdraw the answer.
func (s *screen) offers() *fyne.Container {
	row := xwidget.Flow(look.Space16)
	for _, offer := range []struct{ field, label string }{
		{intake.AskChecked, "Yes, my trust made these checks"},
		{intake.AskRename, "Use the list’s names"},
		{intake.AskSender, "Use the sender’s address"},
	} {
		if slices.Contains(s.plan.Asks, offer.field) && s.b.answers.All[offer.field] == "" {
			row.Add(xwidget.NewButton(xwidget.Secondary, offer.label, func() {
				s.b.answers.All[offer.field] = "yes"
				s.makePlan()
			}))
		}
	}
	return row
}

// cautions joins those of the list and its parts.
func (s *screen) cautions() string {
	var all []string
	for _, part := range append(s.parts(), s) {
		for _, text := range part.topCautions() {
			if !slices.Contains(all, text) {
				all = append(all, text)
			}
		}
	}
	return strings.Join(all, "\n")
}

// topCautions returns those that a preview shows first. Any others are among its notes.
func (s *screen) topCautions() []string {
	if s.result != nil {
		return nil
	}
	return s.plan.Cautions[:min(len(s.plan.Cautions), maxListed)]
}

// valueForAll asks for a required value that no column supplies, such as the postcode of a hall.
func (s *screen) valueForAll(column intake.Column) fyne.CanvasObject {
	return s.textForAll(column.Field, column.Name()+" for all rows", "For example, "+column.Example())
}

func (s *screen) textForAll(field, label, hint string) fyne.CanvasObject {
	value := xwidget.NewTextField("")
	value.MaxLength = core.MaxLine
	value.SetText(s.b.answers.All[field])
	value.OnChanged = func(text string) {
		if field == "address" {
			s.typedAddress = strings.TrimSpace(text)
		}
	}
	use := func() {
		s.b.answers.All[field] = strings.TrimSpace(value.Text())
		s.makePlan()
	}
	value.OnSubmitted = func(string) { use() }
	return xwidget.FormColumn(340, xwidget.VBox(look.Space8,
		xwidget.NewField(label, hint, value),
		xwidget.Flow(look.Space16, xwidget.NewButton(xwidget.Secondary, "Use for all rows", use))))
}

// listNameField asks for the name that keeps a building's room numbers separate from those of other buildings.
func (s *screen) listNameField() fyne.CanvasObject {
	name := xwidget.NewTextField("")
	name.MaxLength = 100
	name.SetText(s.typedName)
	name.OnChanged = func(text string) { s.typedName = strings.TrimSpace(text) }
	name.OnSubmitted = func(string) { s.makePlan() }
	const hint = "If 2 buildings use the same room numbers, enter this building’s name. Use exactly the same name each time."
	return xwidget.FormColumn(340, xwidget.VBox(look.Space8,
		xwidget.NewField("List name (optional)", hint, name),
		xwidget.Flow(look.Space16, xwidget.NewButton(xwidget.Secondary, "Use this name", s.makePlan))))
}

// forAll asks for a value for all rows where no column supplies it.
func (s *screen) forAll() fyne.CanvasObject {
	fields := []fyne.CanvasObject{}
	ask := func(label, hint, field, chosen string, options []xwidget.Option) {
		fields = append(fields, s.selectForAll(label, hint, field, chosen, options))
	}
	const workplace = "work_site_postcode"
	r := s.b.read
	if _, said := r.Mapping[s.kind.OrgField]; !said {
		ask("Organisation for all rows", "Your list does not include this information", s.kind.OrgField, s.b.answers.Org, s.trusts())
	}
	if _, said := r.Mapping["profession"]; !said && s.kind.Name == intake.Arrivals.Name {
		options := []xwidget.Option{}
		for _, g := range s.desk.Reference().StaffGroupsByLabel() {
			options = append(options, xwidget.Option{Value: g.Label, Label: g.Label})
		}
		hint := "Your list does not include this information"
		if r.Title != "" {
			hint = "Based on the title “" + r.Title + "”"
		}
		ask("Profession for all rows", hint, "profession", "", options)
	}
	if _, said := r.Mapping[workplace]; !said && s.kind.Name == intake.Arrivals.Name {
		options := []xwidget.Option{{Label: "Leave it out"}}
		for _, site := range s.desk.Reference().SitesOf(cmp.Or(s.b.answers.All[s.kind.OrgField], s.b.answers.Org)) {
			options = append(options, xwidget.Option{Value: site.Code, Label: site.Name})
		}
		if _, ownTrusts := r.Mapping[s.kind.OrgField]; len(options) > 1 && !ownTrusts {
			ask("Workplace for all rows", "Arrival packs are incomplete without it", workplace, "", options)
		}
	}
	if r.Matters || r.Swapped || s.b.answers.All[intake.AskDates] != "" {
		hint := "Check how dates are written in your list"
		if r.Shown != "" {
			hint = "Based on the date “" + r.Shown + "”"
		}
		options := []xwidget.Option{{Value: intake.DatesDayFirst, Label: "Day first"}, {Value: intake.DatesMonthFirst, Label: "Month first"}}
		if r.Swapped {
			hint = "The day and month may be swapped in some dates"
			options = append(options, xwidget.Option{Value: intake.DatesSwapped, Label: "Correct swapped dates"})
		}
		ask("Date order", hint, intake.AskDates, order(r), options)
	}
	if r.RentPeriodMissing() || s.b.answers.All[intake.AskRentPeriod] != "" {
		usual := "week"
		periods := []xwidget.Option{{Value: "night", Label: "Nightly"}, {Value: "week", Label: "Weekly"}, {Value: "month", Label: "Monthly"}}
		if s.kind.Name == intake.Stays.Name {
			usual, periods = "", append(periods, xwidget.Option{Value: "stay", Label: "Whole stay"})
		}
		ask("Rent period", "Used when your list does not say what period a rent covers", intake.AskRentPeriod, usual, periods)
	}
	if s.plan != nil && slices.Contains(s.plan.Asks, intake.AskAgreed) {
		ask("Have the hosts agreed?", "For stays that are not marked “Confirmed”", intake.AskAgreed, "no",
			[]xwidget.Option{{Value: "no", Label: "Not all of them"}, {Value: "yes", Label: "Yes, to every stay"}})
	}
	if s.plan != nil && slices.Contains(s.plan.Asks, intake.AskReplace) {
		ask("Earlier stays", "For rows that you have corrected or cancelled", intake.AskReplace, "",
			[]xwidget.Option{{Value: "yes", Label: "Replace them"}, {Value: "no", Label: "Keep them"}})
	}
	if s.plan != nil && slices.Contains(s.plan.Asks, intake.AskRenew) {
		ask("Newer safety check dates", "For rooms that are already listed", intake.AskRenew, "no",
			[]xwidget.Option{{Value: "no", Label: "Leave them out"}, {Value: "yes", Label: "Use them"}})
	}
	if s.plan != nil && slices.Contains(s.plan.Asks, intake.AskDraft) {
		ask("Rent missing, unclear or over the cap", "", intake.AskDraft, "no",
			[]xwidget.Option{{Value: "yes", Label: "Save the room as a draft"}, {Value: "no", Label: "Reject the room"}})
	}
	if s.plan != nil && slices.Contains(s.plan.Asks, intake.AskPrivate) {
		ask("Private details in listings", "", intake.AskPrivate, "remove",
			[]xwidget.Option{{Value: "remove", Label: "Leave them out"}, {Value: "keep", Label: "Show them to everyone"}})
	}
	if s.b.answers.All[intake.AskChecked] != "" {
		ask("Hosts’ checks", "For the dates in your list", intake.AskChecked, "no",
			[]xwidget.Option{{Value: "no", Label: "Leave them out"}, {Value: "yes", Label: "Record them"}})
	}
	if s.b.answers.All[intake.AskRename] != "" {
		ask("Hosts’ names", "For names that are different in your list", intake.AskRename, "no",
			[]xwidget.Option{{Value: "no", Label: "Keep Settle’s names"}, {Value: "yes", Label: "Use the list’s names"}})
	}
	if s.plan != nil && len(s.plan.OtherNames) > 1 {
		ask("People who may be in Settle", "For everyone you have not answered for", intake.AskSamePerson, "",
			[]xwidget.Option{{Value: "no", Label: "Add new people"}, {Value: "yes", Label: "Update their records"}})
	}
	if s.plan != nil && s.plan.Marked > 0 {
		ask("Withdrawn or hidden rows", "This includes rows that are crossed out", intake.AskMarked, "", []xwidget.Option{
			{Value: "", Label: "Let Settle choose"},
			{Value: intake.MarkedImport, Label: "Import them all"},
			{Value: intake.MarkedSkip, Label: "Leave them all out"},
		})
	}
	return xwidget.FormColumn(float32(len(fields))*340, xwidget.Columns(max(1, len(fields)), 220, look.Space16, fields...))
}

func (s *screen) trusts() []xwidget.Option {
	options := []xwidget.Option{}
	if s.kind.done == ui.PageDirectory && s.desk.Me().Roles.Has(core.RoleCoordinator) {
		options = append(options, xwidget.Option{Value: "system", Label: "All organisations"})
	}
	for _, o := range s.desk.Reference().LocalOrganisations() {
		if o.Until.IsZero() {
			options = append(options, xwidget.Option{Value: o.Code, Label: o.Name})
		}
	}
	return options
}

// landingPart names a column that completes the landing date, or returns "".
func (s *screen) landingPart(column int) string {
	for key, at := range s.b.read.Mapping {
		switch {
		case at != column:
		case strings.HasPrefix(key, "arrival_local:time"):
			return "Landing time"
		case strings.HasPrefix(key, "arrival_local:zone"):
			return "Landing time zone"
		}
	}
	return ""
}

// columns lets the user map each column, and shows its first value.
func (s *screen) columns() fyne.CanvasObject {
	options := []xwidget.Option{{Value: "", Label: "Do not import"}}
	for _, c := range s.kind.Columns {
		options = append(options, xwidget.Option{Value: c.Field, Label: c.Name()})
		if strings.HasPrefix(intake.LeavingDate, c.Field+":") {
			options = append(options, xwidget.Option{Value: intake.LeavingDate, Label: "Leaving date (until)"})
		}
	}
	fields := []fyne.CanvasObject{}
	for i, c := range s.b.read.Columns {
		field, _, _ := strings.Cut(c.Field, ":")
		choices := options
		if label := s.landingPart(i); field == "arrival_local" && label != "" {
			choices = slices.Clone(options)
			choices[slices.IndexFunc(options, func(o xwidget.Option) bool { return o.Value == field })].Label = label
		}
		neverKept := s.b.table.NeverKept(i)
		if neverKept != "" {
			choices = slices.DeleteFunc(slices.Clone(options), func(o xwidget.Option) bool {
				return o.Value != "" && !s.b.table.MayRead(i, o.Value)
			})
		}
		choose := s.newSelect("Do not import", choices, func(o xwidget.Option) { s.mapColumn(i, o.Value) })
		if at, ok := s.b.read.Mapping[intake.LeavingDate]; ok && at == i {
			field = intake.LeavingDate
		}
		choose.SetValue(field)
		hint := first(s.b.table, i)
		if c.Field != "" && s.unsure[i] {
			hint = "Check this column. " + hint
		} else if s.b.read.IsConsent(s.b.table, i) {
			hint = "Anyone who has not agreed is left out."
		} else if c.Field == "" && neverKept != "" {
			hint = "Settle never keeps " + string(neverKept) + "."
		}
		fields = append(fields, xwidget.NewField(s.columnLabel(i), hint, choose))
	}
	return xwidget.NewTitledCard("Columns", xwidget.Columns(4, 200, look.Space16, fields...))
}

// newSelect asks about the present file. Another file can replace it while the list is open, and must not get the answer.
func (s *screen) newSelect(placeholder string, options []xwidget.Option, chosen func(xwidget.Option)) *xwidget.Select {
	table := s.b.table
	return xwidget.NewSelect(placeholder, options, func(o xwidget.Option) {
		if s.b.table == table {
			chosen(o)
		}
	})
}

func (s *screen) columnLabel(column int) string {
	return cmp.Or(s.b.table.Header[column], fmt.Sprintf("Column %d", column+1))
}

func (s *screen) mapColumn(column int, field string) {
	s.pinColumn(column, field)
	s.makePlan()
}

// pinColumn ties a column to a field, so that detection keeps it.
func (s *screen) pinColumn(column int, field string) {
	s.b.read.Choose(s.b.table, column, field)
	delete(s.unsure, column)
	delete(s.b.answers.All, field) // it would override the column
	if field == "address" {
		s.typedAddress = ""
	}
	heading := s.b.table.Header[column]
	for f, h := range s.b.answers.Columns {
		if h == heading {
			delete(s.b.answers.Columns, f)
		}
	}
	if field != "" && heading != "" {
		s.b.answers.Columns[field] = heading
	}
}

// first returns the first value of a column, as it is written.
func first(t *intake.Table, column int) string {
	const most = 40
	for _, r := range t.Rows {
		if column < len(r.Cells) && strings.TrimSpace(r.Cells[column]) != "" {
			if cell := []rune(r.Cells[column]); len(cell) > most {
				return "“" + string(cell[:most]) + "…”"
			}
			return "“" + r.Cells[column] + "”"
		}
	}
	return "Empty"
}

// count returns a number of what the list holds: 24 people.
func (k kind) count(n int) string { return plural.Count(n, k.one, k.many) }
