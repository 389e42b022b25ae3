package members

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// InvitePerson adds a member. With a Key, their device can use the invitation. Without one they have no device yet,
// like a host whose rooms a lead looks after. Registrars and coordinators may do it.
type InvitePerson struct {
	Person core.ID // an existing member who gets another device; zero for a new one
	Name   string
	Org    string
	Roles  core.Roles // with Name and Org, of somebody new

	Key   [32]byte     // the one-use ed25519 key that the invitation holds
	Until core.Instant // when the invitation expires; zero for never

	// Found says that a computer of Person that was removed as lost is back, and that nobody else has had it.
	Found bool
}

// Decide implements [command.Command].
func (c InvitePerson) Decide(v command.View) ([]core.Draft, error) {
	if !v.Actor().Manages() {
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can add people. "+
			"Ask one of them.")
	}
	if !c.Until.IsZero() && (!c.Until.Valid() || c.Until <= core.InstantOf(v.Now())) {
		return nil, core.Errorf(core.Invalid, "The invitation’s expiry date is in the past. Choose a later date.").On("until")
	}
	if !c.Person.IsZero() {
		return c.anotherDevice(v)
	}
	name, err := command.Needed("name", c.Name, core.MaxName)
	if err != nil {
		return nil, err
	}
	if err := command.KnownOrg(v.System(), c.Org); err != nil {
		return nil, err
	}
	if c.Roles == 0 {
		return nil, core.Errorf(core.Invalid, "Choose at least one role for %s.", name).On("roles")
	}
	if c.Key != [32]byte{} {
		if again, err := c.again(v, name); again != nil || err != nil {
			return again, err
		}
	}
	return []core.Draft{{
		Subject: v.System().ID,
		Fact:    &core.MemberInvited{Org: c.Org, Roles: c.Roles, Key: c.Key, Until: c.Until},
		Private: core.Private{Text: map[core.Field]string{core.FieldName: name}},
	}}, nil
}

// again reuses a person with the same name and organisation who has no device yet, to avoid a duplicate. Earlier
// invitations stay valid, because one may have been used without this device knowing.
func (c InvitePerson) again(v command.View, name string) ([]core.Draft, error) {
	sys := v.System()
	p, err := expected(v, sys, name, c.Org)
	if p == nil || err != nil {
		return nil, err
	}
	if err := v.Index().Safeguards().MayInvite(v, p); err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Subject: sys.ID, Fact: &core.MemberInvited{Person: p.ID, Org: c.Org, Roles: c.Roles, Key: c.Key, Until: c.Until}}}
	if p.Roles != c.Roles {
		drafts = append(drafts, core.Draft{Subject: sys.ID, Fact: &core.MemberRoles{Person: p.ID, Org: c.Org, Roles: c.Roles}})
	}
	return drafts, nil
}

// expected returns the person with that name and organisation who never had a device; of several, the lowest id.
func expected(v command.View, s *core.System, name, org string) (found *core.Person, err error) {
	had := map[core.ID]bool{}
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
		if text[core.FieldName] != name {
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
		return nil, core.Errorf(core.Invalid, "More than one member is called %s. Find the right one in the list of members, and "+
			"invite them from there.", name).On("name")
	}
	return found, nil
}

func (c InvitePerson) anotherDevice(v command.View) ([]core.Draft, error) {
	p, ok := v.System().Persons[c.Person]
	switch {
	case !ok:
		return nil, core.Errorf(core.NotFound, "Settle cannot find this person. This computer may not be up to date. "+
			"Check the list of members.")
	case c.Key == [32]byte{}:
		return nil, core.Errorf(core.Invalid, "This person is already a member. To add another computer for them, create a new invitation.")
	}
	if err := v.Index().Safeguards().MayInvite(v, p); err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Subject: v.System().ID, Fact: &core.MemberInvited{Person: p.ID, Org: p.Org, Roles: p.Roles, Key: c.Key, Until: c.Until}}}
	return append(drafts, trustAgain(v.System(), p.ID, c.Found)...), nil
}

// trustAgain marks the removals of a person's devices as trusted, so that their unshared work counts once they rejoin.
// It skips lost devices, which somebody else may have. With found, it includes the one that was lost last.
func trustAgain(s *core.System, person core.ID, found bool) []core.Draft {
	var drafts []core.Draft
	lost := s.LostBy(person)
	for i := range s.RemovalsInner {
		r := &s.RemovalsInner[i]
		if d := s.Devices[r.Device]; d != nil && d.Person == person && !r.Dated.IsZero() && !r.Trusted && (r.Reason != core.ReasonLost || found && r.Device == lost) {
			drafts = append(drafts, core.Draft{Fact: &core.MemberDated{Of: r.Ref, Since: r.Since, Trusted: true}})
		}
	}
	return drafts
}

