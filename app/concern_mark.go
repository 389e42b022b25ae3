package app

import (
	"context"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup"
)

// concernsWaiting keeps one inbox, so that each count only tries the letters that are new.
func concernsWaiting(src speakup.Source, now func() time.Time) func(context.Context) (int, error) {
	inbox := speakup.ForGuardian(src)
	return func(ctx context.Context) (int, error) { return inbox.Waiting(ctx, core.DateOf(now())) }
}
