package folder_test

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/replication/folder"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

const day = 24 * time.Hour

// world is some computers, a clock and a sync program that only works when it is told to.
type world struct {
	testing.TB
	elapsed atomic.Int64
	path    string
	all     []*laptop
	cloud   map[string][]byte
	writes  []write
	onWrite func(by *laptop, content []byte)
}

type write struct {
	by   string
	name string
	at   time.Duration
	size int
}

type parcel struct {
	name    string
	content []byte
}

type laptop struct {
	*sqlite.Store
	w      *world
	name   string
	shared *folder.Folder
	disk   *folder.Copy
	queue  []parcel // what the sync program has yet to bring
}

// must is for calls that only fail if the test is broken.
func must[T any](answer T, err error) T {
	if err != nil {
		panic(err)
	}
	return answer
}

func (w *world) now() time.Time       { return markettest.Start.Add(time.Duration(w.elapsed.Load())) }
func (w *world) wait(d time.Duration) { w.elapsed.Add(int64(d)) }
func (w *world) today() core.Date     { return core.DateOf(w.now()) }

func (w *world) options() sqlite.Options {
	return sqlite.Options{Now: w.now, BeforeRemoving: w.readBeforeRemoving}
}

// readBeforeRemoving is [replication.ReadBeforeRemoving] for a laptop's own copy of the folder.
func (w *world) readBeforeRemoving(ctx context.Context, s *sqlite.Store) {
	for _, c := range w.all {
		if c.Store == s {
			_, _ = c.shared.Read(ctx)
		}
	}
}

// newWorld returns a system whose coordinator uses the folder.
func newWorld(t testing.TB) (*world, *laptop) {
	w := &world{TB: t, path: filepath.Join(t.TempDir(), "Settle sharing"), cloud: map[string][]byte{}}
	f := markettest.Founding(w.today())
	sue := w.add("Sue", must(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: f.System, Person: "Sue", Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}, w.options())))
	return w, sue.use()
}

const leadAndHost = core.RoleLead | core.RoleHost

// newScheme adds a lead and a host, and lets all three catch up.
func newScheme(t testing.TB) (w *world, sue, tom, hana *laptop) {
	return newSchemeWith(t, core.RoleHost)
}

func newSchemeWith(t testing.TB, hanas core.Roles) (w *world, sue, tom, hana *laptop) {
	w, sue = newWorld(t)
	tom, hana = sue.admit("Tom", core.RoleLead).use(), sue.admit("Hana", hanas).use()
	w.converge(w.all...)
	return w, sue, tom, hana
}

// fullAndPartial runs a test with roles that give a host each kind of computer.
func fullAndPartial(t *testing.T, test func(t *testing.T, roles core.Roles)) {
	t.Run("full", func(t *testing.T) { test(t, leadAndHost) })
	t.Run("partial", func(t *testing.T) { test(t, core.RoleHost) })
}

func (w *world) add(name string, store *sqlite.Store) *laptop {
	c := &laptop{w: w, name: name}
	c.disk = &folder.Copy{Files: map[string]folder.File{}, Changed: c.upload}
	c.attach(store)
	w.all = append(w.all, c)
	w.Cleanup(func() { expect.NoError(w, c.Close()) })
	return c
}

func (c *laptop) attach(store *sqlite.Store) {
	c.Store, c.shared = store, replication.SharedFolder(store, c.w.now).On(c.disk)
}

func (c *laptop) upload(name string, content []byte) {
	w := c.w
	for _, other := range w.all {
		if other != c {
			other.queue = append(other.queue, parcel{name, content})
		}
	}
	if content == nil {
		delete(w.cloud, name)
		return
	}
	w.cloud[name] = content
	w.writes = append(w.writes, write{c.name, name, time.Duration(w.elapsed.Load()), len(content)})
	if w.onWrite != nil {
		w.onWrite(c, content)
	}
}

// download makes the computer's copy right.
func (c *laptop) download() {
	c.queue = nil
	for name := range c.disk.Files {
		if c.w.cloud[name] == nil {
			c.disk.Put(name, nil)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.w.cloud)) {
		if content := c.w.cloud[name]; len(c.disk.Files[name].Content) != len(content) {
			c.disk.Put(name, content)
		}
	}
}

