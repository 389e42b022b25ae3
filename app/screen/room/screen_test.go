package room_test

import (
	"cmp"
	"context"
	"net/url"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/room"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

const quietTitle = "Quiet double room near the hospital"

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) core.Date { return core.NewDate(2027, month, day) }

// fortnight is the stay that the lead is looking for.
var fortnight = core.Range{From: on(2, 1), To: on(2, 15)}

// quietRoom is a room in Guildford whose host has a computer, and a guest who needs it for the fortnight.
type quietRoom struct {
	*smallscheme.Scheme
	host      *storetest.Computer
	id, ngozi core.ID
}

func newQuietRoom(t *testing.T, edit ...func(*rooms.ListRoom)) *quietRoom {
	t.Helper()
	q := &quietRoom{Scheme: smallscheme.New(t)}
	q.host = q.Join("Amara Obi", "RA2", core.RoleHost)
	q.id = q.Room(q.host.Person, append(edit, describe)...)
	q.ngozi = q.Do(q.Founder, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Site: "RA201", Group: "nurse", At: core.InstantOf(fortnight.From.Time().Add(10 * time.Hour)), Airport: "LHR", Nights: 14, Needs: core.NeedQuiet,
		},
		Personal: core.Personal{Given: "Ngozi", Family: "Adeyemi"},
	}).Subjects[0]
	return q
}

func describe(c *rooms.ListRoom) {
	c.Week, c.Declared = 96_00, core.Declaration{Premises: core.MainHome, Consents: true}
	c.Facts.Features = core.Lock | core.Wifi | core.Kitchen | core.Desk | core.Washer | core.Linen | core.NoSmoking | core.BusNearby
	c.Facts.Included = core.IncludesBills | core.IncludesCouncilTax | core.IncludesInternet
	c.Facts.Household.Languages = []string{"en", "ml"}
	c.Facts.MinNights, c.Facts.MaxNights, c.Facts.NoticeDays = 7, 90, 3
	c.Words = rooms.RoomWords{
		Title:       quietTitle,
		Description: "A calm, light room at the back of the house, ten minutes on foot from the Royal Surrey. You have a desk, a lock on your door and your own shelf in the fridge.",
		HouseRules:  "No smoking in the house. Please be quiet after 22:00. Guests by arrangement.",
	}
}

// fillCalendar adds another trust's request, blocked nights and a confirmed stay. It returns the lead who booked that stay.
func (q *quietRoom) fillCalendar() *storetest.Computer {
	mei := q.Do(q.Founder, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RTP", Group: "ahp", At: core.InstantOf(on(2, 8).Time().Add(10 * time.Hour)), Nights: 7},
		Personal: core.Personal{Given: "Mei", Family: "Lin"},
	}).Subjects[0]
	q.Do(q.Founder, bookings.RequestBooking{Room: q.id, Arrivals: []core.ID{mei}, Dates: core.Range{From: on(2, 8), To: on(2, 15)}})
	q.block(core.Range{From: on(2, 20), To: on(2, 25)})
	april := on(4, 5) - q.Today()
	lead := q.Join("Lea Lead", "RXX", core.RoleLead)
	q.As(lead).Book(q.id, q.As(lead).Guest("Jun", int(april)), april)
	return lead
}

func (q *quietRoom) block(nights core.Range) {
	q.Do(q.host, rooms.BlockDates{Room: q.id, Ranges: []core.Range{nights}})
}

func (q *quietRoom) addPhotos() {
	for n, caption := range []string{"The bed by the window", "", "The desk"} {
		q.Photo(q.id, byte(n), caption)
	}
}

// searched is the route that a search for the fortnight gives to a room.
func searched(id core.ID) ui.Route {
	return ui.ToID(ui.PageRoom, id).Set("near", "RA201").Set("arrive", "2027-02-01").Set("leave", "2027-02-15")
}

func (q *quietRoom) route() ui.Route    { return searched(q.id) }
func (q *quietRoom) forNgozi() ui.Route { return q.route().SetID("arrival", q.ngozi) }
func (q *quietRoom) undated() ui.Route  { return q.route().Set("arrive", "").Set("leave", "") }

// window shows a room's page.
type window struct {
	*uitest.Desk
	screen ui.Screen
}

func open(s *smallscheme.Scheme, at *storetest.Computer, r ui.Route) window {
	d := s.Desk(at)
	screen := room.New(d, at.Store, r)
	d.Put(screen)
	return window{d, screen}
}

