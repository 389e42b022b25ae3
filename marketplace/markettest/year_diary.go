package markettest

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// night is one that a newcomer slept in somebody's room.
type night struct {
	on  core.Date
	who int
}

// note is what somebody has yet to write down.
type note struct {
	on      core.Date // when it will be recorded
	who     *newcomer
	booking core.ID
	room    core.ID // of a night without a booking
	left    bool
	came    core.Date
	day     core.Date
	reason  core.Reason
}

// sleep finds tonight's bed for every newcomer who has landed, and records it in the diary.
func (y *year) sleep(day core.Date) {
	for _, n := range y.newcomers {
		if !n.comes || n.id.IsZero() {
			continue
		}
		first := n.lands.Date()
		if n.lands.Time().In(core.London).Hour() < 4 {
			first--
		}
		if n.habit == dayEarly {
			first--
		}
		if n.habit == byTelephone && day == first-1 {
			y.ringRound(n, day)
		}
		if day < first || n.until != 0 && day >= n.until {
			continue
		}
		y.lieDown(n, day, first)
	}
	y.writeNotes()
}

// ringRound finds a bed for tonight by telephone. Somebody notes it later.
func (y *year) ringRound(n *newcomer, day core.Date) {
	for _, room := range shuffled(y.random(n.n+40, 2), sorted(y.hosts)) {
		if y.here(y.hosts[room]) && y.hosts[room].d.alone == nil && y.shared.arrivals[n.id] != nil && y.empty(room, n, &core.Booking{}, day) {
			y.narrate("%s sleeps at %s’s, agreed by telephone", n.name, y.hosts[room].name)
			y.slept[night{day, n.n}] = room
			y.noted = append(y.noted, note{on: y.writesOn(n, day, 0), who: n, room: room, day: day})
			return
		}
	}
}

func (y *year) lieDown(n *newcomer, day, first core.Date) {
	b, room := y.bedOf(n, day)
	if b == nil {
		if !n.booking.IsZero() {
			y.getUp(n, day, core.ReasonOther)
		}
		return
	}
	if n.booking != b.ID {
		if !n.booking.IsZero() {
			y.getUp(n, day, core.ReasonOther)
		}
		n.booking, n.came = b.ID, day
		y.noted = append(y.noted, note{on: y.writesOn(n, day, 0), who: n, booking: b.ID, day: day})
		y.narrate("%s sleeps at %s’s", n.name, y.hosts[room].name)
	}
	y.slept[night{day, n.n}] = room
	switch {
	case n.habit == endsEarly && day == first+core.Date(n.nights/2):
		n.until = day + 1
		y.getUp(n, day+1, core.ReasonFoundOwnHome)
	case n.habit == putOut && day == first+2:
		n.habit, n.barred = asBooked, room
		y.getUp(n, day+1, core.ReasonHostUnwell)
	}
}

// bedOf returns the room in which a newcomer finds a bed: the one that is booked for them, also a night before and two
// after where nobody else has it.
func (y *year) bedOf(n *newcomer, day core.Date) (*core.Booking, core.ID) {
	ids := sorted(y.shared.stays[n.id])
	if y.shared.stays[n.id][n.booking] != nil {
		ids = append([]core.ID{n.booking}, ids...) // nobody moves without need
	}
	for _, id := range ids {
		b := y.shared.stays[n.id][id]
		if b.State != core.StateConfirmed && b.State != core.StateArrived || b.Left(n.id) != nil {
			continue
		}
		if slices.ContainsFunc(y.noted, func(x note) bool { return x.left && x.booking == id }) {
			continue // a guest who comes back needs a new booking
		}
		dates := b.Dates
		if n.habit == dayEarly {
			dates.From--
		}
		if n.habit == daysLate && n.booking == id { // who is still there
			dates.To += 2
		}
		room := y.shared.bookings[id]
		if day < dates.From || day >= dates.To || room == n.barred || slices.Contains(n.fled, id) || !y.empty(room, n, b, day) {
			continue
		}
		return b, room
	}
	return nil, core.ID{}
}

// empty reports whether nobody else sleeps in the room or has booked it.
func (y *year) empty(room core.ID, n *newcomer, b *core.Booking, day core.Date) bool {
	for _, other := range y.newcomers {
		if at, ok := y.slept[night{day, other.n}]; ok && at == room && other != n {
			return false
		}
	}
	if b.Dates.From <= day && day < b.Dates.To {
		return true
	}
	return y.Room(room).Free(core.Range{From: day, To: day + 1})
}

// getUp ends a stay on a morning.
func (y *year) getUp(n *newcomer, morning core.Date, why core.Reason) {
	y.narrate("%s has left, the last night was %s", n.name, (morning - 1).Long())
	y.noted = append(y.noted, note{on: y.writesOn(n, morning, 1), who: n, booking: n.booking, left: true, came: n.came, day: morning, reason: why})
	n.booking = core.ID{}
}

// writesOn returns the day on which an event is recorded: the next day, or several days later.
func (y *year) writesOn(n *newcomer, day core.Date, what int) core.Date {
	r := y.random(n.n+40, what)
	if chance(r, 20) {
		return day + 2 + core.Date(r.IntN(9))
	}
	return day + 1
}
