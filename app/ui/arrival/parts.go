package arrival

import (
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// beds returns the bookings that were ever made for the arrival.
func (s *screen) beds(d marketplace.ArrivalDetail) fyne.CanvasObject {
	rows := []fyne.CanvasObject{}
	for _, b := range d.Bookings {
		open := xwidget.NewButton(xwidget.Secondary, "View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })
		open.Compact = true
		rows = append(rows, xwidget.Row(look.Space16, xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, b.RoomTitle),
			xwidget.NewText(xwidget.Muted, b.WholeStay().From.Short()+" to "+b.Dates.To.Short()+" · "+b.Week.Week()))), s.bedTag(b), open))
	}
	return xwidget.NewTitledCard("Beds", xwidget.Ruled(rows...))
}

// known builds the card of recorded details.
func (s *screen) known(d marketplace.ArrivalDetail) fyne.CanvasObject {
	group := s.desk.Reference().StaffGroupLabel(d.Group)
	facts := [][2]string{{"Staff group", group}, {"Recruitment route", d.Route.Label()}, {"Organisation", s.desk.Reference().OrganisationName(d.Org)}, {"Nights needed", nights(d.Nights)}}
	if d.Budget > 0 {
		facts = append(facts, [2]string{"Maximum rent", d.Budget.Week()})
	}
	if labels := d.Needs.Labels(); len(labels) > 0 {
		facts = append(facts, [2]string{"Needs", strings.Join(labels, ", ")})
	}
	if len(d.Languages) > 0 {
		facts = append(facts, [2]string{"Languages", s.desk.Reference().LanguageNames(d.Languages...)})
	}
	sealed := [][2]string{
		{"Taxi", d.Personal.TaxiWords()},
		{"Wish about a volunteer", d.Personal.VolunteerWish()},
		{"Can have a room for women", map[string]string{marketplace.WomensRoomYes: "Yes", marketplace.WomensRoomNo: "No"}[d.Personal.WomensRoom]},
		{"Your reference for this person", d.Ref},
	}
	for _, f := range sealed {
		if f[1] != "" {
			facts = append(facts, f)
		}
	}
	parts := []fyne.CanvasObject{}
	for _, f := range facts {
		parts = append(parts, labelled(f[0], f[1]))
	}
	if unnamed := d.Name == "" || d.Name == d.Alias; unnamed && d.Erased {
		parts = append(parts, xwidget.NewText(xwidget.Caption, "This person’s details have been erased."))
	} else if unnamed {
		parts = append(parts, xwidget.NewText(xwidget.Caption, "You cannot see this person’s details. "+
			"They are only available to the leads at "+s.desk.Reference().OrganisationName(d.Org)+", or they have been erased."))
	}
	if d.Mine {
		parts = append(parts, xwidget.NewRule(), s.recordActions(d))
	}
	return xwidget.NewTitledCard("Other details", xwidget.VBox(look.Space16, parts...))
}

func nights(n int) string {
	if n == 0 {
		return "Not recorded"
	}
	return strconv.Itoa(n)
}
