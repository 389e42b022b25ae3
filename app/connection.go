package app

import (
	"context"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/sharing"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// defaultPort is the default listening port.
const defaultPort = 7946

const (
	pollInterval = 2 * time.Second // polls the status
	watchedUntil = 5 * time.Second // after its last poll, the sharing page counts as closed
)

// startSession is replaced by a test that must stay off the network, whatever it types.
var startSession = replication.Connect

// connection runs replication while the window is open and reports its status. It does not use Work, which would then
// always be busy.
type connection struct {
	store    *sqlite.Store
	pool     string
	onStatus func(replication.Status, ui.Sharing) // called on the connection's goroutine, not the UI's
	end      context.CancelFunc
	nudge    chan struct{}
	ended    sync.WaitGroup

	mu        sync.Mutex
	how       sharing.Connection
	session   *replication.Session // nil while networking is off
	watched   time.Time            // the sharing page's last poll
	always    bool                 // publish every poll
	published string
	linked    []oplog.DeviceID // at the last publication
}

// connect starts replication in the background.
func connect(store *sqlite.Store, org string, settings map[string]string, heard func(replication.Status, ui.Sharing)) *connection {
	c := &connection{store: store, pool: strings.ToLower(org), onStatus: heard, how: currentConnection(settings), nudge: make(chan struct{}, 1)}
	ctx, end := context.WithCancel(context.Background())
	c.end = end
	c.begin()
	c.ended.Go(func() { backup.Run(ctx, store, time.Now, slog.Default()) })
	c.ended.Go(func() { c.run(ctx) })
	c.ended.Go(func() { speakup.WriteCover(ctx, store) })
	return c
}

// currentConnection is how this computer connects, by its preferences and the IT team's policy.
func currentConnection(settings map[string]string) sharing.Connection {
	listen, decided := setup.ListenPolicy()
	return underPolicy(connectionOf(settings), listen, decided)
}

func underPolicy(c sharing.Connection, listen, decided bool) sharing.Connection {
	if decided {
		c.Listen, c.Discover, c.Managed = listen, listen, true
	}
	return c
}

// connectionOf reads how this computer is to be connected from its preferences.
func connectionOf(settings map[string]string) sharing.Connection {
	c := sharing.Connection{
		Apart: settings[ui.SettingApart] == "yes", Listen: settings[ui.SettingListen] != "off", Discover: settings[ui.SettingDiscover] != "off", Port: defaultPort,
	}
	if n, err := strconv.Atoi(settings[ui.SettingPort]); err == nil && n > 0 && n < 1<<16 {
		c.Port = n
	}
	return c
}

// options are those of the session.
func (c *connection) options() replication.Options {
	o := replication.Options{Pool: c.pool, Discover: c.how.Discover, Outbound: true, Logger: slog.Default()}
	if c.how.Listen {
		o.Listen = ":" + strconv.Itoa(c.how.Port)
	}
	return o
}

// begin starts the session, unless networking is off.
func (c *connection) begin() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.how.Apart || c.session != nil {
		return
	}
	c.session = startSession(context.Background(), c.store, c.options(), func(replication.Status) { c.requestPoll() })
}

// requestPoll requests a status poll.
func (c *connection) requestPoll() {
	select {
	case c.nudge <- struct{}{}:
	default:
	}
}

// close ends the session. It notifies peers and lets disk writes finish.
func (c *connection) close() {
	c.end()
	c.ended.Wait()
	c.mu.Lock()
	session := c.session
	c.session = nil
	c.mu.Unlock()
	if session != nil {
		session.Close()
	}
}

func (c *connection) run(ctx context.Context) {
	tick := time.NewTicker(pollInterval)
	defer tick.Stop()
	for {
		status := c.status()
		now, err := c.sharing(ctx, status)
		if err == nil {
			c.publish(status, now)
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		case <-c.nudge:
		}
	}
}

// publish publishes the status if its text or the connected peers changed, or if the sharing page is open.
func (c *connection) publish(status replication.Status, now ui.Sharing) {
	_, line, _ := now.Line(time.Now())
	line += now.Stale + string(now.Route) // the window's advice depends on these too
	var linked []oplog.DeviceID
	for _, p := range status.Peers {
		if p.Linked {
			linked = append(linked, p.Device)
		}
	}
	c.mu.Lock()
	news := c.always || line != c.published || !slices.Equal(linked, c.linked) || time.Since(c.watched) < watchedUntil
	c.published, c.linked = line, linked
	c.mu.Unlock()
	if news {
		c.onStatus(status, now)
	}
}

func (c *connection) status() replication.Status {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.session == nil {
		return replication.Status{}
	}
	return c.session.Status()
}

