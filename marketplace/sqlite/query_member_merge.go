package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// kept returns the record that stands for a member.
func (a *asking) kept(ctx context.Context, person core.ID) (core.ID, error) {
	merges, err := storeIndex{ctx, a}.Merges()
	return merges.Kept(person), err
}

// withDuplicates returns a member and the records that were merged into theirs, as an argument for json_each.
func (a *asking) withDuplicates(ctx context.Context, person core.ID) (string, error) {
	merges, err := storeIndex{ctx, a}.Merges()
	return list(append(merges.Duplicates(person), person)), err
}

// duplicatesOf names the records that were merged into a member's.
func (a *asking) duplicatesOf(ctx context.Context, merges command.Merges, kept core.ID) (all []members.DuplicateRecord, _ error) {
	for _, id := range merges.Duplicates(kept) {
		text, err := a.s.text(ctx, a.querier, a.sys.Persons[id].Name)
		if err != nil {
			return nil, err
		}
		all = append(all, members.DuplicateRecord{Person: id, Name: text[core.FieldName]})
	}
	return all, nil
}
