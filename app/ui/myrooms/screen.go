package myrooms

import (
	"context"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// Data is what the pages read.
type Data interface {
	Rooms(ctx context.Context, f marketplace.RoomFilter) ([]marketplace.RoomRow, error)
	CountRooms(ctx context.Context, f marketplace.RoomFilter) (int, error)
	RoomDetail(ctx context.Context, id marketplace.ID) (marketplace.RoomDetail, error)
	Bookings(ctx context.Context, f marketplace.BookingFilter) ([]marketplace.BookingRow, error)
	Organisations(ctx context.Context) ([]marketplace.OrgRow, error)
	HostYears(ctx context.Context, person marketplace.ID) ([]marketplace.HostYear, error)
	Photo(ctx context.Context, id marketplace.BlobID) ([]byte, error)
	Members(ctx context.Context) ([]marketplace.MemberRow, error)
	Computers(ctx context.Context) ([]marketplace.ComputerRow, error)
	// Turns returns which person or computer each booking waits for.
	Turns(ctx context.Context, bookings []marketplace.ID) (map[marketplace.ID]marketplace.Turn, error)
}

// New makes the page of all rooms, with an id that of one room, and with the parameter view=tax that of the income.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	switch {
	case r.Get("view") == "tax":
		return &tax{desk: desk, data: data, route: r}
	case !r.ID.IsZero():
		return &roomPage{desk: desk, data: data, route: r}
	}
	return &list{desk: desk, data: data, route: r}
}

// mostCards is the most rooms that have a card each. More go into a table.
const mostCards = 6

// unclaimedShown is how many rooms that nobody has claimed are shown; what is typed finds the others.
const unclaimedShown = 6

// list is the page of all rooms.
type list struct {
	desk     ui.Desk
	data     Data
	route    ui.Route
	text     string    // finds among rooms that nobody has claimed
	rendered *listData // what the page shows; nil before it shows anything

	read, find ui.Latest

	root      *fyne.Container // holds page or table
	table     *table          // nil until there are many rooms
	page      *fyne.Container
	header    *xwidget.PageHeader
	add       *xwidget.Button
	body      *fyne.Container
	photos    *xwidget.Photos
	unclaimed *fyne.Container // the rooms found, under the field
	claim     *xwidget.Card
}

var (
	_ ui.Reloader = (*list)(nil)
	_ ui.Helper   = (*list)(nil)
	_ ui.Searcher = (*list)(nil)
)

// Content builds the page and begins to load it.
func (s *list) Content() fyne.CanvasObject {
	s.photos = listing.Photos(s.desk.Work(), 64, s.data.Photo)
	s.add = xwidget.NewIconButton(xwidget.Primary, look.IconPlus, "List a room", func() { s.desk.Go(ui.To(ui.PageListRoom)) })
	actions := []fyne.CanvasObject{}
	if s.desk.Me().Roles.Has(marketplace.RoleHost) {
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Bookings", s.viewBookings),
			xwidget.NewButton(xwidget.Secondary, "Income and tax", func() { s.desk.Go(ui.To(ui.PageMyRooms).Set("view", "tax")) }))
	}
	if s.desk.Me().Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		actions = append(actions, xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import rooms", func() { s.desk.Go(ui.To(ui.PageImport).Set("what", "rooms")) }))
	} else if source, ok := s.data.(ui.ContactSource); ok { // leads find theirs under People
		actions = append(actions, ui.OwnContactButton(s.desk, source))
	}
	s.header = xwidget.NewPageHeader("My rooms", "", append(actions, s.add)...)
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading your rooms…")))
	s.claim, s.unclaimed = s.claimCard()
	s.page = xwidget.NewPage(s.header, s.body)
	s.root = container.NewStack(s.page)
	s.load()
	return s.root
}

// FocusSearch focuses the table's search field.
func (s *list) FocusSearch() {
	if s.table != nil {
		s.desk.Window().Canvas().Focus(s.table.search.FocusTarget())
	}
}

// Reload reads again, and keeps what is typed.
func (s *list) Reload(marketplace.Change) {
	s.photos.Again()
	s.load()
}

// listData is all that the page shows.
type listData struct {
	rooms     []marketplace.RoomRow
	counts    [len(subsets)]int
	contact   marketplace.ContactDetails // a host's own
	approval  safety.Approval            // likewise
	requests  []marketplace.BookingRow
	guests    []marketplace.BookingRow // in the user's own rooms
	turns     map[marketplace.ID]marketplace.Turn
	toRead    map[marketplace.ID][]string
	orgs      marketplace.OrgNames
	unclaimed []marketplace.RoomRow
}

