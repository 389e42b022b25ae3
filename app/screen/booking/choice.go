package booking

import (
	"context"
	"io"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

// choice lets a lead show the guest the room before confirming it, and record what they said.
func (s *screen) choice() section {
	f := s.b.feedback
	if !f.ForGuest || s.b.Clearance.Stopped || !s.b.State.In(core.StateRequested, core.StateAccepted) {
		return section{}
	}
	x := section{title: "Ask the guest", status: " (optional)", urgent: f.Choice == core.WishNo, build: s.guestsChoice}
	if f.Choice == core.WishYes {
		x.status = ": agreed"
	}
	return x
}

func (s *screen) guestsChoice() fyne.CanvasObject {
	f := s.b.feedback
	words := xwidget.NewText(xwidget.Muted, "You can send the guest a page about the room before you confirm the "+
		"booking. The host never sees the guest’s answer.")
	buttons := xwidget.Flow(look.Space8)
	if len(s.b.MovedGuests) == 0 || s.ownGuest() == s.b.Arrival {
		offer := func(name string, guest core.ID) {
			buttons.Add(compact("Save page for "+name, func() { s.offerPage(guest) }))
		}
		if s.b.People < 2 {
			offer("guest", s.b.Arrival)
		}
		for i, guest := range s.b.Fold.Facts.People {
			if s.b.People > 1 && s.b.Fold.HasAdult(i+1) {
				offer(s.b.Fold.AdultName(i+1, s.b.Names), guest)
			}
		}
	}
	record := func(label string, agreed bool) {
		buttons.Add(compact(label, func() {
			s.desk.Act(safety.RecordChoice{Booking: s.id, Agreed: agreed}, "The guest’s answer has been saved.", nil)
		}))
	}
	if f.Choice != core.WishYes {
		record("Agreed", true)
	} else {
		words = xwidget.NewText(xwidget.Strong, "The guest agreed to this room on "+f.Chosen.Date().Long()+".")
	}
	if f.Choice != core.WishNo {
		record("Would like another room", false)
	} else {
		words = xwidget.NewText(xwidget.Strong, "The guest asked for another room on "+f.Chosen.Date().Long()+".")
		if len(s.b.MovedGuests) == 0 || s.mayRehouse() {
			buttons.Add(compact("Find another room", s.offerRooms))
		}
	}
	return xwidget.VBox(12, words, buttons)
}

func (s *screen) offerPage(guest core.ID) {
	content := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Body,
		"The page shows the photos, description, household, house rules, travel to work and cost, but not the address. "+
			"Check the page before you send it, in case it shows where the host lives."))
	verbs := []ui.Verb{{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
		s.savePage(guest)
		return true
	}}}
	if warning := pack.DescriptionWarning(&s.b.room); warning != "" {
		content.Add(xwidget.NewText(xwidget.Strong, warning))
		content.Add(xwidget.NewText(xwidget.Body, "“"+s.b.room.Description+"”"))
		if s.b.room.Mine {
			verbs = append(verbs, ui.Verb{Text: "Edit listing", Kind: xwidget.Secondary, Do: func() bool {
				s.desk.Go(ui.ToID(ui.PageListRoom, s.b.Room).Set("step", "room"))
				return true
			}})
		}
	}
	s.desk.Dialog("Save a page for the guest?", content, append(verbs, ui.Verb{Text: "Cancel", Kind: xwidget.Secondary})...)
}

func (s *screen) savePage(guest core.ID) {
	phone, now := s.desk.Setting(ui.SettingPhone), s.desk.Now()
	name := "room-" + s.b.Dates.From.String() + "-" + guest.String()[:6] + ".html" // a cohort shares the date
	file := ui.FileToSave{
		Title: "Save the page", Name: name, What: "The page",
		Advice: "Check it and its photos before you send it.",
	}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		page, err := pack.RoomPageFor(ctx, s.data, s.id, guest, phone, now)
		if err != nil {
			return err
		}
		export := accesslog.Export{File: accesslog.RoomPage}
		return ui.WriteExport(ctx, s.desk, export, path, file.What, func(w io.Writer) error { return report.WriteHTML(w, page) })
	})
}
