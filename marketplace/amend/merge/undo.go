package merge

import (
	"errors"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// Undo makes a merged record a member of its own again, with the rooms, contact details and checks that it had. What was
// added since stays with the other record. So does a wish for no emails, and a stop holds for both.
type Undo struct{ Duplicate core.ID }

// Decide implements [command.Command].
func (c Undo) Decide(v command.View) ([]core.Draft, error) {
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	since := merges.Since(c.Duplicate)
	if since == 0 {
		return nil, refuse("This record has not been merged into another record. Check the list of members.")
	}
	kept, err := amend.RecordsOfMember(v, merges.Kept(c.Duplicate))
	if err != nil {
		return nil, err
	}
	if err := requireManager(v, kept.Person); err != nil {
		return nil, err
	}
	if kept.Erased != 0 {
		return nil, refuse("You cannot separate these records, because their personal details have been erased.")
	}
	past, ok := command.ViewAs[command.PastView](v)
	if !ok {
		return nil, errors.New("this view cannot read earlier changes: run the command outside a batch")
	}
	returned, err := c.handedOver(past, kept, since)
	if err != nil {
		return nil, err
	}
	drafts := []core.Draft{{Fact: &core.MemberMerged{Person: c.Duplicate, Org: kept.Person.Org}}}
	for _, id := range returned {
		drafts = append(drafts, nameOwner(id, c.Duplicate))
	}
	contact, err := c.copiedContact(v, kept.Person.ID, since)
	if err != nil {
		return nil, err
	}
	checks := safety.ReturnChecks{From: c.Duplicate, To: kept.Person.ID, Merged: since, Rooms: returned}
	moved := slices.Clone(returned)
	for _, r := range kept.Rooms { // if the duplicate's listing was the one kept, their own went into its home
		if slices.Contains(returned, r.Facts.Home) && !slices.Contains(moved, r.ID) {
			moved = append(moved, r.ID)
		}
	}
	homes, err := homesBack(past, moved, since)
	if err != nil {
		return nil, err
	}
	return command.Batch{Commands: append([]command.Command{decided(drafts), contact, checks}, homes...)}.Decide(v)
}

// handedOver returns the kept record's rooms and homes that were the duplicate's until the merge or later.
func (c Undo) handedOver(past command.PastView, kept *amend.MemberRecords, since core.Clock) (all []core.ID, _ error) {
	var places []core.ID
	for _, r := range kept.Rooms {
		places = append(places, r.ID)
	}
	for _, h := range kept.Homes {
		places = append(places, h.ID)
	}
	for _, id := range places {
		history, err := past.History(id)
		if err != nil {
			return nil, err
		}
		var owner core.ID
		for _, e := range history {
			f, ok := e.Fact.(*core.RoomOwner)
			if !ok {
				continue
			}
			if owner == c.Duplicate && e.Clock > since && !slices.Contains(all, id) {
				all = append(all, id)
			}
			owner = f.Person
		}
	}
	return all, nil
}

// copiedContact undoes the details that the kept record has had from the duplicate since the merge.
func (c Undo) copiedContact(v command.View, kept core.ID, since core.Clock) (amend.SetContact, error) {
	set := amend.SetContact{Person: kept}
	own, ownErr := members.ContactOf(v, kept)
	other, otherErr := members.ContactOf(v, c.Duplicate)
	statements, err := v.Index().Contacts(kept)
	isNew := func(in core.Ref) bool {
		return slices.ContainsFunc(statements, func(e *core.Entry) bool { return e.Ref == in && e.Clock > since })
	}
	email, phone, earlierErr := contactBefore(v, statements, since)
	if own.Email != "" && own.Email == other.Email && isNew(own.EmailIn) {
		set.Email = &email
	}
	if own.Phone != "" && own.Phone == other.Phone && isNew(own.PhoneIn) {
		set.Phone = new(written.WithoutMistyped(phone))
	}
	return set, errors.Join(err, ownErr, otherErr, earlierErr)
}

func contactBefore(v command.View, statements []*core.Entry, merged core.Clock) (email, phone string, _ error) {
	for _, e := range statements {
		f, ok := e.Fact.(*core.MemberContact)
		if !ok || e.Clock > merged {
			continue
		}
		fields, err := v.Opened(e.Ref)
		if err != nil {
			return "", "", err
		}
		if f.Email != core.SwitchKept {
			email = fields[core.FieldEmail]
		}
		if f.Phone != core.SwitchKept {
			phone = fields[core.FieldPhone]
		}
	}
	return email, phone, nil
}
