package gossip_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/gossip/memnet"
)

// memoryBook is an address book in memory.
type memoryBook struct {
	mu  sync.Mutex
	all []gossip.Address
}

func (b *memoryBook) Load(context.Context) ([]gossip.Address, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.all), nil
}

func (b *memoryBook) Save(_ context.Context, all []gossip.Address) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.all = slices.Clone(all)
	return nil
}

// What was learned from the pool is remembered: a machine finds back to the
// others when the one it was invited by is gone.
func TestAddressBook(t *testing.T) {
	bubble(t, func(t *testing.T) {
		net := memnet.New()
		all := newMembers(upTo(4)...)
		book := &memoryBook{}
		var sites []*site
		for i := range 4 {
			c := configOf(net, i, all)
			if i > 0 {
				c.Peers = []gossip.Address{{Address: addressOf(0)}}
			}
			if i == 3 {
				c.Book = book
			}
			sites = append(sites, open(t, c))
		}
		eventually(t, 30*time.Second, "one pool of four", func() bool { return sites[3].node.Status(t.Context()).Pool == 4 })
		stop(t, sites[3].node)
		stop(t, sites[0].node)
		if len(book.all) < 3 {
			t.Fatalf("%d addresses were saved", len(book.all))
		}
		sites[1].act(t)
		c := configOf(net, 3, all)
		c.Book = book
		sites[3] = open(t, c)
		eventually(t, time.Minute, "equal logs", func() bool { return equal(1, sites[1:]...) })
		for _, p := range sites[3].node.Status(t.Context()).Peers {
			if p.Device == deviceOf(0) && p.Seen.IsZero() {
				t.Error("when the one that is gone was last seen is forgotten")
			}
		}
		stopAll(t, []*gossip.Node{sites[1].node, sites[2].node, sites[3].node})
	})
}
