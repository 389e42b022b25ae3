package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func forTwo(c *rooms.ListRoom) { c.Facts.Guests = 2 }

func TestOneGuestCanBeRemovedAndPutBack(t *testing.T) {
	s := byPhone(t, forTwo)
	bea := s.Guest("Bea", 16)
	d := s.requested(bea).staying().open(s.Founder)
	uitest.Press(t, d, "Remove one guest")
	uitest.Answer(t, d, "Remove guest")
	uitest.Wants(t, dialog(t, d, "Remove one guest"), "Select a guest.")
	uitest.Choose(t, d, "Bea Example")
	uitest.Answer(t, d, "Remove guest")
	expect.Len(t, d.Done, 0, "the date is not assumed")
	enterDay(d, s.Today())
	submit(t, d, "Remove guest")
	left := s.detail().Fold.GuestsLeft
	expect.Len(t, left, 1)
	expect.Equal(t, left[0].Arrival, bea)
	expect.Equal(t, left[0].On, s.Today())

	answerForm(t, s.open(s.Founder), "Put a guest back", "Put guest back")
	expect.Len(t, s.detail().Fold.GuestsLeft, 0)
}

func TestARoomThatNoLongerFitsCanBeKept(t *testing.T) {
	s := byPhone(t).staying().withPartner()
	d := s.open(s.Founder)
	uitest.Wants(t, d.Page(), "Room too small")
	answerForm(t, d, "Keep this room", "Keep this room")
	uitest.Lacks(t, s.open(s.Founder).Page(), "Room too small")
}

func TestARoomThatNoLongerFitsCanBeLeft(t *testing.T) {
	s := byPhone(t).staying().withPartner()
	expect.Len(t, s.openTo("rehouse").Sheets, 1, "other rooms")
	next := s.nextRoom()
	expect.Equal(t, s.openTo("rehouse").Routes, []ui.Route{moveRoute(s.id, next)})
}
