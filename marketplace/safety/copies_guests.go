package safety

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// exposedDays is how long an exposed room is a task on Home. After that, it is only on the guest's page.
const exposedDays = 7

// Privacy returns what the copies of stopped people mean for one guest, if the actor acts for her.
func (Guards) Privacy(v command.View, guest core.ID) (Privacy, error) {
	return withDesk(v, func(d *desk) (p Privacy, _ error) {
		if !slices.ContainsFunc(d.stops().all, func(s *stop) bool { return s.guests[guest] != nil }) {
			return p, nil
		}
		return d.privacy(func(a *core.Arrival) bool {
			return cmp.Or(a.JoinedTo, a.ID) == guest && d.actsFor(d.me, a.Facts.Org)
		}), nil
	})
}

// BooksLate reports whether some nights are those of a bed that could not be booked in time because of a stop. Its host
// has agreed already, so their notice period and shortest stay do not apply.
func (g Guards) BooksLate(v command.View, guests []core.ID, nights core.Range) (bool, error) {
	for _, guest := range guests {
		p, err := g.Privacy(v, guest)
		if err != nil || slices.ContainsFunc(p.Unbooked(), nights.Overlaps) {
			return err == nil, err
		}
	}
	return false, nil
}

// stay is a booking with its room.
type stay struct {
	*core.Booking
	room command.RoomPlace
	open bool
}

func (d *desk) privacy(wanted func(*core.Arrival) bool) (p Privacy) {
	stops := map[core.ID][]*stop{}
	for _, s := range d.stops().all {
		if c := d.copiesOf(s); c.stillReceive() || len(c.ended) > 0 {
			for guest := range s.guests {
				stops[guest] = append(stops[guest], s)
			}
		}
	}
	arrivals := map[core.ID]*core.Arrival{}
	for guest := range stops {
		if a, err := d.Arrival(guest); d.found(err) && wanted(a) {
			arrivals[guest] = a
		}
	}
	guests := slices.SortedFunc(maps.Keys(arrivals), compareIDs)
	stays := d.staysOf(guests)
	for _, guest := range guests {
		x := d.exposure(stops[guest], stays[guest])
		since, safeAt := d.unsafeToBook(guest, stops[guest])
		a := arrivals[guest]
		p.Doubts = append(p.Doubts, d.doubts(a, stops[guest], stays[guest])...)
		if len(x.People) > 0 {
			x.Guest = cmp.Or(a.JoinedTo, guest)
			p.Exposed = append(p.Exposed, x)
		}
		if !safeAt.IsZero() && !a.Closed {
			p.Beds = append(p.Beds, d.bedsToBook(a, stays[guest], since, safeAt)...)
		}
	}
	return p
}

// staysOf returns some guests' bookings, by guest.
func (d *desk) staysOf(guests []core.ID) map[core.ID][]stay {
	all, rooms := map[core.ID][]stay{}, map[core.ID]*core.Room{}
	for _, t := range d.ties(guests) {
		if t.Room.ID.IsZero() {
			continue
		}
		r := rooms[t.Room.ID]
		if r == nil { // most are in the stopped host's room
			var err error
			if r, err = d.Room(t.Room.ID); !d.found(err) {
				continue
			}
			rooms[t.Room.ID] = r
		}
		b, found := r.BookingByID(t.Agreement)
		if !found {
			continue
		}
		_, open := d.stillNeeds(b)
		open = open && t.Open && slices.Contains(b.Guests(), t.Guest)
		all[t.Guest] = append(all[t.Guest], stay{b, RoomPlaceOf(r), open})
	}
	return all
}

func (d *desk) ties(guests []core.ID) []command.Tie {
	ties, err := d.index.Ties(guests)
	d.found(err)
	return ties
}

func (d *desk) exposure(stops []*stop, stays []stay) (x Exposed) {
	for _, s := range stops {
		c := d.copiesOf(s)
		for _, b := range stays {
			var holders []core.ID
			for _, other := range stays { // even a withdrawn request points to its home
				if other.room.ID == b.room.ID || other.room.Home == b.room.Home && !b.room.Home.IsZero() {
					holders = with(holders, c.holders(d.sys, other.Booking)...)
				}
			}
			if !b.open || s.covers(b.room) || len(holders) == 0 {
				continue
			}
			for _, person := range holders {
				x.People = with(x.People, d.nameIn(s, person))
			}
			x.Urgent = x.Urgent || d.now < max(s.since, b.RequestedAt, c.invitedAt)+exposedDays*day
		}
	}
	return x
}

