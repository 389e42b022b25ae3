package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// heldStatements returns the entries in which this device states how much of a log it held when that log's device was removed
// or its owner's roles changed.
func (w *logWriter) heldStatements(ctx context.Context) ([]sealedDraft, error) {
	if _, ok := w.t.sys.ActorOf(w.actor.Device); !ok {
		return nil, nil
	}
	var fault error
	note := func(err error) {
		if fault == nil {
			fault = err
		}
	}
	next := core.Ref{Device: w.actor.Device, Seq: w.w.Next().Seq}
	drafts := members.LogHeldDrafts(w.t.sys, next, core.LogMemory{
		Held: func(id core.DeviceID, at core.Instant) uint64 {
			seq, err := heldBy(ctx, w.t, id, at)
			note(err)
			return seq
		},
		Wrote: func(id core.DeviceID) (last uint64, local bool) {
			local, err := one(ctx, w.t, `SELECT min(last, device.seq) FROM former JOIN device ON device.id = former.device WHERE device.key = ?`, []any{id}, &last)
			note(err)
			return last, local
		},
		News: func(dated core.Ref) bool { return slices.Contains(w.t.dated, dated) },
	})
	if admissionOf(w.t.sys, w.actor.Device) == AdmissionPartial { // every host would get her answer, and so her name
		drafts = slices.DeleteFunc(drafts, func(d core.Draft) bool { return !w.t.isOwn(d.Fact.(*core.LogHeld).Device) })
	}
	all := make([]sealedDraft, len(drafts))
	for i, d := range drafts {
		all[i].draft = d
	}
	return all, fault
}
