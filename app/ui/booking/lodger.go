package booking

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// lodger builds the card of what kind of occupier the guest is, and what follows.
func (s *screen) lodger() (fyne.CanvasObject, bool) {
	r := &s.b.room
	if r.ID.IsZero() {
		return nil, false
	}
	occupier, notice := r.Tenure(s.today())
	parts := listing.Dated(listing.Notes(occupier, notice, r.MoneyNote(s.b.Week, s.today())), s.today())
	if !r.TakesLodgers() {
		return xwidget.NewTitledCard("What the law says", parts), true
	}
	if s.b.Agreed() && s.b.Side != marketplace.SideNone {
		parts.Add(xwidget.Row(0, compact("Save agreement to sign", s.agreement)))
	}
	return xwidget.NewTitledCard("Living as a lodger", parts), true
}
