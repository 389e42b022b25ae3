package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func (v trialView) Statements(kind string) ([]command.Statement, error) {
	return v.a.s.statements(v.ctx, v.a.querier, kind)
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
