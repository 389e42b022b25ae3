package sqlite

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Invite runs the command with a new key and returns the invitation, which holds the only copy of its secret. The
// joining device reaches the system at the addresses. It fails like Do, and with Invalid for a malformed address.
func (s *Store) Invite(ctx context.Context, c members.InvitePerson, addresses ...identity.Address) (identity.Invitation, error) {
	var made identity.Invitation
	err := s.InviteMany(ctx, []members.InvitePerson{c}, addresses, func(all []identity.Invitation) error {
		made = all[0]
		return nil
	})
	if err != nil {
		return identity.Invitation{}, err
	}
	return made, nil
}

// InviteMany is like Invite for several people, in one transaction. It gives save their invitations, in order, just before
// it commits, so that none exists whose secret could not be saved. After any error nobody has been invited. save must not
// use the store.
func (s *Store) InviteMany(ctx context.Context, people []members.InvitePerson, addresses []identity.Address, save func([]identity.Invitation) error) error {
	if err := checkAddresses(addresses); err != nil {
		return err
	}
	all, firstDraft, drafted := make([]identity.Invitation, len(people)), make([]int, len(people)), 0
	var refusal error
	batch := command.Batch{Each: func(i int, drafts []core.Draft, err error) {
		firstDraft[i], drafted, refusal = drafted, drafted+len(drafts), cmp.Or(refusal, err)
	}}
	for n, c := range people {
		all[n] = identity.Invitation{Person: c.Name, OneUse: identity.NewOneUseKey(), Addresses: addresses}
		if !c.Until.IsZero() {
			all[n].Until = c.Until.Time().In(core.London)
		}
		c.Key = all[n].OneUse.Signing().PublicKey()
		batch.Commands = append(batch.Commands, c)
	}
	_, err := s.do(ctx, batch, func(t *tx, r command.Receipt) error {
		if refusal != nil {
			return errNotInvited
		}
		for n := range all {
			if err := t.describeInvitation(ctx, &all[n], r.Refs[firstDraft[n]], people[n]); err != nil {
				return err
			}
		}
		if refusal = save(all); refusal != nil {
			return errNotInvited // not save's error, which may be about another disk
		}
		return nil
	})
	return cmp.Or(refusal, err)
}

var errNotInvited = errors.New("nobody was invited")

// describeInvitation adds what the joining device needs to know about the system and the entry at ref.
func (t *tx) describeInvitation(ctx context.Context, i *identity.Invitation, ref core.Ref, c members.InvitePerson) (err error) {
	read := func(in core.Ref, field core.Field) string {
		text, failed := t.s.text(ctx, t, in)
		err = cmp.Or(err, failed)
		return text[field]
	}
	i.Inviter, i.Seq = oplog.DeviceID(ref.Device), ref.Seq
	i.System, i.Subject, i.Rehearsal = t.meta.system, oplog.ID(t.sys.ID), t.sys.Rehearsal
	if d := t.sys.Devices[ref.Device]; d != nil {
		i.Recipient = d.Recipient
		if sender := t.sys.Persons[d.Person]; sender != nil {
			i.Sender = read(sender.Name, core.FieldName)
		}
	}
	if p := t.sys.Persons[c.Person]; p != nil {
		i.Person, c.Org, c.Roles = cmp.Or(i.Person, read(p.Name, core.FieldName)), p.Org, p.Roles
	}
	if org := t.sys.Orgs[c.Org]; org != nil {
		i.Org = cmp.Or(read(org.Name, core.FieldName), command.OrgLabel(c.Org))
	}
	i.Name, i.Roles = read(t.sys.Founded, core.FieldTitle), strings.Join(c.Roles.Names(), ", ")
	return err
}

func checkAddresses(addresses []identity.Address) error {
	if len(addresses) > identity.MaxAddresses {
		return core.Errorf(core.Invalid, "An invitation can include up to %d addresses. "+
			"Remove some, but keep the addresses of any always-on computers.", identity.MaxAddresses).On("addresses")
	}
	for _, a := range addresses {
		err := identity.CheckAddress(a.HostPort)
		switch {
		case err != nil:
			e := core.Errorf(core.Invalid, "“%.60s” is not a valid address. Enter a computer name or IP "+
				"address and a port, like node.example.org:7946.", a.HostPort).On("addresses")
			e.Err = err
			return e
		case a.Device.IsZero():
			return core.Errorf(core.Invalid, "Enter the ID of the computer at %.60s.", a.HostPort).On("addresses")
		}
	}
	return nil
}

