//go:build trials && !windows

package app

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/desktop"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

const arrivalsFile = "Given name,Family name,Staff group,Arrival date,Airport\nAda,Eze,nurse,2027-01-12,LHR\n,,?,31/2,\n"

// randomUser uses a window at random. The desktop's outside store is another computer.
type randomUser struct {
	*testDesktop
	*rand.Rand
	seat
	trail   trail
	canvas  *randomCanvas
	driver  *randomDriver
	dialogs map[string]string // see dialogsInSource
	start   time.Duration     // after demoTime

	home, folder  string // the user's files; the data
	pages         string // scripts/screens.txt
	files, pastes []string
	tried         map[string]bool // see kindOf
	subject       core.ID         // of the last route
	reminder      core.ID         // see addReminder
	opener        string          // the kind of the last control tried on the page itself
	barriers      []string        // to using the keyboard
	round         int
	changes       int

	known    map[string]map[string][]core.ID // the records when a dialog was first sought
	fruitful []ui.Route                      // those that have led to a dialog
}

// prepare keeps the window off the network and the password store, and gives it a home folder.
func (u *randomUser) prepare(t *testing.T) {
	pages, err := os.ReadFile("../scripts/screens.txt")
	expect.NoError(t, err)
	u.pages, u.home, u.tried = string(pages), t.TempDir(), map[string]bool{}
	expect.NoError(t, os.CopyFS(filepath.Join(u.home, "docs/examples"), os.DirFS("../docs/examples")))
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"} {
		t.Setenv(name, u.home)
	}
	t.Setenv("OneDriveCommercial", "") // or a click could turn on backups there
	t.Setenv("HOMESHARE", "")
	t.Setenv("SETTLE_KEYRING", "off")
	t.Chdir(u.home)
	startSession = func(context.Context, *sqlite.Store, replication.Options, func(replication.Status)) *replication.Session {
		return nil
	}
	t.Cleanup(func() { startSession = replication.Connect })
	if u.demo || u.roles == 0 {
		buildDemo(t)
	}
}

