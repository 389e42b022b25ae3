package listroom

import (
	"cmp"
	"context"
	"reflect"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
)

// Data is what the page reads, and where photos are kept.
type Data interface {
	listing.HostSource
	offering.Rooms
	ui.ContactSource
	Homes(ctx context.Context) ([]rooms.HomeRow, error)
	CapPolicies(ctx context.Context) ([]rooms.CapPolicy, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)
	// PutPhoto stores a photo's bytes, already re-encoded and without metadata.
	PutPhoto(ctx context.Context, jpeg []byte) (core.BlobID, error)
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	pageData

	a, was answers
	steps  []step
	ready  bool
	saving bool
	saved  bool

	sharedWith []string // the other rooms that this save gives its dates to

	read, keep ui.Latest
	capRead    ui.Latest

	page        *fyne.Container
	header      *xwidget.PageHeader
	body        *fyne.Container
	folds       []*xwidget.Details // by step; nil for one that is always open
	optional    *xwidget.Details   // around those folds, or nil
	scroll      *xwidget.Scroll
	summary     *xwidget.ErrorSummary
	main, other *xwidget.Button // the other one saves without publishing
	another     *xwidget.Button
	nextForm    ui.Route // the empty form that follows this save, if any
}

var (
	_ ui.Leaver   = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Dropper  = (*screen)(nil)
	_ ui.Reloader = (*screen)(nil)
)

// New makes the page for a new room or, with an id, an existing one. The parameter step opens a part of it, and for
// names the host. With whose, such as whose=new, the form starts with a new host.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load what it shows.
func (s *screen) Content() fyne.CanvasObject {
	s.main = xwidget.NewButton(xwidget.Primary, "", func() { s.save(s.publishes()) })
	s.other = xwidget.NewButton(xwidget.Secondary, "", func() { s.save(false) })
	s.another = xwidget.NewButton(xwidget.Secondary, "Save and add another", s.saveAndAddAnother)
	s.main.Hidden, s.other.Hidden, s.another.Hidden = true, true, true
	s.header = xwidget.NewPageHeader("Offer a room", "")
	if !s.route.ID.IsZero() {
		s.header.SetTitle("Edit listing", "")
	}
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…")))
	m := look.PageMargin
	// Enter must not publish a room that was paused.
	form := xwidget.NewForm(func() { s.save(s.room == nil && s.publishes()) }, xwidget.CentreColumn(look.PageWidest, s.body))
	s.scroll = xwidget.NewScroll(xwidget.Inset(0, m, look.Space8, m, form))
	s.page = xwidget.WithButtons(xwidget.NewPageAround(s.header, s.scroll), xwidget.ButtonRow(s.main, s.another, s.other))
	s.load()
	return s.page
}

// pageData is all that the page reads before it begins.
type pageData struct {
	room   *rooms.RoomDetail  // nil for a new one
	others []rooms.RoomDetail // in the same house
	homes  []rooms.HomeRow
	orgs   []members.OrgRow
	hosts  []listing.Host
	policy *rooms.CapPolicy

	contact  members.ContactDetails // the user's own
	approval offering.Approval      // likewise
	checks   safety.Checks          // that a host needs

	coordinators []string // if the user needs one to add a host
}

func (s *screen) load() {
	ui.Load(s.desk.Work(), &s.read, s.get, func(k pageData, err error) {
		if err != nil {
			s.fail(core.Sentence(err), xwidget.NewButton(xwidget.Secondary, "Try again", s.load))
			return
		}
		s.begin(k)
	})
}

