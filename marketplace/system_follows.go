package marketplace

// Follows is the entries that one with this fact has to come after among those about who takes part, whatever the clocks of
// their writers: what it changes, and what it rests on.
func (s *System) Follows(f Fact) []Ref {
	var refs []Ref
	add := func(ref Ref) {
		if !ref.IsZero() {
			refs = append(refs, ref)
		}
	}
	person := func(id ID) {
		if p := s.Persons[id]; p != nil {
			add(p.Name)
		}
		for i := range s.removals {
			if r := &s.removals[i]; !id.IsZero() && r.Person == id {
				add(r.Ref)
			}
		}
	}
	device := func(id DeviceID) {
		if d := s.Devices[id]; d != nil {
			add(d.Joined)
		}
	}
	ring := func(id ID, of Audience) {
		for _, r := range s.Rings {
			if r.ID == id || r.For == of {
				add(r.Made)
			}
		}
	}
	switch f := f.(type) {
	case *MemberInvited:
		person(f.Person)
	case *MemberRoles:
		person(f.Person)
	case *MemberRevoked:
		device(f.Device)
	case *MemberRevokedV2:
		device(f.Device)
	case *MemberUninvited:
		add(f.Invitation)
	case *MemberUpheld:
		device(f.Device)
	case *RingMade:
		ring(f.Replaces, f.For)
	case *RingGranted:
		ring(f.Ring, Audience{})
	case *OrgRecorded:
		if o := s.Orgs[f.Code]; o != nil {
			add(o.Name)
		}
	case *CapSet:
		if len(s.Caps) > 0 {
			add(s.Caps[len(s.Caps)-1].Ref)
		}
	case *MemberDated:
		for i := range s.removals {
			if s.removals[i].Ref == f.Of {
				add(s.removals[i].Dated)
			}
		}
	case *NodePlaced: // a clock that was set back since
		for _, n := range s.nodes {
			add(n.Placed)
		}
	}
	return refs
}

// Empowers is the entries that gave a device's person their roles, where the fact needs a registrar or coordinator. An act
// that came before them in the order would be void.
func (s *System) Empowers(device DeviceID, f Fact) []Ref {
	switch f.(type) {
	case *MemberInvited, *MemberRoles, *MemberRevokedV2, *MemberUninvited, *MemberUpheld, *OrgRecorded, *CapSet:
		actor, _ := s.ActorOf(device)
		return s.Follows(&MemberRoles{Person: actor.Person})
	}
	return nil
}
