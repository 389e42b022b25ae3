package myrooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// hosting reads and builds a host's cards, for My rooms or for Home.
type hosting struct {
	desk   ui.Desk
	data   Data
	onHome bool

	folds    parts.Folds
	photos   *xwidget.Photos
	pictures map[core.ID]*xwidget.Picture // by room; photos keeps every picture that is made
}

func newHosting(desk ui.Desk, data Data) *hosting {
	return &hosting{desk: desk, data: data, photos: listing.Photos(desk.Work(), 64, data.Photo), pictures: map[core.ID]*xwidget.Picture{}}
}

// Section returns the cards of My rooms, for Home.
func Section(desk ui.Desk, data Data) cards.OwnSection {
	s := newHosting(desk, data)
	s.onHome = true
	return s
}

// Read implements [cards.OwnSection].
func (s *hosting) Read(ctx context.Context, me command.Me) (func(*cards.OwnPage), error) {
	m, err := s.get(ctx, me)
	return func(p *cards.OwnPage) {
		s.photos.Again()
		s.addTo(p, m)
	}, err
}

// listData is all that the cards show.
type listData struct {
	rooms, unclaimed []rooms.RoomRow
	counts           [len(subsets)]int
	orgs             members.OrgNames
	requests         []request
	booked           map[core.ID][]bookings.BookingRow // by room

	// The rest is the user's own.
	contact  members.ContactDetails
	approval safety.Approval
	stays    []stay
	past     []bookings.BookingRow
	money    money
	notes    map[core.ID]string // by room
}

func (s *hosting) get(ctx context.Context, me command.Me) (m listData, err error) {
	hosts := me.Roles.Has(core.RoleHost)
	if hosts || s.onHome {
		if m.contact, err = s.data.Contact(ctx, me.Person); err != nil {
			return m, err
		}
	}
	if m.rooms, err = s.data.Rooms(ctx, rooms.RoomFilter{Mine: true, Limit: mostCards}); err != nil || !hosts && len(m.rooms) == 0 {
		return m, err
	}
	for i, subset := range subsets {
		if m.counts[i], err = s.data.CountRooms(ctx, subset.filter); err != nil {
			return m, err
		}
	}
	if m.notes, err = s.readRoomNotes(ctx, m.rooms, me.Person); err != nil {
		return m, err
	}
	if m.booked, err = s.readBooked(ctx, m.rooms); err != nil {
		return m, err
	}
	if m.approval, err = safety.ReadAll(ctx, s.data, forms.OwnApproval); err != nil {
		return m, err
	}
	if m.requests, err = readRequests(ctx, s.data, core.ID{}, core.DateOf(s.desk.Now())); err != nil {
		return m, err
	}
	if m.orgs.Recorded, err = s.data.Organisations(ctx); err != nil {
		return m, err
	}
	if err = m.readGuests(ctx, s.data, me, core.DateOf(s.desk.Now())); err != nil {
		return m, err
	}
	if !hosts && !cards.OwnPageIsHome(me) {
		return m, nil
	}
	if m.money, err = readMoney(ctx, s.data, me.Person); err != nil {
		return m, err
	}
	m.unclaimed, err = findUnclaimed(ctx, s.data, me)
	return m, err
}

func (s *hosting) addTo(p *cards.OwnPage, m listData) {
	if m.approval.Host {
		p.SetApproval(m.approval)
	}
	p.Warnings = append(p.Warnings, cards.Repayments(s.desk, m.money.rent)...)
	addRequests(s.desk, p, m.requests, m.orgs, len(m.rooms) > 1)
	s.addStays(p, m)
	if m.money.year.Earned() > 0 || len(m.money.rent) > 0 || s.onHome && len(m.rooms) > 0 {
		p.Rest = append(p.Rest, s.moneyCard(m.money))
	}
	for _, r := range m.rooms {
		p.Offers = append(p.Offers, s.roomCard(p, r, &m))
	}
	if n := m.counts[allRooms]; n > len(m.rooms) {
		p.Folds = append(p.Folds, xwidget.NewLink("View all "+plural.Count(n, "room", "rooms"), func() { s.desk.Go(ui.To(ui.PageMyRooms)) }))
	}
	if len(m.past) > 0 || len(m.rooms) > 0 && cards.OwnPageIsHome(s.desk.Me()) {
		p.Folds = append(p.Folds, s.folds.New("past", "Past guests", func() fyne.CanvasObject { return s.pastGuests(m.past) }))
	}
	s.addContact(p, m.contact, slices.ContainsFunc(m.rooms, s.isOwn))
	s.addUnclaimed(p, m)
}

// addContact is a fold, unless someone else has chosen that leads may answer for this host and see their address.
func (s *hosting) addContact(p *cards.OwnPage, d members.ContactDetails, hosts bool) {
	const title = "How we contact you"
	details := func() fyne.CanvasObject { return s.contactDetails(d, hosts) }
	switch {
	case d.Person.IsZero():
	case hosts && d.LeadsAnswer && !d.OwnChoice:
		p.Tasks = append(p.Tasks, parts.Card(parts.Head(title, ""), details()))
	case d.EmailIn.IsZero() && d.PhoneIn.IsZero():
		p.Folds = append(p.Folds, s.folds.New("contact", "Add your contact details", details))
	default:
		p.Folds = append(p.Folds, s.folds.New("contact", title, details))
	}
}

func (s *hosting) isOwn(r rooms.RoomRow) bool {
	return !r.Host.IsZero() && r.Host == s.desk.Me().Person
}
