package marketplace

import "cmp"

// AddHome records a home: the person's own, or with OfOrganisation one that the organisation offers (a residence, a
// house that a trust owns). The address is sealed; it is shown to a guest's leads once a booking is confirmed.
type AddHome struct {
	OfOrganisation bool
	Host           ID     // whose home; zero is this person's. A lead may record one for a host of their organisation
	Org            string // empty is the actor's
	LodgerLimit    int    // lodgers at one time
	Allowance      Pence  // AllowanceFull or AllowanceShared; zero is full
	Address        string
	For            ID // a host who does not use Settle: their leads manage the home and can read the address
}

// Decide implements [Command].
func (c AddHome) Decide(v View) ([]Draft, error) {
	actor := v.Actor()
	if c.For == actor.Person {
		c.For = ID{}
	}
	if !c.For.IsZero() {
		p, err := managedHost(v, c.For)
		if err != nil {
			return nil, err
		}
		c.Host, c.Org, c.OfOrganisation = ID{}, p.Org, true
	}
	if c.Org == "" {
		c.Org = actor.Org
	}
	if c.Host.IsZero() && !c.OfOrganisation {
		c.Host = actor.Person
	}
	if c.Allowance == 0 {
		c.Allowance = AllowanceFull
	}
	facts := HomeAdded{Host: c.Host, Org: c.Org, LodgerLimit: c.LodgerLimit, Allowance: c.Allowance}
	if err := facts.check(v); err != nil {
		return nil, err
	}
	if !facts.mayBeWrittenBy(v.System(), actor, DateOf(v.Now())) {
		return nil, Errorf(NotAllowed, "You can only add your own home. Ask a lead at %s to add someone else’s.", OrgLabel(c.Org))
	}
	address, err := needed("address", c.Address, MaxLine)
	if err != nil {
		return nil, err
	}
	private, err := facts.sealed(v, address, SwitchKept)
	return append([]Draft{{Fact: &facts, Private: private}}, ownerDrafts(SubjectOf(v.Next(0)), c.For)...), err
}

// ChangeHome updates a home. An empty address keeps the current one.
type ChangeHome struct {
	Home        ID
	LodgerLimit int
	Allowance   Pence
	Address     string
	Was         *HomeRow // what the form loaded; fields that the user left alone keep their current value
}

// Decide implements [Command].
func (c ChangeHome) Decide(v View) ([]Draft, error) { return c.decide(v, SwitchKept) }

func (c ChangeHome) decide(v View, toLeads Switch) ([]Draft, error) {
	h, err := v.Home(c.Home)
	if err != nil {
		return nil, err
	}
	sys, actor, today := v.System(), v.Actor(), DateOf(v.Now())
	anothers := !h.Owner.IsZero() && !h.Facts.mayBeWrittenBy(sys, actor, today) && h.Owner != actor.Person
	if anothers || !h.MayChange(sys, actor, today) {
		return nil, Errorf(NotAllowed, "Only the host or a lead at %s can change this home.", OrgLabel(h.Facts.Org))
	}
	if c.Was != nil {
		c.LodgerLimit = rebase(h.Facts.LodgerLimit, c.Was.Facts.LodgerLimit, c.LodgerLimit)
		c.Allowance = rebase(h.Facts.Allowance, c.Was.Facts.Allowance, c.Allowance)
		c.Address = rebase("", c.Was.Address, c.Address)
	}
	next := h.Facts
	next.LodgerLimit, next.Allowance = c.LodgerLimit, c.Allowance
	if next.Allowance == 0 {
		next.Allowance = h.Facts.Allowance
	}
	if next.Host.IsZero() && !next.mayBeWrittenBy(v.System(), v.Actor(), DateOf(v.Now())) {
		next.Host = v.Actor().Person
	}
	if err := next.check(v); err != nil {
		return nil, err
	}
	address, err := tidy("address", c.Address, MaxLine)
	if err != nil {
		return nil, err
	}
	if address == "" {
		opened, err := v.Opened(h.Last)
		if err != nil {
			return nil, err
		}
		if address = opened[FieldAddress]; address == "" {
			return nil, Errorf(Refused, "The saved address is not available on this computer. "+
				"Enter the address again to save your change.").On("address")
		}
	}
	drafts, err := h.changeTo(v, next, address, toLeads)
	if err != nil {
		return nil, err
	}
	b := newBatchView(v)
	b.take(drafts)
	err = b.followAddress(h, address)
	return b.drafts, err
}

// changeTo drafts a change of the home. toLeads is as for sealed.
func (h *Home) changeTo(v View, next HomeAdded, address string, toLeads Switch) ([]Draft, error) {
	fact := HomeChanged(next)
	edited := &RecordEdited{Of: h.ID, Facts: changedFacts(&h.Facts, &next), Asked: true}
	if err := homeShape.describe(edited, h.Last, h.Merged.Value(), v.Opened, map[Field]string{FieldAddress: address}); err != nil {
		return nil, err
	}
	if toLeads != SwitchKept {
		edited.Fields = []Field{FieldAddress} // so that this copy of the address replaces the last
	}
	managed, err := h.hasManagedRoom(v, next.Host)
	if err != nil {
		return nil, err
	}
	if managed { // only the leads' computers can send the address to that room's guests
		toLeads = SwitchOn
	}
	private, err := next.sealed(v, address, toLeads)
	return []Draft{{Subject: h.ID, Fact: &fact, Private: private}, {Fact: edited}}, err
}

