package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func editContact(t *testing.T, s *smallscheme.Scheme, host *storetest.Computer) *uitest.Desk {
	t.Helper()
	d := open(s, host, all)
	uitest.Unfold(d.Page())
	uitest.Press(t, d, "Edit contact details")
	return d
}

func TestAHostWithoutARoomOpensTheirContactDetails(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Nora Field", "RA2", core.RoleHost)
	s.Do(host, amend.SetContact{Email: new("nora@example.org")})
	d := editContact(t, s, host)
	expect.Equal(t, first[*xwidget.TextField](d.LastDialog().Content).Text(), "nora@example.org")
}

func TestSavingContactDetailsChoosesWhoAnswersOnlyIfAsked(t *testing.T) {
	h := newHosted(t)
	for _, step := range []struct {
		answer              string
		chosen, leadsAnswer bool
	}{{"", false, false}, {"me", true, false}, {"leads", true, true}} {
		d := editContact(t, h.Scheme, h.host)
		first[*xwidget.TextField](d.LastDialog().Content).SetText("sian@example.org")
		first[*xwidget.RadioGroup](d.LastDialog().Content).SetValue(step.answer)
		d.LastDialog().Verbs[1].Do()
		saved, err := h.host.Contact(t.Context(), h.host.Person)
		expect.NoError(t, err)
		expect.Equal(t, saved.Email, "sian@example.org")
		expect.Equal(t, []bool{saved.OwnChoice, saved.LeadsAnswer}, []bool{step.chosen, step.leadsAnswer}, step.answer)
	}
}

func TestAHostIsNotAskedToListTheirRoomAgain(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Nora Field", "RA2", core.RoleHost)
	importRoom(s, "Loft", "GU2", imports.ImportRoom{Owner: host.Person})
	page := open(s, host, all).Page()
	uitest.Wants(t, page, "Your trust added this room", "Check listing")
	uitest.Lacks(t, page, "You have not offered a room yet")
}

func TestAHostReachesTheirGuestsAndTaxFromMyRooms(t *testing.T) {
	h := newHosted(t)
	past := h.Book(h.room, h.Guest("Ravi", 1), 1)
	h.goTo(on(1, 7))
	h.Do(h.Founder, bookings.MarkArrived{Booking: past, On: h.Today()})
	h.goTo(on(2, 9))
	h.Do(h.host, bookings.MarkLeft{Booking: past, On: h.Today()})
	coming := h.Book(h.room, h.Guest("Jaya", 16), 16)

	d := h.open(all)
	uitest.Picture(t, d, "myrooms-guests")
	uitest.Wants(t, uitest.Unfold(d.Page()), "Jaya Example", "Ravi Example", "33 nights")
	for _, button := range []string{"View booking", "View all bookings", "Income and tax"} {
		uitest.Press(t, d, button)
	}
	expect.Equal(t, d.Routes, []ui.Route{
		ui.ToID(ui.PageBooking, coming), ui.To(ui.PageBookings).Set("view", "list").Set("state", "any").Set("whose", "mine"), taxes,
	})
}

func TestALeadIsToldWhoseRoomTheyHaveChanged(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Member("Nora Field"), titled("Room, GU2"))
	for _, button := range []string{"Pause listing", "Stop offering room"} {
		d := open(s, s.Founder, pageOf(room))
		uitest.Press(t, d, button)
		expect.Len(t, d.Toasts, 1, d.Failed)
		expect.Contains(t, d.Toasts[0], "“Nora Field’s room, GU2”")
	}
}

func TestAHostIsAskedAboutAChoiceThatWasMadeForThem(t *testing.T) {
	s := smallscheme.New(t)
	nora := s.Member("Nora Field")
	s.Do(s.Founder, amend.SetContact{Person: nora, LeadsAnswer: core.SwitchOn})
	host := s.Invite(s.Founder, members.InvitePerson{Person: nora})
	s.Room(nora)
	uitest.Wants(t, open(s, host, all).Page(), "They will be able to see your address", "No, I will answer in Settle")
}
