package importer

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/imports/reimport"
)

const (
	trackerTitle = "Import your tracker"

	// maxTrackerRows limits each table and list on the page. All the stays have a page of their own.
	maxTrackerRows = 30
)

func (s *trackerScreen) put(title, line string, actions []fyne.CanvasObject, parts ...fyne.CanvasObject) {
	var offset float32
	if s.scroll != nil && s.saved == nil {
		offset = s.scroll.Offset() // where the answer was given
	}
	parts = slices.DeleteFunc(parts, func(o fyne.CanvasObject) bool { return o == nil })
	page := xwidget.NewPage(xwidget.NewPageHeader(title, line, actions...), xwidget.VBox(look.PageGap, parts...))
	s.root.Objects = []fyne.CanvasObject{page}
	s.root.Refresh()
	for _, o := range page.Objects {
		if scroll, ok := o.(*xwidget.Scroll); ok {
			s.scroll = scroll
			scroll.ScrollToOffset(offset)
		}
	}
}

func (s *trackerScreen) wait(sentence string) {
	s.put(trackerTitle, "", nil, xwidget.NewCard(xwidget.NewText(xwidget.Muted, sentence)))
}

func (s *trackerScreen) show() {
	switch {
	case s.plan == nil:
		s.put(trackerTitle, "Bring in your guests, hosts, rooms and stays from the spreadsheet that you already keep", nil,
			s.problemBanner(), s.keptCard(), s.sourceCard(), s.earlierCard())
	case s.saved != nil:
		view := xwidget.NewButton(xwidget.Primary, "View arrivals", func() { s.desk.Go(ui.To(ui.PageArrivals)) })
		s.put(trackerTitle, filepath.Base(s.file.Name), []fyne.CanvasObject{view}, s.resultBanner(), s.refusedCard(), s.notesCard(), s.sourceCard())
	default:
		s.put("Is this right?", "Settle will import "+s.plan.Counts().String()+". Nothing has been saved yet", s.importButton(),
			s.problemBanner(), s.questionsCard(), s.refusedCard(), s.changesCard(), s.staysCard(), s.hostsCard(), s.notesCard(),
			s.columnsCard(), s.sourceCard())
	}
}

func (s *trackerScreen) importButton() []fyne.CanvasObject {
	asksAboutRent := slices.ContainsFunc(s.plan.Questions, func(q intake.TrackerQuestion) bool { return q.Field == intake.AskPaidUntil })
	if s.plan.Counts().Total() == 0 && !asksAboutRent {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Import tracker", s.confirm)}
}

func (s *trackerScreen) problemBanner() fyne.CanvasObject {
	if s.problem == nil {
		return nil
	}
	return xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(s.problem))
}

func (s *trackerScreen) resultBanner() fyne.CanvasObject {
	undo := xwidget.NewButton(xwidget.Secondary, "Undo import", func() { s.undo(*s.last) })
	undo.Hidden = s.last == nil
	imported := "Settle has imported " + s.saved.String() + "."
	switch {
	case s.problem != nil:
		return xwidget.NewBanner(xwidget.BannerWarning, "The import stopped", core.Sentence(s.problem)+" "+imported,
			xwidget.NewButton(xwidget.Secondary, "Continue", s.resume), undo)
	case s.saved.Requested > 0:
		return xwidget.NewBanner(xwidget.BannerWarning, "Imported, but not all confirmed", imported+" "+
			plural.Count(s.saved.Requested, "stay is only a request", "stays are only requests")+". Check the Bookings page, because requests expire.", undo)
	}
	return xwidget.NewBanner(xwidget.BannerSuccess, "Imported", imported, undo)
}

