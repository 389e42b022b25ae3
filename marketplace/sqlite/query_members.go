package sqlite

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
)

// Me implements [query.Queries].
func (s *Store) Me(ctx context.Context) (command.Me, error) {
	var me command.Me
	err := s.askEvenIfRemoved(ctx, func(a *asking) error {
		me.Actor, me.Rehearsal, me.Removed = a.me, a.sys.Rehearsal, a.removed
		text, err := a.s.text(ctx, a.querier, a.sys.Founded)
		if err != nil {
			return err
		}
		me.System = text[core.FieldTitle]
		if me.Name, err = a.person(ctx, a.me.Person); err != nil {
			return err
		}
		if me.AlwaysOn, err = members.IsComputer(trialView{ctx, a}, a.me.Person, me.Name); err != nil {
			return err
		}
		if me.OneTrust, err = a.hasOneTrust(ctx); err != nil {
			return err
		}
		me.OrgName, err = a.org(ctx, a.me.Org)
		return err
	})
	return me, err
}

func (a *asking) hasOneTrust(ctx context.Context) (bool, error) {
	for _, person := range a.sys.Persons {
		if person.Org != a.me.Org {
			return false, nil
		}
	}
	var others bool
	_, err := one(ctx, a, `SELECT EXISTS (SELECT 1 FROM room WHERE host_org < ?1) OR EXISTS (SELECT 1 FROM room WHERE host_org > ?1)
		OR EXISTS (SELECT 1 FROM arrival WHERE org <> ?1)`, []any{a.me.Org}, &others)
	return !others, err
}

// Organisations implements [query.Queries]: by name.
func (s *Store) Organisations(ctx context.Context) ([]members.OrgRow, error) {
	rows := []members.OrgRow{}
	err := s.askEvenIfRemoved(ctx, func(a *asking) error {
		for _, code := range slices.Sorted(maps.Keys(a.sys.Orgs)) {
			name, err := a.org(ctx, code)
			if err != nil {
				return err
			}
			o := *a.sys.Orgs[code]
			o.Successors = slices.Clone(o.Successors)
			rows = append(rows, members.OrgRow{Org: o, NameText: name, KeptDays: a.sys.Retention(o.Code)})
		}
		return nil
	})
	slices.SortStableFunc(rows, func(a, b members.OrgRow) int {
		return strings.Compare(strings.ToLower(a.NameText), strings.ToLower(b.NameText))
	})
	return rows, err
}

// Members implements [query.Queries]: by name.
func (s *Store) Members(ctx context.Context) ([]query.MemberRow, error) {
	rows := []query.MemberRow{}
	err := s.askEvenIfRemoved(ctx, func(a *asking) error {
		devices := map[core.ID][]core.Device{}
		for _, d := range a.sys.Devices {
			devices[d.Person] = append(devices[d.Person], *d)
		}
		merges, err := storeIndex{ctx, a}.Merges()
		if err != nil {
			return err
		}
		for id, p := range a.sys.Persons {
			if a.removed && id != a.me.Person || merges.Kept(id) != id {
				continue
			}
			name, err := a.person(ctx, id)
			if err != nil {
				return err
			}
			duplicates, err := a.duplicatesOf(ctx, merges, id)
			if err != nil {
				return err
			}
			slices.SortFunc(devices[id], func(x, y core.Device) int { return slices.Compare(x.ID[:], y.ID[:]) })
			former, err := p.FormerNames(trialView{ctx, a}.Text)
			if err != nil {
				return err
			}
			isComputer, err := members.IsComputer(trialView{ctx, a}, id, name)
			if err != nil {
				return err
			}
			person := *p
			person.Terms = slices.Clone(p.Terms)
			rows = append(rows, query.MemberRow{
				Person: person, Name: name, Devices: devices[id], This: id == a.me.Person, Duplicates: duplicates,
				AlwaysOn: isComputer, FormerNames: former,
			})
		}
		return nil
	})
	slices.SortFunc(rows, func(a, b query.MemberRow) int {
		if c := strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)); c != 0 {
			return c
		}
		return slices.Compare(a.Person.ID[:], b.Person.ID[:])
	})
	return rows, err
}

