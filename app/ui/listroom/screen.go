package listroom

import (
	"cmp"
	"context"
	"reflect"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/roomoffer"
)

// newListingIntro is on every step, because a draft can be saved from any of them.
const newListingIntro = "This takes about 5 minutes. When you save, even as a draft, the listing is copied to every " +
	"member’s computer. Your address and contact details are encrypted."

// Data is what the page reads, and where photos are kept.
type Data interface {
	Homes(ctx context.Context) ([]marketplace.HomeRow, error)
	CapPolicies(ctx context.Context) ([]marketplace.CapPolicy, error)
	Organisations(ctx context.Context) ([]marketplace.OrgRow, error)
	RoomDetail(ctx context.Context, id marketplace.ID) (marketplace.RoomDetail, error)
	Photo(ctx context.Context, id marketplace.BlobID) ([]byte, error)
	// PutPhoto stores a photo's bytes, already re-encoded and without metadata.
	PutPhoto(ctx context.Context, jpeg []byte) (marketplace.BlobID, error)
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	room   *marketplace.RoomDetail // that is changed; nil for a new one
	homes  []marketplace.HomeRow
	orgs   []marketplace.OrgRow
	hosts  []listing.Host         // for whom the user may list a room
	policy *marketplace.CapPolicy // in force; nil if there is none

	host hostPage // nil in the full form

	a, was answers
	steps  []step
	at     int
	ready  bool
	saving bool
	saved  bool

	read, keep ui.Latest

	page    *fyne.Container
	header  *xwidget.PageHeader
	body    *fyne.Container
	stepper *xwidget.Stepper
	main    *fyne.Container
	aside   *fyne.Container
	scroll  *xwidget.Scroll
	summary *xwidget.ErrorSummary // of the step that is shown
	store   *xwidget.Button       // stores without going live
}

var (
	_ ui.Leaver   = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
	_ ui.Reloader = (*screen)(nil)
)

// New makes the page for a new room or, with an id, an existing one. The parameter step selects the first step, and
// for names a colleague whose room it is. A host gets the short offer or the checklist unless one of these, or
// whose=other, asks for the full form.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load what it shows.
func (s *screen) Content() fyne.CanvasObject {
	s.store = xwidget.NewButton(xwidget.Secondary, "Save as a draft", func() { s.save(false) })
	s.store.Hide()
	s.header = xwidget.NewPageHeader("List a room", newListingIntro, s.store)
	if !s.route.ID.IsZero() {
		s.header.SetTitle("Edit listing", "")
	}
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…")))
	m := look.PageMargin
	form := xwidget.NewForm(s.next, xwidget.CentreColumn(look.PageWidest, s.body))
	form.OnCtrlS = func() {
		if s.host != nil {
			s.host.submit()
			return
		}
		s.save(false)
	}
	s.scroll = xwidget.NewScroll(xwidget.Inset(0, m, m, m, form))
	s.page = xwidget.NewPageAround(s.header, s.scroll)
	s.load()
	return s.page
}

// pageData is all that the page reads before it begins.
type pageData struct {
	room   *marketplace.RoomDetail
	homes  []marketplace.HomeRow
	orgs   []marketplace.OrgRow
	hosts  []listing.Host
	policy *marketplace.CapPolicy

	contact  marketplace.ContactDetails // the user's own
	approval roomoffer.Approval         // likewise
}

func (s *screen) load() {
	ui.Load(s.desk.Work(), &s.read, s.get, func(k pageData, err error) {
		if err != nil {
			s.fail(marketplace.Sentence(err), xwidget.NewButton(xwidget.Secondary, "Try again", s.load))
			return
		}
		s.begin(k)
	})
}

func (s *screen) get(ctx context.Context) (pageData, error) {
	var k pageData
	id, err := s.roomToShow(ctx)
	if err != nil {
		return k, err
	}
	if !id.IsZero() {
		d, err := s.data.RoomDetail(ctx, id)
		if err != nil {
			return k, err
		}
		k.room = &d
	}
	policies, err := s.data.CapPolicies(ctx)
	if err != nil {
		return k, err
	}
	for i := range policies {
		if policies[i].Now {
			k.policy = &policies[i]
		}
	}
	if k.homes, err = s.data.Homes(ctx); err != nil {
		return k, err
	}
	if k.room == nil {
		if k.hosts, err = listing.ManagedHosts(ctx, s.data, s.desk.Me()); err != nil {
			return k, err
		}
	}
	if k.contact, err = listing.OwnContact(ctx, s.data, s.desk.Me()); err != nil {
		return k, err
	}
	if k.approval, err = safetyforms.Read(ctx, s.data, roomoffer.OwnApproval); err != nil {
		return k, err
	}
	k.orgs, err = s.data.Organisations(ctx)
	return k, err
}

