package sqlite

import "context"

// UpgradeNow treats all that has happened so far as the work of 0.7.0.
func UpgradeNow(ctx context.Context, s *Store) error {
	return s.write(ctx, func(t *tx) error {
		if err := t.exec(ctx, "DELETE FROM setting WHERE key IN (SELECT value FROM json_each(?))", list(upgradeSettings)); err != nil {
			return err
		}
		return t.noteUpgrade(ctx)
	})
}
