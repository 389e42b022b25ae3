package offering

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Rooms is a store that can list a host's rooms.
type Rooms interface {
	WithView(ctx context.Context, read func(command.View) error) error
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
}

// SameHouse returns the host's other rooms at a room's address, as far as the user may change them.
func SameHouse(ctx context.Context, src Rooms, d *rooms.RoomDetail) (others []rooms.RoomDetail, _ error) {
	var ids []core.ID
	err := src.WithView(ctx, func(v command.View) (err error) {
		if !d.HostPerson().IsZero() {
			ids, err = v.Index().RoomsOf(d.HostPerson())
		}
		return err
	})
	for _, id := range ids {
		if id == d.ID {
			continue
		}
		other, err := src.RoomDetail(ctx, id)
		if err != nil {
			return nil, err
		}
		together := d.Address != "" && other.Address != "" && rooms.IsSameAddress(d.Address, other.Address)
		if together && other.Mine && other.State != core.RoomRetired {
			others = append(others, other)
		}
	}
	return others, err
}

// CorrectChecks returns a room's answers once another in its house has gone from old to an earlier gas or electrical date.
// Only the same false date is replaced, because any other may be that of a newer check.
func CorrectChecks(old, from, to rooms.RoomSafety) rooms.RoomSafety {
	corrected := func(old, from, to core.Date) core.Date {
		if to == old && from < old && !from.IsZero() {
			return from
		}
		return to
	}
	to.Gas, to.Electrical = corrected(old.Gas, from.Gas, to.Gas), corrected(old.Electrical, from.Electrical, to.Electrical)
	return to
}

// ShareChecks returns the change that gives a room the later or corrected dates of another in its house. It reports false if
// there are none, or if the room has dates that this computer cannot read.
func ShareChecks(old, from rooms.RoomSafety, to *rooms.RoomDetail) (rooms.ChangeRoom, bool) {
	was := to.SafetyAnswers()
	is := CorrectChecks(old, from, was)
	is.Gas, is.Electrical = max(is.Gas, from.Gas), max(is.Electrical, from.Electrical)
	is.SmokeAlarm, is.COAlarm = max(was.SmokeAlarm, from.SmokeAlarm), max(was.COAlarm, from.COAlarm)
	changed, hidden := is != was, !to.Facts.Lacks().SafetyDates && was.SmokeAlarm.IsZero()
	is.NoGas = is.Gas.IsZero() && (was.NoGas || from.NoGas)
	is.NoBurner = is.COAlarm.IsZero() && (was.NoBurner || !from.NeedsCOAlarm())
	is.Burner = !is.NoBurner
	return rooms.ChangeRoom{Room: to.ID, Facts: to.Facts, Safety: &is, Was: to}, changed && !hidden
}