// sitDown makes both computers and opens the window.
func (u *randomUser) sitDown(t *testing.T) {
	u.testDesktop = &testDesktop{t: t, queue: make(chan func(), 100_000)}
	f := test.NewTempApp(t)
	u.App = New(f, Options{Size: fyne.NewSize(1280, 800), Theme: "light"})
	window := u.window
	u.canvas = &randomCanvas{Canvas: window.Canvas()}
	u.canvas.overlays = &watchedOverlays{window.Canvas().Overlays(), u.dialogs, map[fyne.CanvasObject]string{}}
	u.window, u.background.icon = &randomWindow{Window: window, canvas: u.canvas}, &fakeTray{absent: true}
	u.driver = &randomDriver{queuedDriver: queuedDriver{f.Driver(), u.queue}, canvas: u.canvas}
	fyne.SetCurrentApp(randomApp{f, u.driver})
	t.Cleanup(xwidget.FollowKeyboard(u.canvas))
	u.setTheme("light")
	t.Cleanup(func() {
		u.disconnect()
		u.work.Close()
		u.close()
		window.Close()
		expect.NoError(t, u.outside.Close())
	})
	u.makeComputers()
	u.makeFiles()
	u.reopen()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func (u *randomUser) makeComputers() {
	ctx, dir, options := u.t.Context(), u.t.TempDir(), setup.Options(u.o.Now, "")
	if u.demo {
		expect.NoError(u.t, os.CopyFS(dir, demoFiles))
		u.outside = must(setup.Open(ctx, dir, options))
	} else {
		u.outside = must(setup.Found(ctx, dir, must(assets.Builtin()),
			setup.Founding{System: "Surrey", Person: "Siân Rees", Org: "RA2", Roles: everyRole}, options))
	}
	u.folder = filepath.Join(u.t.TempDir(), "data")
	switch own := demo.Folder(dir, u.roles); {
	case u.roles == 0:
	case u.demo && own != dir:
		expect.NoError(u.t, os.Rename(own, u.folder))
	default:
		invite := members.InvitePerson{Name: "Joy Bello", Org: "RA2", Roles: u.roles}
		store := must(sqlite.Join(ctx, u.folder, must(u.outside.Invite(ctx, invite)), options))
		u.exchange(store)
		u.exchange(store)
		if u.roles == everyRole {
			store, u.outside, u.folder = u.outside, store, dir
		}
		expect.NoError(u.t, store.Close())
	}
}

// makeFiles gives the user something to open, drop and paste.
func (u *randomUser) makeFiles() {
	invitation := must(u.outside.Invite(u.t.Context(), members.InvitePerson{Name: "Li Wei", Org: "RA2", Roles: core.RoleHost}))
	signUps := must(os.ReadFile("docs/examples/sign-ups.csv"))
	reply := "From: ada@example.org\nSubject: Re: a room\n\nYes\n"
	u.pastes = append(slices.Clone(randomPastes), must(invitation.Code()), reply)
	files := map[string][]byte{
		"arrivals.csv": []byte(arrivalsFile), "sign-ups.csv": signUps, "empty.xlsx": nil, "reply.eml": []byte(reply),
		"figures.csv": []byte("Year,Group,Headcount,Leavers\n2023,all,200,3\n2024,all,200,21\n"),
		"rooms.csv":   []byte("Room,Postcode,Rent pw,Area,Supply\nB1,GU2 7JG,90,Guildford,home\nB2,KT16 0PZ,90,Guildford,home\n"),
		"room.jpg":    must(uitest.Photo(core.BlobID{})),
	}
	if !u.demo {
		invitation, transfer := u.inviteByFile()
		files["invitation.settle"], files["transfer.settle"] = must(os.ReadFile(invitation.Path)), must(os.ReadFile(transfer.Path))
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		u.files = append(u.files, filepath.Join(u.home, name))
		expect.NoError(u.t, os.WriteFile(name, files[name], 0o600))
	}
}

// reopen is like starting Settle again.
func (u *randomUser) reopen() {
	u.settle()
	xwidget.CloseOverlays(u.canvas)
	if u.shell != nil {
		u.shell.Close()
		u.shellWork.Close()
		u.shell, u.canvas.shortcuts = nil, fyne.ShortcutHandler{}
		u.canvas.SetOnTypedKey(nil)
	}
	first := &firstRun{a: u.App}
	expect.NoError(u.t, first.release())
	u.dir, u.App.files = u.folder, nil
	first.Open()
	u.settle()
}

func (u *randomUser) returnToStart() {
	u.trail.add("go to the start page")
	u.folder = u.t.TempDir()
	expect.NoError(u.t, os.CopyFS(filepath.Join(u.folder, demoFolder), demoFiles))
	u.reopen()
	u.expireCaches()
	if u.round++; u.round%4 == 0 {
		u.trail.add("open invitation.settle")
		u.receive(desktop.IdentifyFile(filepath.Join(u.home, "invitation.settle")))
		u.settle()
		u.key(fyne.KeyReturn)
	}
}

func (u *randomUser) goTo(route ui.Route) {
	u.returnToSystem()
	u.trail.add("go to %s", route)
	hasDrafts := u.shell.Quit(func() {})
	xwidget.CloseOverlays(u.canvas)
	u.expireCaches()
	u.subject = route.ID
	u.leaveFor(route)
	if hasDrafts { // that may have returned to one, and paths begin at a fresh page
		u.leaveFor(route)
	}
	if u.IntN(8) > 0 {
		u.settle()
	}
}

func (u *randomUser) leaveFor(route ui.Route) {
	u.shell.Go(route)
	if question, ok := u.front().(*xwidget.Dialog); ok && question.Title == "Leave this page?" {
		u.click(uitest.Find(question, func(b *xwidget.Button) bool { return b.Kind == xwidget.Destructive }))
	}
}

// returnToSystem undoes leaving the demo.
func (u *randomUser) returnToSystem() {
	if u.settle(); u.shell == nil {
		u.folder = filepath.Join(u.folder, demoFolder)
		u.passphrase = ""
		if u.reopen(); u.shell == nil {
			u.t.Fatalf("cannot open the system again: %s\n%s", u.says(), &u.trail)
		}
	}
}

// route returns the page that is shown, without its ID.
func (u *randomUser) route() ui.Route {
	if u.shell == nil {
		return ui.Route{}
	}
	current := reflect.ValueOf(u.shell).Elem().FieldByName("current")
	return ui.Route{Page: ui.Page(current.FieldByName("Page").String()), With: current.FieldByName("With").String()}
}

// records returns the IDs that a store shows, by their names in scripts/screens.txt and then by state.
func (u *randomUser) records(s *sqlite.Store) map[string]map[string][]core.ID {
	ctx, all := u.t.Context(), map[string]map[string][]core.ID{}
	add := func(name string, id core.ID, state ...any) {
		if all[name] == nil {
			all[name] = map[string][]core.ID{}
		}
		key := fmt.Sprint(state...)
		all[name][key] = append(all[name][key], id)
	}
	for _, r := range allowed(s.Rooms(ctx, rooms.RoomFilter{})) {
		add("{room}", r.Room, r.State, r.Owner.IsZero())
	}
	for _, r := range allowed(s.Bookings(ctx, bookings.BookingFilter{})) {
		add("{booking}", r.Booking, r.State, r.Side, r.HasChange, r.People > 1)
	}
	for i, r := range allowed(s.Arrivals(ctx, guests.ArrivalFilter{})) {
		add("{arrival}", r.Arrival, i%6)
	}
	for i, r := range allowed(s.Offers(ctx, volunteers.OfferFilter{})) {
		add("{offer}", r.Offer, i%4)
	}
	for _, r := range allowed(s.Pairings(ctx, volunteers.PairingFilter{})) {
		add("{pairing}", r.Pairing, r.State, r.Side, r.At.IsZero())
	}
	for _, r := range allowed(s.Members(ctx)) {
		add("{person}", r.Person.ID, r.Person.Roles, len(r.Devices))
	}
	for i, r := range allowed(safety.ReadAll(ctx, s, safety.Incidents)) {
		add("{incident}", r.ID, i%3)
	}
	return all
}

// allowed ignores the refusal that some roles get.
func allowed[Row any](rows []Row, _ error) []Row { return rows }

// oneOfEach picks a record in each state, or one that does not exist.
func (u *randomUser) oneOfEach(byState map[string][]core.ID) (ids []core.ID) {
	for _, state := range slices.Sorted(maps.Keys(byState)) {
		ids = append(ids, pick(u, byState[state]))
	}
	if len(ids) == 0 {
		return []core.ID{core.PersonOf(core.Ref{Seq: 1})}
	}
	return ids
}

// unpictured are the routes that scripts/screens.txt lacks.
var unpictured = []string{
	"compare", "arrival", "my-rooms/{room}", "my-rooms?view=tax", "list-room/{room}", "welcome/{pairing}",
	"people?person={person}", "people/{person}", "who-pays?show=default", "import?what=arrivals&file=arrivals.csv",
	"room/{room}?arrive=2027-02-01&leave=2027-03-01", "import?what=rooms&file=rooms.csv", "people?view=invitations",
	"people?view=organisations", "people?add=host", "arrivals?show=gaps&days=366&people={arrival}", "bookings?view=list",
	"call-sheet?who=volunteers", "call-sheet?who=hosts", "match?arrival={arrival}&kind=pickup", "match?kind=buddy",
}

// routes returns every screen, in a random order.
func (u *randomUser) routes() (routes []ui.Route) {
	u.returnToSystem()
	patterns, records := slices.Clone(unpictured), u.records(u.store)
	for line := range strings.Lines(u.pages) {
		if columns := strings.Fields(line); len(columns) > 2 && columns[0] != "#" && columns[2] != "-" {
			patterns = append(patterns, columns[2])
		}
	}
	name := regexp.MustCompile(`\{\w+\}`)
	for _, pattern := range patterns {
		for _, id := range u.oneOfEach(records[name.FindString(pattern)]) {
			routes = append(routes, must(ui.ParseRoute(name.ReplaceAllString(pattern, id.String()))))
		}
	}
	u.Shuffle(len(routes), func(i, j int) { routes[i], routes[j] = routes[j], routes[i] })
	return routes
}

// exchange shares changes between a store and the other computer.
func (u *randomUser) exchange(s *sqlite.Store) {
	ctx := u.t.Context()
	for _, way := range [][2]*sqlite.Store{{s, u.outside}, {u.outside, s}} {
		var runs []*oplog.Run
		for _, missing := range must(way[1].Vector(ctx)).Missing(must(way[0].Vector(ctx))) {
			expect.NoError(u.t, way[0].Runs(ctx, missing, func(r *oplog.Run) error {
				runs = append(runs, r)
				return nil
			}))
		}
		if len(runs) > 0 {
			must(way[1].Append(ctx, runs...))
		}
	}
}

// changeElsewhere makes a change on the other computer, often to the record that is on the screen.
func (u *randomUser) changeElsewhere() {
	if u.shell == nil || u.roles == 0 {
		return
	}
	records := u.records(u.outside)
	id := func(name string) core.ID {
		for _, ids := range records[name] {
			if slices.Contains(ids, u.subject) {
				return u.subject
			}
		}
		return pick(u, u.oneOfEach(records[name]))
	}
	room, booking, arrival, pairing := id("{room}"), id("{booking}"), id("{arrival}"), id("{pairing}")
	today := core.DateOf(u.now())
	from := today + core.Date(u.IntN(60))
	nights, reason := core.Range{From: from, To: from + 14}, core.ReasonOther
	commands := []command.Command{
		arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(from.Time()), Airport: "LHR", Nights: 28},
			Personal: core.Personal{Given: "Adaeze", Family: pick(u, randomWords)},
		},
		arrivals.CloseArrival{Arrival: arrival, Reason: reason},
		amend.EraseSubject{Subject: arrival},
		bookings.RequestBooking{Room: room, Arrivals: []core.ID{arrival}, Dates: nights},
		bookings.AcceptBooking{Booking: booking},
		bookings.ConfirmBooking{Booking: booking},
		bookings.WithdrawBooking{Booking: booking},
		bookings.CancelBooking{Booking: booking, Reason: reason},
		bookings.ProposeChange{Booking: booking, Dates: nights},
		bookings.MarkArrived{Booking: booking, On: today},
		bookings.MarkLeft{Booking: booking, On: today, Reason: reason},
		bookings.WriteLetter{About: booking, Text: pick(u, randomPastes)},
		rooms.BlockDates{Room: room, Ranges: []core.Range{nights}},
		rooms.SetListingState{Room: room, To: core.RoomPaused},
		volunteers.AskVolunteer{Offer: id("{offer}"), Arrival: arrival},
		volunteers.AnswerPairing{Pairing: pairing, Accept: true},
		volunteers.TakeBackPairing{Pairing: pairing, Reason: reason},
	}
	for _, i := range u.Perm(len(commands)) {
		if u.doElsewhere(commands[i]) {
			return
		}
	}
}