// sharing converts the status for the UI.
func (c *connection) sharing(ctx context.Context, st replication.Status) (ui.Sharing, error) {
	standings, err := c.store.Standings(ctx)
	if err != nil {
		return ui.Sharing{}, err
	}
	others, self := 0, c.store.Device()
	for id, s := range standings {
		if s.IsMember() && core.DeviceID(id) != self {
			others++
		}
	}
	c.mu.Lock()
	apart := c.how.Apart
	c.mu.Unlock()
	now := ui.Sharing{Alone: apart || others == 0, Linked: st.Linked(), Waits: whole(st.Changes()), Photos: st.Photos, Clock: st.Clock, With: st.SharedBy, At: st.SharedAt}
	now.ForNode = st.PhotosForNode
	standing, err := c.store.Delivery(ctx)
	if err != nil {
		return now, err
	}
	if standing.Route == computer.ByHand && now.Linked > 0 { // the link's first receipt is not saved yet
		standing.Route = computer.ByNetwork
	}
	now.Route, now.FolderProblem = standing.Route, standing.FolderProblem
	now.IsCatchingUp = standing.IsCatchingUp
	now.Reached, now.Stale = standing.Reached(), standing.Warning()
	now.Fault, now.Advice = standing.Fault(), standing.Advice()
	for _, p := range st.Peers {
		if p.Linked {
			now.Coming = max(now.Coming, whole(p.Lacks))
		}
	}
	if !apart {
		now.Busy = st.Trouble == replication.TroubleBusy
		troubles, err := c.troubles(ctx, st)
		if err != nil {
			return now, err
		}
		now.Trouble = len(troubles) > 0 || st.Problem != ""
		now.Removed = slices.Contains(troubles, sharing.Removed)
	}
	return now, nil
}

func whole(n uint64) int { return int(min(n, 1<<31)) }

// troubles lists what prevents syncing. A peer that does not know this device, or belongs to another system, is ignored
// while other peers respond.
func (c *connection) troubles(ctx context.Context, st replication.Status) ([]sharing.Trouble, error) {
	me, err := c.store.Me(ctx)
	if err != nil {
		return nil, err
	}
	admission, err := c.store.Admission(ctx, oplog.DeviceID(me.Device))
	if err != nil {
		return nil, err
	}
	if me.Removed && admission != sqlite.AdmissionUnknown { // with an unknown key it is joining again
		return []sharing.Trouble{sharing.Removed}, nil
	}
	due, err := c.store.RenewalDue(ctx)
	if err != nil {
		return nil, err
	}
	if due != sqlite.RenewalNotDue {
		return []sharing.Trouble{sharing.Copied}, nil
	}
	if t, ok := troubleOf[st.Trouble]; ok && (st.Linked() == 0 || t == sharing.Copied || t == sharing.Full) {
		return []sharing.Trouble{t}, nil
	}
	return nil, nil
}

var troubleOf = map[replication.Trouble]sharing.Trouble{
	replication.TroubleRevoked: sharing.Removed, replication.TroubleStranger: sharing.Stranger, replication.TroubleSystem: sharing.Foreign,
	replication.TroubleCopied: sharing.Copied, replication.TroubleDisk: sharing.Full, replication.TroubleNewer: sharing.Newer,
	replication.TroubleUsed: sharing.Used,
}

// watch makes every later poll publish the status.
func (c *connection) watch() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.always = true
}

// want asks the others for a photo that is not here.
func (c *connection) want(id core.BlobID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.session != nil {
		c.session.Want(id)
	}
}

// add adds a peer address.
func (c *connection) add(address string) error {
	if err := gossip.CheckAddress(address); err != nil {
		e := core.Errorf(core.Invalid, "“%.60s” is not a valid address. Enter a computer name or IP address "+
			"and a port, such as node.trust.example:7946.", address)
		e.Err = err
		return e
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.session == nil:
		return core.Errorf(core.Refused, "Sharing is turned off for this system. Turn on sharing first.")
	case c.session.Status().Elsewhere:
		return core.Errorf(core.Refused, "Sharing is already running in another Settle window or in "+
			"settlectl on this computer. Add the address there instead.")
	}
	c.session.AddPeers(gossip.Address{Address: address})
	return nil
}

// set changes how this computer is connected.
func (c *connection) set(how sharing.Connection) {
	c.mu.Lock()
	c.how = how
	session := c.session
	o := c.options()
	if how.Apart {
		c.session = nil
	}
	c.mu.Unlock()
	switch {
	case session == nil:
		c.begin()
	case how.Apart:
		c.ended.Go(session.Close)
	default:
		session.Set(o)
	}
	c.requestPoll()
}
