package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// sealer encodes and encrypts the private parts of drafts. It maps audiences to rings, and creates a missing ring if
// the user may. That ring's entry is written after the command's entries.
type sealer struct {
	t     *tx
	self  *identity.Device
	actor core.Actor
	made  []madeRing

	ungranted cache[ringAt, []identity.Recipient] // see withoutRing
}

type madeRing struct {
	of       core.Audience
	ring     identity.Ring
	key      identity.Key
	replaces core.ID // a compromised ring
}

// maxReaders limits the recipients of a box. Package identity pads a letter's recipients to a multiple of four.
const maxReaders = 60

// maxSingleReaders limits the computers that stand in for a ring. Any others are passed the key.
const maxSingleReaders = 40

var errUnsealable = core.Errorf(core.Invalid, "This is too long to save. Shorten it, or send it in 2 parts.")

// private returns each draft's encoded private part, or nil if it has none. It finds the readers sequentially, because
// that may create rings. Sealing takes most of a command's time, so it runs in parallel.
func (s *sealer) private(ctx context.Context, drafts []core.Draft, limits []safety.DraftLimit) ([][]byte, error) {
	plans := make([]sealPlan, len(drafts))
	for i, d := range drafts {
		plans[i] = sealPlan{draft: d, label: safety.SealLabel{Stops: limits[i].Stops}}
		for _, seal := range d.Private.Seal {
			seal, err := s.withStandIns(ctx, seal)
			if err != nil {
				return nil, err
			}
			to, err := s.readers(ctx, s.leaveOut(seal, limits[i].Without, &plans[i].label), limits[i].Without)
			if err != nil {
				return nil, err
			}
			plans[i].readers = append(plans[i].readers, to)
		}
	}
	bytes, errs := make([][]byte, len(drafts)), make([]error, len(drafts))
	inParallel(len(drafts), func(i int) {
		if ctx.Err() == nil {
			bytes[i], errs[i] = plans[i].seal(s.self)
		}
	})
	return bytes, errors.Join(append(errs, ctx.Err())...)
}

// sealPlan is a draft with the readers of each of its seals.
type sealPlan struct {
	draft   core.Draft
	readers [][]identity.Recipient
	label   safety.SealLabel
}

// leaveOut replaces each audience that includes one of some computers with its other computers. If that affects a lead,
// it adds the audience to the label.
func (s *sealer) leaveOut(seal core.Seal, without []core.DeviceID, label *safety.SealLabel) core.Seal {
	if len(without) == 0 {
		return seal
	}
	audiences, devices := seal.To, slices.Clone(seal.Devices)
	seal.To = nil
	for _, a := range audiences {
		members := s.t.ringDevices(a)
		i := slices.IndexFunc(members, func(d *core.Device) bool { return slices.Contains(without, d.ID) })
		if i < 0 {
			seal.To = append(seal.To, a)
			continue
		}
		if out, _ := s.t.sys.ActorOf(members[i].ID); out.Roles.Has(core.RoleLead | core.RoleCoordinator) {
			label.For = append(label.For, a)
		}
		if a.Ring == core.RingLeads {
			seal.To = append(seal.To, core.Audience{Ring: core.RingRecovery, Org: a.Org})
		}
		for _, d := range members {
			if len(devices) < maxSingleReaders && !slices.Contains(devices, d.ID) {
				devices = append(devices, d.ID)
			}
		}
	}
	seal.Devices = slices.DeleteFunc(devices, func(id core.DeviceID) bool { return slices.Contains(without, id) })
	return seal
}

func (p *sealPlan) seal(self *identity.Device) ([]byte, error) {
	if p.draft.Private.Empty() {
		return nil, nil
	}
	_, isNote := p.draft.Fact.(*core.LeadsNoted) // package safety chooses its later readers
	text := byNumber(p.draft.Private.Text)
	if len(p.label.Stops) > 0 && len(p.label.For) > 0 && !isNote {
		text[uint(safety.FieldSealLabel)] = p.label.String()
	}
	var boxes []oplog.SealedBox
	for i, seal := range p.draft.Private.Seal {
		class, fields := oplog.Class(seal.Class), seal.Fields
		if p.draft.Fact.Kind() == (core.LetterWritten{}).Kind() || isNote && seal.Keys != nil {
			class = oplog.ClassLetter // hides the letter's readers and class
			if seal.Keys == nil && fields[core.FieldLetterKind] == members.LetterMessage {
				fields = withReaders(fields, p.readers[i])
			}
		}
		if _, ok := p.draft.Fact.(*core.RecordNoted); ok { // who is left out would show whom it is about
			class, fields = oplog.ClassLetter, withReaders(fields, p.readers[i])
		}
		box, err := sealBox(self, class, byNumber(fields), p.readers[i])
		if err != nil {
			return nil, err
		}
		boxes = append(boxes, box)
	}
	bytes, err := oplog.NewPrivate(text, boxes...).MarshalBinary()
	if errors.Is(err, oplog.ErrTooLarge) {
		return nil, errUnsealable
	}
	return bytes, err
}

func sealBox(self *identity.Device, class oplog.Class, fields map[uint]string, to []identity.Recipient) (oplog.SealedBox, error) {
	box, err := identity.Seal(self.ID(), class, fields, to)
	if errors.Is(err, identity.ErrRecipient) {
		box, err = identity.Seal(self.ID(), class, fields, usable(self.Key(), to))
	}
	if errors.Is(err, identity.ErrTooLarge) {
		return oplog.SealedBox{}, errUnsealable
	}
	return box, err
}

// byNumber converts the keys of fields to the plain numbers that oplog uses.
func byNumber(fields map[core.Field]string) map[uint]string {
	numbered := make(map[uint]string, len(fields))
	for field, value := range fields {
		numbered[uint(field)] = value
	}
	return numbered
}

