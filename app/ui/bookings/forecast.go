package bookings

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/optional"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/forecast"
)

const forecastMonths = 6

// forecastSource returns nil unless the user plans beds for others.
func (s *screen) forecastSource() optional.BedForecast {
	data, _ := s.data.(optional.BedForecast)
	if !s.desk.Me().Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		return nil
	}
	return data
}

// hardestNights returns the hardest night of this month, from today on, and of each of the next.
func (s *screen) hardestNights(ctx context.Context) (nights []forecast.Night, _ error) {
	beds, err := s.forecastSource().BedForecast(ctx)
	from := marketplace.DateOf(s.desk.Now())
	for range forecastMonths {
		year, month, _ := from.Time().Date()
		to := marketplace.NewDate(year, month+1, 1)
		nights, from = append(nights, beds.Hardest(marketplace.Range{From: from, To: to})), to
	}
	return nights, err
}

func monthName(n forecast.Night) string { return n.Date.Time().Format("January 2006") }

func forecastView(nights []forecast.Night, hiddenRooms string) fyne.CanvasObject {
	var months []string
	needed, free := xwidget.Series{Name: "People who need a bed"}, xwidget.Series{Name: "Rooms available"}
	headline := "There are enough rooms for everyone who is expected in the next " + xwidget.CountOf(len(nights), "month", "months")
	short := false
	for _, n := range nights {
		months = append(months, n.Date.Time().Format("Jan"))
		needed.Values, free.Values = append(needed.Values, float64(n.Needed)), append(free.Values, float64(n.Free))
		if n.Short() > 0 && !short {
			short, headline = true, "There is a shortage of "+xwidget.CountOf(n.Short(), "room", "rooms")+" in "+monthName(n)
		}
	}
	figure := func(title string, of func(forecast.Night) int) xwidget.Column[forecast.Night] {
		return xwidget.Column[forecast.Night]{Title: title, Right: true, Text: func(n forecast.Night) string { return xwidget.FormatCount(of(n)) }}
	}
	booked := figure("People with a bed", func(n forecast.Night) int { return n.Booked })
	booked.HideBelow = 700
	table := xwidget.NewGrid([]xwidget.Column[forecast.Night]{
		{Title: "Month", Flex: 1.4, Bold: true, Text: monthName},
		{Title: "Busiest night", HideBelow: 600, Text: func(n forecast.Night) string { return n.Date.Time().Format("2 January") }},
		booked, figure("People needing a bed", func(n forecast.Night) int { return n.Needed }), figure("Rooms available", func(n forecast.Night) int { return n.Free }),
		{Title: "Balance", Right: true, Cell: balanceCell},
	}, xwidget.RowsOf(&nights))
	note := xwidget.NewText(xwidget.Caption, "These figures cover all organisations. They show the night in each month "+
		"when it is hardest to find a room. Some available rooms may be too far away, or not available for a whole stay. "+
		"Use “Find beds” to check.")
	chart := xwidget.VBox(look.Space8)
	if short && hiddenRooms != "" {
		chart.Add(xwidget.NewText(xwidget.Body, hiddenRooms))
	}
	chart.Add(xwidget.NewBarChart(months, "", needed, free))
	chart.Add(note)
	return xwidget.VBox(look.Space16, xwidget.NewTitledCard(headline, chart), xwidget.NewPlainCard(table.Whole()))
}

func balanceCell(n forecast.Night) xwidget.Cell {
	if n.Short() > 0 {
		return xwidget.TagCell(look.Danger, xwidget.FormatCount(n.Short())+" short")
	}
	return xwidget.TagCell(look.Success, xwidget.FormatCount(n.Free-n.Needed)+" spare")
}
