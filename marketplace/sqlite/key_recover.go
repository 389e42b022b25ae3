package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Recover uses the recovery file to make this device's user a registrar, for when no registrar can. The root key admits
// a temporary device that joins as a registrar, changes the user's roles and removes itself. Recover fails with Refused
// if the user is already a registrar or the store is partial, with Invalid if the file does not fit, and with NotAMember if
// this device is not a member.
func (s *Store) Recover(ctx context.Context, file, passphrase string) error {
	return s.RecoverFrom(ctx, file, passphrase, core.DeviceID{}, 0)
}

// RecoverFrom is like Recover, but first removes a stolen device as of a time, which voids all that it wrote since. The
// temporary device joins as the stolen device's owner, who may always remove it.
func (s *Store) RecoverFrom(ctx context.Context, file, passphrase string, stolen core.DeviceID, since core.Instant) error {
	rec, err := identity.ReadRecovery(file, passphrase)
	if err != nil {
		return recoveryUnread(err)
	}
	if rec.IsReplacement() {
		return errReplacementAppointsNobody
	}
	if err := s.recoverWith(ctx, rec, stolen, since); err != nil {
		return err
	}
	// Only a reminder to look for the file depends on this.
	_ = accesslog.Export{File: accesslog.RecoveryFile}.Record(ctx, s)
	return nil
}

func (s *Store) recoverWith(ctx context.Context, rec identity.Recovery, stolen core.DeviceID, since core.Instant) error {
	return s.write(ctx, func(t *tx) error {
		if rec.System != t.meta.system {
			return core.Errorf(core.Invalid, "This recovery file is for another system. "+
				"Use the file that was created when this system was set up.")
		}
		if t.meta.partial { // it lacks the stolen computer's log, and so would void all its work
			return core.Errorf(core.Refused, "You cannot use the recovery file here, because this computer only holds your own records. "+
				"Use it on a lead’s, coordinator’s or always-on computer, or restore a backup from one of those.")
		}
		if !stolen.IsZero() {
			if err := t.removeStolen(ctx, rec, stolen, since); err != nil {
				return err
			}
		}
		me, ok := t.sys.ActorOf(t.meta.self)
		switch {
		case !ok:
			return errReadOnlyCopy
		case me.Roles.Has(core.RoleRegistrar) && !stolen.IsZero():
			return nil
		case me.Roles.Has(core.RoleRegistrar):
			return core.Errorf(core.Refused, "You are already a registrar, so you can invite and remove people.")
		}
		if err := t.nameRegistrar(ctx, rec, me); err != nil {
			return err
		}
		if now, _ := t.sys.ActorOf(t.meta.self); !now.Roles.Has(core.RoleRegistrar) {
			return core.Errorf(core.Invalid, "This recovery file does not work for this system. "+
				"Use the file that was created when the system was set up.")
		}
		return nil
	})
}

// nameRegistrar writes the log by which the recovery file makes somebody a registrar.
func (t *tx) nameRegistrar(ctx context.Context, rec identity.Recovery, me core.Actor) error {
	p := &proof{root: rec}
	for id, person := range t.sys.Persons { // any registrar will do; the lowest id makes it deterministic
		if person.Roles.Has(core.RoleRegistrar) && (p.person.IsZero() || slices.Compare(id[:], p.person[:]) < 0) {
			p.person = id
		}
	}
	if p.person.IsZero() {
		return core.Errorf(core.Refused, "This system has never had a registrar, so there is no registrar "+
			"access to recover. Set up a new system.")
	}
	until := []core.Ref{}
	for id, other := range t.sys.Devices {
		if other.Person == me.Person && !other.Revoked {
			log, err := t.findLog(ctx, id)
			if err != nil {
				return err
			}
			until = append(until, core.Ref{Device: id, Seq: log.tip.Seq})
		}
	}
	slices.SortFunc(until, core.Ref.Compare)
	return t.rootAct(ctx, p, func(core.Ref) []core.Draft {
		return []core.Draft{{Subject: t.sys.ID, Fact: &core.MemberRoles{Person: me.Person, Org: me.Org, Roles: me.Roles | core.RoleRegistrar, Until: until}}}
	})
}

// removeStolen writes the log by which the recovery file removes a computer.
func (t *tx) removeStolen(ctx context.Context, rec identity.Recovery, stolen core.DeviceID, since core.Instant) error {
	d := t.sys.Devices[stolen]
	if d == nil || stolen == t.meta.self {
		return core.Errorf(core.NotFound, "You can only remove another computer that has joined this system. "+
			"Choose one from the list of members.")
	}
	last, err := heldBy(ctx, t, stolen, since)
	if err != nil {
		return err
	}
	return t.rootAct(ctx, &proof{root: rec, person: d.Person}, func(first core.Ref) []core.Draft {
		return []core.Draft{
			{Subject: t.sys.ID, Fact: &core.MemberRevokedV2{Device: stolen, LastGood: max(last, 1), Reason: core.ReasonLost}},
			{Fact: &core.MemberDated{Of: first, Since: since}},
		}
	})
}

// rootAct admits a temporary device with the root key. The device writes act's entries, removes itself and signs them.
func (t *tx) rootAct(ctx context.Context, p *proof, act func(first core.Ref) []core.Draft) error {
	d, err := identity.New()
	if err != nil {
		return err
	}
	id := core.DeviceID(d.ID())
	drafts := append([]core.Draft{{Subject: t.sys.ID, Fact: p.joined(t.meta.system, d)}}, act(core.Ref{Device: id, Seq: 2})...)
	drafts = append(drafts, core.Draft{
		Subject: t.sys.ID, Fact: &core.MemberRevokedV2{Device: id, LastGood: uint64(len(drafts) + 2), Reason: core.ReasonReplaced},
	})
	w, err := oplog.NewWriter(d, t.meta.system, oplog.Tip{}, t.meta.clock)
	if err != nil {
		return err
	}
	run := &oplog.Run{Device: d.ID(), First: 1, Prev: t.meta.system}
	var written []unsignedEntry
	write := func(drafts []core.Draft) error {
		for _, draft := range drafts {
			fact := draft.Fact
			facts, err := oplog.Marshal(fact)
			if err != nil {
				return err
			}
			l, err := w.Append(t.now, oplog.Draft{Kind: fact.Kind(), Version: uint32(fact.Version()), Subject: oplog.ID(draft.Subject), Facts: facts})
			if err != nil {
				return err
			}
			run.Records, written = append(run.Records, oplog.Record{Body: l.Body}), append(written, unsignedEntry{row: rowID(0, l.Seq), body: l.Body})
		}
		return nil
	}
	if err := write(drafts); err != nil {
		return err
	}
	if err := write(signEntries(d, t.meta.system, id, written)); err != nil {
		return err
	}
	heads, err := w.Heads()
	if err != nil {
		return err
	}
	last := heads[len(heads)-1]
	run.Hash, run.Signature = last.Hash, last.Signature
	done, err := t.appendRuns(ctx, []*oplog.Run{run})
	return errors.Join(err, errors.Join(done.Faults...))
}
