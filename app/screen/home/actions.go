package home

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// actions returns the header's buttons: the main job of the user's role last, and a way for anyone to offer.
func (s *screen) actions() []fyne.CanvasObject {
	to := func(label string, r ui.Route) fyne.CanvasObject {
		return xwidget.NewButton(xwidget.Quiet, label, func() { s.desk.Go(r) })
	}
	mainJob := func(label string, r ui.Route) fyne.CanvasObject {
		s.mainJob = xwidget.NewButton(xwidget.Primary, label, func() { s.desk.Go(r) })
		return s.mainJob
	}
	offer := xwidget.NewButton(xwidget.Quiet, "Offer a room or help", s.chooseOffer)
	reminders := to("Reminders", ui.Reminders())
	switch roles := s.desk.Me().Roles; {
	case s.desk.Me().AlwaysOn:
		return []fyne.CanvasObject{mainJob("View sharing", ui.To(ui.PageSharing))}
	case roles.Has(core.RoleLead):
		return []fyne.CanvasObject{reminders, to("Offer help", ui.To(ui.PageOffer)), to("Add a room", ui.AddRoom()), mainJob("Find a room", ui.To(ui.PageFind))}
	case roles.Has(core.RoleGuardian): // the same whether or not there are any
		concerns := mainJob("Check for concerns", ui.To(ui.PageSpeakUp).Set("show", "concerns"))
		if roles.Has(core.RoleCoordinator) {
			return []fyne.CanvasObject{reminders, offer, concerns}
		}
		return []fyne.CanvasObject{offer, concerns}
	case roles.Has(core.RoleCoordinator):
		return []fyne.CanvasObject{reminders, offer, mainJob("View approvals", ui.To(ui.PagePeople).Set("view", "approvals"))}
	case roles.Has(core.RoleRegistrar) && !roles.Has(core.RoleHost):
		return []fyne.CanvasObject{offer, mainJob("View people", ui.To(ui.PagePeople))}
	}
	return []fyne.CanvasObject{to("Offer help", ui.To(ui.PageOffer)), to("Offer a room", ui.OfferOwnRoom())}
}

// stressMainJob makes the header's main button green, or quiet while something on the page comes first.
func (s *screen) stressMainJob(green bool) {
	if s.mainJob == nil {
		return
	}
	s.mainJob.Kind = xwidget.Quiet
	if green {
		s.mainJob.Kind = xwidget.Primary
	}
}

func (s *screen) chooseOffer() {
	verb := func(label string, r ui.Route) ui.Verb {
		return ui.Verb{Text: label, Kind: xwidget.Secondary, Do: func() bool {
			s.desk.Go(r)
			return true
		}}
	}
	s.desk.Dialog("What would you like to offer?",
		xwidget.NewText(xwidget.Body, "You can offer a spare room in your home, or help such as an airport pickup or being a buddy."),
		verb("Offer a room", ui.OfferOwnRoom()), verb("Offer help", ui.To(ui.PageOffer)), ui.Verb{Text: "Cancel", Kind: xwidget.Quiet})
}
