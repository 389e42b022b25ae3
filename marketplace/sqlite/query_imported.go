package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace"
)

// importedStays returns the finished stays from lists. It may leave out those that ended before a date.
func (a *asking) importedStays(ctx context.Context, since marketplace.Date) ([]marketplace.Stay, error) {
	// A stay is imported after it has ended, so older entries need not be read.
	earliest := int64(startOf(max(since, marketplace.MinDate))) * 1000 << 16
	entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = ?) AND +clock >= ?",
		marketplace.StayImported{}.Kind(), earliest)
	all := make([]marketplace.Statement, len(entries))
	for i := range entries {
		all[i].Entry = entries[i].entry
	}
	return marketplace.CountedStays(a.sys, all), err
}

// describeImported is describe for a stay whose guest and room may have no record.
func (a *asking) describeImported(ctx context.Context, s *marketplace.Stay) (err error) {
	s.Title = "Imported stay"
	if a.mask != nil && slices.ContainsFunc(s.Persons, func(id marketplace.ID) bool { return slices.Contains(a.mask.guests, id) }) {
		s.Persons = nil
		return nil
	}
	if s.Imported.Outcode != "" {
		s.Title = marketplace.RoomWithOutcode(s.Title, s.Imported.Outcode)
	}
	s.Guest, _, err = a.arrivalNames(ctx, s.Persons[0])
	return err
}
