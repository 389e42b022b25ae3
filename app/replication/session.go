package replication

import (
	"context"
	"errors"
	"sync"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
)

// sessionEvery is how often a session checks whether to start or restart its service.
const sessionEvery = time.Second

// Session keeps a folder connected. It runs a Service or, while another process does, shows that one's status. It takes
// over when the other process ends, and restarts when the device's key changes.
type Session struct {
	store  *sqlite.Store
	heard  func(Status)
	end    context.CancelFunc
	again  chan struct{} // the options changed
	closed sync.WaitGroup

	mu      sync.Mutex
	options Options
	service *Service // nil while another process is connected, or none can be
	status  Status
	peers   []gossip.Address // given while there was no service
	wanted  []core.BlobID
}

// Connect starts a session and returns at once. heard is called from the session's goroutine with each changed status,
// and must not block.
func Connect(ctx context.Context, store *sqlite.Store, o Options, heard func(Status)) *Session {
	s := &Session{store: store, heard: heard, options: o, again: make(chan struct{}, 1)}
	ctx, s.end = context.WithCancel(ctx)
	s.closed.Go(func() { s.run(ctx) })
	return s
}

// Close ends the session and its service.
func (s *Session) Close() {
	s.end()
	s.closed.Wait()
}

// Status returns the latest status.
func (s *Session) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

// Set changes the options and restarts the connection.
func (s *Session) Set(o Options) {
	s.mu.Lock()
	s.options = o
	s.mu.Unlock()
	select {
	case s.again <- struct{}{}:
	default:
	}
}

// AddPeers adds addresses to try soon.
func (s *Session) AddPeers(peers ...gossip.Address) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.service != nil {
		s.service.AddPeers(peers...)
		return
	}
	s.peers = append(s.peers, peers...)
}

// maxWanted bounds the photo requests queued while this process has no service.
const maxWanted = 256

// Want asks the others for a photo that is not here.
func (s *Session) Want(id core.BlobID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.service != nil:
		s.service.Want(id)
	case len(s.wanted) < maxWanted:
		s.wanted = append(s.wanted, id)
	}
}

func (s *Session) run(ctx context.Context) {
	tick := time.NewTicker(sessionEvery)
	defer tick.Stop()
	for ctx.Err() == nil {
		s.begin(ctx)
		s.follow(ctx, tick.C)
		s.leave()
	}
}

// begin starts a service, or reports why it cannot.
func (s *Session) begin(ctx context.Context) {
	s.mu.Lock()
	o := s.options
	s.mu.Unlock()
	service, err := Start(ctx, s.store, o)
	switch {
	case ctx.Err() != nil && err != nil:
		return
	case errors.Is(err, ErrElsewhere):
		now := ReadStatus(s.store.Dir())
		now.Elsewhere = now.Connected
		s.report(now)
		return
	case err != nil:
		now := loadStatus(s.store.Dir())
		now.Connected, now.Problem = false, core.Sentence(err)
		s.report(now)
		return
	}
	s.mu.Lock()
	s.service = service
	service.AddPeers(s.peers...)
	for _, id := range s.wanted {
		service.Want(id)
	}
	s.peers, s.wanted = nil, nil
	s.mu.Unlock()
}

// follow reports the status until a restart is due.
func (s *Session) follow(ctx context.Context, tick <-chan time.Time) {
	running := s.service // this goroutine alone sets it
	for {
		if running != nil {
			s.report(running.Status())
		}
		select {
		case <-ctx.Done():
			return
		case <-s.again:
			return
		case <-tick:
		}
		if running == nil || running.Outdated() {
			return
		}
	}
}

func (s *Session) leave() {
	s.mu.Lock()
	service := s.service
	s.service = nil
	s.mu.Unlock()
	if service != nil {
		_ = service.CloseSoon() // nothing is lost: what was acknowledged is in the store
	}
}

// report stores a status and passes it on if it changed.
func (s *Session) report(now Status) {
	s.mu.Lock()
	news := !s.status.same(now) || s.status.SharedAt != now.SharedAt || s.status.SharedBy != now.SharedBy
	s.status = now
	s.mu.Unlock()
	if news && s.heard != nil {
		s.heard(now)
	}
}
