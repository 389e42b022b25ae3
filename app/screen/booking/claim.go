package booking

import (
	"fmt"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup/offering"
)

// isListedForMe reports whether leads listed the room for the user, who has not yet claimed it.
func (s *screen) isListedForMe() bool {
	r := &s.b.room
	return r.Facts.Host.IsZero() && !r.Owner.IsZero() && r.Owner == s.desk.Me().Person
}

// mustClaim reports whether the request is waiting for an answer that the user can give once they claim the room.
func (s *screen) mustClaim() bool {
	return s.b.State == core.StateRequested && s.b.Fold.Consent.IsZero() && s.isListedForMe() &&
		s.desk.Me().Roles.Has(core.RoleHost)
}

// claim replaces the booking's state, for a room that did not become the user's when they joined.
func (s *screen) claim() []fyne.CanvasObject {
	now, by := s.desk.Now(), s.b.Fold.Facts.Deadline
	next := fmt.Sprintf("Accept or decline by %s (%s).", standing.By(now, by), standing.Left(now, by))
	claim := func() { s.desk.Act(offering.Claim{Room: s.b.Room}, "You now manage this room.", nil) }
	return []fyne.CanvasObject{
		parts.Head("Waiting for your answer", next, xwidget.NewButton(xwidget.Primary, "This is my room", claim)),
		paragraph("Your trust has put this room in your name. Confirm that it is yours to get the guest’s " +
			"name, their needs and any note. Tell a recruitment lead if it is not yours."),
	}
}
