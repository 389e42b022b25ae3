//go:build trials && !windows

package app

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// dialogsFile explains its own columns.
const dialogsFile = "testdata/dialogs.txt"

type dialogPath struct {
	dialog, situation, route string
	seat                     seat
	steps                    []string
}

// TestRandomDialogs opens each dialog on a system of its own, and sends it random input. With -short it opens a few.
func TestRandomDialogs(t *testing.T) {
	dialogs := dialogsInSource(t)
	paths, events := readDialogPaths(t, dialogs), max(60, *randomEvents/1000)
	startCompression(t)
	for i, path := range paths {
		if testing.Short() && i%40 != 0 {
			continue
		}
		// Some dialogs cannot be opened again once the input has completed them, so those get another system.
		for try, sent, passed := 0, 0, true; try < 5 && sent < events && passed; try++ {
			passed = t.Run(path.dialog, func(t *testing.T) {
				u := &randomUser{seat: path.seat, dialogs: dialogs, start: time.Hour + time.Duration(i)*2*time.Minute}
				u.run(t, i+try*len(paths), func() { sent += u.useDialog(path, events) })
			})
		}
	}
}

// readDialogPaths fails unless every dialog in the source has a path, or a reason to have none.
func readDialogPaths(t *testing.T, dialogs map[string]string) (paths []dialogPath) {
	unlisted := map[string]bool{}
	for _, name := range dialogs {
		if !strings.HasPrefix(name, plainQuestion) {
			unlisted[name] = true
		}
	}
	inSource := maps.Clone(unlisted)
	gap := regexp.MustCompile(`  +`)
	for line := range strings.Lines(string(must(os.ReadFile(dialogsFile)))) {
		columns := gap.Split(strings.TrimSpace(line), -1)
		switch name := columns[0]; {
		case name == "" || name[0] == '#':
		case !inSource[name] || len(columns) < 3:
			t.Errorf("%s: %s is incomplete or not in the source", dialogsFile, name)
		case columns[1] != "excused":
			who, situation, _ := strings.Cut(columns[1], "+")
			at := slices.IndexFunc(seats, func(s seat) bool { return s.name == who })
			if at < 0 || situation != "" && situations[situation] == nil {
				t.Fatalf("%s: there is no %s", dialogsFile, columns[1])
			}
			paths = append(paths, dialogPath{name, situation, columns[2], seats[at], columns[3:]})
		}
		delete(unlisted, columns[0])
	}
	if len(unlisted) > 0 {
		t.Errorf("add these dialogs to %s: %v", dialogsFile, slices.Sorted(maps.Keys(unlisted)))
	}
	return paths
}

// useDialog opens the dialog again whenever the input closes it, for as long as its path still leads there.
func (u *randomUser) useDialog(path dialogPath, events int) (sent int) {
	if path.situation != "" {
		u.subject = situations[path.situation](u)
	}
	u.exchange(u.store)
	reopen := u.findDialog(path)
	if reopen == nil {
		u.t.Fatalf("the dialog did not open. The window says: %s\n%s", uitest.Said(u.front()), &u.trail)
	}
	u.typeIntoAField()
	for sent < events && !u.t.Failed() && (u.shows(path.dialog) || reopen()) {
		before := u.trail.count.Load()
		if u.IntN(4) > 0 || !u.tryNewControl() {
			u.gesture()
		}
		sent += max(1, int(u.trail.count.Load()-before))
	}
	if u.shows(path.dialog) || reopen() {
		u.changeElsewhere()
		u.settle()
		u.leaveDialog()
	}
	return sent
}

func (u *randomUser) shows(dialog string) bool {
	return slices.ContainsFunc(u.canvas.Overlays().List(), func(o fyne.CanvasObject) bool {
		return slices.Contains(strings.Fields(u.canvas.overlays.opener[o]), dialog)
	})
}

// findDialog tries the path with each record and row until the dialog opens. It returns a way to do that again, or nil.
func (u *randomUser) findDialog(path dialogPath) func() bool {
	rows := 1
	if slices.Contains(path.steps, "{row}") {
		rows = 40
	}
	routes := u.everyRoute(path.route)
	for _, route := range u.fruitful { // a record that has one dialog often has the next
		if i := slices.Index(routes, route); i > 0 {
			routes = slices.Insert(slices.Delete(routes, i, i+1), 0, route)
		}
	}
	for _, route := range routes {
		for row := range rows {
			open := func() bool {
				u.goTo(route)
				return u.follow(path.steps, row) && u.shows(path.dialog)
			}
			if open() {
				u.fruitful = append(u.fruitful, route)
				return open
			}
		}
	}
	return nil
}

