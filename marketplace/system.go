package marketplace

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// HasLeft reports whether a person has lost a role, or their last device was revoked because they left. A zero role
// means all roles. It returns false for an unknown person.
func (s *System) HasLeft(person ID, as Roles) bool {
	p := s.Persons[person]
	return p != nil && (p.Roles == 0 || as != 0 && !p.Roles.Has(as) || p.left && !p.present)
}

// Affairs lists the people and organisations that somebody is responsible for today.
type Affairs struct {
	People []ID     // whose rooms and offers, the person themselves first
	Orgs   []string // whose newcomers, and whose rooms without a host
	// Unled lists the organisations without a lead, for which the person must name one.
	Unled []string
	// Covered lists those of Orgs whose leads are all kept from a guest. Only [AffairsOf] sets it.
	Covered []string
}

// AffairsOf is [System.StandsFor] for a view's user today. A coordinator also covers each trust whose leads are all kept
// from a guest by a stop, because that guest's tasks and details would otherwise be passed to nobody.
func AffairsOf(v View) Affairs {
	sys, today := v.System(), DateOf(v.Now())
	all := sys.StandsFor(v.Actor(), today)
	if !v.Actor().Roles.Has(RoleCoordinator) {
		return all
	}
	if kept := v.Index().Safeguards().KeptFromGuests(v); len(kept) > 0 {
		led, _ := sys.ledOrgs(today, kept)
		all.Covered = slices.DeleteFunc(sys.codes(), func(code string) bool {
			return led[sys.OrgOn(code, today)] || slices.Contains(all.Orgs, code)
		})
		all.Orgs = append(all.Orgs, all.Covered...)
	}
	return all
}

// ledOrgs returns the current codes of the organisations that have an active lead or coordinator, other than some people.
// It also reports whether there is such a coordinator.
func (s *System) ledOrgs(on Date, except []ID) (led map[string]bool, coordinated bool) {
	led = map[string]bool{}
	for id, p := range s.Persons {
		if p.present && p.Roles.Has(RoleLead|RoleCoordinator) && !slices.Contains(except, id) {
			led[s.OrgOn(p.Org, on)] = true
			coordinated = coordinated || p.Roles.Has(RoleCoordinator)
		}
	}
	return led, coordinated
}

// StandsFor returns whom the actor is responsible for on a date. Leads act for people of their organisation who have no
// device or have left. Coordinators, or else registrars, cover organisations without a lead. So somebody is always
// responsible.
func (s *System) StandsFor(a Actor, on Date) Affairs {
	if a.Person.IsZero() {
		return Affairs{}
	}
	all := Affairs{People: []ID{a.Person}}
	led, coordinated := s.ledOrgs(on, nil)
	mine := s.OrgOn(a.Org, on)
	answers := a.Roles.Has(RoleLead | RoleCoordinator)
	steps := a.Roles.Has(RoleCoordinator) || !coordinated && a.Roles.Has(RoleRegistrar)
	for _, code := range s.codes() {
		switch now := s.OrgOn(code, on); {
		case answers && now == mine:
			all.Orgs = append(all.Orgs, code)
		case steps && !led[now]:
			all.Unled = append(all.Unled, code)
		}
	}
	if a.Roles.Has(RoleCoordinator) { // a registrar alone can only name somebody
		all.Orgs = append(all.Orgs, all.Unled...)
	}
	if len(all.Orgs) == 0 {
		return all
	}
	for id, p := range s.Persons {
		if id != a.Person && (!p.present || p.Roles == 0) && slices.Contains(all.Orgs, p.Org) {
			all.People = append(all.People, id)
		}
	}
	slices.SortFunc(all.People[1:], func(x, y ID) int { return slices.Compare(x[:], y[:]) })
	return all
}

