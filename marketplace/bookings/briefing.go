package bookings

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// AwaitsBriefing reports whether the user took the room over after a booking was requested, and cannot yet read the
// guest's name, needs or note.
func AwaitsBriefing(v command.View, r *core.Room, b *core.Booking) (bool, error) {
	if r.ClaimedOn.IsZero() || r.Facts.Host != v.Actor().Person || !b.Promised() && b.State != core.StateRequested ||
		b.Dates.To < core.DateOf(v.Now()) {
		return false, nil
	}
	if fields, err := v.Opened(b.NamesIn()); err != nil || len(fields) > 0 {
		return false, err
	}
	return v.Index().LeavesOut(b.NamesIn(), r.Facts.Host) // erased details will never come
}

// refuseUnread stops a host from accepting a request whose note may set a condition that they have not seen.
func refuseUnread(v command.View, r *core.Room, b *core.Booking) error {
	if waiting, err := AwaitsBriefing(v, r, b); err != nil || !waiting {
		return err
	}
	return core.Errorf(core.Refused, "The guest’s name, their needs and any note from their lead have not reached this computer. "+
		"Read them after the lead’s computer has connected, then accept. If you cannot wait, phone the lead.")
}
