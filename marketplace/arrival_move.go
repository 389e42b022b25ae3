package marketplace

import "slices"

// MoveArrival moves an arrival's record to another organisation, whose leads can then read it. A coordinator's move is
// immediate. A lead's is a request that the next coordinator's computer carries out: see [ArrivalMoveAsked].
//
// Matches continue under the organisation that made them, and so do bookings until they are taken over: see
// [Booking.TakeOverWay]. Answers and private steps stay with its leads until the person agrees: see [PassOnJourney].
type MoveArrival struct {
	Arrival ID
	Org     string // the present one withdraws a request
	Site    string // the new workplace, if it is known
}

// Decide implements [Command].
func (c MoveArrival) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	sys, today := v.System(), DateOf(v.Now())
	if err := sys.knownOrg(c.Org); err != nil {
		return nil, err
	}
	switch {
	case c.Org == a.Facts.Org && a.MovingTo != "":
		return []Draft{{Fact: &ArrivalMoveAsked{Arrival: a.ID}}}, nil
	case c.Org == a.Facts.Org:
		return nil, Errorf(Refused, "This person is already at %s. Choose another organisation.", OrgLabel(c.Org)).On("org")
	case a.Closed:
		return nil, Errorf(Refused, "You cannot move a record that is closed. Reopen it first, or move the record that it was merged into.")
	case a.Erased:
		return nil, Errorf(Refused, "You cannot move this record, because its personal details have been erased. "+
			"Close it, and ask a lead at %s to add the person.", OrgLabel(c.Org))
	case len(c.Site) > maxShortCode:
		return nil, Errorf(Invalid, "%q is not a workplace code. Select a workplace from the list.", clip(c.Site)).On("site")
	case !sys.actsFor(v.Actor(), c.Org, today):
		return c.request(sys, a)
	}
	facts := a.Facts.clone()
	facts.Org, facts.Site = c.Org, c.Site
	drafts, err := ChangeArrival{Arrival: a.ID, Facts: facts}.Decide(v)
	if err != nil {
		return nil, err
	}
	addresses, err := a.addressesFor(v, c.Org)
	return slices.Concat(drafts, a.releaseTeam(sys, c.Org, today, nil), addresses), err
}

func (c MoveArrival) request(sys *System, a *Arrival) ([]Draft, error) {
	for id, p := range sys.Persons {
		if p.Roles.Has(RoleCoordinator) && sys.Reachable(id) {
			return []Draft{{Fact: &ArrivalMoveAsked{Arrival: a.ID, Org: c.Org, Site: c.Site}}}, nil
		}
	}
	return nil, Errorf(Refused, "A move needs a coordinator’s computer, and this system has none. "+
		"Ask your Settle registrar (who manages access) to add a coordinator.")
}

// releaseTeam ends the roles of everyone who is not a member at the new organisation, except those that a list is about
// to fill. A pastoral person would otherwise go on getting the arrival's confidences.
func (a *Arrival) releaseTeam(sys *System, org string, on Date, listed *ImportedJourney) (drafts []Draft) {
	for role := range teamRoles {
		holder := a.journey.team[role].fact
		if role == TeamLead {
			holder.Person = a.Lead()
		}
		p := sys.Persons[holder.Person]
		stays := p != nil && sys.belongs(Actor{Org: p.Org}, org, on) && role != TeamLead
		renamed := listed != nil && listed.Team[role].Named
		if !stays && !renamed && (holder.Sealed || !holder.Person.IsZero()) {
			drafts = append(drafts, Draft{Fact: &TeamNamed{Arrival: a.ID, Role: role}})
		}
	}
	return drafts
}

// MoveDue is a coordinator's duty to carry out a lead's request. It also seals the record again if an edit that crossed
// with the move left some details readable only at the old organisation.
func (a *Arrival) MoveDue(v View) (due []Draft, err error) {
	switch {
	case a.Closed || a.Erased || !v.Actor().Roles.Has(RoleCoordinator):
	case a.MovingTo != "":
		due, err = a.MoveAsked().Decide(v)
	case a.sealedApart:
		due, err = ChangeArrival{Arrival: a.ID, Facts: a.Facts}.Decide(v)
	}
	if isRefusal(err) { // this computer cannot read the record yet, and Home offers the move
		return nil, nil
	}
	return due, err
}

// MoveAsked returns the move that a lead has requested. Its Org is empty if there is none.
func (a *Arrival) MoveAsked() MoveArrival {
	return MoveArrival{Arrival: a.ID, Org: a.MovingTo, Site: a.movingToSite}
}

// MovedAt returns when the arrival last changed organisation, or zero.
func (a *Arrival) MovedAt() Instant { return a.orgSince }

// WasAt reports whether the arrival was moved away from an organisation and has not come back.
func (a *Arrival) WasAt(org string) bool {
	return org != a.Facts.Org && slices.ContainsFunc(a.Former, func(f FormerOrg) bool { return f.Org == org })
}

// AwaitsSharing reports whether some answers or private steps are still only for a former organisation's leads.
func (a *Arrival) AwaitsSharing() bool {
	return len(a.journey.uncopied(CopyReader{Org: a.Facts.Org}, 0)) > 0
}

// MovedGuest is a guest who is no longer at the organisation that made their booking.
type MovedGuest struct {
	Arrival ID
	Org     string // where they are now
	Mine    bool   // the user acts for Org
}
