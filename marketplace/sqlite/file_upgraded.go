package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
)

// These note when this folder was first used by a version that gives some news, and whether an earlier version made it.
// That news is only given from then on.
const (
	settingNewsFrom       = "news.from"            // 0.8.0
	settingDeparturesFrom = "news.departures.from" // 0.9.0
	settingCallsFrom      = "calls.from"           // 0.10.0
	settingPromisesFrom   = "promises.from"        // 0.11.0
	settingHappenedFrom   = "happened.from"        // 0.12.0
)

var upgradeSettings = []string{settingNewsFrom, settingDeparturesFrom, settingCallsFrom, settingPromisesFrom, settingHappenedFrom}

// beginNewFolder is begin for a folder's first transaction.
func (t *tx) beginNewFolder(ctx context.Context) error {
	if err := t.begin(ctx); err != nil {
		return err
	}
	for _, setting := range upgradeSettings {
		if err := t.writeNote(ctx, setting, false); err != nil {
			return err
		}
	}
	return nil
}

// noteUpgrade also repairs a note that was made while the clock was ahead.
func (t *tx) noteUpgrade(ctx context.Context) error {
	for _, setting := range upgradeSettings {
		note, err := readNote[bool](ctx, t, setting)
		if err != nil {
			return err
		}
		if note.At != 0 && (!note.What || note.At <= t.now.Unix()) {
			continue
		}
		if err := t.writeNote(ctx, setting, true); err != nil {
			return err
		}
	}
	return nil
}

// upgraded is zero in a folder that began with 0.8.0 or later, so that a new lead has the news that others left untold.
func (a *asking) upgraded(ctx context.Context) (core.Instant, error) {
	return a.upgradedFor(ctx, settingNewsFrom)
}

func (a *asking) upgradedFor(ctx context.Context, setting string) (core.Instant, error) {
	note, err := readNote[bool](ctx, a.querier, setting)
	if err != nil || !note.What {
		return 0, err
	}
	return note.at(), nil
}

// callDays is [arrivals.JourneyInput.Upgraded] and [arrivals.JourneyInput.CallsWidened].
type callDays struct{ began, widened core.Date }

func (a *asking) callsFrom(ctx context.Context) (began, widened core.Date, _ error) {
	if a.cachedCallsFrom == nil {
		calls, err := a.upgradedFor(ctx, settingCallsFrom)
		if err != nil {
			return 0, 0, err
		}
		promises, err := a.upgradedFor(ctx, settingPromisesFrom)
		if err != nil {
			return 0, 0, err
		}
		a.cachedCallsFrom = &callDays{calls.Date(), promises.Date()}
	}
	return a.cachedCallsFrom.began, a.cachedCallsFrom.widened, nil
}
