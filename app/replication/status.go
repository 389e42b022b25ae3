package replication

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// statusName is the file in the data folder to which the connected process writes its status. It is never replicated
// and may be deleted.
const statusName = "replication.json"

const (
	statusEvery = time.Second      // between polls
	statusAgain = 10 * time.Second // between writes where nothing changed
	statusStale = 30 * time.Second // an older file means that its process has ended
	maxStatus   = 16 << 20
)

// Status is the state of this machine's replication.
type Status struct {
	At        time.Time      `json:"at"`
	Connected bool           `json:"connected"` // some process on the folder runs the replication
	Device    oplog.DeviceID `json:"device,omitzero"`
	Listens   string         `json:"listens,omitzero"`
	PortTaken bool           `json:"port_taken,omitzero"` // it would listen, but another program has the port
	Pool      int            `json:"pool,omitzero"`       // machines in its pool, itself included
	InStep    int            `json:"in_step"`             // linked machines that hold the same as this one
	Entries   uint64         `json:"entries"`             // of all devices, here
	Own       uint64         `json:"own"`                 // entries of the local log
	Shared    uint64         `json:"shared"`              // how many of them some other machine is known to hold
	Holders   []Holder       `json:"holders,omitempty"`   // who confirmed them
	Silent    []string       `json:"silent,omitempty"`    // addresses that were dialled and where nobody answered
	Proxy     string         `json:"proxy,omitzero"`      // what is wrong with the proxy, while no machine is linked
	SharedAt  time.Time      `json:"shared_at,omitzero"`
	SharedBy  int            `json:"shared_by,omitzero"` // machines that held it all then
	Trouble   Trouble        `json:"trouble,omitzero"`
	TroubleAt string         `json:"trouble_at,omitzero"` // address of the computer concerned, if any
	Ahead     uint64         `json:"ahead,omitzero"`      // length of a longer copy of the local log that a peer has shown
	Peers     []Peer         `json:"peers"`

	Tip         string            `json:"tip,omitzero"`          // the hash of entry Own
	Photos      int               `json:"photos,omitzero"`       // added here, that no other machine is known to hold
	PhotosAlone int               `json:"photos_alone,omitzero"` // those of them whose entries are shared
	Clock       computer.ClockOff `json:"clock,omitzero"`

	// PhotosForNode counts the photos here that an always-on computer was offered and has not confirmed.
	PhotosForNode int `json:"photos_for_node,omitzero"`

	// Elsewhere is true where another process on the folder is connected; Problem is the sentence on why none is.
	Elsewhere bool   `json:"-"`
	Problem   string `json:"-"`
}

// Waits is how many entries of this device wait to be shared. One that adds a photo waits until the photo is shared too.
func (s Status) Waits() uint64 { return s.Changes() + uint64(s.PhotosAlone) }

// Changes is how many entries no other machine is known to hold.
func (s Status) Changes() uint64 {
	if s.Shared >= s.Own {
		return 0
	}
	return s.Own - s.Shared
}

// Linked is how many machines are connected now.
func (s Status) Linked() int {
	n := 0
	for _, p := range s.Peers {
		if p.Linked {
			n++
		}
	}
	return n
}

// Peer is another device as this one knows it.
type Peer struct {
	Device   oplog.DeviceID `json:"device"`
	Address  string         `json:"address,omitzero"`
	AlwaysOn bool           `json:"always_on,omitzero"`
	InPool   bool           `json:"in_pool,omitzero"`
	Seen     time.Time      `json:"seen,omitzero"`
	Linked   bool           `json:"linked"`
	Visits   bool           `json:"visits,omitzero"` // instead of a link, because one of the two is partial
	InStep   bool           `json:"in_step"`
	Lacks    uint64         `json:"lacks"` // entries that it has and we do not
	Owes     uint64         `json:"owes"`  // entries that we have and it does not
	In       uint64         `json:"in"`    // bytes
	Out      uint64         `json:"out"`
	InSpeed  float64        `json:"in_speed,omitzero"` // bytes a second
	OutSpeed float64        `json:"out_speed,omitzero"`
	Idle     time.Time      `json:"idle,omitzero"` // since when it has been linked and behind without progress
}

// Look polls and returns the current status.
func (s *Service) Look(ctx context.Context) Status {
	s.poll(ctx)
	return s.Status()
}

// Status returns the status of the last poll.
func (s *Service) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.status
	now.Peers = slices.Clone(now.Peers)
	return now
}

// CaughtUp reports whether the service has been in step with another computer, however briefly, since it started.
func (s *Service) CaughtUp() bool { return s.caughtUp.Load() }

// ReadStatus returns the last status written in the folder. Connected is false if no process is connected.
func ReadStatus(dir string) Status {
	s := loadStatus(dir)
	if time.Since(s.At) > statusStale {
		s.Connected = false
	}
	if !s.Connected {
		for i := range s.Peers {
			s.Peers[i].Linked, s.Peers[i].InStep = false, false
		}
		s.InStep, s.Proxy = 0, ""
		if s.Trouble == TroubleBusy {
			s.Trouble, s.TroubleAt = TroubleNone, ""
		}
	}
	return s
}

