package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

func order(r *intake.Reading) string {
	if r.Order == written.MonthFirst {
		return intake.DatesMonthFirst
	}
	return intake.DatesDayFirst
}

// maxListed limits the items of a card. The rest are counted.
const maxListed = 8

// messageCard returns a card of messages with their actions, or nil if there are none.
func messageCard[T any](title string, all []T, say func(T) fyne.CanvasObject, acts ...fyne.CanvasObject) fyne.CanvasObject {
	if len(all) == 0 {
		return nil
	}
	parts := xwidget.VBox(look.Space8)
	for _, one := range all[:min(len(all), maxListed)] {
		parts.Add(say(one))
	}
	if more := len(all) - maxListed; more > 0 {
		parts.Add(xwidget.NewText(xwidget.Muted, "And "+plural.Number(more)+" more."))
	}
	return xwidget.NewTitledCard(title, parts, acts...)
}

// with returns a sentence with a link behind it.
func with(sentence, verb string, do func()) fyne.CanvasObject {
	return xwidget.TopRow(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Body, sentence)), xwidget.NewLink(verb, do))
}

// page returns where one thing of this kind is shown.
func (k kind) page(id core.ID) ui.Route {
	if k.done == ui.PageNights { // a finished stay has no page
		return ui.To(ui.PageNights)
	}
	if k.done == ui.PagePeople {
		return ui.To(ui.PagePeople).Set("person", id.String())
	}
	return ui.ToID(map[string]ui.Page{"arrivals": ui.PageArrival, "rooms": ui.PageRoom, "offers": ui.PageOffer, "directory": ui.PageDirectory}[k.Name], id)
}

// changes names whom the list would change, before anything is written.
func (s *screen) changes() fyne.CanvasObject {
	title := "Changes to existing records"
	if s.result != nil {
		title = "Records that were changed"
	}
	return messageCard(title, s.plan.Changes, func(c intake.Change) fyne.CanvasObject {
		return with(c.String(), "View "+s.kind.one, func() { s.desk.Go(s.kind.page(c.Subject)) })
	})
}

// duplicates lists new people who may be duplicates.
func (s *screen) duplicates() fyne.CanvasObject {
	plan := s.plan
	return messageCard("Possible duplicates", plan.Alike, func(a intake.Alike) fyne.CanvasObject {
		if s.result != nil && !a.Arrival.IsZero() {
			return with(a.String(), "Merge records", func() {
				s.desk.Act(amend.SamePerson{Arrival: a.Arrival, Other: a.Known.Arrival}, "The records for "+a.Name+" have been merged.", func(command.Receipt) {
					plan.Alike = slices.DeleteFunc(plan.Alike, func(b intake.Alike) bool { return b.Arrival == a.Arrival })
					if s.plan == plan {
						s.show(nil)
					}
				})
			})
		}
		return with(a.String(), "View existing record", func() { s.desk.Go(s.kind.page(a.Known.Arrival)) })
	})
}

// notes lists what was left out, not read or assumed. Only notes about single rows are ever cut short.
func (s *screen) notes() fyne.CanvasObject {
	parts := xwidget.VBox(look.Space8)
	for _, i := range slices.Sorted(maps.Keys(s.unsure)) {
		if s.result == nil {
			parts.Add(xwidget.NewText(xwidget.Body, "Settle is not sure what the “"+s.columnLabel(i)+"” column contains. "+
				"Check it in the “Columns” section."))
		}
	}
	notes, aboutRows := s.plan.Notes()[len(s.topCautions()):], 0
	for i, note := range notes {
		if aboutRows += min(len(note.Lines), 1); aboutRows > 4*maxListed {
			parts.Add(xwidget.NewText(xwidget.Muted, "And "+plural.Number(len(notes)-i)+" more."))
			break
		}
		parts.Add(xwidget.NewText(xwidget.Body, note.String()))
	}
	if len(parts.Objects) == 0 {
		return nil
	}
	return xwidget.NewTitledCard("Things to check", parts)
}

// ending shows the import's result, and what to do if it stopped.
func (s *screen) ending() fyne.CanvasObject {
	back := xwidget.NewButton(xwidget.Secondary, "Undo import", func() { s.undo(*s.last) })
	back.Hidden = s.last == nil
	if names := s.awaitedPeople(); s.ended == nil && names != "" {
		return xwidget.NewBanner(xwidget.BannerInfo, "Saved, and waiting for a coordinator", strings.TrimSpace(s.partsOutcome())+
			" Your coordinator has a task to add "+names+". You can then record their checks under Approvals.", back)
	}
	if n := s.result.Requested; s.ended == nil && n > 0 {
		return xwidget.NewBanner(xwidget.BannerWarning, "Imported, but not all confirmed", s.outcome()+" "+
			plural.Count(n, "stay is only a request", "stays are only requests")+". Check the Bookings page, because requests expire.", back)
	}
	if s.ended == nil {
		thank := xwidget.NewButton(xwidget.Secondary, "Thank them by email", s.thank)
		thank.Hidden = s.signUps == nil
		return xwidget.NewBanner(xwidget.BannerSuccess, "Imported", s.outcome(), thank, back)
	}
	sentence := plural.Number(s.result.Accepted) + " of " + s.kind.count(s.plan.Accepted()) + " imported so far."
	return xwidget.NewBanner(xwidget.BannerWarning, "The import stopped", sentence,
		xwidget.NewButton(xwidget.Primary, "Continue", s.do), back)
}

