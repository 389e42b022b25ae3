package safety_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func TestAnotherHouseNeedsItsOwnVisit(t *testing.T) {
	ways := map[string]func(r *core.Room, address string) command.Command{
		"the home": func(r *core.Room, address string) command.Command {
			return rooms.ChangeHome{Home: r.Facts.Home, LodgerLimit: 2, Address: address}
		},
		"with a number": func(r *core.Room, address string) command.Command {
			return rooms.GiveAddress{Home: r.Facts.Home, Rooms: []core.ID{r.ID}, Address: address, Phone: "01632 960123"}
		},
		"the room": func(r *core.Room, address string) command.Command {
			return rooms.GiveAddress{Rooms: []core.ID{r.ID}, Address: address}
		},
	}
	for _, c := range []struct {
		address, outcode string
		approved         bool
	}{
		{"14 Mill Lane, Guildford GU2 7XX", "GU2", true},
		{"9 Oak Road, Guildford GU2 4AB", "GU2", false},
		{"77 New Street, Farnham GU9 7XX", "GU9", false},
	} {
		for name, change := range ways {
			for _, beforeListing := range []bool{false, true} {
				t.Run(fmt.Sprint(c.address, name, beforeListing), func(t *testing.T) {
					s := newScheme(t)
					nora := s.Join("Nora Next", "RA2", core.RoleHost)
					approve := safety.Approve{People: []core.ID{nora.Person}, Checks: safety.AllChecks}
					if beforeListing {
						s.do(s.lea, approve)
					}
					home := s.do(nora, rooms.AddHome{LodgerLimit: 2, Address: "14 Mil Lane"})
					room := nora.Room(func(c *rooms.ListRoom) { c.Facts.Home = home })
					if !beforeListing {
						s.do(s.lea, approve)
					}
					approved := func() bool { return s.clearance(s.otto, room).Unapproved == "" }

					s.do(nora, change(s.Room(room), c.address))
					expect.Equal(t, approved(), c.approved)
					expect.Equal(t, s.Room(room).Facts.Outcode, c.outcode)

					s.do(s.lea, approve)
					expect.Equal(t, approved(), true)
					s.do(nora, change(s.Room(room), "5 Third Avenue"))
					expect.Equal(t, approved(), false)
				})
			}
		}
	}
}

func TestALeadIsAskedAboutEachMove(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, safety.Approve{People: []core.ID{s.hana.Person}, Checks: safety.AllChecks})
	objections := func(v command.View) ([]command.Objection, error) {
		return bookings.Objections(v, s.Room(s.room), s.Booking(s.booking))
	}
	by := s.lea // who cannot read the old address
	for _, address := range []string{"9 Oak Road", "5 Third Avenue"} {
		expect.Len(t, all(s, s.lea, objections), 0)
		s.do(by, rooms.GiveAddress{Home: s.Room(s.room).Facts.Home, Address: address})
		expect.Len(t, all(s, s.lea, objections), 1)
		s.do(s.lea, bookings.KeepRoom{Booking: s.booking})
		by = s.hana
	}
}
