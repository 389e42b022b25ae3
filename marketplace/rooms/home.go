package rooms

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// AddHome records a home: the person's own, or with OfOrganisation one that the organisation offers (a residence, a
// house that a trust owns). The address is sealed; it is shown to a guest's leads once a booking is confirmed.
type AddHome struct {
	OfOrganisation bool
	Host           core.ID    // whose home; zero is this person's. A lead may record one for a host of their organisation
	Org            string     // empty is the actor's
	LodgerLimit    int        // lodgers at one time
	Allowance      core.Pence // AllowanceFull or AllowanceShared; zero is full
	Address        string
	For            core.ID // a host who does not use Settle: their leads manage the home and can read the address
}

// Decide implements [command.Command].
func (c AddHome) Decide(v command.View) ([]core.Draft, error) {
	actor := v.Actor()
	if c.For == actor.Person {
		c.For = core.ID{}
	}
	if !c.For.IsZero() {
		p, err := managedHost(v, c.For)
		if err != nil {
			return nil, err
		}
		c.Host, c.Org, c.OfOrganisation = core.ID{}, p.Org, true
	}
	if c.Org == "" {
		c.Org = actor.Org
	}
	if c.Host.IsZero() && !c.OfOrganisation {
		c.Host = actor.Person
	}
	if c.Allowance == 0 {
		c.Allowance = core.AllowanceFull
	}
	facts := core.HomeAdded{Host: c.Host, Org: c.Org, LodgerLimit: c.LodgerLimit, Allowance: c.Allowance}
	if err := checkHomeFacts(v, &facts); err != nil {
		return nil, err
	}
	if !facts.MayBeWrittenBy(v.System(), actor, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "You can only add your own home. Ask a lead at %s to add someone else’s.", command.OrgLabel(c.Org))
	}
	address, err := command.TidyRequired("address", c.Address, core.MaxLine)
	if err != nil {
		return nil, err
	}
	private, err := sealHome(v, &facts, address, core.SwitchKept)
	return append([]core.Draft{{Fact: &facts, Private: private}}, OwnerDrafts(core.SubjectOf(v.Next(0)), c.For)...), err
}

// ChangeHome updates a home. An empty address keeps the current one.
type ChangeHome struct {
	Home        core.ID
	LodgerLimit int
	Allowance   core.Pence
	Address     string
	Was         *HomeRow // what the form loaded; fields that the user left alone keep their current value
}

// Decide implements [command.Command].
func (c ChangeHome) Decide(v command.View) ([]core.Draft, error) { return c.decide(v, core.SwitchKept) }

func (c ChangeHome) decide(v command.View, toLeads core.Switch) ([]core.Draft, error) {
	h, err := v.Home(c.Home)
	if err != nil {
		return nil, err
	}
	sys, actor, today := v.System(), v.Actor(), core.DateOf(v.Now())
	anothers := !h.Owner.IsZero() && !h.Facts.MayBeWrittenBy(sys, actor, today) && h.Owner != actor.Person
	if anothers || !h.MayChange(sys, actor, today) {
		return nil, core.Errorf(core.NotAllowed, "Only the host or a lead at %s can change this home.", command.OrgLabel(h.Facts.Org))
	}
	if c.Was != nil {
		c.LodgerLimit = core.Rebase(h.Facts.LodgerLimit, c.Was.Facts.LodgerLimit, c.LodgerLimit)
		c.Allowance = core.Rebase(h.Facts.Allowance, c.Was.Facts.Allowance, c.Allowance)
		c.Address = core.Rebase("", c.Was.Address, c.Address)
	}
	next := h.Facts
	next.LodgerLimit, next.Allowance = c.LodgerLimit, c.Allowance
	if next.Allowance == 0 {
		next.Allowance = h.Facts.Allowance
	}
	if next.Host.IsZero() && !next.MayBeWrittenBy(v.System(), v.Actor(), core.DateOf(v.Now())) {
		next.Host = v.Actor().Person
	}
	if err := checkHomeFacts(v, &next); err != nil {
		return nil, err
	}
	address, err := command.Tidy("address", c.Address, core.MaxLine)
	if err != nil {
		return nil, err
	}
	if address == "" {
		opened, err := v.Opened(h.Last)
		if err != nil {
			return nil, err
		}
		if address = opened[core.FieldAddress]; address == "" {
			return nil, core.Errorf(core.Refused, "The saved address is not available on this computer. "+
				"Enter the address again to save your change.").On("address")
		}
	}
	drafts, err := homeChangeDrafts(v, h, next, address, toLeads)
	if err != nil {
		return nil, err
	}
	b := command.NewBatchView(v)
	b.Take(drafts)
	err = followAddress(b, h, address)
	return b.Drafts, err
}

// homeChangeDrafts drafts a change of the home. toLeads is as for sealed.
func homeChangeDrafts(v command.View, h *core.Home, next core.HomeAdded, address string, toLeads core.Switch) ([]core.Draft, error) {
	fact := core.HomeChanged(next)
	edited := &core.RecordEdited{Of: h.ID, Facts: core.ChangedFacts(&h.Facts, &next), Asked: true}
	if err := core.HomeShape.Describe(edited, h.Last, h.Merged.Value(), v.Opened, map[core.Field]string{core.FieldAddress: address}); err != nil {
		return nil, err
	}
	if toLeads != core.SwitchKept {
		edited.Fields = []core.Field{core.FieldAddress} // so that this copy of the address replaces the last
	}
	managed, err := hasManagedRoom(v, h, next.Host)
	if err != nil {
		return nil, err
	}
	if managed { // only the leads' computers can send the address to that room's guests
		toLeads = core.SwitchOn
	}
	private, err := sealHome(v, &next, address, toLeads)
	return []core.Draft{{Subject: h.ID, Fact: &fact, Private: private}, {Fact: edited}}, err
}

