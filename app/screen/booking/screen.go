package booking

import (
	"cmp"
	"context"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// Data is what the page reads.
type Data interface {
	bookcall.Data
	coming.Source
	notice.ConversationSource
	pack.Source
	thanks.Source
	Thread(ctx context.Context, about core.ID) ([]bookings.Letter, error)
	FindRooms(ctx context.Context, s bookings.RoomSearch) ([]bookings.RoomHit, error)
	Alternatives(ctx context.Context, booking core.ID) ([]bookings.RoomHit, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Agenda(ctx context.Context, q today.Query) (today.Agenda, error)
}

// pageData is everything that the page shows of a booking.
type pageData struct {
	bookings.BookingDetail
	room    rooms.RoomDetail
	letters []bookings.Letter
	notices []notice.Notice
	pay     payment.Stay
	rent    payment.Amounts

	mayAgree   bool // the user can record the host's agreement
	packSent   bool // and still up to date
	reinstated bool // another booking has taken its place

	housed  bool     // no guest needs another room in its place
	misfits []string // why the room needs checking

	plan             coming.Plan
	conversation     notice.Conversation
	beforeConfirming []string
	beforeAgreeing   []string

	warnings    caution.Warnings
	feedback    safety.Feedback
	incidents   []safety.Incident
	stopped     map[core.ID]bool    // bookings in stopped rooms
	nextStep    *command.Task       // from Home, if the way out of a stopped room is not to request another
	counterpart bookings.BookingRow // the booking that the guest is moving to from a stopped room, or from
	movesFrom   core.ID             // the booking that the guest can now leave for this one
	moveAgreed  bool                // the next room is arranged, so the move only needs recording
}

type screen struct {
	newDates core.Range // for the form that the route opens

	desk   ui.Desk
	data   Data
	id     core.ID
	b      pageData
	loaded bool
	failed bool // an error has replaced the cards
	orgs   members.OrgNames
	photos *xwidget.Photos

	latest, names, others, moves, steps ui.Latest

	header  *xwidget.PageHeader
	body    *fyne.Container
	page    *fyne.Container
	rooms   *fyne.Container // other rooms, where the booking is in conflict
	history *fyne.Container // nil until its fold has been opened
	folds   parts.Folds
	message *xwidget.TextField
	sending bool
	known   []bookings.Letter // others' messages that had been read before the page opened
	news    bool              // the page was opened with unread messages, so they come first

	first      string  // what the route asks to open once the booking has loaded; see openIfAsked
	from       core.ID // the old booking, if that is a move
	asked      core.ID // the guest, if it is their answers
	closeRooms func()  // closes the sheet of other rooms
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Sharer   = (*screen)(nil)
	_ ui.Leaver   = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// New makes the page of the booking that the route names.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	arrive, _ := core.ParseDate(r.Get("arrive")) // zero unless the route suggests dates
	leave, _ := core.ParseDate(r.Get("leave"))
	return &screen{
		closeRooms: func() {}, desk: desk, data: data, id: r.ID, first: r.Get("do"), from: r.GetID("from"), asked: r.GetID("guest"),
		newDates: core.Range{From: arrive, To: leave},
		orgs:     members.OrgNames{Reference: desk.Reference()}, photos: listing.Photos(desk.Work(), 12, data.Photo),
	}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Booking", "", s.back())
	s.message = xwidget.Named("Write a message", xwidget.NewTextArea(2, 0))
	s.message.OnChanged = s.showLimit
	s.message.Placeholder = "Write a message"
	s.rooms = xwidget.VBox(look.PageGap)
	s.body = xwidget.VBox(look.PageGap, xwidget.NewText(xwidget.Muted, "Loading the booking…"))
	s.page = xwidget.NewPage(s.header, s.body)
	s.loadNames()
	return s.page
}

// Reload reads the booking again. What is typed stays, and where nothing changed the page is left as it is.
func (s *screen) Reload(core.Change) {
	s.photos.Again()
	s.load()
	if s.history != nil {
		s.loadHistory()
	}
}

// Shared reloads, because a computer that the booking waits for may have connected or disconnected.
func (s *screen) Shared(ui.Sharing) { s.load() }

// Leave asks before a message is lost.
func (s *screen) Leave() string {
	if s.message == nil || s.message.Text() == "" {
		return ""
	}
	return "Your message has not been sent yet. You will lose it if you leave this page."
}

// loadNames loads the booking after the organisations' names, so that the page is only built once.
func (s *screen) loadNames() {
	ui.Load(s.desk.Work(), &s.names, s.data.Organisations, func(orgs []members.OrgRow, _ error) {
		s.orgs.Recorded = orgs // after an error, codes replace names and loading the booking reports it
		if s.loaded {
			s.show()
		} else {
			s.load()
		}
	})
}

func (s *screen) load() {
	ui.Load(s.desk.Work(), &s.latest, s.read, func(b pageData, err error) {
		unchanged := s.loaded && !s.failed && reflect.DeepEqual(b, s.b)
		s.failed = err != nil
		switch {
		case core.CodeOf(err) == core.NotFound && err != nil:
			s.put(xwidget.NewCard(xwidget.NewEmptyState(look.IconBookings, "Booking not found", core.Sentence(err),
				xwidget.NewButton(xwidget.Secondary, "View bookings", func() { s.desk.Go(ui.To(ui.PageBookings)) }))))
		case err != nil:
			s.put(ui.Failure(err, s.load))
		case unchanged:
		default:
			if !s.loaded {
				s.known = slices.DeleteFunc(slices.Clone(b.letters), func(l bookings.Letter) bool { return l.Mine })
				s.known = s.known[:max(0, len(s.known)-b.conversation.Unread)]
			}
			if !s.loaded && b.conversation.Unread > 0 {
				s.news = true
				s.markRead()
			}
			s.b, s.loaded = b, true
			s.show()
			s.loadOthers()
			s.openIfAsked()
		}
	})
}

// read reads the booking, its room and its messages.
func (s *screen) read(ctx context.Context) (b pageData, err error) {
	if b.BookingDetail, err = s.data.BookingDetail(ctx, s.id); err != nil {
		return b, err
	}
	b.room, err = s.data.RoomDetail(ctx, b.Room) // a pastoral contact cannot see a paused listing, but still needs this page
	if code := core.CodeOf(err); err != nil && code != core.NotFound && code != core.NotAllowed {
		return b, err
	}
	if b.notices, err = s.data.Notices(ctx, s.id); err != nil {
		return b, err
	}
	if b.State == core.StateAccepted {
		b.beforeConfirming = caution.Load(ctx, s.data, bookings.ConfirmBooking{Booking: s.id}).Warnings().Sentences(caution.Read)
	}
	if slices.Contains(b.Actions, core.ActAgree) {
		b.beforeAgreeing = caution.Load(ctx, s.data, bookings.AnswerChange{Booking: s.id, Agree: true}).Sentences(caution.Read)
	}
	if err = s.readPayment(ctx, &b); err != nil {
		return b, err
	}
	if err = s.readCorrections(ctx, &b); err != nil {
		return b, err
	}
	b.Actions = allowed(&b.BookingDetail)
	if err = s.readSafety(ctx, &b); err != nil {
		return b, err
	}
	if err = s.readRehousing(ctx, &b); err != nil {
		return b, err
	}
	if err = s.readMoved(ctx, &b); err != nil {
		return b, err
	}
	if err = s.readMovesFrom(ctx, &b); err != nil {
		return b, err
	}
	if err = s.readGuests(ctx, &b); err != nil {
		return b, err
	}
	if err = s.readPlan(ctx, &b); err != nil {
		return b, err
	}
	b.packSent = s.isPackSent(ctx, &b)
	b.letters, err = s.data.Thread(ctx, s.id)
	return b, err
}

func (s *screen) put(cards ...fyne.CanvasObject) {
	s.body.Objects = cards
	s.page.Refresh()
}

// can reports whether the user may do something now.
func (s *screen) can(a core.BookingAction) bool { return slices.Contains(s.b.Actions, a) }

func (s *screen) now() core.Instant { return core.InstantOf(s.desk.Now()) }

func (s *screen) today() core.Date { return s.now().Date() }

// guest returns whom the booking is for.
func (s *screen) guest() string {
	switch {
	case len(s.b.Names) > 0:
		return plural.And(s.b.GuestNames())
	case s.b.Guest != "":
		return s.b.Guest
	}
	return s.groupName(s.b.Group)
}

// host returns who offers the room, inside a sentence.
func (s *screen) host() string { return cmp.Or(s.b.HostName, s.orgs.Name(s.b.HostOrg)) }

// hasHost reports whether a resident host answers, even if an import did not name them.
func (s *screen) hasHost() bool {
	f := &s.b.room.Facts
	return !f.Host.IsZero() || f.Supply == core.SupplyHome
}

// hostPerson returns the host, never their trust, inside a sentence.
func (s *screen) hostPerson() string { return cmp.Or(s.b.HostName, "the host") }

// lead returns who asked for the room, inside a sentence.
func (s *screen) lead() string { return cmp.Or(s.b.LeadName, "the lead") }

// isHost reports whether the user is the host.
func (s *screen) isHost() bool {
	h := s.b.room.Facts.Host
	return !h.IsZero() && h == s.desk.Me().Person
}

// sides reports on which sides of the booking the user may act, by the rule of the marketplace.
func (s *screen) sides() (host, guest bool) {
	me := s.desk.Me()
	return s.isHost() || me.Speaks(s.b.HostOrg) || s.b.Side == core.SideHost, me.Speaks(s.b.GuestOrg) || s.b.Side == core.SideGuest
}

// isOnlooker reports whether the user can view the booking but has no part in it, like a lead at a third trust.
func (s *screen) isOnlooker() bool {
	host, guest := s.sides()
	return !host && !guest && !s.isListedForMe()
}

// groupName returns a staff group's label.
func (s *screen) groupName(code string) string {
	if g, ok := s.desk.Reference().StaffGroup(code); ok {
		return g.Label
	}
	return "A colleague"
}
