package guests_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
)

// TestSamePerson: whichever is named first, the one with the bed stays and takes over what the other knew.
func TestSamePerson(t *testing.T) {
	for _, turned := range []bool{false, true} {
		w := markettest.NewWorld(t)
		lead := w.Founder
		host := w.Join("Hana Host", "RA2", core.RoleHost)
		room := host.Room()
		placed := lead.Arrival(func(c *arrivals.RecordArrival) {
			c.Personal = core.Personal{Given: "Maria", Family: "Santos", Phone: "+63 900 000 0001", Note: "Comes with a cello"}
		})
		lead.Booked(host, room, placed, w.Stay(30, 14))
		w.Later()
		again := lead.Arrival(func(c *arrivals.RecordArrival) {
			c.Personal = core.Personal{Given: "Maria Luz", Family: "Santos", Email: "maria@example.org", Note: "Vegetarian"}
			c.Facts.Nights = 21
		})
		w.Later()
		c := amend.SamePerson{Arrival: placed, Other: again}
		if turned {
			c.Arrival, c.Other = again, placed
		}
		lead.Do(c)
		a, b := w.Arrival(placed), w.Arrival(again)
		opened, err := lead.View().Opened(a.Last)
		if err != nil {
			t.Fatal(err)
		}
		expect.Equal(t, guests.PersonalOf(opened), core.Personal{
			Given: "Maria Luz", Family: "Santos", Phone: "+63 900 000 0001", Email: "maria@example.org", Note: "Comes with a cello\nVegetarian",
		})
		expect.Equal(t, a.Closed, false)
		expect.Equal(t, a.Facts.Nights, 21)
		expect.Equal(t, b.Closed, true)
		expect.Equal(t, b.Reason, core.ReasonReplaced)
		if _, err := lead.Try(c); err == nil {
			t.Error("they can be joined twice")
		}
		w.CheckRefold(1, 3)
	}
}

func TestTwoBedsAreNotJoined(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Hana Host", "RA2", core.RoleHost)
	var both [2]core.ID
	for i := range both {
		both[i] = w.Founder.Arrival()
		w.Founder.Booked(host, host.Room(), both[i], w.Stay(30, 14))
	}
	if _, err := w.Founder.Try(amend.SamePerson{Arrival: both[0], Other: both[1]}); core.CodeOf(err) != core.Refused {
		t.Errorf("it says %v", err)
	}
}
