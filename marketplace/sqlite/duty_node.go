package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// orgsWithNode returns the organisations that have an active named node, and those of them whose node is another device.
func (t *tx) orgsWithNode() (all, elsewhere []string) {
	for org := range t.sys.Orgs {
		if node := t.sys.NodeOf(org, core.DateOf(t.now)); node.Active {
			if all = append(all, org); node.Device != t.meta.self {
				elsewhere = append(elsewhere, org)
			}
		}
	}
	return all, elsewhere
}

// wakeNodeDuties schedules what this device may owe a named node, or a host's new computer, after the system has changed.
func (t *tx) wakeNodeDuties(ctx context.Context) error {
	t.watchShares(ctx).everyone = true
	orgs, elsewhere := t.orgsWithNode()
	self := t.sys.Devices[t.meta.self]
	if self == nil || self.Revoked {
		return nil
	}
	t.dutySources[dutyKey{recordTurn, t.sys.ID}] = systemDuties{t.sys}
	if len(orgs) == 0 {
		return nil
	}
	a := &asking{querier: t}
	kept, err := a.ids(ctx, `SELECT id FROM (SELECT id, keeper, host_org AS org FROM room WHERE state <> {room: retired}
			UNION ALL SELECT id, keeper, org FROM offer WHERE state <> {offer: closed})
		WHERE keeper = ? AND org IN list(?) OR keeper IN ids(?)`,
		self.ID, list(elsewhere), list(t.sys.EarlierKeys(self.ID)))
	for i := 0; i < len(kept) && err == nil; i++ {
		if t.dutySources[dutyKey{recordTurn, kept[i]}] == nil {
			err = t.scheduleDuties(ctx, kept[i])
		}
	}
	t.watchAddresses(ctx).everyone = true
	return err
}

// wakeOwnRecords schedules the calendars and offers that this device keeps for its user, which may now be due to go to a lead.
func (t *tx) wakeOwnRecords(ctx context.Context, me core.Actor) error {
	t.contactChanged = false
	if me.Roles.Has(members.LeadRoles) {
		return nil
	}
	kept, err := (&asking{querier: t}).ids(ctx, `SELECT id FROM room WHERE host = :me AND +keeper = :device
		UNION ALL SELECT id FROM offer WHERE volunteer = :me AND +keeper = :device`, params{"me": me.Person, "device": me.Device})
	for i := 0; i < len(kept) && err == nil; i++ {
		if t.dutySources[dutyKey{recordTurn, kept[i]}] == nil {
			err = t.scheduleDuties(ctx, kept[i])
		}
	}
	return err
}

// addressDuties keeps a node's copies of email addresses up to date.
type addressDuties struct {
	ctx      context.Context // of the transaction
	t        *tx
	people   []core.ID
	everyone bool
}

func (t *tx) watchAddresses(ctx context.Context, people ...core.ID) *addressDuties {
	d, ok := t.dutySources[dutyKey{turn: addressTurn}].(*addressDuties)
	if !ok {
		d = &addressDuties{ctx: ctx, t: t}
		t.dutySources[dutyKey{turn: addressTurn}] = d
	}
	d.people = append(d.people, people...)
	t.contactChanged = t.contactChanged || len(people) > 0
	return d
}

// Duties implements dutySource.
func (d *addressDuties) Duties(v command.View) (due []core.Draft, err error) {
	var orgs []string
	if d.everyone {
		orgs, _ = d.t.orgsWithNode()
	}
	me := v.Actor()
	of := `c.person IN ids(?1)` // without the OR, SQLite reads only those people
	if len(orgs) > 0 {
		of += ` OR p.org IN list(?2)`
	}
	people, err := (&asking{querier: d.t}).ids(d.ctx, `SELECT DISTINCT c.person FROM member_contact c CROSS JOIN person p ON p.id = c.person
		WHERE (`+of+`) AND (p.id = ?3 OR ?4) ORDER BY 1`,
		list(d.people), list(orgs), me.Person, me.Roles.Has(core.RoleLead|core.RoleCoordinator))
	for _, person := range people {
		contact, err := members.ContactChoicesOf(v, person)
		if err != nil {
			return nil, err
		}
		copies, err := contact.Duties(v)
		if err != nil {
			return nil, err
		}
		erasures, err := d.eraseOrphans(person)
		if err != nil {
			return nil, err
		}
		due = append(append(due, copies...), erasures...)
	}
	return due, err
}

// eraseOrphans erases this device's copies of erased addresses. Members cannot erase what a lead's computer wrote.
func (d *addressDuties) eraseOrphans(person core.ID) (due []core.Draft, err error) {
	all, err := storeIndex{d.ctx, &asking{querier: d.t}}.Contacts(person)
	for _, e := range all {
		f, ok := e.Fact.(*core.AddressCopied)
		if !ok || e.Ref.Device != d.t.meta.self {
			continue
		}
		orphan, err := isErased(d.ctx, d.t, f.Of)
		done := true
		if orphan && err == nil {
			done, err = isErased(d.ctx, d.t, e.Ref)
		}
		if err != nil {
			return nil, err
		}
		if !done {
			due = append(due, core.Draft{Fact: &core.PartsErased{Refs: []core.Ref{e.Ref}}})
		}
	}
	return due, err
}

func isErased(ctx context.Context, q querier, ref core.Ref) (bool, error) {
	row, err := entryRow(ctx, q, ref)
	if err != nil {
		return false, err
	}
	return isDeleted(ctx, q, row)
}
