package core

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
	case !ValidOrgCode(f.Org):
		return Void, "invalid"
	}
	s.nodesNamed = append(s.nodesNamed, NamedNode{Org: f.Org, Device: f.Device, Since: e.Clock})
	return Applied, ""
}

// followNodes lets a named node stay named when it takes a new key, as it does to repair itself. Of several successors
// the latest counts. A registrar can overrule that by naming the earlier key again.
func (f *systemFold) followNodes() {
	s := f.cur
	if len(s.nodesNamed) == 0 {
		return
	}
	var successors []*Entry
	for _, e := range f.entries {
		if d := s.Devices[e.Ref.Device]; d != nil && d.Joined == e.Ref && !d.Of.IsZero() && !d.Revoked {
			successors = append(successors, e)
		}
	}
	var all []NamedNode
	for _, n := range s.nodesNamed {
		again := slices.ContainsFunc(all, func(o NamedNode) bool { return o.Device == n.Device })
		all = append(all, n)
		line := map[DeviceID]bool{n.Device: true}
		for _, e := range successors {
			if line[s.Devices[e.Ref.Device].Of] && (!again || e.Clock > n.Since) {
				n.Device, line[e.Ref.Device] = e.Ref.Device, true
				all = append(all, n)
			}
		}
	}
	s.nodesNamed = all
}

// MailDomainsSet is a statement of the email domains to which an organisation lets its guests' details be sent. They are its
// text, with spaces between.
type MailDomainsSet struct {
	Org string `cbor:"1,keyasint"`
}

// Kind implements [Fact].
func (MailDomainsSet) Kind() string { return "mail.domains" }

// Version implements [Fact].
func (MailDomainsSet) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *MailDomainsSet) OwnerOrg() string { return f.Org }

// Valid requires only the organisation. It does not check the domains.
func (f *MailDomainsSet) Valid(Date) bool { return f.Org != "" }
