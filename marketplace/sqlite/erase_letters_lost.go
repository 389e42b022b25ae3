package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// settingLettersLost is the encrypted record of the letters that have gone from a guardian's computer.
const settingLettersLost = "letters.lost"

// removedLetters selects the ids and entries of the letters that do not count because their computer was removed.
const removedLetters = `SELECT g.subject, e.id FROM entry e CROSS JOIN aggregate g ON g.id = e.aggregate
	WHERE e.outcome <> {outcome: applied} AND e.why IN ('revoked', 'membership') AND g.kind = {aggregate: letter}`

func readLosses(ctx context.Context, q querier, secrets [][32]byte, today core.Date) ([]letterrows.Loss, error) {
	var record string
	_, err := one(ctx, q, `SELECT value FROM setting WHERE key = ?`, []any{settingLettersLost}, &record)
	expired := func(l letterrows.Loss) bool { return today > members.LetterKeptUntil(l.Written) }
	return slices.DeleteFunc(letterrows.OpenLosses(record, secrets), expired), err
}

// noteLosses records the letters in a range of rows before they go, if this is a guardian's computer. Afterwards nobody
// could tell that one was a concern.
func (t *tx) noteLosses(ctx context.Context, from, to int64, cause letterrows.Cause) error {
	if me, _ := t.sys.ActorOf(t.s.Device()); !me.Roles.Has(core.RoleGuardian) {
		return nil
	}
	letters, err := entriesWhere(ctx, t, `id BETWEEN ? AND ?
		AND EXISTS (SELECT 1 FROM aggregate g WHERE g.id = entry.aggregate AND g.kind = {aggregate: letter})`, from, to)
	if err != nil || len(letters) == 0 {
		return err
	}
	secrets, today := t.s.GuardianSecrets(), core.DateOf(t.now)
	all, err := readLosses(ctx, t, secrets, core.DateOf(t.certainNow()))
	if err != nil || len(secrets) == 0 {
		return err
	}
	keys, err := keysFromSecrets(secrets)
	if err != nil {
		return err
	}
	for _, e := range letters {
		p, here, err := t.s.private(ctx, t, e.row)
		if err != nil {
			return err
		}
		if !here || len(p.Sealed) != 1 {
			continue
		}
		loss := letterrows.Loss{Letter: e.entry.Subject, Written: e.entry.Clock.Instant().Date(), Noticed: today, Cause: cause}
		opened, _ := identity.OpenLetter(p.Sealed[0], nil, keys...) // most are for others
		loss.Identify(opened.Fields[uint(core.FieldConcernHeader)])
		all = append(all, loss)
	}
	record, err := letterrows.SealLosses(all, secrets[0])
	if err != nil {
		return err
	}
	return t.set(ctx, settingLettersLost, record)
}

func keysFromSecrets(secrets [][32]byte) (keys []identity.Key, err error) {
	keys = make([]identity.Key, len(secrets))
	for i, secret := range secrets {
		if keys[i], err = identity.KeyFromSecret(secret); err != nil {
			return nil, err
		}
	}
	return keys, nil
}

// letterLosses returns the recorded losses, and the letters that had been erased by the time that they arrived.
func (a *asking) letterLosses(ctx context.Context, secrets [][32]byte) ([]letterrows.Loss, error) {
	all, err := readLosses(ctx, a.querier, secrets, a.today)
	if err != nil {
		return nil, err
	}
	recorded := map[core.ID]bool{}
	for _, l := range all {
		recorded[l.Letter] = true
	}
	err = a.each(ctx, `SELECT l.id, l.at FROM letter l CROSS JOIN part p ON p.entry = l.entry WHERE p.state = ?`,
		[]any{oplog.Erased}, func(scan scanner) error {
			var id core.ID
			var at core.Instant
			err := scan(&id, &at)
			if !recorded[id] && a.today <= members.LetterKeptUntil(at.Date()) {
				all = append(all, letterrows.Loss{Letter: id, Written: at.Date(), Cause: letterrows.ErasedUnread})
			}
			return err
		})
	return all, err
}
