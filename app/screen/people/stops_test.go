package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func TestACoordinatorResumesANeighboursRoom(t *testing.T) {
	w := newScheme(t)
	listAt := func(host core.ID, address string) core.ID {
		home := w.Do(w.Founder, rooms.AddHome{For: host, LodgerLimit: 2, Address: address}).Began[0]
		return w.Room(host, func(c *rooms.ListRoom) { c.Facts.Home = home })
	}
	listAt(w.host, "Flat 2, Oak House, Park Road, GU2 7XX")
	nextDoor := listAt(w.Member("Omar Reed"), "Flat 2, Elm House, Park Road, GU2 7XX")
	w.Do(w.lead, safety.StopPlacements{Subject: w.host})
	uitest.Lacks(t, w.at(w.lead, tabNamed("stops")).Page(), "Omar Reed")

	d := w.at(w.Founder, tabNamed("stops"))
	uitest.Wants(t, d.Page(), "also covers Omar Reed’s room")
	uitest.Press(t, d, "Resume this room")
	find[*xwidget.TextField](t, d.LastDialog().Content).SetText("Elm House is another building.")
	submit(d)
	uitest.Wants(t, d.Page(), "Hana Host", "Elm House is another building.")
	uitest.Lacks(t, d.Page(), "Resume this room")
	w.Request(nextDoor, w.Guest("Grace", 3), 3)
}
