package booking

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// stay builds the card of the nights and the rent, with who comes.
func (s *screen) stay() fyne.CanvasObject {
	d := s.b.WholeStay()
	figure := func(label, value, note string) fyne.CanvasObject {
		return xwidget.VBox(2, xwidget.NewText(xwidget.Caption, label), xwidget.NewText(xwidget.Heading, value), xwidget.NewText(xwidget.Caption, note))
	}
	day := func(planned, past string, booked, actual marketplace.Date) fyne.CanvasObject {
		switch {
		case actual.IsZero():
			return figure(planned, booked.Short(), booked.Time().Format("Monday"))
		case actual != booked:
			return figure(past, actual.Short(), "planned: "+booked.Short())
		}
		return figure(past, actual.Short(), actual.Time().Format("Monday"))
	}
	figures := xwidget.Columns(4, 130, look.Space16,
		day("Arrives", "First night", d.From, s.b.ArrivedOn),
		day("Leaves", "Left", d.To, s.b.LeftOn),
		figure("Rent", s.b.Week.String(), "a week"),
		figure("Total booked", s.b.Total.String(), "for "+xwidget.CountOf(d.Nights(), "night", "nights")))
	rows := xwidget.VBox(look.Space8)
	add := func(label, value string) {
		if value != "" {
			rows.Add(xwidget.TopRow(look.Space16, rowLabel(label), xwidget.Grow(paragraph(value))))
		}
	}
	if rents := s.b.Fold.Rents(); rents != s.b.Fold.Week.Week() {
		add("Rent", rents)
	}
	if nights, rent := s.b.Fold.SleptBy(s.today()); nights > 0 {
		add("Nights stayed", xwidget.CountOf(nights, "night", "nights")+" ("+rent.String()+" in rent)")
	}
	add("Guest", s.guest()+", "+listing.Lower(s.groupName(s.b.Group))+", "+listing.And(s.guestOrgs()))
	add("Removed", strings.Join(s.b.GuestsLeft(), " "))
	if site, ok := s.desk.Reference().Workplace(s.b.Fold.Facts.Site); ok && len(s.b.MovedGuests) == 0 {
		add("Workplace", site.Name)
	}
	add("Needs", strings.Join(s.b.Needs.Labels(), ", "))
	add("Requested by", s.lead())
	if len(s.b.MovedGuests) > 0 {
		add("Managed by", s.orgs.Name(s.b.GuestOrg))
	}
	add("Host", s.host()+hostOrg(s.b.HostName, s.orgs.Name(s.b.HostOrg)))
	if note, _ := listing.PriceNote(s.b.Week, s.b.AvgWeek); note != "" {
		add("Price check", s.b.Week.Week()+" is "+note+" of "+s.b.AvgWeek.String())
		add("Average from", s.b.AvgFrom)
	}
	if !s.can(marketplace.ActAccept) { // or else it is above that button
		add("Note to the host", s.b.Note)
	}
	return xwidget.NewTitledCard("Stay details", xwidget.VBox(look.Space16, figures, xwidget.NewRule(), rows))
}

func hostOrg(host, org string) string {
	if host == "" {
		return ""
	}
	return ", " + org
}
