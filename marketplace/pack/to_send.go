package pack

import (
	"context"
	"time"

	"settle.example/settle/marketplace/core"
)

// AnyToSend reports whether any of the people has not been sent a pack, or has one that is out of date. It leaves out
// those whose packs the user cannot read.
func AnyToSend(ctx context.Context, from Source, arrivals []core.ID, now time.Time) (bool, error) {
	for _, id := range arrivals {
		p, err := Read(ctx, from, id, now)
		if code := core.CodeOf(err); err != nil && (code == core.NotAllowed || code == core.NotFound) {
			continue
		} else if err != nil {
			return false, err
		}
		if on, changed := p.Sent(); on.IsZero() || changed != "" {
			return true, nil
		}
	}
	return false, nil
}
