package intake_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestAFormSaysWhoLivesInTheHome(t *testing.T) {
	w := newTrust(t)
	bring := func(headings, cells string) string {
		return w.bring("form", "a", "Host,Email,Address,Postcode,Weekly rent,"+headings+
			"\nNora Field,nora@example.org,4 Invented Road,GU2 7XX,90,"+cells)
	}
	room := func() rooms.RoomDetail { return must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w) }
	residents := func() string { h := room().Facts.Household; return fmt.Sprint(h.Adults, "+", h.Children) }
	const usual = "Adults in the home,Children in the home"

	expect.Contains(t, bring(usual, "2,"), "has not recorded who lives in this home")
	expect.Equal(t, residents(), "0+0")
	bring("How many adults live in your home (including you)?,Number of children at home", "2,1")
	expect.Equal(t, residents(), "2+1")
	expect.Equal(t, room().Facts.Guests <= 1, true, "the adults are not how many the room sleeps")
	bring(usual, "3,None")
	expect.Equal(t, residents(), "3+0")
	for _, cells := range []string{",", "a few,0", "0,2", "2,-1", "200,0"} {
		bring(usual, cells)
		expect.Equal(t, residents(), "3+0", cells)
	}

	facts := room().Facts
	facts.Household.Children = 1
	w.do(rooms.ChangeRoom{Room: room().ID, Facts: facts})
	expect.Contains(t, bring(usual, "3,None"), "kept the current household")
	expect.Equal(t, residents(), "3+1")
}