// open shows the page to the founder, who is a lead and coordinator.
func (q *quietRoom) open(r ui.Route) window { return open(q.Scheme, q.Founder, r) }

func (w window) reload() { w.screen.(ui.Reloader).Reload(core.Change{}) }

func (w window) press(t *testing.T, button string) {
	t.Helper()
	uitest.Press(t, w.Desk, button)
}

// requestForm opens the form, and returns its content.
func (w window) requestForm(t *testing.T) fyne.CanvasObject {
	t.Helper()
	w.press(t, "Request this room")
	expect.Equal(t, w.LastDialog().Title, "Request “"+quietTitle+"”")
	form := w.LastDialog().Content
	form.Resize(fyne.NewSize(500, 900))
	return form
}

func (w window) send(t *testing.T) {
	t.Helper()
	uitest.Answer(t, w.Desk, "Send request")
}

// sendRequest asks for the room for Ngozi from its page.
func (q *quietRoom) sendRequest() window {
	q.T.Helper()
	w := q.open(q.forNgozi())
	w.requestForm(q.T)
	w.send(q.T)
	return w
}

// request returns the only request for the room.
func (q *quietRoom) request() bookings.BookingDetail {
	q.T.Helper()
	rows, err := q.Founder.Bookings(q.T.Context(), bookings.BookingFilter{Room: q.id, States: []core.BookingState{core.StateRequested}})
	expect.NoError(q.T, err)
	expect.Len(q.T, rows, 1)
	return q.Booking(rows[0].Booking)
}

func TestThePageSaysWhatTheRoomIs(t *testing.T) {
	q := newQuietRoom(t)
	page := q.open(q.route()).Page()
	uitest.Wants(t, page, quietTitle, "£96.00 a week, £192.00 for 14 nights. To Royal Surrey County Hospital: travel time not checked. GU2, Guildford.",
		"or £13.71 a night", "1 February 2027 to 15 February 2027", "£192.00 for 14 nights", "Available on these nights",
		"£21.71 a week under the cap for Guildford", "The cap is 90% of an estimated average",
		"30% of rents in the area were below £118.52 a week", "Lock on the door", "Double bed",
		"2 adults, who speak English and", "Bills, council tax and internet", "Stays of 7 to 90 nights", "No smoking in the house.",
		"Excluded occupier", "reasonable notice", "Right to rent", "4 January 2027", "The host must check every adult", "Amara Obi", "Royal Surrey NHS Foundation Trust",
		"You can see the address and phone number once a booking is confirmed.", "Suspend this room")
	uitest.Lacks(t, page, "Edit listing", "Incomplete listing")
}

func TestRoomsThatCannotBeAskedFor(t *testing.T) {
	q := newQuietRoom(t)
	closed := func(r ui.Route, why string) {
		t.Helper()
		page := q.open(r).Page()
		uitest.Wants(t, page, why, "Not currently offered")
		uitest.Lacks(t, page, "Request this room", "Book this room", "Available on these nights")
	}
	draft := q.Room(q.Member("Ruth Adams"), func(c *rooms.ListRoom) { c.Live = false })
	closed(searched(draft), "not published yet")

	q.Do(q.host, rooms.PriceRoom{Room: q.id, Week: 115_00})
	q.LowerCap()
	closed(q.route(), "£115.00 a week is over the current cap of £104.63 a week.")
	q.Do(q.host, rooms.PriceRoom{Room: q.id, Week: 96_00})

	q.Now = q.Now.AddDate(0, 7, 0)
	autumn := q.route().Set("arrive", "2027-09-01").Set("leave", "2027-09-15")
	closed(autumn, "more than 6 months since the host confirmed that this room is available")
	q.Do(q.Founder, rooms.SetListingState{Room: q.id, To: core.RoomSuspended, Reason: core.ReasonHomeRepairs})
	closed(autumn, "A coordinator has suspended this room. Reason: repairs in the home.")
	q.Do(q.Founder, rooms.SetListingState{Room: q.id, To: core.RoomPaused})
	closed(autumn, "The host has paused this listing.")
	q.Do(q.host, rooms.SetListingState{Room: q.id, To: core.RoomRetired})
	closed(autumn, "no longer offered")
}

