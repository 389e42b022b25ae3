package sqlite

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/safety"
)

// Merges are cached with the stops, which depend on them.
func (x helpIndex) Merges() (command.Merges, error) {
	cache, err := x.Cache()
	if err != nil {
		return command.Merges{}, err
	}
	if merges, ok := cache.Load(safety.Merges); ok {
		return merges.(command.Merges), nil
	}
	statements, err := x.entries("id IN (SELECT entry FROM safety WHERE list = ?)", int(safety.Merges))
	if err != nil {
		return command.Merges{}, err
	}
	merges := members.MergesIn(x.a.sys, statements)
	cache.Store(safety.Merges, merges)
	return merges, nil
}

func (x helpIndex) MaybeTaken(room, host core.ID) (nights []core.Range, _ error) {
	doubtful, err := x.mayBeListedTwice(host)
	if err != nil || !doubtful || !x.a.seesAll(visibility.Stays) {
		return nil, err
	}
	v := trialView(x)
	r, err := v.Room(room)
	if err != nil {
		return nil, err
	}
	rooms, err := x.RoomsOf(host)
	for _, id := range rooms {
		other, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if x.a.mayShareBed(r, other) {
			nights = append(nights, other.BookedFrom(x.a.now)...)
		}
	}
	return nights, err
}

// kept returns the record that stands for a member.
func (a *asking) kept(ctx context.Context, person core.ID) (core.ID, error) {
	merges, err := helpIndex{ctx, a}.Merges()
	return merges.Kept(person), err
}

// withDuplicates returns a member and the records that were merged into theirs, as an argument for json_each.
func (a *asking) withDuplicates(ctx context.Context, person core.ID) (string, error) {
	merges, err := helpIndex{ctx, a}.Merges()
	return list(append(merges.Duplicates(person), person)), err
}

// toBeTold returns who hears about a volunteer's match. Someone with a computer cannot answer for the offers of a merged
// record, so leads go on contacting them by that record's details.
func (a *asking) toBeTold(ctx context.Context, volunteer core.ID) (core.ID, error) {
	kept, err := a.kept(ctx, volunteer)
	if err != nil || a.sys.Reachable(kept) {
		return volunteer, err
	}
	return kept, nil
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

// mergedDuties holds the members whose records have changed.
type mergedDuties map[core.ID]bool

func (t *tx) mergedDuties() mergedDuties {
	d, ok := t.dutySources[dutyKey{turn: mergedTurn}].(mergedDuties)
	if !ok {
		d = mergedDuties{}
		t.dutySources[dutyKey{turn: mergedTurn}] = d
	}
	return d
}

// Duties implements dutySource.
func (d mergedDuties) Duties(v command.View) ([]core.Draft, error) {
	people := slices.SortedFunc(maps.Keys(d), func(a, b core.ID) int { return bytes.Compare(a[:], b[:]) })
	return merge.RoomsDue(v, people)
}