func (s *list) load() {
	ui.Load(s.desk.Work(), &s.read, s.get, func(m listData, err error) {
		if err != nil {
			s.rendered = nil
			s.header.SetTitle("My rooms", "")
			s.body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
			s.root.Objects, s.table = []fyne.CanvasObject{s.page}, nil
			s.root.Refresh()
			return
		}
		if s.rendered == nil || !reflect.DeepEqual(m, *s.rendered) { // rebuilding would lose the focus
			s.show(m)
		}
		if s.table != nil {
			s.table.load()
		}
	})
}

func (s *list) get(ctx context.Context) (m listData, err error) {
	if m.rooms, err = s.data.Rooms(ctx, marketplace.RoomFilter{Mine: true, Limit: mostCards}); err != nil {
		return m, err
	}
	for i, subset := range subsets {
		if m.counts[i], err = s.data.CountRooms(ctx, subset.filter); err != nil {
			return m, err
		}
	}
	me := s.desk.Me()
	if source, ok := s.data.(ui.ContactSource); ok && slices.ContainsFunc(m.rooms, func(r marketplace.RoomRow) bool { return r.Host == me.Person }) {
		if m.contact, err = source.Contact(ctx, me.Person); err != nil {
			return m, err
		}
	}
	if m.approval, err = safetyforms.Read(ctx, s.data, safetyforms.OwnApproval); err != nil {
		return m, err
	}
	if m.requests, m.turns, err = requests(ctx, s.data, marketplace.ID{}); err != nil {
		return m, err
	}
	if m.guests, err = s.ownGuests(ctx, m.rooms); err != nil {
		return m, err
	}
	if m.toRead, err = beforeAccepting(ctx, s.data, m.requests, marketplace.DateOf(s.desk.Now())); err != nil {
		return m, err
	}
	if m.orgs.Recorded, err = s.data.Organisations(ctx); err != nil {
		return m, err
	}
	m.unclaimed, err = s.findUnclaimed(ctx)
	return m, err
}

// show lays out what was read.
func (s *list) show(m listData) {
	s.rendered = &m
	s.header.SetTitle("My rooms", subtitle(m))
	if s.table == nil && m.counts[allRooms] > mostCards {
		s.table = newTable(s)
		s.root.Objects = []fyne.CanvasObject{s.table.root}
		defer s.root.Refresh()
	}
	if s.table != nil {
		s.table.show(m)
		return
	}
	s.body.Objects = nil
	if m.approval.Host {
		s.body.Add(safetyforms.Progress(m.approval))
	}
	if len(m.requests) > 0 {
		s.body.Add(requestsCard(s.desk, m.requests, m.turns, m.toRead, m.orgs, true))
	}
	if len(m.guests) > 0 {
		s.body.Add(s.guestsCard(m.guests))
	}
	for _, r := range m.unclaimed {
		if !r.Owner.IsZero() && !slices.ContainsFunc(m.rooms, func(managed marketplace.RoomRow) bool { return managed.Room == r.Room }) {
			s.body.Add(s.listedForMe(r))
		}
	}
	for _, r := range m.rooms {
		s.body.Add(s.card(r))
	}
	if len(m.rooms) == 0 && !m.hasRoomToClaim() {
		s.body.Add(s.emptyState())
	}
	if !m.contact.Person.IsZero() {
		s.body.Add(s.contactCard(m.contact))
	}
	if s.text != "" || slices.ContainsFunc(m.unclaimed, func(r marketplace.RoomRow) bool { return r.Owner.IsZero() || len(m.rooms) > 0 }) {
		s.showUnclaimed(m.unclaimed)
		s.body.Add(s.claim)
	}
	s.page.Refresh()
}

// subtitle summarises the day in one line.
func subtitle(m listData) string {
	switch {
	case m.counts[allRooms] > mostCards:
		return "You manage " + xwidget.CountOf(m.counts[allRooms], "room", "rooms") + "."
	case waiting(m.requests, m.turns) > 0:
		return xwidget.CountOf(waiting(m.requests, m.turns), "request is", "requests are") + " waiting for your answer."
	case m.counts[overCap] > 0:
		return xwidget.CountOf(m.counts[overCap], "room is", "rooms are") + " over the rent cap and hidden from searches."
	case m.counts[incomplete] > 0:
		return xwidget.CountOf(m.counts[incomplete], "listing is", "listings are") + " incomplete."
	case m.hasRoomToClaim():
		return "A recruitment lead has already listed your room."
	case m.counts[allRooms] == 0:
		return "Offer a spare room at a fair rent to a colleague who has just arrived."
	}
	return "You have no requests to answer."
}

// emptyState returns what a person without a room sees.
func (s *list) emptyState() fyne.CanvasObject {
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconRooms, "You have not listed a room yet",
		"Colleagues from overseas need somewhere to stay for their first few weeks. "+
			"Offering a spare room takes about 3 minutes, and you decide which requests to accept.",
		xwidget.NewButton(xwidget.Secondary, "List a room", func() { s.desk.Go(ui.To(ui.PageListRoom)) })))
}

