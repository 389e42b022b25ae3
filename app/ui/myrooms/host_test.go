package myrooms_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/myrooms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

type withContact struct{ *fake }

func (withContact) Contact(_ context.Context, person marketplace.ID) (marketplace.ContactDetails, error) {
	return marketplace.ContactDetails{Person: person, Email: "nora@example.org"}, nil
}

func TestAHostWithoutARoomOpensTheirContactDetails(t *testing.T) {
	host := uitest.New(t)
	host.Person.Roles = marketplace.RoleHost
	host.Put(myrooms.New(host, withContact{&fake{}}, ui.To(ui.PageMyRooms)))
	uitest.Unfold(host.Page())
	uitest.Press(t, host, "Edit contact details")
	expect.Equal(t, inDialog(host, func(*xwidget.TextField) bool { return true }).Text(), "nora@example.org")
}

func TestSavingContactDetailsChoosesWhoAnswersOnlyIfAsked(t *testing.T) {
	for value, want := range map[string]marketplace.Switch{"": marketplace.SwitchKept, "me": marketplace.SwitchOff, "leads": marketplace.SwitchOn} {
		host := uitest.New(t)
		host.Person.Roles = marketplace.RoleHost
		host.Put(myrooms.New(host, withContact{&fake{}}, ui.To(ui.PageMyRooms)))
		uitest.Unfold(host.Page())
		uitest.Press(t, host, "Edit contact details")
		inDialog(host, func(*xwidget.RadioGroup) bool { return true }).SetValue(value)
		host.Dialogs[len(host.Dialogs)-1].Verbs[1].Do()
		expect.Equal(t, host.Done[0].(marketplace.SetContact).LeadsAnswer, want, value)
	}
}

func TestAHostIsNotAskedToListTheirRoomAgain(t *testing.T) {
	host := uitest.New(t)
	host.Person.Roles, host.Person.Person = marketplace.RoleHost, marketplace.ID{9}
	listed := marketplace.RoomRow{Room: marketplace.ID{21}, Title: "Loft", Owner: host.Person.Person}
	host.Put(myrooms.New(host, &fake{unclaimed: []marketplace.RoomRow{listed}}, all))
	uitest.Wants(t, host.Page(), "Your trust added this room", "Check listing")
	uitest.Lacks(t, host.Page(), "You have not offered a room yet")
}

func TestAHostReachesTheirGuestsAndTaxFromMyRooms(t *testing.T) {
	host, f := uitest.New(t), busy()
	host.Person.Roles = marketplace.RoleHost
	f.rooms, f.unclaimed = f.rooms[:1], nil
	f.rooms[0].Host = host.Person.Person
	coming, past := request(), request()
	coming.Booking, coming.State, coming.Guest = marketplace.ID{51}, marketplace.StateConfirmed, "Jaya Menon"
	past.Booking, past.State, past.Guest = marketplace.ID{52}, marketplace.StateCompleted, "Ravi Nair"
	past.ArrivedOn, past.LeftOn = past.Dates.From+1, past.Dates.From+34
	f.bookings = []marketplace.BookingRow{past, coming}
	uitest.Shot(t, host, "myrooms-guests", myrooms.New(host, f, all))
	uitest.Wants(t, uitest.Unfold(host.Page()), "Jaya Menon", "Ravi Nair", "33 nights")
	for _, button := range []string{"View booking", "View all bookings", "Income and tax"} {
		uitest.Press(t, host, button)
	}
	expect.Equal(t, host.Routes, []ui.Route{
		ui.ToID(ui.PageBooking, coming.Booking), ui.To(ui.PageBookings).Set("view", "list").Set("state", "any").Set("whose", "mine"), all.Set("view", "tax"),
	})
}

func TestALeadIsToldWhoseRoomTheyHaveChanged(t *testing.T) {
	for _, button := range []string{"Pause listing", "Stop offering room"} {
		f := busy()
		f.detail.StateNow, f.detail.Title, f.detail.HostName = marketplace.RoomLive, "Room, GU2", "Nora Field"
		f.detail.Busy = nil // or it asks about the guests first
		d := start(t, f, single)
		uitest.Press(t, d, button)
		expect.Contains(t, d.Toasts[0], "“Nora Field’s room, GU2”")
	}
}

// answeredFor is a host whose lead chose to answer for them.
type answeredFor struct{ withContact }

func (answeredFor) Contact(context.Context, marketplace.ID) (marketplace.ContactDetails, error) {
	return marketplace.ContactDetails{Person: marketplace.ID{9}, LeadsAnswer: true}, nil
}

func TestAHostIsAskedAboutAChoiceThatWasMadeForThem(t *testing.T) {
	host, f := uitest.New(t), busy()
	host.Person.Roles = marketplace.RoleHost
	f.rooms = f.rooms[:1]
	f.rooms[0].Host = host.Person.Person
	host.Put(myrooms.New(host, answeredFor{withContact{f}}, all))
	uitest.Wants(t, host.Page(), "They will be able to see your address", "No, I will answer in Settle")
}
