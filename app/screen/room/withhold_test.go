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
	uitest.Wants(t, w.LastDialog().Content, "a request that is not answered")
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

func TestALeadOnlyUnblocksNightsThatALeadBlocked(t *testing.T) {
	q := newQuietRoom(t)
	lead := q.Join("Lea Lead", "RA2", core.RoleLead)
	byLead := []core.Range{fortnight}
	byHost := []core.Range{{From: fortnight.To + 7, To: fortnight.To + 9}}
	q.Do(q.host, rooms.BlockDates{Room: q.id, Ranges: byHost})
	q.Do(lead, rooms.BlockDates{Room: q.id, Ranges: byLead})

	_, err := lead.Store.Do(t.Context(), rooms.OpenDates{Room: q.id, Ranges: byHost})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	q.Do(lead, rooms.OpenDates{Room: q.id, Ranges: byLead})
	listing := q.Listing(q.id)
	expect.Equal(t, rooms.BlockedNights(&listing.Room), byHost)
}
