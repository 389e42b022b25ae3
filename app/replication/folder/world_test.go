package folder_test

import (
	"bytes"
	"fmt"
	"io"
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
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

const day = 24 * time.Hour

// world is some computers, a clock and a sync program that only works when it is told to.
type world struct {
	testing.TB
	elapsed atomic.Int64
	path    string
	all     []*folderComputer
	cloud   map[string][]byte
	writes  []write
	onWrite func(by *folderComputer, content []byte)
}

type write struct {
	by   string
	at   time.Duration
	size int
}

type parcel struct {
	name    string
	content []byte
}

type folderComputer struct {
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

func (w *world) now() time.Time          { return markettest.Start.Add(time.Duration(w.elapsed.Load())) }
func (w *world) wait(d time.Duration)    { w.elapsed.Add(int64(d)) }
func (w *world) today() core.Date        { return core.DateOf(w.now()) }
func (w *world) options() sqlite.Options { return sqlite.Options{Now: w.now} }

// newWorld returns a system whose coordinator uses the folder.
func newWorld(t testing.TB) (*world, *folderComputer) {
	w := &world{TB: t, path: filepath.Join(t.TempDir(), "Settle sharing"), cloud: map[string][]byte{}}
	f := markettest.Founding(w.today())
	sue := w.add("Sue", must(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: f.System, Person: "Sue", Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}, w.options())))
	return w, sue.use()
}

// newScheme adds a lead and a host, and lets all three catch up.
func newScheme(t testing.TB) (w *world, sue, tom, hana *folderComputer) {
	w, sue = newWorld(t)
	tom, hana = sue.admit("Tom", core.RoleLead).use(), sue.admit("Hana", core.RoleHost).use()
	w.converge(w.all...)
	return w, sue, tom, hana
}

func (w *world) add(name string, store *sqlite.Store) *folderComputer {
	c := &folderComputer{w: w, name: name}
	c.disk = &folder.Copy{Files: map[string]folder.File{}, Changed: c.upload}
	c.attach(store)
	w.all = append(w.all, c)
	w.Cleanup(func() { expect.NoError(w, c.Close()) })
	return c
}

func (c *folderComputer) attach(store *sqlite.Store) {
	c.Store, c.shared = store, replication.SharedFolder(store, c.w.now).On(c.disk)
}

func (c *folderComputer) upload(name string, content []byte) {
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
	w.writes = append(w.writes, write{c.name, time.Duration(w.elapsed.Load()), len(content)})
	if w.onWrite != nil {
		w.onWrite(c, content)
	}
}

