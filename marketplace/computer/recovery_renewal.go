package computer

import (
	"encoding/hex"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// If the recovery file is lost, a registrar can make a new one. With it and a backup, he could act as that backup's
// owner, and read what they can. So each computer only uses it once its owner has agreed, on that computer.

// Renewal is the latest new recovery file, as one computer sees it. It is zero if there is none.
type Renewal struct {
	Key    [32]byte
	By     core.DeviceID
	At     core.Instant
	Answer core.RecoveryAnswer // on this computer; zero if there is none yet

	InUse [32]byte // the key that opens this computer's backups, which may be an earlier file's; zero for none
}

// Number tells one file from another.
func (r Renewal) Number() string { return RecoveryNumber(r.Key) }

// RecoveryNumber is the short name of a new recovery file.
func RecoveryNumber(key [32]byte) string { return hex.EncodeToString(key[:4]) }

// RenewalOf passes over answers from the user's other computers, because a registrar can add one in their name.
func RenewalOf(v command.View) (r Renewal, _ error) {
	statements, err := v.Statements(core.RecoveryChosen{}.Kind())
	self := v.Actor().Device
	ownKeys := append(v.System().EarlierKeys(self), self)
	for _, s := range statements {
		chosen := s.Fact.(*core.RecoveryChosen)
		if chosen.Answer == core.RecoveryMade && chosen.Key != r.Key {
			r = Renewal{Key: chosen.Key, By: s.Ref.Device, At: s.Clock.Instant(), InUse: r.InUse}
		}
		if slices.Contains(ownKeys, s.Ref.Device) {
			r.take(chosen)
		}
	}
	return r, err
}

func (r *Renewal) take(own *core.RecoveryChosen) {
	if own.Key == r.Key {
		r.Answer = own.Answer
	}
	if own.Answer != core.RecoveryDeclined {
		r.InUse = own.Key
	} else if own.Key == r.InUse {
		r.InUse = [32]byte{}
	}
}

// RenewRecovery announces a new recovery file, which opens this computer's backups from now on.
type RenewRecovery struct {
	Key [32]byte
}

// Decide implements [command.Command].
func (c RenewRecovery) Decide(v command.View) ([]core.Draft, error) {
	if !v.Actor().Roles.Has(core.RoleRegistrar) {
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) can make a new recovery file.")
	}
	return []core.Draft{{Fact: &core.RecoveryChosen{Key: c.Key, Answer: core.RecoveryMade}}}, nil
}

// AnswerRenewal says whether the new recovery file may open this computer's later backups.
type AnswerRenewal struct {
	Number string // of the file that the user was told about
	Agree  bool
}

// Decide implements [command.Command].
func (c AnswerRenewal) Decide(v command.View) ([]core.Draft, error) {
	latest, err := RenewalOf(v)
	switch {
	case err != nil:
		return nil, err
	case latest.At.IsZero():
		return nil, core.Errorf(core.NotFound, "This computer has not heard of a new recovery file.")
	case c.Number != latest.Number():
		return nil, core.Errorf(core.Changed, "That is not the number of the latest recovery file. Check your Home page.")
	}
	answer := core.RecoveryDeclined
	if c.Agree {
		answer = core.RecoveryAgreed
	}
	return []core.Draft{{Fact: &core.RecoveryChosen{Key: latest.Key, Answer: answer}}}, nil
}