// begin shows the first step, or says why the user cannot list a room.
func (s *screen) begin(k pageData) {
	s.room, s.homes, s.orgs, s.hosts, s.policy = k.room, k.homes, k.orgs, k.hosts, k.policy
	switch {
	case s.room != nil && !s.room.Mine && !s.unfinished():
		s.refuse("You cannot edit this listing", "If something needs changing, contact the host or a recruitment lead at "+
			"their organisation.")
		return
	case s.room == nil && len(s.supplies()) == 0:
		s.refuse("You do not have the host role yet", "Ask your Settle registrar (who manages access) to give you this "+
			"role. You can then list a room in your home.")
		return
	case s.policy == nil:
		s.refuse("The rent cap has not been set yet", "The cap makes sure that every room has a fair rent. "+
			"Ask your coordinator to set it before you list a room.")
		return
	case s.showHostPage(k):
		return
	}
	s.a = answers{Supply: s.supplies()[0], Guests: 1}
	if s.a.For = s.route.GetID("for"); !s.a.For.IsZero() {
		s.a.Supply, s.a.Managed = marketplace.SupplyHome, true
	}
	s.header.SetTitle("List a room", newListingIntro)
	if s.room != nil {
		s.a = answersOf(s.room, s.homes)
		s.header.SetTitle("Edit “"+s.room.Title+"”", s.subtitle())
		s.store.SetText("Save changes")
	} else {
		if own := s.homesFor(&s.a); len(own) > 0 {
			s.a.Home = own[0].Home
		}
		s.a.takeHome(s.homes)
	}
	if s.a.inOwnHome() {
		s.a.Phone, s.a.Email = cmp.Or(s.a.Phone, k.contact.Phone), cmp.Or(k.contact.Email, s.a.Email)
	}
	s.steps = []step{newHomeStep(s), newRoomStep(s), newPriceStep(s), newRulesStep(s), newSafetyStep(s), newPhotosStep(s), newCheckStep(s)}
	for _, st := range s.steps {
		st.write(&s.a)
	}
	s.was = s.gather()
	s.stepper = xwidget.NewStepper(stepNames...)
	s.main, s.aside = xwidget.VBox(look.PageGap), xwidget.VBox(look.PageGap)
	s.body.Objects = []fyne.CanvasObject{s.stepper, xwidget.MainAside(440, 280, look.PageGap, s.main, s.aside)}
	s.stepper.Hidden, s.store.Hidden = s.unfinished(), s.unfinished() // the checklist opens one step at a time
	s.ready = true
	lacks := s.a.missing(s.claimed())
	switch {
	case s.route.Get("step") != "" || s.room == nil:
		s.openStep(stepNamed(s.route.Get("step")))
	case s.room.Reprice:
		s.openStep(stepPrice)
	case len(lacks) > 0:
		s.complete(lacks[0])
	default:
		s.openStep(stepHome)
	}
}

// supplies returns the kinds of room that the user may list.
func (s *screen) supplies() []marketplace.Supply {
	if s.room != nil {
		return []marketplace.Supply{s.room.Facts.Supply}
	}
	var all []marketplace.Supply
	roles := s.desk.Me().Roles
	if roles.Has(marketplace.RoleHost) && s.route.Get("whose") == "" {
		all = append(all, marketplace.SupplyHome)
	}
	if roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		all = append(all, marketplace.SupplyTrust, marketplace.SupplyUniversity)
	}
	return all
}

// homesFor returns the homes that a room can be in: the user's own, the colleague's, or the organisation's buildings.
func (s *screen) homesFor(a *answers) []marketplace.HomeRow {
	var all []marketplace.HomeRow
	for _, h := range s.homes {
		fits := h.Facts.Host.IsZero() && h.Owner.IsZero() && !h.Private && h.Facts.Org == cmp.Or(a.Org, s.desk.Me().Org)
		switch {
		case a.inOwnHome():
			fits = h.Facts.Host == s.desk.Me().Person
		case a.Managed:
			fits = h.Facts.Host.IsZero() && !a.For.IsZero() && h.Owner == a.For
		}
		if fits || s.room != nil && h.Home == s.room.Facts.Home {
			all = append(all, h)
		}
	}
	return all
}

// claimed is false for a room that an import brought and whose host has yet to claim it.
func (s *screen) claimed() bool {
	return s.room == nil || s.room.Facts.Supply != marketplace.SupplyHome || !s.room.Facts.Host.IsZero()
}

// subtitle describes the state of the room being changed.
func (s *screen) subtitle() string {
	d := s.room
	switch {
	case d.Reprice:
		return "The rent is over the current cap of " + d.CapWeek.Week() + ". Lower the rent so that leads can request the room again."
	case d.Facts.Pending:
		return "This room was imported from your organisation’s list of rooms. " +
			"Complete the listing so that guests know what to expect."
	case d.StateNow == marketplace.RoomLive:
		return "This listing is live, so changes appear as soon as you save them. The rent for agreed bookings does not change."
	case d.StateNow == marketplace.RoomDraft:
		return "This listing is a draft. It does not appear in searches yet."
	}
	return "This listing’s status is “" + d.StateNow.Label() + "”. Nobody can request the room at the moment."
}

func (s *screen) refuse(title, sentence string) {
	s.body.Objects = []fyne.CanvasObject{xwidget.NewCard(xwidget.NewEmptyState(look.IconRooms, title, sentence,
		xwidget.NewButton(xwidget.Secondary, "Go back", s.desk.Back)))}
	s.page.Refresh()
}

func (s *screen) fail(sentence string, action fyne.CanvasObject) {
	s.body.Objects = []fyne.CanvasObject{xwidget.NewBanner(xwidget.BannerError, "", sentence, action)}
	s.page.Refresh()
}

// gather returns what the steps hold now.
func (s *screen) gather() answers {
	a := s.a
	for _, st := range s.steps {
		st.read(&a)
	}
	return a
}

// Leave asks before what was filled in is lost.
func (s *screen) Leave() string {
	if s.host != nil {
		return s.host.unsaved()
	}
	if !s.ready || s.saved || reflect.DeepEqual(s.gather(), s.was) {
		return ""
	}
	if s.room != nil {
		return "You have not saved your changes to this listing. Select “Save changes” to keep them."
	}
	return "You have not saved this listing. Select “Save as a draft” to finish it later."
}

func (s *screen) today() marketplace.Date { return marketplace.DateOf(s.desk.Now()) }

// rule returns what the law says today.
func (s *screen) rule(keys ...string) string { return marketplace.RuleText(s.today(), keys...) }