func TestNightsThatDoNotSuit(t *testing.T) {
	q := newQuietRoom(t)
	q.block(core.Range{From: on(2, 20), To: on(2, 25)})
	for _, tc := range []struct {
		name, arrive, leave string
		want                []string
	}{
		{"taken", "2027-02-14", "2027-02-23", []string{"Some nights are not available", "It is available for the same length of stay from 25 February 2027."}},
		{"free at first, then taken", "2027-02-04", "2027-02-23", []string{"Some nights are not available", "It is available for the same length of stay from 25 February 2027."}},
		{"too few", "2027-02-01", "2027-02-04", []string{"You cannot request these nights", "The minimum stay in this room is 7 nights"}},
		{"too many", "2027-03-01", "2027-07-01", []string{"You cannot request these nights", "The maximum stay in this room is 90 nights"}},
		{"too soon", "2027-01-06", "2027-01-16", []string{"Phone the host first", "at least 3 days before a stay starts. The first night must be 8 January 2027 or later."}},
		{"past", "2026-12-01", "2026-12-12", []string{"The first night (1 December 2026) is in the past."}},
		{"none chosen", "", "", []string{"Select nights in the calendar", "in the 28 days before the first night"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			page := q.open(q.route().Set("arrive", tc.arrive).Set("leave", tc.leave)).Page()
			uitest.Wants(t, page, tc.want...)
			uitest.Lacks(t, page, "Available on these nights")
		})
	}
}

func (w window) calendar() *xwidget.OccupancyCalendar {
	return uitest.All[*xwidget.OccupancyCalendar](w.Page())[0]
}

func TestPhotosHaveTheirCaptions(t *testing.T) {
	q := newQuietRoom(t)
	q.addPhotos()
	var captions []string
	for _, photo := range uitest.All[*xwidget.Gallery](q.open(ui.ToID(ui.PageRoom, q.id)).Page())[0].Items {
		captions = append(captions, photo.Caption)
	}
	expect.Equal(t, captions, []string{"The bed by the window", "", "The desk"})
}

func TestAskingForAnArrival(t *testing.T) {
	q := newQuietRoom(t)
	earlier := q.Book(q.Room(q.Member("Ruth Adams")), q.ngozi, fortnight.From-q.Today())
	w := q.open(q.forNgozi().SetID("instead", earlier))
	form := w.requestForm(t)
	uitest.Wants(t, form, "Who will stay?", "Ngozi Adeyemi", "1 February 2027", "15 February 2027", "The total rent is £192.00 (£96.00 a week).",
		"needs to rest after night shifts, so ask the host whether the home is quiet during the day")
	uitest.All[*xwidget.TextField](form)[0].SetText("Works nights at first.")
	expect.Equal(t, w.LastDialog().Verbs[1].Do(), false, "the dialog must not close before the request is saved")

	b := q.request()
	expect.Equal(t, b.Fold.Facts.People, []core.ID{q.ngozi})
	expect.Equal(t, b.Dates, fortnight)
	expect.Equal(t, b.Note, "Works nights at first.")
	expect.Equal(t, w.Done[0].(bookings.RequestBooking).Instead, earlier)
	expect.Equal(t, w.LastDialog().Closed, true)
	expect.Equal(t, w.Toasts, []string{"You have requested “" + quietTitle + "” for Ngozi Adeyemi."})
	uitest.Wants(t, w.Page(), "You have requested this room for Ngozi Adeyemi from 1 February 2027 to 15 February 2027, 14 nights",
		"The host has until 8 January 2027, 12:00 to answer.")
	uitest.Lacks(t, w.Page(), "Request this room")
	w.press(t, "View booking")
	expect.Equal(t, w.Routes, []ui.Route{ui.ToID(ui.PageBooking, b.Booking)})
}

// TestTheOpenFormFollowsTheRoom has the host change the rent and block nights while a lead writes the request.
func TestTheOpenFormFollowsTheRoom(t *testing.T) {
	q := newQuietRoom(t)
	w := q.open(q.forNgozi())
	form := w.requestForm(t)
	note := uitest.All[*xwidget.TextField](form)[0]
	note.SetText("Works nights")
	q.Do(q.host, rooms.PriceRoom{Room: q.id, Week: 98_00})
	w.reload()
	uitest.Wants(t, form, "The total rent is £196.00 (£98.00 a week).")
	q.block(core.Range{From: on(2, 4), To: on(2, 5)})
	w.reload()
	uitest.Wants(t, form, "Some of these nights are not available. Select different dates.")
	expect.Equal(t, note.Text(), "Works nights")
}

func TestWhatIsMissingStandsAtItsField(t *testing.T) {
	q := newQuietRoom(t)
	mei := q.Guest("Mei", 29)
	w := q.open(q.undated())
	form := w.requestForm(t)
	w.send(t)
	uitest.Wants(t, form, "Error: Select who will stay.", "Error: Enter the dates of the stay.")
	expect.Len(t, w.Done, 0)
	uitest.Choose(t, w.Desk, "Mei Example")
	uitest.Wants(t, form, "3 February 2027", "3 March 2027") // as this arrival needs them
	w.send(t)
	expect.Equal(t, q.request().Fold.Facts.People, []core.ID{mei})
}

