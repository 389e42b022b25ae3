package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// WithdrawInvitation cancels an invitation that reached the wrong person. No device that uses it is admitted, whatever
// the time of its entry. An invitation that is known to be used cannot be withdrawn: revoke the device instead. One
// that two devices used can be, until somebody chooses. Registrars and coordinators may do it.
type WithdrawInvitation struct {
	Invitation core.Ref
}

// Decide implements [command.Command].
func (c WithdrawInvitation) Decide(v command.View) ([]core.Draft, error) {
	sys := v.System()
	if !v.Actor().Manages() {
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can withdraw an "+
			"invitation. Ask one of them.")
	}
	i, ok := sys.InvitationByRef(c.Invitation)
	switch {
	case !ok:
		return nil, core.Errorf(core.NotFound, "Settle cannot find this invitation. This computer may not be up to date. "+
			"Check the list of invitations.")
	case i.Withdrawn:
		return nil, core.Errorf(core.Refused, "This invitation has already been withdrawn.")
	case len(i.Uses) == 1:
		return nil, core.Errorf(core.Refused, "This invitation has already been used. Remove the computer that used it instead.")
	}
	return []core.Draft{{Subject: sys.ID, Fact: &core.MemberUninvited{Invitation: c.Invitation}}}, nil
}

// AccessAdvice tells someone who invites a person with these roles who must open Settle afterwards. It is empty if
// nobody must.
func AccessAdvice(inviter, invited core.Roles) string {
	const why = " Until then, they can start work but cannot read earlier names, addresses or messages."
	switch {
	case !invited.Has(core.RoleLead | core.RoleCoordinator):
		return ""
	case inviter.Has(core.RoleCoordinator):
		return "After this person has joined, open Settle on this computer and let it share changes." + why
	}
	return "Once this person is using Settle in this role, ask a coordinator to open Settle and let it share changes." + why
}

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
	name, err := command.TidyRequired("name", c.Name, core.MaxName)
	if err != nil {
		return nil, err
	}
	if err := command.CheckOrg(v.System(), c.Org); err != nil {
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
	p, err := expectedPerson(v, sys, name, c.Org)
	if p == nil || err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Subject: sys.ID, Fact: &core.MemberInvited{Person: p.ID, Org: c.Org, Roles: c.Roles, Key: c.Key, Until: c.Until}}}
	if p.Roles != c.Roles {
		drafts = append(drafts, core.Draft{Subject: sys.ID, Fact: &core.MemberRoles{Person: p.ID, Org: c.Org, Roles: c.Roles}})
	}
	return drafts, nil
}

// expectedPerson returns the person with that name and organisation who never had a device; of several, the lowest id.
func expectedPerson(v command.View, s *core.System, name, org string) (found *core.Person, err error) {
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
	drafts := []core.Draft{{Subject: v.System().ID, Fact: &core.MemberInvited{Person: p.ID, Org: p.Org, Roles: p.Roles, Key: c.Key, Until: c.Until}}}
	return append(drafts, trustAgain(v.System(), p.ID, c.Found)...), nil
}

// trustAgain marks the removals of a person's devices as trusted, so that their unshared work counts once they rejoin.
// It skips lost devices, which somebody else may have. With found, it includes the one that was lost last.
func trustAgain(s *core.System, person core.ID, found bool) []core.Draft {
	var drafts []core.Draft
	lost := s.LostBy(person)
	for _, r := range s.Removals() {
		if d := s.Devices[r.Device]; d != nil && d.Person == person && !r.Dated.IsZero() && !r.Trusted && (r.Reason != core.ReasonLost || found && r.Device == lost) {
			drafts = append(drafts, core.Draft{Fact: &core.MemberDated{Of: r.Ref, Since: r.Since, Trusted: true}})
		}
	}
	return drafts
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
	i, ok := sys.InvitationUsedBy(c.Device)
	switch {
	case sys.IsDisowned(c.Device):
		return []core.Draft{{Subject: sys.ID, Fact: &core.MemberUpheld{Device: c.Device}}}, nil
	case !ok:
		return nil, core.Errorf(core.NotFound, "That computer did not join with an invitation. Check the list of invitations.")
	case i.Withdrawn && !slices.Contains(i.Upheld, c.Device):
		return append([]core.Draft{{Subject: sys.ID, Fact: &core.MemberUpheld{Device: c.Device}}}, c.others(sys, i)...), nil
	case len(i.CountedUses()) < 2:
		return nil, core.Errorf(core.Refused, "Nobody else used that invitation, so you do not need to choose a computer.")
	}
	return c.others(sys, i), nil
}

// others revokes the devices that compete with the chosen one.
func (c ChooseInvitee) others(sys *core.System, i *core.Invitation) []core.Draft {
	var drafts []core.Draft
	for _, id := range i.CountedUses() {
		if id != c.Device {
			drafts = append(drafts, core.Draft{Subject: sys.ID, Fact: &core.MemberRevokedV2{Device: id, Reason: core.ReasonNotRecognised}})
		}
	}
	return drafts
}
