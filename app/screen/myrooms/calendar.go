package myrooms

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// calendar is the card in which a host blocks nights and opens them again: chosen by drag, by two clicks or with the
// keyboard, then one button.
type calendar struct {
	s        *roomPage
	card     *xwidget.Card
	days     *xwidget.OccupancyCalendar
	busy     []core.Busy
	chosen   core.Range
	words    *xwidget.Text
	block    *xwidget.Button
	open     *xwidget.Button
	clear    *xwidget.Button
	elsewise *xwidget.Text
	acts     *fyne.Container
	others   *fyne.Container
}

func newCalendar(s *roomPage) *calendar {
	c := &calendar{s: s, words: xwidget.NewText(xwidget.Body, ""), elsewise: xwidget.NewText(xwidget.Caption, "")}
	c.days = xwidget.NewOccupancyCalendar(2, core.DateOf(s.desk.Now()).Time(), c.state)
	c.days.AnyNight = true
	c.days.Note = c.note
	c.days.OnRange = func(from, to time.Time) {
		c.chosen = core.Range{}
		if !from.IsZero() {
			c.chosen = core.Range{From: core.NewDate(from.Date()), To: core.NewDate(to.Date())}
		}
		c.offer()
	}
	c.block = xwidget.NewButton(xwidget.Secondary, "Block these nights", func() {
		c.act(rooms.BlockDates{Room: s.d.ID, Ranges: []core.Range{c.chosen}}, "Nights blocked")
	})
	c.open = xwidget.NewButton(xwidget.Secondary, "Unblock these nights", func() {
		c.act(rooms.OpenDates{Room: s.d.ID, Ranges: []core.Range{c.chosen}}, "Nights unblocked")
	})
	c.clear = xwidget.NewButton(xwidget.Quiet, "Clear selection", c.clearSelection)
	c.acts = xwidget.Flow(look.Space8, c.block, c.open, c.clear)
	c.others = xwidget.VBox(look.Space4)
	c.card = xwidget.NewTitledCard("Calendar", xwidget.VBox(look.Space16, c.days, c.words, c.acts, c.others, c.elsewise))
	c.offer()
	return c
}

// otherRooms returns the host's other live rooms in the area. A host who is away must block each of them.
func otherRooms(ctx context.Context, data Data, d *rooms.RoomDetail) ([]rooms.RoomRow, error) {
	host := d.HostPerson()
	if host.IsZero() {
		return nil, nil
	}
	listed, err := data.Rooms(ctx, rooms.RoomFilter{Mine: true, Text: d.Facts.Outcode, State: new(core.RoomLive)})
	return slices.DeleteFunc(listed, func(r rooms.RoomRow) bool { return r.Room == d.ID || cmp.Or(r.Host, r.Owner) != host }), err
}

// show updates the busy nights.
func (c *calendar) show(d *rooms.RoomDetail, others []rooms.RoomRow) {
	c.busy = d.Busy
	c.others.Objects, c.others.Hidden = nil, len(others) == 0
	c.others.Add(xwidget.NewText(xwidget.Body, "Blocking nights here does not block them in:"))
	for _, r := range others {
		c.others.Add(xwidget.Row(0, xwidget.NewLink(r.Title, func() { c.s.desk.Go(ui.ToID(ui.PageMyRooms, r.Room)) })))
	}
	words := ""
	switch {
	case len(d.Asks) > 0:
		words = plural.Count(len(d.Asks), "change is", "changes are") + " waiting to be confirmed. " +
			"This will happen automatically when the computer that manages this calendar connects."
	case !d.KeptHere:
		words = "Another computer manages this room’s calendar. Nights will only be blocked once that computer receives " +
			"your change."
	}
	c.elsewise.Content, c.elsewise.Hidden = words, words == ""
	c.days.Refresh()
	c.offer()
}

// offer shows what can be done with the chosen nights.
func (c *calendar) offer() {
	free, blocked := 0, 0
	for d := c.chosen.From; d < c.chosen.To; d++ {
		switch c.state(d.Time()) {
		case xwidget.NightBlocked:
			blocked++
		case xwidget.NightFree:
			free++
		case xwidget.NightRequested, xwidget.NightHeld, xwidget.NightBooked:
		}
	}
	c.words.Content = ""
	switch {
	case c.chosen.Nights() <= 0:
		c.words.Content = "Select the nights you want to block or unblock. If you use a keyboard, move with the arrow " +
			"keys, hold Shift to select nights, then press Enter."
	case free+blocked == 0:
		c.words.Content = "All of these nights are already booked or requested."
	}
	c.words.Hidden = c.words.Content == ""
	c.block.Hidden, c.open.Hidden, c.clear.Hidden = free == 0, blocked == 0, c.chosen.Nights() <= 0
	c.acts.Hidden = c.clear.Hidden
	c.card.Refresh()
	if c.s.page != nil {
		c.s.page.Refresh()
	}
}

func (c *calendar) act(cmd command.Command, done string) {
	nights := dayRange(c.s.desk.Now(), c.chosen)
	toast := done + ": " + nights + "."
	if !c.s.d.KeptHere {
		toast = "Your change has been saved for " + nights + ". It will take effect when the computer that manages " +
			"this calendar receives it."
	}
	c.s.desk.Act(cmd, toast, func(command.Receipt) {
		c.clearSelection()
		c.s.desk.Window().Canvas().Focus(c.days) // the focused button is gone
		c.s.load()
	})
}

// clearSelection clears the selection.
func (c *calendar) clearSelection() {
	c.chosen = core.Range{}
	c.days.SetRange(time.Time{}, time.Time{})
	c.offer()
}

// at returns a night's calendar entry. A hold takes precedence over a request.
func (c *calendar) at(night time.Time) (found core.Busy, ok bool) {
	date := core.NewDate(night.Date())
	for _, b := range c.busy {
		if date >= b.From && date < b.To && (!ok || rank(b) > rank(found)) {
			found, ok = b, true
		}
	}
	return found, ok
}

// rank orders the entries of a night, with a request last.
func rank(b core.Busy) xwidget.NightState {
	if b.State == core.StateRequested {
		return xwidget.NightFree
	}
	return stateOf(b)
}

// stateOf returns a range's state as its host sees it.
func stateOf(b core.Busy) xwidget.NightState {
	switch {
	case b.Booking.IsZero():
		return xwidget.NightBlocked
	case b.State == core.StateRequested:
		return xwidget.NightRequested
	case b.State == core.StateAccepted:
		return xwidget.NightHeld
	}
	return xwidget.NightBooked
}

func (c *calendar) state(night time.Time) xwidget.NightState {
	if b, ok := c.at(night); ok {
		return stateOf(b)
	}
	return xwidget.NightFree
}

// note says whose night it is.
func (c *calendar) note(night time.Time) string {
	b, ok := c.at(night)
	if !ok || b.Booking.IsZero() {
		return ""
	}
	if b.State == core.StateRequested {
		return "Requested for " + cmp.Or(b.Who, "a colleague")
	}
	return cmp.Or(b.Who, "A colleague") + ", " + listing.Lower(standing.Word(b.State))
}
