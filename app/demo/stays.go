package demo

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// bookingScript is the script of one demo booking.
type bookingScript struct {
	guest, room  string
	from, nights int // the first night, counted from today
	asked        int // the day of the request; zero is 30 days before the first night
	until        int // the last step, one of the constants below
	then         core.Reason
	late         int // days early at leaving
	extend       int // nights more that are agreed on the way

	instead *bookingScript // the stay that it replaces

	booking core.ID
}

// How far a booking goes.
const (
	toTheEnd = iota
	draftOnly
	askOnly
	acceptOnly
	confirmOnly
	arriveOnly
	leavesEarly
	noShow
	declined
	withdrawn
	guestCancels
	hostCancels
	released
	inConflict
	movesOn
)

// bookingScripts returns the unusual and the current bookings. Every other past arrival completes a stay in a room of their
// trust.
func (s *stage) bookingScripts() []*bookingScript {
	return []*bookingScript{
		// Before the bed that they got in the end.
		{guest: "Reena Kurup", room: "orchard", from: -338, nights: 42, until: declined, then: core.ReasonDatesNoLongerFree},
		{guest: "Jocelyn Ramos", room: "m5", from: -310, nights: 35, until: askOnly},
		{guest: "Farida Yusuf", room: "crouch", from: -283, nights: 42, until: withdrawn},
		{guest: "Gaurav Shah", room: "m1", from: -231, nights: 35, until: hostCancels, then: core.ReasonHomeRepairs},
		{guest: "Rowena Santos", room: "tannery", from: -174, nights: 42, until: declined, then: core.ReasonNotSuitable},
		{guest: "Amina Diallo", room: "colliers", from: -118, nights: 42, asked: -152, until: released},

		{guest: "Marisol Dizon", room: "m1", from: -338, nights: 42, asked: -360, until: leavesEarly, late: 12, then: core.ReasonFoundOwnHome},
		{guest: "Hina Qureshi", room: "heath", from: -199, nights: 56, until: guestCancels, then: core.ReasonArrivalCancelled},
		{guest: "Marta Kowal", room: "crouch2", from: -140, nights: 28, until: noShow},
		{guest: "Grace Phiri", room: "colliers2", from: -118, nights: 42, until: leavesEarly, late: 9, then: core.ReasonFoundOwnHome},
		{guest: "Maricel Cruz", room: "gravel", from: -76, nights: 35, until: leavesEarly, late: 5, then: core.ReasonTooFar},

		// Under way.
		{guest: "Asha Varghese", room: "lark", from: -55, nights: 42, until: toTheEnd},
		{guest: "Ngozi Umeh", room: "tannery", from: -55, nights: 54, until: arriveOnly, extend: 14},
		{guest: "Tendai Banda", room: "m3", from: -55, nights: 54, until: arriveOnly}, // nobody has said that she left
		{guest: "Samuel Addo", room: "ferry", from: -34, nights: 56, until: arriveOnly},
		{guest: "Priscilla Asante", room: "crouch", from: -34, nights: 56, until: arriveOnly},
		{guest: "Joel Navarro", room: "abbey", from: -34, nights: 56, until: arriveOnly},
		{guest: "Fatou Camara", room: "colliers", from: -16, nights: 42, until: arriveOnly},
		{guest: "Liezl Garcia", room: "heath", from: -16, nights: 42, until: arriveOnly},
		{guest: "Beena Paul", room: "canada", from: -16, nights: 42, until: arriveOnly},
		{guest: unsafeGuest, room: "gravel", from: -12, nights: 35, until: arriveOnly},
		{guest: "Ifeoma Okeke", room: "stag1", from: -6, nights: 35, until: arriveOnly},
		{guest: "Harpreet Sandhu", room: "attic", from: -1, nights: 30, asked: -20, until: confirmOnly}, // nobody has said that she came

		// Coming.
		{guest: "Meera Krishnan", room: "orchard", from: 4, nights: 42, asked: -25, until: confirmOnly},
		{guest: "Adaeze Obi", room: "tannery2", from: 4, nights: 42, asked: -2, until: acceptOnly},
		{guest: "Zainab Lawal", room: "canada2", from: 11, nights: 35, asked: -18, until: confirmOnly},
		{guest: "Cherry Bautista", room: "m7", from: 11, nights: 35, asked: -15, until: inConflict},
		{guest: "Anu George", room: "colliers2", from: 11, nights: 35, asked: -1, until: askOnly},
		{guest: "Nadia Rahman", room: "lark", from: 18, nights: 28, asked: -1, until: askOnly},
		{guest: "Kofi Ansah", room: "stag2", from: 18, nights: 28, asked: -9, until: confirmOnly},
		{guest: "Elena Petrova", room: "weyside", from: 18, nights: 28, asked: -2, until: draftOnly},
		{guest: "Sindhu Nair", room: "abbey3", from: 32, nights: 42, asked: -8, until: confirmOnly},
		{guest: "Patience Moyo", room: "ferry", from: 32, nights: 42, asked: -2, until: askOnly},
		{guest: "Lakshmi Iyer", room: "weyside2", from: 53, nights: 42, asked: -3, until: acceptOnly},
	}
}

