package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Guardians returns the present and former Freedom to Speak Up guardians by organisation, deputies last.
func (s *Store) Guardians(ctx context.Context) ([]members.Guardian, error) {
	return get(ctx, s.ask, func(a *asking) ([]members.Guardian, error) {
		return a.guardianDetails(ctx)
	})
}

func (a *asking) guardianDetails(ctx context.Context) ([]members.Guardian, error) {
	statements, err := a.s.statements(ctx, a.querier, core.GuardianNamed{}.Kind())
	if err != nil {
		return nil, err
	}
	all := members.GuardiansOf(a.sys, statements, a.today)
	for i := range all {
		g := &all[i]
		if g.Name, err = a.person(ctx, g.Person); err != nil {
			return nil, err
		}
		if g.OrgName, err = a.org(ctx, g.Org); err != nil {
			return nil, err
		}
		g.Name, g.Local = cmp.Or(g.Name, "A guardian"), g.Org == a.sys.OrgOn(a.me.Org, a.today)
	}
	rank := map[bool]int{true: 1}
	slices.SortFunc(all, func(x, y members.Guardian) int {
		return cmp.Or(cmp.Compare(x.OrgName, y.OrgName), rank[x.Deputy]-rank[y.Deputy], cmp.Compare(x.Name, y.Name),
			slices.Compare(x.Person[:], y.Person[:]))
	})
	return all, nil
}

// guardiansAt returns an organisation's serving guardians.
func (a *asking) guardiansAt(ctx context.Context, org string) ([]members.Guardian, error) {
	all, err := a.guardianDetails(ctx)
	org = a.sys.OrgOn(org, a.today)
	return slices.DeleteFunc(all, func(g members.Guardian) bool { return !g.Serving || g.Org != org }), err
}

// GuardianSecrets returns the keys with which this computer reads concerns: its current one, then its predecessors'. They
// are derived from the device keys, so no entry, backup or recovery file holds them.
func (s *Store) GuardianSecrets() (secrets [][32]byte) {
	if self := s.device(); self != nil {
		for _, key := range append([]identity.Key{self.Key()}, s.FormerKeys()...) {
			secrets = append(secrets, key.Derive("settle/guardian-key/1"))
		}
	}
	return secrets
}

// sealedLetter is a row of the table of letters.
type sealedLetter struct {
	*letterrows.Tried
	box    oplog.SealedBox // empty while its private part is missing
	opened identity.Letter
}

const (
	lettersAtOnce = 256 // bounds the ciphertexts in memory
	// settingTried is a guardian's encrypted record of letters. It is saved after so many new ones, whoever they are for.
	settingTried = "letters.tried"
	savedAfter   = 64
)

// OpenLetters returns the letters that the query's keys open. It writes no entry and stores no text.
func (s *Store) OpenLetters(ctx context.Context, q letterrows.Query) (found []letterrows.Letter, err error) {
	var tried []letterrows.Tried
	err = s.ask(ctx, func(a *asking) error {
		if q.Losses != nil {
			*q.Losses, err = a.letterLosses(ctx, q.Secrets)
		} else {
			found, tried, err = a.findLetters(ctx, q)
		}
		return err
	})
	if err != nil || tried == nil {
		return found, err
	}
	record, err := letterrows.SealTried(tried, q.Secrets)
	if err == nil { // it only saves time, so a full disk must not hide a concern
		_ = s.writeLazy(ctx, func(t *tx) error { return t.set(ctx, settingTried, record) })
	}
	return found, err
}

// findLetters also returns the guardian's record of the letters tried, if that is due to be saved.
func (a *asking) findLetters(ctx context.Context, q letterrows.Query) (found []letterrows.Letter, toSave []letterrows.Tried, err error) {
	keys, err := keysFromSecrets(q.Secrets)
	if err != nil {
		return nil, nil, err
	}
	all, unrecorded, err := a.currentLetters(ctx, q)
	if err != nil {
		return nil, nil, err
	}
	if q.Remember && unrecorded >= savedAfter {
		toSave = all
		clear(q.Failed) // the record needs an answer for each entry, not for each id
	}
	var wanted []sealedLetter
	for i, l := range all {
		if len(keys) > 0 && !l.ForOthers && !q.Failed[l.Letter] || q.FileKeys[l.Letter] != nil {
			wanted = append(wanted, sealedLetter{Tried: &all[i]})
		}
	}
	for batch := range slices.Chunk(wanted, lettersAtOnce) {
		opened, err := a.openLetters(ctx, slices.Clone(batch), keys, q)
		if err != nil {
			return nil, nil, err
		}
		found = append(found, opened...)
	}
	copies, err := a.copiedLetters(ctx, q)
	return append(found, copies...), toSave, err
}

