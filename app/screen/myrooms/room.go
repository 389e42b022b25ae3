package myrooms

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// roomPage is the page of one room: its requests, calendar, price and state.
type roomPage struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	roomData
	loaded bool

	read ui.Latest

	page     *fyne.Container
	header   *xwidget.PageHeader
	body     *fyne.Container
	calendar *calendar
	price    *price
}

var (
	_ ui.Reloader = (*roomPage)(nil)
	_ ui.Sharer   = (*roomPage)(nil)
	_ ui.Helper   = (*roomPage)(nil)
	_ ui.Leaver   = (*roomPage)(nil)
)

// Content builds the page and begins to load it.
func (s *roomPage) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("My room", "")
	s.calendar, s.price = newCalendar(s), newPrice(s)
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the room…")))
	s.page = xwidget.NewPage(s.header, s.body)
	s.load()
	return s.page
}

// Reload reads the room again. Chosen nights, the month and a price that is being typed stay.
func (s *roomPage) Reload(core.Change) { s.load() }

// Shared reads again: a computer that keeps the calendar, or could, may have connected or disconnected.
func (s *roomPage) Shared(ui.Sharing) { s.load() }

// Leave asks before a price that was typed is lost.
func (s *roomPage) Leave() string {
	if s.loaded && s.price.touched() {
		return "You have not saved the new rent."
	}
	return ""
}

// roomData is all that the page shows.
type roomData struct {
	d         rooms.RoomDetail
	others    []rooms.RoomRow // of the same host
	requests  []request
	orgs      members.OrgNames
	computers []query.ComputerRow
	owners    map[core.ID]core.Person
}

func (s *roomPage) load() {
	ui.Load(s.desk.Work(), &s.read, func(ctx context.Context) (k roomData, err error) {
		if k.d, err = s.data.RoomDetail(ctx, s.route.ID); err != nil {
			return k, err
		}
		if k.others, err = otherRooms(ctx, s.data, &k.d); err != nil {
			return k, err
		}
		if k.requests, err = readRequests(ctx, s.data, s.route.ID, core.DateOf(s.desk.Now())); err != nil {
			return k, err
		}
		if k.computers, err = s.data.Computers(ctx); err != nil {
			return k, err
		}
		if k.owners, err = owners(ctx, s.data); err != nil {
			return k, err
		}
		k.orgs.Recorded, err = s.data.Organisations(ctx)
		return k, err
	}, func(k roomData, err error) {
		switch {
		case err != nil:
			s.loaded = false
			s.body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
			s.page.Refresh()
		case !k.d.Mine:
			s.body.Objects = []fyne.CanvasObject{xwidget.NewCard(xwidget.NewEmptyState(look.IconRooms, "This is someone else’s room", "You can view its listing, but you cannot change it.",
				xwidget.NewButton(xwidget.Secondary, "View room", func() { s.desk.Go(ui.ToID(ui.PageRoom, s.route.ID)) })))}
			s.page.Refresh()
		case !s.loaded || !reflect.DeepEqual(k, s.roomData):
			s.roomData, s.loaded = k, true
			s.show()
			s.stopIfAsked()
		}
	})
}

// show lays the page out. It reuses the calendar and price cards, so that their input stays.
func (s *roomPage) show() {
	change := xwidget.NewIconButton(xwidget.Secondary, look.IconEdit, "Edit listing", func() { s.desk.Go(ui.ToID(ui.PageListRoom, s.d.ID)) })
	s.header.SetTitle(s.name(), s.subtitle())
	s.header.SetActions(buttonTo(s.desk, xwidget.Quiet, "View listing", ui.ToID(ui.PageRoom, s.d.ID)), change)
	s.calendar.show(&s.d, s.others)
	s.price.show(&s.d)
	var cards cards.OwnPage
	addRequests(s.desk, &cards, s.requests, s.orgs, false)
	main := xwidget.VBox(look.PageGap, slices.Concat(cards.Requests, cards.People)...)
	main.Add(s.calendar.card)
	main.Add(s.hostCard())
	main.Add(listing.CommuteCard(s.desk, &s.d.Room, ""))
	if c := s.guests(); c != nil {
		main.Add(c)
	}
	if notes := s.d.Cautions(core.DateOf(s.desk.Now())); len(notes) > 0 {
		main.Add(xwidget.NewTitledCard("Legal information about this room", listing.Dated(listing.LawNotes(notes...), core.DateOf(s.desk.Now()))))
	}
	aside := xwidget.VBox(look.PageGap, s.state(), s.price.card, s.instant(), s.keeper(), s.personal())
	if s.d.AwaitsRent() {
		slices.Reverse(aside.Objects[:2]) // the rent comes first
	}
	s.body.Objects = []fyne.CanvasObject{backLink(s.desk), xwidget.MainAside(460, 320, look.PageGap, main, aside)}
	s.page.Refresh()
}

