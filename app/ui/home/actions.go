package home

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// actions returns the header's buttons: the main job of the user's role last, and a way for anyone to offer.
func (s *screen) actions() []fyne.CanvasObject {
	to := func(kind xwidget.ButtonKind, label string, r ui.Route) fyne.CanvasObject {
		return xwidget.NewButton(kind, label, func() { s.desk.Go(r) })
	}
	offer := xwidget.NewButton(xwidget.Secondary, "Offer a room or help", s.chooseOffer)
	reminders := to(xwidget.Secondary, "Reminders", ui.Reminders())
	switch roles := s.desk.Me().Roles; {
	case roles.Has(marketplace.RoleLead):
		return []fyne.CanvasObject{reminders, offer, to(xwidget.Primary, "Find a room", ui.To(ui.PageFind))}
	case roles.Has(marketplace.RoleGuardian): // the same whether or not there are any
		return []fyne.CanvasObject{offer, to(xwidget.Primary, "Check for concerns", ui.To(ui.PageSpeakUp).Set("show", "concerns"))}
	case roles.Has(marketplace.RoleCoordinator):
		return []fyne.CanvasObject{reminders, offer, to(xwidget.Primary, "View approvals", ui.To(ui.PagePeople).Set("view", "approvals"))}
	case roles.Has(marketplace.RoleRegistrar) && !roles.Has(marketplace.RoleHost):
		return []fyne.CanvasObject{offer, to(xwidget.Primary, "View people", ui.To(ui.PagePeople))}
	}
	return []fyne.CanvasObject{to(xwidget.Quiet, "Offer help", ui.To(ui.PageOffer)), to(xwidget.Quiet, "Offer a room", ui.OfferOwnRoom())}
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
