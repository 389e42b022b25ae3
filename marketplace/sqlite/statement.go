package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
)

func (v trialView) Statements(kind string) ([]marketplace.Statement, error) {
	return v.a.s.statements(v.ctx, v.a.querier, kind)
}

// projectStatement lists a statement that is in effect; nil removes it.
func projectStatement(ctx context.Context, t *tx, a *aggregate, e *marketplace.Entry) error {
	if e == nil {
		if err := t.noteDiaryChanged(ctx); err != nil { // it may have been a note
			return err
		}
		return t.exec(ctx, "DELETE FROM statement WHERE statement = ?", a.id)
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return err
	}
	return t.exec(ctx, "INSERT OR REPLACE INTO statement (statement, id, kind, entry) VALUES (?, ?, ?, ?)", a.id, a.subject, e.Kind, entry)
}

// statements returns those of one kind, oldest first.
func (s *Store) statements(ctx context.Context, q querier, kind string) ([]marketplace.Statement, error) {
	entries, err := entriesWhere(ctx, q, "id IN (SELECT entry FROM statement WHERE kind = ?)", kind)
	if err != nil {
		return nil, err
	}
	sortEntries(entries)
	all := make([]marketplace.Statement, len(entries))
	for i, e := range entries {
		if all[i].Entry = e.entry; kind == (marketplace.StayImported{}).Kind() { // there can be thousands, and none has a text
			continue
		}
		text, err := s.text(ctx, q, e.entry.Ref)
		if err != nil {
			return nil, err
		}
		all[i] = marketplace.Statement{Entry: e.entry, Text: text[marketplace.FieldDescription], LastDay: text[marketplace.FieldLastDay]}
	}
	return all, nil
}

func (v *view) Statements(kind string) ([]marketplace.Statement, error) {
	return v.t.s.statements(v.ctx, v.t, kind)
}

// Words returns the paragraphs of an organisation and of the whole system.
func (s *Store) Words(ctx context.Context, org string) (marketplace.Words, error) {
	return get(ctx, s.ask, func(a *asking) (marketplace.Words, error) {
		return a.paragraphs(ctx, org)
	})
}

// paragraphs reads the pack text once, however many stays or journeys need it.
func (a *asking) paragraphs(ctx context.Context, org string) (_ marketplace.Words, err error) {
	if a.packText == nil {
		a.packText, err = a.s.statements(ctx, a.querier, marketplace.WordsSet{}.Kind())
	}
	return marketplace.WordsOf(a.sys, a.packText, org, a.today), err
}

// Steps returns the newest steps of an organisation, or of the whole system for "".
func (s *Store) Steps(ctx context.Context, org string) (steps marketplace.Steps, err error) {
	err = s.ask(ctx, func(a *asking) error {
		all, err := a.journeySets(ctx)
		steps = marketplace.StepsOf(a.sys, all, org, marketplace.MaxDate)
		return err
	})
	return steps, err
}

// journeySets reads the statements that decide the steps, once a query.
func (a *asking) journeySets(ctx context.Context) ([]marketplace.Statement, error) {
	if a.journeys != nil {
		return a.journeys, nil
	}
	sets, err := a.s.statements(ctx, a.querier, marketplace.JourneySet{}.Kind())
	if err != nil {
		return nil, err
	}
	chosen, err := a.s.statements(ctx, a.querier, marketplace.StepsChosen{}.Kind())
	a.journeys = append(sets, chosen...)
	return a.journeys, err
}

// PackFacts returns what the pack of an arrival of org needs beside its page and journey.
func (s *Store) PackFacts(ctx context.Context, arrival marketplace.ID, org string) (f marketplace.PackFacts, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if err := a.requireArrival(ctx, arrival); err != nil {
			return err
		}
		f.KeptDays = a.sys.Retention(org)
		if f.OrgName, err = a.org(ctx, a.sys.OrgOn(org, a.today)); err != nil {
			return err
		}
		if f.Guardians, err = a.guardians(ctx, org); err != nil {
			return err
		}
		if f.SpeakUp, err = a.guardiansAt(ctx, org); err != nil {
			return err
		}
		if f.Words, err = a.paragraphs(ctx, org); err != nil {
			return err
		}
		if err := a.fillPackChanges(ctx, arrival, &f); err != nil {
			return err
		}
		entries, err := entriesWhere(ctx, a.querier, `aggregate IN (SELECT id FROM aggregate WHERE subject = ?1
			UNION SELECT offer FROM pairing WHERE arrival = ?1 UNION SELECT statement FROM statement WHERE kind = ?2)`, arrival, marketplace.JourneySet{}.Kind())
		sortEntries(entries)
		f.History = foldable(entries)
		return err
	})
	return f, err
}
