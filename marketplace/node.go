package marketplace

import (
	"slices"
	"strings"
)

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

// AlwaysOnName is the member's name that is reserved for always-on computers. It is stored, so it must never change.
const AlwaysOnName = "Always-on computer"

// IsAlwaysOn reports whether a member stands for an always-on computer, and is not a person. It has the least role, and
// either the reserved name or only named nodes. What a computer says about itself does not count.
func (s *System) IsAlwaysOn(member ID, name string) bool {
	if p := s.Persons[member]; p == nil || p.Roles != RoleVolunteer {
		return false
	}
	if strings.EqualFold(name, AlwaysOnName) {
		return true
	}
	owns := func(n NamedNode) bool { return s.Devices[n.Device] != nil && s.Devices[n.Device].Person == member }
	if !slices.ContainsFunc(s.named, owns) {
		return false
	}
	for id, d := range s.Devices {
		if d.Person == member && !d.Revoked && !s.WasNamed(id) {
			return false
		}
	}
	return true
}

// EarlierKeys returns the keys that a computer had before this one, the latest first.
func (s *System) EarlierKeys(device DeviceID) (all []DeviceID) {
	for d := s.Devices[device]; d != nil && !d.Of.IsZero() && !slices.Contains(all, d.Of); d = s.Devices[d.Of] {
		all = append(all, d.Of)
	}
	return all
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

// nodeToHandTo returns the named node if this device should hand it a calendar or offer. That happens once, so a record
// that somebody has moved away from the node stays there. again overrides this.
func (e *Epoch) nodeToHandTo(v View, org string, again bool) (DeviceID, bool) {
	sys, me := v.System(), v.Actor()
	node := sys.NodeOf(org, DateOf(v.Now()))
	if !node.Active || node.Device == e.Keeper {
		return DeviceID{}, false
	}
	replaced := sys.WasNamed(e.Keeper)
	if me.Device != e.Keeper { // a restored node takes over from its predecessor, which cannot hand anything on
		return node.Device, replaced && me.Device == node.Device && slices.Contains(sys.EarlierKeys(me.Device), e.Keeper)
	}
	keptBefore := slices.ContainsFunc(e.After, func(last Ref) bool { return last.Device == node.Device })
	return node.Device, e.Begun && (again || replaced || !keptBefore)
}

func (r *Room) nodeDue(v View) []Draft {
	to, due := r.Kept.nodeToHandTo(v, r.Facts.HostOrg, false)
	if !due || r.State == RoomRetired || r.NeedsNewer {
		return nil
	}
	return []Draft{{Subject: r.ID, Fact: &KeeperHanded{To: to, Ends: r.Kept.Opened, Last: r.Kept.last}}}
}

// A node needs no lead's role, but then the fold only lets it fill free slots. So an offer goes to the node with the
// greatest capacity, and the node keeps to Means. When most slots are used up, it lends the offer to a computer that can
// free them.
const slotsBeforeFreeing = maxCapacity * 4 / 5

func (o *Offer) nodeDue(v View) (due []Draft, err error) {
	sys, me, today := v.System(), v.Actor(), DateOf(v.Now())
	hand := func(to DeviceID) Draft {
		return Draft{Subject: o.ID, Fact: &OfferHanded{To: to, Ends: o.Kept.Opened, Last: o.Kept.last}}
	}
	keeps, mayFree := o.Keeper == me.Device && o.Kept.Begun, o.MayChange(sys, me, today)
	usedUp := o.holds >= slotsBeforeFreeing && len(o.freeEnded()) > maxCapacity-slotsBeforeFreeing
	if usedUp && keeps && !mayFree {
		if other, member := sys.ActorOf(o.consentedOn); member && o.MayChange(sys, other, today) {
			return []Draft{hand(other.Device)}, nil
		}
	}
	to, ok := o.Kept.nodeToHandTo(v, o.Facts.Org, usedUp && mayFree)
	if !ok || o.NeedsNewer || o.State == OfferClosed || !slices.Contains(sys.ready, to) {
		return nil, nil
	}
	if keeps && mayFree {
		if due, err = o.openAllSlots(v); isRefusal(err) {
			return nil, nil
		}
	}
	return append(due, hand(to)), err
}

func (o *Offer) openAllSlots(v View) ([]Draft, error) {
	if o.Facts.Capacity == maxCapacity {
		return o.freeEnded(), nil
	}
	facts := o.Facts.clone()
	facts.Capacity = maxCapacity
	raised, err := ChangeOffer{Offer: o.ID, Facts: facts}.Decide(v)
	return slices.Concat(o.freeEnded(), raised, []Draft{{Fact: &OfferLimited{Offer: o.ID}}}), err
}

// withoutHandOvers leaves out of a history the entries that only moved the record to another computer.
func withoutHandOvers(history []*Entry) []*Entry {
	raising := map[Ref]bool{}
	for _, e := range history {
		if f, ok := e.Fact.(*OfferLimited); ok && f.Means == 0 {
			for back := range uint64(3) { // with its OfferChanged and RecordEdited
				raising[Ref{e.Ref.Device, e.Ref.Seq - back}] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(history), func(e *Entry) bool {
		switch e.Fact.(type) {
		case *KeeperHanded, *KeeperCovered, *KeeperBegan, *OfferHanded, *OfferCovered, *OfferBegan:
			return true
		}
		return raising[e.Ref]
	})
}

// declineForNode declines the consents that no longer fit, where the keeper is a node that may not.
func (w *Volunteer) declineForNode(v View, o *Offer, held []Commitment) (due []Draft) {
	sys, today := v.System(), DateOf(v.Now())
	keeper, _ := sys.ActorOf(o.Keeper)
	if !sys.WasNamed(o.Keeper) || o.MayChange(sys, keeper, today) || !o.MayChange(sys, v.Actor(), today) {
		return nil
	}
	for _, c := range w.Commitments {
		p := o.pairing(c.Pairing)
		if p != nil && !c.Accepted && !p.ConsentAt.IsZero() && p.Claim.IsZero() && w.ClashWith(o, &c, held) != NoClash {
			due = append(due, Draft{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Reason: ReasonTooBusy}})
		}
	}
	return due
}
