package volunteering

import (
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// showArranged shows a lead the pairing that the route names, with their other guests on its outing.
func (s *screen) showArranged(p volunteers.PairingRow) {
	s.header.SetTitle("Arranged help", "Volunteer: "+p.Volunteer)
	s.header.SetActions(xwidget.NewButton(xwidget.Secondary, "View all requests", func() { s.desk.Go(ui.VolunteerRequests()) }))
	view := xwidget.VBox(look.Space16)
	for _, g := range groupsOf(waiting.OutingParty(p, s.got.pairings), s.separate) {
		view.Add(s.groupCard(g, news{}, s.leadButtons(g)))
	}
	if p.InPerson && !p.MayAnswer && !p.Consented {
		view.Add(xwidget.NewInsetText(p.Volunteer + " has chosen to answer requests themselves, so ask them to open Settle."))
	}
	s.put(view)
}
