package marketplace

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// InvitePerson adds a member. With a Key, their device can use the invitation. Without one they have no device yet,
// like a host whose rooms a lead looks after. Registrars and coordinators may do it.
type InvitePerson struct {
	Person ID // an existing member who gets another device; zero for a new one
	Name   string
	Org    string
	Roles  Roles // with Name and Org, of somebody new

	Key   [32]byte // the one-use ed25519 key that the invitation holds
	Until Instant  // when the invitation expires; zero for never

	// Found says that a computer of Person that was removed as lost is back, and that nobody else has had it.
	Found bool
}

// Decide implements [Command].
func (c InvitePerson) Decide(v View) ([]Draft, error) {
	if !v.Actor().manages() {
		return nil, Errorf(NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can add people. "+
			"Ask one of them.")
	}
	if !c.Until.IsZero() && (!c.Until.Valid() || c.Until <= InstantOf(v.Now())) {
		return nil, Errorf(Invalid, "The invitation’s expiry date is in the past. Choose a later date.").On("until")
	}
	if !c.Person.IsZero() {
		return c.anotherDevice(v)
	}
	name, err := needed("name", c.Name, MaxName)
	if err != nil {
		return nil, err
	}
	if err := v.System().knownOrg(c.Org); err != nil {
		return nil, err
	}
	if c.Roles == 0 {
		return nil, Errorf(Invalid, "Choose at least one role for %s.", name).On("roles")
	}
	if c.Key != [32]byte{} {
		if again, err := c.again(v, name); again != nil || err != nil {
			return again, err
		}
	}
	return []Draft{{
		Subject: v.System().ID,
		Fact:    &MemberInvited{Org: c.Org, Roles: c.Roles, Key: c.Key, Until: c.Until},
		Private: Private{Text: map[Field]string{FieldName: name}},
	}}, nil
}

// again reuses a person with the same name and organisation who has no device yet, to avoid a duplicate. Earlier
// invitations stay valid, because one may have been used without this device knowing.
func (c InvitePerson) again(v View, name string) ([]Draft, error) {
	sys := v.System()
	p, err := sys.expected(v, name, c.Org)
	if p == nil || err != nil {
		return nil, err
	}
	if err := v.Index().Safeguards().MayInvite(v, p); err != nil {
		return nil, err
	}
	drafts := []Draft{{Subject: sys.ID, Fact: &MemberInvited{Person: p.ID, Org: c.Org, Roles: c.Roles, Key: c.Key, Until: c.Until}}}
	if p.Roles != c.Roles {
		drafts = append(drafts, Draft{Subject: sys.ID, Fact: &MemberRoles{Person: p.ID, Org: c.Org, Roles: c.Roles}})
	}
	return drafts, nil
}