// subtitle summarises the room's day in one line.
func (s *roomPage) subtitle() string {
	d := &s.d
	switch {
	case waiting(s.requests) > 0:
		return plural.Count(waiting(s.requests), "request is", "requests are") + " waiting for your answer."
	case d.Reprice:
		return "This room is over the rent cap. It is hidden from searches until you lower the rent."
	case d.StateNow == core.RoomLapsed && d.ChecksOver(core.DateOf(s.desk.Now())):
		return "This room is hidden from searches because a safety check expired on " + d.CheckedUntil.Long() + "."
	case d.StateNow == core.RoomLapsed:
		return "This room is hidden from searches because nobody has confirmed it is available in the last 6 months."
	}
	if from, ok := d.FreeFrom(core.DateOf(s.desk.Now()), 1); ok && d.StateNow == core.RoomLive {
		return "This listing is live. The room is available from " + from.Long() + "."
	}
	return d.StateNow.Label() + "."
}

// complete opens the listing where something is missing.
func (s *roomPage) complete() {
	s.desk.Go(ui.ToID(ui.PageListRoom, s.d.ID))
}

// state builds the card that shows and changes the listing's state.
func (s *roomPage) state() fyne.CanvasObject {
	d := &s.d
	content := xwidget.VBox(look.Space16, xwidget.Row(0, xwidget.NewTag(standing.Tag(d.StateNow))), xwidget.NewText(xwidget.Body, s.explain()))
	guards := d.Facts.Guards
	if !offering.NeedsColleague(&d.Room) {
		guards |= core.Vouched
	}
	missing := append(guards.Missing(), d.Undeclared()...)
	if d.Facts.Supply == core.SupplyHome && d.Facts.Household.Adults == 0 {
		missing = append(missing, "How many adults and children live there")
	}
	if d.Week <= 0 {
		missing = append(missing, "The rent")
	}
	if len(missing) > 0 && d.StateNow != core.RoomRetired {
		lines := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, "Details you still need to add"))
		for _, m := range missing {
			lines.Add(parts.Point(look.IconMinus, m))
		}
		if d.StateNow != core.RoomDraft || d.WaitsForHost() { // a draft is finished as a whole
			lines.Add(xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Complete listing", s.complete)))
		}
		content.Add(lines)
	}
	buttons := xwidget.Flow(look.Space8, s.moves()...)
	if len(buttons.Objects) > 0 {
		content.Add(buttons)
	}
	return xwidget.NewTitledCard("Status", content)
}

// personal builds the card that erases the room's and its home's personal details.
func (s *roomPage) personal() fyne.CanvasObject {
	return xwidget.NewTitledCard("Personal details", xwidget.VBox(look.Space8,
		xwidget.NewText(xwidget.Muted, "You can permanently erase the personal details in this listing from every computer."), listing.Erasures(s.desk, &s.d, s.load)))
}

