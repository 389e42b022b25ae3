package sqlite

import (
	"context"

	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// CallsToMake counts the people whom the user has to phone. It is much quicker than [Store.Notices].
func (s *Store) CallsToMake(ctx context.Context) (int, error) {
	var rows today.Rows
	err := s.ask(ctx, func(a *asking) error {
		if len(a.affairs(ctx).Orgs) == 0 {
			return nil
		}
		return a.readNotices(ctx, &rows)
	})
	return notice.CountPeople(rows.CallSheet, (*notice.Notice).NeedsCall), err
}