// everyRoute puts each record into a pattern, starting with one in each state.
func (u *randomUser) everyRoute(pattern string) (routes []ui.Route) {
	pattern = strings.ReplaceAll(pattern, "{it}", u.subject.String())
	name := regexp.MustCompile(`\{\w+\}`).FindString(pattern)
	if name == "" {
		return []ui.Route{must(ui.ParseRoute(pattern))}
	}
	if u.known == nil {
		u.known = u.records(u.store)
	}
	byState := u.known[name]
	for i := range 20 {
		for _, state := range slices.Sorted(maps.Keys(byState)) {
			if ids := byState[state]; i < len(ids) {
				routes = append(routes, must(ui.ParseRoute(strings.ReplaceAll(pattern, name, ids[i].String()))))
			}
		}
	}
	return routes
}

// follow reports whether each step was possible.
func (u *randomUser) follow(steps []string, row int) bool {
	u.settle()
	for _, step := range steps {
		u.trail.add("follow %q", step)
		if !u.takeStep(step, row) {
			return false
		}
		u.settle()
	}
	return true
}

func (u *randomUser) takeStep(step string, row int) bool {
	switch verb, rest, _ := strings.Cut(step, " "); verb {
	case "{row}":
		grid := uitest.Find(u.front(), func(g *xwidget.Grid) bool { return row < g.Len() })
		if grid == nil {
			return false
		}
		grid.Select(row)
		grid.FocusTarget().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	case "{prompt}":
		prompts[rest](u)
	case "{keys}":
		for key := range strings.FieldsSeq(rest) {
			u.key(fyne.KeyName(key))
		}
	case "{field}":
		field := uitest.Find(u.front(), func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, rest) })
		return field != nil && u.tabTo(uitest.All[xwidget.Input](field.Control)[0])
	case "{type}":
		u.shortcut(&fyne.ShortcutSelectAll{})
		u.typeText(rest)
	case "{file}":
		if !u.choosesFile() || !u.tabTo(uitest.All[*xwidget.TextField](u.front())[0]) {
			return false
		}
		u.shortcut(&fyne.ShortcutSelectAll{})
		u.paste(filepath.Join(u.home, rest))
		u.key(fyne.KeyReturn)
	default:
		if u.press(step) {
			return true
		}
		uitest.Unfold(u.front())
		u.settle()
		return u.press(step)
	}
	return true
}

// press uses the control with a label, or chooses it from a More menu.
func (u *randomUser) press(label string) bool {
	start, shortened := strings.CutSuffix(label, "*")
	named := func(o any) bool { return labelOf(o) == label || shortened && strings.HasPrefix(labelOf(o), start) }
	for _, o := range u.controls() {
		if control, ok := o.(fyne.Tappable); ok && named(o) {
			if f, ok := o.(fyne.Focusable); ok {
				u.canvas.Focus(f)
			}
			u.event(func() { control.Tapped(&fyne.PointEvent{}) })
			return true
		}
	}
	for _, more := range uitest.All[*xwidget.Button](u.front()) {
		for i, action := range more.Menu() {
			if named(action) {
				u.choose(more, i)
				return true
			}
		}
	}
	return false
}

// choose opens a More menu, and runs one of its actions by keyboard.
func (u *randomUser) choose(more *xwidget.Button, action int) {
	u.trail.add("choose %q", more.Menu()[action].Text)
	u.event(func() { more.Tapped(&fyne.PointEvent{}) })
	for range action {
		u.key(fyne.KeyDown)
	}
	u.key(fyne.KeyReturn)
}

