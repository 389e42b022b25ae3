//go:build trials

package simulation_test

import (
	"os"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

func today() core.Date { return core.DateOf(time.Now()) }

func (h *story) install(name string) *installation {
	c := h.newComputer(name)
	c.name, c.machine = name, c.host
	return c
}

// setUp sets up a real system in which each person has one job.
func (h *story) setUp() {
	f, c := markettest.Founding(today()), h.install("Cora")
	c.open = must(sqlite.Found(h.Context(), c.dir, sqlite.Founding{
		System: "Surrey", Person: c.name, Org: f.Org, Orgs: f.Orgs, Cap: f.Cap,
		Roles: core.RoleCoordinator | core.RoleRegistrar,
	}, c.options()))(h)
	h.coordinator, h.desks, h.recovery = c, []*installation{c}, filepath.Join(h.TempDir(), "safe")
	h.ok(os.Rename(filepath.Join(c.dir, sqlite.RecoveryName), h.recovery))

	h.node, h.named = h.install("Node"), h.oneIn(2)
	h.note("the node manages calendars: %t", h.named)
	h.admit(c, h.node, members.InvitePerson{Name: "Node", Org: f.Org, Roles: core.RoleAlwaysOn})
	member := func(name string, role core.Roles) *installation {
		desk := h.install(name)
		h.admit(c, desk, members.InvitePerson{Name: name, Org: f.Org, Roles: role})
		h.desks = append(h.desks, desk)
		return desk
	}
	h.leads = []*installation{member("Lea", core.RoleLead), member("Leo", core.RoleLead)}
	h.hosts = []*installation{member("Hana", core.RoleHost), member("Hugo", core.RoleHost)}
}

// admit invites a computer, which joins in its usual folder. The node has nobody to call, so it uses a transfer file.
func (h *story) admit(registrar, c *installation, who members.InvitePerson) {
	made := must(h.store(registrar).Invite(h.Context(), who))(h)
	i := replication.Invitation{Invitation: made}
	h.note("%s joins", c.name)
	if h.drive != nil {
		file := filepath.Join(h.TempDir(), "invitation.settle")
		h.ok(replication.InvitationFile{Records: true}.Save(h.Context(), h.store(registrar), file, made))
		i = must(replication.ReadInvitation(file))(h)
	}
	h.join(c, i)
	if c != h.node {
		h.connect(registrar, c)
		return
	}
	file := filepath.Join(h.TempDir(), "first.bundle")
	must(replication.Export(h.Context(), h.store(registrar), file, replication.Exporting{For: &i}))(h)
	must(replication.Import(h.Context(), c.open, file, replication.Importing{}))(h)
	h.start(c)
	h.connect(registrar)
	if h.named {
		h.do(registrar, members.NameNode{Device: c.open.Device()})
	}
}

func (h *story) network(c *installation) replication.Options {
	return replication.Options{Clock: c.now, Tune: func(g *gossip.Config) {
		g.Network, g.Limits = h.net.Machine(c.host), gossip.Loopback().Limits
	}}
}

// start opens Settle, or starts the service.
func (h *story) start(c *installation) {
	if h.store(c); c == h.node {
		h.listen(c)
	}
}

func (h *story) listen(c *installation) {
	o := h.network(c)
	o.Listen, o.AlwaysOn = c.address(), c == h.node
	c.session = replication.Connect(h.Context(), h.store(c), o, nil)
	pass(3 * time.Second)
}

// copyOf copies a folder while Settle is closed.
func (h *story) copyOf(c *installation) string {
	h.note("%s's folder is copied", c.name)
	defer h.start(c)
	return h.image(c)
}

// wait skips time. All computers are off meanwhile, since their timers would cost CPU.
func (h *story) wait(d time.Duration) {
	h.switchOff()
	pass(d)
	h.start(h.node)
}

// call does what settlectl sync --once does. If Settle says that everything is shared, the model believes it.
func (h *story) call(c, peer *installation) bool {
	if h.drive != nil && peer == h.node {
		return h.shareByFolder(c)
	}
	o := h.network(c)
	if peer != h.node || len(must(h.store(c).Addresses(h.Context()))(h)) == 0 { // Settle must remember the node
		o.Peers = []gossip.Address{at(peer)}
	}
	status, done, err := replication.SyncOnce(h.Context(), h.store(c), o, 5*time.Second)
	h.ok(err)
	if !done {
		h.note("%s calls %s and is not up to date (trouble %q, %d waiting)", c.name, peer.name, status.Trouble, status.Waits())
		return false
	}
	h.note("%s shares with %s", c.name, peer.name)
	for _, f := range h.facts {
		f.shared = f.shared || f.by == c
	}
	return true
}

// connect lets computers call the node, one after another.
func (h *story) connect(all ...*installation) {
	for _, c := range all {
		if c != h.node {
			h.call(c, h.node)
		}
	}
}

func (h *story) everyone() []*installation { return append(slices.Clone(h.desks), h.node) }

// catchUp connects all computers until they have nothing more for each other.
func (h *story) catchUp() {
	h.Helper()
	done := map[*installation]bool{}
	order := shuffled(h, h.desks)
	for range 8 {
		quiet := true
		for _, c := range order {
			if !done[c] || !h.isUpToDate(c, h.node) || h.missesParts(c) {
				done[c], quiet = h.call(c, h.node), false
			}
		}
		if quiet {
			return
		}
		pass(3 * time.Second)
	}
	h.Error("the computers never become up to date")
	h.compare()
}

// missesParts reports whether the node has details for which a computer is waiting.
func (h *story) missesParts(c *installation) bool {
	return slices.ContainsFunc(must(h.store(c).Owed(h.Context(), 1000))(h), func(at oplog.Place) bool {
		_, there, err := h.store(h.node).Part(h.Context(), at)
		h.ok(err)
		return there
	})
}

func (h *story) tasks(c *installation) []command.Task {
	return must(h.store(c).Today(h.Context()))(h).Tasks
}

// followAdvice lets everyone connect and do what their Home page says about the mishap.
func (h *story) followAdvice() {
	h.catchUp()
	for _, c := range h.desks {
		for _, task := range h.tasks(c) {
			switch task.Kind {
			case command.TaskKeeperGone, command.TaskWriteAgain, command.TaskTypeAddress:
				h.note("%s follows: %s. %s", c.name, task.Title, task.Detail)
				command := task.Ways()[0].Do
				if give, ok := command.(rooms.GiveAddress); ok {
					give.Address = address
					command = give
				}
				h.do(c, command)
				h.catchUp()
			case "booking_undone":
				h.note("%s reads: %s. %s", c.name, task.Title, task.Detail)
				h.agreeAgain(c, task.About)
			case command.TaskWrittenAgain:
				h.note("%s reads: %s. %s", c.name, task.Title, task.Detail)
			}
		}
	}
}

// agreeAgain asks the host to accept again, if the task is for the guest's own lead.
func (h *story) agreeAgain(lead *installation, booking core.ID) {
	g := find(h.guests, func(g *guest) bool { return g.lead == lead && h.bookingOf(lead, g).Booking == booking })
	if g == nil || g.cancelled {
		return
	}
	h.accept(g.room.host, g)
	h.catchUp()
	h.confirm(lead, g)
	h.catchUp()
}
