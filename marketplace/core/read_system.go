package core

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// ArrivalKept is the default number of days for which an arrival's names and contacts are kept. An organisation can
// change it with [amend.SetRetention]. No law sets it.
const ArrivalKept = 730

// CapOn returns the policy in force on a date: the one with the latest From up to it, and of those the latest entry.
func (s *System) CapOn(d Date) (*Cap, bool) {
	var found *Cap
	for i := range s.Caps {
		if c := &s.Caps[i]; c.CeilingOf.IsZero() && c.From <= d && (found == nil || c.From >= found.From) {
			found = c
		}
	}
	return found, found != nil
}

// LimitWith returns the highest weekly rent that may include these services in an area, and the average that it is
// compared with. Both are zero for an area that the policy does not name.
func (c *Cap) LimitWith(area string, in Included) (limit, average Pence) {
	a, ok := c.Areas[area]
	if !ok {
		return 0, 0
	}
	average = a.Average + c.Services.For(in)
	return average * Pence(c.Percent) / 100, average
}

// CapFor returns the policy in force on a date and its limit for a rental area. It fails if either is missing.
func (s *System) CapFor(area string, on Date) (*Cap, Pence, CapArea, error) {
	policy, ok := s.CapOn(on)
	if !ok {
		return nil, 0, CapArea{}, Errorf(Refused, "No rent cap applies on %s, so you cannot set a rent. "+
			"Ask your coordinator to set a cap.", on.Long())
	}
	limit, a, ok := policy.Limit(area)
	if !ok {
		return nil, 0, CapArea{}, Errorf(Refused, "There is no rent cap for the rental area %q. Check the name, or ask your coordinator to add the area to the cap.", Clip(area)).On("area")
	}
	return policy, limit, a, nil
}

// Exempts reports whether a room is not capped. A room in someone's home always is.
func (c *Cap) Exempts(f *RoomFacts) bool { return c.HomesOnly && f.OfOrganisation() }

// Forbids reports whether a rent is too high for a room. The store's overCap asks the same in SQL.
func (c *Cap) Forbids(week Pence, f *RoomFacts) bool {
	limit, average := c.LimitWith(f.Area, f.Included)
	return average > 0 && week > limit && !c.Exempts(f)
}

// A CapArea cannot gain a field, so its figures say where its average comes from:
//
//	                         Base   Percentile   Effective
//	entered                  0      0            zero
//	Settle's estimate        0      0            30 September, the end of the year of rents
//	measured median          0      50           the same, or zero
//	30th percentile          rate   30           the same, or zero
//	Local Housing Allowance  rate   30           the day that the rate starts
//
// Earlier versions take an average without a Base as entered, and so never replace it with their older one.

// Measured reports whether the average is the median of an official list of rents.
func (a CapArea) Measured() bool { return a.Base == 0 && a.Percentile == 50 }

// Retention returns how many days after the nights wanted an organisation keeps an arrival's details.
func (s *System) Retention(org string) int { return cmp.Or(s.retention[org], ArrivalKept) }

// ID names the invitation in lists.
func (i *Invitation) ID() ID { return SubjectOf(i.Ref) }

// InvitationState is the state of an invitation.
type InvitationState uint8

// The states of an invitation.
const (
	InvitationOpen InvitationState = iota
	InvitationUsed
	InvitationUsedTwice // nobody is admitted until a registrar chooses
	InvitationRunOut
	InvitationWithdrawn // no device that used it is admitted
)

var invitationStates = []string{"open", "used", "used twice", "run out", "withdrawn"}

// String returns the state's display name.
func (s InvitationState) String() string {
	return invitationStates[min(int(s), len(invitationStates)-1)]
}

