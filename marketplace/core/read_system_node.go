package core

import (
	"slices"
	"strings"
)

// NodeOf returns the node that an organisation has named.
func (s *System) NodeOf(org string, on Date) (node NamedNode) {
	for _, next := range s.nodesNamed {
		if s.OrgOn(next.Org, on) != s.OrgOn(org, on) {
			continue
		}
		if !node.Device.IsZero() {
			next.Since = node.Since
		}
		node = next
	}
	if !node.Device.IsZero() {
		owner, member := s.ActorOf(node.Device)
		node.Active = member && s.Belongs(owner, org, on)
	}
	return node
}

// NamedNodes returns the node of each organisation that has named one.
func (s *System) NamedNodes(on Date) (all []NamedNode) {
	for _, n := range s.nodesNamed {
		if node := s.NodeOf(n.Org, on); !node.Device.IsZero() && !slices.Contains(all, node) {
			all = append(all, node)
		}
	}
	return all
}

// WasNamed reports whether a device is, or ever was, a named node.
func (s *System) WasNamed(device DeviceID) bool {
	return slices.ContainsFunc(s.nodesNamed, func(n NamedNode) bool { return n.Device == device })
}

// NamedFor returns the organisation that last named a device as its node.
func (s *System) NamedFor(device DeviceID) (org string, named bool) {
	for _, n := range slices.Backward(s.nodesNamed) {
		if n.Device == device {
			return n.Org, true
		}
	}
	return "", false
}

// IsReadyNode reports whether a device has written [NodeReady].
func (s *System) IsReadyNode(device DeviceID) bool { return slices.Contains(s.nodesReady, device) }

// Announcement returns a node's latest announcement of its addresses.
func (s *System) Announcement(device DeviceID) (Node, bool) {
	i := slices.IndexFunc(s.nodesAnnounced, func(n Node) bool { return n.Device == device })
	if i < 0 {
		return Node{}, false
	}
	return s.nodesAnnounced[i], true
}

// AlwaysOnName is the member's name that is reserved for always-on computers. It is stored, so it must never change.
const AlwaysOnName = "Always-on computer"

// IsAlwaysOn reports whether a member stands for an always-on computer, and is not a person. Either that is its only
// role, or it was invited as a volunteer and has the reserved name or only named nodes. What a computer says about itself
// does not count.
func (s *System) IsAlwaysOn(member ID, name string) bool {
	if p := s.Persons[member]; p == nil || p.Roles&^RoleAlwaysOn != RoleVolunteer {
		return p != nil && p.Roles == RoleAlwaysOn
	}
	if strings.EqualFold(name, AlwaysOnName) {
		return true
	}
	owns := func(n NamedNode) bool { return s.Devices[n.Device] != nil && s.Devices[n.Device].Person == member }
	if !slices.ContainsFunc(s.nodesNamed, owns) {
		return false
	}
	for id, d := range s.Devices {
		if d.Person == member && !d.Revoked && !s.WasNamed(id) {
			return false
		}
	}
	return true
}

// Nodes returns the active always-on devices, sorted by id.
func (s *System) Nodes() []Node {
	return slices.DeleteFunc(slices.Clone(s.nodesAnnounced), func(n Node) bool {
		_, ok := s.ActorOf(n.Device)
		return !ok
	})
}
