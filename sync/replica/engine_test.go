package replica_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
	"settle.example/settle/sync/simnet"
)

// corpus is a frame or more of every kind, some of them wrong.
func corpus(t testing.TB) [][]byte {
	l := replicatest.New(nil)
	for _, name := range names(3) {
		write(t, l, name, 20, 30)
	}
	held, _ := l.Held(t.Context())
	var ranges []oplog.Range
	for _, h := range held {
		ranges = append(ranges, oplog.Range{Device: h.Device, From: 1, To: h.Seq})
	}
	runs, _ := l.Read(t.Context(), ranges, 1<<20)
	forged := *runs[0]
	forged.Signature[9] ^= 1
	swapped := *runs[0]
	swapped.Records = append([]oplog.Record{runs[0].Records[1], runs[0].Records[0]}, runs[0].Records[2:]...)
	position := replica.Place{Device: held[0].Device, Seq: 3}
	id := replica.BlobID{1}
	other := held[0]
	other.Hash[0] ^= 1
	proof, _ := replica.ProofFrame(runs[:1])
	one := replicatest.New(nil)
	write(t, one, "peer", 1)
	first, _ := one.Read(t.Context(), []oplog.Range{{Device: peer, From: 1, To: 1}}, 1)
	realProof, _ := replica.ProofFrame(first)
	side0, _ := replica.ForkFrame(0, runs[0])
	side1, _ := replica.ForkFrame(1, &forged)
	frames := [][]byte{
		replica.TimedHello(replicatest.System, replicatest.Noon), replica.TimedRefusal(replicatest.Noon),
		replica.HelloFrame(replicatest.System, replica.Digest{1}), replica.WhoFrame(), proof, realProof, replica.RefusedFrame(replica.NotAMember),
		replica.CutsFrame([]replica.Cut{{Device: held[0].Device, At: 1}}),
		replica.HeadsFrame(true, held...), replica.HeadsFrame(false, held...), replica.HeadsFrame(true), replica.HeadsFrame(false, other),
		replica.CheckFrame(true, replica.Digest{}), replica.CheckFrame(false, replica.Digest{3}),
		replica.WantFrame(1, ranges...), replica.WantFrame(1<<26, ranges...), replica.MoreFrame(1 << 26),
		replica.TraceFrame(position), replica.StrandFrame(position, runs[0]), replica.StrandFrame(position, nil), side0, side1,
		replica.WantParts([]replica.Place{position}), replica.PartsFrame([][]byte{[]byte("part"), nil}),
		replica.WantBlob(id, 0), replica.SliceFrame(id, 5, 0, []byte("photo")), replica.SliceFrame(id, 0, 0, nil),
		{0, 0, 0, 1, 99},
		{0, 0, 0, 0},
		{},
		{255, 255, 255, 255, 9},
		[]byte("GET / HTTP/1.1\r\n\r\n"),
	}
	for _, run := range []*oplog.Run{runs[0], &forged, &swapped} {
		frames = append(frames, replica.RunsFrames(true, false, run)...)
		frames = append(frames, replica.RunsFrames(false, false, run)...)
	}
	frames = append(frames, replica.RunsFrames(true, true)...)
	return append(frames, replica.Bombs(make([]byte, 8<<20))...)
}

// bounds of what one peer can make an engine hold.
const (
	maxFrames = 4 * replica.MaxFrame
	maxMarks  = 7000
)

func wantBounded(t testing.TB, e *replica.Engine) {
	t.Helper()
	entries, frames, marks := e.Room()
	if entries > replica.DefaultLimits().Memory || frames > maxFrames || marks > maxMarks {
		t.Fatalf("an engine holds %d bytes of entries, %d of frames and %d marks", entries, frames, marks)
	}
}

