package sqlite

import (
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// storeIndex implements [command.Index] and [query.Shown], for queries and commands alike. Each part of the interface
// has its own file.
type storeIndex trialView

func (v trialView) Index() command.Index { return storeIndex(v) }

func (v *view) Index() command.Index { return v.index() }

func (v *view) index() storeIndex { return storeIndex{v.ctx, v.t.asking(v.w.actor)} }

func (x storeIndex) Reference() (*assets.Reference, error) { return x.a.localReference(x.ctx) }

// Commands look for this at run time.
var _ interface {
	Links(kind string, record core.ID) ([]*core.Entry, error)
} = storeIndex{}

// Links returns the statements of a kind that name a record, oldest first.
func (x storeIndex) Links(kind string, record core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM link WHERE record = ? AND kind = ?)", record, kind)
	return foldable(entries), err
}

func (x storeIndex) entries(where string, args ...any) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, where, args...)
	sortEntries(entries)
	return foldable(entries), err
}