// MarshalText is String, for JSON.
func (s InvitationState) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// StateAt returns the invitation's state at a time.
func (i *Invitation) StateAt(now Instant) InvitationState {
	counted := i.Counted()
	switch {
	case len(counted) > 1:
		return InvitationUsedTwice
	case len(counted) == 1:
		return InvitationUsed
	case i.Withdrawn:
		return InvitationWithdrawn
	case !i.Until.IsZero() && now > i.Until:
		return InvitationRunOut
	}
	return InvitationOpen
}

// Counted returns the uses that count. A device is admitted if it is the only one.
func (i *Invitation) Counted() []DeviceID {
	if i.Withdrawn {
		return i.Upheld
	}
	return i.Uses
}

// UsedBy returns the invitation that the device used.
func (s *System) UsedBy(id DeviceID) (*Invitation, bool) {
	for n := range s.Invitations {
		if slices.Contains(s.Invitations[n].Uses, id) {
			return &s.Invitations[n], true
		}
	}
	return nil, false
}

// InvitationByRef returns the invitation in the entry at ref.
func (s *System) InvitationByRef(ref Ref) (*Invitation, bool) {
	for n := range s.Invitations {
		if s.Invitations[n].Ref == ref {
			return &s.Invitations[n], true
		}
	}
	return nil, false
}

// Reachable reports whether a person has a role and a computer.
func (s *System) Reachable(person ID) bool {
	p := s.Persons[person]
	return p != nil && p.Present && p.Roles != 0
}

// Replacement returns the active device of a person who also has a revoked one; of several, the lowest id. Successors
// do not count, because they inherit keys. It returns zero if there is no such device.
func (s *System) Replacement(person ID) (device DeviceID) {
	lost := false
	for id, d := range s.Devices {
		switch {
		case d.Person != person:
		case d.Revoked:
			lost = true
		case d.Of.IsZero() && (device.IsZero() || CompareDevices(id, device) < 0):
			device = id
		}
	}
	if !lost {
		return DeviceID{}
	}
	return device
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
	for _, r := range s.RemovalsInner { // each change of roles begins one term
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
		if invitation, invited := s.UsedBy(d.ID); invited {
			d = s.Devices[invitation.Ref.Device]
		} else {
			d = s.Devices[d.Of]
		}
	}
	return false
}

// LostBy returns the computer of a person that was last removed as lost and is not trusted again; zero for none.
func (s *System) LostBy(person ID) DeviceID { return s.Lost()[person] }