// TestAFloodIsBounded sends each frame again and again, while the disk does not
// answer and the peer does not read.
func TestAFloodIsBounded(t *testing.T) {
	for i, frame := range corpus(t) {
		for _, silent := range []bool{true, false} {
			d := newDesk(t).met(replica.Digest{1})
			for range 300 {
				if d.e.Links() == 0 {
					d.met(replica.Digest{1})
				}
				ev := replica.Received{Link: theLink, Frame: frame}
				if silent {
					d.e.Step(ev, d.now)
				} else {
					d.step(ev)
				}
				wantBounded(t, d.e)
			}
			if t.Failed() {
				t.Fatalf("by frame %d, %s", i, replica.Kind(frame))
			}
		}
	}
}

func TestManyStrangeLogsAreBounded(t *testing.T) {
	d := newDesk(t).met(replica.Digest{1})
	for part := range 40 {
		var held []replica.Held
		for i := range 2000 {
			held = append(held, replica.Held{Device: oplog.DeviceID{byte(part), byte(i >> 8), byte(i)}, Seq: 5, Hash: hash(1)})
		}
		d.receive(replica.HeadsFrame(false, held...))
		wantBounded(t, d.e)
	}
}

// noise is a member that says anything at any time, and what others said before.
type noise struct {
	rnd    *rand.Rand
	corpus [][]byte
	left   map[replica.LinkID]int
}

func (n *noise) Step(ev replica.Event, _ time.Time) []replica.Effect {
	switch ev := ev.(type) {
	case replica.Opened:
		n.left[ev.Link] = 60
		return []replica.Effect{replica.Send{Link: ev.Link, Frame: n.corpus[0]}}
	case replica.Received:
		if len(n.corpus) < 200 {
			n.corpus = append(n.corpus, ev.Frame)
		}
	case replica.Written:
		if n.left[ev.Link]--; n.left[ev.Link] < 0 {
			return []replica.Effect{replica.Close{Link: ev.Link}}
		}
		frame := n.corpus[n.rnd.IntN(len(n.corpus))]
		if n.rnd.IntN(4) == 0 {
			frame = append([]byte(nil), frame...)
			for range 1 + n.rnd.IntN(3) {
				if len(frame) > 5 {
					frame[5+n.rnd.IntN(len(frame)-5)] ^= byte(1 << n.rnd.IntN(8))
				}
			}
		}
		return []replica.Effect{replica.Send{Link: ev.Link, Frame: frame}}
	}
	return nil
}

type noisy struct {
	*simnet.Computer
	machine simnet.Machine
}

func (n *noisy) Start(time.Time) simnet.Machine { return n.machine }

// TestAHostileMemberHarmsNobodyElse lets honest machines write and end equal
// while two members send them noise, forgeries and replays.
func TestAHostileMemberHarmsNobodyElse(t *testing.T) {
	frames := corpus(t)
	memo := replicatest.Memo()
	for seed := range uint64(12) {
		o := simnet.DefaultOptions(seed)
		o.Degree = 4
		w := simnet.New(o)
		var honest []*simnet.Computer
		for _, name := range names(5) {
			_, c := add(w, "honest "+name, replicatest.New(memo))
			honest = append(honest, c)
		}
		for _, name := range []string{"hostile", "also hostile"} {
			c := simnet.NewComputer(name, replicatest.New(memo))
			w.Add(name, replicatest.ID(name), &noisy{c, &noise{rnd: w.Rand(), corpus: append([][]byte(nil), frames...), left: map[replica.LinkID]int{}}})
		}
		for i := range 40 {
			w.After(time.Duration(i)*time.Second, func() {
				w.Nodes()[i%5].Act(honest[i%5].Write(replicatest.Draft(i, 300)))
				for _, c := range honest {
					wantBounded(t, c.Engine)
				}
			})
		}
		w.Run(time.Minute)
		calm := w.Until(2*time.Minute, func() bool {
			for _, c := range honest {
				if c.Disk.Digest() != honest[0].Disk.Digest() || c.Disk.Entries() < 40 {
					return false
				}
			}
			return true
		})
		if !calm {
			t.Fatalf("seed %d: the honest machines do not become equal", seed)
		}
	}
}

