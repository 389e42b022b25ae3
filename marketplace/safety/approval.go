package safety

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// How long an approval lasts from its oldest check, and how early leads are asked to renew it.
const (
	approvalYears = 2
	renewalDays   = 60
)

func expiryOf(checked core.Date) core.Date {
	return core.DateOf(checked.Time().AddDate(approvalYears, 0, 0))
}

// place is where a home check was made. See [core.CheckedHome].
type place struct {
	id      core.ID
	outcode string
}

func placeOf(r command.RoomPlace) place { return place{cmp.Or(r.Home, r.ID), r.Outcode} }

// houseOf is placeOf, unless the room's host has moved house. Earlier versions only know placeOf.
func (d *desk) houseOf(r command.RoomPlace) place {
	house, err := d.index.House(r.Home)
	d.found(err)
	return place{cmp.Or(house, r.Home, r.ID), r.Outcode}
}

// madeCheck is the latest word on one check.
type madeCheck struct {
	check Checks
	place
	on      core.Date // zero if it was withdrawn
	version uint64    // rises with each correction, so that computers agree on the latest
}

// checkList is a person's checks. Each entry repeats the whole list, so that lists can be merged in any order.
type checkList []madeCheck

func (l checkList) index(check Checks, at place) int {
	return slices.IndexFunc(l, func(c madeCheck) bool { return c.check == check && c.place == at })
}

func (l checkList) merged(c madeCheck) checkList {
	i := l.index(c.check, c.place)
	if i < 0 {
		return append(l, c)
	}
	if cmp.Or(cmp.Compare(c.version, l[i].version), cmp.Compare(c.on, l[i].on)) > 0 {
		l[i] = c
	}
	return l
}

func (l checkList) set(check Checks, at place, on core.Date) checkList {
	var was madeCheck
	if i := l.index(check, at); i >= 0 {
		was = l[i]
	}
	if was.on == on {
		return l
	}
	return l.merged(madeCheck{check, at, on, was.version + 1})
}