func (c *laptop) invite(who members.InvitePerson) replication.Invitation {
	return c.inviteBy(replication.InvitationFile{Records: true}, who)
}

func (c *laptop) inviteBy(kind replication.InvitationFile, who members.InvitePerson) replication.Invitation {
	ctx, file := c.w.Context(), filepath.Join(c.w.TempDir(), "invitation.settle")
	expect.NoError(c.w, kind.Save(ctx, c.Store, file, must(c.Invite(ctx, who))))
	return must(replication.ReadInvitation(file))
}

func (w *world) join(i replication.Invitation) *laptop {
	return w.add(i.Person, must(replication.Join(w.Context(), w.TempDir(), i, w.options())))
}

func (c *laptop) admit(name string, roles core.Roles) *laptop {
	return c.w.join(c.invite(members.InvitePerson{Name: name, Org: "RA2", Roles: roles}))
}

func (c *laptop) use() *laptop {
	c.download()
	must(c.shared.Use(c.w.Context(), c.w.path, false))
	return c
}

func (c *laptop) pass() folder.Report { return must(c.shared.Pass(c.w.Context())) }

func (c *laptop) sync() folder.Report {
	c.download()
	return c.pass()
}

func (w *world) round(on ...*laptop) {
	w.wait(folder.Every)
	for _, c := range on {
		c.sync()
	}
}

// converge plays rounds until one writes nothing. It expects the same records on every full computer, and each partial
// one to have its share of them.
func (w *world) converge(on ...*laptop) {
	w.Helper()
	for rounds, before := 0, -1; before != len(w.writes); rounds++ {
		expect.AtMost(w, rounds, 12, "rounds")
		before = len(w.writes)
		w.round(on...)
	}
	source := on[slices.IndexFunc(on, func(c *laptop) bool { return !c.isPartial() })]
	for _, c := range on {
		if len(on) == len(w.all) {
			expect.Equal(w, c.standing().Fault(), "", c.name)
		}
		if expect.Equal(w, c.isPartial(), source.takesForPartial(c), c.name, "is partial"); c.isPartial() {
			answer := storetest.AnswerTo(w, c.Store, source.Store)
			expect.Equal(w, answer.Lacks+len(answer.Ranges), 0, c.name, "lacks entries", c.pass().Problem)
			continue
		}
		expect.Equal(w, c.vector(), source.vector(), c.name, c.pass().Problem)
		expect.Equal(w, must(c.Digest(w.Context())), must(source.Digest(w.Context())), c.name)
	}
}

func (c *laptop) takesForPartial(other *laptop) bool {
	return must(c.Admission(c.w.Context(), other.id())) == sqlite.AdmissionPartial
}

// rest leaves the computers running until receipts, routine files and deletions are done.
func (w *world) rest(on ...*laptop) {
	w.Helper()
	for _, d := range []time.Duration{0, 15 * time.Minute, time.Hour, 15 * time.Minute, 0, 0} {
		w.wait(d)
		w.converge(on...)
	}
}

func (c *laptop) id() oplog.DeviceID          { return oplog.DeviceID(c.Device()) }
func (c *laptop) vector() oplog.VersionVector { return must(c.Vector(c.w.Context())) }
func (c *laptop) isLocked() bool              { return must(c.Me(c.w.Context())).Removed }
func (c *laptop) isPartial() bool             { return must(c.IsPartial(c.w.Context())) }
func (c *laptop) person() core.ID             { return must(c.Me(c.w.Context())).Person }
func (c *laptop) status() replication.Status {
	return must(replication.CurrentStatus(c.w.Context(), c.Store))
}

func (c *laptop) holds(entry core.Ref) bool {
	return c.vector()[oplog.DeviceID(entry.Device)] >= entry.Seq
}

func (c *laptop) identity() (oplog.Hash, *identity.Device) {
	system, key, err := c.Identity(c.w.Context())
	expect.NoError(c.w, err)
	return system, key
}

func (c *laptop) newName() string {
	system, _ := c.identity()
	return folder.NewName(system)
}

// decrypt returns nil if the file is not for this computer.
func (c *laptop) decrypt(content []byte) []byte {
	plain, _ := c.shared.Open(c.w.Context(), content)
	return plain
}

