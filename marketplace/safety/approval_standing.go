package safety

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Standing says whether someone is approved.
type Standing string

// The standings.
const (
	Waiting  Standing = "waiting"
	Approved Standing = "approved"
	Expired  Standing = "expired"
)

// Label returns the standing as people read it.
func (s Standing) Label() string {
	return map[Standing]string{Waiting: "Waiting", Approved: "Approved", Expired: "Expired"}[s]
}

func (d *desk) standing(until core.Date) Standing {
	switch {
	case until.IsZero():
		return Waiting
	case until < d.today:
		return Expired
	}
	return Approved
}

// hostUntil returns the last day on which a room's host is approved for it, or zero.
func (d *desk) hostUntil(r command.RoomPlace) core.Date {
	f := d.approved(r.Host)
	until := f.AnyHome
	for _, h := range f.Homes {
		if h.Until > until && d.isAt(r, place{h.Place, h.Outcode}) {
			until = h.Until
		}
	}
	return until
}

// lastHostingDay is like hostUntil, for any of a host's homes.
func lastHostingDay(f *core.MemberChecked) core.Date {
	until := f.AnyHome
	for _, h := range f.Homes {
		until = max(until, h.Until)
	}
	return until
}

func (d *desk) volunteerUntil(o command.OfferedHelp) core.Date {
	approved := d.approved(d.merges().Kept(o.Volunteer))
	if o.Kind == core.OfferPickup {
		return approved.Driver
	}
	return approved.Volunteer
}

func (d *desk) hostWarning(r command.RoomPlace) string {
	switch {
	case r.Supply != core.SupplyHome:
		return ""
	case r.Host.IsZero():
		return "Nobody is named as this room’s host, so the host has not been approved."
	}
	until := d.hostUntil(r)
	if until.IsZero() && len(d.approved(r.Host).Homes) > 0 {
		return "This host has not been approved for this home yet."
	}
	return d.warning("host", until)
}

func (d *desk) volunteerWarning(o command.OfferedHelp) string {
	if o.Kind == core.OfferPickup {
		return d.warning("driver", d.volunteerUntil(o))
	}
	return d.warning("volunteer", d.volunteerUntil(o))
}

func (d *desk) warning(role string, until core.Date) string {
	switch d.standing(until) {
	case Waiting:
		return "This " + role + " has not been approved yet."
	case Expired:
		return fmt.Sprintf("This %s’s approval expired on %s.", role, until.Long())
	}
	return ""
}

// Approval is where a host or volunteer stands.
type Approval struct {
	Person                  core.ID
	Name, Org               string
	Host, Volunteer, Driver bool // what they need approval as
	State                   Standing
	Until                   core.Date // the earliest of their approvals; zero while they are waiting
	Needed                  Checks
	MayRecord               bool // the actor may record their checks

	// The rest is only for the person, their leads and the coordinators.
	Missing Checks // needed, and not made or expired
	Made    []MadeCheck

	WhoToPhone string // for their own page, which fills it in
}

// MadeCheck is one check with its date.
type MadeCheck struct {
	Check   Checks
	On      core.Date
	Outcode string // of the home that was seen, if it had been listed
}

// Progress says where someone stands, for a lead: "Waiting for home visit".
func (a Approval) Progress() string { return a.progress("") }

// OwnProgress says where someone stands, for themselves: "Waiting for your home visit".
func (a Approval) OwnProgress() string { return a.progress("your ") }

func (a Approval) progress(whose string) string {
	switch {
	case a.State == Approved:
		return "Approved until " + a.Until.Long()
	case a.State == Expired:
		return "Approval expired on " + a.Until.Long()
	case a.Missing == 0:
		return "Waiting for " + whose + "checks"
	}
	return "Waiting for " + whose + a.Missing.Words()
}

// Approvals returns the hosts and volunteers by name. Anyone but a lead or coordinator gets only themselves.
func Approvals(v command.View) ([]Approval, error) {
	return withDesk(v, func(d *desk) ([]Approval, error) {
		all := d.approvals(func(p *core.Person) bool { return isStaff(d.me) || p.ID == d.me.Person })
		for i := range all {
			d.describeApproval(&all[i])
		}
		slices.SortStableFunc(all, func(a, b Approval) int { return cmp.Compare(a.Name, b.Name) })
		return all, nil
	})
}

// ApprovalOf returns where one member stands, or the actor for a zero id. Its Person is zero if they need no approval,
// or if the actor may not know.
func ApprovalOf(v command.View, person core.ID) (Approval, error) {
	return withDesk(v, func(d *desk) (a Approval, _ error) {
		person = d.merges().Kept(cmp.Or(person, d.me.Person))
		for _, a = range d.approvals(func(p *core.Person) bool { return p.ID == person && (isStaff(d.me) || person == d.me.Person) }) {
			d.describeApproval(&a)
		}
		return a, nil
	})
}

