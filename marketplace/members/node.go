package members

import (
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// NodeDuties returns the reply that a named node owes.
func NodeDuties(v command.View, s *core.System) ([]core.Draft, error) {
	if self := v.Actor().Device; !self.IsZero() && s.WasNamed(self) && !s.IsReadyNode(self) {
		return []core.Draft{{Fact: &core.NodeReady{System: s.ID}}}, nil
	}
	return nil, nil
}

// NameNode makes a computer the node of its owner's organisation, in place of any other.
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
	switch named := sys.NodeOf(owner.Org, core.DateOf(v.Now())).Device == c.Device; {
	case !v.Actor().Roles.Has(core.RoleRegistrar):
		return nil, core.Errorf(core.NotAllowed, "Ask your Settle registrar (who manages access) to choose the always-on computer. "+
			"Only a registrar can do this.")
	case !member:
		return nil, core.Errorf(core.NotFound, "That computer has not joined, or has been removed. Choose one from the list of members.")
	case named != c.Stop:
		return nil, nil
	case c.Stop:
		c.Device = core.DeviceID{}
	}
	return []core.Draft{{Fact: &core.NodeNamed{System: sys.ID, Org: owner.Org, Device: c.Device}}}, nil
}

// NodeToHandTo returns the named node if this device should hand it a calendar or offer. That happens once, so a record
// that somebody has moved away from the node stays there. again overrides this.
func NodeToHandTo(v command.View, e *core.Epoch, org string, again bool) (core.DeviceID, bool) {
	sys, me := v.System(), v.Actor()
	node := sys.NodeOf(org, core.DateOf(v.Now()))
	if !node.Active || node.Device == e.Keeper {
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