// expected returns the person with that name and organisation who never had a device; of several, the lowest id.
func (s *System) expected(v View, name, org string) (found *Person, err error) {
	had := map[ID]bool{}
	for _, d := range s.Devices {
		had[d.Person] = true
	}
	for _, i := range s.Invitations {
		had[i.Person] = had[i.Person] || len(i.Uses) > 0
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	namesakes, hasHome := 0, false
	for id, p := range s.Persons {
		if had[id] || merges.Kept(id) != id || p.Org != org {
			continue
		}
		text, err := v.Text(p.Name)
		if err != nil {
			return nil, err
		}
		if text[FieldName] != name {
			continue
		}
		homes, err := HomesOf(v, id)
		if err != nil {
			return nil, err
		}
		namesakes, hasHome = namesakes+1, hasHome || len(homes) > 0
		if found == nil || slices.Compare(id[:], found.ID[:]) < 0 {
			found = p
		}
	}
	if namesakes > 1 && hasHome { // the wrong one would get the other's address and guests
		return nil, Errorf(Invalid, "More than one member is called %s. Find the right one in the list of members, and "+
			"invite them from there.", name).On("name")
	}
	return found, nil
}

func (c InvitePerson) anotherDevice(v View) ([]Draft, error) {
	p, ok := v.System().Persons[c.Person]
	switch {
	case !ok:
		return nil, Errorf(NotFound, "Settle cannot find this person. This computer may not be up to date. "+
			"Check the list of members.")
	case c.Key == [32]byte{}:
		return nil, Errorf(Invalid, "This person is already a member. To add another computer for them, create a new invitation.")
	}
	if err := v.Index().Safeguards().MayInvite(v, p); err != nil {
		return nil, err
	}
	drafts := []Draft{{Subject: v.System().ID, Fact: &MemberInvited{Person: p.ID, Org: p.Org, Roles: p.Roles, Key: c.Key, Until: c.Until}}}
	return append(drafts, v.System().trustAgain(p.ID, c.Found)...), nil
}

// trustAgain marks the removals of a person's devices as trusted, so that their unshared work counts once they rejoin.
// It skips lost devices, which somebody else may have. With found, it includes the one that was lost last.
func (s *System) trustAgain(person ID, found bool) []Draft {
	var drafts []Draft
	lost := s.LostBy(person)
	for i := range s.removals {
		r := &s.removals[i]
		if d := s.Devices[r.Device]; d != nil && d.Person == person && !r.Dated.IsZero() && !r.Trusted && (r.Reason != ReasonLost || found && r.Device == lost) {
			drafts = append(drafts, Draft{Fact: &MemberDated{Of: r.Ref, Since: r.Since, Trusted: true}})
		}
	}
	return drafts
}

// LostBy returns the computer of a person that was last removed as lost and is not trusted again; zero for none.
func (s *System) LostBy(person ID) DeviceID { return s.Lost()[person] }

// Lost is [System.LostBy] for everyone who has such a computer.
func (s *System) Lost() map[ID]DeviceID {
	lost := map[ID]DeviceID{}
	for i := range s.removals {
		r := &s.removals[i]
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

// ChangeRoles changes a person's roles or organisation. Their earlier entries stay in effect. Registrars and
// coordinators may do it.
type ChangeRoles struct {
	Person ID
	Org    string
	Roles  Roles
	// AtOnce is for a person who is not trusted: the old roles apply only to the entries already stored here. Otherwise
	// they apply until the person's devices receive the change.
	AtOnce bool
}

// Decide implements [Command].
func (c ChangeRoles) Decide(v View) ([]Draft, error) {
	sys := v.System()
	if !v.Actor().manages() {
		return nil, Errorf(NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can change roles. "+
			"Ask one of them.")
	}
	p, ok := sys.Persons[c.Person]
	if !ok {
		return nil, Errorf(NotFound, "Settle cannot find this person. This computer may not be up to date. "+
			"Check the list of members.")
	}
	if err := sys.knownOrg(c.Org); err != nil {
		return nil, err
	}
	if p.Org == c.Org && p.Roles == c.Roles {
		return nil, nil
	}
	if p.Roles.Has(RoleRegistrar) && !c.Roles.Has(RoleRegistrar) && p.present && sys.Registrars() == 1 {
		return nil, Errorf(Refused, "This person is the only Settle registrar (who manages access), and the system must "+
			"have one. Make someone else a registrar first.").On("roles")
	}
	var until, gone []Ref
	for id, d := range sys.Devices {
		if d.Person != c.Person {
			continue
		}
		if d.Revoked { // its entries before the revocation keep the old roles too
			gone = append(gone, Ref{Device: id, Seq: d.LastGood})
			continue
		}
		last := Ref{Device: id, Seq: v.Head(id)}
		if id == v.Actor().Device {
			last = v.Next(0) // this change itself is made under the old roles
		}
		until = append(until, last)
	}
	if len(until) > maxUntil {
		return nil, Errorf(Refused, "This person has more than %d computers. Remove any that they no longer use, then try again.", maxUntil)
	}
	slices.SortFunc(gone, Ref.Compare)
	until = append(until, gone[:min(len(gone), maxUntil-len(until))]...)
	slices.SortFunc(until, Ref.Compare)
	drafts := []Draft{{Subject: sys.ID, Fact: &MemberRoles{Person: c.Person, Org: c.Org, Roles: c.Roles, Until: until}}}
	others, err := c.forDuplicates(v)
	if err != nil {
		return nil, err
	}
	drafts = append(drafts, others...)
	if c.AtOnce || !slices.ContainsFunc(until, func(last Ref) bool { return last.Device != v.Actor().Device }) {
		return drafts, nil // no other device has to acknowledge it
	}
	return append(drafts, Draft{Fact: &MemberDated{Of: v.Next(0), Since: InstantOf(v.Now()), Trusted: true}}), nil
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

// RevokeDevice removes a device. Its entries that no peer held by the given time become void, it can no longer connect,
// and nothing more is sealed to it. This frees no nights (see HandKeeper and TakeKeeper). Registrars, coordinators and
// the device's owner may do it.
type RevokeDevice struct {
	Device DeviceID
	Reason Reason
	// LastGood is its last entry that counts; nil means the last stored one. Give an earlier one if somebody else has
	// used the device. Its successors are then excluded too, because a device names them last.
	LastGood *uint64
	// Since is when the device was lost; zero means now. Entries that any peer held by then still count, unless LastGood
	// is given without a time.
	Since Instant
}

// Decide implements [Command].
func (c RevokeDevice) Decide(v View) ([]Draft, error) {
	sys, actor := v.System(), v.Actor()
	d := sys.Devices[c.Device]
	switch {
	case d == nil:
		return nil, Errorf(NotFound, "That computer has not joined this system. Choose one from the list of members.")
	case !actor.manages() && d.Person != actor.Person:
		return nil, Errorf(NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can remove another "+
			"person’s computer. Ask one of them.")
	case sys.lastOfRegistrars(d):
		return nil, Errorf(Refused, "You cannot remove this computer, because no other computer belongs to a Settle "+
			"registrar (who manages access). Invite another registrar first.")
	}
	last, successors := v.Head(c.Device), sys.SuccessorsOf(c.Device)
	if c.Device == actor.Device {
		last = v.Next(0).Seq // this entry itself
	}
	if c.LastGood != nil {
		if *c.LastGood > last {
			return nil, Errorf(Invalid, "The last change that Settle received from that computer is number %d. "+
				"Enter that number or a lower one.", last).On("last_good")
		}
		if c.Device == actor.Device && *c.LastGood < last {
			return nil, Errorf(Refused, "You cannot discard this computer’s changes while you are using it. "+
				"Use a different computer to remove this one.")
		}
		if *c.LastGood < v.Head(c.Device) {
			successors = nil
		}
		last = *c.LastGood
	}
	if !c.Since.IsZero() {
		last = max(last, 1) // it had joined by then, even if none of its entries had arrived here
	}
	if c.LastGood == nil {
		for _, r := range sys.Undated() {
			if r.Device == c.Device {
				return []Draft{{Fact: &MemberDated{Of: r.Ref, Since: cmp.Or(c.Since, r.At), Trusted: c.Reason == ReasonReplaced}}}, nil
			}
		}
	}
	if d.Revoked && d.LastGood <= last {
		for _, r := range sys.removals {
			if r.Device == c.Device && r.LastGood == d.LastGood && !c.Since.IsZero() && c.Since != r.Since && actor.manages() {
				return []Draft{{Fact: &MemberDated{Of: r.Ref, Since: c.Since}}}, nil // only the date changes
			}
		}
		return nil, Errorf(Refused, "That computer has already been removed. Settle has kept its earlier work (%s) "+
			"and will not accept anything newer from it.", count(int(d.LastGood), "saved change"))
	}
	drafts := []Draft{{Subject: sys.ID, Fact: &MemberRevokedV2{Device: c.Device, LastGood: last, Reason: c.Reason, Successors: successors}}}
	if c.Device == actor.Device || c.LastGood != nil && c.Since.IsZero() {
		return drafts, nil
	}
	since := c.Since
	if since.IsZero() {
		since = InstantOf(v.Now())
	}
	drafts = append(drafts, Draft{Fact: &MemberDated{Of: v.Next(0), Since: since, Trusted: c.Reason == ReasonReplaced}})
	merged, err := c.forDuplicates(v, d.Person)
	return append(drafts, merged...), err
}

// SuccessorsOf returns the admitted successors of a device, sorted by id.
func (s *System) SuccessorsOf(id DeviceID) []DeviceID {
	var all []DeviceID
	for _, d := range s.Devices {
		if d.Of == id {
			all = append(all, d.ID)
		}
	}
	slices.SortFunc(all, compareDevices)
	return all
}

// Disowned returns, sorted by id, the successors that their predecessor's revocation excluded.
func (s *System) Disowned() []DeviceID {
	return slices.SortedFunc(maps.Keys(s.disowned), compareDevices)
}

// lastOfRegistrars reports whether d is the only active device of any registrar.
func (s *System) lastOfRegistrars(d *Device) bool {
	for id, other := range s.Devices {
		if a, ok := s.ActorOf(id); ok && other != d && a.Roles.Has(RoleRegistrar) {
			return false
		}
	}
	a, ok := s.ActorOf(d.ID)
	return ok && a.Roles.Has(RoleRegistrar)
}

// ChooseInvitee picks the right device among several that used one invitation. The others are revoked from their first
// entry. It also admits a device that used an invitation before it knew of the withdrawal, or that switched to a new
// key while its old key was being revoked. Registrars and coordinators may do it.
type ChooseInvitee struct {
	Device DeviceID
}

// Decide implements [Command].
func (c ChooseInvitee) Decide(v View) ([]Draft, error) {
	sys := v.System()
	if !v.Actor().manages() {
		return nil, Errorf(NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can confirm which "+
			"computer the invitation was meant for. Ask one of them.")
	}
	i, ok := sys.usedBy(c.Device)
	_, disowned := sys.disowned[c.Device]
	switch {
	case disowned:
		return []Draft{{Subject: sys.ID, Fact: &MemberUpheld{Device: c.Device}}}, nil
	case !ok:
		return nil, Errorf(NotFound, "That computer did not join with an invitation. Check the list of invitations.")
	case i.Withdrawn && !slices.Contains(i.Upheld, c.Device):
		return append([]Draft{{Subject: sys.ID, Fact: &MemberUpheld{Device: c.Device}}}, c.others(sys, i)...), nil
	case len(i.counted()) < 2:
		return nil, Errorf(Refused, "Nobody else used that invitation, so you do not need to choose a computer.")
	}
	return c.others(sys, i), nil
}

// others revokes the devices that compete with the chosen one.
func (c ChooseInvitee) others(sys *System, i *Invitation) []Draft {
	var drafts []Draft
	for _, id := range i.counted() {
		if id != c.Device {
			drafts = append(drafts, Draft{Subject: sys.ID, Fact: &MemberRevokedV2{Device: id, Reason: ReasonNotRecognised}})
		}
	}
	return drafts
}

// OnlyHere says what no other computer has stored, without a full stop; empty for nothing.
func OnlyHere(changes, photos int) string {
	var what []string
	for _, of := range []struct {
		n    int
		name string
	}{{changes, "change"}, {photos, "photo"}} {
		if of.n > 0 {
			what = append(what, count(of.n, of.name))
		}
	}
	switch changes + photos {
	case 0:
		return ""
	case 1:
		return what[0] + " is only on this computer"
	}
	return strings.Join(what, " and ") + " are only on this computer"
}

// PhotosOnTheirWay says that the always-on computer has not confirmed some photos.
func PhotosOnTheirWay(photos int) string {
	return "The always-on computer is still waiting for " + count(photos, "photo")
}
