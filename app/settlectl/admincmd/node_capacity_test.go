package admincmd

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/gossip"
)

func TestFewOpenFilesLowerTheLimit(t *testing.T) {
	for c, want := range map[capacity]int{
		{wanted: 1500, files: 4096}: 1500, {wanted: 1500, files: 1024}: 512, {wanted: 10, files: 1024}: 10,
		{wanted: mostComputers, files: 16384}: mostComputers, {wanted: 5000, files: 4096}: 2496,
	} {
		expect.Equal(t, c.computers(), want, c)
		expect.Equal(t, c.filesWarning() != "", want < c.wanted, c)
	}
}

func TestHealthWarnsOfAFullNode(t *testing.T) {
	roomy := capacity{wanted: 100, files: 4096}
	expect.Equal(t, roomy.warnings(gossip.Metrics{Places: 100, PlacesTaken: 89}), "")
	expect.Contains(t, roomy.warnings(gossip.Metrics{Places: 100, PlacesTaken: 90}), "warning: 90 computers are connected, and the limit is 100")
	expect.Contains(t, roomy.warnings(gossip.Metrics{Places: 100, PlacesTaken: 100, Waiting: 1}), "warning: busy. 1 computer is waiting")
	expect.Contains(t, capacity{wanted: 1500, files: 1024}.warnings(gossip.Metrics{Places: 512}), "ulimit -n to at least 3100")
}