// stays plans every booking.
func (s *stage) stays() {
	plots := s.bookingScripts()
	placed := map[string]bool{"Kavya Reddy": true} // see moves
	taken := map[string][]core.Range{
		"m1": {{From: s.date(-231), To: s.date(-196)}}, "stag4": {{From: s.date(-217), To: s.date(-196)}}, "m3": {{From: s.date(-55), To: s.date(0)}},
	}
	for _, p := range plots {
		if p.until != declined && p.until != withdrawn && p.until != released && p.until != hostCancels && !(p.until == askOnly && p.from < 0) {
			placed[p.guest] = true
		}
		taken[p.room] = append(taken[p.room], p.dates(s))
	}
	for _, c := range demoCohorts() {
		for _, person := range c.people {
			name := nameIn(person)
			if c.day > 0 || placed[name] {
				continue
			}
			p := &bookingScript{guest: name, from: c.day, nights: c.nights, asked: max(c.day-24, firstDay+6)}
			p.room = s.vacant(c.org, p.dates(s), taken)
			if p.room == "" {
				continue
			}
			taken[p.room] = append(taken[p.room], p.dates(s))
			plots = append(plots, p)
		}
	}
	for _, p := range plots {
		s.plan(p)
		s.booked[p.guest] = p
	}
	s.moves()
	s.act(-1, 16, leadOf("RTK"), func() command.Command { // the other side has yet to answer
		p := s.booked["Sindhu Nair"]
		dates := core.Range{From: s.date(p.from + 2), To: s.date(p.from + p.nights)}
		return bookings.ProposeChange{Booking: p.booking, Side: core.SideGuest, Dates: dates}
	}, nil)
}

// moves plans that a guest goes on from one room to another.
func (s *stage) moves() {
	first := &bookingScript{guest: "Kavya Reddy", room: "m1", from: -231, nights: 35, asked: -255, until: movesOn}
	then := &bookingScript{guest: "Kavya Reddy", room: "stag4", from: -217, nights: 21, asked: -222, instead: first}
	s.plan(first)
	s.plan(then)
	s.act(-217, 9, founderName, func() command.Command { return bookings.MoveBooking{Booking: first.booking, To: then.booking} }, nil)
}

func (p *bookingScript) dates(s *stage) core.Range {
	return core.Range{From: s.date(p.from), To: s.date(p.from + p.nights)}
}

// leaves returns the day on which the guest moves out.
func (p *bookingScript) leaves() int { return p.from + p.nights + p.extend - p.late }

// vacant returns the first room near a trust that nobody has for the dates.
func (s *stage) vacant(org string, dates core.Range, taken map[string][]core.Range) string {
	for _, key := range demoNear[org] {
		free := true
		for _, t := range taken[key] {
			free = free && !t.Overlaps(dates)
		}
		if free {
			return key
		}
	}
	return ""
}