// currentLetters lists the letters that this computer may not have deleted, and counts those that the guardian's record lacks.
func (a *asking) currentLetters(ctx context.Context, q letterrows.Query) (all []letterrows.Tried, unrecorded int, err error) {
	var record string
	if _, err := one(ctx, a, `SELECT value FROM setting WHERE key = ?`, []any{settingTried}, &record); err != nil {
		return nil, 0, err
	}
	forOthers := letterrows.OpenTried(record, q.Secrets)
	dates, err := readNote[computer.ClockDates](ctx, a.querier, settingDates)
	if err != nil {
		return nil, 0, err
	}
	lastExpiry := min(a.today, core.Date(dates.What.Shown))
	since := core.Instant(lastExpiry-members.LetterKept-2) * day
	all, err = collect(ctx, a, "SELECT id, entry FROM letter WHERE at >= ? UNION ALL "+removedLetters, []any{since},
		func(l *letterrows.Tried) []any { return []any{&l.Letter, &l.Entry} })
	for i, l := range all {
		var recorded bool
		if all[i].ForOthers, recorded = forOthers[l.Place]; !recorded {
			unrecorded++
		}
	}
	return all, unrecorded, err
}

func (a *asking) openLetters(ctx context.Context, batch []sealedLetter, keys []identity.Key, q letterrows.Query) ([]letterrows.Letter, error) {
	for i := range batch {
		p, _, err := a.s.private(ctx, a.querier, batch[i].Entry)
		if err != nil {
			return nil, err
		}
		if len(p.Sealed) == 1 {
			batch[i].box = p.Sealed[0]
		}
	}
	inParallel(len(batch), func(i int) {
		batch[i].opened, _ = identity.OpenLetter(batch[i].box, q.FileKeys[batch[i].Letter], keys...) // most are for others
	})
	var found []letterrows.Letter
	for _, l := range batch {
		if l.opened.FileKey == nil {
			if l.ForOthers = l.box.Ciphertext != nil; l.ForOthers && q.Failed != nil {
				q.Failed[l.Letter] = true
			}
			continue
		}
		content := letterrows.Copy{ID: l.Letter, FileKey: l.opened.FileKey, Fields: map[core.Field]string{}}
		for field, value := range l.opened.Fields {
			content.Fields[core.Field(field)] = value
		}
		letter, err := a.letterAt(ctx, l.Entry, content)
		if err != nil {
			return nil, err
		}
		if a.isSealedBy(letter, core.DeviceID(l.opened.Author)) {
			found = append(found, letter)
		}
	}
	return found, ctx.Err()
}

// letterAt adds what the log says about a letter.
func (a *asking) letterAt(ctx context.Context, row int64, content letterrows.Copy) (letterrows.Letter, error) {
	e, _, err := entryAt(ctx, a.querier, row)
	if err != nil {
		return letterrows.Letter{}, err
	}
	standing, author := a.sys.StandingOf(e.entry.Ref)
	if d := a.sys.Devices[e.entry.Ref.Device]; d != nil {
		author.Person = d.Person
	}
	name, err := a.person(ctx, author.Person)
	return letterrows.Letter{
		ID: content.ID, Fields: content.Fields, FileKey: content.FileKey,
		Ref: e.entry.Ref, Clock: e.entry.Clock, Age: a.today - e.entry.Clock.Instant().Date(),
		Author: author, AuthorName: name, Removed: standing != core.StandingMember,
	}, err
}

// isSealedBy is false if someone else sealed the letter. A reissued letter names an earlier device of the same person.
func (a *asking) isSealedBy(l letterrows.Letter, sealer core.DeviceID) bool {
	d := a.sys.Devices[sealer]
	return sealer == l.Ref.Device || d != nil && d.Person == l.Author.Person
}

// CountComputers returns how many computers belong to the system.
func (s *Store) CountComputers(ctx context.Context) (n int, err error) {
	err = s.ask(ctx, func(a *asking) error {
		for _, d := range a.sys.Devices {
			if !d.Revoked {
				n++
			}
		}
		return nil
	})
	return n, err
}