// ChangeRoles changes a person's roles or organisation. Their earlier entries stay in effect. Registrars and
// coordinators may do it.
type ChangeRoles struct {
	Person core.ID
	Org    string
	Roles  core.Roles
	// AtOnce is for a person who is not trusted: the old roles apply only to the entries already stored here. Otherwise
	// they apply until the person's devices receive the change.
	AtOnce bool
}

// Decide implements [command.Command].
func (c ChangeRoles) Decide(v command.View) ([]core.Draft, error) {
	sys := v.System()
	if !v.Actor().Manages() {
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can change roles. "+
			"Ask one of them.")
	}
	p, ok := sys.Persons[c.Person]
	if !ok {
		return nil, core.Errorf(core.NotFound, "Settle cannot find this person. This computer may not be up to date. "+
			"Check the list of members.")
	}
	if err := command.KnownOrg(sys, c.Org); err != nil {
		return nil, err
	}
	if p.Org == c.Org && p.Roles == c.Roles {
		return nil, nil
	}
	if p.Roles.Has(core.RoleRegistrar) && !c.Roles.Has(core.RoleRegistrar) && p.Present && sys.Registrars() == 1 {
		return nil, core.Errorf(core.Refused, "This person is the only Settle registrar (who manages access), and the system must "+
			"have one. Make someone else a registrar first.").On("roles")
	}
	var until, gone []core.Ref
	for id, d := range sys.Devices {
		if d.Person != c.Person {
			continue
		}
		if d.Revoked { // its entries before the revocation keep the old roles too
			gone = append(gone, core.Ref{Device: id, Seq: d.LastGood})
			continue
		}
		last := core.Ref{Device: id, Seq: v.Head(id)}
		if id == v.Actor().Device {
			last = v.Next(0) // this change itself is made under the old roles
		}
		until = append(until, last)
	}
	if len(until) > core.MaxUntil {
		return nil, core.Errorf(core.Refused, "This person has more than %d computers. Remove any that they no longer use, then try again.", core.MaxUntil)
	}
	slices.SortFunc(gone, core.Ref.Compare)
	until = append(until, gone[:min(len(gone), core.MaxUntil-len(until))]...)
	slices.SortFunc(until, core.Ref.Compare)
	drafts := []core.Draft{{Subject: sys.ID, Fact: &core.MemberRoles{Person: c.Person, Org: c.Org, Roles: c.Roles, Until: until}}}
	others, err := c.forDuplicates(v)
	if err != nil {
		return nil, err
	}
	drafts = append(drafts, others...)
	if c.AtOnce || !slices.ContainsFunc(until, func(last core.Ref) bool { return last.Device != v.Actor().Device }) {
		return drafts, nil // no other device has to acknowledge it
	}
	return append(drafts, core.Draft{Fact: &core.MemberDated{Of: v.Next(0), Since: core.InstantOf(v.Now()), Trusted: true}}), nil
}

// RevokeDevice removes a device. Its entries that no peer held by the given time become void, it can no longer connect,
// and nothing more is sealed to it. This frees no nights (see HandKeeper and TakeKeeper). Registrars, coordinators and
// the device's owner may do it.
type RevokeDevice struct {
	Device core.DeviceID
	Reason core.Reason
	// LastGood is its last entry that counts; nil means the last stored one. Give an earlier one if somebody else has
	// used the device. Its successors are then excluded too, because a device names them last.
	LastGood *uint64
	// Since is when the device was lost; zero means now. Entries that any peer held by then still count, unless LastGood
	// is given without a time.
	Since core.Instant
}

