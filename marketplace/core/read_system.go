package core

import "slices"

// Reachable reports whether a person has a role and a computer.
func (s *System) Reachable(person ID) bool {
	p := s.Persons[person]
	return p != nil && p.Present && p.Roles != 0
}

// EverHeld reports whether the person has, or once had, any of some roles.
func (p *Person) EverHeld(roles Roles) bool {
	return slices.ContainsFunc(p.Terms, func(t Term) bool { return t.Roles.Has(roles) })
}

// AppointedThemselves reports whether a person gave themselves the access that has describes, by changing their own
// roles or trust. What counts is the change with which the access began, not later changes that kept it.
func (s *System) AppointedThemselves(person ID, has func(Actor) bool) bool {
	p := s.Persons[person]
	return p != nil && s.selfAppointedIn(person, p.Terms, has)
}

// selfAppointedIn is AppointedThemselves during the last of a person's first terms.
func (s *System) selfAppointedIn(person ID, terms []Term, has func(Actor) bool) bool {
	began := len(terms)
	for began > 0 && has(Actor{Person: person, Org: terms[began-1].Org, Roles: terms[began-1].Roles}) {
		began--
	}
	if began == 0 || began == len(terms) { // they were invited with it, or do not have it
		return false
	}
	for _, r := range s.removals { // each change of roles begins one term
		if r.Person != person {
			continue
		}
		if began--; began == 0 {
			return s.mayBeUsedBy(r.Ref.Device, person)
		}
	}
	return false
}

// mayBeUsedBy reports whether a device is the person's, or joined through their invitation: a registrar can invite a
// second identity, or a computer in a colleague's name, and keep it. The founder's invitations do not count. Everyone
// descends from them, and the recovery file opens confidences anyway.
func (s *System) mayBeUsedBy(device DeviceID, person ID) bool {
	_, founder := s.StandingOf(s.Founded)
	if d := s.Devices[device]; person == founder.Person {
		return d != nil && d.Person == person
	}
	var seen []DeviceID
	for d := s.Devices[device]; d != nil && !slices.Contains(seen, d.ID); {
		if seen = append(seen, d.ID); d.Person == person {
			return true
		}
		if invitation, invited := s.InvitationUsedBy(d.ID); invited {
			d = s.Devices[invitation.Ref.Device]
		} else {
			d = s.Devices[d.Of]
		}
	}
	return false
}

// Registrars counts the registrars who have a device.
func (s *System) Registrars() int {
	with := map[ID]bool{}
	for _, d := range s.Devices {
		if p := s.Persons[d.Person]; p != nil && !d.Revoked && p.Roles.Has(RoleRegistrar) {
			with[p.ID] = true
		}
	}
	return len(with)
}

// WorkedFor reports whether a member works for an organisation, or still did when an entry was written.
func (s *System) WorkedFor(p *Person, org string, e *Entry, today Date) bool {
	if s.StatesFor(org, p.Org, today) {
		return true
	}
	terms := p.Terms
	for _, r := range s.removals { // each change of roles ends one term
		if r.Person != p.ID || len(terms) == 0 {
			continue
		}
		if e.Clock.Instant() <= r.At && s.StatesFor(org, terms[0].Org, today) {
			return true
		}
		terms = terms[1:]
	}
	return false
}