// plan schedules a booking's steps.
func (s *stage) plan(p *bookingScript) {
	s.scripts = append(s.scripts, p)
	r := s.rooms[p.room]
	lead, host := leadOf(s.orgs[p.guest]), hostOf(r)
	if p.until == inConflict { // which takes 2 computers
		lead = shownCoordinator
	}
	asked := p.asked
	if asked == 0 {
		asked = max(p.from-30, firstDay+6)
	}
	step := func(day, hour int, who string, c func() command.Command) { s.act(day, hour, who, c, nil) }
	s.act(asked, 10, lead, func() command.Command { return s.request(p) }, func(id core.ID) { p.booking = id })
	switch p.until {
	case draftOnly, askOnly:
		return
	case declined:
		step(asked+2, 13, host, func() command.Command { return bookings.DeclineBooking{Booking: p.booking, Reason: p.then} })
		return
	case withdrawn:
		step(asked+1, 13, lead, func() command.Command { return bookings.WithdrawBooking{Booking: p.booking} })
		return
	}
	step(asked+1, 12, host, func() command.Command {
		if host != r.host {
			return bookings.AcceptBooking{Booking: p.booking, Via: core.ViaPhone}
		}
		return bookings.AcceptBooking{Booking: p.booking}
	})
	switch p.until {
	case acceptOnly:
		return
	case released:
		step(asked+lapsedAfter, 9, host, func() command.Command { return bookings.ReleaseBooking{Booking: p.booking} })
		return
	case inConflict:
		s.conflict(p, asked)
		return
	}
	step(asked+2, 15, lead, func() command.Command { return bookings.ConfirmBooking{Booking: p.booking} })
	switch p.until {
	case guestCancels:
		step(p.from-10, 11, lead, func() command.Command {
			return bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest, Reason: p.then}
		})
		step(p.from-10, 12, lead, func() command.Command {
			return arrivals.CloseArrival{Arrival: s.arrivals[p.guest], Reason: p.then}
		})
		return
	case hostCancels:
		step(p.from-26, 11, host, func() command.Command {
			return bookings.CancelBooking{Booking: p.booking, Side: core.SideHost, Reason: p.then}
		})
		step(p.from-25, 11, host, func() command.Command { // the room can be used after all
			return rooms.OpenDates{Room: s.rooms[p.room].id, Ranges: []core.Range{p.dates(s)}}
		})
		return
	}
	if p.from < 7 { // nobody has seen the check yet of those who come later
		step(min(p.from, -2), arrivalHour, founderName, func() command.Command { return bookings.RecordRightToRent{Booking: p.booking, ByHost: true} })
	}
	switch p.until {
	case confirmOnly:
		return
	case noShow:
		step(p.from+1, 11, lead, func() command.Command { return bookings.MarkNoShow{Booking: p.booking} })
		step(p.from+1, 12, lead, func() command.Command {
			return arrivals.CloseArrival{Arrival: s.arrivals[p.guest], Reason: core.ReasonArrivalCancelled}
		})
		return
	}
	s.stay(p, lead, host)
}

// request returns a request, or the draft of one.
func (s *stage) request(p *bookingScript) command.Command {
	room, who := s.rooms[p.room].id, []core.ID{s.arrivals[p.guest]}
	if p.until == draftOnly {
		return bookings.DraftBooking{Room: room, Arrivals: who, Dates: p.dates(s)}
	}
	c := bookings.RequestBooking{Room: room, Arrivals: who, Dates: p.dates(s)}
	if p.instead != nil {
		c.Instead = p.instead.booking
	}
	return c
}

// stay plans the arrival, a longer stay and the leaving.
func (s *stage) stay(p *bookingScript, lead, host string) {
	s.act(p.from, arrivalHour, founderName, func() command.Command { return bookings.MarkArrived{Booking: p.booking} }, nil)
	leave := p.from + p.nights
	if p.extend > 0 {
		s.act(leave-12, 10, lead, func() command.Command {
			dates := core.Range{From: s.date(p.from), To: s.date(leave + p.extend)}
			return bookings.ProposeChange{Booking: p.booking, Side: core.SideGuest, Dates: dates}
		}, nil)
		s.act(leave-11, 10, host, func() command.Command { return bookings.AnswerChange{Booking: p.booking, Agree: true} }, nil)
	}
	if p.until == leavesEarly {
		leave -= p.late
	}
	if p.until == arriveOnly || p.until == movesOn || leave >= 0 {
		return
	}
	s.act(leave, 8, founderName, func() command.Command { return bookings.MarkLeft{Booking: p.booking, Reason: p.then} }, nil)
}

// arrivalHour is when a guest's right to rent and arrival are recorded, in one batch.
const arrivalHour = 18

// lapsedAfter is how many days after a request the next day's yes has lapsed, even at Easter or Christmas.
const lapsedAfter = 9

// conflict has the coordinator confirm in time while offline, and the founder release the nights meanwhile.
func (s *stage) conflict(p *bookingScript, asked int) {
	offline := func() *player { return s.players[shownCoordinator] }
	s.on(asked+2, 11, func() error { return s.copyEntries(s.founder, offline()) })
	s.on(asked+3, 11, func() error { return errorOnly(offline().do(s.ctx, bookings.ConfirmBooking{Booking: p.booking})) })
	s.act(asked+lapsedAfter, 10, founderName, func() command.Command { return bookings.ReleaseBooking{Booking: p.booking} }, nil)
	s.on(asked+lapsedAfter+1, 9, func() error { return s.copyEntries(offline(), s.founder) })
}

// hostOf is whose computer answers for a room: its host's if they have one, or else that of the lead who phones them.
func hostOf(r *demoRoom) string {
	if r.host == shownHost {
		return shownHost
	}
	return leadOf(r.org)
}

// errorOnly drops the created ids and returns the error.
func errorOnly(_ created, err error) error { return err }
