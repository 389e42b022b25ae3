package replication_test

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"runtime/metrics"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// setting is a number from the environment, for a longer or a shorter run.
func setting(name string, otherwise int) int {
	if n, err := strconv.Atoi(os.Getenv(name)); err == nil {
		return n
	}
	return otherwise
}

// history is a market of so many entries. Where SETTLE_HISTORY names a folder, it is kept there and found again, and grows
// if need be: making a million entries takes half an hour.
func history(b *testing.B, entries int) *sqlite.Store {
	dir := os.Getenv("SETTLE_HISTORY")
	if dir == "" {
		return market(b, found(b), entries)
	}
	s, err := sqlite.Open(b.Context(), dir, options)
	switch {
	case errors.Is(err, core.ErrNotAMember):
		return market(b, foundIn(b, dir), entries)
	case err != nil:
		b.Fatal(err)
	}
	b.Cleanup(closing(b, s))
	if held(b, s) < uint64(entries) {
		market(b, s, entries)
	}
	return s
}

// BenchmarkCatchUpLong is the way of a machine that has just joined up to 100,000 entries over loopback, or as many as
// SETTLE_ENTRIES says. It reports what an entry takes in the first and in the last tenth of the way, and the most that
// both sides, which are one process here, hold of Go's memory beyond what they held before: SQLite's caches are C's.
func BenchmarkCatchUpLong(b *testing.B) {
	from := history(b, setting("SETTLE_ENTRIES", 100_000))
	b.Run("both", func(b *testing.B) {
		a := start(b, from)
		defer stop(b, a)
		for b.Loop() {
			b.StopTimer()
			c := catchUp{b: b, from: from, by: a}
			c.prepare()
			peak := watchHeap()
			b.StartTimer()
			began := time.Now()
			var first, ninth time.Duration
			c.run(func(held uint64) {
				if first == 0 && held >= c.entries/10 {
					first = time.Since(began)
				}
				if ninth == 0 && held >= c.entries*9/10 {
					ninth = time.Since(began)
				}
			})
			took := time.Since(began)
			b.StopTimer()
			tenth := float64(c.entries) / 10
			b.ReportMetric(float64(c.entries), "entries")
			b.ReportMetric(float64(c.entries)/took.Seconds(), "entries/s")
			b.ReportMetric(float64(first.Microseconds())/tenth, "µs/first")
			b.ReportMetric(float64((took-ninth).Microseconds())/tenth, "µs/last")
			b.ReportMetric(float64(peak())/(1<<20), "MiB/peak")
			b.ReportMetric(float64(c.wire.Load())/float64(c.bytes), "wire/entry-bytes")
			c.end()
			b.StartTimer()
		}
	})
}

// watchHeap samples Go's heap a hundred times a second. The returned function gives the peak above the starting size.
func watchHeap() (peak func() uint64) {
	heap := func() uint64 {
		sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
		metrics.Read(sample)
		return sample[0].Value.Uint64()
	}
	runtime.GC()
	base := heap()
	most := base
	end, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(10 * time.Millisecond)
		defer tick.Stop()
		for {
			most = max(most, heap())
			select {
			case <-end:
				return
			case <-tick.C:
			}
		}
	}()
	return func() uint64 {
		close(end)
		<-done
		return most - base
	}
}

// BenchmarkFiftyStores is fifty machines in one process, each with a store on disk. They join cold: 49 hold nothing but an
// invitation each and the address of the first. Then all act by turns for a minute, or SETTLE_SECONDS, as often as a
// thousand times a second together, or SETTLE_RATE, if they come to it. It reports the time until all are members,
// know each other and hold the same; and how many acts a second reached everybody, the time until the last arrived
// counted in.
func BenchmarkFiftyStores(b *testing.B) {
	const machines = 50
	for b.Loop() {
		f := &fifty{b: b}
		f.join(machines)
		f.act(time.Duration(setting("SETTLE_SECONDS", 60))*time.Second, setting("SETTLE_RATE", 1000))
		f.end()
	}
}

type fifty struct {
	b        *testing.B
	stores   []*sqlite.Store
	services []*replication.Service
}

func (f *fifty) join(n int) {
	b := f.b
	f.stores = []*sqlite.Store{found(b)}
	f.start(0)
	there := at(f.stores[0], f.services[0])
	for range n - 1 {
		f.stores = append(f.stores, join(b, invited(b, f.stores[0], lead, there)))
	}
	began := time.Now()
	for i := 1; i < n; i++ {
		f.start(i)
	}
	f.until(func(i int) bool {
		now := f.services[i].Look(b.Context())
		_, waits, err := replication.WaitsToJoin(b.Context(), f.stores[i])
		return err == nil && !waits && now.Pool == n && now.Linked() > 0
	})
	f.converge()
	b.ReportMetric(time.Since(began).Seconds(), "join-s")
	f.rest()
	for _, s := range f.stores { // the first time a lead also founds, or is given, what its organisation seals with
		do(b, s, anArrival())
	}
	f.rest()
	dials := uint64(0)
	for _, s := range f.services {
		dials += s.Metrics().Dials
	}
	b.ReportMetric(float64(dials)/float64(n), "dials/machine")
}

