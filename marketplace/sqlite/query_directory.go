package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
)

// Directory implements [directory.Source].
func (s *Store) Directory(ctx context.Context, org string) (d *directory.Directory, err error) {
	err = s.ask(ctx, func(a *asking) error {
		all, err := s.statements(ctx, a.querier, core.DirectorySet{}.Kind())
		d = directory.Of(a.sys, all, org, a.today)
		return err
	})
	return d, err
}