func (l checkList) String() string {
	var lines []string
	for _, c := range l {
		lines = append(lines, fmt.Sprintf("%d %d %d %s %q", c.check, c.version, c.on, c.id, c.outcode))
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// read merges what String wrote into the list, and skips any other line.
func (l checkList) read(lines []string) checkList {
	for _, line := range lines {
		var c madeCheck
		var id string
		if _, err := fmt.Sscanf(line, "%d %d %d %s %q", &c.check, &c.version, &c.on, &id, &c.outcode); err != nil {
			continue
		}
		var err error
		c.id, err = core.ParseID(id)
		isKnownCheck := c.check.Label() != ""
		hasSoundDate := c.on.IsZero() || c.on.Valid()
		if err == nil && isKnownCheck && hasSoundDate {
			l = l.merged(c)
		}
	}
	return l
}

// until returns when the oldest of some checks expires, or zero if one is missing. at is for a home check.
func (l checkList) until(needed Checks, at place) core.Date {
	oldest := core.MaxDate
	for _, check := range needed.Each() {
		i := l.index(check, place{})
		if check == CheckHome {
			i = l.index(check, at)
		}
		if i < 0 || l[i].on.IsZero() {
			return 0
		}
		oldest = min(oldest, l[i].on)
	}
	if needed&^AllChecks != 0 { // a check from a later version
		return 0
	}
	return expiryOf(oldest)
}

// result returns what other trusts may know of a person's checks.
func (l checkList) result(p *core.Person, policy datedPolicy) *core.MemberChecked {
	f := &core.MemberChecked{
		Person: p.ID, Org: p.Org, Policy: policy.clock,
		Volunteer: l.until(policy.Volunteer, place{}), Driver: l.until(policy.Driver, place{}),
	}
	if policy.Host&CheckHome == 0 {
		f.AnyHome = l.until(policy.Host, place{})
		return f
	}
	for _, c := range l {
		if until := l.until(policy.Host, c.place); c.check == CheckHome && !until.IsZero() {
			f.Homes = append(f.Homes, core.CheckedHome{Place: c.id, Outcode: c.outcode, Until: until})
		}
	}
	slices.SortFunc(f.Homes, func(a, b core.CheckedHome) int {
		return cmp.Or(compareIDs(a.Place, b.Place), cmp.Compare(a.Outcode, b.Outcode))
	})
	return f
}

// readAllApprovals saves a query for each person, and reports whether there are any.
func (d *desk) readAllApprovals() bool {
	d.checked = map[core.ID][]*core.Entry{}
	for _, e := range d.listed(ListApprovals, core.ID{}) {
		person := e.Fact.(*core.MemberChecked).Person
		d.checked[person] = append(d.checked[person], e)
	}
	return len(d.checked) > 0
}

// approvalEntries returns what a person's present trust has recorded, oldest first.
func (d *desk) approvalEntries(person core.ID) []*core.Entry {
	p := d.sys.Persons[person]
	if p == nil {
		return nil
	}
	entries := slices.Clone(d.checked[person])
	if d.checked == nil {
		entries = d.listed(ListApprovals, person)
	}
	return slices.DeleteFunc(entries, func(e *core.Entry) bool {
		return d.sys.OrgOn(e.Fact.(*core.MemberChecked).Org, d.today) != d.sys.OrgOn(p.Org, d.today)
	})
}

// approved returns a person's latest approval. It is never nil.
func (d *desk) approved(person core.ID) *core.MemberChecked {
	return cached(d, person, func() *core.MemberChecked {
		if all := d.approvalEntries(person); len(all) > 0 {
			return all[len(all)-1].Fact.(*core.MemberChecked)
		}
		return &core.MemberChecked{}
	})
}

// checksOf returns a person's checks. complete is false if this computer cannot read the latest list.
func (d *desk) checksOf(person core.ID) (list checkList, complete bool) {
	complete = true
	for _, e := range d.approvalEntries(person) {
		lines := d.open(e.Ref).lines(fieldChecks)
		list, complete = list.read(lines), len(lines) > 0
	}
	return list, complete
}

func (d *desk) writeChecks(p *core.Person, list checkList) {
	to := []core.Audience{{Ring: core.RingLeads, Org: p.Org}, {Ring: core.RingPerson, Person: p.ID}}
	seal := core.Seal{Class: core.ClassB, To: to, Fields: fields{fieldChecks: list.String()}}
	d.drafts = append(d.drafts, core.Draft{
		Fact: list.result(p, d.policy()), Private: core.Private{Seal: []core.Seal{seal}},
		DeleteAfter: min(expiryOf(d.keptUntil(p.Org)), core.MaxDate),
	})
}

// restate is the duty to bring an approval into line with its checks: after the policy has changed, or after two leads
// recorded checks while offline.
func (d *desk) restate(person core.ID) {
	p := d.sys.Persons[person]
	was := d.approved(person)
	policy := d.policy()
	if was.Person.IsZero() || person == d.me.Person || !d.actsFor(d.me, p.Org) || was.Policy > policy.clock {
		return
	}
	if was.Policy == policy.clock && len(d.approvalEntries(person)) == 1 { // nothing to merge, so nothing to decrypt
		return
	}
	list, complete := d.checksOf(person)
	now := list.result(p, policy)
	if now.Policy, now.Org = was.Policy, was.Org; complete && !reflect.DeepEqual(now, was) {
		d.writeChecks(p, list)
	}
}

// Approve records checks of some people. Each is approved once all the checks that they need are there.
type Approve struct {
	People   []core.ID
	Checks   Checks
	On       core.Date // zero is today
	Room     core.ID   // in the home that was seen; a host with several homes needs this or AllHomes
	AllHomes bool      // every home that they have now was seen
	Withdraw bool      // the checks were recorded by mistake
	// OnlyNewer skips a check that was withdrawn, or made on or after On. So an old list cannot bring a check back, or
	// pass a visit on to another home.
	OnlyNewer bool
}

// Decide implements [command.Command].
func (c Approve) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		c.On = cmp.Or(c.On, d.today)
		switch {
		case len(c.People) == 0:
			return core.Errorf(core.Invalid, "Select at least 1 person.").On("people")
		case c.Checks == 0 || c.Checks&^AllChecks != 0:
			return core.Errorf(core.Invalid, "Select at least 1 check.").On("checks")
		case !c.On.Valid() || c.On > d.today:
			return core.Errorf(core.Invalid, "Enter the date the checks were made. "+
				"It must be today or in the past.").On("on")
		}
		for _, id := range with(nil, c.People...) {
			if err := c.record(d, d.merges().Kept(id)); err != nil {
				return err
			}
		}
		return nil
	})
}

