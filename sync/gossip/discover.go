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
)

// What is announced on the local network (RFC 6763).
const (
	discoverService = "_settle._tcp"
	discoverDomain  = "local."
	discoverKey     = "device=" // of the one TXT record, before the device's id
	discoverAt      = "at="     // and of those after it, before an address
	discoverTime    = time.Second
	discoverLook    = 5 * time.Second // between looks at this machine's own addresses
	maxDiscovered   = 64              // machines taken note of at one look
)

// silent takes what mdns logs: it names addresses.
var silent = slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug)

var errAnnouncement = errors.New("an announcement that no Settle makes")

// discover announces this machine on the local network and looks for others now
// and then, and at once where the network changes or comes late. A network without
// multicast is no fault: there are other ways.
func (n *Node) discover() {
	var announced announcer
	defer announced.stop()
	announced.renew(n)
	pause := min(discoverTime, n.config.Pace.Discover) // it doubles: a question may be lost, or come before the other is ready
	tick, look := time.NewTimer(0), time.NewTicker(discoverLook)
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

// query asks the local network. It lets go of its sockets when the context ends,
// but returns only when the time for answers is over.
var query = mdns.QueryContext

// browse asks the local network who is there, on each card. At the end of the node
// it does not wait for the question's own end: that has nothing of the node's by then.
func (n *Node) browse() {
	found := make(chan *mdns.ServiceEntry, maxDiscovered) // what does not fit is lost, and found next time
	on := []*net.Interface{nil}                           // which is the system's choice
	if all := cards(); len(all) > 0 {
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
		for _, card := range on {
			asking.Go(func() { n.ask(card, found) })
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
			if all, err := discovered(e); err == nil && (all[0].Device == n.self || n.member(all[0].Device) || !n.member(n.self)) {
				n.found(all)
			}
		default:
			return
		}
	}
}

// ask asks on one card. Not every card has IPv6, and a question that cannot be asked there is not asked at all.
func (n *Node) ask(card *net.Interface, found chan<- *mdns.ServiceEntry) {
	for _, only4 := range []bool{false, true} {
		err := query(n.ctx, &mdns.QueryParam{
			Service: discoverService, Domain: strings.TrimSuffix(discoverDomain, "."),
			Timeout: discoverTime, Entries: found, Logger: silent, Interface: card, DisableIPv6: only4,
		})
		if err == nil || n.ctx.Err() != nil {
			return
		}
	}
}

// found takes note of a machine on the local network, at all of its addresses. Our own key at an address
// that is not ours is a twin's. An address that we have ourselves, such as Docker's, leads back here.
func (n *Node) found(all []Address) {
	own := map[string]bool{}
	if n.door != nil {
		if at, ok := n.door.listener.Addr().(*net.TCPAddr); ok {
			for _, ip := range ownAddresses() {
				own[net.JoinHostPort(ip.String(), strconv.Itoa(at.Port))] = true
			}
		}
	}
	if all[0].Device != n.self {
		n.peers.add(false, slices.DeleteFunc(all, func(a Address) bool { return own[a.Address] })...)
		return
	}
	if !slices.ContainsFunc(all, func(a Address) bool { return own[a.Address] }) {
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
