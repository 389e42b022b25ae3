package replication

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// Options configure this machine's connections.
type Options struct {
	Listen    string // address to accept others at; empty: this machine only dials
	Advertise string // where others of the pool reach it, if that is another
	Pool      string // machines that can all dial each other; usually the trust's code
	Peers     []gossip.Address
	AlwaysOn  bool
	MaxLinks  int  // computers served at once; 0 means defaultMaxLinks if AlwaysOn, and otherwise a desktop's few
	Discover  bool // look for others on the local network, and be found there
	// Outbound falls back to dialling only if another program has the port of Listen.
	Outbound bool
	Logger   *slog.Logger
	// Clock is this computer's own clock, never a rehearsal's time; nil is the system's.
	Clock func() time.Time
	// Tune changes the node's configuration last; nil leaves it. For tests and demonstrations.
	Tune func(*gossip.Config)
}

// ErrElsewhere means that another process on this data folder connects it to the others already.
var ErrElsewhere = errors.New("sharing is already running for this data folder, in another Settle window or in settlectl")

// Service keeps a store connected until it is closed.
type Service struct {
	store     *sqlite.Store
	admission *admission
	node      *gossip.Node
	log       *slog.Logger
	release   func()
	cancel    func() // of the subscription
	changed   chan struct{}
	pollNow   chan struct{} // requests an early poll
	end       context.CancelFunc
	running   sync.WaitGroup

	leaveFolder context.CancelFunc // nil if it only uses the network

	mu        sync.Mutex
	members   bool // the members may have changed since the last refresh
	entries   uint64
	status    Status
	trouble   Trouble
	troubleAt string
	twinAt    time.Time         // when a machine with this device's key was last met
	held      []sqlite.OwnPhoto // confirmed, and not noted yet
	visitors  []Holder          // confirmations on links that ended since the last poll
	readings  map[oplog.DeviceID]reading
	callers   []oplog.DeviceID // removed, and refused since the last poll
	outdated  []oplog.DeviceID // refused since the last poll, because of their version
	greetings []greeting       // since the last poll, in order

	unrepaired error // why the last repair failed; mu guards it too

	polling sync.Mutex // held during a poll; it guards what follows
	probed  []replica.Photo
	found   findings
	repairs repairs

	otherNodes atomic.Pointer[map[oplog.DeviceID]bool] // that always have a place

	self       core.DeviceID
	now        func() time.Time
	clockSet   atomic.Bool
	caughtUp   atomic.Bool
	wasPartial atomic.Bool // since it started
	portTaken  bool
	alwaysOn   bool
}

// Start connects the store to the others. It fails with ErrElsewhere where another process does so already.
func Start(ctx context.Context, store *sqlite.Store, o Options) (*Service, error) {
	s, err := startNetwork(ctx, store, o)
	if err == nil {
		visiting, end := context.WithCancel(context.WithoutCancel(ctx))
		s.leaveFolder = end
		s.running.Go(func() { s.visitFolder(visiting) })
	}
	return s, err
}

func startNetwork(ctx context.Context, store *sqlite.Store, o Options) (*Service, error) {
	release, free, err := store.Lock("replication")
	if err != nil {
		return nil, err
	}
	if !free {
		return nil, ErrElsewhere
	}
	s := &Service{store: store, admission: newAdmission(store), release: release, alwaysOn: o.AlwaysOn, changed: make(chan struct{}, 1), pollNow: make(chan struct{}, 1)}
	if err := s.start(ctx, o); err != nil {
		release()
		return nil, err
	}
	return s, nil
}

func (s *Service) start(ctx context.Context, o Options) error {
	system, self, err := s.store.Identity(ctx)
	if err != nil {
		return err
	}
	if self == nil {
		return core.Errorf(core.NotAMember, "This computer has read-only access, so it cannot connect to "+
			"other computers. Ask your Settle registrar (who manages access) to invite you.")
	}
	if _, err := s.store.Redate(ctx); err != nil {
		return err
	}
	s.self, s.readings, s.found.callers = core.DeviceID(self.ID()), map[oplog.DeviceID]reading{}, map[oplog.DeviceID]time.Time{}
	s.log, s.repairs.tried = cmp.Or(o.Logger, slog.New(slog.DiscardHandler)), time.Now()
	// If the clock was set back, details may be owed again, and the node asks for those when it starts.
	if err := s.store.Ripen(ctx); err != nil {
		s.log.Error("could not finish automatic work", slog.Any("err", err))
	}
	if s.now = o.Clock; s.now == nil {
		s.now = time.Now
	}
	// Subscribe first, so that writes during the node's start are not missed.
	s.cancel = s.store.Subscribe(s.onChange)
	if err := s.connect(ctx, o, system, self); err != nil {
		s.cancel()
		return err
	}
	return nil
}

