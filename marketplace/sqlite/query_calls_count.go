package sqlite

import (
	"context"

	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/notice"
)

// CallsToMake counts the calls on the user's call sheet. It is much quicker than [Store.Notices], which describes each.
func (s *Store) CallsToMake(ctx context.Context) (int, error) {
	var rows taskrows.Rows
	err := s.ask(ctx, func(a *asking) error { return a.readCallSheet(ctx, &rows) })
	return notice.CountCalls(rows.CallSheet), err
}