func (c Approve) record(d *desk, person core.ID) error {
	p := d.sys.Persons[person]
	switch {
	case p == nil:
		return notHere("person")
	case person == d.me.Person:
		return core.Errorf(core.NotAllowed, "You cannot record your own checks. Ask another lead or a coordinator.")
	case !d.actsFor(d.me, p.Org):
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can record checks for %s.",
			command.OrgLabel(p.Org), d.personName(person))
	}
	if c.OnlyNewer { // the approval would end the warning before anyone had read it
		if alike := d.memberLookalikes(person); len(alike) > 0 {
			return core.Errorf(core.Refused, "%s If they are different people, record the checks under People, then Approvals.", alike[0])
		}
	}
	list, complete := d.checksOf(person)
	if c.OnlyNewer && !complete {
		return core.Errorf(core.Unavailable, "This computer cannot read the checks for %s yet. "+
			"Share changes with a coordinator’s computer, then try again.", d.personName(person))
	}
	for _, made := range list {
		if c.OnlyNewer && (made.on.IsZero() || made.on >= c.On) {
			c.Checks &^= made.check
		}
	}
	before := list.String()
	homes, err := c.homes(d, person, list)
	if err != nil {
		return err
	}
	if c.Withdraw {
		c.On = 0
	}
	if len(c.People) > 1 && !p.Roles.Has(core.RoleHost) && len(d.roomsOf(person)) == 0 {
		c.Checks &^= CheckHome | CheckHousehold // or a volunteer's first room would count as visited
	}
	for _, check := range c.Checks.Each() {
		places := []place{{}}
		if check == CheckHome {
			places = homes
		}
		for _, at := range places {
			if check == CheckHome && c.answersChange(d, p) {
				list = list.set(check, at, 0) // so that the same date is recorded again
			}
			list = list.set(check, at, c.On)
		}
	}
	if list.String() != before {
		d.writeChecks(p, list)
	}
	return nil
}

// answersChange reports whether a visit is being recorded for a host who has a [ChangedHome].
func (c Approve) answersChange(d *desk, host *core.Person) bool {
	return !c.Room.IsZero() && len(d.changedHomes(func(p *core.Person) bool { return p == host })) > 0
}

// homes returns the places that a home check applies to.
func (c Approve) homes(d *desk, person core.ID, list checkList) (places []place, _ error) {
	rooms := privateRooms(d.roomsOf(person))
	if !c.Room.IsZero() {
		rooms = slices.DeleteFunc(rooms, func(r command.RoomPlace) bool { return r.ID != c.Room })
		if len(rooms) == 0 {
			return nil, core.Errorf(core.Invalid, "Select one of %s’s own rooms.", d.personName(person)).On("room")
		}
	}
	var homes []place
	for _, r := range rooms {
		places, homes = with(places, placeOf(r), d.houseOf(r)), with(homes, placeOf(r))
	}
	if len(homes) > 1 && c.Checks&CheckHome != 0 && !c.AllHomes && !c.Withdraw {
		return nil, core.Errorf(core.Refused, "%s has %d homes, and each home needs its own visit. Record this host’s checks separately, "+
			"and select the home that was visited (in settlectl, use --room).", d.personName(person), len(homes))
	}
	for _, made := range list { // an earlier visit may be recorded under another name for the same home
		same := c.Room.IsZero() || d.isAt(rooms[0], made.place)
		if c.Withdraw && made.check == CheckHome && same && !slices.Contains(places, made.place) {
			places = append(places, made.place)
		}
	}
	if len(places) == 0 {
		return []place{{}}, nil
	}
	return places, nil
}

// privateRooms returns the rooms that need their host to be approved.
func privateRooms(rooms []command.RoomPlace) []command.RoomPlace {
	return slices.DeleteFunc(slices.Clone(rooms), func(r command.RoomPlace) bool {
		return r.Supply != core.SupplyHome || r.State == core.RoomRetired
	})
}

// isAt reports whether a room is in a place that was visited. A home whose postcode has changed is a new one.
func (d *desk) isAt(r command.RoomPlace, visited place) bool {
	if house := d.houseOf(r); house != placeOf(r) {
		return visited == house
	}
	if visited.id.IsZero() {
		rooms := d.roomsOf(r.Host)
		first := slices.IndexFunc(rooms, func(x command.RoomPlace) bool { return x.Supply == core.SupplyHome })
		return first >= 0 && placeOf(rooms[first]) == placeOf(r)
	}
	return visited.outcode == r.Outcode && (visited.id == r.Home || visited.id == r.ID)
}