func (f *fifty) start(i int) {
	o := loopback()
	tune := o.Tune
	o.Tune = func(c *gossip.Config) {
		tune(c)
		c.Pace = gossip.LANPace()
	}
	s, err := replication.Start(f.b.Context(), f.stores[i], o)
	if err != nil {
		f.b.Fatal(err)
	}
	f.services = append(f.services, s)
}

// until waits until something holds for every machine.
func (f *fifty) until(holds func(i int) bool) {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	limit := time.NewTimer(15 * time.Minute)
	defer limit.Stop()
	for i := 0; i < len(f.stores); {
		if holds(i) {
			i++
			continue
		}
		select {
		case <-tick.C:
		case <-limit.C:
			f.b.Fatalf("machine %d did not come to it", i)
		}
	}
}

// converge waits until all hold what any holds.
func (f *fifty) converge() {
	most := func() uint64 {
		n := uint64(0)
		for _, s := range f.stores {
			n = max(n, held(f.b, s))
		}
		return n
	}
	for want := uint64(0); want != most(); {
		want = most()
		f.until(func(i int) bool { return held(f.b, f.stores[i]) >= want })
	}
}

// rest waits until nobody has written for a while: who was admitted is given the keys to what is sealed.
func (f *fifty) rest() {
	const quiet = 3 * time.Second
	tick := time.NewTicker(quiet)
	defer tick.Stop()
	for before := uint64(0); ; <-tick.C {
		f.converge()
		now := held(f.b, f.stores[0])
		if now == before {
			return
		}
		before = now
	}
}

func (f *fifty) act(lasts time.Duration, rate int) {
	b := f.b
	began, used := time.Now(), processorTime()
	ctx, end := context.WithTimeout(b.Context(), lasts)
	defer end()
	written := make([][]core.Ref, len(f.stores))
	var all sync.WaitGroup
	for i, s := range f.stores {
		all.Go(func() {
			tick := time.NewTicker(time.Second * time.Duration(len(f.stores)) / time.Duration(rate))
			defer tick.Stop()
			for ctx.Err() == nil {
				r, err := s.Do(b.Context(), anArrival())
				if err != nil {
					b.Error(err)
					return
				}
				written[i] = append(written[i], r.Refs[0])
				select {
				case <-ctx.Done():
				case <-tick.C:
				}
			}
		})
	}
	all.Wait()
	wrote := time.Since(began)
	f.converge()
	took := time.Since(began)
	used = processorTime() - used
	acts, delivered := 0, 0
	for _, s := range f.stores {
		has := vector(b, s)
		acts = 0
		for _, refs := range written {
			acts += len(refs)
			for _, ref := range refs {
				if has[oplog.DeviceID(ref.Device)] >= ref.Seq {
					delivered++
				}
			}
		}
	}
	b.ReportMetric(float64(acts), "acts")
	b.ReportMetric(used.Seconds()*1000/float64(acts), "cpu-ms/act")
	b.ReportMetric(float64(acts)/took.Seconds(), "acts/s")
	b.ReportMetric((took - wrote).Seconds(), "last-s")
	b.ReportMetric(100*float64(delivered)/float64(acts*len(f.stores)), "%delivered")
	one := digest(b, f.stores[0])
	for i, s := range f.stores {
		if digest(b, s) != one {
			b.Errorf("machine %d holds something else", i)
		}
	}
}

func (f *fifty) end() {
	for _, s := range f.services {
		stop(f.b, s)
	}
	for _, s := range f.stores {
		_ = s.Close()
	}
}

// BenchmarkShare brings a system of 20,000 entries to a machine that has just joined: over loopback, with everything
// that goes with it (handshakes, admission, each entry verified, folded and durable), and as a bundle.
func BenchmarkShare(b *testing.B) {
	from := market(b, found(b), 20_000)
	b.Run("catch-up", func(b *testing.B) {
		a := start(b, from)
		defer stop(b, a)
		for b.Loop() {
			b.StopTimer()
			c := catchUp{b: b, from: from, by: a}
			c.prepare()
			b.StartTimer()
			c.run()
			b.StopTimer()
			b.ReportMetric(float64(c.entries), "entries")
			b.ReportMetric(float64(c.bytes)/float64(c.entries), "bytes/entry")
			b.ReportMetric(float64(c.wire.Load())/float64(c.bytes), "wire/entry-bytes")
			c.end()
			b.StartTimer()
		}
	})
	b.Run("bundle", func(b *testing.B) {
		for b.Loop() {
			b.StopTimer()
			invitation := invited(b, from, lead)
			to := join(b, invitation)
			file := filepath.Join(b.TempDir(), "settle.bundle")
			b.StartTimer()
			began := time.Now()
			c, err := replication.Export(b.Context(), from, file, replication.Exporting{For: &invitation})
			if err != nil {
				b.Fatal(err)
			}
			exported := time.Now()
			done := take(b, to, file)
			expect.Equal(b, uint64(done.New), c.Entries)
			expect.AtMost(b, done.Faults, 0)
			imported := time.Now()
			again := take(b, to, file) // a second import changes nothing
			expect.AtMost(b, again.New+again.NewParts+again.Faults, 0)
			b.ReportMetric(exported.Sub(began).Seconds(), "export-s")
			b.ReportMetric(imported.Sub(exported).Seconds(), "import-s")
			b.ReportMetric(time.Since(imported).Seconds(), "again-s")
			b.ReportMetric(float64(c.Entries), "entries")
		}
	})
}