func (s *Service) connect(ctx context.Context, o Options, system oplog.Hash, self *identity.Device) error {
	if _, err := s.admission.refresh(ctx); err != nil {
		return err
	}
	proof, err := s.store.Proof(ctx, replica.MaxProof)
	if err != nil {
		return err
	}
	known, err := s.newCursor(ctx)
	if err != nil {
		return err
	}
	config := gossip.LAN()
	config.System, config.Key, config.Log, config.Admission, config.Proof = system, self, LogOf(s.store), s.admission, proof
	config.Listen, config.Advertise, config.Pool, config.Peers = o.Listen, o.Advertise, o.Pool, o.Peers
	config.AlwaysOn, config.Discover, config.Logger, config.Book = o.AlwaysOn, o.Discover, o.Logger, addressBook{s.store}
	config.Visits, config.Visited = serviceVisits{newVisits(s.store), s}, s.visited
	config.Twin, config.Notice, config.Removed, config.Clock = s.twin, s.notice, s.removed, s.now
	s.wasPartial.Store(s.admission.Standing(self.ID()) == replica.Partial)
	if o.MaxLinks > 0 || o.AlwaysOn {
		config.SetMaxLinks(cmp.Or(o.MaxLinks, defaultMaxLinks))
	}
	me, err := s.store.Me(ctx)
	if err != nil {
		return err
	}
	config.WatchesNodes = me.Roles.Has(core.RoleRegistrar | core.RoleCoordinator) // they are told if one stops
	s.reserve(ctx)
	config.Reserved = s.reserved
	if s.status, err = CurrentStatus(ctx, s.store); err != nil {
		return err
	}
	if err := AdoptReceipts(ctx, s.store); err != nil {
		s.log.Error("could not read earlier receipts", slog.Any("err", err))
	}
	due, err := s.store.RenewalDue(ctx)
	if err != nil {
		return err
	}
	config.GivesWay, config.Shared = due == sqlite.RenewalNotDue, s.status.Shared
	if o.Tune != nil {
		o.Tune(&config)
	}
	s.node, err = gossip.Start(ctx, config)
	at, failed := errors.AsType[*net.OpError](err)
	switch failed = failed && at.Op == "listen"; {
	case failed && o.Outbound:
		config.Listen, s.portTaken = "", true
		s.node, err = gossip.Start(ctx, config)
	case failed:
		return core.Errorf(core.Unavailable, "Settle cannot accept connections at %s. "+
			"Either another program is using that port, or the address does not belong to this computer. "+
			"Close the other program or use another address.", config.Listen)
	}
	if err != nil {
		return fmt.Errorf("could not connect to the other computers: %w", err)
	}
	running, end := context.WithCancel(context.WithoutCancel(ctx))
	s.end = end
	s.running.Go(func() { s.follow(running, known, self.ID()) })
	s.running.Go(func() { s.watch(running) })
	return nil
}

// Outdated reports whether the service must be restarted: the device has a new key, its clock was set, or it has
// gained a full role and must catch up afresh.
func (s *Service) Outdated() bool {
	isPromoted := s.wasPartial.Load() && s.admission.Standing(oplog.DeviceID(s.self)) == replica.Member
	return s.store.Device() != s.self || s.clockSet.Load() || isPromoted
}

// Want asks the others for a photo that is not here.
func (s *Service) Want(id core.BlobID) { s.node.Want(replica.BlobID(id)) }

// AddPeers adds addresses to try soon.
func (s *Service) AddPeers(peers ...gossip.Address) { s.node.AddPeers(peers...) }

// Address is where this machine listens; empty where it only dials.
func (s *Service) Address() string { return s.node.Address() }

// Metrics is what the node has done so far.
func (s *Service) Metrics() gossip.Metrics { return s.node.Metrics() }

// Close disconnects and waits for all goroutines. The disk may finish its work until ctx ends.
func (s *Service) Close(ctx context.Context) error {
	s.cancel()
	s.end()
	if s.leaveFolder != nil {
		s.leaveFolder()
	}
	s.running.Wait()
	s.poll(ctx) // save the last confirmations
	s.flushReceipts(ctx)
	err := s.node.Close(ctx)
	s.leave()
	s.release()
	return err
}

// leaveWithin is the timeout of CloseSoon.
const leaveWithin = 5 * time.Second

// CloseSoon is Close with a timeout.
func (s *Service) CloseSoon() error {
	ctx, cancel := context.WithTimeout(context.Background(), leaveWithin)
	defer cancel()
	return s.Close(ctx)
}