// nameIn names someone whom a stop covers, even if they have been erased.
func (d *desk) nameIn(s *stop, person core.ID) string {
	switch {
	case person == s.person:
		return d.keptName(person, s.name)
	case !slices.Contains(s.hidden, person):
		return "Whoever has " + d.personName(person) + "’s new computer"
	}
	return d.personName(person)
}

// unsafeToBook returns when a guest's leads were advised not to book. until is zero unless that ended recently.
func (d *desk) unsafeToBook(guest core.ID, stops []*stop) (since, until core.Instant) {
	since = stops[0].since
	for _, s := range stops {
		since, until = min(since, s.since), max(until, d.copiesOf(s).endedAt())
	}
	if until < since || d.now > until+spreadDays*day || d.traceable(guest) {
		return 0, 0
	}
	return since, until
}

// bedsToBook returns the beds that were only marked as arranged because of a stop, until a booking has replaced them.
func (d *desk) bedsToBook(a *core.Arrival, stays []stay, since, safeAt core.Instant) (all []LateBed) {
	for _, x := range a.Arranged {
		if x.Gap != core.GapBed || x.Days.To <= since.Date() || d.isReplaced(x, stays) {
			continue
		}
		x.Days = untilNextBed(a, x, stays)
		bed := LateBed{Guest: a.ID, Org: a.Facts.Org, Arrangement: x, Recorded: d.isRecorded(stays, x.Days.From)}
		for _, b := range stays {
			switch {
			case !b.Dates.Overlaps(x.Days) || d.stops().covers(b.room):
			case b.open && (bed.Booking == nil || b.State > bed.Booking.State):
				bed.Booking = b.Booking
			case b.RequestedAt >= safeAt && b.State.In(core.StateDeclined, core.StateCancelled):
				bed.Refused = true
			}
		}
		unbooked := bed.Booking == nil && (d.now < safeAt+newsDays*day || bed.Refused && x.Days.To > d.today)
		bookedLate := bed.Booking != nil && bed.Booking.RequestedAt >= safeAt
		if bookedLate || unbooked && !bed.Recorded {
			all = append(all, bed)
		}
	}
	return all
}

// untilNextBed ends an arranged bed when the guest moves to another for the rest of its nights.
func untilNextBed(a *core.Arrival, bed core.Arrangement, stays []stay) core.Range {
	nights := bed.Days
	for _, next := range a.Arranged {
		if next.Gap == core.GapBed && next.Days.From > bed.Days.From && next.Days.To >= bed.Days.To {
			nights.To = min(nights.To, next.Days.From)
		}
	}
	for _, b := range stays { // that bed may have become a late booking, with its real first night
		if b.ArrivedOn > bed.Days.From && b.ArrivedOn < b.Dates.From {
			nights.To = min(nights.To, b.ArrivedOn)
		}
	}
	return nights
}

// isRecorded reports whether a guest's night counts towards a stay in a room that is not stopped.
func (d *desk) isRecorded(stays []stay, night core.Date) bool {
	return slices.ContainsFunc(stays, func(b stay) bool {
		return !d.stops().covers(b.room) && !b.ArrivedOn.IsZero() && b.ArrivedOn <= night && night < cmp.Or(b.LeftOn, b.Dates.To)
	})
}

// Privacy is what the copies of stopped people mean for their guests.
type Privacy struct {
	Exposed []Exposed
	Beds    []LateBed
	Doubts  []Doubt
}

// Unbooked returns the nights of the beds that have no booking yet.
func (p Privacy) Unbooked() (all []core.Range) {
	for _, bed := range p.Beds {
		if bed.Booking == nil {
			all = append(all, bed.Days)
		}
	}
	return all
}

// Exposed is a guest whose room may be on the computer of someone who is kept from her.
type Exposed struct {
	Guest  core.ID
	People []string // by name
	Urgent bool
}

// LateBed is a bed that was arranged outside Settle to keep it private, and can now be booked.
type LateBed struct {
	core.Arrangement
	Guest    core.ID
	Org      string
	Booking  *core.Booking // for those nights, once there is one
	Recorded bool          // its first night counts towards a stay already
	Refused  bool          // a host has declined or cancelled those nights
}