func (s *screen) outcome() string {
	r := s.result
	parts := []string{}
	count := func(n int) string { // the first number says what is counted
		if len(parts) == 0 {
			return s.kind.count(n)
		}
		return plural.Number(n)
	}
	came := r.Accepted
	if came == s.plan.Accepted() { // else some were refused on the way
		came = s.plan.New
	}
	if came > 0 {
		parts = append(parts, s.kind.count(came)+" added")
	}
	if changed := r.Accepted - came; changed > 0 {
		parts = append(parts, s.kind.count(changed)+" changed")
	}
	if r.Unchanged > 0 {
		parts = append(parts, count(r.Unchanged)+" unchanged")
	}
	if r.Rejected > 0 {
		parts = append(parts, count(r.Rejected)+" rejected")
	}
	if s.plan.Hosts != nil && s.plan.Hosts.New > 0 {
		parts = append(parts, plural.Count(s.plan.Hosts.New, "host", "hosts")+" added")
	}
	if n := len(s.plan.Reminders); n > 0 {
		parts = append(parts, plural.Count(n, "reminder", "reminders")+" saved")
	}
	if n := len(s.plan.LeftOut); n > 0 && !s.isPart {
		parts = append(parts, plural.Count(n, "line", "lines")+" left out")
	}
	return cmp.Or(strings.Join(parts, ", "), "No "+s.kind.many) + "." + s.partsOutcome()
}

// next returns the follow-up buttons. The last one is the next step.
func (s *screen) next() []fyne.CanvasObject {
	see := xwidget.NewButton(xwidget.Primary, s.kind.see, func() { s.desk.Go(ui.To(s.kind.done).Set("org", s.route.Get("org"))) })
	label, to := s.nextStep()
	if label == "" {
		return []fyne.CanvasObject{see}
	}
	see.Kind = xwidget.Secondary
	return []fyne.CanvasObject{see, xwidget.NewButton(xwidget.Primary, label, func() { s.desk.Go(to) })}
}

// nextStep has no label if viewing the records is all that is left.
func (s *screen) nextStep() (label string, to ui.Route) {
	switch {
	case s.awaitedPeople() != "" && (s.signUps.Rooms == nil || s.signUps.Rooms.Accepted() == 0):
		return "", to
	case s.awaitedPeople() != "":
		return "View rooms", ui.To(ui.PageMyRooms)
	case s.kind.Name == intake.People.Name, s.plan.Hosts != nil && s.plan.Hosts.New > 0:
		return "View approvals", ui.To(ui.PagePeople).Set("view", "approvals")
	case s.kind.Name != intake.Arrivals.Name || len(s.changed) == 0:
		return "", to
	case s.result.Accepted == 1:
		return "Find a room", ui.To(ui.PageFind).SetID("arrival", s.changed[0])
	}
	var landings []core.Date
	for _, c := range s.plan.Commands {
		if arrival, ok := c.(imports.ImportArrival); ok {
			landings = append(landings, arrival.Facts.At.Date())
		}
	}
	return "Arrange beds and help", ui.GapsOf(s.changed, landings)
}

// previewRows is how many rows show as they are understood.
const previewRows = 5

// preview is the card of the first rows.
func (s *screen) preview() fyne.CanvasObject {
	if s.result != nil || len(s.plan.Commands) == 0 {
		return nil
	}
	return xwidget.NewTitledCard("Preview of the first rows", s.previewGrid(previewRows).Whole())
}

// sourceText joins up to three cells that a row of the file has for some fields.
func (s *screen) sourceText(row int, fields []string) string {
	var found []string
	cells := s.plan.Row(row).Cells
	for _, f := range fields {
		for _, key := range slices.Sorted(maps.Keys(s.b.read.Mapping)) { // the day before the time of day
			at := s.b.read.Mapping[key]
			if field, _, _ := strings.Cut(key, ":"); f == field && at < len(cells) && strings.TrimSpace(cells[at]) != "" && len(found) < 3 {
				found = append(found, cells[at])
			}
		}
	}
	return strings.Join(found, " ")
}
