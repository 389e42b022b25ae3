// Package merge makes one member of two records of a host or volunteer, and undoes that.
//
// The duplicate has never had a computer, so leads already manage all that it holds. A merge is one statement, followed
// by ordinary changes that a lead could make by hand and that older versions read: the rooms get a new owner, and missing
// contact details and checks are copied. Offers, stops and incidents cannot change their person, so their readers
// follow [command.Merges].
package merge

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// Merge makes Duplicate part of Keep. A lead at their organisation or a coordinator may do it.
type Merge struct {
	Keep, Duplicate core.ID
	Choices         *amend.MergeChoices // optional
}

// Decide implements [command.Command].
func (c Merge) Decide(v command.View) ([]core.Draft, error) {
	keep, duplicate, err := c.check(v)
	if err != nil {
		return nil, err
	}
	// The statement goes first: undoing it looks for what was written afterwards.
	drafts := []core.Draft{{Fact: &core.MemberMerged{Person: c.Duplicate, Into: c.Keep, Org: keep.Person.Org}}}
	drafts = append(drafts, handOver(v, duplicate, c.Keep)...)
	for _, r := range keep.Rooms {
		if r.Owner == c.Duplicate { // they claimed a room that was listed for their other record
			drafts = append(drafts, nameOwner(r.ID, c.Keep))
		}
	}
	if err := c.compareNames(v, keep.Person, duplicate.Person); err != nil {
		return nil, err
	}
	contact, err := c.mergedContact(v)
	if err != nil {
		return nil, err
	}
	homes, err := oneHome(v, keep, duplicate)
	if err != nil {
		return nil, err
	}
	checks := safety.CarryChecks{From: c.Duplicate, To: c.Keep}
	return command.Batch{Commands: slices.Concat([]command.Command{decided(drafts), checks}, contact, homes)}.Decide(v)
}

// decided puts ready drafts into a batch, so that the commands after them know where their own entries will be.
type decided []core.Draft

func (d decided) Decide(command.View) ([]core.Draft, error) { return d, nil }

func (c Merge) check(v command.View) (keep, duplicate *amend.MemberRecords, err error) {
	if c.Keep == c.Duplicate {
		return nil, nil, core.Errorf(core.Invalid, "You have chosen the same record twice. Choose 2 different records to merge.")
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, nil, err
	}
	if keep, err = amend.RecordsOfMember(v, c.Keep); err != nil {
		return nil, nil, err
	}
	if duplicate, err = amend.RecordsOfMember(v, c.Duplicate); err != nil {
		return nil, nil, err
	}
	if err := cmp.Or(requireManager(v, keep.Person), requireManager(v, duplicate.Person)); err != nil {
		return nil, nil, err
	}
	switch {
	case merges.Kept(c.Keep) != c.Keep || merges.Kept(c.Duplicate) != c.Duplicate:
		return nil, nil, refuse("One of these records has already been merged into another record. Choose that record instead.")
	case keep.Erased != 0 || duplicate.Erased != 0:
		return nil, nil, refuse("You cannot merge these records, because the personal details in one of them have been erased.")
	}
	return keep, duplicate, refuseAccess(v, keep.Person, duplicate.Person)
}

// Possible returns the merges with a member that the user may make, by the other record. Each keeps the member's own
// record, unless only the other one can be kept.
func Possible(v command.View, person core.ID) (map[core.ID]Merge, error) {
	sys, today := v.System(), core.DateOf(v.Now())
	all, own := map[core.ID]Merge{}, sys.Persons[person]
	for id, other := range sys.Persons {
		if own == nil || !other.Roles.Has(members.ImportedRoles) || sys.OrgOn(own.Org, today) != sys.OrgOn(other.Org, today) {
			continue
		}
		for _, c := range []Merge{{Keep: person, Duplicate: id}, {Keep: id, Duplicate: person}} {
			if refuseAccess(v, sys.Persons[c.Keep], sys.Persons[c.Duplicate]) != nil { // before reading their rooms
				continue
			}
			if _, _, err := c.check(v); err == nil {
				all[id] = c
			} else if _, refused := errors.AsType[*core.Error](err); !refused {
				return nil, err
			}
			break
		}
	}
	return all, nil
}

// requireManager leaves members with wider roles to a coordinator, because a merge can hide a stop or incident from them.
func requireManager(v command.View, p *core.Person) error {
	me := v.Actor()
	switch {
	case !actsFor(v, p.Org):
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can merge or separate this "+
			"person’s records. Ask one of them.", command.OrgLabel(p.Org))
	case p.ID == me.Person:
		return core.Errorf(core.NotAllowed, "You cannot merge or separate your own records. Ask a coordinator.")
	case p.Roles&^members.ImportedRoles != 0 && !me.Roles.Has(core.RoleCoordinator):
		return core.Errorf(core.NotAllowed, "This person has a role other than host or volunteer, so only a "+
			"coordinator can merge or separate their records. Ask your coordinator.")
	}
	return nil
}

