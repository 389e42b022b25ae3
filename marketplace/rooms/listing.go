package rooms

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/measure"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ReconfirmRoom says that the listing is still true. It lasts six months.
type ReconfirmRoom struct {
	Room core.ID
}

// Decide implements [command.Command].
func (c ReconfirmRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := refuseOverdue(r, core.DateOf(v.Now())); err != nil {
		return nil, err
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomReconfirmed{On: core.DateOf(v.Now())}}}, nil
}

// WithReconfirmation adds a reconfirmation to drafts that accept a guest who is still to come, if the actor may give one.
func WithReconfirmation(v command.View, r *core.Room, drafts []core.Draft) []core.Draft {
	today := core.DateOf(v.Now())
	accepts := func(d core.Draft) bool {
		switch f := d.Fact.(type) {
		case *core.KeeperAccepted:
			return f.Dates.From >= today
		case *core.BookingConsented:
			b, ok := r.BookingByID(f.Booking)
			return ok && b.Dates.From >= today
		}
		return false
	}
	if r.ConfirmedOn >= today || !slices.ContainsFunc(drafts, accepts) || !r.MayChange(v.System(), v.Actor(), today) {
		return drafts
	}
	return append(drafts, core.Draft{Subject: r.ID, Fact: &core.RoomReconfirmed{On: today}})
}

// CheckPublishable says why a room cannot go live.
func CheckPublishable(r *core.Room, sys *core.System, today core.Date) error {
	_, overCap := CheckRent(sys, r.Week, &r.Facts, today)
	return cmp.Or(checkLive(&r.Facts, r.Week), refuseOverdue(r, today), overCap)
}

// reconfirmMonths is how long a listing stays live without being reconfirmed.
const reconfirmMonths = 6

// ConfirmedUntil returns the last day before a live listing lapses: six months after it was listed, changed or
// reconfirmed, or the end of its safety checks if that is earlier.
func ConfirmedUntil(r *core.Room) core.Date {
	if r.ConfirmedOn.IsZero() {
		return 0
	}
	until := addMonths(r.ConfirmedOn, reconfirmMonths)
	if !r.CheckedUntil.IsZero() {
		until = min(until, r.CheckedUntil)
	}
	return until
}

func addMonths(d core.Date, months int) core.Date {
	return core.NewDate(measure.AddMonths(d.Time(), months).Date())
}

// StateAt returns the listing's state at a time. A live one lapses after six months without confirmation, or when its
// safety checks expire.
func StateAt(r *core.Room, now core.Instant) core.RoomState {
	if r.State == core.RoomLive && now.Date() > ConfirmedUntil(r) {
		return core.RoomLapsed
	}
	return r.State
}