// situations prepare what a dialog needs and the demo lacks. Each returns the record that it is about, if any.
var situations = map[string]func(*randomUser) core.ID{
	"arrival": (*randomUser).addArrival,
	"room":    func(u *randomUser) core.ID { return u.addRoom(core.ID{}) },
	"couple":  func(u *randomUser) core.ID { return u.book(u.addArrival(), u.addArrival()) },
	"own-column": func(u *randomUser) core.ID {
		guest := u.addArrival()
		u.act(arrivals.SetOwnColumns{Arrival: guest, Cells: guests.OwnColumns{{Heading: "Ward", Text: "Elm"}}})
		return guest
	},
	"confirmed": func(u *randomUser) core.ID {
		booking := u.book(u.addArrival())
		u.act(bookings.ConfirmBooking{Booking: booking})
		return booking
	},
	"reminder": func(u *randomUser) core.ID {
		guest := u.addArrival()
		u.act(diary.Add{About: guest, Text: "Do not book yet", Due: core.DateOf(u.now())})
		return guest
	},
	"one-left": func(u *randomUser) core.ID {
		guest := u.addArrival()
		booking := u.book(u.addArrival(), guest)
		u.act(bookings.RemoveGuest{Booking: booking, Arrival: guest})
		return booking
	},
	"free-bed": func(u *randomUser) core.ID {
		booking := u.book(u.addArrival())
		u.act(bookings.ConfirmBooking{Booking: booking})
		u.addArrival()
		return booking
	},
	"due-today": func(u *randomUser) core.ID { return u.addGuestDueToday(core.ID{}) },
	"first-call": func(u *randomUser) core.ID {
		guest := u.addGuestDueToday(u.addMember(core.RoleHost)) // a host is not given the call
		u.act(arrivals.TickStep{Arrival: guest, Step: "checkin_1", State: core.StepPlanned, On: core.DateOf(u.now())})
		return guest
	},
	"unrecorded": func(u *randomUser) core.ID {
		staying := bookings.BookingFilter{States: []core.BookingState{core.StateArrived}, GuestOrg: u.shell.Me().Org}
		for _, b := range must(u.store.Bookings(u.t.Context(), staying)) {
			u.act(bookings.UndoArrival{Booking: b.Booking})
		}
		return core.ID{}
	},
	"two-rooms":   func(u *randomUser) core.ID { return u.bookAndMove(u.addArrival()) },
	"three-rooms": func(u *randomUser) core.ID { return u.bookAndMove(u.addArrival(), u.addArrival()) },
	"wrong-area": func(u *randomUser) core.ID {
		room := liveRoom(u.act(rooms.AddHome{LodgerLimit: 2, Address: "2 Mill Lane, Guildford"}), "Attic room")
		room.Facts.Area = "Walton"
		return u.act(room)
	},
	"accepted": func(u *randomUser) core.ID { return u.book(u.addArrival()) },
	"colleague": func(u *randomUser) core.ID {
		return u.act(arrivals.RecordColleague{Org: "RA2", Group: "nurse", Personal: core.Personal{Given: "Mira", Family: "Das"}})
	},
	"driver-asked": func(u *randomUser) core.ID {
		need := match.Need{Arrival: u.addArrival(), Kind: core.OfferPickup}
		u.act(match.AskInTurn{Requests: []match.Request{{Need: need, Offers: []core.ID{u.addDriver()}}}})
		return need.Arrival
	},
	"phone-host": func(u *randomUser) core.ID {
		u.addArrival()
		return u.addRoom(u.addMember(core.RoleHost))
	},
	"late-flight": func(u *randomUser) core.ID {
		early := core.Range{From: u.stay().From - 3, To: u.stay().To}
		request := bookings.RequestBooking{Room: u.addRoom(u.addMember(core.RoleHost)), Arrivals: []core.ID{u.addArrival()}, Dates: early}
		return u.act(bookings.BookByPhone{Request: &request})
	},
	"host-asked": func(u *randomUser) core.ID {
		host := u.addMember(core.RoleHost)
		u.act(amend.SetContact{Person: host, Email: new("sam@example.org")})
		return u.act(bookings.RequestBooking{Room: u.addRoom(host), Arrivals: []core.ID{u.addArrival()}, Dates: u.stay()})
	},
	"shared-car": func(u *randomUser) (pairing core.ID) {
		offer := u.addDriver()
		for range 2 {
			pairing = u.act(volunteers.AskVolunteer{Offer: offer, Arrival: u.addArrival()})
			u.act(volunteers.AnswerPairing{Pairing: pairing, Accept: true})
		}
		return pairing
	},
	"outing": func(u *randomUser) (pairing core.ID) {
		offer := u.act(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Volunteer: u.addMember(core.RoleVolunteer), Org: "RA2", Capacity: 6}})
		at := core.InstantOf(u.stay().To.Time())
		for range 2 {
			pairing = u.act(volunteers.AskVolunteer{Offer: offer, Arrival: u.addArrival(), At: at})
			u.act(volunteers.AnswerPairing{Pairing: pairing, Accept: true})
		}
		return pairing
	},
	"duplicate": func(u *randomUser) core.ID {
		u.addMember(core.RoleHost)
		return u.addMember(core.RoleHost)
	},
	"merged": func(u *randomUser) core.ID { return u.merge(u.addMember(core.RoleHost), u.addMember(core.RoleHost)) },
	"same-bed": func(u *randomUser) core.ID {
		keep, duplicate := u.addMember(core.RoleHost), u.addMember(core.RoleHost)
		u.addRoom(keep)
		u.addRoom(duplicate)
		return u.merge(keep, duplicate)
	},
	"listed-twice": func(u *randomUser) core.ID {
		host := u.addMember(core.RoleHost)
		u.addRoom(host)
		return u.addRoom(host)
	},
	"laptop": func(u *randomUser) core.ID {
		u.addComputer()
		return u.addRoom(core.ID{})
	},
	"lost-laptop": func(u *randomUser) core.ID {
		u.act(members.RevokeDevice{Device: u.addComputer().Device, Reason: core.ReasonLost})
		return u.shell.Me().Person
	},
	"removed": func(u *randomUser) core.ID {
		u.doElsewhere(members.RevokeDevice{Device: u.shell.Me().Device, Reason: core.ReasonOther})
		u.shell.Share(ui.Sharing{}, u.now())
		return core.ID{}
	},
	"no-year": func(u *randomUser) core.ID {
		expect.NoError(u.t, os.WriteFile("figures.csv", []byte("Group,Headcount,Leavers\nall,200,21\n"), 0o600))
		return core.ID{}
	},
}

