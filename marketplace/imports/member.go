package imports

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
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
		_, err = command.StatementsFor(command.DryRun{v}, &core.MemberContact{Org: c.Org})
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

// KnownMembers returns every member, in the order of their ids, with the details that this computer can read.
func KnownMembers(v command.View) ([]members.KnownMember, error) {
	var all []members.KnownMember
	for _, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return nil, err
		}
		m := members.KnownMember{Person: p, Name: text[core.FieldName]}
		if m.FormerNames, err = p.FormerNames(v.Text); err != nil {
			return nil, err
		}
		m.Contact, err = members.ReplayContact(v, p.ID, func(e *core.Entry) (bool, error) {
			fields, err := v.Opened(e.Ref)
			if email := fields[core.FieldEmail]; email != "" {
				m.Emails = append(m.Emails, strings.ToLower(email))
			}
			return true, err
		})
		if err == nil {
			err = m.Contact.Open(v)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b members.KnownMember) int { return slices.Compare(a.ID[:], b.ID[:]) })
	return members.WithoutDuplicates(v, all)
}

// people undoes what an import wrote about members. A new member loses their roles, and their details are erased.
func (c TakeBack) people(v command.View, written []*core.Entry, needs *dependants) (drafts []core.Draft, err error) {
	seen := map[core.ID]bool{}
	for _, e := range written {
		var person core.ID
		switch f := e.Fact.(type) {
		case *core.MemberInvited:
			person = core.PersonOf(e.Ref)
		case *core.MemberRoles:
			person = f.Person
		case *core.MemberContact:
			person = f.Person
		}
		p := v.System().Persons[person]
		if p == nil || seen[person] {
			continue
		}
		if seen[person] = true; c.skips(person) {
			continue
		}
		b := command.NewBatchView(v)
		b.Take(drafts)
		undo := c.removeMember
		if !c.wrote(p.Added()) {
			undo = c.restoreMember
		}
		taken, err := undo(b, p, e)
		if err == nil && c.wrote(p.Added()) && needs.inStays[person] {
			err = errInUse
		}
		if err != nil && !command.IsRefusal(err) {
			return nil, err
		}
		if c.Each != nil {
			c.Each(person, err)
		}
		if err == nil {
			drafts = append(drafts, taken...)
		}
	}
	return drafts, nil
}

var errMemberInUse = core.Errorf(core.Changed, "Settle has not removed this person. Since the import, they have joined Settle, or a "+
	"room or offer has been added for them.")

func (c TakeBack) removeMember(v command.View, p *core.Person, _ *core.Entry) ([]core.Draft, error) {
	sys := v.System()
	var uninvited []core.Draft
	for _, i := range sys.Invitations {
		if i.Person != p.ID || i.Withdrawn {
			continue
		}
		withdrawn, err := members.WithdrawInvitation{Invitation: i.Ref}.Decide(v)
		if err != nil || len(i.Uses) > 0 {
			return nil, errMemberInUse
		}
		uninvited = append(uninvited, withdrawn...)
	}
	parts, err := v.Parts(p.ID)
	if err != nil {
		return nil, err
	}
	for _, e := range parts {
		switch e.Fact.(type) {
		case *core.RoomListed:
			if r, err := v.Room(e.Subject); err != nil || r.State != core.RoomRetired {
				return nil, errMemberInUse
			}
		case *core.OfferMade, *core.OfferMadeV2:
			if o, err := v.Offer(e.Subject); err != nil || o.State != core.OfferClosed {
				return nil, errMemberInUse
			}
		case *core.MemberContact:
			if !c.wrote(e.Ref) {
				return nil, errTouched
			}
		}
	}
	if slices.ContainsFunc(p.Terms, func(t core.Term) bool { return t.Roles != p.Roles || t.Org != p.Org }) {
		return nil, errTouched
	}
	erased, err := command.Erase(v, p.ID, func(e *core.Entry) bool { return e.Subject != sys.ID || slices.Contains(p.Names(), e.Ref) })
	return slices.Concat(uninvited, []core.Draft{{Subject: sys.ID, Fact: &core.MemberRoles{Person: p.ID, Org: p.Org}}}, erased), err
}

// restoreMember gives a member their earlier roles and details back. first is the import's first entry about them.
func (c TakeBack) restoreMember(v command.View, p *core.Person, first *core.Entry) (drafts []core.Draft, err error) {
	if f, ok := first.Fact.(*core.MemberRoles); ok {
		if p.Roles != f.Roles || len(p.Terms) < 2 {
			return nil, errTouched
		}
		if drafts, err = (members.ChangeRoles{Person: p.ID, Org: p.Org, Roles: p.Terms[len(p.Terms)-2].Roles}).Decide(v); err != nil {
			return nil, err
		}
	}
	was, err := members.ReplayContact(v, p.ID, func(e *core.Entry) (bool, error) {
		if !c.wrote(e.Ref) && first.Before(e) {
			return false, errTouched
		}
		return !c.wrote(e.Ref), nil
	})
	if err == nil {
		err = was.Open(v)
	}
	if err != nil {
		return nil, err
	}
	details, err := amend.SetContact{Person: p.ID, Email: &was.Email, Phone: new(written.WithoutMistyped(was.Phone))}.Decide(v)
	return append(drafts, details...), err
}