// TestListsAgainAndAgainAreBounded sends lists of ever other logs while a want for
// the first is not answered.
func TestListsAgainAndAgainAreBounded(t *testing.T) {
	d := newDesk(t).met(replica.Digest{1})
	for part := range 60 {
		var held []replica.Held
		for i := range 2000 {
			held = append(held, replica.Held{Device: oplog.DeviceID{1, byte(i >> 8), byte(i), byte(part)}, Seq: 5, Hash: hash(1)})
		}
		d.receive(replica.HeadsFrame(true, held...))
		wantBounded(t, d.e)
	}
}

// TestAForgedRunDoesNotHoldOthersUp: what follows a forged run does not fit, which
// is no reason to doubt the disk.
func TestAForgedRunDoesNotHoldOthersUp(t *testing.T) {
	h, runs := theirs(t)
	d := newDesk(t).met(replica.Digest{1})
	d.receive(replica.HeadsFrame(true, h))
	d.receive(replica.RunsFrames(true, true, runs[0])[0])
	store, _ := find[replica.Store](d.out)
	d.step(replica.Opened{Link: 8, Peer: replicatest.ID("honest"), Standing: replica.Member})
	d.step(replica.Received{Link: 8, Frame: replica.HelloFrame(replicatest.System, replica.Digest{2})})
	d.step(replica.Received{Link: 8, Frame: replica.HeadsFrame(true, h)})
	d.step(replica.StoreDone{ID: store.ID, Stored: replica.Stored{Faults: []error{
		&oplog.ChainError{Device: h.Device, Seq: 3, Err: oplog.ErrSignature},
		&oplog.ChainError{Device: h.Device, Seq: 1, Err: oplog.ErrGap},
	}}})
	d.wantSent("want")
}

func TestAnyTwoLogsEndEqual(t *testing.T) {
	memo := replicatest.Memo()
	rapid.Check(t, func(rt *rapid.T) {
		left, right := replicatest.New(memo), replicatest.New(memo)
		for _, name := range names(rapid.IntRange(0, 6).Draw(rt, "devices")) {
			whole := replicatest.New(memo)
			write(t, whole, name, rapid.SliceOfN(rapid.IntRange(1, 40), 1, 6).Draw(rt, name+" writes")...)
			held, _ := whole.Held(t.Context())
			for _, side := range []*replicatest.Log{left, right} {
				if n := rapid.IntRange(0, int(held[0].Seq)).Draw(rt, name+" is held to"); n > 0 {
					runs, _ := whole.Read(t.Context(), []oplog.Range{{Device: held[0].Device, From: 1, To: uint64(n)}}, 1<<30)
					if _, err := side.Store(t.Context(), runs); err != nil {
						rt.Fatal(err)
					}
				}
			}
		}
		w := slow(rapid.Uint64().Draw(rt, "seed"))
		a, ca := add(w, "left", left)
		b, cb := add(w, "right", right)
		w.Dial(a, b)
		w.Run(5 * time.Second)
		if left.Digest() != right.Digest() {
			rt.Fatalf("%d entries against %d", left.Entries(), right.Entries())
		}
		for _, p := range append(ca.Engine.Peers(), cb.Engine.Peers()...) {
			expect.Equal(rt, p.InStep, true)
		}
	})
}

func TestInStepCostsUnder200Bytes(t *testing.T) {
	for _, devices := range []int{0, 1, 300} {
		t.Run(fmt.Sprint(devices, " logs"), func(t *testing.T) {
			disk := replicatest.New(nil)
			for _, name := range names(devices) {
				write(t, disk, name, 1)
			}
			w := slow(1)
			a, ca := add(w, "left", disk)
			b, cb := add(w, "right", disk.Copy())
			link := w.Dial(a, b)
			w.Run(5 * time.Minute)
			if got := link.Carried(); got > 200 {
				t.Errorf("%d bytes to find that nothing is to do", got)
			}
			equal(t, ca, cb)
		})
	}
}

