package safety

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/safetyrows"
)

// Invited is someone who is stopped, and still has a computer or an invitation. It includes their household's.
type Invited struct {
	Person marketplace.ID
	Guests []marketplace.ID
	Unused []marketplace.Ref // invitations
	Joined bool

	Names  []string
	Remove marketplace.Way // runs [RemoveComputers]. Its Say is what a coordinator must read first
	Due    bool            // it would protect a guest, and need not wait for one to leave
}

func (d *desk) invited(orgs []string, displaced []Displaced) (all []Invited) {
	var subjects []marketplace.ID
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
		x.Remove = marketplace.Way{Label: "Withdraw invitation", Do: RemoveComputers{subject}}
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
	if b == nil || !slices.ContainsFunc(stops, func(s *stop) bool { return s.covers(safetyrows.RoomOf(x.Room)) }) {
		return false
	}
	return !b.ArrivedOn.IsZero() || b.State == marketplace.StateConfirmed && b.Dates.From <= d.today
}

func (d *desk) copiesOfAll(stops []*stop) (all copies) {
	for _, s := range stops {
		c := d.copiesOf(s)
		all.computers = with(all.computers, c.computers...)
		for _, i := range c.invitations {
			if !slices.ContainsFunc(all.invitations, func(other marketplace.Invitation) bool { return other.Ref == i.Ref }) {
				all.invitations = append(all.invitations, i)
			}
		}
	}
	return all
}

func (d *desk) removalWarning(x *Invited, people []marketplace.ID, inHouse bool) string {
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
		if p := d.sys.Persons[id]; p != nil && isStaff(marketplace.Actor{Roles: p.Roles}) {
			all = append(all, d.personName(id)+" will be unable to work as a lead or coordinator on those computers.")
		}
	}
	if d.me.Roles.Has(marketplace.RoleRegistrar) {
		all = append(all, "Your computer will take over their calendars and offers.")
	}
	return strings.Join(all, " ")
}

// RemoveComputers removes the computers, and withdraws the invitations, of everyone whom a stop covers. It records no
// reason, because every member could read it. Only a coordinator may do it.
type RemoveComputers struct {
	Subject marketplace.ID // of the stop
}

// Decide implements [marketplace.Command].
func (c RemoveComputers) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	return withDesk(v, func(d *desk) ([]marketplace.Draft, error) {
		stops := d.stops().about(c.Subject)
		theirs := d.copiesOfAll(stops)
		switch {
		case !d.isCoordinator():
			return nil, marketplace.Errorf(marketplace.NotAllowed, "Only a coordinator can remove the computers of someone "+
				"who is stopped. %s", d.askCoordinator())
		case len(stops) == 0:
			return nil, notStopped()
		case !theirs.stillReceive():
			return nil, marketplace.Errorf(marketplace.Refused, "They have no computers or invitations left to remove.")
		case d.leavesNoRegistrar(theirs.computers):
			return nil, marketplace.Errorf(marketplace.Refused, "This would leave no Settle registrar (who manages access). "+
				"Give that role to yourself or a colleague first.")
		}
		var all marketplace.Batch
		for _, i := range theirs.invitations {
			all.Commands = append(all.Commands, marketplace.WithdrawInvitation{Invitation: i.Ref})
		}
		for _, id := range theirs.computers {
			all.Commands = append(all.Commands, marketplace.RevokeDevice{Device: id})
		}
		if d.me.Roles.Has(marketplace.RoleRegistrar) {
			kept, err := d.index.KeptOn(theirs.computers)
			d.found(err)
			for _, records := range kept {
				all.Commands = append(all.Commands, marketplace.TakeKept(records))
			}
		}
		return all.Decide(v)
	})
}

// leavesNoRegistrar looks at the computers together, which the separate removals cannot.
func (d *desk) leavesNoRegistrar(removed []marketplace.DeviceID) bool {
	for id := range d.sys.Devices {
		if a, ok := d.sys.ActorOf(id); ok && a.Roles.Has(marketplace.RoleRegistrar) && !slices.Contains(removed, id) {
			return false
		}
	}
	return true
}