// loadStatus reads the status file, or returns the zero Status.
func loadStatus(dir string) Status {
	var s Status
	path := filepath.Join(dir, statusName)
	if info, err := os.Stat(path); err != nil || info.Size() > maxStatus {
		return s
	}
	text, err := os.ReadFile(path)
	if err != nil || json.Unmarshal(text, &s) != nil {
		return Status{}
	}
	return s
}

// saveStatus replaces the status file. It is rewritten often and at each start, so it needs no fsync and errors are ignored.
func saveStatus(dir string, s Status) {
	text, err := json.Marshal(s)
	if err != nil {
		return
	}
	path := filepath.Join(dir, statusName)
	if os.WriteFile(path+".new", text, 0o600) == nil && identity.Belong(path+".new") == nil {
		_ = disk.Rename(path+".new", path)
	}
}

// watch polls the node every second.
func (s *Service) watch(ctx context.Context) {
	tick := time.NewTicker(statusEvery)
	defer tick.Stop()
	for {
		began := time.Now()
		s.takeAddresses(ctx)
		s.poll(ctx)
		select {
		case <-ctx.Done():
			return
		case <-time.After(restAfter(time.Since(began))):
		}
		select {
		case <-ctx.Done():
			return
		case <-s.pollNow:
		case <-tick.C:
		}
	}
}

// restAfter returns the pause after a poll that took so long. Every computer that comes or goes asks for a poll, and
// on a Monday morning a node would do little else.
func restAfter(took time.Duration) time.Duration { return min(20*took, statusEvery) }

func (s *Service) pollSoon() {
	select {
	case s.pollNow <- struct{}{}:
	default:
	}
}

// poll updates the status. It reads the local log's length first, so that a peer found in step afterwards holds all of
// it.
func (s *Service) poll(ctx context.Context) {
	s.polling.Lock()
	defer s.polling.Unlock()
	s.pollGreetings(ctx)
	s.pollCallers(ctx)
	s.pollOutdated(ctx)
	local, err := s.store.Length(ctx)
	if err != nil || s.store.Device() != s.self {
		return
	}
	tip, err := s.store.HashAt(ctx, oplog.Place{Device: oplog.DeviceID(s.self), Seq: local})
	if err != nil {
		return
	}
	due, err := s.store.RenewalDue(ctx)
	if err != nil {
		return
	}
	var held uint64 // the cursor only counts whole logs
	if s.admission.Standing(oplog.DeviceID(s.self)) == replica.Partial {
		if held, _, err = s.store.Holdings(ctx); err != nil {
			return
		}
	}
	n := s.node.Status(ctx)
	now := Status{At: time.Now().UTC().Truncate(time.Second), Connected: true, Device: n.Self, Listens: n.Address, Pool: n.Pool, Own: local}
	now.Silent, now.Tip = n.Silent, tip.String()
	var confirmed []Holder
	was := map[oplog.DeviceID]Peer{}
	for _, p := range s.Status().Peers {
		if !p.Idle.IsZero() {
			was[p.Device] = p
		}
	}
	now.Peers = slices.Grow(now.Peers, len(n.Peers))
	for _, p := range n.Peers {
		peer := Peer{Device: p.Device, Address: p.Address, AlwaysOn: p.AlwaysOn, InPool: p.InPool, Visits: p.Visits, Seen: p.Seen.UTC().Truncate(time.Second)}
		if l := p.Link; l != nil && l.Standing == replica.Member {
			peer.Linked, peer.InStep, peer.Lacks, peer.Owes = true, l.InStep && !l.Fetching, l.Lacks, l.Owes
			peer.In, peer.Out, peer.InSpeed, peer.OutSpeed = l.In, l.Out, l.InSpeed, l.OutSpeed
			if peer.InStep && s.admission.Standing(p.Device) != replica.Partial {
				s.caughtUp.Store(true)
			}
			confirmed = append(confirmed, Holder{p.Device, l.Own})
			peer.Idle = peer.idleSince(was[p.Device], now.At)
		}
		now.Peers = append(now.Peers, peer)
	}
	brought, err := bundleHolders(ctx, s.store, n.Self)
	if err != nil {
		return
	}
	gone, err := replaced(ctx, s.store, now.Peers)
	if err != nil {
		return
	}
	counts := func(id oplog.DeviceID) bool { return s.admission.counts(id) && !gone[id] }
	photos, err := s.pollPhotos(ctx, &now, counts)
	if err != nil {
		return
	}
	if now.Clock, err = s.pollClock(ctx, now.Peers); err != nil {
		return
	}
	if s.repair(ctx, now) {
		due = sqlite.RenewalNotDue // nobody needs to do anything yet
	}
	if s.store.Device() != s.self {
		return
	}
	s.pollNodes(ctx, n.Peers)
	if now.Linked() == 0 {
		now.Proxy = n.Proxy
	}
	now.Trouble, now.TroubleAt = s.savedTrouble(ctx)
	if now.Trouble == TroubleNewer && now.Linked() > 0 { // this machine still shares with the others
		now.Trouble, now.TroubleAt = TroubleNone, ""
	}
	s.mu.Lock()
	now.Entries, now.PortTaken = cmp.Or(held, s.entries), s.portTaken
	now.SharedAt, now.SharedBy, now.Ahead = s.status.SharedAt, s.status.SharedBy, s.status.Ahead
	now.Shared, now.Holders = s.status.Shared, s.status.Holders
	now.mergeHolders(slices.Concat(confirmed, brought, s.visitors), counts)
	now.countPhotos(photos)
	now.noteBusy(n.Peers)
	if now.copied(due, s.twinAt, time.Now()) {
		now.Trouble, now.TroubleAt = TroubleCopied, ""
	}
	if visited := len(s.visitors) > 0 && now.Shared > s.status.Shared; (now.InStep > 0 || visited) && now.Waits() == 0 {
		now.SharedAt, now.SharedBy = now.At, max(now.InStep, 1)
	}
	confirmed = append(confirmed, s.visitors...)
	s.visitors = nil
	said := s.status
	quiet := said.At.Add(statusAgain).After(now.At) && said.same(now)
	if quiet {
		now.At = said.At
	}
	s.status = now
	s.mu.Unlock()
	if s.found.receipts.add(confirmed, time.Now().Round(0)) { // by the wall clock, which also runs while a laptop sleeps
		s.saveReceipts(ctx)
	}
	if !quiet {
		saveStatus(s.store.Dir(), now)
	}
}