// FormerNames returns the names that a member has had before, oldest first. text is [command.View.Text].
func (p *Person) FormerNames(text func(Ref) (map[Field]string, error)) (names []string, _ error) {
	for _, ref := range p.formerNames {
		fields, err := text(ref)
		if err != nil {
			return nil, err
		}
		if name := fields[FieldName]; name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names, nil
}

// Follows returns the system entries that a new entry with this fact must follow in fold order: those that it changes
// or depends on.
func (s *System) Follows(f Fact) []Ref {
	var refs []Ref
	add := func(ref Ref) {
		if !ref.IsZero() {
			refs = append(refs, ref)
		}
	}
	person := func(id ID) {
		if p := s.Persons[id]; p != nil {
			add(p.Added())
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
	case *MemberRenamed:
		if p := s.Persons[f.Person]; p != nil {
			add(p.Name)
		}
	case revoker:
		device(f.revocation().Device)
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
		for _, n := range s.nodesAnnounced {
			add(n.Placed)
		}
	}
	return refs
}

// Empowers returns the entries that gave a device's owner their roles, if the fact needs a registrar or coordinator. An
// entry that precedes them in fold order would be void.
func (s *System) Empowers(device DeviceID, f Fact) []Ref {
	switch f.(type) {
	case *MemberInvited, *MemberRoles, *MemberRevokedV2, *MemberUninvited, *MemberUpheld, *OrgRecorded, *CapSet:
		actor, _ := s.ActorOf(device)
		return s.Follows(&MemberRoles{Person: actor.Person})
	case *RingGranted:
		if actor, _ := s.ActorOf(device); actor.Manages() {
			return s.Follows(&MemberRoles{Person: actor.Person})
		}
	}
	return nil
}

// ValidOn reports whether the organisation exists on a date.
func (o *Org) ValidOn(on Date) bool {
	return (o.ValidFrom.IsZero() || on >= o.ValidFrom) && (o.ValidTo.IsZero() || on <= o.ValidTo)
}

// MayOwnPledge reports whether a person works for the organisation or is a coordinator.
func (s *System) MayOwnPledge(person ID, org string, on Date) bool {
	p := s.Persons[person]
	return p != nil && !s.HasLeft(person, 0) && (p.Roles.Has(RoleCoordinator) || s.Belongs(Actor{Org: p.Org}, org, on))
}

// HasLeft reports whether a person has lost a role, or their last device was revoked because they left. A zero role
// means all roles. It returns false for an unknown person.
func (s *System) HasLeft(person ID, as Roles) bool {
	p := s.Persons[person]
	return p != nil && (p.Roles == 0 || as != 0 && !p.Roles.Has(as) || p.left && !p.Present)
}

// Affairs lists the people and organisations that somebody is responsible for today.
type Affairs struct {
	People []ID     // whose rooms and offers, the person themselves first
	Orgs   []string // whose newcomers, and whose rooms without a host
	// Unled lists the organisations without a lead, for which the person must name one.
	Unled []string
	// Covered lists those of Orgs whose leads are all kept from a guest. Only [members.AffairsOf] sets it.
	Covered []string
}

// LedOrgs returns the current codes of the organisations that have an active lead or coordinator, other than some people.
// It also reports whether there is such a coordinator.
func (s *System) LedOrgs(on Date, except []ID) (led map[string]bool, coordinated bool) {
	led = map[string]bool{}
	for id, p := range s.Persons {
		if p.Present && p.Roles.Has(RoleLead|RoleCoordinator) && !slices.Contains(except, id) {
			led[s.OrgOn(p.Org, on)] = true
			coordinated = coordinated || p.Roles.Has(RoleCoordinator)
		}
	}
	return led, coordinated
}

// StandsFor returns whom the actor is responsible for on a date. Leads act for people of their organisation who have no
// device or have left. Coordinators, or else registrars, cover organisations without a lead. So somebody is always
// responsible.
func (s *System) StandsFor(a Actor, on Date) Affairs {
	if a.Person.IsZero() {
		return Affairs{}
	}
	all := Affairs{People: []ID{a.Person}}
	led, coordinated := s.LedOrgs(on, nil)
	mine := s.OrgOn(a.Org, on)
	answers := a.Roles.Has(RoleLead | RoleCoordinator)
	steps := a.Roles.Has(RoleCoordinator) || !coordinated && a.Roles.Has(RoleRegistrar)
	for _, code := range s.OrgCodes() {
		switch now := s.OrgOn(code, on); {
		case answers && now == mine:
			all.Orgs = append(all.Orgs, code)
		case steps && !led[now]:
			all.Unled = append(all.Unled, code)
		}
	}
	if a.Roles.Has(RoleCoordinator) { // a registrar alone can only name somebody
		all.Orgs = append(all.Orgs, all.Unled...)
	}
	if len(all.Orgs) == 0 {
		return all
	}
	for id, p := range s.Persons {
		if id != a.Person && (!p.Present || p.Roles == 0) && slices.Contains(all.Orgs, p.Org) {
			all.People = append(all.People, id)
		}
	}
	slices.SortFunc(all.People[1:], func(x, y ID) int { return slices.Compare(x[:], y[:]) })
	return all
}

// OrgCodes returns every organisation that is recorded or that somebody belongs to, in order.
func (s *System) OrgCodes() []string {
	all := make([]string, 0, len(s.Orgs))
	for code := range s.Orgs {
		all = append(all, code)
	}
	for _, p := range s.Persons {
		all = append(all, p.Org)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// RingFor returns the newest ring of an audience that is not replaced.
func (s *System) RingFor(a Audience) (Ring, bool) {
	for _, v := range slices.Backward(s.Rings) {
		if r := v; r.For == a && !r.Replaced {
			return r, true
		}
	}
	return Ring{}, false
}