// guardians returns the names of an organisation's Freedom to Speak Up guardians, sorted.
func (a *asking) guardians(ctx context.Context, org string) ([]string, error) {
	var names []string
	for id, p := range a.sys.Persons {
		if p.Org != org || a.sys.HasLeft(id, core.RoleGuardian) {
			continue
		}
		name, err := a.person(ctx, id)
		if err != nil {
			return nil, err
		}
		if name != "" {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names, nil
}

// Computers returns all current and former devices in the order of joining. It includes those that wait because their
// invitation was used twice, and those that are excluded because their predecessor was revoked.
func (s *Store) Computers(ctx context.Context) ([]query.ComputerRow, error) {
	rows := []query.ComputerRow{}
	err := s.askEvenIfRemoved(ctx, func(a *asking) error {
		lost := a.sys.Lost()
		for _, d := range a.sys.Devices {
			rows = append(rows, query.ComputerRow{Device: d.ID, Person: d.Person, Revoked: d.Revoked, Lost: d.Revoked && lost[d.Person] == d.ID})
		}
		for _, i := range a.sys.Invitations {
			for _, id := range i.Uses {
				if a.sys.Devices[id] == nil {
					rows = append(rows, query.ComputerRow{Device: id})
				}
			}
		}
		for _, id := range a.sys.Disowned() {
			rows = append(rows, query.ComputerRow{Device: id, Revoked: true})
		}
		named := a.sys.NamedNodes(a.today)
		// Whoever runs a trust's always-on computer has to see which computers reach it.
		isNode := slices.ContainsFunc(named, func(n core.NamedNode) bool { return n.Device == a.self })
		activities, err := a.activities(ctx)
		for n := range rows {
			r, of := &rows[n], activities[rows[n].Device]
			r.Here = r.Device == a.self && !a.self.IsZero()
			r.Named = slices.ContainsFunc(named, func(n core.NamedNode) bool { return n.Device == r.Device })
			r.Joined, r.Seen, r.AlwaysOn = of.joined, of.last, of.alwaysOn
			if !isNode && a.hidesLastSeen(r.Person, r.AlwaysOn || r.Named) {
				r.Seen, r.SeenHidden = 0, true
			}
		}
		return err
	})
	slices.SortFunc(rows, func(x, y query.ComputerRow) int {
		return cmp.Or(cmp.Compare(x.Joined, y.Joined), slices.Compare(x.Device[:], y.Device[:]))
	})
	return rows, err
}

// activity is when a device wrote its first entry, and the latest of its entries, connections and receipts.
type activity struct {
	joined, last core.Instant
	alwaysOn     bool
}

// activities returns the activity of every device, with two statements however many there are.
func (a *asking) activities(ctx context.Context) (map[core.DeviceID]activity, error) {
	all := make(map[core.DeviceID]activity, len(a.sys.Devices))
	err := a.each(ctx, `SELECT d.key, e.clock, d.clock FROM device d CROSS JOIN entry e ON e.id = (d.id << 40) + 1`, nil, func(scan scanner) error {
		var id core.DeviceID
		var first, newest core.Clock
		err := scan(&id, &first, &newest)
		of := activity{joined: first.Instant()}
		if id != a.self && newest.Instant() <= a.now {
			of.last = newest.Instant()
		}
		all[id] = of
		return err
	})
	if err != nil {
		return nil, err
	}
	return all, a.each(ctx, `SELECT device, max(at), max(always_on) FROM (SELECT device, at, always_on FROM address
		UNION ALL SELECT unhex(substr(key, length(:settingReceipt) + 1)), min(value ->> '$.What.Heard', :now), 0
			FROM setting WHERE key BETWEEN :settingReceipt AND :settingReceipt || 'g' AND json_valid(value))
		GROUP BY device`, params{"settingReceipt": settingReceipt, "now": a.now}.Args(), func(scan scanner) error {
		var id core.DeviceID
		var contact core.Instant
		var alwaysOn bool
		err := scan(&id, &contact, &alwaysOn)
		all[id] = activity{all[id].joined, max(all[id].last, contact), alwaysOn}
		return err
	})
}

// KeptRooms returns the rooms whose calendar a device keeps, by outcode, rent and id. It includes rooms that were
// handed to the device and that it has not started to keep.
func (s *Store) KeptRooms(ctx context.Context, device core.DeviceID) ([]rooms.RoomRow, error) {
	rows := []rooms.RoomRow{}
	err := s.ask(ctx, func(a *asking) error {
		if err := a.requireKeeper(device); err != nil {
			return err
		}
		var w where
		w.and("r.keeper = ? AND r.state <> ?", device, core.RoomRetired)
		var n int
		_, err := one(ctx, a, "SELECT count(*) FROM room r"+w.String(), w.args, &n)
		if err == nil && n > 0 {
			rows, err = a.rooms(ctx, w, n, 0)
		}
		for i, r := range rows { // a registrar takes over every calendar, including those of rooms that they cannot open
			if err := a.requireRoom(ctx, r.Room); core.CodeOf(err) == core.NotAllowed {
				rows[i] = rooms.RoomRow{Room: r.Room, Title: "Room that you cannot view", CalendarHidden: true}
			} else if err != nil {
				return err
			}
		}
		return err
	})
	return rows, err
}

// mayKeep returns a superset of the rooms and offers that a device keeps: those that it wrote to and those that name
// it. A new keeper may not have written anything yet.
func mayKeep(ctx context.Context, q querier, device core.DeviceID, number int64) ([]core.ID, error) {
	return collectColumn[core.ID](ctx, q, `SELECT subject FROM aggregate WHERE kind IN (?, ?) AND id IN
		(SELECT aggregate FROM entry WHERE id BETWEEN ? AND ? UNION ALL SELECT aggregate FROM entry WHERE instr(body, ?)) ORDER BY id`,
		[]any{core.AggregateRoom, core.AggregateOffer, rowID(number, 0), rowID(number, maxSeq), device})
}

// Invitations returns every invitation that a device can use or has used, the latest first.
func (s *Store) Invitations(ctx context.Context) ([]query.InvitationRow, error) {
	rows := []query.InvitationRow{}
	tries, err := s.tries(ctx)
	if err != nil {
		return nil, err
	}
	err = s.ask(ctx, func(a *asking) error {
		for _, i := range slices.Backward(a.sys.Invitations) {
			if i.Person != a.me.Person && !a.seesAll(visibility.Access) {
				continue
			}
			r := query.InvitationRow{Invitation: i, State: i.StateAt(a.now), Again: triesOf(tries, i.Ref)}
			r.Uses = slices.Clone(i.Uses)
			if p := a.sys.Persons[i.Person]; p != nil {
				r.Org, r.Roles = p.Org, p.Roles
			}
			var err error
			if r.Name, err = a.person(ctx, i.Person); err != nil {
				return err
			}
			if r.ByName, err = a.person(ctx, i.By); err != nil {
				return err
			}
			rows = append(rows, r)
		}
		return nil
	})
	return rows, err
}

// maxAudit is how many entries the audit shows.
const maxAudit = 1000

// Audit implements [query.Queries]: the latest first, at most 1,000.
func (s *Store) Audit(ctx context.Context) ([]query.AuditRow, error) {
	rows := []query.AuditRow{}
	err := s.askEvenIfRemoved(ctx, func(a *asking) error {
		if err := a.each(ctx, "SELECT id, hash, body, outcome, why FROM entry WHERE outcome <> {outcome: applied} ORDER BY clock DESC, id DESC LIMIT ?", []any{maxAudit},
			func(scan scanner) error {
				e, err := scanEntry(ctx, a.querier, scan)
				if err != nil {
					return err
				}
				rows = append(rows, query.AuditRow{
					Verdict: core.Verdict{Ref: e.entry.Ref, Outcome: e.outcome, Why: e.why},
					Kind:    e.entry.Kind, At: e.entry.Clock.Instant(), Subject: e.entry.Subject,
				})
				return nil
			}); err != nil {
			return err
		}
		for i := range rows {
			_, author := a.sys.StandingOf(rows[i].Ref)
			if author.Person != a.me.Person && !a.seesAll(visibility.Access) {
				rows[i].Ref, rows[i].Subject, rows[i].By = core.Ref{}, core.ID{}, "Another member"
				continue
			}
			var err error
			if rows[i].By, err = a.person(ctx, author.Person); err != nil {
				return err
			}
		}
		return nil
	})
	return rows, err
}

// PeopleErased returns a count that rises whenever a member or an arrival is erased.
func (s *Store) PeopleErased(ctx context.Context) (count int, _ error) {
	const query = `SELECT (SELECT count(*) FROM member_erased) +
		(SELECT count(*) FROM arrival_access a CROSS JOIN entry e ON e.id = a.entry WHERE instr(e.body, ?))`
	err := s.ask(ctx, func(a *asking) error {
		return a.each(ctx, query, []any{[]byte(core.ArrivalErased{}.Kind())}, func(scan scanner) error { return scan(&count) })
	})
	return count, err
}
