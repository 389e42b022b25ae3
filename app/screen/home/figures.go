package home

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/today"
)

func groupRoute(group roster.Group) ui.Route { return ui.To(ui.PageArrivals).Set("who", string(group)) }

// tile opens the records behind its figure.
func (s *screen) tile(label string, n int, note string, to ui.Route) *xwidget.StatTile {
	return xwidget.NewStatTile(look.Neutral, label, plural.Number(n), note, func() { s.desk.Go(to) })
}

// schemeTiles all cover every trust.
func (s *screen) schemeTiles(d pageData) fyne.CanvasObject {
	const tileLeast = 236
	tiles := []*xwidget.StatTile{
		s.stayingTile(d, guests(d.Staying)),
		s.nightsTile(d, "so far"),
		s.tile("No bed", d.NoBed, "now or within 5 weeks", groupRoute(roster.NoBed)),
		s.roomsTile(d),
	}
	row := xwidget.Columns(len(tiles), tileLeast, cardGap)
	for _, t := range tiles {
		t.Compact = true
		row.Add(t)
	}
	return row
}

// figures returns the tiles at the side of anyone else's page.
func (s *screen) figures(d pageData) *fyne.Container {
	roles, tiles := s.desk.Me().Roles, xwidget.VBox(look.Space16)
	leads := roles.Has(core.RoleLead | core.RoleCoordinator)
	where, whose := "at your organisation", " you support"
	if s.coordinates() {
		where, whose = "in the scheme", " in the scheme"
	}
	if d.counted {
		tiles.Add(s.stayingTile(d, guests(d.Staying)+whose))
	} else if d.StayingNow > 0 || leads || roles.Has(core.RoleHost) {
		tiles.Add(s.tile("Staying now", d.StayingNow, guests(d.StayingNow)+" in your bookings", ui.To(ui.PageBookings).Set("state", "arrived").Set("whose", "mine")))
	}
	if leads {
		tiles.Add(s.tile("Arriving within 7 days", d.ArrivingSoon, where, ui.To(ui.PageArrivals).Set("within7", "yes")))
		tiles.Add(s.roomsTile(d))
	}
	if visibility.Figures.OpenTo(roles) {
		tiles.Add(s.nightsTile(d, "for all guests"))
	}
	return tiles
}

func (s *screen) stayingTile(d pageData, note string) *xwidget.StatTile {
	if d.MayHaveLeft > 0 {
		note = "but " + plural.Number(d.MayHaveLeft) + " may have left"
	}
	tile := s.tile("Staying now", d.Staying, note, groupRoute(roster.Staying))
	tile.Aside = report.NotRecordedYet(d.UnrecordedGuests)
	return tile
}

func guests(n int) string {
	if n == 1 {
		return "guest"
	}
	return "guests"
}

func (s *screen) roomsTile(d pageData) *xwidget.StatTile {
	nights := today.NightsCounted(core.DateOf(s.desk.Now()))
	stay := "for " + plural.Of(nights.Nights(), "night") + nights.From.Time().Format(" from 2 Jan")
	if d.RoomsToBook >= today.MostRoomsCounted {
		stay = nights.From.Time().Format("or more, from 2 Jan")
	}
	return s.tile("Rooms available", d.RoomsToBook, stay, ui.To(ui.PageFind).Set("arrive", nights.From.String()).Set("leave", nights.To.String()))
}

func (s *screen) nightsTile(d pageData, note string) *xwidget.StatTile {
	year, month, _ := core.DateOf(s.desk.Now()).Time().Date()
	from, to := core.NewDate(year, month, 1), core.NewDate(year, month+1, 1)
	tile := s.tile("Nights this month", d.NightsMonth, note, ui.To(ui.PageNights).Set("from", from.String()).Set("to", to.String()))
	tile.Aside = report.NotRecordedYet(d.UnrecordedNights)
	return tile
}
