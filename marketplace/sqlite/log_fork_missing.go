package sqlite

import (
	"context"
	"crypto/sha256"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

// A folder that was rolled back never receives the history that it lost, once a fork is proven. Perhaps only a node holds
// that history, and colleagues cannot restore all of it. The proof shows when it began, so its author can be told.

// settingForked names the key of this folder whose fork was proven last.
const settingForked = "identity.forked"

func (t *tx) noteOwnFork(ctx context.Context, cut oplog.Cut) error {
	device := core.DeviceID(cut.Device)
	if cut.At == 0 || t.redating || device != t.meta.self && !slices.Contains(t.sys.EarlierKeys(t.meta.self), device) {
		return nil
	}
	return t.writeNote(ctx, settingForked, cut.Device)
}

// missingWork returns the history in that fork which none of the user's computers has saved again.
func (a *asking) missingWork(ctx context.Context) (missing today.MissingWork, _ error) {
	note, err := readNote[oplog.DeviceID](ctx, a, settingForked)
	if err != nil || note.What.IsZero() {
		return missing, err
	}
	number, err := deviceNumber(ctx, a, core.DeviceID(note.What))
	if err != nil {
		return missing, err
	}
	left, right, err := proofOf(ctx, a, number)
	if err != nil || left == nil {
		return missing, err
	}
	rewritten, err := systemFacts(ctx, a, &core.LogRewritten{})
	if err != nil {
		return missing, err
	}
	saved := map[[32]byte]bool{}
	for _, e := range rewritten {
		fact, ok := e.entry.Fact.(*core.LogRewritten)
		if _, author := a.sys.StandingOf(e.entry.Ref); ok && author.Person == a.me.Person {
			saved[fact.First] = true
		}
	}
	for _, run := range []*oplog.Run{left, right} {
		body := run.Records[0].Body
		first, err := oplog.DecodeBody(oplog.Position{Device: run.Device, Seq: run.First}, body)
		if err != nil {
			return missing, err
		}
		since := core.InstantOf(first.Clock.Time())
		if !saved[sha256.Sum256(body)] && (missing.Since.IsZero() || since < missing.Since) {
			missing = today.MissingWork{Since: since, Noticed: note.at()}
		}
	}
	return missing, nil
}
