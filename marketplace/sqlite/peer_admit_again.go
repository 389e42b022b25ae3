package sqlite

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/sync/oplog"
)

// UsedAgain is Admit's error for a device whose invitation another device has already used. The proof is signed with
// the invitation's key, so the caller really has the invitation.
type UsedAgain struct {
	Invitation core.Ref
	Device     core.DeviceID // the caller
	known      bool          // the second use is already in the log, where everyone sees it
}

// Error implements error, for logs.
func (u *UsedAgain) Error() string {
	return fmt.Sprintf("the invitation %s has already been used by another computer", core.SubjectOf(u.Invitation))
}

// usedAgain returns an error if the proof's first device shares its invitation with another, otherwise nil. added holds
// the runs of the proof that were new.
func usedAgain(sys *core.System, proof, added []*oplog.Run) *UsedAgain {
	id := core.DeviceID(proof[0].Device)
	for n := range sys.Invitations {
		if i := &sys.Invitations[n]; len(i.Uses) > 1 && slices.Contains(i.Uses, id) {
			return &UsedAgain{Invitation: i.Ref, Device: id, known: !slices.Contains(added, proof[0])}
		}
	}
	return nil
}

// settingTries stores attempts to reuse an invitation. They are not replicated.
const settingTries = "invitations.again"

// Limits for stored attempts. Anyone with an invitation can create any number of devices.
const (
	maxTries     = 64 // in all
	maxTriesEach = 8  // of one invitation
	maxTryFrom   = 64 // bytes of an address
	tryAgain     = 10 * time.Minute
	keepTries    = 90 // days
)

type storedTry struct {
	Inviter oplog.DeviceID `json:"inviter"`
	Seq     uint64         `json:"seq"`
	Device  oplog.DeviceID `json:"device"`
	From    string         `json:"from,omitzero"`
	At      int64          `json:"at"` // Unix seconds
}

func (k *storedTry) of(r core.Ref) bool {
	return k.Inviter == oplog.DeviceID(r.Device) && k.Seq == r.Seq
}

// KeepTry records locally an attempt to reuse an invitation, for the list of invitations. from is the peer's address,
// if known. Each device has one record, whose time is updated at most every few minutes. Attempts that are already in
// the log are ignored.
func (s *Store) KeepTry(ctx context.Context, u *UsedAgain, from string) error {
	if u.known {
		return nil
	}
	before, err := s.tries(ctx)
	if err != nil {
		return err
	}
	all, news := addTry(before, u.Invitation, storedTry{
		Inviter: oplog.DeviceID(u.Invitation.Device), Seq: u.Invitation.Seq, Device: oplog.DeviceID(u.Device),
		From: from[:min(len(from), maxTryFrom)], At: s.now().Unix(),
	})
	if !news {
		return nil
	}
	text, err := json.Marshal(all)
	if err != nil {
		return err
	}
	if err := s.SetSetting(ctx, settingTries, string(text)); err != nil {
		return err
	}
	s.watch.notifyLocal(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}})
	return nil
}

// addTry prepends an attempt to the list. It returns false if the change is not worth a write.
func addTry(all []storedTry, ref core.Ref, try storedTry) ([]storedTry, bool) {
	each := 0
	kept := []storedTry{try}
	for _, k := range all {
		soon := try.At-k.At < int64(tryAgain.Seconds())
		switch {
		case !k.of(ref):
		case k.Device == try.Device:
			if soon && k.From == try.From {
				return all, false
			}
			continue
		default:
			if each++; each == maxTriesEach {
				if soon {
					return all, false // a flood
				}
				continue
			}
		}
		kept = append(kept, k)
	}
	return kept[:min(len(kept), maxTries)], true
}

// tries returns the recent attempts. An unreadable setting counts as empty.
func (s *Store) tries(ctx context.Context) ([]storedTry, error) {
	text, err := s.Setting(ctx, settingTries)
	if err != nil || text == "" {
		return nil, err
	}
	var all []storedTry
	if json.Unmarshal([]byte(text), &all) != nil {
		return nil, nil
	}
	oldest := s.now().AddDate(0, 0, -keepTries).Unix()
	return slices.DeleteFunc(all, func(k storedTry) bool { return k.At < oldest }), nil
}

// triesOf returns who tried to use the invitation again, the latest first.
func triesOf(all []storedTry, ref core.Ref) []query.InvitationTry {
	var tries []query.InvitationTry
	for _, k := range all {
		if k.of(ref) {
			tries = append(tries, query.InvitationTry{
				Device: core.DeviceID(k.Device), From: k.From, At: core.InstantOf(time.Unix(k.At, 0)),
			})
		}
	}
	return tries
}
