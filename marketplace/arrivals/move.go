package arrivals

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// MoveArrival moves an arrival's record to another organisation, whose leads can then read it. A coordinator's move is
// immediate. A lead's is a request that the next coordinator's computer carries out: see [core.ArrivalMoveAsked].
//
// Matches continue under the organisation that made them, and so do bookings until they are taken over: see
// [bookings.TakeOverWay]. Answers and private steps stay with its leads until the person agrees: see [PassOnJourney].
type MoveArrival struct {
	Arrival core.ID
	Org     string // the present one withdraws a request
	Site    string // the new workplace, if it is known
}

// Decide implements [command.Command].
func (c MoveArrival) Decide(v command.View) ([]core.Draft, error) {
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	sys, today := v.System(), core.DateOf(v.Now())
	if err := command.CheckOrg(sys, c.Org); err != nil {
		return nil, err
	}
	switch {
	case c.Org == a.Facts.Org && a.MovingTo != "":
		return []core.Draft{{Fact: &core.ArrivalMoveAsked{Arrival: a.ID}}}, nil
	case c.Org == a.Facts.Org:
		return nil, core.Errorf(core.Refused, "This person is already at %s. Choose another organisation.", command.OrgLabel(c.Org)).On("org")
	case a.Closed:
		return nil, core.Errorf(core.Refused, "You cannot move a record that is closed. Reopen it first, or move the record that it was merged into.")
	case a.Erased:
		return nil, core.Errorf(core.Refused, "You cannot move this record, because its personal details have been erased. "+
			"Close it, and ask a lead at %s to add the person.", command.OrgLabel(c.Org))
	case len(c.Site) > core.MaxShortCode:
		return nil, core.Errorf(core.Invalid, "%q is not a workplace code. Select a workplace from the list.", core.Excerpt(c.Site)).On("site")
	case !sys.ActsFor(v.Actor(), c.Org, today):
		return c.request(sys, a)
	}
	facts := a.Facts.Clone()
	facts.Org, facts.Site = c.Org, c.Site
	drafts, err := ChangeArrival{Arrival: a.ID, Facts: facts}.Decide(v)
	if err != nil {
		return nil, err
	}
	addresses, err := AddressesFor(v, a, c.Org)
	return slices.Concat(drafts, ReleaseTeam(a, sys, c.Org, today, nil), addresses), err
}

func (c MoveArrival) request(sys *core.System, a *core.Arrival) ([]core.Draft, error) {
	for id, p := range sys.Persons {
		if p.Roles.Has(core.RoleCoordinator) && sys.Reachable(id) {
			return []core.Draft{{Fact: &core.ArrivalMoveAsked{Arrival: a.ID, Org: c.Org, Site: c.Site}}}, nil
		}
	}
	return nil, core.Errorf(core.Refused, "A move needs a coordinator’s computer, and this system has none. "+
		"Ask your Settle registrar (who manages access) to add a coordinator.")
}

// ReleaseTeam ends the roles of everyone who is not a member at the new organisation, except those that a list is about
// to fill. A pastoral person would otherwise go on getting the arrival's confidences.
func ReleaseTeam(a *core.Arrival, sys *core.System, org string, on core.Date, listed *ImportedJourney) (drafts []core.Draft) {
	for role := range core.TeamRoles {
		holder := a.Journey.Team[role].Fact
		if role == core.TeamLead {
			holder.Person = a.Lead()
		}
		p := sys.Persons[holder.Person]
		stays := p != nil && sys.Belongs(core.Actor{Org: p.Org}, org, on) && role != core.TeamLead
		renamed := listed != nil && listed.Team[role].Named
		if !stays && !renamed && (holder.Sealed || !holder.Person.IsZero()) {
			drafts = append(drafts, core.Draft{Fact: &core.TeamNamed{Arrival: a.ID, Role: role}})
		}
	}
	return drafts
}

// MoveDue is a coordinator's duty to carry out a lead's request. It also seals the record again if an edit that crossed
// with the move left some details readable only at the old organisation.
func MoveDue(v command.View, a *core.Arrival) (due []core.Draft, err error) {
	switch {
	case a.Closed || a.Erased || !v.Actor().Roles.Has(core.RoleCoordinator):
	case a.MovingTo != "":
		due, err = MoveAsked(a).Decide(v)
	case a.SealedApart:
		due, err = ChangeArrival{Arrival: a.ID, Facts: a.Facts}.Decide(v)
	}
	if command.IsRefusal(err) { // this computer cannot read the record yet, and Home offers the move
		return nil, nil
	}
	return due, err
}

// MoveAsked returns the move that a lead has requested. Its Org is empty if there is none.
func MoveAsked(a *core.Arrival) MoveArrival {
	return MoveArrival{Arrival: a.ID, Org: a.MovingTo, Site: a.MovingToSite}
}

// ImportedJourney is what a row of a list says of a journey. Zero values keep what is there.
type ImportedJourney struct {
	Team    [core.TeamRoles]core.TeamMember
	Answers guests.Answers
	Start   core.Date // the first working day
	OwnHome bool      // only for a new record, so that an old list cannot undo a lead's plans
	MovedOn core.Date // to a home of their own, after their last stay; likewise only for a new record
	InUK    bool      // see [core.Arrival.InUK]
	Abroad  bool      // undoes InUK
	Own     guests.OwnColumns

	BeforeSettle bool // a tracker has them, so if their record is new and they have landed, what came before is not recorded
}