// hasManagedRoom reports whether the home has a room that its host has not claimed from the leads.
func hasManagedRoom(v command.View, h *core.Home, host core.ID) (bool, error) {
	if host.IsZero() {
		return false, nil
	}
	rooms, err := v.Index().RoomsOf(host)
	for _, id := range rooms {
		r, err := v.Room(id)
		if err != nil {
			return false, err
		}
		if r.Facts.Home == h.ID && r.Facts.Host.IsZero() && r.State != core.RoomRetired {
			return true, nil
		}
	}
	return false, err
}

// HomeDue gives a host the home of the room that they claimed, so that they need not enter its address again. Until
// then only their leads can read the address, so this is the duty of a lead's computer.
func HomeDue(v command.View, r *core.Room) ([]core.Draft, error) {
	if r.Owner.IsZero() || r.Owner != r.Facts.Host || !v.System().ActsFor(v.Actor(), r.Facts.HostOrg, core.DateOf(v.Now())) {
		return nil, nil
	}
	address, err := AddressOf(v, r)
	if address == "" {
		return nil, err
	}
	h, err := v.Home(r.Facts.Home)
	if err != nil || !managedFor(h, r.Owner) {
		return nil, err
	}
	next := h.Facts
	next.Host = r.Owner
	if !h.Facts.Limited() {
		booked, err := v.LodgersIn(h.ID, core.Range{From: core.DateOf(v.Now()), To: core.MaxDate}, core.ID{})
		if err != nil {
			return nil, err
		}
		next.LodgerLimit = min(max(r.Facts.Capacity(), booked), core.MaxLodgers)
	}
	choices, err := members.ContactChoicesOf(v, r.Owner)
	if err != nil {
		return nil, err
	}
	return homeChangeDrafts(v, h, next, address, members.SwitchTo(choices.SharesAddress))
}

// managedFor reports whether leads manage the home for a person.
func managedFor(h *core.Home, person core.ID) bool {
	return !person.IsZero() && h.Facts.Host.IsZero() && h.Owner == person
}

// checkHomeFacts validates the user's input.
func checkHomeFacts(v command.View, f *core.HomeAdded) error {
	if err := command.CheckOrg(v.System(), f.Org); err != nil {
		return err
	}
	if !f.Host.IsZero() && v.System().Persons[f.Host] == nil {
		return core.Errorf(core.NotFound, "This host has not been added to Settle yet. Add them first.").On("host")
	}
	if f.LodgerLimit < 1 || f.LodgerLimit > core.MaxLodgers {
		return core.Errorf(core.Invalid, "Enter how many lodgers can stay in the home at the same time, from 1 to %d.", core.MaxLodgers).On("lodger_limit")
	}
	if f.Allowance != core.AllowanceFull && f.Allowance != core.AllowanceShared {
		return core.Errorf(core.Invalid, "The Rent a Room limit must be %s, or %s if someone else also gets rent from the home.", core.AllowanceFull, core.AllowanceShared).On("allowance")
	}
	return nil
}

// sealHome seals the address to the home's host or, without one, to the organisation's leads. A host may choose to
// share it with their leads; toLeads is that choice if it is being made now.
func sealHome(v command.View, f *core.HomeAdded, address string, toLeads core.Switch) (core.Private, error) {
	to := []core.Audience{{Ring: core.RingPerson, Person: f.Host}, {Ring: core.RingRecovery, Org: f.Org}}
	if f.Host.IsZero() {
		to[0] = core.Audience{Ring: core.RingLeads, Org: f.Org}
	}
	choices, err := members.ContactChoicesOf(v, f.Host)
	if cmp.Or(toLeads, members.SwitchTo(choices.SharesAddress)) == core.SwitchOn {
		to = append(to, core.Audience{Ring: core.RingLeads, Org: f.Org})
	}
	return core.Private{Seal: []core.Seal{{Class: core.ClassB, To: to, Fields: map[core.Field]string{core.FieldAddress: address}}}}, err
}

// ShareHome says since when somebody else has income from letting in a home, or no longer has. It replaces what was
// said of the days since then.
type ShareHome struct {
	Home   core.ID
	Shared bool
	Since  core.Date // zero is today
}

// Decide implements [command.Command].
func (c ShareHome) Decide(v command.View) ([]core.Draft, error) {
	h, err := v.Home(c.Home)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	fact := &core.HomeShared{Home: h.ID, Since: cmp.Or(c.Since, today), Shared: c.Shared}
	if !fact.Since.Valid() || fact.Since > today {
		return nil, core.Errorf(core.Invalid, "Enter the date of this change. It must be today or in the past.").On("since")
	}
	// Older versions learn it from a change of the home. That is refused where the address cannot be read here.
	drafts, err := ChangeHome{Home: h.ID, LodgerLimit: h.Facts.LodgerLimit, Allowance: fact.Allowance()}.Decide(v)
	if err != nil && core.CodeOf(err) != core.Refused {
		return nil, err
	}
	return append(drafts, core.Draft{Fact: fact}), nil
}