// same reports whether two statuses are equal, ignoring times and traffic.
func (s Status) same(o Status) bool {
	return s.Connected == o.Connected && s.Device == o.Device && s.Listens == o.Listens && s.PortTaken == o.PortTaken && s.Elsewhere == o.Elsewhere && s.Problem == o.Problem && s.Entries == o.Entries && s.Pool == o.Pool && s.InStep == o.InStep && s.Own == o.Own &&
		s.PhotosForNode == o.PhotosForNode &&
		s.Proxy == o.Proxy && s.Photos == o.Photos && s.Clock == o.Clock && s.Shared == o.Shared && s.Trouble == o.Trouble && s.TroubleAt == o.TroubleAt && s.Ahead == o.Ahead && slices.EqualFunc(s.Peers, o.Peers, func(a, b Peer) bool {
		a.Seen, a.In, a.Out, a.InSpeed, a.OutSpeed = b.Seen, b.In, b.Out, b.InSpeed, b.OutSpeed
		return a == b
	})
}

// leave marks the status file as disconnected.
func (s *Service) leave() {
	s.mu.Lock()
	s.status.Connected = false
	last := s.status
	s.mu.Unlock()
	saveStatus(s.store.Dir(), last)
}

// CurrentStatus returns the last written status, updated from the store.
func CurrentStatus(ctx context.Context, store *sqlite.Store) (Status, error) {
	s := ReadStatus(store.Dir())
	due, err := store.RenewalDue(ctx)
	if err != nil {
		return s, err
	}
	if self := oplog.DeviceID(store.Device()); s.Device != self { // the device has a new key
		s.Device, s.Trouble, s.TroubleAt, s.Ahead, s.Shared, s.Holders = self, TroubleNone, "", 0, 0, nil
	}
	brought, err := bundleHolders(ctx, store, s.Device)
	if err != nil {
		return s, err
	}
	members := newAdmission(store)
	if _, err := members.refresh(ctx); err != nil {
		return s, err
	}
	gone, err := replaced(ctx, store, s.Peers)
	if err != nil {
		return s, err
	}
	counts := func(id oplog.DeviceID) bool { return members.counts(id) && !gone[id] }
	if err := s.dropForeign(ctx, store); err != nil {
		return s, err
	}
	s.mergeHolders(brought, counts)
	photos, err := unshared(ctx, store, members, counts)
	if err != nil {
		return s, err
	}
	s.countPhotos(photos)
	if s.Clock, err = store.ClockOff(ctx); err != nil {
		return s, err
	}
	if s.Own, err = store.Length(ctx); err != nil { // it may have grown since anybody was connected
		return s, err
	}
	me, err := store.Me(ctx)
	if err != nil {
		return s, err
	}
	switch {
	case me.Removed && members.Standing(s.Device) != replica.Unknown: // it may have been told before a restart
		s.Trouble, s.TroubleAt = TroubleRevoked, ""
	case s.copied(due, time.Time{}, time.Time{}):
		s.Trouble, s.TroubleAt = TroubleCopied, ""
	case !s.Connected && s.Trouble == TroubleCopied:
		s.Trouble = TroubleNone
	}
	return s, nil
}
