package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/sync/oplog"
)

// WasErased lets duties tell erased details from ones that this computer cannot read.
func (x storeIndex) WasErased(ref core.Ref) (bool, error) {
	row, err := entryRow(x.ctx, x.a.querier, ref)
	if err != nil {
		return false, err
	}
	state, err := partState(x.ctx, x.a.querier, row)
	return state == oplog.Erased, err
}

// Awaits lets commands tell details that have not arrived from ones that are missing.
func (x storeIndex) Awaits(ref core.Ref) (bool, error) { return x.a.awaits(x.ctx, ref) }

// LeavesOut lets duties find details that were sealed before a member had a computer, or had claimed their room.
func (x storeIndex) LeavesOut(ref core.Ref, person core.ID) (bool, error) {
	row, err := entryRow(x.ctx, x.a.querier, ref)
	if err != nil || row == 0 {
		return false, err
	}
	p, _, err := x.a.s.private(x.ctx, x.a.querier, row)
	if err != nil || len(p.Sealed) == 0 {
		return false, err
	}
	rings, devices := keysOf(x.a.sys, person)
	theirs := func(id oplog.RingID) bool { return slices.Contains(rings, id) || slices.Contains(devices, id) }
	return !slices.ContainsFunc(p.Sealed, func(box oplog.SealedBox) bool { return slices.ContainsFunc(box.Rings, theirs) }), nil
}

// UnreadMessages implements [command.Index].
func (x storeIndex) UnreadMessages(booking core.ID) ([]command.UnreadMessage, error) {
	return x.a.unreadMessages(x.ctx, "m.booking = ?", booking)
}

func (x storeIndex) IsUnreadable(entry core.Ref) (bool, error) {
	why, err := x.a.whyUnreadable(x.ctx, entry)
	return why != 0 && why != notice.UnreadableExpired, err
}
