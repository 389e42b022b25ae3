package bookinglist

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// offer is the rooms for the selected person.
type offer struct {
	bookings.RoomChoice
	guest  guests.ArrivalRow
	search bookings.RoomSearch
}

// stay returns the stay that is drawn in the rooms, which is zero if nobody is selected.
func (t *timeline) stay() listing.Stay {
	if t.offer == nil {
		return listing.Stay{}
	}
	return listing.Stay{Arrival: t.offer.guest.Arrival, Dates: t.offer.search.Dates, Near: t.offer.search.Workplace}
}

// choose selects a person, or nobody for the zero ID. It only reads the rooms again if the filters have to change.
func (t *timeline) choose(guest core.ID) {
	c := t.s.c
	c.guest = guest
	t.s.remember(c)
	person := t.selected()
	if person == nil {
		t.offer = nil
		t.draw()
		return
	}
	c.text = "" // which found the person, and would hide the rooms
	if !person.NightsToBook(t.today()).Overlaps(t.got.period) {
		c.week = 0
	}
	if c != t.s.c {
		t.s.changed(c)
		return
	}
	t.loadOffer()
}

func (t *timeline) loadOffer() {
	person := t.selected()
	if person == nil {
		return
	}
	ref, nights := t.s.desk.Reference(), person.NightsToBook(t.today())
	read := func(ctx context.Context) (*offer, error) {
		guest, err := t.s.data.ArrivalDetail(ctx, person.Arrival)
		if err != nil {
			return nil, err
		}
		o := &offer{guest: guest.ArrivalRow, search: bookings.SearchFor(ref, &guest.ArrivalRow, nights)}
		if o.RoomChoice, err = t.s.data.RoomChoice(ctx, o.search); err != nil {
			return nil, err
		}
		bookings.SortHits(o.Hits, guest.Needs)
		return o, nil
	}
	ui.LoadOrFail(t.s.desk, &t.offering, read, func(o *offer) {
		if t.selected() == person {
			t.offer = o
			t.draw()
		}
	})
}

// doubts keep a room from being said to suit someone. They include any note about the guest, which Settle cannot read.
const doubts = rooms.LevelWarn &^ rooms.UncheckedJourney

// appendOffer adds the rooms that suit the selected person, those that a lead must check, and then the others.
func (t *timeline) appendOffer(rows []xwidget.TimelineRow) []xwidget.TimelineRow {
	var suitable, toCheck, others []xwidget.TimelineRow
	found := make(map[core.ID]bool, len(t.offer.Hits))
	for i := range t.offer.Hits {
		hit := &t.offer.Hits[i]
		found[hit.Room] = true
		switch room := t.roomOf(hit); {
		case room == nil:
		case hit.Findings.Has(rooms.LevelNeverSuggest): // its own page can still request it, after a warning
			others = room.appendTo(others, objectionTo(hit))
		case hit.Findings.Has(doubts), hit.Warning != "":
			toCheck = room.with(t.offerBar(hit)).appendTo(toCheck, remarkOn(*hit))
		default:
			suitable = room.with(t.offerBar(hit)).appendTo(suitable, remarkOn(*hit))
		}
	}
	others = slices.Grow(others, len(t.rooms))
	for _, room := range t.rooms {
		if !found[room.id] {
			others = room.appendTo(others, cmp.Or(room.unavailable, t.offer.WhyNot(room.id, &t.offer.search)))
		}
	}
	rows = append(rows, t.offerHeading(len(suitable) > 0, len(toCheck) > 0))
	rows = append(rows, suitable...)
	if len(suitable) > 0 && len(toCheck) > 0 {
		rows = append(rows, xwidget.TimelineRow{Heading: true, Title: "Also available, but check first"})
	}
	rows = append(rows, toCheck...)
	if len(others) > 0 {
		rows = append(rows, t.roomsHeading("Other rooms"))
	}
	return append(rows, others...)
}

func (t *timeline) filtersRooms() bool { return t.s.c.text != "" || t.s.c.whose == whoseRooms }

