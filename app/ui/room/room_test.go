package room_test

import (
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

// sent is the booking that a request from the page comes to.
func sent() marketplace.BookingDetail {
	return marketplace.BookingDetail{
		BookingRow: marketplace.BookingRow{
			RoomTitle: "Quiet double room near the hospital",
			Booking:   id(80), Room: id(1), State: marketplace.StateRequested, Guest: "Ngozi Adeyemi", People: 1, Group: "nurse", Week: 9600, HostName: "Amara Obi",
			Dates: marketplace.Range{From: dec(7), To: dec(21)}, Deadline: marketplace.InstantOf(time.Date(2026, 11, 24, 9, 0, 0, 0, time.UTC)),
		},
		HostEmail: "host@example.org",
	}
}

func TestThePageSaysWhatTheRoomIs(t *testing.T) {
	_, _, page := open(t, quietRoom(), route)
	uitest.Wants(t, page, "Quiet double room near the hospital", "£96.00 a week, £192.00 for 14 nights. To Royal Surrey County Hospital: travel time not checked. GU2, Guildford.",
		"or £13.71 a night", "7 December 2026 to 21 December 2026", "£192.00 for 14 nights", "Available on these nights",
		"Someone else has requested some of these nights", "£21.71 a week under the cap for Guildford", "The cap is 90 % of an estimated average",
		"30% of rents in the area were below £115.07 a week", "Lock on the door", "Double bed",
		"2 adults, who speak English and", "Bills, council tax and internet", "Stays of 7 to 90 nights", "No smoking in the house.",
		"Excluded occupier", "reasonable notice", "Right to rent", "9 November 2026", "The host must check every adult", "Amara Obi", "Royal Surrey NHS Foundation Trust",
		"You can see the address and phone number once a booking is confirmed.", "Suspend this room")
	uitest.Lacks(t, page, "Edit listing", "Incomplete listing")
}

func TestRoomsThatCannotBeAskedFor(t *testing.T) {
	for _, tc := range []struct {
		name string
		is   func(*marketplace.RoomDetail)
		want string
	}{
		{"paused", func(d *marketplace.RoomDetail) { d.StateNow = marketplace.RoomPaused }, "The host has paused this listing."},
		{"lapsed", func(d *marketplace.RoomDetail) { d.StateNow = marketplace.RoomLapsed }, "more than 6 months since the host confirmed that this room is available"},
		{"draft", func(d *marketplace.RoomDetail) { d.StateNow = marketplace.RoomDraft }, "not published yet"},
		{"retired", func(d *marketplace.RoomDetail) { d.StateNow = marketplace.RoomRetired }, "no longer offered"},
		{"suspended", func(d *marketplace.RoomDetail) {
			d.StateNow, d.Reason = marketplace.RoomSuspended, marketplace.ReasonSafety
		}, "A coordinator has suspended this room. Reason: a safety concern."},
		{"over the cap", func(d *marketplace.RoomDetail) { d.Reprice, d.Week = true, 12500 }, "£125.00 a week is over the current cap of £117.71 a week."},
	} {
		t.Run(tc.name, func(t *testing.T) {
			m := quietRoom()
			tc.is(&m.room)
			_, _, page := open(t, m, route)
			uitest.Wants(t, page, tc.want, "Not currently offered")
			uitest.Lacks(t, page, "Request this room", "Available on these nights")
		})
	}
}

func TestNightsThatDoNotSuit(t *testing.T) {
	for _, tc := range []struct {
		name, arrive, leave string
		want                []string
	}{
		{"taken", "2026-12-20", "2026-12-29", []string{"Some nights are not available", "It is available for the same length of stay from 31 December 2026."}},
		{"free at first, then taken", "2026-12-10", "2026-12-29", []string{"Some nights are not available", "It is available for the same length of stay from 31 December 2026."}},
		{"too few", "2026-12-07", "2026-12-10", []string{"You cannot request these nights", "The minimum stay in this room is 7 nights"}},
		{"too many", "2027-02-01", "2027-06-01", []string{"You cannot request these nights", "The maximum stay in this room is 90 nights"}},
		{"too soon", "2026-11-22", "2026-12-02", []string{"Phone the host first", "at least 3 days before a stay starts. The first night must be 24 November 2026 or later."}},
		{"past", "2026-11-01", "2026-11-12", []string{"The first night (1 November 2026) is in the past."}},
		{"none chosen", "", "", []string{"Select nights in the calendar", "in the 28 days before the first night"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, _, page := open(t, quietRoom(), route.Set("arrive", tc.arrive).Set("leave", tc.leave))
			uitest.Wants(t, page, tc.want...)
			uitest.Lacks(t, page, "Available on these nights")
		})
	}
}

func TestNightsAreChosenInTheCalendar(t *testing.T) {
	d, _, page := open(t, quietRoom(), route.Set("arrive", "").Set("leave", ""))
	calendar := uitest.All[*xwidget.OccupancyCalendar](page)[0]
	calendar.OnRange(dec(1).Time(), dec(9).Time())
	uitest.Wants(t, page, "1 December 2026 to 9 December 2026", "£109.71 for 8 nights", "Available on these nights")
	if r := d.Noted[0]; r.Get("arrive") != "2026-12-01" || r.Get("leave") != "2026-12-09" || r.ID != id(1) {
		t.Errorf("Back would return to %v", r)
	}
	calendar.OnRange(time.Time{}, time.Time{})
	uitest.Wants(t, page, "Select nights in the calendar")
	tap(t, page, "Show 1 year")
	if calendar.Months != 12 {
		t.Errorf("%d months are shown", calendar.Months)
	}
	tap(t, page, "Show 2 months")
	for night, want := range map[marketplace.Date]xwidget.NightState{
		dec(15): xwidget.NightFree, dec(27): xwidget.NightBlocked, dec(31): xwidget.NightFree, marketplace.NewDate(2027, 1, 12): xwidget.NightBooked,
	} {
		if got := calendar.State(night.Time()); got != want {
			t.Errorf("%v is %v, want %v", night, got, want)
		}
	}
	for night, want := range map[marketplace.Date]string{
		dec(15): "Another lead has requested this night. The host has not answered yet.", marketplace.NewDate(2027, 1, 12): "Jun Tanaka, confirmed", dec(27): "", dec(2): "",
	} {
		if got := calendar.Note(night.Time()); got != want {
			t.Errorf("%v says %q, want %q", night, got, want)
		}
	}
}

func TestPhotosHaveTheirCaptions(t *testing.T) {
	_, _, page := open(t, quietRoom(), ui.ToID(ui.PageRoom, id(1)))
	gallery := uitest.Find(page, func(*xwidget.Gallery) bool { return true })
	if got := gallery.Items; len(got) != 3 || got[0].Caption != "The bed by the window" || got[1].Caption != "" || got[2].Caption != "The desk" {
		t.Errorf("the gallery shows %+v", got)
	}
}

// form is the request's form after the page was asked for it.
func form(t *testing.T, d *uitest.Desk, page fyne.CanvasObject, button string) *uitest.Shown {
	t.Helper()
	tap(t, page, button)
	shown := &d.Dialogs[len(d.Dialogs)-1]
	expect.Equal(t, shown.Title, "Request “Quiet double room near the hospital”")
	expect.Equal(t, shown.Verbs[1].Text, "Send request")
	shown.Content.Resize(fyne.NewSize(500, 900))
	return shown
}

func TestAskingForAnArrival(t *testing.T) {
	m := quietRoom()
	m.bookings[id(80)] = sent()
	d, _, page := open(t, m, route.SetID("arrival", id(101)).SetID("instead", id(79)))
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{Began: []marketplace.ID{id(80)}}, nil
	}
	shown := form(t, d, page, "Request this room")
	uitest.Wants(t, shown.Content, "Who will stay?", "Ngozi Adeyemi", "7 December 2026", "21 December 2026", "The total rent is £192.00 (£96.00 a week).",
		"needs to rest after night shifts, so ask the host whether the home is quiet during the day")
	uitest.All[*xwidget.TextField](shown.Content)[0].SetText("Works nights at first.")
	if shown.Verbs[1].Do() {
		t.Error("the dialog closes before it is known that the request was sent")
	}
	want := marketplace.RequestBooking{Room: id(1), Arrivals: []marketplace.ID{id(101)}, Dates: marketplace.Range{From: dec(7), To: dec(21)}, Note: "Works nights at first."}
	got, ok := d.Done[0].(marketplace.RequestBooking)
	expect.Equal(t, ok, true)
	expect.Equal(t, got.Room, want.Room)
	expect.Equal(t, got.Arrivals, want.Arrivals)
	expect.Equal(t, got.Dates, want.Dates)
	expect.Equal(t, got.Note, want.Note)
	expect.Equal(t, got.Instead, id(79))
	if !d.Dialogs[0].Closed || len(d.Toasts) != 1 || d.Toasts[0] != "You have requested “Quiet double room near the hospital” for Ngozi Adeyemi." {
		t.Errorf("closed %v, said %q", d.Dialogs[0].Closed, d.Toasts)
	}
	uitest.Wants(t, page, "You have requested this room for Ngozi Adeyemi from 7 December 2026 to 21 December 2026, 14 nights", "The host has until 24 November 2026, 09:00 to answer.")
	uitest.Lacks(t, page, "Request this room")
	tap(t, page, "View booking")
	if r := d.Routes[0]; r.Page != ui.PageBooking || r.ID != id(80) {
		t.Errorf("went to %v", r)
	}
}

