// Package leaver removes the access of a member who has left, and hands their work to a successor.
//
// [Leave] removes computers, roles and invitations with ordinary entries, and states who takes over. A registrar may not
// change arrivals, and a coordinator may not take over calendars. So the work itself moves by [Duties], on the first
// computer that may move each part. Nothing here cancels a booking or a pairing.
package leaver

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// desk is a view with its index. A failed lookup gives an empty value and sets err.
type desk struct {
	command.View
	index command.Index
	sys   *core.System
	me    core.Actor
	today core.Date
	err   error
}

// Unwrap is for [command.ViewAs].
func (d *desk) Unwrap() command.View { return d.View }

func newDesk(v command.View) *desk {
	return &desk{
		View: v, index: v.Index(), sys: v.System(), me: v.Actor(), today: core.DateOf(v.Now()),
	}
}

// keep returns a function that records a lookup's error: keep[T](d)(lookup()).
func keep[T any](d *desk) func(T, error) T {
	return func(value T, err error) T {
		d.err = cmp.Or(d.err, err)
		return value
	}
}

func (d *desk) text(ref core.Ref, field core.Field) string {
	return keep[map[core.Field]string](d)(d.Text(ref))[field]
}

func (d *desk) name(person core.ID) string {
	var name string
	if p := d.sys.Persons[person]; p != nil {
		name = d.text(p.Name, core.FieldName)
	}
	return cmp.Or(name, "A colleague")
}

func (d *desk) orgName(code string) string {
	if o := d.sys.Orgs[code]; o != nil {
		return cmp.Or(d.text(o.Name, core.FieldName), code)
	}
	return code
}

// departure is a statement that someone has left.
type departure struct {
	*core.Entry
	*core.MemberLeft
}

func (d *desk) departures(naming core.ID, since core.Instant) (all []departure) {
	for _, e := range keep[[]*core.Entry](d)(d.index.Left(naming, since)) {
		// One that names someone who has since come back no longer applies.
		if f, ok := e.Fact.(*core.MemberLeft); ok && d.sys.HasLeft(f.Person, 0) {
			all = append(all, departure{e, f})
		}
	}
	return all
}

// departureOf returns the newest statement about a person who has left.
func (d *desk) departureOf(person core.ID) (departure, bool) {
	if d.sys.HasLeft(person, 0) {
		for _, x := range slices.Backward(d.departures(person, 0)) {
			if x.Person == person {
				return x, true
			}
		}
	}
	return departure{}, false
}

// lastHandover follows successors who have left in their turn. ok is false if nobody has the work now.
func (d *desk) lastHandover(person core.ID) (x departure, ok bool) {
	for seen := map[core.ID]bool{}; !seen[person]; person = x.Successor {
		seen[person] = true
		if x, ok = d.departureOf(person); !ok || d.sys.Persons[x.Successor] == nil {
			break
		}
		if !d.sys.HasLeft(x.Successor, 0) {
			return x, true
		}
	}
	return departure{}, false
}

func (d *desk) phoneIn(x departure) string {
	history := keep[members.ContactHistory](d)(members.ContactHistoryOf(d.View, x.Successor))
	return history.AsLead().Current(d.text(x.Ref, core.FieldDescription))
}

// phoneForPacks falls back on the successor's contact details, if they are a lead whose number hosts get too.
func (d *desk) phoneForPacks(x departure) string {
	if phone := d.phoneIn(x); phone != "" || !d.actor(x.Successor).Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return phone
	}
	return keep[members.ContactDetails](d)(members.ContactOf(d.View, x.Successor)).AsLead().Phone
}

func (d *desk) actor(person core.ID) core.Actor {
	if p := d.sys.Persons[person]; p != nil && !d.sys.HasLeft(person, 0) {
		return core.Actor{Person: person, Org: p.Org, Roles: p.Roles}
	}
	return core.Actor{}
}

// canLead reports whether a person may be responsible for an organisation's arrivals.
func (d *desk) canLead(person core.ID, org string) bool {
	a := d.actor(person)
	return a.Speaks(org) || d.sys.IsLeadAt(a, org, d.today)
}

// canSupport reports whether a successor may become a pastoral contact. That opens an arrival's private answers, so
// someone who is not a lead must work for the same trust, and must not have chosen themselves.
func (d *desk) canSupport(person, chosenBy core.ID, org string) bool {
	a := d.actor(person)
	sameTrust := a.Roles != 0 && d.sys.OrgOn(a.Org, d.today) == d.sys.OrgOn(org, d.today)
	return d.canLead(person, org) || sameTrust && person != chosenBy
}

// computersOf returns a person's computers, including removed ones, in the order of their ids.
func (d *desk) computersOf(person core.ID) (all []core.DeviceID) {
	for id, device := range d.sys.Devices {
		if device.Person == person {
			all = append(all, id)
		}
	}
	slices.SortFunc(all, func(x, y core.DeviceID) int { return slices.Compare(x[:], y[:]) })
	return all
}

func (d *desk) activeComputersOf(person core.ID) []core.DeviceID {
	return slices.DeleteFunc(d.computersOf(person), func(id core.DeviceID) bool { return d.sys.Devices[id].Revoked })
}

// Contact is the lead who has taken over a booking or pairing.
type Contact struct {
	Person core.ID
	Phone  string // may be empty
	Since  core.Instant
}

// ContactFor returns who has taken over from the lead who made a request for an arrival of org, if that lead has left.
// Person is zero otherwise.
func ContactFor(v command.View, lead core.ID, org string) (Contact, error) {
	if !v.System().HasLeft(lead, 0) {
		return Contact{}, nil
	}
	d := newDesk(v)
	c := d.contactFor(lead, org)
	return c, d.err
}

func (d *desk) contactFor(lead core.ID, org string) Contact {
	x, ok := d.lastHandover(lead)
	if !ok || !d.canLead(x.Successor, org) {
		return Contact{}
	}
	return Contact{x.Successor, d.phoneIn(x), x.Clock.Instant()}
}
