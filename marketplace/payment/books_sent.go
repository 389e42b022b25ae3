package payment

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// mark applies a statement that a list was paid, or undoes one.
func (l *exported) mark(f *core.RentPaid, step Step) {
	l.outside = l.outside || f.Outside
	l.paid = f.Outside || f.Undated || !f.On.IsZero()
	l.paidOn, l.marked = f.On, step
	l.markers = append(l.markers, step.Ref.Device)
}

// withdrawn reports whether "paid outside Settle" has been undone. The rows still count, but finance has never had them.
func (l *exported) withdrawn() bool { return l.outside && !l.paid }

// isPartial reports whether the list only records that some of the month's hosts were paid outside Settle. It covers no
// nights, so the other hosts' rent is still due.
func (l *exported) isPartial() bool { return l.outside && l.Through == l.Month }

// twins returns the lists with the same total that were made on other computers, unaware of this one. Marking the month as
// paid marks them all, which shows that somebody has seen them together.
func (l *exported) twins(unreplaced []*exported) (all []*exported) {
	for _, other := range unreplaced {
		isSameMonth := other.Month == l.Month && other.Org == l.Org
		bothPaidOutside := other.outside && l.outside
		if !isSameMonth || other.counts || other.withdrawn() || bothPaidOutside {
			continue
		}
		markedOther := func(d core.DeviceID) bool { return slices.Contains(other.markers, d) }
		seen := l.paid && slices.ContainsFunc(l.markers, markedOther)
		if owed := total(l.Rows).Owed; !seen && owed != 0 && owed == total(other.Rows).Owed {
			all = append(all, other)
		}
	}
	return all
}

// sentRows returns the rows of all the lists that count.
func sentRows(lists []*exported) (rows []sentRow) {
	for _, list := range lists {
		if list.counts {
			rows = append(rows, list.history()...)
		}
	}
	return rows
}

func (r sentRow) amount() Amount {
	a := Amount{Booking: r.Booking, Month: monthOf(r.From).From, Pence: r.Owed, State: NotSent}
	a.Nights = core.Range{From: r.From, To: r.From + core.Date(max(r.Nights, -r.Nights))}
	if r.sent != nil && !r.sent.outside {
		a.Exported = Step{Ref: r.sent.ref, Clock: r.sent.clock}
	}
	switch {
	case r.paid != nil:
		a.State = Paid
		a.On = r.paid.on
		a.Marked = r.paid.step
		a.Recovery = r.paid.pence < 0
	case r.missed():
		a.State = Sent
		a.Missed = true
		a.Marked = r.own.step
	case r.sent != nil:
		a.State, a.On = Sent, r.sent.on
	}
	return a
}

// formerHost returns who the row was exported for, if the room now has another host.
func (r sentRow) formerHost(room *core.Room, merges command.Merges) core.ID {
	if r.sent == nil {
		return core.ID{}
	}
	return formerHostAt(r.sent.clock, room, merges)
}

func formerHostAt(sent core.Clock, room *core.Room, merges command.Merges) core.ID {
	then := merges.Kept(room.HostAt(sent))
	if sent == 0 || then == merges.Kept(room.HostPerson()) {
		return core.ID{}
	}
	return then
}

// HostRent returns a host's rent in some rooms. Exported rent stays with whoever was the host then. A room's ID stands for
// its present host.
func (b *Books) HostRent(host core.ID, rooms []*core.Room, merges command.Merges) (all Amounts) {
	roomOf := map[core.ID]*core.Room{}
	for _, room := range rooms {
		for _, booking := range room.Bookings {
			roomOf[booking.ID] = room
		}
	}
	isShown := func(booking core.ID) bool { return roomOf[booking] != nil && !b.hides(booking) }
	isTheirs := func(booking core.ID, sent core.Clock) bool {
		if !isShown(booking) {
			return false
		}
		room := roomOf[booking]
		hostsNow := host == room.ID || host == merges.Kept(room.HostPerson())
		former := formerHostAt(sent, room, merges)
		return former == host || former.IsZero() && hostsNow
	}
	lists := b.unreplaced()
	for _, listed := range append(b.listedIn(lists, isShown), b.Listed...) {
		for _, r := range listed.Rows {
			if isTheirs(listed.Booking, r.SentAt) {
				all = append(all, listedAmount(listed, r))
			}
		}
	}
	unexported, _ := b.unexported(lists, everyMonth, b.index())
	for _, row := range unexported {
		if isTheirs(row.Booking, 0) {
			all = append(all, sentRow{RentRow: row}.amount())
		}
	}
	return all
}
