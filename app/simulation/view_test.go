//go:build trials

package simulation_test

import (
	"slices"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/sync/oplog"
)

// view is what a command sees on a machine now.
type view struct{ *machine }

var _ command.View = view{}

func (m *machine) view() view { return view{m} }

func (v view) Now() time.Time       { return v.now() }
func (v view) System() *core.System { return v.state.sys.System }

func (v view) Actor() core.Actor {
	a, _ := v.state.sys.ActorOf(v.id())
	a.Device = v.id()
	return a
}

func (v view) fold(id core.ID) *folded {
	if h := v.state.subjects[id]; h != nil && h.folded != nil {
		return h.folded
	}
	return &folded{}
}

func (v view) Home(id core.ID) (*core.Home, error) { return found(v.fold(id).home) }
func (v view) Room(id core.ID) (*core.Room, error) { return found(v.fold(id).room) }
func (v view) Arrival(id core.ID) (*core.Arrival, error) {
	return found(v.fold(id).arrival)
}

func (v view) Offer(id core.ID) (*core.Offer, error) { return found(v.fold(id).offer) }

func found[T any](t *T) (*T, error) {
	if t == nil {
		return nil, core.Errorf(core.NotFound, "This is not here (yet).")
	}
	return t, nil
}

// rooms is every room that the machine shows, as they came.
func (b *state) rooms() (all []*core.Room) {
	for _, h := range b.order {
		if h.folded != nil && h.folded.room != nil {
			all = append(all, h.folded.room)
		}
	}
	return all
}

func (b *state) arrivals() (all []*core.Arrival) {
	for _, h := range b.order {
		if h.folded != nil && h.folded.arrival != nil {
			all = append(all, h.folded.arrival)
		}
	}
	return all
}

func (b *state) offers() (all []*core.Offer) {
	for _, h := range b.order {
		if h.folded != nil && h.folded.offer != nil {
			all = append(all, h.folded.offer)
		}
	}
	return all
}

func (v view) RoomOfBooking(id core.ID) (*core.Room, error) {
	for _, r := range v.state.rooms() {
		if _, ok := r.BookingByID(id); ok {
			return r, nil
		}
	}
	return found[core.Room](nil)
}

func (v view) OfferOfPairing(id core.ID) (*core.Offer, error) {
	for _, o := range v.state.offers() {
		if _, ok := o.PairingByID(id); ok {
			return o, nil
		}
	}
	return found[core.Offer](nil)
}

func (v view) LodgersIn(home core.ID, dates core.Range, except core.ID) (int, error) {
	most := 0
	for night := dates.From; night < dates.To; night++ {
		n := 0
		for _, r := range v.state.rooms() {
			for _, b := range r.Bookings {
				if r.Facts.Home == home && b.ID != except && b.Held.From <= night && night < b.Held.To {
					n += max(1, len(b.Facts.People))
				}
			}
		}
		most = max(most, n)
	}
	return most, nil
}

func (v view) BookedElsewhere(arrival core.ID, dates core.Range, except core.ID) (core.ID, error) {
	for _, r := range v.state.rooms() {
		for _, b := range r.Bookings {
			if b.ID == except || !slices.Contains(b.Facts.People, arrival) || !b.Dates.Overlaps(dates) {
				continue
			}
			if b.StateAt(core.InstantOf(v.now())).In(core.StateAccepted, core.StateConfirmed, core.StateArrived) {
				return b.ID, nil
			}
		}
	}
	return core.ID{}, nil
}

func (v view) Imported([16]byte) (core.ID, error) { return core.ID{}, nil }

func (v view) Next(n int) core.Ref {
	return core.Ref{Device: v.id(), Seq: v.state.seqs[v.Config.Self] + 1 + uint64(n)}
}

func (v view) Complete(ref core.Ref) bool {
	device := oplog.DeviceID(ref.Device)
	here := v.state.seqs[device]
	if here >= ref.Seq {
		return true
	}
	cuts, err := v.Disk.Cuts(background)
	return err == nil && slices.ContainsFunc(cuts, func(c oplog.Cut) bool { return c.Device == device && here >= c.At })
}

func (v view) Lost(bookings []core.ID) (lost []core.ID) {
	cuts, err := v.Disk.Cuts(background)
	if err != nil {
		return nil
	}
	for _, c := range cuts {
		lost = append(lost, rooms.BornPast(bookings, core.DeviceID(c.Device), c.At)...)
	}
	return lost
}

func (v view) Head(id core.DeviceID) uint64 { return v.state.seqs[oplog.DeviceID(id)] }

// fields returns a private part's fields with keys in a range: text is below sealed, sealed fields are above.
func (v view) fields(ref core.Ref, from, to uint) map[core.Field]string {
	all := map[core.Field]string{}
	b, here, err := v.Disk.Part(background, oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq})
	var p oplog.Private
	if err != nil || !here || p.UnmarshalBinary(b) != nil {
		return all
	}
	for f, s := range p.Text {
		if f >= from && f < to {
			all[core.Field(f-from)] = s
		}
	}
	return all
}

func (v view) Opened(ref core.Ref) (map[core.Field]string, error) {
	return v.fields(ref, sealed, 2*sealed), nil
}

func (v view) Text(ref core.Ref) (map[core.Field]string, error) {
	return v.fields(ref, 0, sealed), nil
}

// Parts returns the entries with an unerased private part: the subject's, a host's or volunteer's, and those of an
// arrival's bookings.
func (v view) Parts(about core.ID) ([]*core.Entry, error) {
	p := v.state.sys.Persons[about]
	var all []*core.Entry
	for _, h := range v.state.order {
		mine := h.subject == about
		if f := h.folded; f != nil {
			mine = mine || f.home != nil && f.home.Facts.Host == about || f.offer != nil && f.offer.Facts.Volunteer == about ||
				f.room != nil && (f.room.Facts.Host == about || slices.ContainsFunc(f.room.Bookings, func(b *core.Booking) bool { return slices.Contains(b.Facts.People, about) }))
		}
		for _, e := range h.entries {
			_, _, state, ok := v.Disk.Link(oplog.Place{Device: oplog.DeviceID(e.Ref.Device), Seq: e.Ref.Seq})
			if ok && (state == oplog.Present || state == oplog.Owed) && (mine || p != nil && p.Name == e.Ref) {
				all = append(all, e.Entry)
			}
		}
	}
	return all, nil
}
