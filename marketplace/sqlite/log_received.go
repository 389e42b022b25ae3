package sqlite

import (
	"context"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
)

// How many minutes the times of receipt are kept: first exact to the minute, then to the hour.
const (
	receivedByMinute = 2 * 24 * 60
	receivedByHour   = 60 * 24 * 60
)

func minuteOf(at time.Time) int64 { return at.Unix() / 60 }

// recordReceived records how far other devices' logs have been received by now, and thins out old records.
func (t *tx) recordReceived(ctx context.Context) error {
	now, certain := minuteOf(t.now), minuteOf(t.certainNow())
	for _, device := range slices.Sorted(maps.Keys(t.received)) {
		var last int64
		if _, err := one(ctx, t, `SELECT coalesce(max(at), 0) FROM came WHERE device = ?`, []any{device}, &last); err != nil {
			return err
		}
		// Times never decrease, even if the clock was set back.
		if err := t.exec(ctx, `INSERT INTO came (device, at, seq) VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET seq = max(seq, ?3)`,
			device, max(now, last), t.received[device]); err != nil {
			return err
		}
		if last/60 == now/60 {
			continue
		}
		for _, thin := range []struct {
			where string
			until int64
		}{
			{`EXISTS (SELECT 1 FROM came later WHERE later.device = came.device AND later.at > came.at AND later.at / 60 = came.at / 60)`, certain - receivedByMinute},
			{`at < (SELECT max(at) FROM came WHERE device = ?1 AND at < ?2)`, certain - receivedByHour},
		} {
			if err := t.exec(ctx, `DELETE FROM came WHERE device = ?1 AND at < ?2 AND `+thin.where, device, thin.until); err != nil {
				return err
			}
		}
	}
	return nil
}

// heldBy returns how far a log had been received by the end of the minute of at.
func heldBy(ctx context.Context, q querier, device core.DeviceID, at core.Instant) (seq uint64, err error) {
	_, err = one(ctx, q, `SELECT min(came.seq, device.seq) FROM came JOIN device ON device.id = came.device WHERE device.key = ? AND at <= ?
		ORDER BY at DESC LIMIT 1`, []any{device, minuteOf(at.Time())}, &seq)
	return seq, err
}

// WrittenBefore returns how many entries of a device had been received by a given time. If the device was lost or
// stolen then, that is its last good entry.
func (s *Store) WrittenBefore(ctx context.Context, device core.DeviceID, at core.Instant) (uint64, error) {
	return get(ctx, s.ask, func(a *asking) (uint64, error) {
		return heldBy(ctx, a.querier, device, at)
	})
}
