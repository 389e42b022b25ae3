package bookcall

import (
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// openPrivateCall is for a guest who could be traced. It saves nothing about the room, not even a refusal or a missed call.
func (s *booking) openPrivateCall() {
	c := newCall(s.desk, s.data, s.host.Who())
	nights := s.stay.Dates
	if !nights.Valid() {
		nights = listing.StillNeeded(*s.arrival, s.desk.Now()).Dates
	}
	arrange := command.Way{Do: arrivals.Arrange{Arrival: s.arrival.Arrival, Gap: core.GapBed, Nights: nights}}
	arranged := xwidget.NewButton(xwidget.Primary, "Mark as arranged", func() {
		c.close()
		ui.WayButton(s.desk, arrange).OnTapped()
	})
	c.present(phoneTitle(s.host), xwidget.Foot(c.otherWays("Cancel"), xwidget.ButtonRow(arranged)),
		xwidget.NewText(xwidget.Muted, s.name()+", for "+s.arrival.Name),
		xwidget.NewText(xwidget.Strong, nights.String()+", "+s.d.Week.Week()),
		xwidget.NewText(xwidget.Body, "Ask the host to keep these nights free, and not to tell anyone where the guest is."),
		forYouOnly(s.privateCautions(nights)),
		standing.Notes(s.warnings.Notes))
}

// privateCautions includes those about the host, because marking a bed as arranged checks nothing.
func (s *booking) privateCautions(nights core.Range) []string {
	placement := bookings.PlacementIn(&s.d, nights, core.InstantOf(s.desk.Now()), s.arrival)
	placement.Party.Locate(s.desk.Reference())
	found := placement.Check(rooms.AllFindings &^ rooms.ListingFindings)
	all := slices.Concat(placement.Cautions(found), s.warnings.List().Warnings().Sentences(caution.Read))
	all = append(all, s.d.Clearance.Warning(), rooms.TenancyWarning(&s.d.Room, s.today()), s.d.Facts.Lacks().Warning())
	if found.Has(rooms.CalendarFindings | rooms.HomeFull) {
		all = append(all, "Some of these nights are not available.")
	}
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}
