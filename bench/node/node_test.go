//go:build linux

// Package node_test measures one settlectl node with a thousand computers, in a system of 2,000 members. All are on
// loopback. The lead's computer is real. The others speak the real protocol with members' keys, but keep only heads.
package node_test

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/bench/largesystem"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	roles "settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

const (
	members     = 2000
	few         = 127
	changes     = 10
	rush        = 200
	apart       = 3 * time.Second // between changes, so that each includes the digests that follow it
	weekendLogs = 100             // that each computer lacks when it starts
	patience    = 5 * time.Minute
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// trust is a node with its computers.
type trust struct {
	b        *testing.B
	dir      string
	node     *process
	lead     *sqlite.Store
	keys     []string
	friday   []oplog.Held // what a computer holds when it starts
	weekend  []oplog.Held // and what it lacks
	desktops []*headsOnly
	changes  int
}

// BenchmarkNode keeps its system in SETTLE_BENCH_MEMBERS, if that is set. SETTLE_BENCH_PROGRAM names another settlectl
// to measure, and SETTLE_COMPUTERS another number than 1,000.
func BenchmarkNode(b *testing.B) {
	b.Setenv("SETTLE_KEYRING", "off")
	program := os.Getenv("SETTLE_BENCH_PROGRAM")
	if program == "" {
		program = filepath.Join(b.TempDir(), "settlectl")
		must(exec.Command("go", "build", "-o", program, "../../app/settlectl").Output())
	}
	many := must(strconv.Atoi(cmp.Or(os.Getenv("SETTLE_COMPUTERS"), "1000")))
	t := newTrust(b)
	if many < few || many > len(t.keys) {
		b.Fatalf("SETTLE_COMPUTERS must be from %d to %d", few, len(t.keys))
	}
	dir := t.copyOf(largesystem.Node)
	t.node = startNode(b, program, dir, "127.0.0.1:0")
	t.connectLead()

	t.startDesktops(few)
	costOfFew := t.measureChanges("few")
	used, began := t.node.used(), time.Now()
	t.startDesktops(many)
	b.ReportMetric(time.Since(began).Seconds(), "monday-s")
	b.ReportMetric((t.node.used() - used).Seconds(), "monday-cpu-s")
	b.ReportMetric(t.measureChanges("many")/costOfFew, "times")
	t.measureRush()
	peak := t.node.memory("VmHWM")

	t.node.stop()
	missed := t.change()
	began = time.Now()
	t.node = startNode(b, program, dir, t.node.address)
	t.await(missed)
	b.ReportMetric(time.Since(began).Seconds(), "restart-s")
	b.ReportMetric(max(peak, t.node.memory("VmHWM")), "peak-MiB")
	b.ReportMetric(float64(many), "computers")
}

func newTrust(b *testing.B) *trust {
	t := &trust{b: b, dir: filepath.Join(cmp.Or(os.Getenv("SETTLE_BENCH_MEMBERS"), b.TempDir()), strconv.Itoa(members))}
	summary, err := largesystem.Read(t.dir)
	if err != nil {
		summary = must(largesystem.Build(b.Context(), t.dir, members, time.Now()))
	}
	t.keys = summary.Keys
	return t
}

func (t *trust) copyOf(folder string) string {
	dir := filepath.Join(t.b.TempDir(), folder)
	must(exec.Command("cp", "-Rp", filepath.Join(t.dir, folder), dir).Output()) // keys must keep their modes
	return dir
}

// connectLead also chooses what happened over the weekend: short logs of computers that take no part here.
func (t *trust) connectLead() {
	ctx := t.b.Context()
	t.lead = must(sqlite.Open(ctx, t.copyOf(largesystem.Lead), sqlite.Options{}))
	t.giveFullRoles()
	service := must(replication.Start(ctx, t.lead, replication.Options{
		Peers: []gossip.Address{{Address: t.node.address}},
		Tune:  func(c *gossip.Config) { c.Network = &gossip.TCP{} },
	}))
	t.b.Cleanup(func() {
		must(0, service.CloseSoon())
		must(0, t.lead.Close())
	})
	time.Sleep(apart) // the node announces its address
	t.until(func() bool { return service.Look(ctx).InStep == 1 })
	for _, h := range must(t.lead.Heads(ctx)) {
		if len(t.weekend) < weekendLogs && h.Seq < 5 && !slices.Contains(t.keys, h.Device.String()) {
			t.weekend = append(t.weekend, h)
		} else {
			t.friday = append(t.friday, h)
		}
	}
}

// giveFullRoles lets the hosts' keys open links. bench/owncopy measures partial computers.
func (t *trust) giveFullRoles() {
	ctx := t.b.Context()
	registrar := must(sqlite.Open(ctx, t.copyOf(largesystem.Registrar), sqlite.Options{}))
	defer storetest.Closing(t.b, registrar)()
	var changes command.Batch
	must(0, registrar.WithView(ctx, func(v command.View) error {
		changed := map[core.ID]bool{}
		for id, d := range v.System().Devices {
			if p := v.System().Persons[d.Person]; slices.Contains(t.keys, id.String()) && !changed[p.ID] {
				changed[p.ID] = true
				changes.Commands = append(changes.Commands, roles.ChangeRoles{Person: p.ID, Org: p.Org, Roles: p.Roles | core.RoleAlwaysOn})
			}
		}
		return nil
	}))
	must(registrar.Do(ctx, changes))
	storetest.Carry(t.b, registrar, t.lead)
}

// startDesktops starts computers at once and from one address until there are so many, and waits until all have
// caught up.
func (t *trust) startDesktops(n int) {
	ctx := t.b.Context()
	system, _, err := t.lead.Identity(ctx)
	must(0, err)
	for _, id := range t.keys[len(t.desktops):n] {
		log := &headsOnly{start: t.friday, grown: map[oplog.DeviceID]uint64{}}
		c := gossip.LAN()
		c.Listen, c.Discover, c.Network = "", false, &gossip.TCP{}
		c.System, c.Key = system, must(identity.Open(filepath.Join(t.dir, largesystem.Keys, id), identity.Lock{}))
		c.Log, c.Admission, c.Peers = log, everyone{}, []gossip.Address{{Address: t.node.address}}
		desktop := must(gossip.Start(ctx, c))
		t.b.Cleanup(func() { _ = desktop.Close(ctx) })
		t.desktops = append(t.desktops, log)
	}
	t.await(t.weekend...)
}

// change makes a change on the lead's computer, and returns its head.
func (t *trust) change() oplog.Held {
	t.changes++
	phone := fmt.Sprintf("01632 960%03d", t.changes)
	must(t.lead.Do(t.b.Context(), amend.SetContact{Phone: &phone}))
	return oplog.Held{Device: oplog.DeviceID(t.lead.Device()), Seq: must(t.lead.Length(t.b.Context()))}
}

// measureChanges returns the node's processor time for one change, including what it does anyway until the next.
func (t *trust) measureChanges(name string) (ms float64) {
	time.Sleep(2 * apart)
	used := t.node.used()
	time.Sleep(3 * apart)
	t.b.ReportMetric(100*float64(t.node.used()-used)/float64(3*apart), name+"-idle-%")
	used = t.node.used()
	var slowest time.Duration
	for range changes {
		began := time.Now()
		t.await(t.change())
		slowest = max(slowest, time.Since(began))
		time.Sleep(apart)
	}
	ms = float64((t.node.used() - used).Milliseconds()) / changes
	t.b.ReportMetric(ms, name+"-cpu-ms")
	t.b.ReportMetric(slowest.Seconds(), name+"-slowest-s")
	t.b.ReportMetric(t.node.memory("VmRSS"), name+"-MiB")
	return ms
}

// measureRush makes ten changes a second, which is more than a node can pass on one by one.
func (t *trust) measureRush() {
	used, began := t.node.used(), time.Now()
	var last oplog.Held
	for range rush {
		time.Sleep(100 * time.Millisecond)
		last = t.change()
	}
	made := time.Now()
	t.await(last)
	t.b.ReportMetric(time.Since(made).Seconds(), "rush-last-s")
	t.b.ReportMetric(100*float64(t.node.used()-used)/float64(time.Since(began)), "rush-%")
}

// await waits until every computer has received these heads.
func (t *trust) await(heads ...oplog.Held) {
	lacking := slices.Clone(t.desktops)
	t.until(func() bool {
		lacking = slices.DeleteFunc(lacking, func(l *headsOnly) bool { return l.has(heads) })
		return len(lacking) == 0
	})
}

func (t *trust) until(done func() bool) {
	t.b.Helper()
	for began := time.Now(); !done(); time.Sleep(20 * time.Millisecond) {
		if time.Since(began) > patience {
			t.b.Fatalf("not all of %d computers have caught up after %v", len(t.desktops), patience)
		}
	}
}
