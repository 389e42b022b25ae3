package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func (v trialView) Statements(kind string) ([]command.Statement, error) {
	return v.a.s.statements(v.ctx, v.a.querier, kind)
}

// projectStatement lists a statement that is in effect; nil removes it.
func projectStatement(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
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
func (s *Store) statements(ctx context.Context, q querier, kind string) ([]command.Statement, error) {
	entries, err := entriesWhere(ctx, q, "id IN (SELECT entry FROM statement WHERE kind = ?)", kind)
	if err != nil {
		return nil, err
	}
	sortEntries(entries)
	all := make([]command.Statement, len(entries))
	for i, e := range entries {
		if all[i].Entry = e.entry; kind == (core.StayImported{}).Kind() { // there can be thousands, and none has a text
			continue
		}
		text, err := s.text(ctx, q, e.entry.Ref)
		if err != nil {
			return nil, err
		}
		all[i] = command.Statement{Entry: e.entry, Text: text[core.FieldDescription], LastDay: text[core.FieldLastDay]}
	}
	return all, nil
}

func (v *view) Statements(kind string) ([]command.Statement, error) {
	return v.t.s.statements(v.ctx, v.t, kind)
}

// Words returns the paragraphs of an organisation and of the whole system.
func (s *Store) Words(ctx context.Context, org string) (command.Words, error) {
	return get(ctx, s.ask, func(a *asking) (command.Words, error) {
		return a.paragraphs(ctx, org)
	})
}

// paragraphs reads the pack text once, however many stays or journeys need it.
func (a *asking) paragraphs(ctx context.Context, org string) (_ command.Words, err error) {
	if a.packText == nil {
		a.packText, err = a.s.statements(ctx, a.querier, core.WordsSet{}.Kind())
	}
	return command.WordsOf(a.sys, a.packText, org, a.today), err
}

// Steps returns the newest steps of an organisation, or of the whole system for "".
func (s *Store) Steps(ctx context.Context, org string) (steps arrivals.Steps, err error) {
	err = s.ask(ctx, func(a *asking) error {
		all, err := a.journeySets(ctx)
		steps = arrivals.StepsOf(a.sys, all, org, core.MaxDate)
		return err
	})
	return steps, err
}

// journeySets reads the statements that decide the steps, once a query.
func (a *asking) journeySets(ctx context.Context) ([]command.Statement, error) {
	if a.journeys != nil {
		return a.journeys, nil
	}
	sets, err := a.s.statements(ctx, a.querier, core.JourneySet{}.Kind())
	if err != nil {
		return nil, err
	}
	chosen, err := a.s.statements(ctx, a.querier, core.StepsChosen{}.Kind())
	a.journeys = append(sets, chosen...)
	return a.journeys, err
}

// PackFacts returns what the pack of an arrival of org needs beside its page and journey.
func (s *Store) PackFacts(ctx context.Context, arrival core.ID, org string) (f members.PackFacts, err error) {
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
			UNION SELECT offer FROM pairing WHERE arrival = ?1 UNION SELECT statement FROM statement WHERE kind = ?2)`, arrival, core.JourneySet{}.Kind())
		sortEntries(entries)
		f.History = foldable(entries)
		return err
	})
	return f, err
}