// download makes the computer's copy right.
func (c *folderComputer) download() {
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

func (c *folderComputer) invite(who members.InvitePerson) replication.Invitation {
	ctx, file := c.w.Context(), filepath.Join(c.w.TempDir(), "invitation.settle")
	expect.NoError(c.w, replication.InvitationFile{Records: true}.Save(ctx, c.Store, file, must(c.Invite(ctx, who))))
	return must(replication.ReadInvitation(file))
}

func (w *world) join(i replication.Invitation) *folderComputer {
	return w.add(i.Person, must(replication.Join(w.Context(), w.TempDir(), i, w.options())))
}

func (c *folderComputer) admit(name string, roles core.Roles) *folderComputer {
	return c.w.join(c.invite(members.InvitePerson{Name: name, Org: "RA2", Roles: roles}))
}

func (c *folderComputer) use() *folderComputer {
	c.download()
	must(c.shared.Use(c.w.Context(), c.w.path, false))
	return c
}

func (c *folderComputer) pass() folder.Report { return must(c.shared.Pass(c.w.Context())) }

func (c *folderComputer) sync() folder.Report {
	c.download()
	return c.pass()
}

func (w *world) round(on ...*folderComputer) {
	w.wait(folder.Every)
	for _, c := range on {
		c.sync()
	}
}

// converge plays rounds until one writes nothing, and expects the same records everywhere.
func (w *world) converge(on ...*folderComputer) {
	w.Helper()
	for rounds, before := 0, -1; before != len(w.writes); rounds++ {
		expect.AtMost(w, rounds, 12, "rounds")
		before = len(w.writes)
		w.round(on...)
	}
	for _, c := range on[1:] {
		if len(on) == len(w.all) {
			expect.Equal(w, c.standing().Fault(), "", c.name)
		}
		expect.Equal(w, c.vector(), on[0].vector(), c.name, c.pass().Problem)
		expect.Equal(w, must(c.Digest(w.Context())), must(on[0].Digest(w.Context())), c.name)
	}
}

// rest leaves the computers running until receipts, routine files and deletions are done.
func (w *world) rest(on ...*folderComputer) {
	w.Helper()
	for _, d := range []time.Duration{0, 15 * time.Minute, time.Hour, 15 * time.Minute, 0, 0} {
		w.wait(d)
		w.converge(on...)
	}
}

func (c *folderComputer) id() oplog.DeviceID          { return oplog.DeviceID(c.Device()) }
func (c *folderComputer) vector() oplog.VersionVector { return must(c.Vector(c.w.Context())) }
func (c *folderComputer) isLocked() bool              { return must(c.Me(c.w.Context())).Removed }
func (c *folderComputer) status() replication.Status {
	return must(replication.CurrentStatus(c.w.Context(), c.Store))
}

func (c *folderComputer) holds(entry core.Ref) bool {
	return c.vector()[oplog.DeviceID(entry.Device)] >= entry.Seq
}

func (c *folderComputer) identity() (oplog.Hash, *identity.Device) {
	system, key, err := c.Identity(c.w.Context())
	expect.NoError(c.w, err)
	return system, key
}

func (c *folderComputer) newName() string {
	system, _ := c.identity()
	return folder.NewName(system)
}

// decrypt returns nil if the file is not for this computer.
func (c *folderComputer) decrypt(content []byte) []byte {
	_, key := c.identity()
	plain, err := identity.DecryptFile(bytes.NewReader(content), key.Key())
	if err != nil {
		return nil
	}
	return must(io.ReadAll(plain))
}

func (c *folderComputer) do(command command.Command) command.Receipt {
	c.w.Helper()
	r, err := c.Do(c.w.Context(), command)
	expect.NoError(c.w, err, c.name, command)
	return r
}

func (c *folderComputer) addGuest() command.Receipt {
	w := c.w
	w.wait(time.Second)
	return c.do(arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Org: must(c.Me(w.Context())).Org, Group: "nurse", At: core.InstantOf(w.now().Add(35 * day)), Airport: "LHR", Nights: 28,
		},
		Personal: core.Personal{Given: "Ada", Family: fmt.Sprint("Guest", w.now().Unix())},
	})
}

func (c *folderComputer) guests() int {
	return len(must(c.Arrivals(c.w.Context(), guests.ArrivalFilter{})))
}

func (c *folderComputer) listRoom() core.ID {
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

func (c *folderComputer) raiseConcern() core.Ref {
	_, guardian := c.w.all[0].identity()
	return c.do(members.SealLetter{
		Keys: [][32]byte{guardian.Recipient()}, Fields: map[core.Field]string{core.FieldLetterText: "I am worried."},
	}).Refs[0]
}

// image copies the data folder while Settle is closed.
func (c *folderComputer) image() string {
	image := c.w.TempDir()
	expect.NoError(c.w, c.Close())
	expect.NoError(c.w, os.CopyFS(image, os.DirFS(c.Dir())))
	c.attach(c.w.open(c.Dir()))
	return image
}

func (w *world) open(dir string) *sqlite.Store {
	return must(sqlite.Open(w.Context(), dir, w.options()))
}

// carry takes a transfer file by hand.
func (c *folderComputer) carry(to *folderComputer) {
	file := filepath.Join(c.w.TempDir(), "carried.settle")
	must(replication.Export(c.w.Context(), c.Store, file, replication.Exporting{}))
	must(replication.Import(c.w.Context(), to.Store, file, replication.Importing{}))
}
