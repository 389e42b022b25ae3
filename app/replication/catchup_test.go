package replication_test

import (
	"context"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// countingReads reports how many logs the first read covers.
type countingReads struct {
	replica.Log
	logs chan int
}

func (l countingReads) Read(ctx context.Context, ranges []oplog.Range, maxBytes int) ([]*oplog.Run, error) {
	if ranges[0].From == 1 { // not a push of new entries
		select {
		case l.logs <- len(ranges):
		default:
		}
	}
	return l.Log.Read(ctx, ranges, maxBytes)
}

// The sender has unshared entries. If that delayed its log, the entries that depend on it would be folded twice.
func TestCatchUpFetchesAllLogsTogether(t *testing.T) {
	founder := found(t)
	hand(t, join(t, invited(t, founder, lead)), founder)
	logs := make(chan int, 1)
	o := loopback()
	o.Tune = func(c *gossip.Config) {
		loopback().Tune(c)
		c.Log = countingReads{c.Log, logs}
	}
	sender, err := replication.Start(t.Context(), founder, o)
	expect.NoError(t, err)
	defer stop(t, sender)

	once(t, join(t, invited(t, founder, host, at(founder, sender))))
	expect.Equal(t, <-logs, 2)
}