// reloadCap applies a cap that a coordinator changes while the form is open.
func (s *screen) reloadCap() {
	if len(s.steps) == 0 {
		return
	}
	ui.Load(s.desk.Work(), &s.capRead, s.data.CapPolicies, func(policies []rooms.CapPolicy, _ error) { // saving checks it again
		for i, p := range policies {
			if p.Now && s.policy != nil && (p.Ref != s.policy.Ref || p.Ceiling != s.policy.Ceiling) {
				s.policy = &policies[i]
				s.arrange()
			}
		}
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
	if k.room != nil {
		if k.others, err = offering.SameHouse(ctx, s.data, k.room); err != nil {
			return k, err
		}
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
	if k.room == nil && s.leads() && !s.mayAddHost() {
		if k.coordinators, err = coordinatorsIn(ctx, s.data); err != nil {
			return k, err
		}
	}
	if k.contact, err = listing.OwnContact(ctx, s.data, s.desk.Me()); err != nil {
		return k, err
	}
	if k.approval, err = safety.ReadAll(ctx, s.data, offering.OwnApproval); err != nil {
		return k, err
	}
	rules, err := safety.ReadAll(ctx, s.data, safety.PolicyOf)
	if err != nil {
		return k, err
	}
	k.checks = rules.Host
	k.orgs, err = s.data.Organisations(ctx)
	return k, err
}

// begin shows the questions, or says why the user cannot list a room.
func (s *screen) begin(k pageData) {
	s.pageData, s.ready, s.saving, s.saved = k, false, false, false
	switch {
	case s.room != nil && !s.room.Mine && !s.listedForMe():
		s.refuse("You cannot edit this listing", "If something needs changing, contact the host or a recruitment lead at "+
			"their organisation.")
		return
	case s.room == nil && !s.leads() && !s.desk.Me().Roles.Has(core.RoleHost):
		s.refuse("You do not have the host role yet", "Ask your Settle registrar (who manages access) to give you this "+
			"role. You can then offer a room in your home.")
		return
	case s.policy == nil:
		s.refuse("The rent cap has not been set yet", "The cap makes sure that every room has a fair rent. "+
			"Ask your coordinator to set it before you offer a room.")
		return
	}
	s.a = answers{Guests: 1}
	if s.room != nil {
		s.open(s.room.ID)
		s.a = s.storedAnswers()
		s.header.SetTitle(s.title(), s.subtitle())
	}
	s.steps = []step{newHostStep(s), newHomeStep(s), newLivingStep(s), newSafetyStep(s), newRoomStep(s), newRulesStep(s), newPhotosStep(s)}
	for _, st := range s.steps {
		st.write(&s.a)
	}
	s.layOut()
	for _, i := range s.stepsToOpen() {
		s.openStep(i)
	}
	s.was, s.ready = s.gather(), true
	s.arrange()
	s.scroll.ScrollToTop()
	s.Shown()
}

func (s *screen) storedAnswers() answers {
	a := answersOf(s.room, s.homes)
	if s.listedForMe() {
		a.Managed, a.For = false, core.ID{}
	}
	return a
}

func (s *screen) listedForMe() bool { return offering.ListedFor(&s.room.Room, s.desk.Me().Actor) }

func (s *screen) leads() bool {
	return s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// homesFor returns the homes that a room can be in: the user's own, the colleague's, or the organisation's buildings.
func (s *screen) homesFor(a *answers) []rooms.HomeRow {
	var all []rooms.HomeRow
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

func (s *screen) title() string {
	if s.unfinished() {
		return "Before your first guest"
	}
	return "Edit “" + rooms.RoomName(s.room.Title, s.room.HostName) + "”"
}

// headNewRoom follows whose room it is, because only a host's own offer has a second step.
func (s *screen) headNewRoom() {
	title, line := "Offer a room", "A host does not need a computer. You can add safety checks and other details later."
	if s.route.Get("whose") == "new" { // as its button says
		title = "Add a room"
	}
	if s.a.inOwnHome() {
		line = "Step 1 of 2. Next, you add safety checks and publish. You decide which guests to accept."
	}
	s.header.SetTitle(title, line)
}

// subtitle describes the state of the room being changed.
func (s *screen) subtitle() string {
	d := s.room
	switch {
	case d.Reprice:
		return "The rent is over the current cap of " + d.CapWeek.Week() + ". Lower the rent so that leads can request the room again."
	case s.listedForMe():
		return "Your trust added “" + d.Title + "” for you. Once you save, you manage it and answer requests yourself."
	case s.unfinished():
		return "Step 2 of 2. " + d.Title + ". " + offering.Availability(&d.Room, s.today())
	case d.Facts.Pending:
		return "Complete the safety checks and permission before a guest travels."
	case d.StateNow == core.RoomLive:
		return "This listing is live, so changes appear as soon as you save them. The rent for agreed bookings does not change."
	case d.StateNow == core.RoomDraft:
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
	if !s.ready || s.saved || reflect.DeepEqual(s.gather(), s.was) {
		return ""
	}
	return "You have not saved your answers about this room."
}

func (s *screen) today() core.Date { return core.DateOf(s.desk.Now()) }

// rule returns what the law says today.
func (s *screen) rule(keys ...string) string { return rooms.RuleText(s.today(), keys...) }
