package members

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// IsComputer is [core.System.IsAlwaysOn], except for a volunteer who offers help. Their own PC may be the node.
func IsComputer(v command.View, member core.ID, name string) (bool, error) {
	if !v.System().IsAlwaysOn(member, name) {
		return false, nil
	}
	if strings.EqualFold(name, core.AlwaysOnName) {
		return true, nil
	}
	offers, err := v.Index().OffersBy(member)
	return len(offers) == 0, err
}

// NodeDuties returns the reply that a named node owes, and the roles that a registrar owes.
func NodeDuties(v command.View, s *core.System) (due []core.Draft, err error) {
	if v.Actor().Roles.Has(core.RoleRegistrar) {
		due, err = nodeRolesDue(v, s)
	}
	if self := v.Actor().Device; !self.IsZero() && s.WasNamed(self) && !s.IsReadyNode(self) {
		due = append(due, core.Draft{Fact: &core.NodeReady{System: s.ID}})
	}
	return due, err
}

// nodeRolesDue gives the role to always-on computers that were set up without it. Each gets it once, so that it can be
// removed. Members write their own announcements and later names, so neither counts.
func nodeRolesDue(v command.View, s *core.System) (due []core.Draft, _ error) {
	ownsNode := map[core.ID]bool{}
	for _, i := range s.Invitations {
		ownsNode[i.Person] = false
	}
	for _, n := range s.NamedNodes(core.DateOf(v.Now())) {
		if n.Active {
			ownsNode[s.Devices[n.Device].Person] = true
		}
	}
	hadRole := func(t core.Term) bool { return t.Roles.Has(core.RoleAlwaysOn) }
	for id, owed := range ownsNode {
		p := s.Persons[id]
		if p == nil || s.HasLeft(id, 0) || slices.ContainsFunc(p.Terms, hadRole) {
			continue
		}
		if !owed && p.Roles == core.RoleVolunteer { // so that few names are read
			added, err := v.Text(p.Names()[0])
			if err != nil {
				return nil, err
			}
			if owed, err = IsComputer(v, id, added[core.FieldName]); err != nil {
				return nil, err
			}
		}
		if owed {
			due = append(due, giveNodeRole(s, p)...)
		}
	}
	return due, nil
}

// giveNodeRole adds the role, unless the member has a full one. No right ends, so no computer has to acknowledge it.
func giveNodeRole(s *core.System, p *core.Person) []core.Draft {
	if p.Roles.Has(core.FullRoles) {
		return nil
	}
	return []core.Draft{{Subject: s.ID, Fact: &core.MemberRoles{Person: p.ID, Org: p.Org, Roles: p.Roles | core.RoleAlwaysOn}}}
}

// NameNode makes a computer the node of its owner's organisation, in place of any other. The owner gets the role
// that a node needs, and keeps it after Stop, because the computer keeps its calendars.
type NameNode struct {
	Device core.DeviceID
	Stop   bool // the organisation has no named node any more
}

// Decide implements [command.Command].
func (c NameNode) Decide(v command.View) ([]core.Draft, error) {
	sys := v.System()
	owner, member := sys.ActorOf(c.Device)
	if org, named := sys.NamedFor(c.Device); named && c.Stop {
		owner.Org, member = org, true
	}
	named := sys.NodeOf(owner.Org, core.DateOf(v.Now())).Device == c.Device
	switch {
	case !v.Actor().Roles.Has(core.RoleRegistrar):
		return nil, core.Errorf(core.NotAllowed, "Ask your Settle registrar (who manages access) to choose the always-on computer. "+
			"Only a registrar can do this.")
	case !member:
		return nil, core.Errorf(core.NotFound, "That computer has not joined, or has been removed. Choose one from the list of members.")
	case c.Stop && named:
		return []core.Draft{{Fact: &core.NodeNamed{System: sys.ID, Org: owner.Org}}}, nil
	case c.Stop:
		return nil, nil
	}
	role := giveNodeRole(sys, sys.Persons[owner.Person])
	if len(role) > 0 {
		if err := refuseHelper(v.Index(), owner.Person); err != nil {
			return nil, err
		}
	}
	if named {
		return role, nil
	}
	return append([]core.Draft{{Fact: &core.NodeNamed{System: sys.ID, Org: owner.Org, Device: c.Device}}}, role...), nil
}