// errNotAdmitted rolls back a proof that admits no device.
var errNotAdmitted = errors.New("the proof of invitation does not make this computer a member")

// Admit stores an unknown device's proof only if it makes the device a member, because anybody can send one. A proof is
// a chain of first entries, each as a run of one record: those of the device's predecessors, then the device's. A new
// run outside that chain invalidates the proof. If another device has used the invitation, Admit stores nothing and
// fails with *UsedAgain.
func (s *Store) Admit(ctx context.Context, proof []*oplog.Run) (done Appended, admitted bool, err error) {
	for _, run := range proof {
		if run.First != 1 || len(run.Records) != 1 {
			return Appended{}, false, nil
		}
	}
	if len(proof) == 0 {
		return Appended{}, false, nil
	}
	err = s.write(ctx, func(t *tx) (err error) {
		var lacking []*oplog.Run
		for _, run := range proof {
			log, err := t.findLog(ctx, core.DeviceID(run.Device))
			if err != nil {
				return err
			}
			if log.tip.Seq == 0 {
				lacking = append(lacking, run)
			}
		}
		if done, err = t.appendRuns(ctx, lacking); err != nil {
			return err
		}
		if !proves(t.sys, proof, lacking) {
			if again := usedAgain(t.sys, proof, lacking); again != nil {
				return again
			}
			return errNotAdmitted
		}
		return nil
	})
	if errors.Is(err, errNotAdmitted) {
		return Appended{}, false, nil
	}
	return done, err == nil, err
}

// proves reports whether the proof's last device is a member and every added run belongs to it or a predecessor.
func proves(sys *core.System, proof, added []*oplog.Run) bool {
	id := core.DeviceID(proof[len(proof)-1].Device)
	standing, _ := sys.StandingOf(core.Ref{Device: id, Seq: 1})
	if standing != core.StandingMember {
		return false
	}
	line := map[oplog.DeviceID]bool{}
	for range proof {
		line[oplog.DeviceID(id)] = true
		if d := sys.Devices[id]; d != nil {
			id = d.Of
		}
	}
	return !slices.ContainsFunc(added, func(run *oplog.Run) bool { return !line[run.Device] })
}

// Proof returns this device's proof of membership for a peer's Admit: the first entry of its log and of its
// predecessors' logs, without private parts. The argument limits it to the newest runs. A device whose membership is
// not known here returns only its first entry. A read-only store returns nothing.
func (s *Store) Proof(ctx context.Context, limit int) ([]*oplog.Run, error) {
	self := s.device()
	if self == nil {
		return nil, nil
	}
	var keys []*identity.Device
	var proof []*oplog.Run
	err := s.readers.look(ctx, func(q querier) error {
		sys, err := s.systemAt(ctx, q)
		if err != nil {
			return err
		}
		for id := self.ID(); !id.IsZero() && len(proof) < limit; {
			run, err := readRun(ctx, q, id, 1)
			if err != nil || run == nil {
				return err
			}
			if run.Records[0].State == oplog.Present {
				run.Records[0].Private, run.Records[0].State = nil, oplog.Owed
			}
			if len(run.Records) > 1 { // the stored signature covers more entries, so sign the first one separately
				if keys == nil {
					keys, _ = s.locks.openAll(s.dir)
				}
				i := slices.IndexFunc(keys, func(k *identity.Device) bool { return k.ID() == id })
				if i < 0 {
					return nil // the proof so far is enough for a peer that knows a later key
				}
				run.Records = run.Records[:1]
				run.Hash = oplog.Position{Device: id, Seq: 1, Prev: run.Prev}.Hash(run.Records[0].Body)
				head, err := oplog.SignHead(keys[i], 1, run.Hash)
				if err != nil {
					return err
				}
				run.Signature = head.Signature
			}
			proof = append(proof, run)
			d := sys.Devices[core.DeviceID(id)]
			if d == nil {
				return nil
			}
			id = oplog.DeviceID(d.Of)
		}
		return nil
	})
	slices.Reverse(proof)
	return proof, err
}

