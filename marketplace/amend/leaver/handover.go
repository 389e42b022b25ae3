package leaver

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Duties returns the entries by which this computer hands over whatever still names some people who have left. That
// includes work which reaches it later, from a computer that was off.
func Duties(v command.View, people []core.ID) ([]core.Draft, error) {
	d := newDesk(v)
	people = slices.Clone(people)
	all := command.Batch{Each: func(int, []core.Draft, error) {}} // a refusal leaves that record to a person
	for i := 0; i < len(people); i++ {
		person := people[i]
		if _, recorded := d.departureOf(person); !recorded {
			continue
		}
		for _, x := range d.departures(person, 0) { // those whose work this person was still to get
			if !slices.Contains(people, x.Person) {
				people = append(people, x.Person)
			}
		}
		x, handed := d.lastHandover(person)
		var successor core.ID
		if handed {
			successor = x.Successor
			all.Commands = slices.Concat(all.Commands, d.arrivalsDue(person, x), d.pledgesDue(person, x))
		}
		all.Commands = append(all.Commands, d.calendarsDue(person, successor)...)
	}
	drafts, err := all.Decide(v)
	return drafts, cmp.Or(err, d.err)
}

func (d *desk) chooser(x departure) core.ID {
	_, by := d.sys.StandingOf(x.Ref)
	return by.Person
}

// handsOverFor reports whether this computer moves an organisation's records. Other trusts' coordinators leave it alone.
func (d *desk) handsOverFor(org string, x departure) bool {
	involved := d.me.Person == x.Successor || d.me.Person == d.chooser(x)
	return d.sys.IsLeadAt(d.me, org, d.today) || involved && d.canLead(d.me.Person, org)
}

func (d *desk) arrivalsDue(person core.ID, x departure) (due []command.Command) {
	for _, a := range keep[[]command.OpenArrival](d)(d.index.ArrivalsOf(person)) {
		if !d.handsOverFor(a.Org, x) {
			continue
		}
		if a.Lead == person && d.canLead(x.Successor, a.Org) {
			due = append(due, nameSuccessor{Arrival: a.ID, Role: core.TeamLead, Person: x.Successor, Contact: written.WithoutMistyped(d.phoneForPacks(x))})
		}
		// A lead's computer must not make a coordinator's choice of themselves look like the lead's own.
		disguised := x.Successor == d.chooser(x) && d.me.Person != x.Successor && !d.sys.IsLeadAt(d.actor(x.Successor), a.Org, d.today)
		if a.Pastoral == person && d.canSupport(x.Successor, d.chooser(x), a.Org) && !disguised {
			due = append(due, nameSuccessor{Arrival: a.ID, Role: core.TeamPastoral, Person: x.Successor, Contact: written.WithoutMistyped(d.phoneForPacks(x))})
		}
	}
	return due
}

// nameSuccessor leaves out the phone number where an arrival's private details can no longer be added to.
type nameSuccessor arrivals.NameTeam

// Decide implements [command.Command].
func (c nameSuccessor) Decide(v command.View) ([]core.Draft, error) {
	drafts, err := arrivals.NameTeam(c).Decide(v)
	if core.CodeOf(err) != core.Invalid {
		return drafts, err
	}
	c.Contact = ""
	return arrivals.NameTeam(c).Decide(v)
}

// passPledge gives a pledge a new owner.
type passPledge core.PledgeMoved

// Decide implements [command.Command].
func (c passPledge) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{{Fact: new(core.PledgeMoved(c))}}, nil
}

func (d *desk) pledgesDue(person core.ID, x departure) (due []command.Command) {
	if !d.me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil
	}
	for _, p := range d.openPledgesOf(person) {
		if d.handsOverFor(p.Org, x) && d.sys.MayOwnPledge(x.Successor, p.Org, d.today) {
			due = append(due, passPledge{Org: p.Org, Pledge: p.ID, Owner: x.Successor})
		}
	}
	return due
}

// calendarsDue gives what the person's computers kept to the successor's computer, or else to this one.
func (d *desk) calendarsDue(person, successor core.ID) (due []command.Command) {
	if !d.me.Roles.Has(core.RoleRegistrar) {
		return nil
	}
	to := d.me.Device
	if theirs := d.activeComputersOf(successor); len(theirs) > 0 {
		if next, _ := d.sys.ActorOf(theirs[0]); members.MayKeep(d, next, core.ID{}) { // whoever owns them
			to = theirs[0]
		}
	}
	for _, kept := range keep[[]command.KeptRecords](d)(d.index.KeptOn(d.computersOf(person))) {
		for _, id := range kept.Rooms {
			due = append(due, rooms.TakeKeeper{Room: id, To: to})
		}
		for _, id := range kept.Offers {
			due = append(due, volunteers.TakeOffer{Offer: id, To: to})
		}
	}
	return due
}