func (c *laptop) do(command command.Command) command.Receipt {
	c.w.Helper()
	r, err := c.Do(c.w.Context(), command)
	expect.NoError(c.w, err, c.name, command)
	return r
}

func (c *laptop) addGuest() command.Receipt {
	w := c.w
	w.wait(time.Second)
	return c.do(arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Org: must(c.Me(w.Context())).Org, Group: "nurse", At: core.InstantOf(w.now().Add(35 * day)), Airport: "LHR", Nights: 28,
		},
		Personal: core.Personal{Given: "Ada", Family: fmt.Sprint("Guest", w.now().Unix())},
	})
}

func (c *laptop) guests() int {
	return len(must(c.Arrivals(c.w.Context(), guests.ArrivalFilter{})))
}

func (c *laptop) listRoom() core.ID {
	home := c.do(rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	checked := c.w.today() - 5
	return c.do(rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford",
			Bed: core.BedDouble, Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1,
			Household: core.Household{Adults: 2, Languages: []string{"en"}}, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Quiet double room"}, Week: 11000, Live: true,
		Safety: rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
	}).Began[0]
}

func (c *laptop) rooms() int {
	return len(must(c.Rooms(c.w.Context(), rooms.RoomFilter{})))
}

// request books a room for a new guest. Requests for different weeks do not overlap.
func (c *laptop) request(room core.ID, week int) command.Receipt {
	from := c.w.today() + 35 + core.Date(7*week)
	return c.do(bookings.RequestBooking{Room: room, Arrivals: c.addGuest().Began[:1], Dates: core.Range{From: from, To: from + 7}})
}

func (c *laptop) stateOf(booking command.Receipt) core.BookingState {
	c.w.Helper()
	detail, err := c.BookingDetail(c.w.Context(), booking.Began[0])
	expect.NoError(c.w, err, c.name)
	return detail.State
}

func (c *laptop) raiseConcern() core.Ref {
	_, guardian := c.w.all[0].identity()
	return c.do(members.SealLetter{
		Keys: [][32]byte{guardian.Recipient()}, Fields: map[core.Field]string{core.FieldLetterText: "I am worried."},
	}).Refs[0]
}

// image copies the data folder while Settle is closed.
func (c *laptop) image() string {
	image := c.w.TempDir()
	expect.NoError(c.w, c.Close())
	expect.NoError(c.w, os.CopyFS(image, os.DirFS(c.Dir())))
	c.attach(c.w.open(c.Dir()))
	return image
}

// rollBack puts an image in place of the data folder.
func (c *laptop) rollBack(image string) {
	expect.NoError(c.w, c.Close())
	c.attach(c.w.open(image))
}

func (w *world) open(dir string) *sqlite.Store {
	return must(sqlite.Open(w.Context(), dir, w.options()))
}

// carry takes a transfer file by hand.
func (c *laptop) carry(to *laptop) {
	file := filepath.Join(c.w.TempDir(), "carried.settle")
	must(replication.Export(c.w.Context(), c.Store, file, replication.Exporting{}))
	must(replication.Import(c.w.Context(), to.Store, file, replication.Importing{}))
}

func TestTwoTrustsRequestOneBed(t *testing.T) {
	w, sue := newWorld(t)
	hana, lea := sue.admit("Hana", core.RoleHost).use(), sue.admit("Lea", core.RoleLead).use()
	tom := w.join(sue.invite(members.InvitePerson{Name: "Tom", Org: "RTP", Roles: core.RoleLead})).use()
	room := hana.listRoom()
	w.writes = nil
	w.round(w.all...)
	w.round(w.all...)
	request := func(lead *laptop) core.ID {
		nights := core.Range{From: w.today() + 35, To: w.today() + 63}
		return lead.do(bookings.RequestBooking{Room: room, Arrivals: lead.addGuest().Began[:1], Dates: nights}).Began[0]
	}
	first, second := request(tom), request(lea)
	w.round(w.all...)
	w.round(w.all...)
	hana.do(bookings.AcceptBooking{Booking: first})
	_, err := hana.Do(t.Context(), bookings.AcceptBooking{Booking: second})
	expect.NotEqual(t, err, nil)
	w.round(w.all...)
	tom.do(bookings.ConfirmBooking{Booking: first})
	w.round(tom, hana, sue, lea)
	expect.Equal(t, must(hana.BookingDetail(t.Context(), first)).State, core.StateConfirmed)
	expect.AtMost(t, len(w.writes), 15)
}

