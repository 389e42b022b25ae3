package room

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// keeper builds the card that shows the room's keeper, for those who manage the listing and those who can take
// over. It is nil for others.
func (s *screen) keeper() fyne.CanvasObject {
	d, takeOver := &s.d, s.d.KeptBy.TakeOver
	if !d.Mine && !d.KeptBy.Here && takeOver.Do == nil || d.StateNow == core.RoomRetired {
		return nil
	}
	content := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, listing.KeptBy(d.KeptBy, core.InstantOf(s.desk.Now()))))
	if d.KeptBy.Revoked {
		content.Add(xwidget.NewInsetText("The computer that managed this calendar has been removed from Settle. " +
			"Requests cannot be accepted until another computer takes over."))
	}
	if takeOver.Do != nil {
		content.Add(xwidget.Flow(0, ui.WayButton(s.desk, takeOver)))
	}
	return xwidget.NewTitledCard("Computer that manages the calendar", content)
}