// doElsewhere reports whether the other computer could make a change.
func (u *randomUser) doElsewhere(c command.Command) bool {
	if _, err := u.outside.Do(u.t.Context(), c); err != nil || u.shell == nil {
		return false
	}
	u.trail.add("receive %T%.200s", c, fmt.Sprintf("%+v", c))
	u.changes++
	u.exchange(u.store)
	return true
}

// complicate adds situations that the demo lacks, and that have dialogs of their own.
func (u *randomUser) complicate() {
	u.returnToSystem()
	ctx, me, records := u.t.Context(), u.shell.Me(), u.records(u.store)
	either := func(c command.Command) { // each computer may do only some of these
		if !u.doElsewhere(c) {
			_, _ = u.store.Do(ctx, c)
		}
	}
	if invitation, err := u.outside.Invite(ctx, members.InvitePerson{Person: me.Person}); err == nil && u.round == 0 {
		second := must(sqlite.Join(ctx, u.t.TempDir(), invitation, setup.Options(u.o.Now, "")))
		u.exchange(second)
		_, _ = second.Do(ctx, members.PlaceNode{Addresses: []string{"node.example:7946"}})
		u.exchange(second)
		expect.NoError(u.t, second.Close())
	}
	either(arrivals.RecordColleague{Org: me.Org, Group: "nurse", Personal: core.Personal{Given: "Mira", Family: "Das"}})
	either(arrivals.MoveArrival{Arrival: pick(u, u.oneOfEach(records["{arrival}"])), Org: "RTK"})
	for _, b := range allowed(u.store.Bookings(ctx, bookings.BookingFilter{From: core.DateOf(u.now())})) {
		if u.IntN(4) == 0 {
			either(bookings.ProposeChange{Booking: b.Booking, Dates: core.Range{From: b.Dates.From, To: b.Dates.To - 1}})
		}
	}
	for range 10 {
		u.changeElsewhere()
	}
}

// loseAccess changes the user's role while they work, and then removes their computer.
func (u *randomUser) loseAccess() {
	u.goTo(pick(u, u.routes()))
	me := u.shell.Me()
	u.useFor(50)
	u.doElsewhere(members.ChangeRoles{Person: me.Person, Org: me.Org, Roles: core.RoleVolunteer, AtOnce: true})
	u.useFor(50)
	u.doElsewhere(members.RevokeDevice{Device: me.Device, Reason: core.ReasonOther})
	u.useFor(20)
	u.round++
	u.explore(ui.To(ui.PageSharing), func() bool { return !u.t.Failed() })
	if !u.demo {
		u.receive(desktop.IdentifyFile(filepath.Join(u.home, "invitation.settle")))
		u.useFor(50)
	}
}
