package imports

import (
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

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
	erased, err := amend.EraseParts(v, p.ID, func(e *core.Entry) bool { return e.Subject != sys.ID || slices.Contains(p.Names(), e.Ref) })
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

// awaitedOffers undoes the offers that are still waiting, and returns the entries to erase.
func (c TakeBack) awaitedOffers(v command.View, written []*core.Entry) (refs []core.Ref, _ error) {
	for _, e := range written {
		if f, ok := e.Fact.(*core.HostAwaited); !ok || !f.Room.IsZero() || c.skips(e.Subject) {
			continue
		}
		if fields, err := v.Opened(e.Ref); err != nil {
			return nil, err
		} else if len(fields) == 0 {
			continue
		}
		if refs = append(refs, e.Ref); c.Each != nil {
			c.Each(e.Subject, nil)
		}
	}
	return refs, nil
}