// Lost is [System.LostBy] for everyone who has such a computer.
func (s *System) Lost() map[ID]DeviceID {
	lost := map[ID]DeviceID{}
	for i := range s.RemovalsInner {
		r := &s.RemovalsInner[i]
		switch d := s.Devices[r.Device]; {
		case d == nil || r.Reason != ReasonLost || r.Dated.IsZero():
		case r.Trusted:
			delete(lost, d.Person)
		default:
			lost[d.Person] = r.Device
		}
	}
	return lost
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

// SuccessorsOf returns the admitted successors of a device, sorted by id.
func (s *System) SuccessorsOf(id DeviceID) []DeviceID {
	var all []DeviceID
	for _, d := range s.Devices {
		if d.Of == id {
			all = append(all, d.ID)
		}
	}
	slices.SortFunc(all, CompareDevices)
	return all
}

// Disowned returns, sorted by id, the successors that their predecessor's revocation excluded.
func (s *System) Disowned() []DeviceID {
	return slices.SortedFunc(maps.Keys(s.DisownedInner), CompareDevices)
}

// WorkedFor reports whether a member works for an organisation, or still did when an entry was written.
func (s *System) WorkedFor(p *Person, org string, e *Entry, today Date) bool {
	if s.StatesFor(org, p.Org, today) {
		return true
	}
	terms := p.Terms
	for _, r := range s.RemovalsInner { // each change of roles ends one term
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

// Memory gives access to a device's records of when it received other logs.
type Memory struct {
	Held  func(log DeviceID, at Instant) uint64      // how far it held a log by the minute of an instant
	Wrote func(log DeviceID) (last uint64, own bool) // how far it wrote a log itself, under a key that it had before
	News  func(dated Ref) bool                       // whether a MemberDated arrived in this transaction
}

// VouchedSeq returns how much of a log the device of next can vouch for, or 0.
func (s *System) VouchedSeq(r *Removal, id DeviceID, next Ref, m Memory) uint64 {
	if !r.Person.IsZero() {
		_, heard := r.heard[id]
		switch {
		case heard, id == next.Device && !m.News(r.Dated):
			return 0
		case id == next.Device:
			return next.Seq - 1
		}
		return m.Held(id, r.Since)
	}
	last, local := m.Wrote(id)
	switch {
	case !r.Trusted && (local || s.follows(next.Device, id)):
		return 0
	case local:
		return last
	}
	return m.Held(id, r.Since)
}

// Removals returns the revocations and changes of roles in effect, in the order of their entries.
func (s *System) Removals() []Removal { return slices.Clone(s.RemovalsInner) }

// Undated returns the revocations by another device that have no date and that set their device's cut.
func (s *System) Undated() []Removal {
	var all []Removal
	for _, r := range s.RemovalsInner {
		if d := s.Devices[r.Device]; d != nil && r.Dated.IsZero() && r.Ref.Device != r.Device && r.LastGood == d.LastGood {
			all = append(all, r)
		}
	}
	return all
}

// Recovered returns the changes of roles that the recovery file made.
func (s *System) Recovered() []Removal {
	return slices.DeleteFunc(slices.Clone(s.RemovalsInner), func(r Removal) bool {
		return r.Person.IsZero() || !s.IsRecovery(r.Ref.Device)
	})
}

// IsRecovery reports whether a device is the temporary one that the recovery file uses, rather than a computer that was
// restored with it. It has the name of some registrar, who need not have had anything to do with it.
func (s *System) IsRecovery(device DeviceID) bool {
	const mostEntries = 4 // joining, one action with its date, and removing itself
	d := s.Devices[device]
	return d != nil && d.Root && d.Revoked && d.LastGood <= mostEntries &&
		slices.ContainsFunc(s.RemovalsInner, func(r Removal) bool { return r.Device == device && r.Ref.Device == device })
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
		for i := range s.RemovalsInner {
			if r := &s.RemovalsInner[i]; !id.IsZero() && r.Person == id {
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
		for i := range s.RemovalsInner {
			if s.RemovalsInner[i].Ref == f.Of {
				add(s.RemovalsInner[i].Dated)
			}
		}
	case *NodePlaced: // a clock that was set back since
		for _, n := range s.NodesInner {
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

// NodeOf returns the node that an organisation has named.
func (s *System) NodeOf(org string, on Date) (node NamedNode) {
	for _, next := range s.Named {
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
	for _, n := range s.Named {
		if node := s.NodeOf(n.Org, on); !node.Device.IsZero() && !slices.Contains(all, node) {
			all = append(all, node)
		}
	}
	return all
}

// WasNamed reports whether a device is, or ever was, a named node.
func (s *System) WasNamed(device DeviceID) bool {
	return slices.ContainsFunc(s.Named, func(n NamedNode) bool { return n.Device == device })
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
	if !slices.ContainsFunc(s.Named, owns) {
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

// ValidOn reports whether the organisation exists on a date.
func (o *Org) ValidOn(on Date) bool {
	return (o.ValidFrom.IsZero() || on >= o.ValidFrom) && (o.ValidTo.IsZero() || on <= o.ValidTo)
}

// MayOwnPledge reports whether a person works for the organisation or is a coordinator.
func (s *System) MayOwnPledge(person ID, org string, on Date) bool {
	p := s.Persons[person]
	return p != nil && !s.HasLeft(person, 0) && (p.Roles.Has(RoleCoordinator) || s.Belongs(Actor{Org: p.Org}, org, on))
}

// Older versions wrote "a safety concern" as a plain reason. The HideConcerns methods hide it from people who could not
// read the incident that it opens today.

// mayKnowConcerns reports whether the actor may know of a safety concern about a guest of org, who was placed with a
// host or volunteer.
func (s *System) mayKnowConcerns(a Actor, org string, placedWith ID, on Date) bool {
	return !a.Person.IsZero() && a.Person != placedWith && s.ActsFor(a, org, on)
}

// VersionOf returns the version of the cap that a rent names, directly or through its ceiling.
func (s *System) VersionOf(ref Ref) (*Cap, bool) {
	policy, ok := s.CapByRef(ref)
	if ok && !policy.CeilingOf.IsZero() {
		return s.CapByRef(policy.CeilingOf)
	}
	return policy, ok
}

// AverageUnder returns what a rent set under a version of the cap policy is compared with; zero where that is not
// known. A version without sums for services takes the first that the system set.
func (s *System) AverageUnder(version Ref, area string, in Included) Pence {
	policy, ok := s.VersionOf(version)
	if !ok {
		return 0
	}
	_, average := policy.LimitWith(area, in)
	if average > 0 && policy.Services == (Services{}) {
		if i := slices.IndexFunc(s.Caps, func(c Cap) bool { return c.Services != Services{} }); i >= 0 {
			average += s.Caps[i].Services.For(in)
		}
	}
	return average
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
	for _, code := range s.Codes() {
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

// Codes returns every organisation that is recorded or that somebody belongs to, in order.
func (s *System) Codes() []string {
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

// ActorOf returns the actor for a device's next entry. ok is false unless the device is an active member.
func (s *System) ActorOf(device DeviceID) (a Actor, ok bool) {
	const next = ^uint64(0)
	standing, a := s.StandingOf(Ref{Device: device, Seq: next})
	return a, standing == StandingMember
}

// Known returns every device that membership entries name, including revoked ones, in no order.
func (s *System) Known() []DeviceID { return slices.Collect(maps.Keys(Union(s, s))) }

// Union returns every device that either system names.
func Union(a, b *System) map[DeviceID]bool {
	all := map[DeviceID]bool{}
	for _, s := range []*System{a, b} {
		for id := range s.Devices {
			all[id] = true
		}
		for id := range s.cuts {
			all[id] = true
		}
		for id := range s.refused {
			all[id] = true
		}
	}
	return all
}

// JudgesAlike reports whether two systems give every entry of a device the same standing.
func (s *System) JudgesAlike(o *System, id DeviceID) bool {
	cutS, isCutS := s.cuts[id]
	cutO, isCutO := o.cuts[id]
	if cutS != cutO || isCutS != isCutO || s.reaches[id] != o.reaches[id] || s.refused[id] != o.refused[id] || s.Candidates[id] != o.Candidates[id] {
		return false
	}
	ds, do := s.Devices[id], o.Devices[id]
	if ds == nil || do == nil {
		return ds == do
	}
	if ds.Person != do.Person {
		return false
	}
	ps, po := s.Persons[ds.Person], o.Persons[do.Person]
	if ps == nil || po == nil {
		return ps == po
	}
	same := func(t, u Term) bool {
		untilT, okT := t.Until[id]
		untilU, okU := u.Until[id]
		return t.Org == u.Org && t.Roles == u.Roles && untilT == untilU && okT == okU && t.held[id] == u.held[id] && t.heard[id] == u.heard[id]
	}
	return slices.EqualFunc(ps.Terms, po.Terms, same) && slices.EqualFunc(ps.voidTerms, po.voidTerms, same)
}

// Nodes returns the active always-on devices, sorted by id.
func (s *System) Nodes() []Node {
	return slices.DeleteFunc(slices.Clone(s.NodesInner), func(n Node) bool {
		_, ok := s.ActorOf(n.Device)
		return !ok
	})
}
