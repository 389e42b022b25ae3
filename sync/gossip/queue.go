package gossip

import (
	"context"
	"time"

	"settle.example/settle/sync/oplog"
)

// sendQueue holds the outgoing packets for one device. It ends with its connection.
type sendQueue struct {
	out  chan []byte
	used uint64 // transport.uses at its last use
	end  context.CancelFunc
}

// send reports whether there was room.
func (l *sendQueue) send(b []byte) bool {
	select {
	case l.out <- append([]byte(nil), b...): // memberlist may use b again
		return true
	default:
		return false
	}
}

// queueFor returns a device's queue, and dials if there is none. It returns nil after Shutdown.
func (t *transport) queueFor(device oplog.DeviceID, address string) *sendQueue {
	l, _ := t.begin(device, func(ctx context.Context) (*connection, error) { return t.call(ctx, address, device, kindPackets) })
	return l
}

// adopt receives from an inbound connection, and sends over it too if the device has no queue yet.
func (t *transport) adopt(conn *connection) {
	if _, begun := t.begin(conn.device, func(context.Context) (*connection, error) { return conn, nil }); !begun {
		t.receive(conn)
	}
}

// begin returns a device's queue, and whether it is new. A new one sends and receives over what open returns.
func (t *transport) begin(device oplog.DeviceID, open func(context.Context) (*connection, error)) (*sendQueue, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.uses++
	if l := t.queues[device]; l != nil {
		l.used = t.uses
		return l, false
	}
	if t.shut {
		return nil, false
	}
	if len(t.queues) >= maxQueues {
		t.endLeastUsed()
	}
	ctx, end := context.WithCancel(t.ctx)
	l := &sendQueue{out: make(chan []byte, packetsPerQueue), used: t.uses, end: end}
	t.queues[device] = l
	t.running.Go(func() {
		defer t.dropQueue(device, l)
		conn, err := open(ctx)
		if err != nil {
			return
		}
		defer t.drop(conn)
		t.running.Go(func() {
			defer end()
			t.receive(conn)
		})
		t.transmit(ctx, conn, l)
	})
	return l, true
}

// endLeastUsed makes room for a queue. Dropping the new packet instead would lose the answers to probes in a large
// pool, whose members would then declare each other dead.
func (t *transport) endLeastUsed() {
	var least *sendQueue
	var of oplog.DeviceID
	for device, l := range t.queues {
		if least == nil || l.used < least.used {
			least, of = l, device
		}
	}
	least.end()
	delete(t.queues, of)
}

func (t *transport) dropQueue(device oplog.DeviceID, l *sendQueue) {
	l.end()
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.queues[device] == l {
		delete(t.queues, device)
	}
}

// transmit writes a queue's packets until it has been idle for queueIdle.
func (t *transport) transmit(ctx context.Context, conn *connection, l *sendQueue) {
	idle := time.NewTimer(queueIdle)
	defer idle.Stop()
	var buffer []byte
	for {
		select {
		case p := <-l.out:
			buffer = appendPacket(buffer[:0], p)
			n := uint64(1)
			for len(buffer) < maxPacket && len(l.out) > 0 { // batch the queued packets
				buffer = appendPacket(buffer, <-l.out)
				n++
			}
			if conn.SetWriteDeadline(time.Now().Add(writeTimeout)) != nil {
				return
			}
			if _, err := conn.Write(buffer); err != nil {
				return
			}
			t.counters.packetsOut.Add(n)
			idle.Reset(queueIdle)
		case <-idle.C:
			return
		case <-ctx.Done():
			return
		}
	}
}