func TestARefusalIsASentenceInTheForm(t *testing.T) {
	q := newQuietRoom(t)
	for name, refusal := range map[string]*core.Error{
		"of the nights": core.Errorf(core.NotFree, "The room is not free for all nights. It is free from 25 February 2027.").On("dates"),
		"of the people": core.Errorf(core.Refused, "Ngozi Adeyemi has a room on some of these nights already.").On("arrivals"),
		"of the note":   core.Errorf(core.Invalid, "The note is too long.").On("note"),
		"of the rent":   core.Errorf(core.OverCap, "The rent of this room is over the cap now in force."),
	} {
		w := q.open(q.forNgozi())
		store, form := w.Do, w.requestForm(t)
		w.Do = func(command.Command) (command.Receipt, error) { return command.Receipt{}, refusal }
		expect.Equal(t, w.LastDialog().Verbs[1].Do() || w.LastDialog().Closed, false, name)
		uitest.Wants(t, form, refusal.Message)

		w.Do = store
		w.send(t)
		uitest.Lacks(t, form, refusal.Message)
		expect.Equal(t, w.LastDialog().Closed, true, name)
		q.Do(q.Founder, bookings.WithdrawBooking{Booking: q.request().Booking})
	}
}

func TestTwoMayShare(t *testing.T) {
	q := newQuietRoom(t, func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	mei := q.Guest("Mei", 27)
	w := q.open(q.forNgozi())
	form := w.requestForm(t)
	uitest.Wants(t, form, "Who will share the room?", "Nobody else")
	uitest.All[*xwidget.Select](form)[1].SetValue(mei.String())
	w.send(t)
	expect.Equal(t, q.request().Fold.Facts.People, []core.ID{q.ngozi, mei})
}

func TestALeadAsksOnlyForTheirOwnArrivalsWhoNeedABed(t *testing.T) {
	q := newQuietRoom(t)
	lead := q.Join("Tom Price", "RTP", core.RoleLead)
	other := q.As(lead)
	other.Book(q.Room(q.Member("Ruth Adams")), other.Guest("Jun", 27), 27)
	w := open(q.Scheme, lead, q.route())
	uitest.Lacks(t, w.Page(), "For coordinators")
	w.SayYes = true
	w.press(t, "Request this room")
	expect.Len(t, w.Asked, 1)
	expect.Equal(t, w.Asked[0].Title, "Nobody is waiting for a room")
	expect.Equal(t, w.Routes, []ui.Route{ui.To(ui.PageArrivals)})

	other.Guest("Mei", 27)
	offered := uitest.All[*xwidget.Select](w.requestForm(t))[0].Options
	expect.Len(t, offered, 1)
	expect.Equal(t, offered[0].Label, "Mei Example")
	uitest.Lacks(t, open(q.Scheme, q.host, q.route()).Page(), "Request this room", "For coordinators")
}

// outbox is the app with a mail program that takes or refuses links.
type outbox struct {
	fyne.App
	opened []*url.URL
	err    error
}

func (o *outbox) OpenURL(u *url.URL) error {
	o.opened = append(o.opened, u)
	return o.err
}

func TestTheLetterToTheHost(t *testing.T) {
	q := newQuietRoom(t)
	q.Do(q.host, amend.SetContact{Email: new("host@example.org")})
	w := q.sendRequest()
	before := fyne.CurrentApp()
	mail := &outbox{App: before}
	fyne.SetCurrentApp(mail)
	t.Cleanup(func() { fyne.SetCurrentApp(before) })

	uitest.Wants(t, w.Page(), "on the Requests page")
	w.press(t, "Email the host")
	verbs := w.LastDialog().Verbs
	verbs[1].Do()
	expect.Len(t, mail.opened, 1)
	expect.Contains(t, mail.opened[0].String(), "mailto:host@example.org?subject=")
	verbs[0].Do()
	text := before.Clipboard().Content()
	for _, want := range []string{
		"Hello Amara,\n\nCould a nurse stay with you for 14 nights?", "Arrives: Monday 1 February 2027", "Rent: £96 a week including bills",
		"Who pays: Not recorded yet", "Recruitment lead: Maya Okafor, Royal Surrey",
	} {
		expect.Contains(t, text, want)
	}
	expect.Lacks(t, text, "Ngozi")

	mail.err = core.Errorf(core.Unavailable, "no mail")
	expect.Equal(t, verbs[1].Do(), false)
	expect.Contains(t, core.Sentence(w.Failed[0]), "Copy the text")
}

func TestARequestThatWasTakenBack(t *testing.T) {
	q := newQuietRoom(t)
	w := q.sendRequest()
	uitest.Wants(t, w.Page(), "You have requested this room")
	q.Do(q.Founder, bookings.WithdrawBooking{Booking: q.request().Booking})
	w.reload()
	uitest.Lacks(t, w.Page(), "You have requested this room")
}

// incomplete makes a room one that was imported without its safety dates.
func incomplete(c *rooms.ListRoom) {
	c.Facts.Pending, c.Facts.Import, c.Safety = true, core.ImportKey(core.AggregateRoom, "list", "R1"), rooms.RoomSafety{}
}

func TestALeadChangesAListingThatTheyManage(t *testing.T) {
	s := smallscheme.New(t)
	id := s.Room(s.Member("Ruth Adams"), incomplete)
	w := open(s, s.Founder, searched(id))
	uitest.Wants(t, w.Page(), "Address (shared with a guest’s leads", "Lane, Guildford GU2 7XX", "Incomplete listing", "the dates of the safety checks")
	w.press(t, "Edit listing")
	expect.Equal(t, w.Routes, []ui.Route{ui.ToID(ui.PageListRoom, id)})
}

func TestTheHostChangesTheListing(t *testing.T) {
	q := newQuietRoom(t)
	w := open(q.Scheme, q.host, q.route())
	uitest.Wants(t, w.Page(), "Address (shared with a guest’s leads", "Lane, Guildford GU2 7XX")
	w.press(t, "Edit listing")
	expect.Equal(t, w.Routes, []ui.Route{ui.ToID(ui.PageListRoom, q.id)})
}

func TestResidencesHaveNoLodgers(t *testing.T) {
	s := smallscheme.New(t)
	s.Do(s.Founder, members.RecordOrganisation{Code: "UNIS", Name: "University of Surrey", Type: core.OrgUniversity})
	id := s.Room(s.Founder.Person, func(c *rooms.ListRoom) {
		c.Facts.Supply, c.Facts.HostOrg, c.Facts.Home = core.SupplyUniversity, "UNIS", core.ID{}
	})
	page := open(s, s.Founder, searched(id)).Page()
	uitest.Wants(t, page, "No right to rent check is needed", "University of Surrey", "University residence", "About the property")
	uitest.Lacks(t, page, "Excluded occupier")
}

// unreadable cannot read a room while it has an error.
type unreadable struct {
	*sqlite.Store
	err error
}

func (s *unreadable) RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error) {
	detail, err := s.Store.RoomDetail(ctx, id)
	return detail, cmp.Or(s.err, err)
}

