package room

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// keeper builds the card that shows the room's keeper, for those who manage the listing and for registrars, who can
// take over from a lost one. It is nil for others.
func (s *screen) keeper() fyne.CanvasObject {
	d, registrar := &s.d, s.desk.Me().Roles.Has(marketplace.RoleRegistrar)
	if !d.Mine && !registrar || d.StateNow == marketplace.RoomRetired {
		return nil
	}
	content := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, standing.KeptBy(d.KeptBy, marketplace.InstantOf(s.desk.Now()))))
	if d.KeptBy.Revoked {
		content.Add(xwidget.NewInsetText("The computer that managed this calendar has been removed from Settle. " +
			"Requests cannot be accepted until another computer takes over."))
	}
	if registrar && !d.KeptBy.Here {
		content.Add(xwidget.Flow(0, xwidget.NewButton(xwidget.Secondary, "Take over calendar", func() {
			s.desk.Ask(standing.TakeOver(s.name()), func() {
				s.desk.Act(marketplace.TakeKeeper{Room: d.ID}, "This computer now manages the calendar.", nil)
			})
		})))
	}
	return xwidget.NewTitledCard("Computer that manages the calendar", content)
}
