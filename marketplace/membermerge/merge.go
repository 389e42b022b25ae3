// Package membermerge makes one member of two records of a host or volunteer, and undoes that.
//
// The duplicate has never had a computer, so leads already manage all that it holds. A merge is one statement, followed
// by ordinary changes that a lead could make by hand and that older versions read: the rooms get a new owner, and missing
// contact details and checks are copied. Offers, stops and incidents cannot change their person, so their readers
// follow [marketplace.Merges].
package membermerge

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"settle.example/settle/internal/differ"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/written"
)

// Merge makes Duplicate part of Keep. A lead at their organisation or a coordinator may do it.
type Merge struct {
	Keep, Duplicate marketplace.ID
	Choices         *differ.Choices // optional
}

// Decide implements [marketplace.Command].
func (c Merge) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	keep, duplicate, err := c.check(v)
	if err != nil {
		return nil, err
	}
	// The statement goes first: undoing it looks for what was written afterwards.
	drafts := []marketplace.Draft{{Fact: &marketplace.MemberMerged{Person: c.Duplicate, Into: c.Keep, Org: keep.Person.Org}}}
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
	return marketplace.Batch{Commands: slices.Concat([]marketplace.Command{decided(drafts), checks}, contact, homes)}.Decide(v)
}

// decided puts ready drafts into a batch, so that the commands after them know where their own entries will be.
type decided []marketplace.Draft

func (d decided) Decide(marketplace.View) ([]marketplace.Draft, error) { return d, nil }

func (c Merge) check(v marketplace.View) (keep, duplicate *marketplace.MemberRecords, err error) {
	if c.Keep == c.Duplicate {
		return nil, nil, marketplace.Errorf(marketplace.Invalid, "You have chosen the same record twice. Choose 2 different records to merge.")
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, nil, err
	}
	if keep, err = marketplace.RecordsOfMember(v, c.Keep); err != nil {
		return nil, nil, err
	}
	if duplicate, err = marketplace.RecordsOfMember(v, c.Duplicate); err != nil {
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
func Possible(v marketplace.View, person marketplace.ID) (map[marketplace.ID]Merge, error) {
	sys, today := v.System(), marketplace.DateOf(v.Now())
	all, own := map[marketplace.ID]Merge{}, sys.Persons[person]
	for id, other := range sys.Persons {
		if own == nil || !other.Roles.Has(marketplace.ImportedRoles) || sys.OrgOn(own.Org, today) != sys.OrgOn(other.Org, today) {
			continue
		}
		for _, c := range []Merge{{Keep: person, Duplicate: id}, {Keep: id, Duplicate: person}} {
			if refuseAccess(v, sys.Persons[c.Keep], sys.Persons[c.Duplicate]) != nil { // before reading their rooms
				continue
			}
			if _, _, err := c.check(v); err == nil {
				all[id] = c
			} else if _, refused := errors.AsType[*marketplace.Error](err); !refused {
				return nil, err
			}
			break
		}
	}
	return all, nil
}

// requireManager leaves members with wider roles to a coordinator, because a merge can hide a stop or incident from them.
func requireManager(v marketplace.View, p *marketplace.Person) error {
	me := v.Actor()
	switch {
	case !actsFor(v, p.Org):
		return marketplace.Errorf(marketplace.NotAllowed, "Only a lead at %s or a coordinator can merge or separate this "+
			"person’s records. Ask one of them.", marketplace.OrgLabel(p.Org))
	case p.ID == me.Person:
		return marketplace.Errorf(marketplace.NotAllowed, "You cannot merge or separate your own records. Ask a coordinator.")
	case p.Roles&^marketplace.ImportedRoles != 0 && !me.Roles.Has(marketplace.RoleCoordinator):
		return marketplace.Errorf(marketplace.NotAllowed, "This person has a role other than host or volunteer, so only a "+
			"coordinator can merge or separate their records. Ask your coordinator.")
	}
	return nil
}

// refuseAccess refuses a merge that would take anything from a member with a computer, or need a change of roles.
func refuseAccess(v marketplace.View, keep, duplicate *marketplace.Person) error {
	sys, today := v.System(), marketplace.DateOf(v.Now())
	isOpen := func(i marketplace.Invitation) bool {
		return i.Person == duplicate.ID && i.StateAt(marketplace.InstantOf(v.Now())) == marketplace.InvitationOpen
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
	case duplicate.Roles&^marketplace.ImportedRoles != 0:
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
		return marketplace.Errorf(marketplace.Refused, "Merging does not give anyone a role. Ask your Settle registrar (who manages "+
			"access) to make the record that you keep a %s. Then merge the records.", strings.Join(missing.Names(), " and "))
	}
	return nil
}

func refuse(sentence string) error { return marketplace.Errorf(marketplace.Refused, "%s", sentence) }

func actsFor(v marketplace.View, org string) bool {
	return v.Actor().Speaks(org) || v.System().IsLeadAt(v.Actor(), org, marketplace.DateOf(v.Now()))
}

func hasJoined(sys *marketplace.System, person marketplace.ID) bool {
	for _, d := range sys.Devices {
		if d.Person == person {
			return true
		}
	}
	return false
}

// compareNames offers no choice, because the user has already chosen the record to keep by its name.
func (c Merge) compareNames(v marketplace.View, keep, duplicate *marketplace.Person) error {
	own, ownErr := v.Text(keep.Name)
	other, err := v.Text(duplicate.Name)
	c.Choices.Drop("Name", own[marketplace.FieldName], other[marketplace.FieldName])
	return cmp.Or(ownErr, err)
}

// mergedContact copies the details that the kept record lacks or the user chose, and a wish for no emails. A member
// with a computer looks after their own.
func (c Merge) mergedContact(v marketplace.View) ([]marketplace.Command, error) {
	own, err := marketplace.ContactOf(v, c.Keep)
	if err != nil {
		return nil, err
	}
	other, err := marketplace.ContactOf(v, c.Duplicate)
	pick := func(label, ours, theirs string, in marketplace.Ref, fixed bool) *string {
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
	isLead := v.System().Persons[c.Keep].Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator)
	set := marketplace.SetContact{
		Person: c.Keep,
		Email:  pick("Email", own.Email, other.Email, own.EmailIn, joined),
		Phone:  pick("Phone", own.Phone, written.WithoutMistyped(other.Phone), own.PhoneIn, joined || isLead),
	}
	if joined {
		return nil, err
	}
	if other.MailOff {
		set.Mail = marketplace.SwitchOff
	}
	return []marketplace.Command{set}, err
}

func nameOwner(of, person marketplace.ID) marketplace.Draft {
	return marketplace.Draft{Fact: &marketplace.RoomOwner{Of: of, Person: person}}
}

// handOver gives a duplicate's rooms and homes to the record that stays, as far as the actor manages them.
func handOver(v marketplace.View, duplicate *marketplace.MemberRecords, to marketplace.ID) (drafts []marketplace.Draft) {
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
func RoomsDue(v marketplace.View, people []marketplace.ID) (due []marketplace.Draft, _ error) {
	if !v.Actor().Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		return nil, nil
	}
	merges, err := v.Index().Merges()
	for _, id := range people {
		if kept := merges.Kept(id); kept != id {
			records, err := marketplace.RecordsOfMember(v, id)
			if err != nil {
				return nil, err
			}
			due = append(due, handOver(v, records, kept)...)
		}
	}
	return due, err
}