// readers returns the recipients of a seal: the author's ring and the audiences' rings. It adds the computers that lack
// their ring, unless they are to be left out.
func (s *sealer) readers(ctx context.Context, seal core.Seal, without []core.DeviceID) ([]identity.Recipient, error) {
	if seal.Keys != nil {
		to := make([]identity.Recipient, len(seal.Keys))
		for i, key := range seal.Keys {
			to[i] = key
		}
		return to, nil
	}
	own := core.Audience{Ring: core.RingPerson, Person: s.actor.Person}
	author, ok, err := s.ring(ctx, own)
	if err != nil {
		return nil, err
	}
	if !ok {
		author = s.self.Recipient()
	}
	to := []identity.Recipient{author}
	add := func(found []identity.Recipient) {
		for _, r := range found {
			leftOut := slices.ContainsFunc(without, func(id core.DeviceID) bool { return s.t.sys.Devices[id].Recipient == r })
			if !leftOut && !slices.Contains(to, r) {
				to = append(to, r)
			}
		}
	}
	for _, a := range seal.To {
		found, err := s.audience(ctx, a)
		if err != nil {
			return nil, err
		}
		add(found)
	}
	for _, id := range seal.Devices {
		if d := s.t.sys.Devices[id]; d != nil && !d.Revoked && !slices.Contains(to, d.Recipient) {
			to = append(to, d.Recipient)
		}
	}
	if len(to) > maxReaders {
		return nil, core.Errorf(core.Refused, "You cannot send this to more than %d people. Choose fewer people.", maxReaders-1)
	}
	for _, a := range append([]core.Audience{own}, seal.To...) {
		waiting, err := s.withoutRing(ctx, a)
		if err != nil {
			return nil, err
		}
		add(waiting)
	}
	return to[:min(len(to), maxReaders)], nil // the rest can read it once they have their ring
}

// audience returns the key of an audience's ring, or fallback keys. The result may be empty.
func (s *sealer) audience(ctx context.Context, a core.Audience) ([]identity.Recipient, error) {
	r, ok, err := s.ring(ctx, a)
	if err != nil || ok {
		return []identity.Recipient{r}, err
	}
	if to, err := s.members(ctx, a); err != nil || len(to) > 0 {
		return to, err
	}
	switch a.Ring {
	case core.RingGuardian:
		return nil, core.Errorf(core.Refused, "%s has no guardian in Settle yet, so nobody would be able to "+
			"read this. Ask your Settle registrar (who manages access) to add one, or use your trust's own Freedom to "+
			"Speak Up service.", command.OrgLabel(a.Org))
	case core.RingRecovery: // only another recovery key may substitute for a recovery key
		return s.t.recovery(core.Audience{Ring: core.RingLeads, Org: a.Org}), nil
	}
	return nil, nil
}

// withStandIns replaces each audience that has no key, such as a host without a computer, with the leads who look after them.
func (s *sealer) withStandIns(ctx context.Context, seal core.Seal) (core.Seal, error) {
	if seal.Class != core.ClassB || seal.Keys != nil {
		return seal, nil
	}
	seal.To = slices.Clone(seal.To)
	for i, a := range seal.To {
		if keys, err := s.audience(ctx, a); err != nil {
			return seal, err
		} else if len(keys) > 0 || a.Ring == core.RingRecovery {
			continue
		}
		for _, org := range []string{s.orgOf(a, seal.To), s.actor.Org} {
			leads := core.Audience{Ring: core.RingLeads, Org: org}
			if _, ok, err := s.ring(ctx, leads); err != nil {
				return seal, err
			} else if ok {
				seal.To[i] = leads
				break
			}
		}
	}
	return seal, nil
}

// orgOf returns the trust that looks after an audience. Someone whom this command adds is not a member yet, so theirs is
// the trust that the rest of the seal names.
func (s *sealer) orgOf(a core.Audience, all []core.Audience) string {
	if a.Ring != core.RingPerson {
		return s.actor.Org
	}
	if p := s.t.sys.Persons[a.Person]; p != nil {
		return p.Org
	}
	for _, other := range all {
		if other.Org != "" {
			return other.Org
		}
	}
	return s.actor.Org
}

// ring returns an audience's newest ring. If that is missing or compromised, it creates one if the user may.
func (s *sealer) ring(ctx context.Context, a core.Audience) (identity.Recipient, bool, error) {
	var replaces core.ID
	if r, ok := s.t.sys.RingFor(a); ok {
		compromised, err := s.t.compromised(ctx, &r)
		if err != nil || !compromised {
			return identity.Recipient(r.Recipient), err == nil, err
		}
		replaces = r.ID
	}
	for _, m := range s.made {
		if m.of == a {
			return m.ring.Public, true, nil
		}
	}
	// A recovery ring is created only at founding, when its key goes into the recovery file.
	if !s.actor.MayMakeRing(a) || a.Ring == core.RingRecovery {
		return identity.Recipient{}, false, nil
	}
	if a.Ring == core.RingGuardian && len(s.t.ringDevices(a)) == 0 {
		return identity.Recipient{}, false, nil
	}
	ring, key, err := identity.NewRing(ringKind(a.Ring), oplog.ID(a.Person))
	if err != nil {
		return identity.Recipient{}, false, err
	}
	s.made = append(s.made, madeRing{a, ring, key, replaces})
	return ring.Public, true, nil
}

func ringKind(k core.RingKind) identity.RingKind {
	switch k {
	case core.RingPerson:
		return identity.RingPerson
	case core.RingLeads:
		return identity.RingLeads
	case core.RingCoordinator:
		return identity.RingCoordinator
	case core.RingGuardian:
		return identity.RingGuardian
	}
	return identity.RingRecovery
}
