package marketplace

import "cmp"

// Home is the fold of a home's entries.
type Home struct {
	ID    ID
	Facts HomeAdded
	Last  Ref     // the entry whose private part holds the address
	Said  Instant // when it was written

	Merged *Merged
	Owner  ID // the member for whom leads manage it

	Letting *SharedLetting // nil while nobody else has had income from it
}

// Limits for a home's fields.
const (
	maxLodgers   = 50
	maxAllowance = Pence(100_000_00)
)

var homeShape = recordShape{fields: []Field{FieldAddress}, facts: map[uint]string{3: "number of lodgers", 4: "Rent a Room limit"}}

// FoldHome folds a home's entries. The home is nil while no birth is in effect.
func FoldHome(sys *System, entries []*Entry) (*Home, []Verdict) {
	var h *Home
	m := newMerger(&homeShape, sys, entries)
	verdicts := foldEach(sys, entries, func(e *Entry, actor Actor) (Outcome, string) {
		switch fact := e.Fact.(type) {
		case *HomeAdded:
			return addHome(sys, &h, e, actor, fact)
		case *HomeChanged:
			return changeHome(sys, h, e, actor, fact, &m)
		case *RoomOwner:
			return h.nameOwner(sys, actor, fact, e.date())
		case *HomeShared:
			return shareHome(sys, h, e, actor, fact)
		case *RecordEdited:
			if h == nil {
				return Waiting, "birth"
			}
			return m.judge(e)
		}
		return Void, "misplaced"
	})
	return h, verdicts
}

func addHome(sys *System, h **Home, e *Entry, actor Actor, fact *HomeAdded) (Outcome, string) {
	switch {
	case e.Subject != SubjectOf(e.Ref) || *h != nil:
		return Void, "born_already"
	case !fact.valid():
		return Void, "invalid"
	case !fact.mayBeWrittenBy(sys, actor, e.date()):
		return Void, "not_allowed"
	}
	*h = &Home{ID: e.Subject, Facts: *fact, Last: e.Ref, Said: e.Clock.Instant()}
	(*h).share(fact.halved(), e.date())
	return Applied, ""
}

func changeHome(sys *System, h *Home, e *Entry, actor Actor, fact *HomeChanged, m *merger) (Outcome, string) {
	next := HomeAdded(*fact)
	switch {
	case h == nil:
		return Waiting, "birth"
	case !next.valid():
		return Void, "invalid"
	case !h.MayChange(sys, actor, e.date()) || !next.mayBeWrittenBy(sys, actor, e.date()):
		return Void, "not_allowed"
	}
	m.begin(h.Last)
	halved := h.Facts.halved()
	h.Facts = mergeChange(m, e, actor.Person, h.Facts, next, func(merged *HomeAdded) bool {
		merged.Host, merged.Org = next.Host, next.Org
		return true
	})
	if h.Facts.halved() != halved {
		h.share(!halved, e.date())
	}
	if h.Last, h.Merged = m.result(); h.Last == e.Ref {
		h.Said = e.Clock.Instant()
	}
	return Applied, ""
}

// MayChange reports whether the actor may change the home. Its host and those who act for its organisation may. So may
// any member of the organisation if the home is unclaimed, as its future host.
func (h *Home) MayChange(sys *System, actor Actor, on Date) bool {
	if h.Facts.Host.IsZero() && sys.belongs(actor, h.Facts.Org, on) {
		return true
	}
	return h.Facts.mayBeWrittenBy(sys, actor, on)
}

func (f *HomeAdded) mayBeWrittenBy(sys *System, actor Actor, on Date) bool {
	return !f.Host.IsZero() && f.Host == actor.Person || sys.actsFor(actor, f.Org, on)
}

func (f *HomeAdded) valid() bool {
	return validOrgCode(f.Org) && f.LodgerLimit >= 1 && f.LodgerLimit <= maxLodgers && f.Allowance >= 0 && f.Allowance <= maxAllowance
}

// The two values by which entries say whether a home has the whole Rent a Room limit. [RentARoomLimit] is the amount.
const (
	AllowanceFull   Pence = 7_500_00 // nobody else has income from letting in the home
	AllowanceShared Pence = 3_750_00 // somebody else has
)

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
	fact := HomeChanged(next)
	edited := &RecordEdited{Of: h.ID, Facts: changedFacts(&h.Facts, &next)}
	if err := homeShape.describe(edited, h.Last, h.Merged.Value(), v.Opened, map[Field]string{FieldAddress: address}); err != nil {
		return nil, err
	}
	if toLeads != SwitchKept {
		edited.Fields = []Field{FieldAddress} // so that this copy of the address replaces the last
	}
	private, err := next.sealed(v, address, toLeads)
	return []Draft{{Subject: h.ID, Fact: &fact, Private: private}, {Fact: edited}}, err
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

// SharedLetting lists the days on which somebody besides the host had letting income from a home.
type SharedLetting struct {
	Days []Range
}

// HomeShared says whether somebody else has income from letting in a home, from a day on. It is attached to its home.
// Without it a change of the home's allowance holds from the day on which it was written.
type HomeShared struct {
	Home   ID   `cbor:"1,keyasint"`
	Since  Date `cbor:"2,keyasint"`
	Shared bool `cbor:"3,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *HomeShared) Record() ID { return f.Home }

// Kind implements [Fact].
func (HomeShared) Kind() string { return "home.shared" }

// Version implements [Fact].
func (HomeShared) Version() uint { return 1 }

func (f *HomeShared) allowance() Pence {
	if f.Shared {
		return AllowanceShared
	}
	return AllowanceFull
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

func shareHome(sys *System, h *Home, e *Entry, actor Actor, fact *HomeShared) (Outcome, string) {
	switch {
	case h == nil:
		return Waiting, "birth"
	case !fact.Since.Valid() || fact.Since > e.date():
		return Void, "invalid"
	case !h.Facts.mayBeWrittenBy(sys, actor, e.date()):
		return Void, "not_allowed"
	}
	h.Facts.Allowance = fact.allowance()
	h.share(fact.Shared, fact.Since)
	return Applied, ""
}

// share sets whether the home's income is shared from a day on.
func (h *Home) share(shared bool, since Date) {
	onwards := []Range{{since, MaxDate}}
	switch {
	case shared:
		h.Letting = &SharedLetting{joinRanges(append(onwards, h.sharedDays()...))}
	case h.Letting != nil:
		h.Letting = &SharedLetting{subtractRanges(h.Letting.Days, onwards)}
	}
}

func (h *Home) sharedDays() []Range {
	if h.Letting == nil {
		return nil
	}
	return h.Letting.Days
}

func (f *HomeAdded) halved() bool { return f.Allowance > 0 && f.Allowance < AllowanceFull }