func TestARollbackLosesNothing(t *testing.T) {
	fullAndPartial(t, func(t *testing.T, roles core.Roles) {
		for _, afterwards := range []int{0, 1, 5} {
			t.Run(fmt.Sprint("3 lost and ", afterwards, " written"), func(t *testing.T) {
				w, sue, _, hana := newSchemeWith(t, roles)
				image := hana.image()
				for range 3 {
					hana.listRoom()
				}
				w.rest(w.all...)
				hana.rollBack(image)
				for range afterwards {
					hana.listRoom()
				}
				expect.Contains(t, hana.sync().Problem, "backup or copy")
				w.rest(w.all...)
				expect.Equal(t, []int{sue.rooms(), hana.rooms()}, []int{3 + afterwards, 3 + afterwards})
				expect.Len(t, must(sue.Cuts(t.Context())), 0, "forks")
				expect.Len(t, w.names(), 3)
			})
		}
	})
}

func (w *world) names() (all []string) {
	for name := range w.cloud {
		all = append(all, name)
	}
	return all
}

func TestBothCopiesOfADataFolderKeepTheirWork(t *testing.T) {
	fullAndPartial(t, func(t *testing.T, roles core.Roles) {
		for _, atOnce := range []bool{false, true} {
			t.Run(fmt.Sprint("at once ", atOnce), func(t *testing.T) {
				w, sue, _, hana := newSchemeWith(t, roles)
				twin := w.add("Twin", w.open(hana.image()))
				w.converge(w.all...)
				hana.listRoom()
				w.wait(time.Second)
				twin.listRoom()
				if atOnce {
					hana.pass()
					twin.pass()
				}
				w.rest(w.all...)
				expect.Equal(t, []int{sue.rooms(), hana.rooms(), twin.rooms()}, []int{2, 2, 2})
				expect.NotEqual(t, hana.Device(), twin.Device())
			})
		}
	})
}

func TestReturningAfter40Days(t *testing.T) {
	fullAndPartial(t, func(t *testing.T, roles core.Roles) {
		w, sue, tom, hana := newSchemeWith(t, roles)
		room := hana.listRoom()
		w.converge(w.all...)
		hana.listRoom()
		booking := tom.request(room, 0)
		w.rest(sue, tom)
		w.wait(40 * day)
		w.rest(sue, tom)
		expect.Len(t, w.names(), 2, "the absent computer's files go")
		hana.sync()
		if hana.isPartial() {
			expect.Equal(t, hana.stateOf(booking), sue.stateOf(booking), "her envelope was waiting")
		} else {
			expect.NotEqual(t, hana.standing().Warning(), "", "the files are new, but do not have what she lacks")
		}
		w.converge(hana, sue) // and Tom is now away
		expect.Equal(t, hana.standing().Warning(), "")
		expect.Equal(t, hana.stateOf(booking), sue.stateOf(booking))
		expect.Equal(t, sue.rooms(), 2)
	})
}

func TestJoiningWhileTheInviterIsOff(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	lea := sue.admit("Lea", core.RoleLead).use() // Sue's file does not have the invitation
	expect.Contains(t, lea.pass().Company(), "your scheme’s folder")
	tom.addGuest()
	w.converge(tom, lea)
}

func TestAHostCanJoinOnceAnyFullComputerHasHerInvitation(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	nora := sue.admit("Nora", core.RoleHost).use()
	nora.listRoom()
	for range 3 {
		w.round(tom, nora)
	}
	expect.Equal(t, tom.rooms(), 0, "she holds no log that could show him the invitation")
	expect.Contains(t, nora.pass().Company(), "when a colleague next has Settle open")
	sue.carry(tom)
	w.converge(tom, nora)
	expect.Equal(t, tom.rooms(), 1)
}