// card shows one room: photo, state, next guest and missing details.
func (s *list) card(r marketplace.RoomRow) fyne.CanvasObject {
	picture := xwidget.NewPicture(s.photos, listing.PhotoKey(r.Photo), r.Title)
	tags := []fyne.CanvasObject{xwidget.NewTag(standing.Tag(r.State))}
	if r.Reprice {
		tags = append(tags, xwidget.NewTag(look.Danger, "Over the cap"))
	}
	if r.Pending {
		tags = append(tags, xwidget.NewTag(look.Warning, "Incomplete"))
	}
	if r.Host.IsZero() && r.Lacks.Address {
		tags = append(tags, xwidget.NewTag(look.Warning, "No address"))
	}
	price := "Rent not set"
	if r.Week > 0 {
		price = r.Week.Week()
	}
	where := r.Outcode
	if town, ok := s.desk.Reference().OutcodeTown(r.Outcode); ok {
		where += ", " + town
	}
	if r.Host.IsZero() && r.HostName != "" {
		where += " · " + r.HostName
	}
	words := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Heading, r.Title), xwidget.NewText(xwidget.Body, price+" · "+where), xwidget.NewText(xwidget.Muted, next(r)),
		xwidget.Inset(look.Space4, 0, 0, 0, xwidget.Flow(look.Space8, tags...)))
	if lack := lacks(r); lack != "" {
		words.Add(xwidget.NewText(xwidget.Body, lack))
	}
	open := xwidget.NewButton(xwidget.Secondary, "View calendar and guests", func() { s.desk.Go(ui.ToID(ui.PageMyRooms, r.Room)) })
	open.Compact = true
	buttons := []fyne.CanvasObject{open}
	if verb, act := s.verb(r); verb != "" {
		b := xwidget.NewButton(xwidget.Secondary, verb, act)
		b.Compact = true
		buttons = append(buttons, b)
	}
	words.Add(xwidget.Inset(look.Space8, 0, 0, 0, xwidget.Flow(look.Space8, buttons...)))
	return xwidget.NewCard(xwidget.TopRow(look.Space24, thumb(picture), xwidget.Grow(words)))
}

// verb returns what this room most needs its host to do.
func (s *list) verb(r marketplace.RoomRow) (string, func()) {
	to := func(step string) func() {
		return func() { s.desk.Go(ui.ToID(ui.PageListRoom, r.Room).Set("step", step)) }
	}
	switch {
	case r.State == marketplace.RoomRetired:
	case r.Reprice:
		return "Change rent", to("price")
	case r.State == marketplace.RoomLapsed:
		return "Confirm it is available", func() {
			s.desk.Act(marketplace.ReconfirmRoom{Room: r.Room}, "“"+r.Title+"” will appear in searches for the next 6 months.", nil)
		}
	case s.isOwn(r) && (r.State == marketplace.RoomDraft || r.Pending && r.State == marketplace.RoomLive):
		return "Finish listing", func() { s.desk.Go(ui.ToID(ui.PageListRoom, r.Room)) }
	case r.Pending:
		return "Complete listing", func() { s.desk.Go(ui.ToID(ui.PageListRoom, r.Room)) }
	case r.State == marketplace.RoomDraft:
		return "Finish listing", to("check")
	}
	return "", nil
}

// next says who comes next.
func next(r marketplace.RoomRow) string {
	switch {
	case !r.NextFrom.IsZero():
		return "The next guest arrives on " + r.NextFrom.Long() + "."
	case r.Open > 0:
		return xwidget.CountOf(r.Open, "active booking or request", "active bookings or requests") + "."
	}
	return "No upcoming guests."
}

// lacks says why a room cannot be asked for, or what it should still say.
func lacks(r marketplace.RoomRow) string {
	switch {
	case r.State == marketplace.RoomRetired:
	case r.Reprice && r.State != marketplace.RoomLive:
		return "The rent is over the current cap of " + r.CapWeek.Week() + "."
	case r.Reprice:
		return "The rent cap is now " + r.CapWeek.Week() + ". Lower the rent so that the room appears in searches again. " +
			"Agreed bookings are not affected."
	case r.State == marketplace.RoomLapsed:
		return "This room is hidden from searches because nobody has confirmed it is available in the last 6 months."
	case r.State == marketplace.RoomDraft:
		return "This room will not appear in searches until you publish it."
	case r.Pending && r.State != marketplace.RoomLive:
		return "This listing is incomplete."
	case r.Pending:
		return "Recruitment leads can request this room, but its listing is incomplete."
	}
	return ""
}

// thumb keeps a picture at the size of a thumbnail. It is hidden for a room without a photo.
func thumb(p *xwidget.Picture) fyne.CanvasObject {
	box := container.NewGridWrap(fyne.NewSize(176, 132), p)
	box.Hidden = p.Key == ""
	return box
}