// prompts call the window directly, for dialogs that follow an event and not a button on a page.
var prompts = map[string]func(*randomUser){
	"apology": func(u *randomUser) { u.apologise() },
	"contact": func(u *randomUser) { ui.AskContact(u.shell) },
	"reading": func(u *randomUser) { u.shell.ReadPage() },
	"palette": func(u *randomUser) { u.shell.OpenPalette() },
	"error": func(u *randomUser) {
		u.shell.Fail(core.Errorf(core.Refused, "%s", strings.Repeat("This failed. ", 40)))
	},
	"reply": func(u *randomUser) {
		for _, n := range must(u.store.Notices(u.t.Context(), core.ID{})) {
			if n.AsksDriver() {
				standing.RecordAccepted(u.shell, &n, nil)
			}
		}
	},
	"hotel": func(u *randomUser) {
		u.suggest(arrivals.Arrange{Arrival: u.subject, Gap: core.GapBed, Nights: u.stay()})
	},
	"departure": func(u *randomUser) { u.suggest(bookings.MarkLeft{Booking: u.subject}) },
	"moved-in":  func(u *randomUser) { u.suggest(bookings.MarkArrived{Booking: u.subject}) },
	"stayed":    func(u *randomUser) { u.suggest(probable.Stayed{Booking: u.subject, Nights: u.stay()}) },
	"meeting":   func(u *randomUser) { u.suggest(volunteers.LogContact{Pairing: u.subject}) },
	"merge":     func(u *randomUser) { u.shell.Act(amend.SamePerson{Arrival: u.subject, Other: u.addArrival()}, "", nil) },
	"put-off":   func(u *randomUser) { u.suggest(diary.PutOff{Note: u.addReminder()}) },
	"hand-over": func(u *randomUser) {
		me := u.shell.Me()
		u.suggest(diary.HandOver{Note: u.addReminder(), Choices: []diary.Reader{{Person: me.Person, Name: me.Name}}})
	},
	"settled": func(u *randomUser) { u.suggest(payment.MarkNet{Org: u.shell.Me().Org, Name: "Sam Reed"}) },
	"new-dates": func(u *randomUser) {
		u.suggest(bookings.ProposeChange{Booking: u.subject, Dates: core.Range{From: u.stay().From + 1, To: u.stay().To}})
	},
	"request": func(u *randomUser) {
		u.suggest(bookings.RequestBooking{Room: u.subject, Arrivals: []core.ID{u.addArrival(), u.addArrival()}, Dates: u.stay()})
	},
}