// TestTheOpenFormFollowsTheRoom has the host change the rent and block nights while a lead writes the request.
func TestTheOpenFormFollowsTheRoom(t *testing.T) {
	m := quietRoom()
	d, s, page := open(t, m, route.Set("arrival", id(101).String()))
	shown := form(t, d, page, "Request this room")
	note := uitest.All[*xwidget.TextField](shown.Content)[0]
	note.SetText("Works nights")
	m.room.Week = 9800
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, shown.Content, "The total rent is £196.00 (£98.00 a week).")
	m.room.Blocks = append(slices.Clone(m.room.Blocks), marketplace.Block{Range: marketplace.Range{From: dec(10), To: dec(11)}})
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, shown.Content, "Some of these nights are not available. Select different dates.")
	if note.Text() != "Works nights" {
		t.Errorf("the note is %q", note.Text())
	}
}

func TestWhatIsMissingStandsAtItsField(t *testing.T) {
	d, _, page := open(t, quietRoom(), route.Set("arrive", "").Set("leave", ""))
	shown := form(t, d, page, "Request this room")
	shown.Verbs[1].Do()
	uitest.Wants(t, shown.Content, "Error: Select who will stay.", "Error: Enter the dates of the stay.")
	expect.Len(t, d.Done, 0)
	who := uitest.All[*xwidget.Select](shown.Content)[0]
	who.SetValue(id(102).String())
	who.OnChanged(who.Options[1])
	uitest.Wants(t, shown.Content, "9 December 2026", "19 December 2026") // as this arrival needs them
	shown.Verbs[1].Do()
	expect.Len(t, d.Done, 1)
}

