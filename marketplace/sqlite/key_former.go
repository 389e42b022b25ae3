package sqlite

import (
	"context"
	"path/filepath"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// settingFormer lists the folder's former keys. This device reads whatever those of the same person could.
const settingFormer = "identity.former"

type formerKey struct {
	Device [32]byte
	Sealed []byte // its decryption key, sealed to the current device, because unlocking a key file is slow
	// Lost is set if a join or a restore replaced the key's data file. Any other key may still be in use in a copied folder.
	Lost bool
}

// rememberFormer passes the folder's keys to the next device. If replaced is set, they are all lost.
func (t *tx) rememberFormer(ctx context.Context, next *identity.Device, replaced bool) error {
	before, err := readNote[[]formerKey](ctx, t, settingFormer)
	if err != nil {
		return err
	}
	var former []formerKey
	for _, path := range append(formerKeyDirs(t.s.dir), filepath.Join(t.s.dir, keysName)) {
		file, err := identity.Inspect(path)
		if err != nil || file.Device == next.ID() {
			continue
		}
		wasLost := slices.ContainsFunc(before.What, func(k formerKey) bool { return k.Lost && k.Device == file.Device })
		k := formerKey{Device: file.Device, Lost: replaced || wasLost}
		if old, err := t.s.locks.open(path); err == nil { // otherwise only its calendars are taken
			if k.Sealed, err = identity.SealRingKey(old.Key(), []identity.Recipient{next.Recipient()}); err != nil {
				return err
			}
		}
		former = append(former, k)
	}
	return t.writeNote(ctx, settingFormer, former)
}

// ownFormerKeys returns the former keys that belonged to the owner of self.
func ownFormerKeys(ctx context.Context, q querier, sys *core.System, self core.DeviceID) ([]formerKey, error) {
	note, err := readNote[[]formerKey](ctx, q, settingFormer)
	me, member := sys.ActorOf(self)
	return slices.DeleteFunc(note.What, func(k formerKey) bool {
		d := sys.Devices[k.Device]
		return !member || d == nil || d.Person != me.Person
	}), err
}

// ownKeys returns the decryption keys of this device and then of its owner's former ones.
func ownKeys(ctx context.Context, q querier, sys *core.System, self *identity.Device) ([]identity.Key, error) {
	keys := []identity.Key{self.Key()}
	former, err := ownFormerKeys(ctx, q, sys, core.DeviceID(self.ID()))
	for _, k := range former {
		of := identity.Ring{Public: identity.Recipient(sys.Devices[k.Device].Recipient)}
		if key, err := identity.OpenRingKey(k.Sealed, of, self.Key()); err == nil {
			keys = append(keys, key)
		}
	}
	return keys, err
}

// CaughtUp tells the store that it holds all that a full computer does. If its user has gained a full role, it stops
// being partial, which can rebuild the store.
func (s *Store) CaughtUp(ctx context.Context) error {
	if err := s.becomeFull(ctx); err != nil {
		return err
	}
	if err := s.endCatchingUpIfLevel(ctx); err != nil {
		return err
	}
	return s.takeBackCalendars(ctx)
}

// takeBackCalendars takes over the calendars and offers that this folder managed before its data file was replaced. Before
// it has caught up, it could miss nights that are booked or blocked.
func (s *Store) takeBackCalendars(ctx context.Context) error {
	var stranded []core.DeviceID
	err := s.askEvenIfRemoved(ctx, func(a *asking) (err error) {
		stranded, err = a.lostKeepers(ctx)
		return err
	})
	if err != nil || len(stranded) == 0 {
		return err
	}
	return s.write(ctx, func(t *tx) error {
		self, err := t.writer(ctx)
		if err != nil {
			return err
		}
		w, err := t.openLog(ctx, self)
		if err != nil {
			return err
		}
		for _, was := range stranded {
			if _, err := w.takeCalendars(ctx, was, &Reissued{}); err != nil {
				return err
			}
		}
		return w.close(ctx)
	})
}

// lostKeepers returns the owner's lost keys that still keep a calendar or an offer.
func (a *asking) lostKeepers(ctx context.Context) (keepers []core.DeviceID, _ error) {
	former, err := ownFormerKeys(ctx, a, a.sys, a.self)
	for _, k := range former {
		if !k.Lost {
			continue
		}
		id := core.DeviceID(k.Device)
		if a.sys.WasNamed(a.self) && a.sys.NodeOf(a.me.Org, a.today).Device == id {
			continue // this device would hand them straight back
		}
		keeps, err := one(ctx, a, `SELECT 1 FROM room WHERE keeper = ?1 UNION ALL SELECT 1 FROM offer WHERE keeper = ?1 LIMIT 1`,
			[]any{id}, nil)
		if err != nil {
			return nil, err
		}
		if keeps {
			keepers = append(keepers, id)
		}
	}
	return keepers, err
}

// settingNotHers lists the folder's former keys that were another member's. A partial computer cannot tell for itself.
const settingNotHers = "copy.not-hers"

// rejoined returns what somebody still has to do after this folder's data file was replaced.
func (a *asking) rejoined(ctx context.Context) (r today.Rejoined, _ error) {
	note, err := readNote[[]formerKey](ctx, a, settingFormer)
	if err != nil || a.me.Person.IsZero() {
		return r, err
	}
	notHers, err := readNote[[]oplog.DeviceID](ctx, a, settingNotHers)
	if err != nil {
		return r, err
	}
	same := false
	for _, k := range note.What {
		d := a.sys.Devices[k.Device]
		if d == nil && k.Lost && slices.Contains(notHers.What, k.Device) {
			r.Stranger = k.Device
		}
		if d == nil || !k.Lost {
			continue
		}
		r.WasNode = r.WasNode || a.sys.NodeOf(a.me.Org, a.today).Device == d.ID
		r.Stranger, same = d.ID, same || d.Person == a.me.Person
	}
	if r.At = note.at(); same {
		r.Stranger = core.DeviceID{}
	}
	return r, nil
}

// NeedsInvitation reports whether this computer joined again as a different person, which another invitation puts right.
func (s *Store) NeedsInvitation(ctx context.Context) (needs bool, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		r, err := a.rejoined(ctx)
		needs = !r.Stranger.IsZero() || s.device() == nil // a backup that was restored without its key
		return err
	})
	return needs, err
}
