package sqlite

import (
	"context"

	"settle.example/settle/marketplace"
)

// settingNewsFrom notes when this folder was first used by 0.8.0 or later, and whether an earlier version made it.
// News that those versions never gave is only given from then on.
const settingNewsFrom = "news.from"

// beginNewFolder is begin for a folder's first transaction.
func (t *tx) beginNewFolder(ctx context.Context) error {
	if err := t.begin(ctx); err != nil {
		return err
	}
	return t.writeNote(ctx, settingNewsFrom, false)
}

// noteUpgrade also repairs a note that was made while the clock was ahead.
func (t *tx) noteUpgrade(ctx context.Context) error {
	note, err := readNote[bool](ctx, t, settingNewsFrom)
	if err != nil || note.At != 0 && (!note.What || note.At <= t.now.Unix()) {
		return err
	}
	return t.writeNote(ctx, settingNewsFrom, true)
}

// upgraded is zero in a folder that began with 0.8.0 or later, so that a new lead has the news that others left untold.
func (a *asking) upgraded(ctx context.Context) (marketplace.Instant, error) {
	note, err := readNote[bool](ctx, a.querier, settingNewsFrom)
	if !note.What {
		return 0, err
	}
	return note.at(), err
}
