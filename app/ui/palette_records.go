package ui

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// The palette's maximum results for each kind, and its minimum query length.
const (
	maxResults     = 8
	minQueryLength = 2
)

// searchResult is a search result that leads to a page.
type searchResult struct {
	title, hint string
	icon        look.Icon
	route       Route
}

// findAll returns the matching arrivals, members and rooms whose pages the user may open.
func findAll(ctx context.Context, in Store, text string, roles core.Roles) ([]searchResult, error) {
	if len([]rune(strings.TrimSpace(text))) < minQueryLength {
		return nil, nil
	}
	var all []searchResult
	arrivals, err := in.Arrivals(ctx, guests.ArrivalFilter{Text: text, Closed: true, Limit: maxResults})
	if err != nil {
		return nil, err
	}
	for _, a := range arrivals {
		all = append(all, searchResult{a.Name, "Arrival", look.IconArrivals, ToID(PageArrival, a.Arrival)})
	}
	if visibility.Access.OpenTo(roles) {
		members, err := findMembers(ctx, in, text, roles)
		if err != nil {
			return nil, err
		}
		all = append(all, members...)
	}
	if !visibility.Stays.OpenTo(roles) {
		own, err := findOwn(ctx, in, text)
		return append(all, own...), err
	}
	rooms, err := in.Rooms(ctx, rooms.RoomFilter{Text: text, Limit: maxResults})
	for _, r := range rooms {
		title := strings.TrimPrefix(r.Ref+" · "+r.Title, " · ")
		byHost := written.Holds(written.Fold(r.ListedHost), text) || !profile.ParseSearch(text).IsZero() || payment.ParsePayeeReference(text) != ""
		if byHost && r.Supply == core.SupplyHome && cmp.Or(r.Host, r.Owner).IsZero() {
			all = append(all, searchResult{cmp.Or(r.ListedHost, "Host") + " · " + title, "Host", look.IconPeople, ToID(PagePeople, r.Room)})
		}
		all = append(all, searchResult{title, "Room", look.IconRooms, ToID(PageRoom, r.Room)})
	}
	if err != nil {
		return all, err
	}
	colleagues, colleaguesErr := safety.Read(ctx, in, findColleagues, text)
	notes, err := safety.Read(ctx, in, findNotes, text)
	return slices.Concat(all, colleagues, notes), cmp.Or(colleaguesErr, err)
}

// findColleagues searches those who already live here, and so are in no list of arrivals.
func findColleagues(v command.View, text string) (found []searchResult, err error) {
	colleagues, err := match.Colleagues(v, "")
	for _, c := range colleagues {
		if written.Holds(written.Fold(c.Name), text) || profile.ParseSearch(text).Matches(c.Personal.Phone, c.Personal.Email) {
			route := To(PageMatch).Set("view", "colleagues").Set("text", c.Name)
			found = append(found, searchResult{c.Name, "Colleague", look.IconWelcome, route})
		}
	}
	return found[:min(len(found), maxResults)], err
}

func findMembers(ctx context.Context, in Store, text string, roles core.Roles) (found []searchResult, err error) {
	reached, err := profile.FindMembers(ctx, in, text)
	if err != nil {
		return nil, err
	}
	members, err := in.Members(ctx)
	for _, m := range members {
		if len(found) == maxResults || m.AlwaysOn || !reached[m.Person.ID] && !written.Holds(written.Fold(m.Name), text) {
			continue
		}
		route := To(PagePeople).Set("text", m.Name)
		if profile.HasPage(&m, roles) {
			route = ToID(PagePeople, m.Person.ID)
		}
		found = append(found, searchResult{m.Name, "Member", look.IconPeople, route})
	}
	return found, err
}

// findOwn returns the matching rooms, bookings and matches of a host or volunteer. The store gives them only their own.
func findOwn(ctx context.Context, in Store, text string) (all []searchResult, err error) {
	rooms, err := in.Rooms(ctx, rooms.RoomFilter{Mine: true, Text: text, Limit: maxResults})
	for _, r := range rooms {
		all = append(all, searchResult{r.Title, "Your room", look.IconRooms, ToID(PageMyRooms, r.Room)})
	}
	if err != nil {
		return all, err
	}
	stays, err := in.Bookings(ctx, bookings.BookingFilter{Text: text, Limit: maxResults})
	if err != nil {
		return nil, err
	}
	for _, b := range stays {
		all = append(all, searchResult{b.Guest, "Booking from " + bookings.ShownDates(b).From.Long(), look.IconBookings, ToID(PageBooking, b.Booking)})
	}
	pairings, err := in.Pairings(ctx, volunteers.PairingFilter{Open: true})
	for _, p := range pairings {
		if written.Holds(written.Fold(p.Guest), text) || profile.ParseSearch(text).Matches(p.Phone, p.Email) {
			all = append(all, searchResult{p.Guest, p.Kind.Label(), look.IconWelcome, ToID(PageWelcome, p.Pairing)})
		}
	}
	return all, err
}

// find searches in the background and adds the results to the palette.
func (s *Shell) find(text string) {
	if s.o.Me.Removed {
		s.over.palette.SetFound(nil)
		return
	}
	palette, roles := s.over.palette, s.o.Me.Roles
	Load(s.o.Work, &s.searchLoad, func(ctx context.Context) ([]searchResult, error) { return findAll(ctx, s.o.Store, text, roles) }, func(all []searchResult, err error) {
		if err != nil || palette != s.over.palette {
			palette.SetFound(nil)
			return // pages and actions are still offered
		}
		commands := make([]xwidget.Command, len(all))
		for i, f := range all { // they have matched already, perhaps by a detail that is not shown
			commands[i] = xwidget.Command{Title: f.title, Hint: f.hint, Words: text, Icon: f.icon, Run: s.goes(f.route)}
		}
		palette.SetFound(append(commands, s.buttons(text)...))
	})
}

// buttons returns the page's buttons once something is typed, apart from those that the palette has anyway.
func (s *Shell) buttons(typed string) []xwidget.Command {
	if len(typed) < minQueryLength {
		return nil
	}
	fixed := s.commands()
	return slices.DeleteFunc(xwidget.ButtonCommands(s.page), func(b xwidget.Command) bool {
		return slices.ContainsFunc(fixed, func(c xwidget.Command) bool { return c.Title == b.Title })
	})
}

// findNotes returns the people whose notes contain the text.
func findNotes(v command.View, text string) (all []searchResult, err error) {
	notes, err := diary.Search(v, text, maxResults)
	for _, n := range notes {
		all = append(all, searchResult{n.Title(), n.At.Date().Long(), look.IconEdit, ToNote(&n)})
	}
	return all, err
}