// codes returns every organisation that is recorded or that somebody belongs to, in order.
func (s *System) codes() []string {
	all := make([]string, 0, len(s.Orgs))
	for code := range s.Orgs {
		all = append(all, code)
	}
	for _, p := range s.Persons {
		all = append(all, p.Org)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// RingFor returns the newest ring of an audience that is not replaced.
func (s *System) RingFor(a Audience) (Ring, bool) {
	for _, v := range slices.Backward(s.Rings) {
		if r := v; r.For == a && !r.Replaced {
			return r, true
		}
	}
	return Ring{}, false
}

// Founding is what a system is founded with. Keys and the nonce come from whoever makes them; the rest from a person
// and from reference data.
type Founding struct {
	System    string // the system's name
	Person    string // the founder's name
	Org       string // ODS code of the founder's organisation
	Roles     Roles  // the founder always becomes registrar and coordinator too, because a system needs both
	Rehearsal bool

	Device    DeviceID
	Nonce     [16]byte
	Roots     [][32]byte
	Recipient [32]byte

	Orgs []RecordOrganisation
	Cap  SetCap // no policy without areas
}

// Check validates the user's input for founding a system.
func (f Founding) Check() error {
	if _, err := needed("name of the system", f.System, MaxName); err != nil {
		return err
	}
	if _, err := needed("name", f.Person, MaxName); err != nil {
		return err
	}
	if !validOrgCode(f.Org) {
		return badOrgCode(f.Org)
	}
	if !slices.ContainsFunc(f.Orgs, func(o RecordOrganisation) bool { return o.Code == f.Org }) {
		return Errorf(Invalid, "There is no organisation with the code %s in the list. Choose one of the %d organisations listed.", clip(f.Org), len(f.Orgs)).On("org")
	}
	return nil
}

// FoundingDrafts returns the first entries of a system: the founding fact, whose text names the system (FieldTitle) and
// the founder (FieldName), the organisations and the first cap policy. Rings need keys: the store adds them.
func FoundingDrafts(f Founding) []Draft {
	system := SubjectOf(Ref{Device: f.Device, Seq: 1})
	drafts := []Draft{{
		Fact: &SystemFounded{
			Nonce: f.Nonce, Rehearsal: f.Rehearsal, Roots: f.Roots, Org: f.Org,
			Roles: f.Roles | RoleRegistrar | RoleCoordinator, Recipient: f.Recipient,
		},
		Private: Private{Text: map[Field]string{FieldTitle: f.System, FieldName: f.Person}},
	}}
	for _, o := range f.Orgs {
		drafts = append(drafts, o.draft(system))
	}
	if len(f.Cap.Areas) > 0 {
		drafts = append(drafts, f.Cap.drafts(system, Ref{Device: f.Device, Seq: uint64(len(drafts)) + 1})...)
	}
	return drafts
}

// ActorOf returns the actor for a device's next entry. ok is false unless the device is an active member.
func (s *System) ActorOf(device DeviceID) (a Actor, ok bool) {
	const next = ^uint64(0)
	standing, a := s.StandingOf(Ref{Device: device, Seq: next})
	return a, standing == StandingMember
}

// ChangedDevices returns, in no order, the devices whose rights differ between the two states. The aggregates that they
// wrote to must be folded again. It returns all devices if an organisation's end or successors changed, or a cap
// version lost its effect.
func ChangedDevices(before, after *System) []DeviceID {
	rules := !maps.EqualFunc(before.Orgs, after.Orgs, sameSuccession) || before.hasCapBeyond(after)
	var changed []DeviceID
	all := union(before, after)
	maps.Copy(all, before.candidates)
	maps.Copy(all, after.candidates)
	for id := range all {
		if rules || !before.judgesAlike(after, id) {
			changed = append(changed, id)
		}
	}
	return changed
}

// hasCapBeyond reports whether s has a cap version that o lacks. The opposite case voids nothing, because entries that
// need a missing version wait.
func (s *System) hasCapBeyond(o *System) bool {
	return slices.ContainsFunc(s.Caps, func(c Cap) bool {
		_, ok := o.CapByRef(c.Ref)
		return !ok
	})
}

// Known returns every device that membership entries name, including revoked ones, in no order.
func (s *System) Known() []DeviceID { return slices.Collect(maps.Keys(union(s, s))) }

func sameSuccession(a, b *Org) bool {
	return a.ValidTo == b.ValidTo && slices.Equal(a.Successors, b.Successors)
}

func union(a, b *System) map[DeviceID]bool {
	all := map[DeviceID]bool{}
	for _, s := range []*System{a, b} {
		for id := range s.Devices {
			all[id] = true
		}
		for id := range s.cuts {
			all[id] = true
		}
		for id := range s.refused {
			all[id] = true
		}
	}
	return all
}

func (s *System) judgesAlike(o *System, id DeviceID) bool {
	cutS, isCutS := s.cuts[id]
	cutO, isCutO := o.cuts[id]
	if cutS != cutO || isCutS != isCutO || s.reaches[id] != o.reaches[id] || s.refused[id] != o.refused[id] || s.candidates[id] != o.candidates[id] {
		return false
	}
	ds, do := s.Devices[id], o.Devices[id]
	if ds == nil || do == nil {
		return ds == do
	}
	if ds.Person != do.Person {
		return false
	}
	ps, po := s.Persons[ds.Person], o.Persons[do.Person]
	if ps == nil || po == nil {
		return ps == po
	}
	same := func(t, u Term) bool {
		untilT, okT := t.Until[id]
		untilU, okU := u.Until[id]
		return t.Org == u.Org && t.Roles == u.Roles && untilT == untilU && okT == okU && t.held[id] == u.held[id] && t.heard[id] == u.heard[id]
	}
	return slices.EqualFunc(ps.Terms, po.Terms, same) && slices.EqualFunc(ps.voidTerms, po.voidTerms, same)
}

// Nodes returns the active always-on devices, sorted by id.
func (s *System) Nodes() []Node {
	return slices.DeleteFunc(slices.Clone(s.nodes), func(n Node) bool {
		_, ok := s.ActorOf(n.Device)
		return !ok
	})
}

// MaxNodeAddresses limits the addresses that a node announces.
const MaxNodeAddresses = 8

// reannounceAfter is the interval at which a node repeats its announcement, to show that it still exists.
const reannounceAfter = 30 * 24 * time.Hour

// PlaceNode announces the addresses of this always-on device. It writes nothing if they were announced recently.
type PlaceNode struct {
	Addresses []string // as host:port, the best first
}

// Decide implements [Command].
func (c PlaceNode) Decide(v View) ([]Draft, error) {
	said := strings.Join(c.Addresses[:min(len(c.Addresses), MaxNodeAddresses)], " ")
	if said == "" {
		return nil, nil
	}
	for _, n := range v.System().nodes {
		if n.Device != v.Actor().Device || v.Now().Sub(n.At.Time()) > reannounceAfter {
			continue
		}
		if text, err := v.Text(n.Placed); err != nil || text[FieldAddress] == said {
			return nil, err
		}
	}
	return []Draft{{Fact: &NodePlaced{}, Private: Private{Text: map[Field]string{FieldAddress: said}}}}, nil
}

// The clock offsets above which the user is warned, and above which commands with a deadline ask first.
const (
	clockWarnAbove = 5 * time.Minute
	clockAskAbove  = time.Hour
	clockHeldAbove = 24 * time.Hour // other computers hold back entries that are further ahead
)

// ClockOff says how this computer's clock differs from those of others. The zero value is a clock that is right.
type ClockOff struct {
	Ahead time.Duration // negative: behind
	Sure  bool          // at least two others agree; otherwise the other's clock may be the wrong one
}

// JudgeClock estimates this clock's error from its offsets to several peers.
func JudgeClock(ahead []time.Duration) ClockOff {
	near := func(to time.Duration) (n int) {
		for _, a := range ahead {
			if (a - to).Abs() <= clockWarnAbove {
				n++
			}
		}
		return n
	}
	var off ClockOff
	most := near(0)
	for _, a := range slices.Sorted(slices.Values(ahead)) {
		if a.Abs() <= clockWarnAbove {
			continue
		}
		if n := near(a); n > most {
			most, off = n, ClockOff{Ahead: a.Round(time.Minute), Sure: n > near(0)+1}
		}
	}
	return off
}

// Sentence returns the warning for the user, or "" if the clock is right.
func (c ClockOff) Sentence() string {
	is, relation := "fast", "ahead of"
	if c.Ahead < 0 {
		is, relation = "slow", "behind"
	}
	switch {
	case c.Ahead == 0:
		return ""
	case c.Sure:
		return fmt.Sprintf("This computer's clock is %s %s. Set it to the correct time.", roughly(c.Ahead.Abs()), is)
	}
	return fmt.Sprintf("The time on this computer is %s %s the time on another computer. Check which one is correct.", roughly(c.Ahead.Abs()), relation)
}

// Consequence says why the difference matters, or "" if the clock is right.
func (c ClockOff) Consequence() string {
	switch {
	case c.Ahead == 0:
		return ""
	case c.Ahead > clockHeldAbove:
		return "Until the date is corrected, your changes may not count on other computers. This includes safety reports, " +
			"so phone about anything urgent. Some details may also be hidden."
	}
	return "Settle uses this computer’s clock to work out deadlines."
}

// roughly returns a duration in the largest unit of which it has about two or more.
func roughly(d time.Duration) string {
	const day = 24 * time.Hour
	unit, name := time.Minute, "minutes"
	switch {
	case d >= 700*day:
		unit, name = 365*day, "years"
	case d >= 2*day:
		unit, name = day, "days"
	case d >= 2*time.Hour:
		unit, name = time.Hour, "hours"
	}
	return fmt.Sprintf("%d %s", d.Round(unit)/unit, name)
}

// Endangers reports whether the clock is far enough off to matter to a command: one that sets a deadline or has to meet one.
// A clock that is over a day fast endangers every command.
func (c ClockOff) Endangers(command Command) bool {
	if c.Ahead > clockHeldAbove {
		return true
	}
	switch command := command.(type) {
	case RequestBooking, AddGuest, AcceptBooking, ConfirmBooking, ProposeChange, AnswerChange, CallHosts, AcceptExpired, BookOwnRoom,
		BookByPhone, BookCurrentStay, CorrectBooking, AskVolunteer, AnswerPairing, AcceptPairing, interface{ SetsDeadline() }:
		return c.Ahead.Abs() > clockAskAbove
	case Batch:
		return slices.ContainsFunc(command.Commands, c.Endangers)
	}
	return false
}
