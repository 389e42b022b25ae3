package replica_test

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/replica/replicatest"
	"settle.example/settle/sync/simnet"
)

// observed is a computer whose steps pass through a function.
type observed struct {
	*simnet.Computer
	after func(e *replica.Engine, ev replica.Event, out []replica.Effect) []replica.Effect
}

func (o *observed) Start(now time.Time) simnet.Machine {
	o.Computer.Start(now)
	return o
}

func (o *observed) Step(ev replica.Event, now time.Time) []replica.Effect {
	return o.after(o.Engine, ev, o.Engine.Step(ev, now))
}

// star is a node with desktops that are linked to nothing else.
type star struct {
	*simnet.World
	hub      *observed
	nodes    []*simnet.Node
	desktops []*simnet.Computer

	reads, frames, photoRequests int // of the node
}

func newStar(desktops int, disk *replicatest.Log) *star {
	s := &star{World: slow(1)}
	s.hub = &observed{simnet.NewComputer("node", disk), s.count}
	s.hub.Config.AlwaysOn = true
	hub := s.Add("node", s.hub.Config.Self, s.hub)
	for _, name := range names(desktops) {
		n, c := add(s.World, name, nil)
		s.nodes, s.desktops = append(s.nodes, n), append(s.desktops, c)
		s.Dial(n, hub)
	}
	s.Run(10 * time.Second)
	return s
}

func (s *star) count(_ *replica.Engine, _ replica.Event, out []replica.Effect) []replica.Effect {
	for _, f := range out {
		switch f := f.(type) {
		case replica.Read:
			s.reads++
		case replica.Send:
			s.frames++
			if replica.Kind(f.Frame) == "want blob" {
				s.photoRequests++
			}
		}
	}
	return out
}

func TestAChangeCostsANodeTheSameForEachLink(t *testing.T) {
	for _, n := range []int{127, 1000} {
		s := newStar(n, replicatest.New(nil))
		visits := s.hub.Engine.Visits()
		s.reads, s.frames = 0, 0
		s.nodes[0].Act(s.desktops[0].Write(replicatest.Draft(1, 200)))
		s.Run(10 * time.Second)
		equal(t, append(s.desktops, s.hub.Computer)...)
		expect.Equal(t, s.hub.Disk.Entries(), 1)
		expect.AtMost(t, s.hub.Engine.Visits()-visits, 14*n, "visits at", n)
		expect.AtMost(t, s.frames, 3*n, "frames at", n)
		expect.AtMost(t, s.reads, 30, "reads at", n)
	}
}

// Only 16 links can be asked at once, so most wait in line.
func TestDesktopsThatAllBringChangesAreAllAsked(t *testing.T) {
	const n = 100
	s := newStar(n, replicatest.New(nil))
	for i, c := range s.desktops {
		drafts := make([]oplog.Draft, 2)
		for j := range drafts {
			drafts[j] = replicatest.Draft(2*i+j, 200)
		}
		s.nodes[i].Crash()
		c.Write(drafts...)(s.Now())
	}
	for _, n := range s.nodes {
		n.Restart()
		s.Dial(n, s.Nodes()[0])
	}
	s.Run(time.Minute)
	expect.Equal(t, s.hub.Disk.Entries(), 2*n)
	equal(t, append(s.desktops, s.hub.Computer)...)
	expect.Equal(t, s.hub.Engine.RoomyLinks(), 0, "links that keep the memory of their catch-up")
}

func TestANodeAsksFewLinksForAPhotoButFindsIt(t *testing.T) {
	const n = 300
	photo := []byte("an invented photo")
	id := replica.BlobID(sha256.Sum256(photo))
	s := newStar(n, replicatest.New(nil))
	s.hub.Disk.Need(id)
	s.nodes[0].Act(s.desktops[0].Write(replicatest.Draft(1, 200)))
	s.Run(25 * time.Second)
	expect.AtLeast(t, s.photoRequests, 1)
	expect.AtMost(t, s.photoRequests, 48)

	expect.NoError(t, s.desktops[n-1].Disk.StoreBlob(t.Context(), photo))
	s.Run(10 * time.Minute)
	_, here, _ := s.hub.Disk.Blob(t.Context(), id)
	expect.Equal(t, here, true)
}

// Steps visit marked links only. Visiting all the others must never find work, whatever goes wrong.
func TestNoLinkWithWorkIsOverlooked(t *testing.T) {
	verify := replicatest.Memo()
	for seed := range expect.Rounds(uint64(300)) {
		check := func(e *replica.Engine, ev replica.Event, out []replica.Effect) []replica.Effect {
			late, overlooked := e.Overlooked()
			if len(overlooked) > 0 {
				t.Fatalf("seed %d: after %T, %+v was overlooked", seed, ev, overlooked)
			}
			return append(out, late...)
		}
		w := simnet.New(simnet.DefaultOptions(seed))
		var all []*observed
		join := func(c *simnet.Computer) {
			all = append(all, &observed{c, check})
			w.Add(fmt.Sprint(len(all)), c.Config.Self, all[len(all)-1])
		}
		for i, name := range names(6) {
			c := simnet.NewComputer(name, replicatest.New(verify))
			c.Disk.Keep()
			c.Config.GivesWay, c.Config.AlwaysOn = i%2 == 0, i == 1
			c.Config.Limits.Memory = replica.MaxCost * (1 + i) // so that links wait for it
			join(c)
		}
		w.Storm(simnet.Faults{Cuts: time.Second, Crashes: 5 * time.Second, Down: 2 * time.Second}, 20*time.Second)
		for step := range 60 {
			i := w.Rand().IntN(len(all))
			c, n := all[i], w.Nodes()[i]
			switch {
			case step == 20: // a copied disk
				twin := *c.Computer
				twin.Disk = twin.Disk.Copy()
				join(&twin)
			case step%10 == 5 && n.Up():
				photo := fmt.Append(nil, "photo ", step)
				expect.NoError(t, c.Disk.StoreBlob(t.Context(), photo))
				n.Step(replica.Unshared{Photos: []replica.Photo{{ID: sha256.Sum256(photo), Size: len(photo)}}})
			case !c.Forked():
				n.Act(c.Write(replicatest.WithText(replicatest.Draft(step, 100), "near the park")))
			}
			w.Run(time.Duration(w.Rand().IntN(900)) * time.Millisecond)
		}
		w.Run(3 * time.Minute)
	}
}