// suggest presses the button that a task has for a command.
func (u *randomUser) suggest(c command.Command) {
	ui.WayButtons(u.shell, []command.Way{{Label: "Continue", Do: c, Open: true}})[0].(*xwidget.Button).OnTapped()
}

// addReminder returns the last reminder again if the other computer has since erased its person, as a stale task would.
func (u *randomUser) addReminder() core.ID {
	receipt, err := u.store.Do(u.t.Context(), diary.Add{About: u.subject, Text: "Ask about the flight", Due: core.DateOf(u.now())})
	if core.CodeOf(err) != core.Refused || u.reminder.IsZero() {
		u.reminder = must(receipt, err).Began[0]
	}
	return u.reminder
}

// act runs a command on the user's computer, and returns the first record that it creates.
func (u *randomUser) act(c command.Command) core.ID {
	return cmp.Or(must(u.store.Do(u.t.Context(), c)).Began...)
}

func (u *randomUser) stay() core.Range {
	from := core.DateOf(u.now()) + 10
	return core.Range{From: from, To: from + 28}
}

func (u *randomUser) addArrival() core.ID {
	lands := core.InstantOf(u.stay().From.Time().Add(14 * time.Hour))
	return u.act(arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: fmt.Sprint("Obi ", u.Uint32())},
	})
}

func (u *randomUser) addMember(roles core.Roles) core.ID {
	return core.PersonOf(must(u.store.Do(u.t.Context(), members.InvitePerson{Name: "Sam Reed", Org: "RA2", Roles: roles})).Refs[0])
}

func (u *randomUser) merge(keep, duplicate core.ID) core.ID {
	u.act(merge.Merge{Keep: keep, Duplicate: duplicate})
	return keep
}

func (u *randomUser) addDriver() core.ID {
	return u.act(volunteers.MakeOffer{Facts: core.OfferFacts{
		Kind: core.OfferPickup, Volunteer: u.addMember(core.RoleVolunteer), Org: "RA2", Airports: []string{"LHR"}, Capacity: 3,
	}})
}

// addRoom lists a double room for a host, or else for the user.
func (u *randomUser) addRoom(host core.ID) core.ID {
	room := liveRoom(u.act(rooms.AddHome{For: host, LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}), "Garden room")
	room.For, room.Facts.Guests = host, 2
	return u.act(room)
}

func (u *randomUser) book(guests ...core.ID) core.ID {
	booking := u.act(bookings.RequestBooking{Room: u.addRoom(core.ID{}), Arrivals: guests, Dates: u.stay()})
	u.act(bookings.AcceptBooking{Booking: booking})
	return booking
}

func (u *randomUser) addComputer() command.Me {
	ctx := u.t.Context()
	invitation := must(u.outside.Invite(ctx, members.InvitePerson{Person: u.shell.Me().Person}))
	second := must(sqlite.Join(ctx, u.t.TempDir(), invitation, setup.Options(u.o.Now, "")))
	defer func() { expect.NoError(u.t, second.Close()) }()
	u.exchange(second)
	u.exchange(second)
	u.exchange(u.store)
	return must(second.Me(ctx))
}

func (u *randomUser) addGuestDueToday(host core.ID) core.ID {
	now := core.InstantOf(u.now())
	guest := u.act(arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Org: "RA2", Group: "nurse", At: now, Nights: 28}, Personal: core.Personal{Given: "Mira", Family: "Das"},
	})
	booking := u.act(bookings.RequestBooking{Room: u.addRoom(host), Arrivals: []core.ID{guest}, Dates: core.Range{From: now.Date(), To: now.Date() + 28}})
	u.act(bookings.AcceptBooking{Booking: booking})
	u.act(bookings.ConfirmBooking{Booking: booking})
	return guest
}

// bookAndMove returns a confirmed booking, each of whose guests has been accepted at another room.
func (u *randomUser) bookAndMove(guests ...core.ID) core.ID {
	first := u.book(guests...)
	u.act(bookings.ConfirmBooking{Booking: first})
	for _, guest := range guests {
		other := u.act(bookings.RequestBooking{Room: u.addRoom(core.ID{}), Arrivals: []core.ID{guest}, Dates: u.stay(), Instead: first})
		u.act(bookings.AcceptBooking{Booking: other})
	}
	return first
}
