package marketplace

import "slices"

// NodeNamed names an organisation's one always-on computer, which keeps its calendars and offers and sends its emails.
// It is attached to the system. The newest counts.
type NodeNamed struct {
	System ID       `cbor:"1,keyasint"`
	Org    string   `cbor:"2,keyasint"`
	Device DeviceID `cbor:"3,keyasint,omitzero"` // zero: none
}

// NodeReady is a named node's reply. It shows that the node runs a version that answers volunteers' consents.
type NodeReady struct {
	System ID `cbor:"1,keyasint"`
}

// Record implements [Attached].
func (f *NodeNamed) Record() ID { return f.System }

// Record implements [Attached].
func (f *NodeReady) Record() ID { return f.System }

// Kind implements [Fact].
func (NodeNamed) Kind() string { return "node.named" }

// Kind implements [Fact].
func (NodeReady) Kind() string { return "node.ready" }

// Version implements [Fact].
func (NodeNamed) Version() uint { return 1 }

// Version implements [Fact].
func (NodeReady) Version() uint { return 1 }

// NamedNode is the node that an organisation has named.
type NamedNode struct {
	Org    string
	Device DeviceID // zero if there is none
	Since  Clock    // from when the organisation has had one without a break
	Active bool     // it is still a computer of the organisation
}

func (s *System) nameNode(e *Entry, actor Actor, f *NodeNamed) (Outcome, string) {
	switch {
	case !actor.Roles.Has(RoleRegistrar):
		return Void, "not_allowed"
	case !validOrgCode(f.Org):
		return Void, "invalid"
	}
	s.named = append(s.named, NamedNode{Org: f.Org, Device: f.Device, Since: e.Clock})
	return Applied, ""
}

// NodeOf returns the node that an organisation has named.
func (s *System) NodeOf(org string, on Date) (node NamedNode) {
	for _, next := range s.named {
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
		node.Active = member && s.belongs(owner, org, on)
	}
	return node
}

// NamedNodes returns the node of each organisation that has named one.
func (s *System) NamedNodes(on Date) (all []NamedNode) {
	for _, n := range s.named {
		if node := s.NodeOf(n.Org, on); !node.Device.IsZero() && !slices.Contains(all, node) {
			all = append(all, node)
		}
	}
	return all
}

// WasNamed reports whether a device is, or ever was, a named node.
func (s *System) WasNamed(device DeviceID) bool {
	return slices.ContainsFunc(s.named, func(n NamedNode) bool { return n.Device == device })
}

// Duties returns the reply that a named node owes.
func (s *System) Duties(v View) ([]Draft, error) {
	if self := v.Actor().Device; !self.IsZero() && s.WasNamed(self) && !slices.Contains(s.ready, self) {
		return []Draft{{Fact: &NodeReady{System: s.ID}}}, nil
	}
	return nil, nil
}

// NameNode makes a computer the node of its owner's organisation, in place of any other.
type NameNode struct {
	Device DeviceID
	Stop   bool // the organisation has no named node any more
}

// Decide implements [Command].
func (c NameNode) Decide(v View) ([]Draft, error) {
	sys := v.System()
	owner, member := sys.ActorOf(c.Device)
	for _, n := range sys.named {
		if c.Stop && n.Device == c.Device {
			owner.Org, member = n.Org, true
		}
	}
	switch named := sys.NodeOf(owner.Org, DateOf(v.Now())).Device == c.Device; {
	case !v.Actor().Roles.Has(RoleRegistrar):
		return nil, Errorf(NotAllowed, "Ask your Settle registrar (who manages access) to choose the always-on computer. "+
			"Only a registrar can do this.")
	case !member:
		return nil, Errorf(NotFound, "That computer has not joined, or has been removed. Choose one from the list of members.")
	case named != c.Stop:
		return nil, nil
	case c.Stop:
		c.Device = DeviceID{}
	}
	return []Draft{{Fact: &NodeNamed{System: sys.ID, Org: owner.Org, Device: c.Device}}}, nil
}
