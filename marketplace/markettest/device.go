package markettest

import (
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Device is one log with the person at it. While it is offline it neither sees what others write nor is seen.
type Device struct {
	ID     core.DeviceID
	Person core.ID

	IsCatchingUp bool // as if it had just been restored from a backup

	world *World
	alone *replica      // its own view while offline
	kept  []*core.Entry // what it wrote while offline

	store  Computer // nil in memory
	synced int      // how many entries the node had at the last exchange; −1 while this has news
}

func (w *World) newDevice() *Device {
	d := &Device{ID: w.options.Key(len(w.Devices), false), world: w}
	w.Devices = append(w.Devices, d)
	w.byID[d.ID] = d
	return d
}

// Join invites a person and lets them join with a device of their own.
func (w *World) Join(name, org string, roles core.Roles) *Device {
	w.tb.Helper()
	key := w.options.Key(w.invited, true)
	w.invited++
	invitation := w.Founder.Write(core.Draft{
		Subject: w.System().ID,
		Fact:    &core.MemberInvited{Org: org, Roles: roles, Key: key},
		Private: core.Private{Text: map[core.Field]string{core.FieldName: name}},
	})[0]
	return w.join(core.PersonOf(invitation), &core.MemberJoined{Proof: core.ProofInvitation, Invitation: invitation})
}

// Second lets the device's person join with another device.
func (d *Device) Second() *Device {
	d.world.tb.Helper()
	return d.world.join(d.Person, &core.MemberJoined{Proof: core.ProofSuccessor, Of: d.ID})
}

func (w *World) join(person core.ID, j *core.MemberJoined) *Device {
	w.tb.Helper()
	d := w.newDevice()
	d.Person = person
	if w.options.Prove != nil {
		w.options.Prove(d.ID, j)
	}
	d.Write(core.Draft{Subject: w.System().ID, Fact: j})
	if _, ok := w.System().ActorOf(d.ID); !ok {
		w.tb.Fatalf("the device did not become a member: %+v", w.Verdicts(w.System().ID))
	}
	return d
}

// Stranger lets a device that nobody knows write, as its first entry, that it joins. Whether it becomes a member is for
// the test to see.
func (w *World) Stranger(j *core.MemberJoined) *Device {
	w.tb.Helper()
	return w.StrangerAt(w.now, j)
}

// StrangerAt is Stranger for a device whose clock shows another time.
func (w *World) StrangerAt(clock time.Time, j *core.MemberJoined) *Device {
	w.tb.Helper()
	d := w.newDevice()
	now := w.now
	d.alone, w.now = newReplica(), clock
	d.Write(core.Draft{Subject: w.System().ID, Fact: j})
	w.now = now
	d.Online()
	if a, ok := w.System().ActorOf(d.ID); ok {
		d.Person = a.Person
	}
	return d
}

// Do decides a command at this device and writes its entries. A refusal fails the test.
func (d *Device) Do(c command.Command) command.Receipt {
	d.world.tb.Helper()
	r, err := d.Try(c)
	if err != nil {
		d.world.tb.Fatalf("%T was refused: %v", c, err)
	}
	return r
}

// Try is Do for a command that may be refused.
func (d *Device) Try(c command.Command) (command.Receipt, error) {
	if d.store != nil {
		return d.tryOnStore(c)
	}
	drafts, err := c.Decide(d.View())
	if err != nil {
		return command.Receipt{}, err
	}
	refs := d.Write(drafts...)
	var r command.Receipt
	for i, ref := range refs {
		subject := core.RecordOf(drafts[i].Subject, drafts[i].Fact)
		if subject.IsZero() {
			subject = core.SubjectOf(ref)
		}
		r.Refs, r.Subjects, r.Began = append(r.Refs, ref), append(r.Subjects, subject), append(r.Began, core.SubjectOf(ref))
	}
	return r, nil
}

// Write writes drafts that no command decided on: what a hostile or a newer device may send. A draft without a subject
// is a birth.
func (d *Device) Write(drafts ...core.Draft) []core.Ref {
	view := d.replica()
	var refs []core.Ref
	var entries []*core.Entry
	for i, draft := range drafts {
		e := core.Entry{
			Ref:     core.Ref{Device: d.ID, Seq: view.heads[d.ID] + uint64(i) + 1},
			Clock:   d.world.tick(view, i),
			Subject: core.RecordOf(draft.Subject, draft.Fact),
			Kind:    draft.Fact.Kind(), Version: draft.Fact.Version(), Fact: draft.Fact,
		}
		if e.Subject.IsZero() {
			e.Subject = core.SubjectOf(e.Ref)
		}
		d.world.private[e.Ref] = draft.Private
		d.world.written = append(d.world.written, Written{&e, draft.Private, draft.DeleteAfter})
		refs, entries = append(refs, e.Ref), append(entries, &e)
	}
	if d.alone != nil {
		d.kept = append(d.kept, entries...)
	}
	d.world.runDuties(d, view.add(entries...))
	if d.Person.IsZero() {
		if a, ok := view.sys.ActorOf(d.ID); ok {
			d.Person = a.Person
		}
	}
	return refs
}

// tick returns a hybrid logical clock: the wall time, or the smallest step past what the replica has seen.
func (w *World) tick(view *replica, n int) core.Clock {
	wall := core.Clock(w.now.UnixMilli()) << 16
	return max(wall, view.clock+1) + core.Clock(n)
}

func (d *Device) replica() *replica {
	if d.alone != nil {
		return d.alone
	}
	return d.world.shared
}

// Offline disconnects the device from all others.
func (d *Device) Offline() {
	if d.alone != nil {
		return
	}
	d.exchange()
	d.alone = newReplica()
	var all []*core.Entry
	all = append(all, d.world.shared.system...)
	for _, entries := range d.world.shared.entries {
		all = append(all, entries...)
	}
	d.alone.add(all...)
}

// Online reconnects the device and exchanges all entries.
func (d *Device) Online() {
	if d.store != nil {
		d.alone = nil
		d.exchange()
	}
	if d.alone == nil {
		return
	}
	kept := d.kept
	d.alone, d.kept = nil, nil
	d.world.shared.add(kept...)
	d.world.runDuties(d, append(d.world.RoomIDs(), d.world.OfferIDs()...)) // duties may be due in any of them
}

// Later moves the clock on by a minute, for acts that come one after the other.
func (w *World) Later() { w.Advance(time.Minute) }
