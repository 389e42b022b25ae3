package gossip

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// peers tracks devices, endpoints, links and retry times. It is safe for concurrent use.
type peers struct {
	self     oplog.DeviceID
	pace     Pace
	alwaysOn bool // this machine

	watchesNodes bool

	mu        sync.Mutex
	devices   map[oplog.DeviceID]*deviceState
	endpoints map[string]*endpoint
	dirty     bool // something is to be saved
	visitors  int  // see visitPause
	counted   time.Time
}

// deviceState is what is known of another device.
type deviceState struct {
	id       oplog.DeviceID
	alwaysOn bool
	seen     time.Time
	linked   int            // links with it, by either side
	pooled   string         // its address in the pool; empty: not there
	differs  int            // digest mismatches in a row
	lacking  time.Time      // when its log was last found to lack entries that no link brings
	theirs   replica.Digest // its last digest
	ours     replica.Digest // ours at that time

	visit     visitState
	comesToUs bool // it dialled for the last visit
}

// endpoint is an address that can be dialled.
type endpoint struct {
	address string
	device  oplog.DeviceID // zero: not known yet
	fixed   bool           // by configuration: never forgotten
	good    time.Time      // when somebody last answered
	self    bool           // it leads back to this device
	dial    attempt
	join    attempt

	offer    string    // the protocol that a refusal has called for; empty goes by the standings
	dialled  time.Time // when it was last dialled
	answered bool      // and somebody answered
	full     time.Time // when its last link ended because it was busy; zero if that ended otherwise
}

// age is 0 where somebody answered lately, 1 where that is longer ago, and 2
// where nobody ever did.
func (at *endpoint) age(now time.Time) int {
	switch {
	case at.good.IsZero():
		return 2
	case now.Sub(at.good) > lately:
		return 1
	}
	return 0
}

// before reports whether this endpoint answered more recently than other, which may be nil.
func (at *endpoint) before(other *endpoint) bool {
	return other == nil || cmp.Or(at.good.Compare(other.good), cmp.Compare(other.address, at.address)) > 0
}

// attempt is the backoff state of a dial or join.
type attempt struct {
	fails int
	next  time.Time
	busy  bool
}

func (a *attempt) due(now time.Time) bool { return !a.busy && !now.Before(a.next) }

// An endpoint that has been silent for longAway is retried longTimes less often. Its machine dials out when it returns.
const (
	longAway  = 7 * 24 * time.Hour
	longTimes = 10
)

// failed schedules the next attempt. good is the time of the last success.
func (a *attempt) failed(pace Pace, good, now time.Time) {
	wait := min(pace.Retry<<min(a.fails, 20), pace.RetryCap)
	if !good.IsZero() && now.Sub(good) > longAway {
		wait *= longTimes
	}
	a.fails++
	a.busy, a.next = false, now.Add(jittered(wait))
}

// jittered keeps machines that failed together from retrying together.
func jittered(wait time.Duration) time.Duration { return wait*4/5 + rand.N(wait*2/5+1) }

func newPeers(self oplog.DeviceID, pace Pace) *peers {
	return &peers{self: self, pace: pace, devices: map[oplog.DeviceID]*deviceState{}, endpoints: map[string]*endpoint{}}
}

// maxDevices bounds the devices remembered.
const maxDevices = 1 << 16

func (p *peers) device(id oplog.DeviceID) *deviceState {
	d := p.devices[id]
	if d == nil {
		d = &deviceState{id: id}
		if len(p.devices) < maxDevices {
			p.devices[id] = d
		}
	}
	return d
}

// add records addresses. Fixed ones are never forgotten.
func (p *peers) add(fixed bool, all ...Address) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, a := range all {
		if a.Device == p.self {
			continue
		}
		if !a.Device.IsZero() {
			d := p.device(a.Device)
			d.alwaysOn = d.alwaysOn || a.AlwaysOn
			d.seen = later(d.seen, a.Seen)
		}
		if a.Address != "" && CheckAddress(a.Address) == nil {
			at := p.endpoint(a.Address, a.Device)
			at.fixed = at.fixed || fixed
			at.good = later(at.good, a.Seen)
		}
	}
}

func later(a, b time.Time) time.Time {
	if a.Before(b) {
		return b
	}
	return a
}

// endpoint returns or creates the endpoint of an address, and assigns it to id.
func (p *peers) endpoint(address string, id oplog.DeviceID) *endpoint {
	at := p.endpoints[address]
	if at == nil {
		if len(p.endpoints) >= maxBook {
			p.forgetOne()
		}
		at = &endpoint{address: address}
		p.endpoints[address] = at
		p.dirty = true
	}
	if !id.IsZero() && at.device != id {
		at.device, at.self, p.dirty = id, false, true
		at.dial, at.join = attempt{busy: at.dial.busy}, attempt{busy: at.join.busy}
	}
	return at
}

// forgetOne evicts the endpoint that answered longest ago. Always-on machines go last, since a large pool would
// otherwise push them out.
func (p *peers) forgetOne() {
	var oldest *endpoint
	for _, at := range p.endpoints {
		if !at.fixed && (oldest == nil || cmp.Or(alwaysOnFirst(p.of(oldest).alwaysOn, p.of(at).alwaysOn), at.good.Compare(oldest.good)) < 0) {
			oldest = at
		}
	}
	if oldest != nil {
		delete(p.endpoints, oldest.address)
	}
}

