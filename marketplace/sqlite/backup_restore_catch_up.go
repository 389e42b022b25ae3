package sqlite

import (
	"context"
	"errors"

	"settle.example/settle/marketplace/core"
)

// settingCatchingUp is set from a restore until this computer has heard from a full one, or no other is left.
const settingCatchingUp = "backup.catching-up"

// IsCatchingUp implements [command.Index]. If it cannot tell, no nights are given away.
func (x storeIndex) IsCatchingUp() bool {
	is, err := x.a.isCatchingUp(x.ctx)
	return is || err != nil
}

func (a *asking) isCatchingUp(ctx context.Context) (bool, error) {
	if wasRestored, err := hasYetToCatchUp(ctx, a); err != nil || !wasRestored {
		return false, err
	}
	return a.hasOtherFull(ctx)
}

func hasYetToCatchUp(ctx context.Context, q querier) (bool, error) {
	return one(ctx, q, "SELECT 1 FROM setting WHERE key = ?", []any{settingCatchingUp}, nil)
}

// endCatchingUp makes the duties due that were held back.
func (t *tx) endCatchingUp(ctx context.Context) error {
	if wasRestored, err := hasYetToCatchUp(ctx, t); err != nil || !wasRestored {
		return err
	}
	t.nextRevision() // so that Home is read again
	return errors.Join(t.exec(ctx, "DELETE FROM setting WHERE key = ?", settingCatchingUp), t.oweAllDuties(ctx))
}

// endCatchingUpIfAlone follows a change of members, which may have removed the last computer to wait for.
func (t *tx) endCatchingUpIfAlone(ctx context.Context) error {
	if mustWait, err := t.asking(core.Actor{}).isCatchingUp(ctx); err != nil || mustWait {
		return err
	}
	return t.endCatchingUp(ctx)
}

// endCatchingUpIfLevel is for a full computer that holds all that some other does. A third may be known to hold more.
func (s *Store) endCatchingUpIfLevel(ctx context.Context) error {
	isDue, err := get(ctx, s.askEvenIfRemoved, func(a *asking) (bool, error) {
		if wasRestored, err := hasYetToCatchUp(ctx, a); err != nil || !wasRestored || a.partial {
			return false, err
		}
		standing, err := a.delivery(ctx)
		return !standing.IsBehind(), err
	})
	if err != nil || !isDue {
		return err
	}
	return s.write(ctx, func(t *tx) error {
		if err := t.endCatchingUp(ctx); err != nil {
			return err
		}
		return t.closeWithDuties(ctx)
	})
}