// roomOf returns a copy of a result's rows that says who lives there, or nil if the filters hide the room.
func (t *timeline) roomOf(hit *bookings.RoomHit) *roomLanes {
	room := t.byID[hit.Room]
	if room == nil && t.filtersRooms() {
		return nil
	}
	if room == nil {
		room = t.newRoom(&rooms.RoomRow{Room: hit.Room, Title: hit.Title, HostName: hit.HostName, HostOrg: hit.HostOrg})
	}
	room = new(*room)
	room.household = t.householdOf(hit)
	return room
}

// householdOf starts with the pets, because a row may not have room for the rest.
func (t *timeline) householdOf(hit *bookings.RoomHit) (all []string) {
	switch {
	case hit.Household.Pets != "":
		all = append(all, "Pets: "+hit.Household.Pets)
	case hit.Features.Has(core.NoPets):
		all = append(all, "No pets")
	}
	if hit.Features.Has(core.WomenOnly) && !hit.Findings.Has(rooms.WomenOnly) { // or the row's remark says so
		all = append(all, "Women only")
	}
	counted := core.Household{Adults: hit.Adults, Children: hit.Children}
	if who := cmp.Or(hit.Household.Residents, listing.Household(counted, t.s.desk.Reference())); who != "" {
		all = append(all, who)
	}
	return all
}

func (t *timeline) offerHeading(hasSuitable, hasToCheck bool) xwidget.TimelineRow {
	guest := &t.offer.guest
	name := cmp.Or(guest.Personal.Given, guest.Name)
	heading := xwidget.TimelineRow{Heading: true, Title: "Suits " + name, Key: keyNobody, Link: "Clear selection"}
	if !hasSuitable && hasToCheck {
		heading.Title = "Available for " + name
	} else if !hasSuitable {
		heading.Title = "No room suits " + name
	}
	if t.filtersRooms() {
		heading.Title += " and matches your filters"
	}
	if notes := guest.Personal.Notes(); notes != nil {
		heading.Note = "Their note says: “" + strings.Join(notes, "; ") + "”"
	}
	if guest.Traceable {
		heading.Note = "A booking in Settle could be traced. To keep the address private, arrange a bed by phone instead."
	}
	return heading
}

// offerBar returns the person's nights in a room.
func (t *timeline) offerBar(hit *bookings.RoomHit) xwidget.TimelineBar {
	bar := t.got.bar(t.offer.search.Dates)
	bar.Key, bar.Dashed, bar.Tone = keyOf(keyOffer, hit.Room), true, look.Success
	bar.Text = bookings.RequestVerb(hit) + " for " + xwidget.FormatPounds(int64(hit.Week)) + " a week"
	if t.offer.guest.Traceable { // it opens a call that saves no booking
		bar.Text = "Phone the host, " + xwidget.FormatPounds(int64(hit.Week)) + " a week"
	}
	bar.Detail = bar.Text + " · " + listing.Dates(t.offer.search.Dates)
	bar.Detail += " · " + hit.Trip.Label()
	if hit.Trip.By != "" {
		bar.Text += " · " + hit.Trip.Label()
	} else if hit.Trip.NeedsChecking() {
		bar.Text += " · Check travel time"
	}
	for _, tag := range standing.HitTags(hit) {
		bar.Tone = look.Warning
		bar.Detail += " · " + tag.Text
	}
	return bar
}

// remarkOn returns the first things to know about an available room.
func remarkOn(hit bookings.RoomHit) string {
	var remarks []string
	if hit.Findings.Has(rooms.TooSoon) {
		remarks = append(remarks, "phone first")
	}
	hit.Findings &^= rooms.TooSoon
	if tags := standing.HitTags(&hit); len(tags) > 0 {
		remarks = append(remarks, listing.Lower(tags[0].Text))
	}
	return strings.Join(remarks, ", ")
}

// objectionTo says why Settle would not suggest a room.
func objectionTo(hit *bookings.RoomHit) string {
	tags := standing.FitTags(hit.Findings & (rooms.LevelNeverSuggest | rooms.Unapproved))
	if len(tags) == 0 {
		return "may not be suitable"
	}
	return listing.Lower(tags[0].Text)
}