// refuseHelper keeps every other booking from a real host, volunteer or pastoral contact. Former ones count too.
func refuseHelper(x command.Index, person core.ID) error {
	homes, errHomes := x.HomesOf(person)
	rooms, errRooms := x.RoomsOf(person)
	offers, errOffers := x.OffersBy(person)
	guests, errGuests := x.ArrivalsOf(person)
	if err := cmp.Or(errHomes, errRooms, errOffers, errGuests); err != nil || len(homes)+len(rooms)+len(offers)+len(guests) == 0 {
		return err
	}
	return core.Errorf(core.Refused, "This computer belongs to a host, volunteer or pastoral contact. "+
		"An always-on computer holds every booking, so choose another computer. "+
		"If they should have every booking, first give them the always-on role with settlectl member roles.")
}

// NodeToHandTo returns the named node if this device should hand it a calendar or offer. That happens once, so a record
// that somebody has moved away from the node stays there. again overrides this.
func NodeToHandTo(v command.View, e *core.Epoch, org string, again bool) (core.DeviceID, bool) {
	sys, me := v.System(), v.Actor()
	node := sys.NodeOf(org, core.DateOf(v.Now()))
	owner, _ := sys.ActorOf(node.Device)
	if !node.Active || node.Device == e.Keeper || !owner.Roles.Has(core.FullRoles) {
		return core.DeviceID{}, false
	}
	replaced := sys.WasNamed(e.Keeper)
	if me.Device != e.Keeper { // a restored node takes over from its predecessor, which cannot hand anything on
		return node.Device, replaced && me.Device == node.Device && slices.Contains(sys.EarlierKeys(me.Device), e.Keeper)
	}
	keptBefore := slices.ContainsFunc(e.After, func(last core.Ref) bool { return last.Device == node.Device })
	return node.Device, e.Begun && (again || replaced || !keptBefore)
}

// WithoutHandOvers leaves out of a history the entries that only moved the record to another computer.
func WithoutHandOvers(history []*core.Entry) []*core.Entry {
	raising := map[core.Ref]bool{}
	for _, e := range history {
		if f, ok := e.Fact.(*core.OfferLimited); ok && f.Means == 0 {
			for back := range uint64(3) { // with its OfferChanged and RecordEdited
				raising[core.Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - back}] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(history), func(e *core.Entry) bool {
		switch e.Fact.(type) {
		case *core.KeeperHanded, *core.KeeperCovered, *core.KeeperBegan, *core.OfferHanded, *core.OfferCovered, *core.OfferBegan:
			return true
		}
		return raising[e.Ref]
	})
}

// MaxNodeAddresses limits the addresses that a node announces.
const MaxNodeAddresses = 8

// reannounceAfter is the interval at which a node repeats its announcement, to show that it still exists.
const reannounceAfter = 30 * 24 * time.Hour

// PlaceNode announces the addresses of this always-on device. It writes nothing if they were announced recently.
type PlaceNode struct {
	Addresses []string // as host:port, the best first
}

// Decide implements [command.Command].
func (c PlaceNode) Decide(v command.View) ([]core.Draft, error) {
	said := strings.Join(c.Addresses[:min(len(c.Addresses), MaxNodeAddresses)], " ")
	if said == "" {
		return nil, nil
	}
	if n, announced := v.System().Announcement(v.Actor().Device); announced && v.Now().Sub(n.At.Time()) <= reannounceAfter {
		if text, err := v.Text(n.Placed); err != nil || text[core.FieldAddress] == said {
			return nil, err
		}
	}
	return []core.Draft{{Fact: &core.NodePlaced{}, Private: core.Private{Text: map[core.Field]string{core.FieldAddress: said}}}}, nil
}
