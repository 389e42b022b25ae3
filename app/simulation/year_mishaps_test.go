//go:build trials

package simulation_test

import (
	"slices"
	"strings"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// mishap is something that happens so many times in a whole year, to a desktop or while it works.
type mishap struct {
	name  string
	times int
	play  func(*year, *installation)
}

var mishaps = []mishap{
	{"a laptop is lost", 4, (*year).lost},
	{"a laptop is stolen", 1, (*year).stolen},
	{"a computer is removed by mistake", 2, (*year).mistaken},
	{"a folder is set back", 3, (*year).setBack},
	{"a folder is set back and meets a node that is behind", 1, (*year).forked},
	{"a disk is copied", 1, (*year).copied},
	{"a role is taken and given back", 10, (*year).roles},
	{"a node dies", 2, (*year).nodeDies},
	{"a node moves", 2, (*year).nodeMoves},
	{"a node is replaced", 1, (*year).nodeReplaced},
	{"the nodes' disks are full", 2, (*year).diskFull},
	{"a clock is hours off", 3, (*year).hoursOff},
	{"somebody joins with a clock that is years off", 1, (*year).yearsOff},
	{"an invitation is used twice", 3, (*year).usedTwice},
	{"the last registrar's laptop is lost", 1, (*year).registrarLost},
}

// remove lets the registrar remove a computer, half of the time without being up to date.
func (y *year) remove(c members.RevokeDevice) {
	if y.rand.IntN(2) == 0 {
		y.share(y.registrar)
	} else {
		y.note("the registrar is not up to date")
	}
	if !c.Since.IsZero() {
		last, err := y.store(y.registrar).WrittenBefore(y.Context(), c.Device, c.Since)
		y.ok(err)
		c.LastGood = &last
	}
	y.do(y.registrar, c)
	y.share(y.registrar)
}

// repair runs the command that a task offers.
func (y *year) repair(c *installation, kind core.TaskKind) {
	task := y.mustRead(c, kind)
	y.do(c, task.Ways()[0].Do)
	y.share(c)
}

// goes lets a computer work and share until nothing waits, and takes it away at that moment.
func (y *year) goes(c *installation) command.Me {
	y.share(y.registrar)
	y.record(c)
	y.list(c)
	y.share(c)
	defer y.destroy(c)
	return y.me(c)
}

func (y *year) lost(c *installation) {
	was := y.goes(c)
	y.remove(members.RevokeDevice{Device: was.Device, Reason: core.ReasonLost})
	y.repair(y.registrar, command.TaskKeeperGone)
	y.newDesk(members.InvitePerson{Person: was.Person})
}

func (y *year) stolen(c *installation) {
	was, since := y.goes(c), core.InstantOf(time.Now())
	y.later(time.Hour)
	c.skew = -2 * time.Hour // the thief backdates
	y.enter(c, 0)
	y.share(c)
	y.remove(members.RevokeDevice{Device: was.Device, Reason: core.ReasonLost, Since: since})
	y.later(time.Hour)
	y.enter(c, 0)
	y.refused(c, replication.TroubleRevoked)
	pass(time.Second)
	y.newDesk(members.InvitePerson{Person: was.Person})
	y.mustRead(y.registrar, command.TaskStillCalls)
	y.repair(y.registrar, command.TaskKeeperGone)
}

func (y *year) mistaken(c *installation) {
	y.share(y.registrar)
	y.record(c)
	y.share(c)
	y.record(c)
	survived := y.seekVolunteer(c)
	room, was := y.list(c), y.me(c)
	y.remove(members.RevokeDevice{Device: was.Device})
	y.refused(c, replication.TroubleRevoked)
	y.join(c, y.invite(members.InvitePerson{Person: was.Person}))
	y.share(c)
	y.agree(c, y.request(room)) // the calendar came along
	survived()
}

func (y *year) setBack(c *installation) {
	room := y.list(c)
	y.share(c)
	first, second := y.request(room), y.request(room)
	y.share(c)
	morning := y.image(c)
	y.record(c)
	y.agree(c, first)
	c.dir = morning
	for range 1 + y.rand.IntN(4) {
		y.record(c)
	}
	y.do(c, bookings.AcceptBooking{Booking: second})
	survived := y.seekVolunteer(c)
	y.share(c)
	survived()
	if task := y.mustRead(c, command.TaskWrittenAgain); !strings.Contains(task.Detail, "could not be restored") {
		y.Errorf("nothing is said of the second yes for one bed: %s", task.Detail)
	}
}

// only keeps the nodes apart from each other, and a computer from all but one of them.
func (y *year) only(c, node *installation) {
	y.net.Cut(func(a, b string) bool {
		return a != b && (a != c.host || b != node.host) && (b != c.host || a != node.host)
	})
}

func (y *year) forked(c *installation) {
	y.share(c)
	morning := y.image(c)
	y.only(c, y.nodes[0])
	y.record(c)
	y.share(c)
	y.only(y.registrar, y.nodes[0])
	y.share(y.registrar, at(y.nodes[0]))
	c.dir = morning
	y.only(c, y.nodes[1])
	y.record(c)
	y.share(c)
	y.net.Heal()
	y.later(time.Minute)
	was := y.me(c).Device
	y.share(c)
	expect.NotEqual(y, y.me(c).Device, was)
	y.share(y.registrar)
	y.later(25 * time.Hour)
	y.repair(y.registrar, command.TaskWriteAgain)
}

func (y *year) copied(c *installation) {
	y.record(c)
	twin := y.newComputer("copy")
	twin.dir = y.image(c)
	y.desks = append(y.desks, twin)
	for range 2 {
		for _, either := range []*installation{c, twin} {
			y.record(either)
			y.share(either)
		}
	}
}

func (y *year) roles(c *installation) {
	y.share(c)
	y.share(y.registrar)
	was := y.me(c)
	for i, roles := range []core.Roles{core.RoleHost, was.Roles} {
		y.do(y.registrar, members.ChangeRoles{Person: was.Person, Org: was.Org, Roles: roles})
		y.share(y.registrar)
		if i == 0 {
			y.record(c) // before it hears
		}
		y.share(c)
	}
}

func (y *year) laterNode() *installation { return y.nodes[1+y.rand.IntN(len(y.nodes)-1)] }

func (y *year) nodeDies(c *installation) {
	n := y.laterNode()
	y.share(y.registrar, at(n))
	was := y.me(n)
	y.destroy(n)
	y.later(3 * 24 * time.Hour)
	y.record(c)
	y.share(c)
	y.share(y.registrar)
	y.mustRead(y.registrar, command.TaskNodeSilent)
	y.remove(members.RevokeDevice{Device: was.Device, Reason: core.ReasonReplaced})
	y.newNode(y.newHost())
}

func (y *year) nodeMoves(c *installation) {
	n := y.laterNode()
	y.shut(n)
	n.host = y.newHost()
	y.later(time.Hour)
	y.share(c)
	y.only(c, n)
	defer y.net.Heal()
	y.record(c)
	y.share(c)
}

func (y *year) nodeReplaced(c *installation) {
	y.share(c)
	y.share(y.registrar)
	old := y.nodes[0]
	y.destroy(old)
	y.only(c, old)
	y.record(c)
	if status := y.refused(c, replication.TroubleNone); !slices.Contains(status.Silent, old.address()) {
		y.Errorf("%s is not told where nobody answered: %+v", c.name, status)
	}
	y.net.Heal()
	y.newNode(old.host)
	slices.Reverse(y.nodes)
	y.only(c, old)
	defer y.net.Heal()
	y.share(c)
}

func (y *year) diskFull(c *installation) {
	for _, n := range y.nodes {
		n.full.Store(true)
	}
	y.record(c)
	status := y.refused(c, replication.TroubleNone) // its work is unshared, and the nodes did answer
	expect.NotEqual(y, status.Waits(), 0)
	expect.NotEqual(y, status.Linked(), 0)
	for _, n := range y.nodes {
		n.full.Store(false)
	}
	y.later(time.Hour)
	y.share(c)
}

func (y *year) hoursOff(c *installation) {
	y.share(c)
	c.skew = time.Duration(2+y.rand.IntN(19)) * time.Hour * time.Duration(1-2*y.rand.IntN(2))
	y.record(c)
	// A sync can finish with one node while it is still calling another's old address.
	if status := y.share(c); status.Clock != (computer.ClockOff{Ahead: c.skew, Sure: status.Linked() > 1}) {
		y.Errorf("%s is %v off and is told %+v", c.name, c.skew, status.Clock)
	}
	y.mustRead(c, command.TaskClock)
	y.shut(c)
	c.skew = 0
	for _, right := range []*installation{y.registrar, c} {
		if status := y.share(right); status.Clock.Ahead != 0 {
			y.Errorf("%s has the right time and is told %+v", right.name, status.Clock)
		}
	}
}

func (y *year) yearsOff(*installation) {
	c := y.newComputer("desktop")
	c.skew = 3 * 365 * 24 * time.Hour
	y.join(c, y.invite(y.colleague()))
	if status := y.refused(c, replication.TroubleStranger); !strings.Contains(status.Clock.Sentence(), "3 years") {
		y.Errorf("%s is told %q", c.name, status.Clock.Sentence())
	}
	c.skew = 0
	y.share(c)
	y.record(c)
	y.share(c)
	y.desks = append(y.desks, c)
}

func (y *year) usedTwice(*installation) {
	first, second := y.newComputer("desktop"), y.newComputer("desktop")
	i := y.invite(y.colleague())
	for n, c := range []*installation{first, second} { // each at a node that has not heard of the other
		y.only(c, y.nodes[n])
		y.join(c, i)
		y.share(c, at(y.nodes[n]))
	}
	y.record(second)
	y.share(second)
	y.net.Heal()
	y.later(time.Hour)
	y.share(y.registrar)
	y.mustRead(y.registrar, command.TaskChooseInvitee)
	y.do(y.registrar, members.ChooseInvitee{Device: y.me(first).Device})
	y.mustRead(y.registrar, command.TaskLeftOut)
	again := y.invite(members.InvitePerson{Person: y.me(second).Person})
	y.refused(second, replication.TroubleRevoked)
	y.join(second, again)
	y.share(second)
	y.desks = append(y.desks, second)
	y.shut(first)
}

func (y *year) registrarLost(c *installation) {
	y.record(y.registrar)
	y.share(y.registrar)
	was := y.me(y.registrar)
	y.destroy(y.registrar)
	for _, desk := range slices.Clone(y.desks) { // the new registrar's computers are no ordinary desktops any more
		if y.me(desk).Person == y.me(c).Person {
			y.share(desk)
			y.destroy(desk)
		}
	}
	y.ok(y.store(c).Recover(y.Context(), y.recovery, ""))
	y.registrar = c
	y.mustRead(c, command.TaskRecovered)
	y.remove(members.RevokeDevice{Device: was.Device, Reason: core.ReasonLost})
	y.newDesk(y.colleague())
}
