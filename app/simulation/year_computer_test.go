//go:build trials

package simulation_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// installation is a data folder at an address.
type installation struct {
	name, dir, host string
	machine         string // its hardware's ID; empty if Settle cannot tell
	skew            time.Duration
	full            atomic.Bool
	open            *sqlite.Store        // nil while it is off
	node            *replication.Service // nil unless it runs as one
	session         *replication.Session // nil unless it stays connected through a change of key
}

func (c *installation) now() time.Time { return time.Now().Add(c.skew) }
func (c *installation) options() sqlite.Options {
	return sqlite.Options{Now: c.now, MachineID: c.machine}
}
func (c *installation) address() string { return c.host + ":7946" }

func (y *year) newHost() string {
	y.hosts++
	return fmt.Sprintf("10.0.%d.%d", y.hosts/200, 1+y.hosts%200)
}

func (y *year) newComputer(kind string) *installation {
	c := &installation{name: fmt.Sprint(kind, " ", len(y.all)), dir: y.TempDir(), host: y.newHost()}
	y.all = append(y.all, c)
	return c
}

// store switches a computer on.
func (y *year) store(c *installation) *sqlite.Store {
	if c.open == nil {
		var err error
		c.open, err = sqlite.Open(y.Context(), c.dir, c.options())
		y.ok(err)
	}
	return c.open
}

func (y *year) shut(c *installation) {
	if c.session != nil {
		c.session.Close()
	}
	if c.node != nil {
		y.ok(c.node.CloseSoon())
	}
	if c.open != nil {
		y.ok(c.open.Close())
	}
	c.session, c.node, c.open = nil, nil, nil
}

func (y *year) switchOff() {
	for _, c := range y.all {
		y.shut(c)
	}
}

// later skips time. The nodes finish their work and are off meanwhile, since their timers would cost CPU.
func (y *year) later(d time.Duration) {
	pass(3 * time.Second)
	y.switchOff()
	pass(d)
	for _, n := range y.nodes {
		y.serve(n)
	}
	pass(time.Second)
}

// fillable is a log on a disk that can be full.
type fillable struct {
	replica.Log
	full *atomic.Bool
}

func (l fillable) Store(ctx context.Context, runs []*oplog.Run) (replica.Stored, error) {
	if l.full.Load() {
		return replica.Stored{}, errors.New("the disk is full")
	}
	return l.Log.Store(ctx, runs)
}

func (y *year) serve(n *installation) {
	var err error
	n.node, err = replication.Start(y.Context(), y.store(n), replication.Options{Listen: n.address(), AlwaysOn: true, Tune: func(g *gossip.Config) {
		g.Network, g.Log, g.Limits = y.net.Machine(n.host), fillable{g.Log, &n.full}, gossip.Loopback().Limits
	}})
	y.ok(err)
}

// sync does what settlectl sync --once does.
func (y *year) sync(c *installation, peers ...gossip.Address) (replication.Status, bool) {
	defer y.shut(c)
	status, done, err := replication.SyncOnce(y.Context(), y.store(c), replication.Options{Clock: c.now, Peers: peers, Tune: func(g *gossip.Config) {
		g.Network = y.net.Machine(c.host)
	}}, 5*time.Second)
	y.ok(err)
	return status, done
}

// share is a sync that has to succeed.
func (y *year) share(c *installation, peers ...gossip.Address) replication.Status {
	y.Helper()
	status, done := y.sync(c, peers...)
	if !done {
		y.Fatalf("%s is not up to date: %+v", c.name, status)
	}
	expect.AtMost(y, status.Waits(), 0)
	return status
}

// refused is a sync that has to fail for a cause.
func (y *year) refused(c *installation, cause replication.Trouble) replication.Status {
	y.Helper()
	status, done := y.sync(c)
	expect.Equal(y, done, false)
	expect.Equal(y, status.Trouble, cause)
	return status
}

func (y *year) do(c *installation, command command.Command) core.ID {
	y.Helper()
	r, err := y.store(c).Do(y.Context(), command)
	y.ok(err)
	return append(r.Began, core.ID{})[0]
}

func (y *year) me(c *installation) command.Me {
	me, err := y.store(c).Me(y.Context())
	y.ok(err)
	return me
}

func (y *year) colleague() members.InvitePerson {
	return members.InvitePerson{Name: fmt.Sprint("Ann Lee ", len(y.all)), Org: "RA2", Roles: core.RoleLead | core.RoleHost | core.RoleVolunteer}
}

