//go:build trials

package simulation_test

import (
	"fmt"
	"slices"
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

const address = "1 Mill Lane, Guildford GU1 3XX"

// work lets people do a few things, and mostly connect before and after. A computer that is named twice does more.
func (h *story) work(steps int, among ...*installation) {
	among = slices.DeleteFunc(slices.Clone(among), func(c *installation) bool { return c == h.node })
	for range steps {
		c := oneOf(h, among)
		if !h.oneIn(4) {
			h.connect(c)
		}
		h.act(c)
		if !h.oneIn(4) {
			h.connect(c)
		}
	}
}

// act lets a person answer what is waiting on their own screen, and do one more thing.
func (h *story) act(c *installation) {
	if c == h.node {
		return
	}
	pass(time.Second)
	isHost := h.me(c).Roles.Has(core.RoleHost)
	var booked []*guest
	for _, g := range h.guests {
		b := h.bookingOf(c, g)
		if b.Booking.IsZero() || g.erased != nil || time.Since(g.entered) > 30*day {
			continue
		}
		booked = append(booked, g)
		switch {
		case b.State == core.StateRequested && isHost:
			h.accept(c, g)
		case b.State == core.StateAccepted && c.name == g.lead.name:
			h.confirm(c, g)
		}
	}
	choice := h.rand.IntN(10)
	switch {
	case isHost && (choice < 3 || len(booked) == 0):
		h.listRoom(c)
	case !isHost && (choice < 4 || len(booked) == 0):
		if g := h.enterGuest(c); g != nil {
			h.requestRoom(c, g, oneOf(h, h.rooms), 10+h.rand.IntN(20))
		}
	case choice < 6:
		h.writeMessage(c, oneOf(h, booked))
	case choice < 8:
		h.reportIncident(c, oneOf(h, booked))
	case choice < 9 || isHost:
		h.cancel(c, oneOf(h, booked))
	default:
		h.erase(c, oneOf(h, booked))
	}
}

// try runs a command. Settle may refuse it, because the person then knows that nothing was saved.
func (h *story) try(c *installation, what string, command command.Command) (began core.ID, saved bool) {
	h.Helper()
	r, err := h.store(c).Do(h.Context(), command)
	if err == nil {
		h.note("%s saves %s", c.name, what)
		return append(r.Began, core.ID{})[0], true
	}
	h.note("%s cannot save %s: %v", c.name, what, err)
	switch core.CodeOf(err) {
	case core.Refused, core.NotFree, core.NotFound, core.Invalid, core.NotAllowed,
		core.Unavailable, core.Changed:
	default:
		h.Fatal(err)
	}
	return began, false
}

// save runs a command and adds its result to the model. It returns nil after a refusal.
func (h *story) save(c *installation, command func() command.Command, f fact) *fact {
	h.Helper()
	f.command = command
	if _, saved := h.try(c, f.text, command()); !saved {
		return nil
	}
	return h.remember(c, f)
}

func (h *story) remember(c *installation, f fact) *fact {
	f.by, f.at = c, time.Now()
	h.facts = append(h.facts, &f)
	return &f
}

func (h *story) staff() []*installation { return append(slices.Clone(h.leads), h.coordinator) }

func (h *story) bothSides(g *guest) []*installation {
	return append(slices.Clone(h.leads), g.room.host)
}

func (h *story) listRoom(c *installation) {
	r := &room{title: fmt.Sprint("Room ", len(h.rooms)), host: c}
	list := func() command.Command {
		home, _ := h.try(c, "a home", rooms.AddHome{LodgerLimit: 2, Address: address})
		command := listing(home, today())
		command.Words.Title = r.title
		return command
	}
	if h.save(c, list, fact{text: r.title, readers: append(h.staff(), c)}) != nil {
		h.rooms = append(h.rooms, r)
	}
}

func (h *story) enterGuest(c *installation) *guest {
	g, record := &guest{lead: c, entered: time.Now()}, arrival(time.Now(), 10)
	record.Personal.Family = fmt.Sprint("Guest", len(h.guests))
	g.name = record.Personal.Given + " " + record.Personal.Family
	command := func() command.Command { return record }
	if h.save(c, command, fact{text: g.name, readers: h.staff(), about: g, kept: core.ArrivalKept}) == nil {
		return nil
	}
	h.guests = append(h.guests, g)
	return g
}

func (h *story) requestRoom(c *installation, g *guest, r *room, inDays int) bool {
	from := today() + core.Date(inDays)
	if from < core.DateOf(c.now()) {
		return false // by this computer's date, that would be recording a past stay
	}
	dates := core.Range{From: from, To: from + 7}
	for slices.ContainsFunc(h.guests, func(other *guest) bool { return other.room == r && other.dates == dates }) {
		dates.To++
	}
	request := func() command.Command {
		return bookings.RequestBooking{Room: h.roomID(c, r), Arrivals: []core.ID{h.arrivalID(c, g)}, Dates: dates}
	}
	if h.save(c, request, fact{text: bookingName(r.title, dates), readers: append(slices.Clone(h.leads), r.host)}) == nil {
		return false
	}
	g.room, g.dates = r, dates
	return true
}

func (h *story) accept(c *installation, g *guest) bool {
	command := func() command.Command {
		accept := bookings.AcceptBooking{Booking: h.bookingOf(c, g).Booking}
		if c.name != g.room.host.name {
			accept.Via = core.ViaPhone
		}
		return accept
	}
	return h.save(c, command, fact{text: g.booking() + isAccepted, readers: h.bothSides(g), bedOf: g, lapses: true}) != nil
}

func (h *story) confirm(c *installation, g *guest) bool {
	confirmation := func() command.Command { return bookings.ConfirmBooking{Booking: h.bookingOf(c, g).Booking} }
	if h.save(c, confirmation, fact{text: g.booking() + isConfirmed, readers: h.bothSides(g), bedOf: g}) == nil {
		return false
	}
	const kept = core.BookingKept
	h.remember(c, fact{text: g.booking() + " is for " + g.name, readers: []*installation{g.room.host}, bedOf: g, about: g, kept: kept})
	h.remember(c, fact{text: g.booking() + " is at " + address, readers: h.leads, bedOf: g, kept: kept})
	return true
}

func (h *story) cancel(c *installation, g *guest) {
	command := func() command.Command {
		b := h.bookingOf(c, g)
		if b.State == core.StateRequested && b.Side != core.SideHost {
			return bookings.WithdrawBooking{Booking: b.Booking}
		}
		return bookings.CancelBooking{Booking: b.Booking}
	}
	ended := fact{text: g.booking() + hasEnded, readers: h.bothSides(g)}
	if _, withdraws := command().(bookings.WithdrawBooking); withdraws {
		ended.withdraws = g
	}
	if h.save(c, command, ended) != nil {
		g.cancelled = true
	}
}

func (h *story) writeMessage(c *installation, g *guest) bool {
	text := fmt.Sprint("Message ", len(h.facts), " about ", g.name)
	letter := func() command.Command {
		return bookings.WriteLetter{About: h.bookingOf(c, g).Booking, Text: text}
	}
	return h.save(c, letter, fact{text: text, readers: h.bothSides(g), about: g, kept: core.BookingKept}) != nil
}

func (h *story) reportIncident(c *installation, g *guest) {
	text := fmt.Sprint("Incident ", len(h.facts))
	report := func() command.Command {
		return safety.Report{Booking: h.bookingOf(c, g).Booking, Kind: safety.KindHome, Text: text}
	}
	h.save(c, report, fact{text: text, readers: h.staff(), kept: core.ArrivalKept})
}

func (h *story) erase(c *installation, g *guest) {
	h.cancel(c, g)
	command := func() command.Command { return amend.EraseSubject{Subject: h.arrivalID(c, g)} }
	g.erased = h.save(c, command, fact{text: "the erasure of " + g.name})
}

// book takes a new guest through to a confirmed bed and a message from the host. Nothing may be refused.
func (h *story) book(lead *installation, r *room, inDays int) *guest {
	h.Helper()
	step := func(saved bool, next ...*installation) {
		h.Helper()
		if !saved {
			h.Fatalf("work cannot continue: %s", h.diary[len(h.diary)-1])
		}
		h.connect(next...)
	}
	h.connect(lead)
	g := h.enterGuest(lead)
	step(g != nil && h.requestRoom(lead, g, r, inDays), lead, r.host)
	step(h.accept(r.host, g) && h.writeMessage(r.host, g), r.host, lead)
	if h.bookingOf(lead, g).State == core.StateRequested { // a third computer may have taken over the calendar
		h.catchUp()
	}
	step(h.confirm(lead, g), lead)
	return g
}

// People find records by what they see, since work that is saved again gets new IDs.

func find[T any](all []T, is func(T) bool) (found T) {
	if at := slices.IndexFunc(all, is); at >= 0 {
		return all[at]
	}
	return found
}

func (h *story) roomsOn(c *installation) []rooms.RoomRow {
	return must(h.store(c).Rooms(h.Context(), rooms.RoomFilter{}))(h)
}

func (h *story) arrivalsOn(c *installation) []guests.ArrivalRow {
	return must(h.store(c).Arrivals(h.Context(), guests.ArrivalFilter{Closed: true}))(h)
}

func (h *story) bookingsOn(c *installation) []bookings.BookingRow {
	return must(h.store(c).Bookings(h.Context(), bookings.BookingFilter{}))(h)
}

func (h *story) roomID(c *installation, r *room) core.ID {
	return find(h.roomsOn(c), func(row rooms.RoomRow) bool { return row.Title == r.title }).Room
}

func (h *story) roomDetail(r *room) rooms.RoomDetail {
	return must(h.store(r.host).RoomDetail(h.Context(), h.roomID(r.host, r)))(h)
}

func (h *story) arrivalID(c *installation, g *guest) core.ID {
	return find(h.arrivalsOn(c), func(row guests.ArrivalRow) bool { return row.Name == g.name }).Arrival
}

func (h *story) bookingOf(c *installation, g *guest) bookings.BookingRow {
	return find(h.bookingsOn(c), g.has)
}
