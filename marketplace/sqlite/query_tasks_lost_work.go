package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// settingUntaken and a removed computer's ID record that its file in the shared folder has work that was not taken.
const settingUntaken = "removed.untaken."

// NoteUntaken records that, once.
func (s *Store) NoteUntaken(ctx context.Context, removed core.DeviceID) error {
	key := settingUntaken + removed.String()
	if known, err := s.Setting(ctx, key); err != nil || known != "" {
		return err
	}
	return s.publishNote(ctx, key, true)
}

// readEndedLogs finds the computers whose latest work may not be here, because they were restored or removed.
func (a *asking) readEndedLogs(ctx context.Context, rows *today.Rows) error {
	restored, err := readNote[[32]byte](ctx, a, settingRestoredFrom)
	if err != nil {
		return err
	}
	var ended []today.EndedLog
	if restored.At != 0 {
		ended = append(ended, today.EndedLog{Device: restored.What, At: restored.at(), WasRestored: true})
	}
	for _, r := range a.sys.Removals() {
		if !r.Device.IsZero() && r.At > a.now-today.LostWorkDays*day {
			ended = append(ended, today.EndedLog{Device: r.Device, At: r.At, WasLost: r.Reason == core.ReasonLost})
		}
	}

	ended = slices.DeleteFunc(ended, func(l today.EndedLog) bool { return a.sys.Devices[l.Device] == nil })
	for i := range ended {
		if err := a.fillEndedLog(ctx, &ended[i]); err != nil {
			return err
		}
	}
	rows.Computer.Ended = ended
	if len(ended) > 0 {
		rows.Computer.Joined, err = a.timeOfEntry(ctx, a.self, 1)
	}
	return err
}

func (a *asking) fillEndedLog(ctx context.Context, l *today.EndedLog) (err error) {
	var stored uint64
	if _, err := one(ctx, a, "SELECT seq FROM device WHERE key = ?", []any{l.Device}, &stored); err != nil {
		return err
	}
	counted := stored
	if d := a.sys.Devices[l.Device]; d.Revoked {
		counted = min(stored, d.LastGood)
	}
	if l.LastSaved, err = a.timeOfEntry(ctx, l.Device, counted); err != nil {
		return err
	}

	untaken, err := readNote[bool](ctx, a, settingUntaken+l.Device.String())
	l.HadMore = untaken.What || stored > counted
	l.At = max(l.At, untaken.at())
	return err
}

// timeOfEntry is zero if the entry is not here.
func (a *asking) timeOfEntry(ctx context.Context, device core.DeviceID, seq uint64) (core.Instant, error) {
	var clock core.Clock
	_, err := one(ctx, a, "SELECT e.clock FROM device d CROSS JOIN entry e ON e.id = d.id << 40 | :seq WHERE d.key = :device",
		params{"seq": seq, "device": device}.Args(), &clock)
	return clock.Instant(), err
}

// readStrayAnswers finds the answers that are here without their requests.
func (a *asking) readStrayAnswers(ctx context.Context, rows *today.Rows) error {
	if a.partial || !a.me.Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return nil
	}
	waiting, err := entriesWhere(ctx, a.querier, "outcome = {outcome: waiting} AND why IN ('birth', 'booking', 'change', 'pairing')")
	if err != nil {
		return err
	}
	for _, e := range waiting {
		author, _ := a.sys.ActorOf(e.entry.Ref.Device)
		answer, isYes := today.StrayAnswerIn(e.entry, author)
		if !isYes {
			continue
		}
		text, err := a.s.text(ctx, a.querier, e.entry.Ref)
		if err != nil {
			return err
		}
		answer.Date(text[core.FieldAgreedNights])
		sealed, err := a.s.opened(ctx, a.querier, e.entry.Ref)
		if err != nil {
			return err
		}
		heldBefore, err := heldBy(ctx, a.querier, e.entry.Ref.Device, a.now-today.NewsDays*day)
		if err != nil {
			return err
		}
		answer.IsForReader, answer.IsNew = len(sealed) > 0, e.entry.Ref.Seq > heldBefore
		rows.Computer.Strays = append(rows.Computer.Strays, answer)
	}
	return nil
}
