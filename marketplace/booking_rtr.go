package marketplace

import "cmp"

// RecordRightToRent records a right to rent check of one adult, never a document. It covers the host where they or their
// agent made it; what anybody else saw is only noted.
type RecordRightToRent struct {
	Booking ID
	On      Date // zero is today
	By      ID   // who saw it: the actor (zero) or the host

	ByHost    bool // the host made it, also one who is not in Settle
	ByAgent   bool // an agent made it who took that on in writing
	Adult     int  // from 1, the party first; zero is the next that needs one
	Unlimited bool // their right has no end
	Until     Date // or the last day of their permission, where it is known
}

// Decide implements [Command].
func (c RecordRightToRent) Decide(v View) ([]Draft, error) {
	r, b, err := bookingToCheck(v, c.Booking)
	if err != nil {
		return nil, err
	}
	today, actor := DateOf(v.Now()), v.Actor()
	if c.ByHost {
		c.By = r.Facts.Host
	}
	c.On, c.By, c.Adult = cmp.Or(c.On, today), cmp.Or(c.By, actor.Person), cmp.Or(c.Adult, b.NextAdult(today))
	covers := c.ByHost || c.ByAgent || r.isLandlord(v.System(), c.By, actor, today)
	switch {
	case c.By != actor.Person && c.By != r.Facts.Host:
		return nil, Errorf(Invalid, "Say that you or the host saw the check.").On("by")
	case !c.On.Valid() || c.On > today:
		return nil, Errorf(Invalid, "Give the day on which the check was seen, today or earlier.").On("on")
	case c.Adult < 1 || c.Adult > b.Adults():
		return nil, Errorf(Invalid, "This booking has %s. Choose one of them, or say first that more move in.", count(b.Adults(), "adult")).On("adult")
	case !c.Until.IsZero() && (c.Unlimited || !c.Until.Valid() || c.Until < c.On):
		return nil, Errorf(Invalid, "Give the last day of their permission, not before the check, or say that it has no end.").On("until")
	case len(b.Checks) >= maxRTRSeen*b.Adults(), !covers && len(b.RightToRent) >= maxRTRSeen:
		return nil, Errorf(Refused, "The check is recorded %d times for this booking already.", max(len(b.Checks), len(b.RightToRent)))
	}
	seen := Draft{Subject: r.ID, Fact: &RightToRentSeen{Booking: b.ID, On: c.On, By: c.By}}
	if !covers {
		return []Draft{seen}, nil
	}
	drafts := []Draft{c.draft(r, b)}
	// Older versions know one record for a booking: they get it once every adult is checked.
	b.Checks = append(b.Checks, RentCheck{Adult: c.Adult, On: c.On, Permission: c.permission()})
	if len(b.RightToRent) == 0 && r.RightToRent(b, InstantOf(v.Now())).Seen {
		drafts = append(drafts, seen)
	}
	return drafts, nil
}

func (c RecordRightToRent) permission() string {
	if c.Unlimited {
		return permissionUnlimited
	}
	return c.Until.String()
}

// draft always has a seal, so that its presence says nothing of the adult.
func (c RecordRightToRent) draft(r *Room, b *Booking) Draft {
	fact := &RightToRentChecked{Room: r.ID, Booking: b.ID, Adult: c.Adult, On: c.On, Agent: c.ByAgent, Arrival: b.Facts.People[0]}
	if c.Adult <= len(b.Facts.People) {
		fact.Arrival = b.Facts.People[c.Adult-1]
	}
	fields := map[Field]string{FieldPermission: cmp.Or(c.permission(), permissionUnsaid)}
	return Draft{
		Fact: fact, Private: Private{Seal: []Seal{{Class: ClassB, To: bothSides(r, b.Facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(max(b.Dates.To, c.On)+BookingKept, MaxDate),
	}
}

// CountAdults says how many adults move in, with partners and others who are on no list. Each needs a check.
type CountAdults struct {
	Booking ID
	Adults  int
}

// Decide implements [Command].
func (c CountAdults) Decide(v View) ([]Draft, error) {
	r, b, err := bookingToCheck(v, c.Booking)
	switch {
	case err != nil:
		return nil, err
	case c.Adults < len(b.Facts.People) || c.Adults > maxPeople:
		return nil, Errorf(Invalid, "Give how many adults move in, from %d to %d.", len(b.Facts.People), maxPeople).On("adults")
	case c.Adults == b.Adults():
		return nil, nil
	}
	return []Draft{{Fact: &RightToRentChecked{Room: r.ID, Booking: b.ID, Adults: c.Adults}}}, nil
}

// bookingToCheck is a copy of an agreed booking of the actor's, with its checks opened.
func bookingToCheck(v View, id ID) (*Room, *Booking, error) {
	r, b, err := onSide(v, id, SideNone)
	if err != nil {
		return nil, nil, err
	}
	now := InstantOf(v.Now())
	if state := b.StateAt(now); state != StateAccepted && state != StateConfirmed && state != StateArrived {
		return nil, nil, b.stands(now)
	}
	opened := *b
	return r, &opened, opened.OpenChecks(v.Opened)
}