func (s *trackerScreen) sourceCard() fyne.CanvasObject {
	kind, title := xwidget.Primary, "Choose your tracker"
	if s.plan != nil {
		kind, title = xwidget.Secondary, "Choose another file"
	}
	paste := func() { s.Pasted(fyne.CurrentApp().Clipboard().Content()) }
	parts := xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Choose an Excel or CSV file, or drag one onto this window. You can check everything before it is saved."),
		xwidget.Flow(look.Space16,
			xwidget.NewIconButton(kind, look.IconUpload, "Choose a file", s.pick),
			xwidget.NewIconButton(xwidget.Secondary, look.IconPaste, "Paste rows", paste)))
	if s.plan == nil {
		parts.Add(otherImports(s.desk, reimport.Tracker))
	}
	return xwidget.NewTitledCard(title, parts)
}

func (s *trackerScreen) earlierCard() fyne.CanvasObject {
	return messageCard("Recent imports on this computer, newest first", s.earlier, func(l intake.Last) fyne.CanvasObject {
		return xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Body, importName(l))),
			xwidget.NewButton(xwidget.Secondary, "Undo import", func() { s.undo(l) }))
	})
}

func (s *trackerScreen) keptCard() fyne.CanvasObject {
	var lines []string
	for _, kept := range s.kept {
		lines = append(lines, cmp.Or(kept.Name, "A record")+": "+kept.Why)
	}
	return sentencesCard("Records that were kept", lines)
}

// sentencesCard returns nil if there are none.
func sentencesCard(title string, sentences []string) fyne.CanvasObject {
	if len(sentences) == 0 {
		return nil
	}
	parts := xwidget.VBox(look.Space8)
	for _, sentence := range sentences[:min(len(sentences), maxTrackerRows)] {
		parts.Add(xwidget.NewText(xwidget.Body, sentence))
	}
	if more := len(sentences) - maxTrackerRows; more > 0 {
		parts.Add(xwidget.NewText(xwidget.Muted, "And "+plural.Number(more)+" more."))
	}
	return xwidget.NewTitledCard(title, parts)
}

func (s *trackerScreen) refusedCard() fyne.CanvasObject {
	var lines []string
	for _, line := range slices.Concat(s.plan.Refusals(), s.plan.LeftOut) {
		lines = append(lines, line.String())
	}
	if s.saved != nil {
		return sentencesCard("Not imported", lines)
	}
	return sentencesCard("Will not be imported", lines)
}

func (s *trackerScreen) changesCard() fyne.CanvasObject {
	var lines []string
	for _, change := range s.plan.Changes {
		lines = append(lines, change.String())
	}
	return sentencesCard("Changes to existing records", lines)
}

func (s *trackerScreen) notesCard() fyne.CanvasObject {
	var lines []string
	for _, note := range s.plan.Notes() {
		lines = append(lines, note.String())
	}
	return sentencesCard("Things to check", lines)
}

func (s *trackerScreen) questionsCard() fyne.CanvasObject {
	questions := slices.Clone(s.plan.Questions)
	rank := func(q intake.TrackerQuestion) int {
		switch {
		case q.IsNeeded:
			return 0
		case len(questions) > maxTrackerRows && q.Answer != "": // it makes way for those that are still open
			return 2
		}
		return 1
	}
	slices.SortStableFunc(questions, func(a, b intake.TrackerQuestion) int { return rank(a) - rank(b) })

	var fields []fyne.CanvasObject
	for _, q := range questions[:min(len(questions), maxTrackerRows)] {
		fields = append(fields, xwidget.NewField(q.Text, q.Hint, s.answerControl(q)))
	}
	if len(fields) == 0 {
		return nil
	}
	return xwidget.NewTitledCard("What your tracker does not say", xwidget.Columns(2, 320, look.Space16, fields...))
}

func (s *trackerScreen) answerControl(q intake.TrackerQuestion) xwidget.Input {
	if q.Choices == nil {
		typed := xwidget.NewTextField("")
		typed.SetText(s.answers.All[q.Field])
		typed.OnChanged = func(text string) { s.answers.All[q.Field] = text }
		typed.OnSubmitted = func(string) { s.makePlan(nil) }
		return typed
	}

	var options []xwidget.Option
	for _, choice := range q.Choices {
		options = append(options, xwidget.Option{Value: choice.Value, Label: choice.Label})
	}
	const fewChoices = 4
	if len(options) > fewChoices {
		list := xwidget.NewSelect("Select an option", options, s.answering(q.Field))
		list.SetValue(q.Answer)
		return list
	}
	buttons := xwidget.NewRadioGroup(options, s.answering(q.Field))
	buttons.SetValue(q.Answer)
	return buttons
}