// OwnHelpApproval returns where the actor stands as a volunteer or driver, whatever rooms they also offer.
func OwnHelpApproval(v command.View) (Approval, error) {
	asHelper := func(d *desk, p *core.Person, _ []command.RoomPlace, offers []command.OfferedHelp) Approval {
		helper := *p
		helper.Roles &^= core.RoleHost
		return d.approval(&helper, nil, offers)
	}
	return withDesk(v, func(d *desk) (a Approval, _ error) {
		for _, a = range d.approvalsBy(asHelper, func(p *core.Person) bool { return p.ID == d.me.Person }) {
			d.describeApproval(&a)
		}
		return a, nil
	})
}

// approvals returns the plain standing of the members who need approval, in the order of their ids.
func (d *desk) approvals(wanted func(*core.Person) bool) []Approval {
	return d.approvalsBy((*desk).approval, wanted)
}

// judge works out where someone stands from what they offer.
type judge func(*desk, *core.Person, []command.RoomPlace, []command.OfferedHelp) Approval

func (d *desk) approvalsBy(approval judge, wanted func(*core.Person) bool) (all []Approval) {
	var people, duplicates []core.ID
	merges := d.merges()
	for id, p := range d.sys.Persons {
		if wanted(p) && !d.sys.HasLeft(id, 0) && merges.Kept(id) == id {
			people, duplicates = append(people, id), append(duplicates, merges.Duplicates(id)...)
		}
	}
	if len(people) == 0 {
		return nil
	}
	rooms, offers := map[core.ID][]command.RoomPlace{}, map[core.ID][]command.OfferedHelp{}
	for _, r := range d.rooms(command.RoomSet{Hosts: people}) {
		rooms[r.Host] = append(rooms[r.Host], r)
	}
	offered, err := d.index.Offers(append(duplicates, people...))
	d.found(err)
	for _, o := range offered {
		kept := merges.Kept(o.Volunteer)
		offers[kept] = append(offers[kept], o)
	}
	slices.SortFunc(people, compareIDs)
	for _, id := range people {
		if a := approval(d, d.sys.Persons[id], rooms[id], offers[id]); a.Needed != 0 {
			all = append(all, a)
		}
	}
	return all
}

// approval judges someone by what they offer or, until they offer anything, by their roles.
func (d *desk) approval(p *core.Person, rooms []command.RoomPlace, offers []command.OfferedHelp) Approval {
	a, policy := Approval{Person: p.ID, Org: p.Org, Until: core.MaxDate}, d.policy()
	needs := func(as *bool, checks Checks, until core.Date) {
		*as = true
		a.Needed |= checks
		a.Until = min(a.Until, until)
	}
	isNew := len(rooms)+len(offers) == 0
	isComputer := isNew && p.Roles&^core.RoleAlwaysOn == core.RoleVolunteer && d.sys.IsAlwaysOn(p.ID, d.personName(p.ID))
	if isNew && p.Roles.Has(core.RoleVolunteer) && !isComputer {
		offers = []command.OfferedHelp{{Volunteer: p.ID}}
	}
	if isNew && p.Roles.Has(core.RoleHost) {
		needs(&a.Host, policy.Host, lastHostingDay(d.approved(p.ID)))
	}
	for _, r := range privateRooms(rooms) {
		needs(&a.Host, policy.Host, d.hostUntil(r))
	}
	for _, o := range offers {
		if o.Kind == core.OfferPickup {
			needs(&a.Driver, policy.Driver, d.volunteerUntil(o))
		} else {
			needs(&a.Volunteer, policy.Volunteer, d.volunteerUntil(o))
		}
	}
	a.State, a.MayRecord = d.standing(a.Until), p.ID != d.me.Person && d.actsFor(d.me, p.Org)
	return a
}

func (d *desk) describeApproval(a *Approval) {
	a.Name = d.personName(a.Person)
	if !a.MayRecord && a.Person != d.me.Person {
		return
	}
	list, complete := d.checksOf(a.Person)
	if !complete {
		return
	}
	a.Missing = a.Needed
	var visited []place
	for _, c := range list {
		if c.on.IsZero() {
			continue
		}
		a.Made = append(a.Made, MadeCheck{c.check, c.on, c.outcode})
		if expiryOf(c.on) < d.today {
			continue
		}
		if a.Missing &^= c.check; c.check == CheckHome {
			visited = append(visited, c.place)
		}
	}
	slices.SortFunc(a.Made, func(x, y MadeCheck) int { return cmp.Or(cmp.Compare(x.Check, y.Check), cmp.Compare(x.On, y.On)) })
	if len(visited) == 0 || a.State == Approved {
		return
	}
	for _, r := range privateRooms(d.roomsOf(a.Person)) {
		if !slices.ContainsFunc(visited, func(at place) bool { return d.isAt(r, at) }) {
			a.Missing |= a.Needed & CheckHome
		}
	}
}
