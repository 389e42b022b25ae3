package room_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestALeadPausesAListingForItsHostAndEndsThePause(t *testing.T) {
	q := newQuietRoom(t)
	q.Do(q.Founder, bookings.RequestBooking{Room: q.id, Arrivals: []core.ID{q.ngozi}, Dates: fortnight})
	w := open(q.Scheme, q.Join("Lea Lead", "RA2", core.RoleLead), q.route())
	w.press(t, "Host is not available")
	uitest.Wants(t, w.LastDialog().Content, "have not answered a request")
	uitest.Choose(t, w.Desk, "Until they say otherwise")
	uitest.Answer(t, w.Desk, "Save")
	w.reload()
	uitest.Wants(t, w.Page(), "A lead has paused this listing for the host.")

	w.press(t, "Host is available again")
	expect.Equal(t, q.Listing(q.id).StateNow, core.RoomLive)
}

func TestALeadIsToldWhySheCannotBlockTheNightsOfAHostWhoAnswersHerself(t *testing.T) {
	q := newQuietRoom(t)
	q.Do(q.host, amend.SetContact{LeadsAnswer: core.SwitchOff})
	w := open(q.Scheme, q.Join("Lea Lead", "RA2", core.RoleLead), q.route())
	w.press(t, "Host is not available")
	expect.Len(t, w.Failed, 1)
	expect.Contains(t, core.Sentence(w.Failed[0]), "has chosen to answer requests themselves")
}

func TestALeadUnblocksTheNightsThatSheBlocked(t *testing.T) {
	q := newQuietRoom(t)
	lead := q.Join("Lea Lead", "RA2", core.RoleLead)
	q.Do(lead, rooms.BlockDates{Room: q.id, Ranges: []core.Range{fortnight}})
	w := open(q.Scheme, lead, q.route())
	w.press(t, "Host is not available")
	uitest.Choose(t, w.Desk, "They are available again")
	uitest.Answer(t, w.Desk, "Save")
	expect.Len(t, q.Listing(q.id).Blocks, 0)
}
