package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// sealer encodes and encrypts the private parts of drafts. It maps audiences to rings, and creates a missing ring if
// the user may. That ring's entry is written after the command's entries.
type sealer struct {
	t     *tx
	self  *identity.Device
	actor marketplace.Actor
	made  []madeRing

	ungranted cache[ringAt, []identity.Recipient] // see withoutRing
}

type madeRing struct {
	of       marketplace.Audience
	ring     identity.Ring
	key      identity.Key
	replaces marketplace.ID // a compromised ring
}

// maxReaders limits the recipients of a box. Package identity pads a letter's recipients to a multiple of four.
const maxReaders = 60

var errUnsealable = marketplace.Errorf(marketplace.Invalid, "This is too long to save. Shorten it, or send it in 2 parts.")

// private returns each draft's encoded private part, or nil if it has none. It finds the readers sequentially, because
// that may create rings. Sealing takes most of a command's time, so it runs in parallel.
func (s *sealer) private(ctx context.Context, drafts ...marketplace.Draft) ([][]byte, error) {
	plans := make([]sealPlan, len(drafts))
	for i, d := range drafts {
		plans[i].draft = d
		for _, seal := range d.Private.Seal {
			to, err := s.readers(ctx, seal)
			if err != nil {
				return nil, err
			}
			plans[i].readers = append(plans[i].readers, to)
		}
	}
	bytes, errs := make([][]byte, len(drafts)), make([]error, len(drafts))
	inParallel(len(drafts), func(i int) { bytes[i], errs[i] = plans[i].seal(s.self) })
	return bytes, errors.Join(errs...)
}

// sealPlan is a draft with the readers of each of its seals.
type sealPlan struct {
	draft   marketplace.Draft
	readers [][]identity.Recipient
}

func (p *sealPlan) seal(self *identity.Device) ([]byte, error) {
	if p.draft.Private.Empty() {
		return nil, nil
	}
	var boxes []oplog.SealedBox
	for i, seal := range p.draft.Private.Seal {
		class, fields := oplog.Class(seal.Class), seal.Fields
		if p.draft.Fact.Kind() == (marketplace.LetterWritten{}).Kind() {
			class = oplog.ClassLetter // hides the letter's readers and class
			if seal.Keys == nil && fields[marketplace.FieldLetterKind] == marketplace.LetterMessage {
				fields = withReaders(fields, p.readers[i])
			}
		}
		box, err := sealBox(self, class, byNumber(fields), p.readers[i])
		if err != nil {
			return nil, err
		}
		boxes = append(boxes, box)
	}
	bytes, err := oplog.NewPrivate(byNumber(p.draft.Private.Text), boxes...).MarshalBinary()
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
func byNumber(fields map[marketplace.Field]string) map[uint]string {
	numbered := make(map[uint]string, len(fields))
	for field, value := range fields {
		numbered[uint(field)] = value
	}
	return numbered
}

// readers returns the recipients of a seal: the author's ring and the audiences' rings. For an audience without a ring,
// such as a host without a device, it uses the leads who look after them. It adds the computers that lack their ring.
func (s *sealer) readers(ctx context.Context, seal marketplace.Seal) ([]identity.Recipient, error) {
	if seal.Keys != nil {
		to := make([]identity.Recipient, len(seal.Keys))
		for i, key := range seal.Keys {
			to[i] = key
		}
		return to, nil
	}
	own := marketplace.Audience{Ring: marketplace.RingPerson, Person: s.actor.Person}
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
			if !slices.Contains(to, r) {
				to = append(to, r)
			}
		}
	}
	for _, a := range seal.To {
		found, err := s.audience(ctx, a, seal.Class)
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
		return nil, marketplace.Errorf(marketplace.Refused, "You cannot send this to more than %d people. Choose fewer people.", maxReaders-1)
	}
	for _, a := range append([]marketplace.Audience{own}, seal.To...) {
		waiting, err := s.withoutRing(ctx, a)
		if err != nil {
			return nil, err
		}
		add(waiting)
	}
	return to[:min(len(to), maxReaders)], nil // the rest can read it once they have their ring
}

// audience returns the key of an audience's ring, or fallback keys. The result may be empty.
func (s *sealer) audience(ctx context.Context, a marketplace.Audience, class marketplace.Class) ([]identity.Recipient, error) {
	r, ok, err := s.ring(ctx, a)
	if err != nil || ok {
		return []identity.Recipient{r}, err
	}
	if to, err := s.members(ctx, a); err != nil || len(to) > 0 {
		return to, err
	}
	switch {
	case a.Ring == marketplace.RingGuardian:
		return nil, marketplace.Errorf(marketplace.Refused, "%s has no guardian in Settle yet, so nobody would be able to "+
			"read this. Ask your Settle registrar (who manages access) to add one, or use your trust's own Freedom to "+
			"Speak Up service.", marketplace.OrgLabel(a.Org))
	case a.Ring == marketplace.RingRecovery: // only another recovery key may substitute for a recovery key
		return s.t.recovery(marketplace.Audience{Ring: marketplace.RingLeads, Org: a.Org}), nil
	case class != marketplace.ClassB:
		return nil, nil
	}
	orgs := []string{s.actor.Org}
	if p := s.t.sys.Persons[a.Person]; a.Ring == marketplace.RingPerson && p != nil {
		orgs = []string{p.Org, s.actor.Org}
	}
	for _, org := range orgs {
		r, ok, err := s.ring(ctx, marketplace.Audience{Ring: marketplace.RingLeads, Org: org})
		if err != nil || ok {
			return []identity.Recipient{r}, err
		}
	}
	return nil, nil
}

// ring returns an audience's newest ring. If that is missing or compromised, it creates one if the user may.
func (s *sealer) ring(ctx context.Context, a marketplace.Audience) (identity.Recipient, bool, error) {
	var replaces marketplace.ID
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
	if !s.actor.MayMakeRing(a) || a.Ring == marketplace.RingRecovery {
		return identity.Recipient{}, false, nil
	}
	if a.Ring == marketplace.RingGuardian && len(s.t.ringDevices(a)) == 0 {
		return identity.Recipient{}, false, nil
	}
	ring, key, err := identity.NewRing(ringKind(a.Ring), oplog.ID(a.Person))
	if err != nil {
		return identity.Recipient{}, false, err
	}
	s.made = append(s.made, madeRing{a, ring, key, replaces})
	return ring.Public, true, nil
}

func ringKind(k marketplace.RingKind) identity.RingKind {
	switch k {
	case marketplace.RingPerson:
		return identity.RingPerson
	case marketplace.RingLeads:
		return identity.RingLeads
	case marketplace.RingCoordinator:
		return identity.RingCoordinator
	case marketplace.RingGuardian:
		return identity.RingGuardian
	}
	return identity.RingRecovery
}
