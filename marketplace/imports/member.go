package imports

import (
	"cmp"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// ImportPerson adds a host or volunteer from a row of a list, or updates their details. It never removes a role or a
// detail, and never turns emails back on.
type ImportPerson struct {
	Person       core.ID // the matched member; zero adds one
	Name, Org    string
	Roles        core.Roles // to add
	Email, Phone string
}

// Decide implements [command.Command].
func (c ImportPerson) Decide(v command.View) ([]core.Draft, error) {
	contact := amend.SetContact{Person: c.Person}
	if c.Email != "" {
		contact.Email = &c.Email
	}
	// The list is of hosts and volunteers, so its number must not become a lead's.
	if p := v.System().Persons[c.Person]; c.Phone != "" && (p == nil || !p.Roles.Has(members.LeadRoles)) {
		contact.Phone = &c.Phone
	}
	if c.Roles&^members.ImportedRoles != 0 {
		return nil, core.Errorf(core.Invalid, "An import can only add hosts and volunteers. Add other roles on the People page.").On("roles")
	}
	if !c.Person.IsZero() {
		if err := contact.DropDuplicatesDetails(v); err != nil {
			return nil, err
		}
		drafts, err := contact.Decide(v)
		if p := v.System().Persons[c.Person]; err == nil && p.Roles|c.Roles != p.Roles {
			roles, err := members.ChangeRoles{Person: p.ID, Org: p.Org, Roles: p.Roles | c.Roles}.Decide(v)
			return append(roles, drafts...), err // the change of roles names its own place in the log
		}
		return drafts, err
	}
	added, err := members.InvitePerson{Name: c.Name, Org: c.Org, Roles: c.Roles}.Decide(v)
	if err == nil {
		_, err = command.StatementsFor(command.DryRun{View: v}, &core.MemberContact{Org: c.Org})
	}
	if err := cmp.Or(err, command.CheckNumbers("phone", c.Phone, "")); err != nil {
		return nil, err
	}
	details, err := contact.Drafts(c.Org, members.ContactDetails{Person: core.PersonOf(v.Next(0))})
	return append(added, details...), err
}

// RefuseDouble refuses a new member who may already have a record, because a second one would escape a stop on the first.
func (c ImportPerson) RefuseDouble(v command.View) error {
	member, doubt, err := memberLike(v, rooms.RoomContact{HostName: c.Name, Email: c.Email}, c.Org)
	if err == nil && (doubt || !member.IsZero()) {
		return core.Errorf(core.Refused, "%s may already have a record. Find or add them on the People page, and check that their phone number is the same.", c.Name)
	}
	return err
}
