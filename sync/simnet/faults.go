package simnet

import (
	"math"
	"time"
)

// Faults holds the mean time between faults of each kind in a storm, over the whole world. Zero means never.
type Faults struct {
	Cuts       time.Duration // a link breaks, at any byte
	Crashes    time.Duration // a node loses power
	Down       time.Duration // and for how long
	Partitions time.Duration // the network splits in two
	Parted     time.Duration // and for how long
}

// DefaultFaults compresses a bad week into ten minutes.
func DefaultFaults() Faults {
	return Faults{
		Cuts: 4 * time.Second, Crashes: 20 * time.Second, Down: 15 * time.Second,
		Partitions: 60 * time.Second, Parted: 40 * time.Second,
	}
}

// Storm injects faults for d. At its end all nodes run and all partitions are healed.
func (w *World) Storm(f Faults, d time.Duration) {
	end := w.now.Add(d)
	w.strike(f.Cuts, end, func() {
		if n := w.nodes[w.rnd.IntN(len(w.nodes))]; len(n.ends) > 0 {
			w.sever(n.ends[w.rnd.IntN(len(n.ends))])
		}
	})
	w.strike(f.Crashes, end, func() {
		n := w.nodes[w.rnd.IntN(len(w.nodes))]
		n.Crash()
		w.After(w.about(f.Down), n.Restart)
	})
	w.strike(f.Partitions, end, func() {
		if w.parted {
			return
		}
		w.Partition(func(*Node) int { return w.rnd.IntN(2) })
		w.After(w.about(f.Parted), w.Heal)
	})
	w.After(d, func() {
		w.Heal()
		for _, n := range w.nodes {
			n.Restart()
		}
	})
}

// strike runs f again and again, every d on average, until end.
func (w *World) strike(d time.Duration, end time.Time, f func()) {
	if d <= 0 {
		return
	}
	if wait := w.about(d); w.now.Add(wait).Before(end) {
		w.After(wait, func() {
			f()
			w.strike(d, end, f)
		})
	}
}

// about draws from an exponential distribution, capped at five times its mean.
func (w *World) about(mean time.Duration) time.Duration {
	return time.Duration(min(-math.Log(1-w.rnd.Float64()), 5) * float64(mean))
}

// Partition lets only nodes of one group reach each other; group names each node's. Links between groups break.
func (w *World) Partition(group func(*Node) int) {
	w.parted = true
	for _, n := range w.nodes {
		n.group = group(n)
	}
	for _, n := range w.nodes {
		for _, e := range append([]*end(nil), n.ends...) {
			if e.open && e.peer.node.group != n.group {
				w.sever(e)
			}
		}
	}
}

// Heal lets everybody reach everybody.
func (w *World) Heal() {
	w.parted = false
	for _, n := range w.nodes {
		n.group = 0
	}
}
