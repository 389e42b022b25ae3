package gossip

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/mdns"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// What is announced on the local network (RFC 6763).
const (
	discoverService = "_settle._tcp"
	discoverDomain  = "local."
	discoverKey     = "device=" // prefix of the TXT record with the device id
	discoverAt      = "at="     // prefix of the TXT records with addresses
	discoverTime    = time.Second
	discoverCheck   = 5 * time.Second // between checks of the local addresses
	maxDiscovered   = 64              // results kept from one query
)

// silent discards the log of mdns, which names addresses.
var silent = slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug)

var errAnnouncement = errors.New("an announcement that no Settle makes")

// discover announces this machine by mDNS and queries for others, periodically and whenever the network changes. A
// network without multicast is no error.
func (n *Node) discover() {
	var announced announcer
	defer announced.stop()
	announced.renew(n)
	pause := min(discoverTime, n.config.Pace.Discover) // it doubles: a query may be lost, or come before the other is ready
	tick, look := time.NewTimer(0), time.NewTicker(discoverCheck)
	defer tick.Stop()
	defer look.Stop()
	for {
		select {
		case <-tick.C:
			n.browse()
			tick.Reset(pause)
			pause = min(2*pause, n.config.Pace.Discover)
		case <-look.C:
			if announced.renew(n) {
				pause = min(discoverTime, pause)
				tick.Reset(0)
			}
		case <-n.ctx.Done():
			return
		}
	}
}

// query sends an mDNS query. It closes its sockets when the context ends, but returns only after its timeout.
var query = mdns.QueryContext

// browse queries on each interface. At shutdown it does not wait for the queries, which hold no resources of the node
// by then.
func (n *Node) browse() {
	found := make(chan *mdns.ServiceEntry, maxDiscovered) // what does not fit is lost, and found next time
	on := []*net.Interface{nil}                           // the system's default
	if all := nics(); len(all) > 0 {
		on = on[:0]
		for i := range all {
			if all[i].Flags&net.FlagMulticast != 0 {
				on = append(on, &all[i].Interface)
			}
		}
	}
	asked := make(chan struct{})
	go func() {
		defer close(asked)
		var asking sync.WaitGroup
		for _, iface := range on {
			asking.Go(func() { n.ask(iface, found) })
		}
		asking.Wait()
	}()
	select {
	case <-asked:
	case <-n.ctx.Done():
		return
	}
	for {
		select {
		case e := <-found:
			if all, err := discovered(e); err == nil && n.mayDiscover(all[0].Device) {
				n.found(all)
			}
		default:
			return
		}
	}
}

// ask queries on one interface. It retries without IPv6, since mdns fails altogether where IPv6 is missing.
func (n *Node) ask(iface *net.Interface, found chan<- *mdns.ServiceEntry) {
	for _, only4 := range []bool{false, true} {
		err := query(n.ctx, &mdns.QueryParam{
			Service: discoverService, Domain: strings.TrimSuffix(discoverDomain, "."),
			Timeout: discoverTime, Entries: found, Logger: silent, Interface: iface, DisableIPv6: only4,
		})
		if err == nil || n.ctx.Err() != nil {
			return
		}
	}
}

// found records a discovered machine's addresses. Our key at another address means a twin. Addresses that this machine
// has too, such as Docker's, are dropped.
func (n *Node) found(all []Address) {
	local := map[string]bool{}
	if n.server != nil {
		if at, ok := n.server.listener.Addr().(*net.TCPAddr); ok {
			for _, ip := range localAddresses() {
				local[net.JoinHostPort(ip.String(), strconv.Itoa(at.Port))] = true
			}
		}
	}
	if all[0].Device != n.self {
		n.peers.add(false, slices.DeleteFunc(all, func(a Address) bool { return local[a.Address] })...)
		return
	}
	if !slices.ContainsFunc(all, func(a Address) bool { return local[a.Address] }) {
		n.poolTwin(all[0].Address)
	}
}

// discovered reads an announcement: the machine's addresses, at least one.
func discovered(e *mdns.ServiceEntry) ([]Address, error) {
	var id oplog.DeviceID
	if !strings.HasSuffix(e.Name, "."+discoverService+"."+discoverDomain) || e.Port < 1 || e.Port > 65535 {
		return nil, errAnnouncement
	}
	ip, ok := netip.AddrFromSlice(e.AddrV4)
	if !ok && e.AddrV6IPAddr != nil {
		ip, _ = netip.AddrFromSlice(e.AddrV6IPAddr.IP)
		ip = ip.WithZone(e.AddrV6IPAddr.Zone)
	}
	ips := []netip.Addr{ip.Unmap()}
	for _, field := range e.InfoFields {
		if text, ok := strings.CutPrefix(field, discoverKey); ok {
			if err := id.UnmarshalText([]byte(text)); err != nil {
				return nil, fmt.Errorf("%w: %w", errAnnouncement, err)
			}
		}
		if text, ok := strings.CutPrefix(field, discoverAt); ok && len(ips) <= maxAnnounced {
			if ip, err := netip.ParseAddr(text); err == nil && !slices.Contains(ips, ip.Unmap()) {
				ips = append(ips, ip.Unmap())
			}
		}
	}
	var all []Address
	for _, ip := range ips {
		a := Address{Device: id, Address: net.JoinHostPort(ip.String(), strconv.Itoa(e.Port))}
		if ip.IsValid() && !ip.IsUnspecified() && !ip.IsMulticast() && CheckAddress(a.Address) == nil {
			all = append(all, a)
		}
	}
	if len(all) == 0 || id.IsZero() {
		return nil, errAnnouncement
	}
	return all, nil
}

// mayDiscover allows members, or anyone while this machine is joining. Partial members have no use for each other.
func (n *Node) mayDiscover(id oplog.DeviceID) bool {
	self, other := n.config.Admission.Standing(n.self), n.config.Admission.Standing(id)
	return id == n.self || other == replica.Member || self == replica.Unknown || self == replica.Member && other == replica.Partial
}
