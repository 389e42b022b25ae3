package safety

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Invited is someone who is stopped, and still has a computer or an invitation. It includes their household's.
type Invited struct {
	Person core.ID
	Guests []core.ID
	Unused []core.Ref // invitations
	Joined bool

	Names  []string
	Remove command.Way // runs [RemoveComputers]. Its Say is what a coordinator must read first
	Due    bool        // it would protect a guest, and need not wait for one to leave
}

func (d *desk) invited(orgs []string, displaced []Displaced) (all []Invited) {
	var subjects []core.ID
	for _, s := range d.stops().all {
		if d.copiesOf(s).stillReceive() {
			subjects = with(subjects, s.subject())
		}
	}
	for _, subject := range subjects {
		stops := d.stops().about(subject)
		c := d.copiesOfAll(stops)
		people := c.receivers(d.sys)
		x := Invited{Person: people[0], Joined: len(c.computers) > 0}
		for _, i := range c.invitations {
			x.Unused = append(x.Unused, i.Ref)
		}
		for _, s := range stops {
			for _, person := range d.copiesOf(s).receivers(d.sys) {
				x.Names = with(x.Names, d.nameIn(s, person))
			}
			for _, a := range d.currentGuests(s, orgs) {
				x.Guests = with(x.Guests, a.ID)
			}
		}
		inHouse := slices.ContainsFunc(displaced, func(guest Displaced) bool { return d.staysWith(stops, &guest) })
		x.Due = d.isCoordinator() && len(x.Guests) > 0 && (!inHouse || !x.Joined)
		x.Remove = command.Way{Label: "Withdraw invitation", Do: RemoveComputers{subject}}
		x.Remove.Say = d.removalWarning(&x, people, inHouse)
		if x.Joined {
			x.Remove.Label = "Remove their computers"
		}
		all = append(all, x)
	}
	return all
}

// staysWith includes a guest who was due, because her arrival may not have been recorded yet.
func (d *desk) staysWith(stops []*stop, x *Displaced) bool {
	b := x.Booking
	if b == nil || !slices.ContainsFunc(stops, func(s *stop) bool { return s.covers(RoomPlaceOf(x.Room)) }) {
		return false
	}
	return !b.ArrivedOn.IsZero() || b.State == core.StateConfirmed && b.Dates.From <= d.today
}

func (d *desk) copiesOfAll(stops []*stop) (all copies) {
	for _, s := range stops {
		c := d.copiesOf(s)
		all.computers = with(all.computers, c.computers...)
		for _, i := range c.invitations {
			if !slices.ContainsFunc(all.invitations, func(other core.Invitation) bool { return other.Ref == i.Ref }) {
				all.invitations = append(all.invitations, i)
			}
		}
	}
	return all
}

func (d *desk) removalWarning(x *Invited, people []core.ID, inHouse bool) string {
	var all []string
	if inHouse {
		all = append(all, "A guest is still staying in this home. Make sure that they are safe first.")
	}
	if !x.Joined {
		all = append(all, plural.And(x.Names)+" will notice if they try to join. Any bookings in the invitation file can still be read.")
		return strings.Join(all, " ")
	}
	all = append(all, plural.And(x.Names)+" will notice, because Settle will stop working for them. No reason is recorded. "+
		"Any work that they have not shared will not count. They keep the bookings that they have already received.")
	for _, id := range people {
		if p := d.sys.Persons[id]; p != nil && isStaff(core.Actor{Roles: p.Roles}) {
			all = append(all, d.personName(id)+" will be unable to work as a lead or coordinator on those computers.")
		}
	}
	if d.me.Roles.Has(core.RoleRegistrar) {
		all = append(all, "Your computer will take over their calendars and offers.")
	}
	return strings.Join(all, " ")
}

// RemoveComputers removes the computers, and withdraws the invitations, of everyone whom a stop covers. It records no
// reason, because every member could read it. Only a coordinator may do it.
type RemoveComputers struct {
	Subject core.ID // of the stop
}

// Decide implements [command.Command].
func (c RemoveComputers) Decide(v command.View) ([]core.Draft, error) {
	return withDesk(v, func(d *desk) ([]core.Draft, error) {
		stops := d.stops().about(c.Subject)
		theirs := d.copiesOfAll(stops)
		switch {
		case !d.isCoordinator():
			return nil, core.Errorf(core.NotAllowed, "Only a coordinator can remove the computers of someone "+
				"who is stopped. %s", d.askCoordinator())
		case len(stops) == 0:
			return nil, notStopped()
		case !theirs.stillReceive():
			return nil, core.Errorf(core.Refused, "They have no computers or invitations left to remove.")
		case d.leavesNoRegistrar(theirs.computers):
			return nil, core.Errorf(core.Refused, "This would leave no Settle registrar (who manages access). "+
				"Give that role to yourself or a colleague first.")
		}
		var all command.Batch
		for _, i := range theirs.invitations {
			all.Commands = append(all.Commands, members.WithdrawInvitation{Invitation: i.Ref})
		}
		for _, id := range theirs.computers {
			all.Commands = append(all.Commands, members.RevokeDevice{Device: id})
		}
		if d.me.Roles.Has(core.RoleRegistrar) {
			kept, err := d.index.KeptOn(theirs.computers)
			d.found(err)
			for _, records := range kept {
				all.Commands = append(all.Commands, amend.TakeKept(records))
			}
		}
		return all.Decide(v)
	})
}

// leavesNoRegistrar looks at the computers together, which the separate removals cannot.
func (d *desk) leavesNoRegistrar(removed []core.DeviceID) bool {
	for id := range d.sys.Devices {
		if a, ok := d.sys.ActorOf(id); ok && a.Roles.Has(core.RoleRegistrar) && !slices.Contains(removed, id) {
			return false
		}
	}
	return true
}