func TestAnyFullComputerLetsAJoinerIn(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	nora := w.join(sue.inviteBy(replication.InvitationFile{}, members.InvitePerson{Name: "Nora", Org: "RA2", Roles: leadAndHost})).use()
	expect.Equal(t, nora.pass().Company(), computer.WaitsForInviter)
	sue.pass() // she then goes on leave

	w.converge(tom, hana, nora)
	room := nora.listRoom()
	w.converge(tom, hana, nora)
	booking := tom.request(room, 0)
	w.converge(tom, hana, nora)
	expect.Equal(t, nora.stateOf(booking), core.StateRequested)
}

func TestANewHostListsARoomInHerFirstSitting(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	hanasRoom := hana.listRoom()
	w.converge(w.all...)
	tom.request(hanasRoom, 0)
	w.converge(w.all...)

	nora := w.join(sue.inviteBy(replication.InvitationFile{}, members.InvitePerson{Name: "Nora", Org: "RA2", Roles: core.RoleHost}))
	expect.Equal(t, nora.guests()+nora.rooms(), 0, "records in the invitation")
	room := nora.use().listRoom()
	sue.pass() // she then goes on leave

	w.converge(tom, nora)
	booking := tom.request(room, 1)
	w.converge(tom, nora)
	expect.Equal(t, nora.stateOf(booking), core.StateRequested)

	second := sue.inviteBy(replication.InvitationFile{}, members.InvitePerson{Person: hana.person()})
	expect.Equal(t, second.HasRecords(), false, "an invitation for a host who has a guest")
}

func TestAnInvitationOnlyWorksOnce(t *testing.T) {
	w, sue := newWorld(t)
	invitation := sue.invite(members.InvitePerson{Name: "Tom", Org: "RA2", Roles: core.RoleLead})
	tom := w.join(invitation).use()
	w.converge(sue, tom)
	second := w.join(invitation).use()
	guest := tom.addGuest()
	w.converge(sue, tom)
	expect.Contains(t, second.sync().Problem, "already used your invitation")
	expect.Equal(t, second.holds(guest.Refs[0]), false)
	expect.Equal(t, sue.guests(), 1, "the first computer is still a member")
}

func TestOneComputerBridgesForAnother(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	nia := sue.admit("Nia", core.RoleLead)
	guest := nia.addGuest()
	nia.carry(sue)
	w.round(sue, tom)
	expect.Equal(t, tom.holds(guest.Refs[0]), true)
}

func TestARemovedComputerLocksAndCanBeInvitedAgain(t *testing.T) {
	fullAndPartial(t, func(t *testing.T, roles core.Roles) {
		w, sue, tom, hana := newSchemeWith(t, roles)
		room := hana.listRoom()
		w.converge(w.all...)
		old, person := maps.Clone(w.cloud), hana.person()
		sue.do(members.RevokeDevice{Device: hana.Device()})
		w.converge(sue, tom)
		expect.Contains(t, hana.sync().Problem, "has been removed")
		clear(hana.disk.Files)
		for name, content := range old {
			hana.disk.Put(name, content)
		}
		hana.pass()
		expect.Equal(t, hana.isLocked(), true, "after putting old files back")

		expect.NoError(t, replication.JoinAgain(t.Context(), hana.Store, sue.invite(members.InvitePerson{Person: person})))
		w.rest(w.all...)
		expect.Equal(t, hana.isLocked(), false)
		booking := tom.request(room, 0)
		w.converge(w.all...)
		expect.Equal(t, hana.stateOf(booking), core.StateRequested)
	})
}

func TestSomeoneWhoIsNotYetAReaderCannotPassABookingOn(t *testing.T) {
	for name, end := range endings {
		t.Run(name, func(t *testing.T) {
			w, sue, tom, hana := newSchemeWith(t, leadAndHost)
			nia := sue.admit("Nia", core.RoleLead)
			nia.carry(sue)
			w.rest(sue, tom, hana)
			sue.carry(nia)
			sue.do(end(hana))
			w.converge(sue, tom)
			guest := tom.addGuest().Refs[0]
			tom.sync()
			last := nia.queue[len(nia.queue)-1]
			carried := filepath.Join(t.TempDir(), last.name)
			expect.NoError(t, os.WriteFile(carried, last.content, 0o600))
			_, err := replication.Import(t.Context(), nia.Store, carried, replication.Importing{})
			expect.Contains(t, core.Sentence(err), "depends on changes")
			nia.disk.Put(last.name, last.content) // only Tom's file has arrived
			must(nia.shared.Use(t.Context(), w.path, false))
			expect.Equal(t, nia.holds(guest), false)
			w.converge(tom, nia)
		})
	}
}

