package capscreen

import (
	"fmt"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
)

const viewPostcodes = "postcodes"

// shownGroups keeps the page quick. The next groups appear as these are dealt with.
const shownGroups = 20

func (s *screen) mismatchCard() fyne.CanvasObject {
	parts := xwidget.VBox(12)
	if len(s.mismatches) == 0 {
		parts.Add(xwidget.NewText(xwidget.Muted, "There are no rooms to check. A room appears here if its rental area does not match its postcode."))
	}
	for i, m := range s.mismatches[:min(len(s.mismatches), shownGroups)] {
		if i > 0 {
			parts.Add(xwidget.NewRule())
		}
		heading := xwidget.NewText(xwidget.Strong, plural.Count(len(m.Rooms), "room", "rooms")+" in "+m.Outcode)
		row := xwidget.Row(look.Space8, xwidget.Grow(xwidget.VBox(2, heading, xwidget.NewText(xwidget.Body, m.Reason()))))
		if m.OverCap > 0 {
			row.Add(xwidget.NewTag(look.Danger, fmt.Sprintf("%d over the cap", m.OverCap)))
		}
		row.Add(xwidget.NewButton(xwidget.Secondary, "Review", func() { s.review(m) }))
		parts.Add(row)
	}
	if more := len(s.mismatches) - shownGroups; more > 0 {
		parts.Add(xwidget.NewText(xwidget.Muted, fmt.Sprintf("After you review the rooms above, you will see the rest of "+
			"the list (%d more).", more)))
	}
	return xwidget.NewTitledCard("Rooms to check", parts)
}

// review lists the rooms of a group, with the ways to resolve it.
func (s *screen) review(m region.Mismatch) {
	grid := xwidget.NewGrid([]xwidget.Column[region.Room]{
		{Title: "Room", Flex: 1, Text: func(r region.Room) string { return r.Title }},
		{Title: "Weekly rent", Width: 190, Right: true, Text: func(r region.Room) string {
			if r.OverCap {
				return r.Week.String() + ", over the cap"
			}
			return r.Week.String()
		}},
	}, xwidget.RowsOf(&m.Rooms))
	grid.OnActivated = func(i int) { s.desk.Go(ui.ToID(ui.PageRoom, m.Rooms[i].ID)) }
	verbs := []ui.Verb{{Text: "Cancel", Kind: xwidget.Secondary}, {Text: "Keep this area", Kind: xwidget.Secondary, Do: func() bool {
		s.desk.Act(region.ConfirmAreas{Rooms: m.Rooms}, "You have confirmed that the rental area is "+m.Area+".", nil)
		return true
	}}}
	reason := m.Reason()
	policy, _ := s.inForce()
	if limit, _, capped := policy.Limit(m.Expected.Area); capped {
		reason += " The cap for this postcode is " + limit.Week() + " without bills."
		verbs = append(verbs, ui.Verb{Text: "Correct the area", Kind: xwidget.Primary, Do: func() bool {
			s.moveRooms(m)
			return true
		}})
	}
	s.desk.Dialog("Rooms in "+m.Outcode, xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, reason), grid.Tall(1, 6),
		xwidget.NewText(xwidget.Muted, "You can check the rental area for an address at lha-direct.voa.gov.uk. "+
			"If the host uses Settle, only they can change the area. Select a room to see who to contact, or to suspend "+
			"the listing.")), verbs...)
}

func (s *screen) moveRooms(m region.Mismatch) {
	var refusals []refusedMove
	move := m.Move(func(r region.Room, err error) { refusals = append(refusals, refusedMove{r, err}) })
	s.desk.Act(move, "", func(command.Receipt) {
		if moved := len(m.Rooms) - len(refusals); moved > 0 {
			s.desk.Toast("Moved "+plural.Count(moved, "room", "rooms")+" to "+m.Expected.Area+".", nil)
		}
		if len(refusals) > 0 {
			s.showRefusedMoves(refusals)
		}
	})
}

type refusedMove struct {
	room region.Room
	why  error
}

func (s *screen) showRefusedMoves(refusals []refusedMove) {
	parts := xwidget.VBox(look.Space16)
	for _, r := range refusals[:min(len(refusals), shownGroups)] {
		why, action, page := core.Sentence(r.why), "Change the area and rent", ui.PageListRoom
		if core.CodeOf(r.why) == core.NotAllowed {
			why, action, page = "Only the host can change this room. They will see a reminder to check it on their Home page.", "View or suspend the room", ui.PageRoom
		}
		parts.Add(xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, r.room.Title), xwidget.NewText(xwidget.Body, why),
			xwidget.NewLink(action, func() { s.desk.Go(ui.ToID(page, r.room.ID)) })))
	}
	s.desk.Dialog(plural.Count(len(refusals), "room", "rooms")+" could not be moved", parts, ui.Verb{Text: "Close", Kind: xwidget.Secondary})
}

func (s *screen) correctionsCard() fyne.CanvasObject {
	ref := s.desk.Reference()
	parts := xwidget.VBox(12, xwidget.NewText(xwidget.Muted,
		"Settle uses the first part of a postcode to find a new room’s rental area. "+
			"If Settle chooses the wrong area, you can correct it for everyone."))
	for _, outcode := range ref.CorrectedOutcodes() {
		area, _ := ref.MappedArea(outcode)
		parts.Add(xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Strong, outcode+" is in "+area.Area)),
			xwidget.NewButton(xwidget.Quiet, "Remove correction", func() {
				s.desk.Act(region.SetArea{Postcode: outcode}, "You have removed the correction for "+outcode+".", nil)
			})))
	}
	return xwidget.NewTitledCard("Postcodes with a corrected area", parts)
}

func (s *screen) correctPostcode() {
	ref := s.desk.Reference()
	policy, _ := s.inForce()
	postcode, area := xwidget.NewTextField(""), xwidget.NewSelect("Select an area", listing.AreaOptions(ref, &policy.Cap), nil)
	const hint = "For example, LS9"
	postcodeField := xwidget.NewField("First part of the postcode", hint, postcode)
	areaField := xwidget.NewField("Rental area for this postcode", "Rooms that are already listed will stay in their current area "+
		"until you review them", area)
	postcode.MaxLength = 10
	postcode.OnChanged = func(typed string) {
		postcodeField.Hint = hint
		if now, ok := ref.MappedArea(typed); ok {
			outcode, _ := assets.Outcode(typed)
			postcodeField.Hint = outcode + " is currently in " + now.Area
		}
		postcodeField.Refresh()
	}
	ui.ActForm{
		Title: "Correct a postcode’s rental area", Verb: "Save", Cancel: "Cancel",
		Fields: []*xwidget.Field{postcodeField.WithKey("outcode"), areaField.WithKey("area")},
		Run: func(done func(command.Receipt), failed func(error)) {
			if area.Value() == "" {
				failed(incomplete("area", "Select the rental area."))
				return
			}
			toast := "The correction has been saved. New rooms with this postcode will use the cap for " + area.Value() + "."
			s.desk.Try(region.SetArea{Postcode: postcode.Text(), Area: area.Value()}, toast, done, failed)
		},
	}.Show(s.desk)
}