func TestARoomThatCannotBeShown(t *testing.T) {
	q := newQuietRoom(t)
	uitest.Wants(t, q.open(ui.ToID(ui.PageRoom, core.ID{9})).Page(), "Room not found", "Check the list again.")

	d, store := q.Desk(q.Founder), &unreadable{q.Founder.Store, core.Errorf(core.Unavailable, "The disk cannot be read. Try again.")}
	d.Put(room.New(d, store, q.route()))
	uitest.Wants(t, d.Page(), "The room could not be loaded", "The disk cannot be read. Try again.")
	store.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), quietTitle, "Request this room")
}

func TestReloadKeepsTheChosenNights(t *testing.T) {
	q := newQuietRoom(t)
	w := q.open(q.route())
	calendar := w.calendar()
	calendar.OnRange(on(2, 1).Time(), on(2, 9).Time())
	q.Do(q.host, rooms.PriceRoom{Room: q.id, Week: 90_00})
	w.reload()
	uitest.Wants(t, w.Page(), "£102.86 for 8 nights", "£90.00 a week")
	expect.Equal(t, w.calendar() == calendar, true, "the calendar must be reused")
	paragraphs := len(w.screen.(ui.Helper).Help())
	expect.AtLeast(t, paragraphs, 3)
	expect.AtMost(t, paragraphs, 6)
}

func TestARouteOpensTheRequestFormOnce(t *testing.T) {
	q := newQuietRoom(t)
	w := q.open(q.forNgozi().Set("do", "request"))
	w.reload()
	expect.Len(t, w.Dialogs, 1)
	expect.Len(t, w.Done, 0)
}