// answering ignores a choice from a list that was opened for another file.
func (s *trackerScreen) answering(field string) func(xwidget.Option) {
	file := s.file
	return func(o xwidget.Option) {
		if s.file == file && s.saved == nil && !s.isBusy {
			s.answers.All[field] = o.Value
			s.makePlan(nil)
		}
	}
}

func staysGrid(stays []intake.StayPreview) *xwidget.Grid {
	column := func(title string, flex float32, text func(intake.StayPreview) string) xwidget.Column[int] {
		return xwidget.Column[int]{Title: title, Flex: flex, Cell: func(i int) xwidget.Cell { return xwidget.Cell{Text: text(stays[i]), Bold: title == "Guest"} }}
	}
	day := func(d core.Date) string {
		if d.IsZero() {
			return ""
		}
		return d.Time().Format("2 Jan 2006")
	}
	return xwidget.NewGrid([]xwidget.Column[int]{
		column("Guest", 1.4, func(s intake.StayPreview) string { return s.Guest }),
		column("Place", 1.6, func(s intake.StayPreview) string { return s.Place }),
		column("From", 1, func(s intake.StayPreview) string { return day(s.Nights.From) }),
		column("Until", 1, func(s intake.StayPreview) string { return day(s.Nights.To) }),
		column("Rent", 1.5, func(s intake.StayPreview) string { return s.Cost }),
		column("Buddy", 1.2, func(s intake.StayPreview) string { return s.Buddy }),
		column("Status", 1.2, func(s intake.StayPreview) string { return s.Status }),
	}, firstRows(len(stays)))
}

func (s *trackerScreen) staysCard() fyne.CanvasObject {
	stays := s.plan.Stays()
	if len(stays) == 0 {
		return nil
	}
	all := xwidget.NewIconButton(xwidget.Secondary, look.IconEye, "View all "+plural.Of(len(stays), "row"), func() { s.showAllStays(stays) })
	all.Hidden = len(stays) <= maxTrackerRows
	return xwidget.NewTitledCard("Guests", staysGrid(stays[:min(len(stays), maxTrackerRows)]).Whole(), all)
}

func (s *trackerScreen) showAllStays(stays []intake.StayPreview) {
	back := xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, "Back to summary", s.show)
	grid := staysGrid(stays)
	header := xwidget.NewPageHeader("Is this right?", filepath.Base(s.file.Name), back)
	s.root.Objects = []fyne.CanvasObject{xwidget.NewTablePage(header, nil, xwidget.NewPlainCard(grid))}
	s.root.Refresh()
	s.desk.Window().Canvas().Focus(grid.FocusTarget())
}

func (s *trackerScreen) hostsCard() fyne.CanvasObject {
	hosts := s.plan.Hosts()
	if len(hosts) == 0 {
		return nil
	}
	column := func(title string, flex float32, text func(intake.HostPreview) string) xwidget.Column[int] {
		return xwidget.Column[int]{Title: title, Flex: flex, Cell: func(i int) xwidget.Cell { return xwidget.Cell{Text: text(hosts[i]), Bold: title == "Host"} }}
	}
	isKnown := !slices.ContainsFunc(s.plan.Unanswered(), func(q intake.TrackerQuestion) bool { return q.Field == intake.AskPaidUntil })
	unpaid := "Unpaid rent, up to today"
	if slices.ContainsFunc(hosts, func(h intake.HostPreview) bool { return !h.IsNew }) {
		unpaid = "Unpaid rent for new stays"
	}
	grid := xwidget.NewGrid([]xwidget.Column[int]{
		column("Host", 1.2, func(h intake.HostPreview) string { return h.Name }),
		column("Address", 2.4, func(h intake.HostPreview) string { return h.Address }),
		column(unpaid, 1.3, func(h intake.HostPreview) string {
			if !isKnown {
				return "Choose the month first"
			}
			return h.Unpaid.String()
		}),
		column("Status", 1, func(h intake.HostPreview) string {
			if h.IsNew {
				return "New"
			}
			return "Already in Settle"
		}),
	}, firstRows(min(len(hosts), maxTrackerRows)))

	parts := xwidget.VBox(look.Space8, grid.Whole())
	if more := len(hosts) - maxTrackerRows; more > 0 {
		parts.Add(xwidget.NewText(xwidget.Muted, "And "+plural.Number(more)+" more."))
	}
	return xwidget.NewTitledCard("Hosts", parts)
}

