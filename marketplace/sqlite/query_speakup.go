package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/letterrows"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Guardians returns the present and former Freedom to Speak Up guardians by organisation, deputies last.
func (s *Store) Guardians(ctx context.Context) ([]marketplace.Guardian, error) {
	return get(ctx, s.ask, func(a *asking) ([]marketplace.Guardian, error) {
		return a.guardianDetails(ctx)
	})
}

func (a *asking) guardianDetails(ctx context.Context) ([]marketplace.Guardian, error) {
	statements, err := a.s.statements(ctx, a.querier, marketplace.GuardianNamed{}.Kind())
	if err != nil {
		return nil, err
	}
	all := marketplace.GuardiansOf(a.sys, statements, a.today)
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
	slices.SortFunc(all, func(x, y marketplace.Guardian) int {
		return cmp.Or(cmp.Compare(x.OrgName, y.OrgName), rank[x.Deputy]-rank[y.Deputy], cmp.Compare(x.Name, y.Name),
			slices.Compare(x.Person[:], y.Person[:]))
	})
	return all, nil
}

// guardiansAt returns an organisation's serving guardians.
func (a *asking) guardiansAt(ctx context.Context, org string) ([]marketplace.Guardian, error) {
	all, err := a.guardianDetails(ctx)
	org = a.sys.OrgOn(org, a.today)
	return slices.DeleteFunc(all, func(g marketplace.Guardian) bool { return !g.Serving || g.Org != org }), err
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
	keys, err := keysFromSecrets(q.Secrets)
	if err != nil {
		return nil, err
	}
	var all []letterrows.Tried
	var saving bool
	err = s.ask(ctx, func(a *asking) error {
		if q.Losses != nil {
			*q.Losses, err = a.letterLosses(ctx, q.Secrets)
			return err
		}
		var unrecorded int
		if all, unrecorded, err = a.currentLetters(ctx, q); err != nil {
			return err
		}
		if saving = q.Remember && unrecorded >= savedAfter; saving {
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
				return err
			}
			found = append(found, opened...)
		}
		return nil
	})
	if err != nil || !saving {
		return found, err
	}
	record, err := letterrows.SealTried(all, q.Secrets)
	if err == nil { // it only saves time, so a full disk must not hide a concern
		_ = s.writeLazy(ctx, func(t *tx) error { return t.set(ctx, settingTried, record) })
	}
	return found, err
}

// currentLetters lists the letters that may not have expired, and counts those that the guardian's record lacks.
func (a *asking) currentLetters(ctx context.Context, q letterrows.Query) (all []letterrows.Tried, unrecorded int, err error) {
	var record string
	if _, err := one(ctx, a, `SELECT value FROM setting WHERE key = ?`, []any{settingTried}, &record); err != nil {
		return nil, 0, err
	}
	forOthers := letterrows.OpenTried(record, q.Secrets)
	since := a.now - marketplace.Instant(marketplace.LetterKeptUntil(a.today)-a.today+2)*day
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
		e, _, err := entryAt(ctx, a.querier, l.Entry)
		if err != nil {
			return nil, err
		}
		author, removed, ok := a.letterAuthor(e.entry.Ref, marketplace.DeviceID(l.opened.Author))
		if !ok || a.today > marketplace.LetterKeptUntil(e.entry.Clock.Instant().Date()) {
			continue
		}
		letter := letterrows.Letter{
			ID: l.Letter, Ref: e.entry.Ref, Clock: e.entry.Clock, Author: author, FileKey: l.opened.FileKey, Removed: removed,
			Fields: map[marketplace.Field]string{},
		}
		for field, value := range l.opened.Fields {
			letter.Fields[marketplace.Field(field)] = value
		}
		if letter.AuthorName, err = a.person(ctx, author.Person); err != nil {
			return nil, err
		}
		found = append(found, letter)
	}
	return found, ctx.Err()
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
