package listing_test

import (
	"testing"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// erasing is the dialog that one of a room's buttons has opened.
type erasing struct {
	*uitest.Desk
	done int
}

func askToErase(t *testing.T, s *smallscheme.Scheme, at *storetest.Computer, room core.ID, button string) *erasing {
	t.Helper()
	e := &erasing{Desk: s.Desk(at)}
	e.Window().SetContent(listing.Erasures(e.Desk, new(readRoom(t, at, room)), func() { e.done++ }))
	uitest.Press(t, e.Desk, button)
	expect.Len(t, e.Done, 0, "it must ask first")
	uitest.Wants(t, e.LastDialog().Content, "You cannot undo this", "These details will be erased from each computer", "These details will be kept")
	return e
}

func (e *erasing) confirm(t *testing.T) {
	t.Helper()
	e.LastDialog().Verbs[1].Do()
	expect.Equal(t, e.LastDialog().Closed, true, uitest.Said(e.LastDialog().Content))
	expect.Equal(t, e.done, 1)
}

func readRoom(t *testing.T, at *storetest.Computer, room core.ID) rooms.RoomDetail {
	t.Helper()
	detail, err := at.RoomDetail(t.Context(), room)
	expect.NoError(t, err)
	return detail
}

func TestAHostErasesARoomsDetailsAndItsAddressSeparately(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Siân Rees", "RA2", core.RoleHost)
	room := s.Room(host.Person)

	e := askToErase(t, s, host, room, "Erase listing details")
	uitest.Wants(t, e.LastDialog().Content, "phone number", "the address, because it is used for every room in the home", "ask a coordinator")
	e.confirm(t)
	expect.Equal(t, readRoom(t, host, room).Phone, "")
	expect.Contains(t, readRoom(t, host, room).Address, "Mill")

	e = askToErase(t, s, host, room, "Erase address")
	uitest.Wants(t, e.LastDialog().Content, "the address of the home, for all of its rooms", "ask a coordinator")
	e.confirm(t)
	expect.Equal(t, readRoom(t, host, room).Address, "")
}

func TestACoordinatorErasesAnAddressThatALeadCannot(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Member("Ruth Adams"))

	e := askToErase(t, s, s.Join("Sam Hart", "RA2", core.RoleLead), room, "Erase address")
	uitest.Answer(t, e.Desk, "Erase address")
	uitest.Wants(t, e.LastDialog().Content, "Someone else entered these details.")
	expect.Equal(t, e.LastDialog().Closed, false)
	expect.Equal(t, e.done, 0)
	expect.Contains(t, s.Listing(room).Address, "Mill")

	e = askToErase(t, s, s.Founder, room, "Erase address")
	uitest.Wants(t, e.LastDialog().Content, "dates, rents and number of nights")
	uitest.Lacks(t, e.LastDialog().Content, "ask a coordinator")
	e.confirm(t)
	expect.Equal(t, s.Listing(room).Address, "")
}

func TestARoomThatIsInNoHomeHasNoAddressToErase(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Founder.Person, func(c *rooms.ListRoom) { c.Facts.Supply, c.Facts.Home = core.SupplyTrust, core.ID{} })
	buttons := listing.Erasures(s.Desk(s.Founder), new(s.Listing(room)), nil)
	uitest.Wants(t, buttons, "Erase listing details")
	uitest.Lacks(t, buttons, "Erase address")
}