// catchUp is one machine's way up to what another holds.
type catchUp struct {
	b          *testing.B
	from, to   *sqlite.Store
	by         *replication.Service
	invitation replication.Invitation
	want       oplog.VersionVector
	entries    uint64
	bytes      uint64       // of the entries
	wire       atomic.Int64 // bytes of the joiner's connections, both ways
	service    *replication.Service
}

// prepare joins, unconnected.
func (c *catchUp) prepare() {
	c.invitation = invited(c.b, c.from, lead, at(c.from, c.by))
	c.to = join(c.b, c.invitation)
	c.want = vector(c.b, c.from)
	c.entries = total(c.want)
	pass(c.b, c.from, nil, func(runs []*oplog.Run) {
		for _, r := range runs {
			for _, record := range r.Records {
				c.bytes += uint64(len(record.Body) + len(record.Private))
			}
		}
	})
}

// run connects and returns when all is in the joiner's store, and on disk.
func (c *catchUp) run(marks ...func(held uint64)) {
	grown := grows(c.b, c.to)
	o := loopback()
	tune := o.Tune
	o.Tune = func(g *gossip.Config) {
		tune(g)
		g.Network = &meter{g.Network, &c.wire}
	}
	var err error
	if c.service, err = replication.Start(c.b.Context(), c.to, o); err != nil {
		c.b.Fatal(err)
	}
	for {
		has := vector(c.b, c.to)
		for _, mark := range marks {
			mark(total(has))
		}
		if covers(has, c.want) {
			if err := c.to.Flush(c.b.Context()); err != nil {
				c.b.Fatal(err)
			}
			return
		}
		<-grown
	}
}

func (c *catchUp) end() { stop(c.b, c.service) }

func covers(has, want oplog.VersionVector) bool {
	for device, seq := range want {
		if has[device] < seq {
			return false
		}
	}
	return true
}

// grows signals when a store has changed.
func grows(b testing.TB, s *sqlite.Store) <-chan struct{} {
	grown := make(chan struct{}, 1)
	b.Cleanup(s.Subscribe(func(core.Change) {
		select {
		case grown <- struct{}{}:
		default:
		}
	}))
	return grown
}

// meter is a network that counts bytes as they go to the system, TLS and all.
type meter struct {
	gossip.Network
	bytes *atomic.Int64
}

func (m *meter) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := m.Network.Dial(ctx, address)
	if err != nil {
		return nil, err
	}
	return &metered{conn, m.bytes}, nil
}

type metered struct {
	net.Conn
	bytes *atomic.Int64
}

func (m *metered) Read(p []byte) (int, error) {
	n, err := m.Conn.Read(p)
	m.bytes.Add(int64(n))
	return n, err
}

func (m *metered) Write(p []byte) (int, error) {
	n, err := m.Conn.Write(p)
	m.bytes.Add(int64(n))
	return n, err
}

// BenchmarkAct measures how long an act on one machine takes, from the command, to be answered by a query on another
// that is linked to it; both write to disk.
func BenchmarkAct(b *testing.B) {
	first := found(b)
	a := start(b, first)
	defer stop(b, a)
	second := join(b, invited(b, first, lead, at(first, a)))
	s := start(b, second)
	defer stop(b, s)
	member(b, second)
	equal(b, first, second)
	grown := grows(b, second)
	var took, local []time.Duration
	for b.Loop() {
		began := time.Now()
		id := do(b, first, anArrival()).Began[0]
		local = append(local, time.Since(began))
		for {
			_, err := second.ArrivalDetail(b.Context(), id)
			if err == nil {
				break
			}
			<-grown
		}
		took = append(took, time.Since(began))
	}
	percentile := func(all []time.Duration, p int) float64 {
		slices.Sort(all)
		return float64(all[len(all)*p/100].Microseconds()) / 1000
	}
	b.ReportMetric(percentile(took, 50), "p50-ms")
	b.ReportMetric(percentile(took, 99), "p99-ms")
	b.ReportMetric(percentile(local, 50), "act-p50-ms")
}
