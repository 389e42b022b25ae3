package bookinglist

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func (s *screen) forecastView(outlook cohort.Outlook, hiddenRooms string) fyne.CanvasObject {
	page, answer := xwidget.VBox(look.Space16), xwidget.VBox(look.Space16)
	headline := "No shortage found in the next " + plural.Of(len(outlook.Months), "month")
	if unchecked := outlook.Unlocated.Arrivals; len(unchecked) > 0 {
		headline = "No shortage found for people whose workplace is known"
		page.Add(xwidget.NewBanner(xwidget.BannerWarning, "", "Settle does not know the workplace of "+people(len(unchecked))+
			" without a bed, so it cannot check that any room is near enough.", s.peopleButton(unchecked)))
	}
	if places := shortPlaces(outlook); len(places) > 0 {
		headline = "There are too few rooms, starting in " + monthName(places[0][0].Worst)
		for _, months := range places {
			answer.Add(s.shortPlace(months))
		}
		if hiddenRooms != "" {
			answer.Add(xwidget.NewText(xwidget.Body, hiddenRooms))
		}
	}
	answer.Add(xwidget.NewText(xwidget.Caption, "Settle counts one room for each person, within "+measure.Miles(cohort.UsualKM)+
		" of their workplace. A room may not suit them, or cover their whole stay. Use “Find beds” to check."))
	page.Add(xwidget.NewTitledCard(headline, answer))
	page.Add(xwidget.NewPlainCard(monthsTable(outlook.Months)))
	return page
}

// shortPlaces gathers the months of each group of hospitals, with the earliest shortage first.
func shortPlaces(outlook cohort.Outlook) (places [][]cohort.HospitalGroup) {
	for _, month := range outlook.Months {
		for _, g := range month.Groups {
			i := slices.IndexFunc(places, func(months []cohort.HospitalGroup) bool { return slices.Equal(months[0].Hospitals, g.Hospitals) })
			if i < 0 {
				i, places = len(places), append(places, nil)
			}
			places[i] = append(places[i], g)
		}
	}
	return places
}

// shortPlace describes the worst night that some hospitals have.
func (s *screen) shortPlace(months []cohort.HospitalGroup) fyne.CanvasObject {
	worst := slices.MaxFunc(months, func(a, b cohort.HospitalGroup) int { return a.Short - b.Short })
	rooms := "no rooms"
	if n := len(worst.Arrivals) - worst.Short; n > 0 {
		rooms = plural.Of(n, "room")
	}
	detail := plural.Capital(rooms) + " for " + people(len(worst.Arrivals)) + " on " + dayName(worst.Worst) + "."
	var others []string
	for _, g := range months {
		if g.Worst != worst.Worst {
			others = append(others, g.Worst.Time().Month().String())
		}
	}
	if len(others) > 0 {
		detail += " Also short in " + plural.And(others) + "."
	}
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Strong, worst.Name()+": "+shortBy(worst.Short)), xwidget.NewText(xwidget.Body, detail))
	return xwidget.Row(look.Space16, xwidget.Grow(words), s.peopleButton(worst.Arrivals))
}

func monthsTable(months []cohort.Month) fyne.CanvasObject {
	type month = cohort.Month
	return xwidget.NewGrid([]xwidget.Column[month]{
		{Title: "Month", Bold: true, Text: func(m month) string { return monthName(m.Nights.From) }},
		{Title: "Hardest night", HideBelow: 600, Text: func(m month) string { return dayName(m.Hardest.Date) }},
		{Title: "People needing a bed", Right: true, Text: func(m month) string { return plural.Number(m.Hardest.Needed) }},
		{Title: "Rooms at any distance", Right: true, HideBelow: 800, Text: func(m month) string { return plural.Number(m.Hardest.Free) }},
		{Title: "Shortage", Right: true, Cell: shortageCell},
	}, xwidget.RowsOf(&months)).Whole()
}

func shortageCell(m cohort.Month) xwidget.Cell {
	if m.Hardest.Short > 0 {
		return xwidget.TagCell(look.Danger, shortBy(m.Hardest.Short))
	}
	return xwidget.Cell{Text: "None found"}
}

func shortBy(rooms int) string       { return plural.Number(rooms) + " short" }
func people(n int) string            { return plural.Count(n, "person", "people") }
func monthName(day core.Date) string { return day.Time().Format("January 2006") }
func dayName(day core.Date) string   { return day.DayAndMonth() }

// uncountedRooms says which listings could ease a shortage.
func (s *screen) uncountedRooms(ctx context.Context) (string, error) {
	why, err := bookings.HiddenRooms(ctx, s.data.Rooms)
	if err != nil {
		return "", err
	}
	policy, err := safety.ReadAll(ctx, s.data, safety.PolicyOf)
	if policy.Required {
		why = strings.TrimSpace("Rooms are not counted until their hosts are approved. " + why)
	}
	return why, err
}