// hasManagedRoom reports whether the home has a room that its host has not claimed from the leads.
func (h *Home) hasManagedRoom(v View, host ID) (bool, error) {
	if host.IsZero() {
		return false, nil
	}
	rooms, err := v.Index().RoomsOf(host)
	for _, id := range rooms {
		r, err := v.Room(id)
		if err != nil {
			return false, err
		}
		if r.Facts.Home == h.ID && r.Facts.Host.IsZero() && r.State != RoomRetired {
			return true, nil
		}
	}
	return false, err
}

// homeDue gives a host the home of the room that they claimed, so that they need not enter its address again. Until
// then only their leads can read the address, so this is the duty of a lead's computer.
func (r *Room) homeDue(v View) ([]Draft, error) {
	if r.Owner.IsZero() || r.Owner != r.Facts.Host || !v.System().actsFor(v.Actor(), r.Facts.HostOrg, DateOf(v.Now())) {
		return nil, nil
	}
	address, err := r.address(v)
	if address == "" {
		return nil, err
	}
	h, err := v.Home(r.Facts.Home)
	if err != nil || !h.managedFor(r.Owner) {
		return nil, err
	}
	next := h.Facts
	next.Host = r.Owner
	if !h.Facts.Limited() {
		booked, err := v.LodgersIn(h.ID, Range{DateOf(v.Now()), MaxDate}, ID{})
		if err != nil {
			return nil, err
		}
		next.LodgerLimit = min(max(r.Facts.capacity(), booked), maxLodgers)
	}
	choices, err := ContactChoicesOf(v, r.Owner)
	if err != nil {
		return nil, err
	}
	return h.changeTo(v, next, address, SwitchTo(choices.SharesAddress))
}

// managedFor reports whether leads manage the home for a person.
func (h *Home) managedFor(person ID) bool {
	return !person.IsZero() && h.Facts.Host.IsZero() && h.Owner == person
}

// check validates the user's input.
func (f *HomeAdded) check(v View) error {
	if err := v.System().knownOrg(f.Org); err != nil {
		return err
	}
	if !f.Host.IsZero() && v.System().Persons[f.Host] == nil {
		return Errorf(NotFound, "This host has not been added to Settle yet. Add them first.").On("host")
	}
	if f.LodgerLimit < 1 || f.LodgerLimit > maxLodgers {
		return Errorf(Invalid, "Enter how many lodgers can stay in the home at the same time, from 1 to %d.", maxLodgers).On("lodger_limit")
	}
	if f.Allowance != AllowanceFull && f.Allowance != AllowanceShared {
		return Errorf(Invalid, "The Rent a Room limit must be %s, or %s if someone else also gets rent from the home.", AllowanceFull, AllowanceShared).On("allowance")
	}
	return nil
}

// sealed seals the address to the home's host or, without one, to the organisation's leads. A host may choose to
// share it with their leads; toLeads is that choice if it is being made now.
func (f *HomeAdded) sealed(v View, address string, toLeads Switch) (Private, error) {
	to := []Audience{{Ring: RingPerson, Person: f.Host}, {Ring: RingRecovery, Org: f.Org}}
	if f.Host.IsZero() {
		to[0] = Audience{Ring: RingLeads, Org: f.Org}
	}
	choices, err := ContactChoicesOf(v, f.Host)
	if cmp.Or(toLeads, SwitchTo(choices.SharesAddress)) == SwitchOn {
		to = append(to, Audience{Ring: RingLeads, Org: f.Org})
	}
	return Private{Seal: []Seal{{Class: ClassB, To: to, Fields: map[Field]string{FieldAddress: address}}}}, err
}

// ShareHome says since when somebody else has income from letting in a home, or no longer has. It replaces what was
// said of the days since then.
type ShareHome struct {
	Home   ID
	Shared bool
	Since  Date // zero is today
}

// Decide implements [Command].
func (c ShareHome) Decide(v View) ([]Draft, error) {
	h, err := v.Home(c.Home)
	if err != nil {
		return nil, err
	}
	today := DateOf(v.Now())
	fact := &HomeShared{Home: h.ID, Since: cmp.Or(c.Since, today), Shared: c.Shared}
	if !fact.Since.Valid() || fact.Since > today {
		return nil, Errorf(Invalid, "Enter the date of this change. It must be today or in the past.").On("since")
	}
	// Older versions learn it from a change of the home. That is refused where the address cannot be read here.
	drafts, err := ChangeHome{Home: h.ID, LodgerLimit: h.Facts.LodgerLimit, Allowance: fact.allowance()}.Decide(v)
	if err != nil && CodeOf(err) != Refused {
		return nil, err
	}
	return append(drafts, Draft{Fact: fact}), nil
}
