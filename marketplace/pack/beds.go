package pack

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// bed is somewhere that the guest sleeps.
type bed struct {
	nights  core.Range
	address string
	stay    *stay // nil outside Settle
}

// beds returns them in order, and which one the guest is in or goes to next. That is -1 if there is none.
func (p *Pack) beds() (all []bed, current int) {
	elsewhere := p.elsewhere()
	for i := range p.stays {
		s := &p.stays[i]
		nights := s.Dates
		for _, a := range elsewhere {
			if a.Days.From <= nights.From && nights.From < a.Days.To { // she goes there first
				nights.From = a.Days.To
			}
		}
		all = append(all, bed{nights, p.address(s), s})
	}
	for _, a := range elsewhere {
		all = append(all, bed{nights: a.Days, address: p.Arrival.PlaceOf(a.Said).Address})
	}
	slices.SortStableFunc(all, func(a, b bed) int { return cmp.Compare(a.nights.From, b.nights.From) })
	current = slices.IndexFunc(all, func(b bed) bool { return b.nights.To > p.Journey.Today })
	if current < 0 {
		current = slices.IndexFunc(all, func(b bed) bool { return b.nights.To == p.Journey.Today })
	}
	for i := current + 1; i < len(all); i++ { // she may have moved early, or stayed late
		if s := all[i].stay; s != nil && s.State == core.StateArrived && all[i].nights.From <= p.Journey.Today {
			current = i
		}
	}
	return all, current
}

func (d *document) noBed(nights core.Range) {
	dates := d.shortDates(nights)
	if d.Arrival.Nights == 0 { // nobody has said for how long
		dates = d.shortDay(nights.From)
	}
	d.answer(report.Section{Tone: report.Amber}, "From "+dates, "No room is confirmed yet", "We will send the address when we have one.")
}

func (d *document) whereYouStay(b bed) {
	heading := "Your room, " + d.shortDates(b.nights)
	address := join(", ", strings.Split(b.address, "\n")...)
	var panel report.Section
	s := b.stay
	if s == nil {
		d.answer(panel, "Where you stay, "+d.shortDates(b.nights), cmp.Or(address, "The place you agreed with us"),
			"Keep the address with you when you travel.")
		return
	}
	if address == "" {
		address, panel.Tone = "Ask your recruitment lead for the address", report.Amber
	}
	if b.nights.From <= max(d.Arrival.At.Date(), d.Journey.Today) {
		heading = "Your room until " + d.shortDay(b.nights.To)
	}
	who := "the accommodation"
	if s.inHome() {
		who = firstName(s.HostName, "your host")
	}
	panel.Picture, panel.Calls = s.picture, callTo(who, s.Phone)
	d.answer(panel, heading, address, s.host())
}

func (d *document) homeAndRent(s *stay) {
	d.say(labelled("When you get there: ", s.DoorNotes))
	d.say(join(" ", d.household(s), s.sharing()))
	d.rent(s)
}

// otherBeds gives a part to each bed that is not on the first screen.
func (d *document) otherBeds(beds []bed, current int) {
	for i, b := range beds {
		switch {
		case i == current:
			continue
		case i < current || b.nights.To <= d.Journey.Today:
			d.fold("Where you stayed before", d.shortDates(b.nights))
		default:
			d.fold("You move on "+d.shortDay(b.nights.From), "Your next address")
		}
		if i == current+1 {
			d.anchor(anchorNextBed)
		}
		d.whereYouStay(b)
		if b.stay != nil {
			d.homeAndRent(b.stay)
		}
	}
}

// sharing names nobody, because the other guests may not have agreed yet.
func (s *stay) sharing() string {
	switch {
	case s.People > 1:
		return "You will share this bedroom with " + plural.Of(s.People-1, "other guest") + "."
	case s.room.Facts.Guests > 1:
		return "The room sleeps up to " + plural.Count(s.room.Facts.Guests, "person", "people") + "."
	}
	return ""
}

func (s *stay) inHome() bool { return s.room.Facts.Supply == core.SupplyHome }

// host gives the host's first name, or the organisation that offers the room.
func (s *stay) host() string {
	if s.inHome() {
		return labelled("Your host: ", firstName(s.HostName, ""))
	}
	return labelled("Room provided by: ", s.room.HostOrgName)
}

// household says only what the listing says. A feature that is not ticked may be unknown, so it is not denied.
func (d *document) household(s *stay) string {
	facts := s.room.Facts
	var all []string
	switch h := facts.Household; {
	case !s.inHome(), h.Adults == 0 && s.room.Household.Residents != "":
	case h.Adults == 0:
		all = append(all, "Ask your recruitment lead who lives there.")
	case h.Children > 0:
		all = append(all, plural.Of(h.Adults, "adult")+" and "+plural.Count(h.Children, "child", "children")+" live there.")
	default:
		all = append(all, plural.Count(h.Adults, "adult lives", "adults live")+" there.")
	}
	if codes := facts.Household.Languages; len(codes) > 0 {
		all = append(all, "They speak "+plural.And(strings.Split(d.ref.LanguageNames(codes...), ", "))+".")
	}
	for _, f := range homeFeatures {
		if facts.Features.Has(f.feature) {
			all = append(all, f.sentence)
		}
	}
	return join(" ", append(all, s.room.Household.Company())...)
}

var homeFeatures = []struct {
	feature  core.Features
	sentence string
}{
	{core.WomenOnly, "The home is for women only."},
	{core.NoSmoking, "Nobody smokes in the home."},
	{core.NoPets, "There are no pets."},
}
