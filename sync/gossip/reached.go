package gossip

import (
	"net"
	"slices"
	"strconv"
	"time"
)

// Reached is where others reach this machine, as far as it can tell itself: the address that it was given, or that it
// listens at; all of its networks' where it listens at any. Empty where it opens no port.
func (n *Node) Reached() []string {
	if n.door == nil {
		return nil
	}
	if n.config.Advertise != "" {
		return []string{n.config.Advertise}
	}
	at, ok := n.door.listener.Addr().(*net.TCPAddr)
	switch {
	case !ok:
		return nil
	case !at.IP.IsUnspecified():
		return []string{at.String()}
	}
	var all []string
	for _, ip := range ownAddresses() {
		all = append(all, net.JoinHostPort(ip.String(), strconv.Itoa(at.Port)))
	}
	return all
}

// Know adds addresses that others have named. Unlike those of AddPeers they may be forgotten for others.
func (n *Node) Know(peers ...Address) { n.peers.add(false, peers...) }

// maxSilent bounds the addresses that are named as silent.
const maxSilent = 8

// silent reports whether the last call there failed, or has waited for a while.
func (at *place) silent() bool {
	return !at.called.IsZero() && !at.answered && !at.own && (at.dial.fails > 0 || time.Since(at.called) > slowCall)
}

// silent is where this machine has called since it started and nobody ever answered, the latest call first.
func (p *peers) silent() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	var all []*place
	for _, at := range p.places {
		if at.silent() {
			all = append(all, at)
		}
	}
	slices.SortFunc(all, func(a, b *place) int {
		if c := b.called.Truncate(time.Minute).Compare(a.called.Truncate(time.Minute)); c != 0 {
			return c
		}
		if a.address < b.address {
			return -1
		}
		return 1
	})
	var out []string
	for _, at := range all[:min(len(all), maxSilent)] {
		out = append(out, at.address)
	}
	return out
}