func TestARefusalIsASentenceInTheForm(t *testing.T) {
	for _, tc := range []struct {
		name string
		err  *marketplace.Error
	}{
		{"of the nights", marketplace.Errorf(marketplace.NotFree, "The room is not free for all nights. It is free from 31 December 2026.").On("dates")},
		{"of the people", marketplace.Errorf(marketplace.Refused, "Ngozi Adeyemi has a room on some of these nights already.").On("arrivals")},
		{"of the note", marketplace.Errorf(marketplace.Invalid, "The note is too long.").On("note")},
		{"of the rent", marketplace.Errorf(marketplace.OverCap, "The rent of this room is over the cap now in force.")},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d, _, page := open(t, quietRoom(), route.Set("arrival", id(101).String()))
			d.Do = func(marketplace.Command) (marketplace.Receipt, error) { return marketplace.Receipt{}, tc.err }
			shown := form(t, d, page, "Request this room")
			if shown.Verbs[1].Do() || shown.Closed {
				t.Error("the dialog closes")
			}
			uitest.Wants(t, shown.Content, tc.err.Message)
			d.Do = nil
			shown.Verbs[1].Do()
			uitest.Lacks(t, shown.Content, tc.err.Message)
			if !d.Dialogs[0].Closed {
				t.Error("the dialog stays when the request is sent after all")
			}
		})
	}
}

func TestTwoMayShare(t *testing.T) {
	m := quietRoom()
	m.room.Facts.Guests = 2
	d, _, page := open(t, m, route.Set("arrival", id(101).String()))
	shown := form(t, d, page, "Request this room")
	uitest.Wants(t, shown.Content, "Who will share the room?", "Nobody else")
	people := uitest.All[*xwidget.Select](shown.Content)
	people[1].SetValue(id(102).String())
	shown.Verbs[1].Do()
	if c := d.Done[0].(marketplace.RequestBooking); !slices.Equal(c.Arrivals, []marketplace.ID{id(101), id(102)}) {
		t.Errorf("asked for %v", c.Arrivals)
	}
}

func TestNobodyWaits(t *testing.T) {
	m := quietRoom()
	m.arrivals = nil
	d, _, page := open(t, m, route, func(d *uitest.Desk) { d.SayYes = true })
	tap(t, page, "Request this room")
	expect.Len(t, d.Asked, 1)
	expect.Equal(t, d.Routes[0].Page, ui.PageArrivals)
}

