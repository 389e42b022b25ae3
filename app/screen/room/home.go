package room

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// home says who lives there, what is shared, what the rent includes and what the host asks.
func (s *screen) home() fyne.CanvasObject {
	f := &s.d.Facts
	notSaid := func(words string) string {
		return cmp.Or(words, "Not provided")
	}
	facts := []fyne.CanvasObject{}
	if f.Supply == core.SupplyHome {
		facts = append(facts, fact("Household", notSaid(listing.Household(f.Household, s.desk.Reference()))), fact("Shared space", f.Shared.Label()))
	} else {
		facts = append(facts, fact("Type of room", f.Supply.Label()))
	}
	notes := s.d.Household
	for _, note := range [][2]string{{"Who lives there", notes.Residents}, {"Pets", notes.Pets}, {"When the room is free", notes.Availability}} {
		if note[1] != "" {
			facts = append(facts, fact(note[0], note[1]))
		}
	}
	facts = append(facts, fact("Type of home", s.d.Declared().Premises.Label()), fact("The rent includes", notSaid(included(f.Included))),
		fact("Booking terms", strings.Join(listing.Terms(*f), ". ")+"."))
	if s.d.Instant.On {
		facts = append(facts, fact("Automatic acceptance", s.d.Instant.Label()+"."))
	}
	content := xwidget.VBox(look.Space16, xwidget.Columns(2, 220, look.Space16, facts...))
	if s.d.Rules != "" {
		content.Add(fact("House rules", s.d.Rules))
	}
	title := "About the home"
	if f.Supply != core.SupplyHome {
		title = "About the property"
	}
	return xwidget.NewTitledCard(title, content)
}

// included lists what the rent includes, as one phrase.
func included(v core.Included) string {
	labels := listing.IncludedLabels(v)
	for i := range labels {
		if i > 0 {
			labels[i] = listing.Lower(labels[i])
		}
	}
	return plural.And(labels)
}

// lodger says which rules apply to whoever lives there.
func (s *screen) lodger() fyne.CanvasObject {
	today := core.DateOf(s.desk.Now())
	notes := append(s.d.LawNotes(today), rooms.LawNote{Title: "Right to rent", Text: s.rightToRent(today)})
	return xwidget.NewTitledCard("What the lodger needs to know", listing.Dated(listing.LawNotes(notes...), today))
}

// rightToRent says who checks the right to rent and when, or why nobody has to.
func (s *screen) rightToRent(today core.Date) string {
	stay := &core.Booking{Dates: s.stay.Dates, Facts: core.BookingFacts{GuestOrg: s.desk.Me().Org}}
	now := core.InstantOf(s.desk.Now())
	switch {
	case !bookings.RightToRentOf(&s.d.Room, stay, now).Needed:
		return bookings.RightToRentNote(&s.d.Room, stay, now)
	case s.stay.Whole():
		return bookings.RightToRentNote(&s.d.Room, stay, now) + " " + rooms.RuleText(today, "right_to_rent_who")
	}
	return rooms.RuleText(today, "right_to_rent_who", "right_to_rent_when")
}

// host says whose room it is. The address is for those who have booked.
func (s *screen) host() fyne.CanvasObject {
	d := &s.d
	name := cmp.Or(d.HostName, d.HostOrgName)
	content := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Strong, name))
	switch {
	case d.HostName != "":
		content.Add(xwidget.NewText(xwidget.Muted, d.HostOrgName))
	case d.Facts.Supply == core.SupplyHome:
		content.Add(xwidget.NewText(xwidget.Muted, "No host has been added for this room. "+
			"Requests go to the recruitment leads at the organisation that offers it."))
	default:
		content.Add(xwidget.NewText(xwidget.Muted, d.Facts.Supply.Label()))
	}
	if d.Reference != "" {
		content.Add(xwidget.NewText(xwidget.Muted, "Reference: "+d.Reference))
	}
	if d.Waiting != "" {
		content.Add(xwidget.NewInsetText(d.Waiting))
	}
	if d.Mine && d.Address != "" {
		content.Add(fact("Address (shared with a guest’s leads and the coordinators when a request is accepted)", d.Address))
	} else if d.Waiting == "" {
		content.Add(xwidget.Row(10, xwidget.NewGlyph(look.IconLock, look.ColorSecondary, 20),
			xwidget.Grow(xwidget.NewText(xwidget.Caption, "You can see the address and phone number once a booking is confirmed."))))
	}
	return xwidget.NewTitledCard("Host", content)
}