// TestACutAtEveryByte breaks an exchange after each byte and reconnects. The second exchange repeats at most one frame.
func TestACutAtEveryByte(t *testing.T) {
	memo := replicatest.Memo()
	full := replicatest.New(memo)
	for _, name := range names(2) {
		write(t, full, name, 1, 2)
	}
	left := replicatest.New(memo)
	runs, _ := full.Read(t.Context(), []oplog.Range{{Device: replicatest.ID("device 1"), From: 1, To: 1}}, 1)
	if _, err := left.Store(t.Context(), runs); err != nil {
		t.Fatal(err)
	}
	write(t, left, "device 5", 1, 1)
	exchange := func(limit int) (carried []int) {
		w := quiet()
		a, ca := add(w, "left", left.Copy())
		b, cb := add(w, "right", full.Copy())
		for _, limit := range []int{limit, -1} {
			if link := w.DialLimited(a, b, limit); link != nil {
				w.Run(time.Second)
				carried = append(carried, link.Carried())
			}
		}
		w.Run(10 * time.Second)
		equal(t, ca, cb)
		return carried
	}
	whole := exchange(1 << 30)[0]
	if whole < 1500 {
		t.Fatalf("the exchange of %d bytes is too small to show anything", whole)
	}
	for limit := range whole {
		if carried := exchange(limit); carried[0] > limit {
			t.Fatalf("cut after %d bytes, but %d were carried", limit, carried[0])
		}
		if t.Failed() {
			t.Fatalf("after a cut at byte %d", limit)
		}
	}
}

func TestLittleComesAgainAfterACut(t *testing.T) {
	memo := replicatest.Memo()
	full := replicatest.New(memo)
	for _, name := range names(5) {
		write(t, full, name, 400, 400, 400)
	}
	exchange := func(limits ...int) (carried int) {
		w := slow(7)
		a, ca := add(w, "left", replicatest.New(memo))
		b, cb := add(w, "right", full.Copy())
		for _, limit := range append(limits, -1) {
			link := w.DialLimited(a, b, limit)
			w.Run(time.Minute)
			carried += link.Carried()
		}
		equal(t, ca, cb)
		return carried
	}
	whole := exchange()
	for cuts := 1; cuts <= 12; cuts += 5 {
		limits := make([]int, cuts)
		for i := range limits {
			limits[i] = whole/13 + 1000*i
		}
		const greetings = 2000 // hello and heads, each time
		if again := exchange(limits...) - whole; again > cuts*(replica.MaxFrame+greetings) {
			t.Errorf("%d cuts: %d bytes came again", cuts, again)
		}
	}
}

func TestNewEntriesTravelAtOnce(t *testing.T) {
	w := quiet()
	var nodes []*simnet.Node
	var computers []*simnet.Computer
	for _, name := range []string{"ward", "office", "node", "home"} {
		n, c := add(w, name, nil)
		nodes, computers = append(nodes, n), append(computers, c)
	}
	for i := range nodes[1:] { // a chain: each but the ends passes on what it hears
		w.Dial(nodes[i], nodes[i+1])
	}
	w.Run(time.Second)
	for i, n := range nodes {
		n.Act(computers[i].Write(replicatest.Draft(i, 100)))
		w.Run(time.Millisecond)
		for _, c := range computers {
			if c.Disk.Entries() != i+1 {
				t.Errorf("%d entries after the act of machine %d", c.Disk.Entries(), i)
			}
		}
	}
	w.Run(10 * time.Second)
	equal(t, computers...)
}

