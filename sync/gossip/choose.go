package gossip

import (
	"math/rand/v2"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// spare is the number of extra links to always-on machines, and to machines outside the pool. Without them a trust's
// machines could link only to each other.
const spare = 2

// slowDial is how long a dial may go unanswered before another is started. It is not cancelled: some networks are slow.
const slowDial = time.Second

// differsTwice is how many digest mismatches in a row make a pool member worth an extra link. One mismatch may be
// entries in flight.
const differsTwice = 2

// lackingFor is how long a device is worth an extra link after its log was reported lacking. By then its entries may
// have arrived otherwise.
const lackingFor = 30 * time.Second

// maxOutbound bounds the outbound links of all kinds.
func maxOutbound(degree int) int { return degree + 2*spare }

// of returns an endpoint's device, or an empty record.
func (p *peers) of(at *endpoint) *deviceState {
	if d := p.devices[at.device]; d != nil {
		return d
	}
	return &deviceState{id: at.device}
}

// toDial returns the endpoints to dial now and marks them busy. It aims at degree outbound links, plus the spare links
// in either direction. It leaves out those that are no source.
func (p *peers) toDial(degree int, now time.Time, allowed func(oplog.DeviceID) bool, isNoSource func(*endpoint) bool) []endpoint {
	p.mu.Lock()
	defer p.mu.Unlock()
	// An endpoint is busy from the dial until its link ends.
	dialled, answered, calling, always, outside, abroad := 0, 0, 0, 0, 0, 0
	busy := map[oplog.DeviceID]bool{}
	count := func(d *deviceState) {
		if d.alwaysOn {
			always++
		}
		if d.pooled == "" {
			outside++
		}
		if d.alwaysOn && d.pooled == "" {
			abroad++
		}
	}
	for _, at := range p.endpoints {
		if !at.dial.busy || isNoSource(at) {
			continue
		}
		if at.answered {
			answered++
		} else {
			calling++
			if now.Sub(at.dialled) < slowDial { // after that its next address has its turn
				busy[at.device] = !at.device.IsZero()
			}
		}
		if at.answered || now.Sub(at.dialled) < slowDial {
			dialled++
			if d := p.of(at); d.linked == 0 {
				count(d)
			}
		}
	}
	for _, d := range p.devices {
		if d.linked > 0 {
			count(d)
		}
	}
	var can, vacated []*endpoint
	for _, at := range p.endpoints {
		if at.self || at.device == p.self || !at.dial.due(now) || busy[at.device] || isNoSource(at) {
			continue
		}
		if !at.device.IsZero() && p.of(at).linked > 0 {
			continue
		}
		if !at.device.IsZero() && !allowed(at.device) {
			vacated = append(vacated, at)
			continue
		}
		if always > 0 && !p.alwaysOn && p.wasFull(at, staysAway, now) { // others need its places more
			continue
		}
		can = append(can, at)
	}
	p.byRank(can, now)
	var chosen []endpoint
	take := func(wanted int, suits func(*endpoint, *deviceState) bool) {
		for _, at := range can {
			d := p.of(at)
			if wanted <= 0 || calling >= maxDials {
				return
			}
			if at.dial.busy || busy[at.device] || !suits(at, d) {
				continue
			}
			at.dial.busy, at.answered, at.dialled = true, false, now
			busy[at.device] = !at.device.IsZero()
			chosen = append(chosen, *at)
			count(d)
			wanted--
			dialled++
			calling++
		}
	}
	// A desktop leaves the places of further always-on machines to others, unless it was given their address.
	modest := func(at *endpoint, d *deviceState) bool {
		return p.alwaysOn || p.watchesNodes || !d.alwaysOn || at.fixed || always < spare
	}
	take(1-abroad, func(_ *endpoint, d *deviceState) bool { return d.alwaysOn && d.pooled == "" }) // another trust's node
	take(spare-always, func(_ *endpoint, d *deviceState) bool { return d.alwaysOn })
	take(spare-outside, func(at *endpoint, d *deviceState) bool { return d.pooled == "" && modest(at, d) })
	if answered < maxOutbound(degree) {
		take(1, func(_ *endpoint, d *deviceState) bool {
			return d.differs >= differsTwice || now.Sub(d.lacking) < lackingFor
		})
	}
	take(degree-dialled, func(at *endpoint, d *deviceState) bool { return d.alwaysOn && modest(at, d) })
	take(degree-dialled, modest)
	// A removed node's replacement often has its address, and may have no other way to make itself known.
	can = vacated
	take(1, func(at *endpoint, d *deviceState) bool { return at.fixed || d.alwaysOn && always == 0 })
	return chosen
}

// joinsAtOnce bounds concurrent attempts to join the pool.
const joinsAtOnce = 3

// toJoin returns endpoints of devices outside the pool to join with now, and marks them busy.
func (p *peers) toJoin(now time.Time, allowed func(oplog.DeviceID) bool) []endpoint {
	p.mu.Lock()
	defer p.mu.Unlock()
	var can []*endpoint
	free := joinsAtOnce
	for _, at := range p.endpoints {
		if at.join.busy {
			free--
		}
		if at.self || at.device.IsZero() || at.device == p.self || !at.join.due(now) ||
			p.of(at).pooled != "" || !allowed(at.device) {
			continue
		}
		can = append(can, at)
	}
	rand.Shuffle(len(can), func(i, j int) { can[i], can[j] = can[j], can[i] })
	// Those that answered last are likeliest to answer now.
	slices.SortStableFunc(can, func(a, b *endpoint) int { return a.join.fails - b.join.fails })
	var chosen []endpoint
	for _, at := range can[:min(len(can), max(0, free))] {
		at.join.busy = true
		chosen = append(chosen, *at)
	}
	return chosen
}

// otherPoolTime is the delay before a machine of another pool is tried again.
const otherPoolTime = 10 * time.Minute

// joinTried records the result of an attempt that toJoin started.
func (p *peers) joinTried(address string, err error, otherPool bool, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := p.endpoints[address]
	switch {
	case at == nil:
	case otherPool:
		at.join = attempt{next: now.Add(otherPoolTime)}
	case err != nil:
		at.join.failed(p.pace, at.good, now)
	default:
		// The device should be in the pool now. If it is not, wait before the next attempt.
		at.join = attempt{next: now.Add(p.pace.RetryCap)}
	}
}
