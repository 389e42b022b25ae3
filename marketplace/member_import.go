package marketplace

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/written"
)

// ImportedRoles are the roles that a list may give. Any other is given to one person at a time.
const ImportedRoles = RoleHost | RoleVolunteer

// ImportPerson adds a host or volunteer from a row of a list, or updates their details. It never removes a role or a
// detail, and never turns emails back on.
type ImportPerson struct {
	Person       ID // the matched member; zero adds one
	Name, Org    string
	Roles        Roles // to add
	Email, Phone string
}

// Decide implements [Command].
func (c ImportPerson) Decide(v View) ([]Draft, error) {
	contact := SetContact{Person: c.Person}
	if c.Email != "" {
		contact.Email = &c.Email
	}
	// The list is of hosts and volunteers, so its number must not become a lead's.
	if p := v.System().Persons[c.Person]; c.Phone != "" && (p == nil || !p.Roles.Has(leadRoles)) {
		contact.Phone = &c.Phone
	}
	if c.Roles&^ImportedRoles != 0 {
		return nil, Errorf(Invalid, "An import can only add hosts and volunteers. Add other roles on the People page.").On("roles")
	}
	if !c.Person.IsZero() {
		if err := contact.dropDuplicatesDetails(v); err != nil {
			return nil, err
		}
		drafts, err := contact.Decide(v)
		if p := v.System().Persons[c.Person]; err == nil && p.Roles|c.Roles != p.Roles {
			roles, err := ChangeRoles{Person: p.ID, Org: p.Org, Roles: p.Roles | c.Roles}.Decide(v)
			return append(roles, drafts...), err // the change of roles names its own place in the log
		}
		return drafts, err
	}
	added, err := InvitePerson{Name: c.Name, Org: c.Org, Roles: c.Roles}.Decide(v)
	if err == nil {
		_, err = statementsFor(dryRun{v}, &MemberContact{Org: c.Org})
	}
	if err := cmp.Or(err, CheckNumbers("phone", c.Phone, "")); err != nil {
		return nil, err
	}
	details, err := contact.drafts(c.Org, ContactDetails{Person: PersonOf(v.Next(0))})
	return append(added, details...), err
}

// RefuseDouble refuses a new member who may already have a record, because a second one would escape a stop on the first.
func (c ImportPerson) RefuseDouble(v View) error {
	member, doubt, err := memberLike(v, RoomContact{HostName: c.Name, Email: c.Email}, c.Org)
	if err == nil && (doubt || !member.IsZero()) {
		return Errorf(Refused, "%s may already have a record. Find or add them on the People page, and check that their phone number is the same.", c.Name)
	}
	return err
}

// KnownMember is a member with the details that a list may know them by.
type KnownMember struct {
	*Person
	Name    string
	Contact ContactDetails
	Emails  []string // every address that they have had, in lower case, so that an old list still finds them

	FormerNames []string
	Duplicates  []KnownMember // records that were merged into this one. Emails includes theirs
}

// KnownMembers returns every member, in the order of their ids, with the details that this computer can read.
func KnownMembers(v View) ([]KnownMember, error) {
	var all []KnownMember
	for _, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return nil, err
		}
		m := KnownMember{Person: p, Name: text[FieldName]}
		if m.FormerNames, err = p.FormerNames(v.Text); err != nil {
			return nil, err
		}
		m.Contact, err = replayContact(v, p.ID, func(e *Entry) (bool, error) {
			fields, err := v.Opened(e.Ref)
			if email := fields[FieldEmail]; email != "" {
				m.Emails = append(m.Emails, strings.ToLower(email))
			}
			return true, err
		})
		if err == nil {
			err = m.Contact.open(v)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b KnownMember) int { return slices.Compare(a.ID[:], b.ID[:]) })
	return withoutDuplicates(v, all)
}

// people undoes what an import wrote about members. A new member loses their roles, and their details are erased.
func (c TakeBack) people(v View, written []*Entry, needs *dependants) (drafts []Draft, err error) {
	seen := map[ID]bool{}
	for _, e := range written {
		var person ID
		switch f := e.Fact.(type) {
		case *MemberInvited:
			person = PersonOf(e.Ref)
		case *MemberRoles:
			person = f.Person
		case *MemberContact:
			person = f.Person
		}
		p := v.System().Persons[person]
		if p == nil || seen[person] {
			continue
		}
		if seen[person] = true; c.skips(person) {
			continue
		}
		b := newBatchView(v)
		b.take(drafts)
		undo := c.removeMember
		if !c.wrote(p.Added()) {
			undo = c.restoreMember
		}
		taken, err := undo(b, p, e)
		if err == nil && c.wrote(p.Added()) && needs.inStays[person] {
			err = errInUse
		}
		if err != nil && !isRefusal(err) {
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

var errMemberInUse = Errorf(Changed, "Settle has not removed this person. Since the import, they have joined Settle, or a "+
	"room or offer has been added for them.")

func (c TakeBack) removeMember(v View, p *Person, _ *Entry) ([]Draft, error) {
	sys := v.System()
	var uninvited []Draft
	for _, i := range sys.Invitations {
		if i.Person != p.ID || i.Withdrawn {
			continue
		}
		withdrawn, err := WithdrawInvitation{Invitation: i.Ref}.Decide(v)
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
		case *RoomListed:
			if r, err := v.Room(e.Subject); err != nil || r.State != RoomRetired {
				return nil, errMemberInUse
			}
		case *OfferMade, *OfferMadeV2:
			if o, err := v.Offer(e.Subject); err != nil || o.State != OfferClosed {
				return nil, errMemberInUse
			}
		case *MemberContact:
			if !c.wrote(e.Ref) {
				return nil, errTouched
			}
		}
	}
	if slices.ContainsFunc(p.Terms, func(t Term) bool { return t.Roles != p.Roles || t.Org != p.Org }) {
		return nil, errTouched
	}
	erased, err := erase(v, p.ID, func(e *Entry) bool { return e.Subject != sys.ID || slices.Contains(p.Names(), e.Ref) })
	return slices.Concat(uninvited, []Draft{{Subject: sys.ID, Fact: &MemberRoles{Person: p.ID, Org: p.Org}}}, erased), err
}

// restoreMember gives a member their earlier roles and details back. first is the import's first entry about them.
func (c TakeBack) restoreMember(v View, p *Person, first *Entry) (drafts []Draft, err error) {
	if f, ok := first.Fact.(*MemberRoles); ok {
		if p.Roles != f.Roles || len(p.Terms) < 2 {
			return nil, errTouched
		}
		if drafts, err = (ChangeRoles{Person: p.ID, Org: p.Org, Roles: p.Terms[len(p.Terms)-2].Roles}).Decide(v); err != nil {
			return nil, err
		}
	}
	was, err := replayContact(v, p.ID, func(e *Entry) (bool, error) {
		if !c.wrote(e.Ref) && first.Before(e) {
			return false, errTouched
		}
		return !c.wrote(e.Ref), nil
	})
	if err == nil {
		err = was.open(v)
	}
	if err != nil {
		return nil, err
	}
	details, err := SetContact{Person: p.ID, Email: &was.Email, Phone: new(written.WithoutMistyped(was.Phone))}.Decide(v)
	return append(drafts, details...), err
}