func (s *trackerScreen) columnsCard() fyne.CanvasObject {
	var own, dropped []string
	var fields []fyne.CanvasObject
	for i, c := range s.plan.Columns {
		heading := cmp.Or(c.Heading, "Column "+strconv.Itoa(i+1))
		switch {
		case c.IsOwn:
			own = append(own, heading)
		case c.NeverKept != "" && c.Detail == "":
			dropped = append(dropped, heading)
		}
		if c.NeverKept == "" && c.Heading != "" && c.Detail == "" {
			fields = append(fields, xwidget.NewField(heading, c.Sheet, s.columnChoice(c)))
		}
	}

	parts := xwidget.VBox(look.Space16)
	if len(own) > 0 {
		parts.Add(xwidget.NewText(xwidget.Body, "Kept as your own columns: "+plural.And(slices.Compact(own))+"."))
	}
	if len(dropped) > 0 {
		parts.Add(xwidget.NewText(xwidget.Body, "Dropped, because Settle never keeps these details: "+plural.And(dropped)+"."))
	}
	details := xwidget.NewDetails("Change how the columns are read", xwidget.Columns(3, 220, look.Space16, append(fields, s.wholeFileChoices()...)...))
	parts.Add(details)
	return xwidget.NewTitledCard("Columns", parts)
}

func (s *trackerScreen) columnChoice(c intake.TrackerColumn) xwidget.Input {
	var options []xwidget.Option
	for _, field := range intake.TrackerColumns {
		options = append(options, xwidget.Option{Value: field.Field, Label: field.Name()})
	}
	file := s.file
	list := xwidget.NewSelect("Not used", options, func(o xwidget.Option) {
		if s.file != file || s.saved != nil || s.isBusy {
			return
		}
		maps.DeleteFunc(s.answers.Columns, func(_, heading string) bool { return heading == c.Heading })
		field := o.Value
		if field == intake.OwnColumn {
			field += ":" + c.Heading
		}
		s.answers.Columns[field] = c.Heading
		s.makePlan(nil)
	})
	if c.IsOwn {
		c.Field = cmp.Or(c.Field, intake.OwnColumn)
	}
	list.SetValue(c.Field)
	return list
}

func (s *trackerScreen) wholeFileChoices() []fyne.CanvasObject {
	choice := func(label, field string, options ...xwidget.Option) fyne.CanvasObject {
		list := xwidget.NewSelect("Select an option", options, s.answering(field))
		list.SetValue(s.answers.All[field])
		return xwidget.NewField(label, "For the whole file", list)
	}
	fields := []fyne.CanvasObject{choice("Date order", intake.AskDates,
		xwidget.Option{Label: "As the dates suggest"},
		xwidget.Option{Value: intake.DatesDayFirst, Label: "Day first"},
		xwidget.Option{Value: intake.DatesMonthFirst, Label: "Month first"},
		xwidget.Option{Value: intake.DatesSwapped, Label: "Correct swapped dates"})}
	if s.plan.HasMarkedRows {
		fields = append(fields, choice("Withdrawn or hidden rows", intake.AskMarked,
			xwidget.Option{Label: "Leave out withdrawn rows"},
			xwidget.Option{Value: intake.MarkedImport, Label: "Import them all"},
			xwidget.Option{Value: intake.MarkedSkip, Label: "Leave them all out"}))
	}
	return fields
}