// refuseAccess refuses a merge that would take anything from a member with a computer, or need a change of roles.
func refuseAccess(v command.View, keep, duplicate *core.Person) error {
	sys, today := v.System(), core.DateOf(v.Now())
	isOpen := func(i core.Invitation) bool {
		return i.Person == duplicate.ID && i.StateAt(core.InstantOf(v.Now())) == core.InvitationOpen
	}
	switch missing := duplicate.Roles &^ keep.Roles; {
	case hasJoined(sys, duplicate.ID) && hasJoined(sys, keep.ID):
		return refuse("You cannot merge these records, because both have been used on a computer. Ask the person to list their " +
			"rooms and offers under one record. Then ask your Settle registrar (who manages access) to remove the other.")
	case hasJoined(sys, duplicate.ID):
		return refuse("The duplicate record has been used on a computer, so it must be the one that you keep. Merge the other record into it.")
	case slices.ContainsFunc(sys.Invitations, isOpen):
		return refuse("The duplicate record has an unused invitation. Keep that record instead, or ask your Settle registrar " +
			"(who manages access) to withdraw the invitation.")
	case duplicate.Roles&^members.ImportedRoles != 0:
		return refuse("The duplicate record has a role other than host or volunteer. Keep that record instead, or ask your " +
			"Settle registrar (who manages access) to remove the role.")
	case sys.OrgOn(keep.Org, today) != sys.OrgOn(duplicate.Org, today):
		return refuse("These records are at different organisations. Ask your Settle registrar (who manages access) to correct " +
			"the organisation, then merge the records.")
	case sys.HasLeft(keep.ID, 0):
		return refuse("The record that you want to keep is for someone who has left. Keep the other record instead.")
	case duplicate.Roles == 0: // its rooms would be offered again
		return refuse("The duplicate record is for someone who has left. If they are back, ask your Settle registrar (who manages " +
			"access) to give that record a role. Then merge the records.")
	case missing != 0:
		return core.Errorf(core.Refused, "Merging does not give anyone a role. Ask your Settle registrar (who manages "+
			"access) to make the record that you keep a %s. Then merge the records.", strings.Join(missing.Names(), " and "))
	}
	return nil
}

func refuse(sentence string) error { return core.Errorf(core.Refused, "%s", sentence) }

func actsFor(v command.View, org string) bool {
	return v.Actor().Speaks(org) || v.System().IsLeadAt(v.Actor(), org, core.DateOf(v.Now()))
}

func hasJoined(sys *core.System, person core.ID) bool {
	for _, d := range sys.Devices {
		if d.Person == person {
			return true
		}
	}
	return false
}

// compareNames offers no choice, because the user has already chosen the record to keep by its name.
func (c Merge) compareNames(v command.View, keep, duplicate *core.Person) error {
	own, ownErr := v.Text(keep.Name)
	other, err := v.Text(duplicate.Name)
	c.Choices.Drop("Name", own[core.FieldName], other[core.FieldName])
	return cmp.Or(ownErr, err)
}

// mergedContact copies the details that the kept record lacks or the user chose, and a wish for no emails. A member
// with a computer looks after their own.
func (c Merge) mergedContact(v command.View) ([]command.Command, error) {
	own, err := members.ContactOf(v, c.Keep)
	if err != nil {
		return nil, err
	}
	other, err := members.ContactOf(v, c.Duplicate)
	pick := func(label, ours, theirs string, in core.Ref, fixed bool) *string {
		switch {
		case ours == "" && !in.IsZero():
			c.Choices.Drop(label, "Not available on this computer", theirs)
		case fixed:
			c.Choices.Drop(label, ours, theirs)
		case c.Choices.Text(label, ours, theirs) != ours:
			return &theirs
		}
		return nil
	}
	joined := hasJoined(v.System(), c.Keep)
	// A duplicate is only ever a host or volunteer, and a lead's number goes to more people than theirs.
	isLead := v.System().Persons[c.Keep].Roles.Has(core.RoleLead | core.RoleCoordinator)
	set := amend.SetContact{
		Person: c.Keep,
		Email:  pick("Email", own.Email, other.Email, own.EmailIn, joined),
		Phone:  pick("Phone", own.Phone, written.WithoutMistyped(other.Phone), own.PhoneIn, joined || isLead),
	}
	if joined {
		return nil, err
	}
	if other.MailOff {
		set.Mail = core.SwitchOff
	}
	return []command.Command{set}, err
}

func nameOwner(of, person core.ID) core.Draft {
	return core.Draft{Fact: &core.RoomOwner{Of: of, Person: person}}
}

// handOver gives a duplicate's rooms and homes to the record that stays, as far as the actor manages them.
func handOver(v command.View, duplicate *amend.MemberRecords, to core.ID) (drafts []core.Draft) {
	for _, r := range duplicate.Rooms {
		if actsFor(v, r.Facts.HostOrg) {
			drafts = append(drafts, nameOwner(r.ID, to))
		}
	}
	for _, h := range duplicate.Homes {
		if h.Owner == duplicate.Person.ID && actsFor(v, h.Facts.Org) {
			drafts = append(drafts, nameOwner(h.ID, to))
		}
	}
	return drafts
}

// RoomsDue is the duty to hand over the rooms that were listed for a duplicate on a computer that had not heard of the
// merge. people are the members whose records have changed.
func RoomsDue(v command.View, people []core.ID) (due []core.Draft, _ error) {
	if !v.Actor().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, nil
	}
	merges, err := v.Index().Merges()
	for _, id := range people {
		if kept := merges.Kept(id); kept != id {
			records, err := amend.RecordsOfMember(v, id)
			if err != nil {
				return nil, err
			}
			due = append(due, handOver(v, records, kept)...)
		}
	}
	return due, err
}
