package intake

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/volunteers/match"
)

// earlierImports is how many imports a computer remembers before its last one.
const earlierImports = 20

func earlierSetting(number int) string { return fmt.Sprint("import.earlier.", number%earlierImports) }

// Imports returns this computer's imports that can be undone, newest first. It includes those that are partly undone.
func Imports(ctx context.Context, store Settings) (all []Last, _ error) {
	for slot := range earlierImports + 1 {
		key := settingLast
		if slot < earlierImports {
			key = earlierSetting(slot)
		}
		l, err := readImport(ctx, store, key)
		if err != nil {
			return nil, err
		}
		if len(l.Runs)+len(l.Retry) > 0 {
			all = append(all, l)
		}
	}
	slices.SortFunc(all, func(a, b Last) int { return b.Number - a.Number })
	return all, nil
}

// shortIDs holds the first bytes of some IDs, so that thousands fit in a setting.
type shortIDs []byte

const shortID, maxShortIDs = 5, 4000

func (s shortIDs) full() bool { return len(s) >= shortID*maxShortIDs }

func (s shortIDs) with(id core.ID) shortIDs {
	if s.full() || id.IsZero() {
		return s
	}
	return append(s, id[:shortID]...)
}

// mayHave is true of every ID once the set is full.
func (s shortIDs) mayHave(id core.ID) bool { return s.full() || bytes.Contains(s, id[:shortID]) }

// reliesOn notes a record that the list has too, so that undoing an earlier import keeps it.
func (p *Plan) reliesOn(id core.ID) { p.unchanged = p.unchanged.with(id) }

// laterListWith returns the name of a later import that lists a record without having changed it, or "".
func (l *Last) laterListWith(all []Last, id core.ID) string {
	for i := range all {
		if later := &all[i]; later.Number > l.Number && len(later.Runs) > 0 && later.Unchanged.mayHave(id) &&
			(later.What == l.What || !later.Unchanged.full()) {
			return later.File
		}
	}
	return ""
}

// StopSearches ends the searches for beds and volunteers for the people whom the import added. It withdraws their
// unanswered requests, unless one is shared with someone else. It returns the number of searches and separate requests.
func (l *Last) StopSearches(ctx context.Context, store Store) (int, error) {
	var stops []command.Command
	var people []core.ID
	err := inspect(ctx, store, func(v command.View) error {
		for _, run := range slices.Concat(l.Runs, l.Retry) {
			for seq := run[0]; seq <= run[1]; seq++ {
				a, err := v.Arrival(core.SubjectOf(core.Ref{Device: l.device(), Seq: seq}))
				if core.CodeOf(err) == core.NotFound {
					continue
				} else if err != nil {
					return err
				}
				people = append(people, a.ID)
				if slices.ContainsFunc(a.Calls, func(c core.Call) bool { return !c.Ended }) {
					stops = append(stops, bookings.StopCalls{Arrival: a.ID})
				}
				for _, call := range a.HelpCalls {
					if kind, err := core.ParseOfferKind(call.Facts.Help); err == nil && !call.Ended {
						stops = append(stops, match.StopSearch{Arrival: a.ID, Kind: kind})
					}
				}
			}
		}
		return nil
	})
	if err != nil {
		return 0, err
	}
	searches, err := countDone(ctx, store, stops)
	if err != nil {
		return searches, err
	}
	if err := inspect(ctx, store, func(v command.View) (err error) {
		stops, err = imports.Withdrawals(v, people)
		return err
	}); err != nil {
		return searches, err
	}
	requests, err := countDone(ctx, store, stops)
	return searches + requests, err
}

// countDone runs commands and returns how many changed something.
func countDone(ctx context.Context, store Store, commands []command.Command) (int, error) {
	outcomes, _, err := runBatch(ctx, store, commands, func(b command.Batch) command.Command { return b })
	return len(slices.DeleteFunc(outcomes, func(o outcome) bool { return o.drafts == 0 })), err
}
