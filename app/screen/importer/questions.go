package importer

import (
	"cmp"
	"fmt"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/imports/intake"
)

// selectForAll asks for one field of [intake.Answers.All]. It shows usual until there is an answer.
func (s *screen) selectForAll(label, hint, field, usual string, options []xwidget.Option) fyne.CanvasObject {
	choose := s.newSelect("Select an option", options, func(o xwidget.Option) {
		s.b.answers.All[field] = o.Value
		s.makePlan()
	})
	choose.SetValue(cmp.Or(s.b.answers.All[field], usual))
	return xwidget.NewField(label, hint, choose)
}

// chooseAnswer is selectForAll for a question that holds rows back, so it shows every answer.
func (s *screen) chooseAnswer(label, hint, field, usual string, options []xwidget.Option) fyne.CanvasObject {
	table := s.b.table
	choose := xwidget.NewRadioGroup(options, func(o xwidget.Option) {
		if s.b.table == table {
			s.b.answers.All[field] = o.Value
			s.makePlan()
		}
	})
	choose.SetValue(cmp.Or(s.b.answers.All[field], usual))
	return xwidget.NewField(label, hint, choose)
}

// roomQuestions asks what a list of rooms has no column for, or returns nil. Safety check dates differ for each home, so
// they are not asked.
func (s *screen) roomQuestions() fyne.CanvasObject {
	options := []xwidget.Option{{Label: "Not all, or not sure"}, {Value: "yes", Label: "Yes, for every room"}}
	var fields []fyne.CanvasObject
	isAsked := func(field string) bool {
		return s.b.answers.All[field] != "" || s.plan != nil && slices.Contains(s.plan.Asks, field)
	}
	if isAsked(intake.AskSupply) {
		fields = append(fields, s.chooseAnswer("What type of rooms are these?", "You cannot change this later", intake.AskSupply, "", []xwidget.Option{
			{Value: "home", Label: "Staff homes"}, {Value: "trust", Label: "Trust rooms"}, {Value: "university", Label: "University rooms"},
		}))
	}
	for _, q := range []struct{ field, label, hint string }{
		{intake.AskSharedSpace, "Is there shared space?", "A kitchen, bathroom or living room"},
		{intake.AskFurnished, "Are the rooms furnished?", "Your list does not say"},
		{intake.AskPermission, "Do the hosts have permission to let?", "Only select Yes if they have all told you"},
	} {
		if isAsked(q.field) {
			fields = append(fields, s.selectForAll(q.label, q.hint, q.field, "", options))
		}
	}
	if len(fields) == 0 {
		return nil
	}
	return xwidget.FormColumn(float32(len(fields))*340, xwidget.Columns(len(fields), 220, look.Space16, fields...))
}

// whoIsInUK asks about the new people whose landing is empty. One answer can stand for them all.
func (s *screen) whoIsInUK() fyne.CanvasObject {
	const most = 60 // the answer for everyone covers any others
	people := s.plan.NoFlights
	options := []xwidget.Option{{Value: "yes", Label: "Yes, already in the UK"}, {Value: "no", Label: "No, leave out for now"}}
	var fields []fyne.CanvasObject
	if len(people) > 1 {
		label := fmt.Sprintf("Are the %d people with no landing date already in the UK?", len(people))
		fields = append(fields, s.chooseAnswer(label, "You can also answer for each person", intake.AskInUK, "", options))
	}
	for _, who := range people[:min(len(people), most)] {
		label := fmt.Sprintf("Is %s (line %d) already in the UK?", who.Name, who.Line)
		fields = append(fields, s.chooseAnswer(label, "This row has no landing date", who.Field(), s.b.answers.All[intake.AskInUK], options))
	}
	return xwidget.Columns(2, 320, look.Space16, fields...)
}

// possibleCorrections asks about each row that may correct a room or its address, move an event or bring back old details, or returns nil.
func (s *screen) possibleCorrections() fyne.CanvasObject {
	const most = 60 // any others are asked about at the next import
	var rows []intake.OtherRoom
	var addresses []intake.OtherAddress
	var older []intake.OlderValues
	for _, part := range append(s.parts(), s) {
		if part.plan != nil {
			rows = append(rows, part.plan.OtherRooms...)
			addresses = append(addresses, part.plan.OtherAddresses...)
			older = append(older, part.plan.OlderValues...)
		}
	}
	var fields []fyne.CanvasObject
	options := []xwidget.Option{{Value: "yes", Label: "Yes, correct that room"}, {Value: "no", Label: "No, add a new room"}}
	for _, row := range rows[:min(len(rows), most)] {
		label := fmt.Sprintf("Is “%s” (line %d) the same room as “%s”?", row.Title, row.Line, row.Known)
		fields = append(fields, s.chooseAnswer(label, "That room is in Settle, but not in this list", row.Field(), "", options))
	}
	options = []xwidget.Option{{Value: "no", Label: "Correct the address"}, {Value: "yes", Label: "Record a move"}}
	for _, row := range addresses[:min(len(addresses), most)] {
		label := fmt.Sprintf("Is “%s” (line %d) a correction or a move?", row.Is, row.Line)
		fields = append(fields, s.chooseAnswer(label, "Saved address: "+cmp.Or(row.Was, "not on this computer"), row.Field(), "", options))
	}
	events := s.plan.OtherEvents
	options = []xwidget.Option{{Value: "yes", Label: "Yes, move that event"}, {Value: "no", Label: "No, add a new event"}}
	for _, row := range events[:min(len(events), most)] {
		label := fmt.Sprintf("Has “%s” (line %d) moved to %s?", row.Name, row.Line, row.Date.Long())
		fields = append(fields, s.chooseAnswer(label, "It is in the directory for "+row.Known.Long(), row.Field(), "", options))
	}
	options = []xwidget.Option{{Value: "no", Label: "No, keep what is in Settle"}, {Value: "yes", Label: "Yes, use the list"}}
	for _, row := range older[:min(len(older), most)] {
		label, usual := fmt.Sprintf("Go back to the earlier %s for “%s” (line %d)?", row.Details, row.Name, row.Line), "no"
		if row.Waits {
			usual = ""
		}
		fields = append(fields, s.chooseAnswer(label, cmp.Or(row.Change, "This list may be an old copy"), row.Field(), usual, options))
	}
	if fields == nil {
		return nil
	}
	return xwidget.Columns(2, 320, look.Space16, fields...)
}
