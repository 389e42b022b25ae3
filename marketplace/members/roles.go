package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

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
	if err := command.CheckOrg(sys, c.Org); err != nil {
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

// AccessAdvice is like [AccessAdvice], for a change of roles. A coordinator's computer gives access at once.
func (c ChangeRoles) AccessAdvice(by core.Roles, was core.Person) string {
	if by.Has(core.RoleCoordinator) || c.Org == was.Org && !(c.Roles&^was.Roles).Has(core.RoleLead|core.RoleCoordinator) {
		return ""
	}
	return AccessAdvice(by, c.Roles)
}