// endings are the ways in which a full computer stops getting everything.
var endings = map[string]func(*laptop) command.Command{
	"removal":          func(c *laptop) command.Command { return members.RevokeDevice{Device: c.Device()} },
	"loss of the role": func(c *laptop) command.Command { return c.becomes(core.RoleHost) },
}

func (c *laptop) becomes(roles core.Roles) command.Command {
	return members.ChangeRoles{Person: c.person(), Org: "RA2", Roles: roles}
}

// unsign re-encrypts a file for a computer with its signature spoilt, as anyone who knows that computer's key could.
func (c *laptop) unsign() {
	_, key := c.identity()
	for _, d := range c.queue {
		if plain := c.decrypt(d.content); plain != nil {
			plain[len(plain)-2]++
			c.disk.Put(d.name, must(folder.Encrypt(plain, []identity.Recipient{key.Recipient()})))
		}
	}
	c.pass()
}

func TestUnsignedFilesDoNothing(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	tom.addGuest()
	w.round(tom, sue)
	tom.unsign()
	expect.AtLeast(t, tom.status().Waits(), 1, "after an unsigned receipt")
	sue.do(members.RevokeDevice{Device: hana.Device()})
	sue.sync()
	hana.unsign()
	expect.Equal(t, hana.isLocked(), false, "after an unsigned notice")
}

func TestAFileFromTheFolderCanBeImportedByHand(t *testing.T) {
	_, sue, tom, _ := newScheme(t)
	tom.addGuest()
	tom.sync()
	content, file := sue.queue[len(sue.queue)-1].content, filepath.Join(t.TempDir(), "copy.settle")
	expect.Equal(t, len(sue.decrypt(content)), 32<<10, "padding")
	expect.NoError(t, os.WriteFile(file, content, 0o600))
	must(replication.Import(t.Context(), sue.Store, file, replication.Importing{}))
	expect.Equal(t, sue.guests(), 1)
}

func TestAConcernWaitsForTheNextFile(t *testing.T) {
	fullAndPartial(t, func(t *testing.T, roles core.Roles) {
		w, sue, _, hana := newSchemeWith(t, roles)
		concern := hana.raiseConcern()
		w.round(hana, sue)
		expect.Equal(t, sue.holds(concern), false)
		w.wait(time.Hour)
		w.round(hana, sue)
		expect.Equal(t, sue.holds(concern), true)
	})
}

func TestPhotosComeFromTheirOwnerOrADayLater(t *testing.T) {
	fullAndPartial(t, func(t *testing.T, roles core.Roles) {
		w, sue, tom, hana := newSchemeWith(t, roles)
		const photos = 40 // more than fit in one file
		var room core.ID
		for n := range photos {
			if n%5 == 0 {
				room = hana.listRoom()
			}
			jpeg := append([]byte("\xff\xd8\xff"), bytes.Repeat([]byte{byte(n)}, 250<<10)...)
			hana.do(rooms.AddPhoto{Room: room, Photo: must(hana.PutPhoto(t.Context(), jpeg)), Width: 800, Height: 600, Size: len(jpeg)})
		}
		w.converge(hana, sue) // Tom is on leave
		expect.Len(t, must(sue.MissingBlobs(t.Context(), 100)), 0)
		expect.Equal(t, hana.status().Photos, 0, "photos without a receipt")
		for _, file := range w.writes {
			expect.AtMost(t, file.size, 8<<20)
		}
		w.writes = nil
		hana.listRoom()
		hana.sync()
		expect.Len(t, w.writes, 1, "a change does not send the photos again")

		clear(w.cloud)
		w.converge(sue, tom)
		expect.Len(t, must(tom.MissingBlobs(t.Context(), 100)), photos)
		w.wait(day)
		w.converge(sue, tom)
		expect.Len(t, must(tom.MissingBlobs(t.Context(), 100)), 0)
	})
}
