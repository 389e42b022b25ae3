package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/sync/oplog"
)

// settingLettersKept is a guardian's encrypted record of the expired letters of concerns that must still be kept.
const settingLettersKept = "letters.kept"

// keepConcerns rewrites that record before any letter expires. Every computer that has had a guardian's key does so,
// whether or not it has a concern.
func (t *tx) keepConcerns(ctx context.Context) error {
	today, secrets := core.DateOf(t.now), t.s.GuardianSecrets()
	expiring, err := one(ctx, t, `SELECT 1 FROM letter WHERE at < ?`, []any{core.Instant(today-members.LetterKept+1) * day}, nil)
	if err != nil || !expiring || len(secrets) == 0 {
		return err
	}
	me, _ := t.sys.ActorOf(t.s.Device())
	a := &asking{querier: t, s: t.s, sys: t.sys, me: me, today: core.DateOf(t.certainNow())}
	a.people, a.orgs = map[core.ID]string{}, map[string]string{}
	guardians, err := a.guardianDetails(ctx)
	if err != nil || !speakup.HasReadHere(guardians, secrets) {
		return err
	}
	letters, err := speakup.LettersToKeep(guardians, secrets, func(q letterrows.Query) ([]letterrows.Letter, error) {
		found, _, err := a.findLetters(ctx, q)
		return found, err
	})
	if err != nil {
		return err
	}
	var expired []letterrows.Copy
	for _, l := range letters {
		if today >= members.LetterKeptUntil(l.Clock.Instant().Date()) {
			expired = append(expired, l.Copy())
		}
	}
	record, err := letterrows.SealKept(expired, secrets[0])
	if err != nil {
		return err
	}
	return t.set(ctx, settingLettersKept, record)
}

// copiedLetters returns the query's copies, and any that its keys find in the guardian's record.
func (a *asking) copiedLetters(ctx context.Context, q letterrows.Query) (found []letterrows.Letter, err error) {
	var record string
	if _, err := one(ctx, a, `SELECT value FROM setting WHERE key = ?`, []any{settingLettersKept}, &record); err != nil {
		return nil, err
	}
	for _, content := range slices.Concat(letterrows.OpenKept(record, q.Secrets), q.Copies) {
		var row int64
		exists, err := one(ctx, a, `SELECT e.id FROM aggregate g CROSS JOIN entry e ON e.aggregate = g.id
			WHERE g.subject = ? AND g.kind = {aggregate: letter} AND e.id NOT IN (SELECT entry FROM erased)
				AND NOT EXISTS (SELECT 1 FROM part WHERE entry = e.id AND state = ?)
			ORDER BY e.outcome <> {outcome: applied}, e.clock LIMIT 1`, []any{core.ID(content.ID), oplog.Erased}, &row)
		if err != nil {
			return nil, err
		}
		if !exists {
			continue
		}
		letter, err := a.letterAt(ctx, row, content)
		if err != nil {
			return nil, err
		}
		found = append(found, letter)
	}
	return found, nil
}