func TestWhoAsksAndForWhom(t *testing.T) {
	lead := func(d *uitest.Desk) { d.Person.Roles = marketplace.RoleLead }
	m := quietRoom()
	_, _, page := open(t, m, route, lead)
	uitest.Wants(t, page, "Request this room")
	uitest.Lacks(t, page, "For coordinators")
	tap(t, page, "Request this room")
	f := m.filters[0]
	expect.Equal(t, f.Org, "RA2")
	expect.Equal(t, f.NeedsBed, true)
	_, _, page = open(t, m, route, func(d *uitest.Desk) { d.Person.Roles = marketplace.RoleHost })
	uitest.Lacks(t, page, "Request this room", "For coordinators")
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

func TestSomebodyOfOursIsAskedForAlready(t *testing.T) {
	m := quietRoom()
	m.room.Busy[2].Who = "Mei Lin"
	_, _, page := open(t, m, route)
	uitest.Wants(t, page, "Some of these nights have been requested for Mei Lin.")
}

func TestTheLetterToTheHost(t *testing.T) {
	m := quietRoom()
	m.bookings[id(80)] = sent()
	d, _, page := open(t, m, route.Set("arrival", id(101).String()))
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{Began: []marketplace.ID{id(80)}}, nil
	}
	form(t, d, page, "Request this room").Verbs[1].Do()
	before := fyne.CurrentApp()
	mail := &outbox{App: before}
	fyne.SetCurrentApp(mail)
	t.Cleanup(func() { fyne.SetCurrentApp(before) })

	uitest.Wants(t, page, "on the Requests page")
	tap(t, page, "Email the host")
	verbs := d.Dialogs[len(d.Dialogs)-1].Verbs
	verbs[1].Do()
	if len(mail.opened) != 1 || mail.opened[0].Scheme != "mailto" || !strings.HasPrefix(mail.opened[0].String(), "mailto:host@example.org?subject=") {
		t.Fatalf("opened %v", mail.opened)
	}
	verbs[0].Do()
	text := before.Clipboard().Content()
	for _, want := range []string{"Hello Amara Obi,\n\nCan a nurse stay in your room", "Quiet double room near the hospital", "14 nights", "GBP 96.00 a week. The trust has not yet recorded who pays the rent.", "Siân Rees\nRoyal Surrey NHS Foundation Trust"} {
		if !strings.Contains(text, want) {
			t.Errorf("the text does not say %q: %s", want, text)
		}
	}
	if strings.Contains(text, "Ngozi") {
		t.Error("the text names the guest")
	}
	mail.err = marketplace.Errorf(marketplace.Unavailable, "no mail")
	if verbs[1].Do() || !strings.Contains(marketplace.Sentence(d.Failed[0]), "Copy the text") {
		t.Errorf("without a mail program it said %q", d.Failed)
	}
}

func TestARequestThatWasTakenBack(t *testing.T) {
	m := quietRoom()
	m.bookings[id(80)] = sent()
	d, s, page := open(t, m, route.Set("arrival", id(101).String()))
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{Began: []marketplace.ID{id(80)}}, nil
	}
	form(t, d, page, "Request this room").Verbs[1].Do()
	uitest.Wants(t, page, "You have requested this room")
	b := sent()
	b.State = marketplace.StateWithdrawn
	m.bookings[id(80)] = b
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Lacks(t, page, "You have requested this room")
}

func TestSuspending(t *testing.T) {
	m := quietRoom()
	d, s, page := open(t, m, route)
	tap(t, page, "Suspend this room")
	shown := &d.Dialogs[0]
	shown.Verbs[1].Do()
	uitest.Wants(t, shown.Content, "Error: Select a reason.", "Stop placements")
	uitest.Lacks(t, shown.Content, marketplace.ReasonSafety.Label())
	uitest.All[*xwidget.RadioGroup](shown.Content)[0].SetValue(marketplace.ReasonHomeRepairs.String())
	shown.Verbs[1].Do()
	expect.Equal[any](t, d.Done[0], marketplace.MoveRoom{Room: id(1), To: marketplace.RoomSuspended, Reason: marketplace.ReasonHomeRepairs})
	expect.Equal(t, d.Dialogs[0].Closed, true)
	m.room.StateNow, m.room.Reason = marketplace.RoomSuspended, marketplace.ReasonHomeRepairs
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, page, "A coordinator has suspended this room. Reason: repairs in the home.")
	tap(t, page, "Lift suspension")
	expect.Equal[any](t, d.Done[1], marketplace.MoveRoom{Room: id(1), To: marketplace.RoomLive})
}

