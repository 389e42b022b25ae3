package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// How [safety.KeptAwayRule] applies to what this computer writes. query_mask.go applies it to what is shown.

// settingHeldBack is set once a duty has been left undone because of a stop or an unconfirmed computer.
const settingHeldBack = "duties.held_back"

// limits returns who must be kept from each draft.
func (w *logWriter) limits(ctx context.Context, drafts []core.Draft) ([]safety.DraftLimit, error) {
	v := &view{ctx: ctx, t: w.t, w: w}
	rule, err := safety.Guards{}.KeptAway(v)
	if err != nil {
		return nil, err
	}
	limits, err := rule.Limits(v, v.index(), drafts)
	for i := 0; i < len(drafts) && err == nil; i++ {
		switch drafts[i].Fact.(type) {
		case *core.LeadsNoted, *core.RecordNoted:
		default:
			continue
		}
		var unconfirmed map[core.DeviceID]core.ID
		unconfirmed, err = safety.Guards{}.UnconfirmedComputers(v)
		for id := range unconfirmed { // one in the author's name would be added as a reader
			if !slices.ContainsFunc(drafts[i].Private.Seal, func(s core.Seal) bool { return slices.Contains(s.Devices, id) }) {
				limits[i].Without = append(limits[i].Without, id)
			}
		}
	}
	return limits, err
}

// sealCommand returns the private parts of a command's drafts.
func (w *logWriter) sealCommand(ctx context.Context, drafts []core.Draft) ([][]byte, error) {
	limits, err := w.limits(ctx, drafts)
	for i := 0; i < len(drafts) && err == nil; i++ {
		err = limits[i].Refusal(drafts[i])
	}
	if err != nil {
		return nil, err
	}
	return w.sealer.private(ctx, drafts, limits)
}

// RefusalOf lets a batch skip a command that sealCommand would refuse, and save the others.
func (v *view) RefusalOf(batch command.View, drafts []core.Draft) error {
	rule, err := safety.Guards{}.OrdersReceived(v)
	if err != nil || !rule.KeepsFromAnyone(v.Actor()) {
		return err
	}
	limits, err := rule.Limits(batch, v.index(), drafts)
	for i := 0; i < len(drafts) && err == nil; i++ {
		err = limits[i].Refusal(drafts[i])
	}
	return err
}

// allowedDuties drops the duties that must wait for a stop to end, and returns the limits of the rest.
func (w *logWriter) allowedDuties(ctx context.Context, drafts []core.Draft) (due []core.Draft, limits []safety.DraftLimit, _ error) {
	all, err := w.limits(ctx, drafts)
	for i, limit := range all {
		if !limit.Skips(drafts[i]) {
			due, limits = append(due, drafts[i]), append(limits, limit)
		}
	}
	if err == nil && len(due) < len(drafts) {
		err = w.t.set(ctx, settingHeldBack, "yes")
	}
	return due, limits, err
}

// retryHeldBack makes those duties due again.
func (t *tx) retryHeldBack(ctx context.Context) error {
	if held, err := one(ctx, t, "SELECT 1 FROM setting WHERE key = ?", []any{settingHeldBack}, nil); !held {
		return err
	}
	return errors.Join(t.exec(ctx, "DELETE FROM setting WHERE key = ?", settingHeldBack), t.oweAllDuties(ctx))
}

// confirmedOnly drops the unconfirmed computers from those that are to get a lead's own key, which opens every incident.
func (t *tx) confirmedOnly(ctx context.Context, me core.Actor, devices []*core.Device) ([]*core.Device, error) {
	unconfirmed, err := safety.Guards{}.UnconfirmedComputers(trialView{ctx, t.asking(me)})
	if len(unconfirmed) == 0 {
		return devices, err
	}
	devices = slices.DeleteFunc(devices, func(d *core.Device) bool { return !unconfirmed[d.ID].IsZero() })
	return devices, t.set(ctx, settingHeldBack, "yes")
}

// notKeptAway drops the computers of stopped people from those that are to get the leads' key. It would open all that was
// written between the stop and their appointment. New entries about other guests are still sealed to them.
func (t *tx) notKeptAway(ctx context.Context, me core.Actor, devices []*core.Device) ([]*core.Device, error) {
	rule, err := safety.Guards{}.KeptAway(trialView{ctx, t.asking(me)})
	if err != nil {
		return nil, err
	}
	allowed := slices.DeleteFunc(slices.Clone(devices), func(d *core.Device) bool {
		return d.Person != me.Person && rule.KeepsFromAnyone(core.Actor{Person: d.Person, Device: d.ID})
	})
	if len(allowed) < len(devices) {
		err = t.set(ctx, settingHeldBack, "yes")
	}
	return allowed, err
}

// labelledKeysDue passes the keys of labelled entries to the leads who may now read them.
func labelledKeysDue(v *view) (due []core.Draft, _ error) {
	if !v.Actor().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, nil
	}
	rule, err := safety.Guards{}.KeptAway(v)
	if err != nil || len(rule.Ended) == 0 { // there has never been a stop
		return nil, err
	}
	entries, err := entriesWhere(v.ctx, v.t, "id IN (SELECT entry FROM text WHERE field = ?) AND outcome = {outcome: applied}", safety.FieldSealLabel)
	lacking := map[*core.Device][]int64{}
	var devices []*core.Device
	for _, e := range entries {
		readers, err := missingReaders(v, rule, e)
		if err != nil {
			return nil, err
		}
		for _, d := range readers {
			if lacking[d] = append(lacking[d], e.row); len(lacking[d]) == 1 {
				devices = append(devices, d)
			}
		}
	}
	for _, d := range devices {
		passed, err := sumsPassedTo(v.ctx, v.t, d.ID)
		if err != nil {
			return nil, err
		}
		keys, err := fileKeys(v.ctx, v.index().a, lacking[d], passed, func(oplog.SealedBox) bool { return true })
		if err != nil {
			return nil, err
		}
		due = append(due, passKeys(d, keys)...)
	}
	return due, err
}

// missingReaders returns the computers that a labelled entry is meant for, but was not sealed to.
func missingReaders(v *view, rule *safety.KeptAwayRule, e storedEntry) (missing []*core.Device, _ error) {
	fields, err := v.Opened(e.entry.Ref)
	if err != nil || len(fields) == 0 {
		return nil, err
	}
	p, _, err := v.t.s.private(v.ctx, v.t, e.row)
	if err != nil {
		return nil, err
	}
	draft := core.Draft{Subject: e.entry.Subject, Fact: e.entry.Fact, Private: core.Private{Seal: []core.Seal{{Fields: fields}}}}
	limits, err := rule.Limits(v, v.index(), []core.Draft{draft})
	label, named := labelOf(p), readersIn(fields)
	if err != nil || !rule.Explains(label, limits[0]) {
		return nil, err
	}
	for _, box := range p.Sealed {
		named = append(named, box.Rings...)
	}
	for _, audience := range label.For {
		for _, d := range v.t.ringDevices(audience) {
			if d.ID != v.Actor().Device && !slices.Contains(limits[0].Without, d.ID) && !slices.Contains(named, identity.RingIDOf(d.Recipient)) {
				missing = append(missing, d)
			}
		}
	}
	return missing, nil
}

func labelOf(p oplog.Private) safety.SealLabel {
	return safety.ParseSealLabel(p.Text[uint(safety.FieldSealLabel)])
}

func isLabelled(p oplog.Private) bool { return p.Text[uint(safety.FieldSealLabel)] != "" }