func TestAnOwnEntryIsPushed(t *testing.T) {
	w := quiet()
	a, ca := add(w, "left", nil)
	b, cb := add(w, "right", nil)
	link := w.Dial(a, b)
	w.Run(time.Minute)
	before := link.Carried()
	a.Act(ca.Write(replicatest.Draft(1, 200)))
	w.Run(0)
	if cb.Disk.Entries() != 1 {
		t.Fatal("the entry is not there")
	}
	if got, most := link.Carried()-before, ca.Disk.Bytes()+250; got > most {
		t.Errorf("one entry took %d bytes, which is over %d", got, most)
	}
}

func TestMuchAtOnceIsAskedFor(t *testing.T) {
	w := quiet()
	a, ca := add(w, "left", nil)
	b, cb := add(w, "right", nil)
	w.Dial(a, b)
	w.Run(time.Minute)
	a.Act(func(now time.Time) []replica.Held {
		write(t, ca.Disk, "left", 2000)
		held, _ := ca.Disk.Held(t.Context())
		return held
	})
	w.Run(10 * time.Second)
	equal(t, ca, cb)
}

// TestMoreLogsThanAreNotedAtOnce: a fresh machine asks for the rest later.
func TestMoreLogsThanAreNotedAtOnce(t *testing.T) {
	full := replicatest.New(nil)
	for _, name := range names(130) {
		write(t, full, name, 1)
	}
	w := slow(6)
	a, ca := add(w, "left", full)
	fresh := simnet.NewComputer("fresh", replicatest.New(nil))
	fresh.Config.Limits.Strangers = 20
	b := w.Add("fresh", replicatest.ID("fresh"), fresh)
	w.Dial(a, b)
	w.Run(time.Minute)
	equal(t, ca, fresh)
}

// quiet is a network in which nothing takes time.
func quiet() *simnet.World { return simnet.New(simnet.Options{Seed: 1, Start: replicatest.Noon}) }

// slow is one in which everything takes a little.
func slow(seed uint64) *simnet.World {
	o := simnet.DefaultOptions(seed)
	o.Degree = 0
	return simnet.New(o)
}

// add adds a computer with an empty disk, or with the one given.
func add(w *simnet.World, name string, disk *replicatest.Log) (*simnet.Node, *simnet.Computer) {
	if disk == nil {
		disk = replicatest.New(nil)
	}
	c := simnet.NewComputer(name, disk)
	return w.Add(name, replicatest.IDOf(c.Key), c), c
}

// write lets invented devices write into a log; sizes are entries a commit.
func write(t testing.TB, l *replicatest.Log, name string, commits ...int) {
	t.Helper()
	for i, n := range commits {
		drafts := make([]oplog.Draft, n)
		for j := range drafts {
			drafts[j] = replicatest.Draft(100*i+j, 200)
		}
		if _, err := l.Write(replicatest.Key(name), replicatest.Noon.Add(time.Duration(i)*time.Minute), drafts...); err != nil {
			t.Fatal(err)
		}
	}
}

// equal fails unless the computers hold the same and know it.
func equal(t testing.TB, computers ...*simnet.Computer) {
	t.Helper()
	for i, c := range computers {
		if c.Disk.Digest() != computers[0].Disk.Digest() {
			t.Errorf("computer %d holds something else than computer 0: %d entries and %d", i, c.Disk.Entries(), computers[0].Disk.Entries())
		}
		for _, p := range c.Engine.Peers() {
			expect.Equal(t, p.InStep, true, i, p.Link)
			expect.Equal(t, p.Lacks, 0, i, p.Link)
			expect.Equal(t, p.Owes, 0, i, p.Link)
		}
	}
}

func hash(b byte) (h oplog.Hash) {
	for i := range h {
		h[i] = b
	}
	return h
}

func names(n int) []string {
	all := make([]string, n)
	for i := range all {
		all[i] = fmt.Sprintf("device %d", i)
	}
	return all
}

var _ = replica.MaxFrame