// Standings returns the admission of every known device, including revoked ones.
func (s *Store) Standings(ctx context.Context) (map[oplog.DeviceID]Admission, error) {
	all := map[oplog.DeviceID]Admission{}
	err := s.readers.look(ctx, func(q querier) error {
		sys, err := s.systemAt(ctx, q)
		if err != nil {
			return err
		}
		for _, id := range sys.Known() {
			all[oplog.DeviceID(id)] = admissionOf(sys, id)
		}
		return nil
	})
	return all, err
}

func admissionOf(sys *core.System, id core.DeviceID) Admission {
	switch standing, _ := sys.StandingOf(core.Ref{Device: id, Seq: maxSeq}); standing {
	case core.StandingMember:
		return AdmissionMember
	case core.StandingRevoked:
		return AdmissionRevoked
	}
	return AdmissionUnknown
}

// Join creates a store for an existing system and writes the entry that uses the invitation. Until Append brings the
// system's entries, that entry waits and commands are refused. It fails with Refused if dir already holds a system.
// A damaged data file is kept under another name: see Kept. The device always gets a new key.
func Join(ctx context.Context, dir string, i identity.Invitation, o Options) (*Store, error) {
	s, err := join(ctx, dir, i, o)
	return s, db.Explain(err)
}

func join(ctx context.Context, dir string, i identity.Invitation, o Options) (*Store, error) {
	if !i.Rehearsal && o.RefuseReal != nil {
		return nil, o.RefuseReal
	}
	release, err := claimFolder(dir, o)
	if err != nil {
		return nil, err
	}
	defer release()
	kept, err := clearLostFile(ctx, dir, &i, o)
	if err != nil {
		return nil, err
	}
	s, err := follow(ctx, dir, i.System, i.Rehearsal, o)
	if err != nil {
		return nil, err
	}
	s.kept = kept
	self, err := s.newKey()
	if err == nil {
		if err = s.switchIdentity(ctx, self, &proof{invitation: &i, replaced: len(formerKeyDirs(dir)) > 0}); err == nil {
			s.self.Store(self)
			err = markUsed(dir, &i)
		}
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// follow creates a store for an existing system of which this device is not yet a member.
func follow(ctx context.Context, dir string, system oplog.Hash, rehearsal bool, o Options) (*Store, error) {
	s, err := openFile(dir, o)
	if err != nil {
		return nil, err
	}
	err = s.transact(ctx, func(t *tx) error {
		switch _, err := readMeta(ctx, t); {
		case err == nil:
			return hasSystem(dir)
		case !errors.Is(err, errNotFounded):
			return err
		}
		if err := t.exec(ctx, `INSERT INTO meta (id, system, rehearsal, rules) VALUES (1, ?, ?, ?)`, system, rehearsal, rules); err != nil {
			return err
		}
		return t.beginNewFolder(ctx)
	}, db.Durable)
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func hasSystem(dir string) error {
	return core.Errorf(core.Refused, "There is already a Settle system in %s. Open it, or choose another folder.", dir)
}

// JoinAgain uses an invitation, under a new key, in the folder of a removed device. The old log stays. Once the inviter
// marks the old key as trusted, this device states how far that log went. Work that was never shared then takes effect
// without being written twice.
func (s *Store) JoinAgain(ctx context.Context, i identity.Invitation) error {
	if err := refuseUsed(s.dir, &i); err != nil {
		return err
	}
	length, err := s.Length(ctx)
	if err == nil { // an older version may have begun this log with a key whose real log is in a lost file
		_, err = s.renew(ctx, &proof{invitation: &i, removed: s.device(), replaced: length <= 1})
	}
	if err != nil {
		return err
	}
	return db.Explain(markUsed(s.dir, &i))
}

// rememberRemoved notes how far this folder wrote the log of a device that was removed.
func (t *tx) rememberRemoved(ctx context.Context, p *proof) error {
	if p.removed == nil {
		return nil
	}
	log, err := t.log(ctx, core.DeviceID(p.removed.ID()))
	if err != nil {
		return err
	}
	was := formerIdentity{Device: core.DeviceID(p.removed.ID())}
	if d := t.sys.Devices[was.Device]; d != nil {
		was.Person = d.Person
	}
	if was.Person == [16]byte{} && log.tip.Seq < 2 {
		// It was never a member, so keep the note about the previous key. Its request to join must not be shared later,
		// because a second use of an invitation suspends the first.
		if err := t.truncateLocalLog(ctx, log, Cut{Device: p.removed.ID()}, p.removed); err != nil {
			return err
		}
		return t.exec(ctx, `DELETE FROM tail WHERE device = ?`, log.number)
	}
	if err := t.writeNote(ctx, settingReturned, was); err != nil {
		return err
	}
	return t.exec(ctx, `INSERT OR REPLACE INTO former (device, last) VALUES (?, ?)`, log.number, log.tip.Seq)
}

// formerIdentity identifies the device and person that used this folder before JoinAgain.
type formerIdentity struct {
	Device [32]byte
	Person [16]byte
}

// finishRejoin finishes JoinAgain once the new key is admitted. It takes over the old key's calendars or, if that key is
// not a known device, reissues its whole log.
func (w *logWriter) finishRejoin(ctx context.Context) error {
	if !w.t.membersChanged || w.actor.Person.IsZero() {
		return nil
	}
	note, err := readNote[formerIdentity](ctx, w.t, settingReturned)
	was := note.What
	if err != nil || note.At == 0 {
		return err
	}
	d := w.t.sys.Devices[was.Device]
	if d != nil && !d.Revoked {
		return nil // the removal has not arrived yet
	}
	if err := w.t.exec(ctx, `DELETE FROM setting WHERE key = ?`, settingReturned); err != nil {
		return err
	}
	if err := w.performAll(ctx); err != nil { // a duty states how far the old log went, so that all its rooms count
		return err
	}
	switch {
	case d == nil:
		return w.reissueAll(ctx, was)
	case d.Person == w.actor.Person:
		_, err = w.takeCalendars(ctx, was.Device, &Reissued{})
	}
	return err
}

// reissueAll reissues the whole log of a former key.
func (w *logWriter) reissueAll(ctx context.Context, was formerIdentity) error {
	keys, _ := w.t.s.locks.openAll(w.t.s.dir)
	at := slices.IndexFunc(keys, func(k *identity.Device) bool { return core.DeviceID(k.ID()) == was.Device })
	log, err := w.t.log(ctx, was.Device)
	if err != nil || at < 0 || log.tip.Seq < 2 {
		return err
	}
	old := keys[at]
	if err := w.t.unpack(ctx, rowID(log.number, 1), rowID(log.number, maxSeq)); err != nil {
		return err
	}
	if err := w.t.keepTail(ctx, log.number, Cut{Device: old.ID(), At: 1}); err != nil {
		return err
	}
	r := w.newReissue(old.ID(), old.Key())
	if was.Person != [16]byte{} {
		r.ids[was.Person] = w.actor.Person
	}
	if err := r.tail(ctx, log.number); err != nil {
		return err
	}
	w.at = time.Time{}
	return w.t.writeNote(ctx, settingAgain, r.done)
}

// Used reports whether this device joined with that invitation.
func (s *Store) Used(ctx context.Context, i identity.Invitation) (used bool, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		ref, err := a.invitedBy(ctx, a.self)
		used = ref == core.Ref{Device: core.DeviceID(i.Inviter), Seq: i.Seq}
		return err
	})
	return used, err
}

// invitedBy returns the invitation that a device used, or zero if it was admitted in another way.
func (a *asking) invitedBy(ctx context.Context, id core.DeviceID) (core.Ref, error) {
	row, err := entryRow(ctx, a.querier, core.Ref{Device: id, Seq: 1})
	if err != nil {
		return core.Ref{}, err
	}
	first, found, err := entryAt(ctx, a.querier, row)
	if found && err == nil {
		if j, ok := first.entry.Fact.(*core.MemberJoined); ok {
			return j.Invitation, nil
		}
	}
	return core.Ref{}, err
}