// invite makes an invitation that names the nodes, and lets them hear of it.
func (y *year) invite(who members.InvitePerson) replication.Invitation {
	y.share(y.registrar)
	nodes, err := replication.NodeAddresses(y.Context(), y.store(y.registrar), time.Now())
	y.ok(err)
	i, err := y.store(y.registrar).Invite(y.Context(), who, nodes...)
	y.ok(err)
	y.share(y.registrar)
	return replication.Invitation{Invitation: i}
}

func (y *year) join(c *installation, i replication.Invitation) {
	y.shut(c)
	var err error
	c.open, err = replication.Join(y.Context(), c.dir, i, c.options())
	y.ok(err)
}

func (y *year) newDesk(who members.InvitePerson) {
	c := y.newComputer("desktop")
	y.join(c, y.invite(who))
	y.share(c)
	y.desks = append(y.desks, c)
}

// newNode lets a node come in by a bundle. The registrar calls it once.
func (y *year) newNode(host string) {
	n := y.newComputer("node")
	n.host = host
	made, err := y.store(y.registrar).Invite(y.Context(), members.InvitePerson{Name: n.name, Org: "RA2", Roles: core.RoleAlwaysOn})
	y.ok(err)
	i, file := replication.Invitation{Invitation: made}, y.TempDir()+"/first.bundle"
	_, err = replication.Export(y.Context(), y.store(y.registrar), file, replication.Exporting{For: &i})
	y.ok(err)
	y.join(n, i)
	_, err = replication.Import(y.Context(), n.open, file, replication.Importing{})
	y.ok(err)
	y.serve(n)
	y.nodes = append(y.nodes, n)
	y.share(y.registrar, gossip.Address{Address: n.address()})
}

// destroy takes a computer away for good.
func (y *year) destroy(c *installation) {
	y.shut(c)
	is := func(other *installation) bool { return other == c }
	y.desks, y.nodes = slices.DeleteFunc(y.desks, is), slices.DeleteFunc(y.nodes, is)
}

// image is a copy of a computer's folder as it is now.
func (y *year) image(c *installation) string {
	y.shut(c)
	dir := y.TempDir()
	y.ok(os.CopyFS(dir, os.DirFS(c.dir)))
	return dir
}

// record enters a newcomer who has to be there in the end.
func (y *year) record(c *installation) core.ID { return y.enter(c, 1) }

// enter records a newcomer who must exist so many times in the end. A unique landing time identifies each, since ids
// may change.
func (y *year) enter(c *installation, times int) core.ID {
	y.Helper()
	y.landings++
	a := arrival(time.Now().Truncate(24*time.Hour).Add(time.Duration(y.landings)*time.Minute), 30)
	y.arrivals[a.Facts.At] += times
	y.note("%s enters who lands on %s", c.name, a.Facts.At)
	return y.do(c, a)
}

// list lists a room with a photo.
func (y *year) list(c *installation) core.ID {
	home := y.do(c, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford GU1 3XX"})
	room := y.do(c, listing(home, core.DateOf(time.Now())))
	jpeg := slices.Repeat(room[:], 8000)
	photo, err := y.store(c).PutPhoto(y.Context(), jpeg)
	y.ok(err)
	y.do(c, rooms.AddPhoto{Room: room, Photo: photo, Width: 800, Height: 600, Size: len(jpeg)})
	y.photos = append(y.photos, photo)
	return room
}

// request lets the registrar, who leads too, ask for a room: always for the same nights of a day.
func (y *year) request(room core.ID) core.ID {
	y.share(y.registrar)
	from := core.DateOf(time.Now()) + 30
	booking := y.do(y.registrar, bookings.RequestBooking{Room: room, Arrivals: []core.ID{y.record(y.registrar)}, Dates: core.Range{From: from, To: from + 7}})
	y.share(y.registrar)
	return booking
}

// agree has a request accepted and confirmed. The guest must keep that bed.
func (y *year) agree(host *installation, booking core.ID) {
	y.share(host)
	y.do(host, bookings.AcceptBooking{Booking: booking})
	y.share(host)
	y.share(y.registrar)
	y.do(y.registrar, bookings.ConfirmBooking{Booking: booking})
	y.share(y.registrar)
	y.stays = append(y.stays, booking)
}

func at(node *installation) gossip.Address { return gossip.Address{Address: node.address()} }
