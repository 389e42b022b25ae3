package replication_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/gossip"
)

func TestAnAddressReachesTheProcessThatIsAlreadySharing(t *testing.T) {
	first := found(t)
	second := join(t, invited(t, first, lead))
	open, other := start(t, first), start(t, second) // neither has the other's address
	t.Cleanup(func() { stop(t, open); stop(t, other) })
	do(t, first, anArrival())
	once(t, first, gossip.Address{Address: other.Address()})
	equal(t, first, second)
	expect.Equal(t, countArrivals(t, second), 1)
}
