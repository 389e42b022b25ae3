package booking

import (
	"fmt"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/roomoffer"
)

// isListedForMe reports whether leads listed the room for the user, who has not yet claimed it.
func (s *screen) isListedForMe() bool {
	r := &s.b.room
	return r.Facts.Host.IsZero() && !r.Owner.IsZero() && r.Owner == s.desk.Me().Person
}

// mustClaim reports whether the request is waiting for an answer that the user can give once they claim the room.
func (s *screen) mustClaim() bool {
	return s.b.State == marketplace.StateRequested && s.b.Fold.Consent.IsZero() && s.isListedForMe() &&
		s.desk.Me().Roles.Has(marketplace.RoleHost)
}

// claimCard replaces the card of the booking's state. Answering takes the room over first, because only its host may answer.
func (s *screen) claimCard() fyne.CanvasObject {
	now, by := s.desk.Now(), s.b.Fold.Facts.Deadline
	next := fmt.Sprintf("Accept or decline by %s (%s).", standing.By(now, by), standing.Left(now, by))
	answer := func(ask func()) func() {
		return func() {
			s.desk.Act(roomoffer.Claim{Room: s.b.Room}, "", func(marketplace.Receipt) {
				s.b.room.Facts.Host = s.desk.Me().Person // the reload may come later
				ask()
			})
		}
	}
	return xwidget.NewTitledCard("Waiting for your answer", xwidget.VBox(look.Space16,
		xwidget.NewJourneyStrip(s.journey()...), xwidget.NewText(xwidget.Strong, next),
		xwidget.NewText(xwidget.Muted, "Your trust listed this room for you. If you select an answer, you will manage the room "+
			"yourself. Tell a recruitment lead if it is not yours."),
		xwidget.Flow(look.Space16, xwidget.NewButton(xwidget.Primary, "Accept", answer(s.accept)),
			xwidget.NewButton(xwidget.Secondary, "Decline", answer(s.decline)))))
}