func TestARefusedSuspension(t *testing.T) {
	d, _, page := open(t, quietRoom(), route)
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Refused, "This listing’s status is already “Suspended”.")
	}
	tap(t, page, "Suspend this room")
	uitest.All[*xwidget.RadioGroup](d.Dialogs[0].Content)[0].SetValue("price")
	d.Dialogs[0].Verbs[1].Do()
	uitest.Wants(t, d.Dialogs[0].Content, "This listing’s status is already “Suspended”.")
	if d.Dialogs[0].Closed {
		t.Error("the dialog closes on a refusal")
	}
}

func TestTheHostChangesTheListing(t *testing.T) {
	m := quietRoom()
	m.room.Mine, m.room.Address, m.room.Facts.Pending, m.room.Facts.Guards, m.room.Facts.Host = true, "1 Mill Lane, Guildford", true, marketplace.Furnished, id(1)
	d, _, page := open(t, m, route)
	uitest.Wants(t, page, "Address (shared with a guest’s leads", "1 Mill Lane, Guildford", "Incomplete listing", "the dates of the safety checks")
	tap(t, page, "Edit listing")
	if r := d.Routes[0]; r != ui.ToID(ui.PageListRoom, id(1)) {
		t.Errorf("went to %v", r)
	}
}

func TestResidencesHaveNoLodgers(t *testing.T) {
	m := quietRoom()
	m.room.Facts.Supply, m.room.HostName, m.room.HostOrgName = marketplace.SupplyUniversity, "", "University of Surrey"
	_, _, page := open(t, m, route)
	uitest.Wants(t, page, "No right to rent check is needed", "University of Surrey", "University residence", "About the property")
	uitest.Lacks(t, page, "Excluded occupier")
}

func TestARoomThatCannotBeShown(t *testing.T) {
	_, _, page := open(t, quietRoom(), ui.ToID(ui.PageRoom, id(9)))
	uitest.Wants(t, page, "Room not found", "Check the list again.")
	m := quietRoom()
	m.err = marketplace.Errorf(marketplace.Unavailable, "The disk cannot be read. Try again.")
	_, _, page = open(t, m, route)
	uitest.Wants(t, page, "The room could not be loaded", "The disk cannot be read. Try again.")
	m.err = nil
	tap(t, page, "Try again")
	uitest.Wants(t, page, "Quiet double room near the hospital", "Request this room")
}

func TestReloadKeepsTheChosenNights(t *testing.T) {
	m := quietRoom()
	_, s, page := open(t, m, route)
	calendar := uitest.All[*xwidget.OccupancyCalendar](page)[0]
	calendar.OnRange(dec(1).Time(), dec(9).Time())
	m.room.Week = 9000
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, page, "£102.86 for 8 nights", "£90.00 a week")
	if uitest.All[*xwidget.OccupancyCalendar](page)[0] != calendar {
		t.Error("the calendar was made anew")
	}
	if n := len(s.(ui.Helper).Help()); n < 3 || n > 6 {
		t.Errorf("%d paragraphs of help", n)
	}
}

func TestARouteOpensTheRequestFormOnce(t *testing.T) {
	d, s, _ := open(t, quietRoom(), route.Set("arrival", id(101).String()).Set("do", "request"))
	s.(ui.Reloader).Reload(marketplace.Change{})
	if len(d.Dialogs) != 1 || len(d.Done) > 0 {
		t.Errorf("opened %d forms, and did %v", len(d.Dialogs), d.Done)
	}
}

func TestNightsThatTheHostGaveUpAreNotShownAsAvailable(t *testing.T) {
	m := quietRoom()
	m.room.Bookings = append(m.room.Bookings, &marketplace.Booking{
		State: marketplace.StateCancelled, Reason: marketplace.ReasonHostUnavailable,
		Dates: marketplace.Range{From: dec(7), To: dec(21)}, EndedAt: marketplace.InstantOf(dec(1).Time()),
	})
	_, _, page := open(t, m, route)
	uitest.Wants(t, page, "Host may be unavailable")
	uitest.Lacks(t, page, "Available on these nights")
}

func TestAWarningAboutTracingDoesNotBlameTheRoom(t *testing.T) {
	m := quietRoom()
	m.arrivals[0].Traceable = true
	d, _, page := open(t, m, route.SetID("arrival", m.arrivals[0].Arrival))
	shown := form(t, d, page, "Request this room")
	uitest.Wants(t, shown.Content, "This booking could be traced")
	uitest.Lacks(t, shown.Content, "may not be suitable")
}