// Decide implements [command.Command].
func (c RevokeDevice) Decide(v command.View) ([]core.Draft, error) {
	sys, actor := v.System(), v.Actor()
	d := sys.Devices[c.Device]
	switch {
	case d == nil:
		return nil, core.Errorf(core.NotFound, "That computer has not joined this system. Choose one from the list of members.")
	case !actor.Manages() && d.Person != actor.Person:
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can remove another "+
			"person’s computer. Ask one of them.")
	case lastOfRegistrars(sys, d):
		return nil, core.Errorf(core.Refused, "You cannot remove this computer, because no other computer belongs to a Settle "+
			"registrar (who manages access). Invite another registrar first.")
	}
	last, successors := v.Head(c.Device), sys.SuccessorsOf(c.Device)
	if c.Device == actor.Device {
		last = v.Next(0).Seq // this entry itself
	}
	if c.LastGood != nil {
		if *c.LastGood > last {
			return nil, core.Errorf(core.Invalid, "The last change that Settle received from that computer is number %d. "+
				"Enter that number or a lower one.", last).On("last_good")
		}
		if c.Device == actor.Device && *c.LastGood < last {
			return nil, core.Errorf(core.Refused, "You cannot discard this computer’s changes while you are using it. "+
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
				return []core.Draft{{Fact: &core.MemberDated{Of: r.Ref, Since: cmp.Or(c.Since, r.At), Trusted: c.Reason == core.ReasonReplaced}}}, nil
			}
		}
	}
	if d.Revoked && d.LastGood <= last {
		for _, r := range sys.RemovalsInner {
			if r.Device == c.Device && r.LastGood == d.LastGood && !c.Since.IsZero() && c.Since != r.Since && actor.Manages() {
				return []core.Draft{{Fact: &core.MemberDated{Of: r.Ref, Since: c.Since}}}, nil // only the date changes
			}
		}
		return nil, core.Errorf(core.Refused, "That computer has already been removed. Settle has kept its earlier work (%s) "+
			"and will not accept anything newer from it.", core.Count(int(d.LastGood), "saved change"))
	}
	drafts := []core.Draft{{Subject: sys.ID, Fact: &core.MemberRevokedV2{Device: c.Device, LastGood: last, Reason: c.Reason, Successors: successors}}}
	if c.Device == actor.Device || c.LastGood != nil && c.Since.IsZero() {
		return drafts, nil
	}
	since := c.Since
	if since.IsZero() {
		since = core.InstantOf(v.Now())
	}
	drafts = append(drafts, core.Draft{Fact: &core.MemberDated{Of: v.Next(0), Since: since, Trusted: c.Reason == core.ReasonReplaced}})
	merged, err := c.forDuplicates(v, d.Person)
	return append(drafts, merged...), err
}

// lastOfRegistrars reports whether d is the only active device of any registrar.
func lastOfRegistrars(s *core.System, d *core.Device) bool {
	for id, other := range s.Devices {
		if a, ok := s.ActorOf(id); ok && other != d && a.Roles.Has(core.RoleRegistrar) {
			return false
		}
	}
	a, ok := s.ActorOf(d.ID)
	return ok && a.Roles.Has(core.RoleRegistrar)
}

// ChooseInvitee picks the right device among several that used one invitation. The others are revoked from their first
// entry. It also admits a device that used an invitation before it knew of the withdrawal, or that switched to a new
// key while its old key was being revoked. Registrars and coordinators may do it.
type ChooseInvitee struct {
	Device core.DeviceID
}

// Decide implements [command.Command].
func (c ChooseInvitee) Decide(v command.View) ([]core.Draft, error) {
	sys := v.System()
	if !v.Actor().Manages() {
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can confirm which "+
			"computer the invitation was meant for. Ask one of them.")
	}
	i, ok := sys.UsedBy(c.Device)
	_, disowned := sys.DisownedInner[c.Device]
	switch {
	case disowned:
		return []core.Draft{{Subject: sys.ID, Fact: &core.MemberUpheld{Device: c.Device}}}, nil
	case !ok:
		return nil, core.Errorf(core.NotFound, "That computer did not join with an invitation. Check the list of invitations.")
	case i.Withdrawn && !slices.Contains(i.Upheld, c.Device):
		return append([]core.Draft{{Subject: sys.ID, Fact: &core.MemberUpheld{Device: c.Device}}}, c.others(sys, i)...), nil
	case len(i.Counted()) < 2:
		return nil, core.Errorf(core.Refused, "Nobody else used that invitation, so you do not need to choose a computer.")
	}
	return c.others(sys, i), nil
}

// others revokes the devices that compete with the chosen one.
func (c ChooseInvitee) others(sys *core.System, i *core.Invitation) []core.Draft {
	var drafts []core.Draft
	for _, id := range i.Counted() {
		if id != c.Device {
			drafts = append(drafts, core.Draft{Subject: sys.ID, Fact: &core.MemberRevokedV2{Device: id, Reason: core.ReasonNotRecognised}})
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
			what = append(what, core.Count(of.n, of.name))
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
	return "The always-on computer is still waiting for " + core.Count(photos, "photo")
}

// AccessAdvice is like [command.AccessAdvice], for a change of roles. A coordinator's computer gives access at once.
func (c ChangeRoles) AccessAdvice(by core.Roles, was core.Person) string {
	if by.Has(core.RoleCoordinator) || c.Org == was.Org && !(c.Roles&^was.Roles).Has(core.RoleLead|core.RoleCoordinator) {
		return ""
	}
	return command.AccessAdvice(by, c.Roles)
}

// HomesOf returns the homes that a member hosts or that leads manage for them.
func HomesOf(v command.View, person core.ID) ([]*core.Home, error) {
	ids, err := v.Index().HomesOf(person)
	homes := make([]*core.Home, len(ids))
	for i, id := range ids {
		if homes[i], err = v.Home(id); err != nil {
			return nil, err
		}
	}
	return homes, err
}
