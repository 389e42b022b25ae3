package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// keptStays saves decoding every imported stay again for each query of a report.
type keptStays struct {
	revision int64
	since    core.Date
	stays    []nights.Stay
}

// importedStays returns the finished stays from lists. It may leave out those that ended before a date.
func (a *asking) importedStays(ctx context.Context, since core.Date) ([]nights.Stay, error) {
	if a.revision == 0 { // within a command
		return a.readImportedStays(ctx, since)
	}
	kept := a.s.imported.Load()
	if kept == nil || kept.revision != a.revision || kept.since > since {
		stays, err := a.readImportedStays(ctx, since)
		if err != nil {
			return nil, err
		}
		kept = &keptStays{a.revision, since, stays}
		a.s.imported.Store(kept)
	}
	copies := slices.Clone(kept.stays)
	for i := range copies {
		copies[i].Earlier = slices.Clone(copies[i].Earlier) // see [asking.setAsideUncapped]
	}
	return copies, nil
}

func (a *asking) readImportedStays(ctx context.Context, since core.Date) ([]nights.Stay, error) {
	// A stay is imported after it has ended, so older entries need not be read.
	earliest := int64(startOf(max(since, core.MinDate))) * 1000 << 16
	entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = ?) AND +clock >= ?",
		core.StayImported{}.Kind(), earliest)
	all := make([]command.Statement, len(entries))
	for i := range entries {
		all[i].Entry = entries[i].entry
	}
	return imports.CountedStays(a.sys, all), err
}

// onlyHostedBy keeps the imported stays that name a host, or name none and were in a room that is now theirs.
func (a *asking) onlyHostedBy(ctx context.Context, host core.ID, all []nights.Stay) ([]nights.Stay, error) {
	rooms := map[core.ID]bool{}
	err := a.each(ctx, "SELECT id FROM room WHERE "+hostedBy, []any{host}, func(scan scanner) error {
		var id core.ID
		err := scan(&id)
		rooms[id] = true
		return err
	})
	return slices.DeleteFunc(all, func(s nights.Stay) bool {
		if s.HostID.IsZero() {
			return !rooms[s.Room]
		}
		return s.HostID != host
	}), err
}

// describeImported is describeStays for a stay whose guest and room may have no record.
func (a *asking) describeImported(ctx context.Context, s *nights.Stay) (err error) {
	s.Title = "Imported stay"
	if a.mask != nil && slices.ContainsFunc(s.Persons, func(id core.ID) bool { return slices.Contains(a.mask.guests, id) }) {
		s.Persons = nil
		return nil
	}
	if s.Imported.Outcode != "" {
		s.Title = rooms.RoomWithOutcode(s.Title, s.Imported.Outcode)
	}
	s.Guest, _, err = a.arrivalNames(ctx, s.Persons[0])
	return err
}