// alwaysOnFirst compares two machines by whether they are always on.
func alwaysOnFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// linked notes that a link with the device began (1) or ended (-1).
func (p *peers) linked(id oplog.DeviceID, change int, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	d := p.device(id)
	d.linked += change
	d.differs, d.lacking = 0, time.Time{}
	d.seen, p.dirty = later(d.seen, now), true
}

// reached records a successful dial and reports whether the link is still needed. Slow dials can succeed after others
// have replaced them.
func (p *peers) reached(address string, id oplog.DeviceID, degree int, now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	answered := 0
	for _, at := range p.endpoints {
		if at.dial.busy && at.answered {
			answered++
		}
	}
	at := p.endpoint(address, id)
	at.good, p.dirty = now, true
	at.self, at.answered, at.offer = id == p.self, true, ""
	return answered < maxOutbound(degree)
}

func (p *peers) missed(address string, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if at := p.endpoints[address]; at != nil {
		at.dial.failed(p.pace, at.good, now)
		p.of(at).visit.until = time.Time{}
	}
}

// linkEnded schedules the next dial. A link that lasted resets the backoff; one that broke at once counts as a failure.
func (p *peers) linkEnded(address string, ok bool, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := p.endpoints[address]
	if at == nil {
		return
	}
	at.full = time.Time{}
	if ok {
		at.dial.fails = 0
	}
	at.dial.failed(p.pace, at.good, now)
}

// addressOf is where the device last answered; empty where it never did.
func (p *peers) addressOf(id oplog.DeviceID) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	var best *endpoint
	for _, at := range p.endpoints {
		if at.device == id && !at.good.IsZero() && at.before(best) {
			best = at
		}
	}
	if best == nil {
		return ""
	}
	return best.address
}

// joined records a pool member.
func (p *peers) joined(id oplog.DeviceID, address string, alwaysOn bool, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	d := p.device(id)
	d.pooled, d.alwaysOn, d.seen = address, alwaysOn, now
	at := p.endpoint(address, id)
	at.good, p.dirty = now, true
}

func (p *peers) left(id oplog.DeviceID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.device(id).pooled = ""
}

// inPool returns a random pool member.
func (p *peers) inPool() (id oplog.DeviceID, address string, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	seen := 0
	for _, d := range p.devices {
		if d.pooled == "" {
			continue
		}
		if seen++; rand.N(seen) == 0 {
			id, address, ok = d.id, d.pooled, true
		}
	}
	return id, address, ok
}

// leftPool forgets all pool members after this machine has left.
func (p *peers) leftPool() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range p.devices {
		d.pooled = ""
	}
}

// compared records a pool member's digest and ours. If both stay unchanged and differ, no path of links connects the
// two.
func (p *peers) compared(id oplog.DeviceID, theirs, ours replica.Digest) {
	p.mu.Lock()
	defer p.mu.Unlock()
	d := p.device(id)
	if theirs == ours || d.linked > 0 || d.theirs != theirs || d.ours != ours {
		d.differs = 0
	}
	if theirs != ours && d.linked == 0 {
		d.differs++
	}
	d.theirs, d.ours = theirs, ours
}

// markLacking records that a device has entries that no link has delivered.
func (p *peers) markLacking(id oplog.DeviceID, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.device(id).lacking = now
}

// retryAll makes every address due, as after this machine's own address changed.
func (p *peers) retryAll() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, at := range p.endpoints {
		at.dial.next, at.join.next = time.Time{}, time.Time{}
	}
}

// addresses returns what is to be saved, and whether that changed.
func (p *peers) addresses() ([]Address, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	changed := p.dirty
	p.dirty = false
	var all []Address
	addressed := map[oplog.DeviceID]bool{}
	for _, at := range p.endpoints {
		if at.self {
			continue
		}
		a := Address{Device: at.device, Address: at.address, Seen: at.good}
		if d := p.devices[at.device]; d != nil {
			a.AlwaysOn, a.Seen = d.alwaysOn, later(a.Seen, d.seen)
			addressed[at.device] = true
		}
		all = append(all, a)
	}
	for _, d := range p.devices {
		if !addressed[d.id] && !d.seen.IsZero() {
			all = append(all, Address{Device: d.id, AlwaysOn: d.alwaysOn, Seen: d.seen})
		}
	}
	slices.SortFunc(all, func(a, b Address) int {
		return cmp.Or(alwaysOnFirst(a.AlwaysOn, b.AlwaysOn), b.Seen.Compare(a.Seen), a.Device.Compare(b.Device), cmp.Compare(a.Address, b.Address))
	})
	return all[:min(len(all), maxBook)], changed
}

func (p *peers) unsaved() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.dirty = true
}

// rank orders endpoints pseudo-randomly, in a stable order for each node (rendezvous hashing).
func (p *peers) rank(at *endpoint) []byte {
	sum := sha256.Sum256(slices.Concat(p.self[:], at.device[:], []byte(at.address)))
	return sum[:]
}

// lately is how recently an endpoint must have answered to be dialled first. Such endpoints are likelier to be up.
const lately = longAway

func (p *peers) byRank(all []*endpoint, now time.Time) {
	ranks := make(map[*endpoint][]byte, len(all))
	for _, at := range all {
		ranks[at] = p.rank(at)
	}
	slices.SortFunc(all, func(a, b *endpoint) int {
		// Failed endpoints go last, so that all get a turn.
		return cmp.Or(cmp.Compare(a.dial.fails, b.dial.fails), cmp.Compare(a.age(now), b.age(now)), bytes.Compare(ranks[a], ranks[b]))
	})
}