// explain says what the state means and what happens next.
func (s *roomPage) explain() string {
	d := &s.d
	switch d.StateNow {
	case core.RoomDraft:
		if d.WaitsForHost() {
			return "This room is a draft until a coordinator adds its host, from the task on their Home page."
		}
		if d.AwaitsRent() {
			return "This room cannot be booked until it has a rent. Agree the rent with the host, then enter it on this page."
		}
		if !d.OfferedAt.IsZero() {
			return "Your trust has received your offer. The room will appear in searches when you finish the listing and publish it."
		}
		return "This room does not appear in searches yet. The draft is already stored on the computers of the people who run the scheme, " +
			"but Settle does not show it to them."
	case core.RoomLive:
		if d.Reprice {
			return "Nobody can request this room while its rent is over the cap."
		}
		return "Recruitment leads can find and request this room. To keep the listing live, confirm by " +
			rooms.ConfirmedUntil(&d.Room).Long() + " that the room is still available."
	case core.RoomPaused:
		return "Nobody can request this room. Agreed bookings are not affected."
	case core.RoomSuspended:
		return "A coordinator has suspended this listing. The reason given is “" + listing.Lower(d.Reason.Label()) +
			"”. Contact the coordinator to ask them to end the suspension."
	case core.RoomLapsed:
		return "Confirm that the room is still available. It will then appear in searches for another 6 months."
	case core.RoomRetired:
	}
	return "This room is no longer offered."
}

func (s *roomPage) name() string { return rooms.RoomName(s.d.Title, s.d.HostName) }

// moves returns the buttons for what can be done with the listing now.
func (s *roomPage) moves() []fyne.CanvasObject {
	d := &s.d
	title := "“" + s.name() + "”"
	publish := func() {
		s.move(core.RoomLive, "The listing for "+title+" is live. Recruitment leads can now request the room.")
	}
	reconfirm := xwidget.NewButton(xwidget.Secondary, "Confirm it is available", func() {
		s.desk.Act(rooms.ReconfirmRoom{Room: d.ID}, title+" will appear in searches for the next 6 months.", nil)
	})
	retire := xwidget.NewButton(xwidget.Quiet, "Stop offering room", func() { s.withdraw(core.RoomRetired) })
	pause := xwidget.NewButton(xwidget.Secondary, "Pause listing", func() { s.withdraw(core.RoomPaused) })
	switch d.StateNow {
	case core.RoomDraft:
		if d.WaitsForHost() {
			return []fyne.CanvasObject{retire}
		}
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Finish listing", func() { s.desk.Go(ui.ToID(ui.PageListRoom, d.ID).Set("step", "check")) }), retire}
	case core.RoomLive:
		return []fyne.CanvasObject{pause, reconfirm, retire}
	case core.RoomLapsed:
		return []fyne.CanvasObject{reconfirm, pause, retire}
	case core.RoomPaused:
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Publish listing", publish), retire}
	case core.RoomRetired:
		if d.Week <= 0 || !d.Facts.Pending && d.Facts.Guards != core.AllGuards { // withdrawn before it was finished
			return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Offer room again", func() {
				s.desk.Go(ui.ToID(ui.PageListRoom, d.ID).Set("step", "check"))
			})}
		}
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Offer room again", publish)}
	case core.RoomSuspended:
	}
	return nil
}

func (s *roomPage) move(to core.RoomState, toast string) {
	s.desk.Act(rooms.SetListingState{Room: s.d.ID, To: to}, s.desk.Sharing().WithDelay(toast), nil)
}

// guests lists who stays and who comes, or nothing where nobody does.
func (s *roomPage) guests() fyne.CanvasObject {
	today := core.DateOf(s.desk.Now())
	rows := xwidget.VBox(look.Space16)
	for _, b := range s.d.Busy {
		if b.Booking.IsZero() || b.To < today || b.State == core.StateRequested {
			continue
		}
		who := cmp.Or(b.Who, "A colleague")
		if len(rows.Objects) > 0 {
			rows.Add(xwidget.NewRule())
		}
		see := ui.CompactButton(xwidget.Quiet, "View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })
		rows.Add(xwidget.Row(look.Space16, xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, who), xwidget.NewText(xwidget.Muted, listing.Dates(b.Range)))),
			xwidget.NewTag(standing.Tag(b.State)), see))
	}
	if len(rows.Objects) == 0 {
		return nil
	}
	return xwidget.NewTitledCard("Guests", rows)
}
