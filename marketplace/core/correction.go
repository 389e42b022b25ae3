package core

import "slices"

// Corrections to a booking. All are attached to its room. None changes the calendar or decides whether another entry
// counts, so every version agrees about who has a bed.

// BookingRepriced proposes the rent from any night to the end of the stay. Its id is SubjectOf this entry.
type BookingRepriced struct {
	Room     ID      `cbor:"1,keyasint"`
	Booking  ID      `cbor:"2,keyasint"`
	Side     Side    `cbor:"3,keyasint"`
	From     Date    `cbor:"4,keyasint"` // MinDate for the whole stay, even if its first night is corrected later
	Week     Pence   `cbor:"5,keyasint"`
	Cap      Ref     `cbor:"6,keyasint,omitzero"` // the version that allows it, if it is more than was requested
	Deadline Instant `cbor:"7,keyasint"`
}

// RepricingAnswered is the other side's answer, or the proposer's withdrawal. It needs no keeper.
type RepricingAnswered struct {
	Room    ID   `cbor:"1,keyasint"`
	Booking ID   `cbor:"2,keyasint"`
	Change  ID   `cbor:"3,keyasint"`
	Agree   bool `cbor:"4,keyasint,omitzero"`
}

// BookingReinstated gives a new booking the rent and checks of one that was called off by mistake.
type BookingReinstated struct {
	Room    ID `cbor:"1,keyasint"`
	Booking ID `cbor:"2,keyasint"`
	As      ID `cbor:"3,keyasint"`
}

// StayCorrected follows the entries with which a lead corrected a stay, so that the host is told.
type StayCorrected struct {
	Room    ID   `cbor:"1,keyasint"`
	Booking ID   `cbor:"2,keyasint"`
	Mistake bool `cbor:"3,keyasint,omitzero"` // the stay never happened
	Agreed  bool `cbor:"4,keyasint,omitzero"` // the host already knows
	Payer   bool `cbor:"5,keyasint,omitzero"` // it is about who pays, instead of the nights
}

// Record implements [Attached].
func (f *BookingRepriced) Record() ID { return f.Room }

// Record implements [Attached].
func (f *RepricingAnswered) Record() ID { return f.Room }

// Record implements [Attached].
func (f *BookingReinstated) Record() ID { return f.Room }

// Record implements [Attached].
func (f *StayCorrected) Record() ID { return f.Room }

func (BookingRepriced) Kind() string   { return "booking.repriced" }
func (RepricingAnswered) Kind() string { return "booking.repricing_answered" }
func (BookingReinstated) Kind() string { return "booking.reinstated" }
func (StayCorrected) Kind() string     { return "booking.stay_corrected" }

func (BookingRepriced) Version() uint   { return 1 }
func (RepricingAnswered) Version() uint { return 1 }
func (BookingReinstated) Version() uint { return 1 }
func (StayCorrected) Version() uint     { return 1 }

// Corrections is what has been put right on a booking.
type Corrections struct {
	ReinstatedAs ID      // the booking that took its place
	Repriced     bool    // it has a rent or a proposal that [ChangeProposed] cannot express
	Removed      bool    // the latest correction said that the stay never happened
	NightsAt     Instant // when a lead last corrected the nights slept without the host

	step      Step  // the latest, which is news to the other side
	plainWeek Pence // the rent that a [ChangeProposed] is judged against; zero if that is Booking.Week
}

// repricing is kept beside a booking until the fold ends. Ordinary proposals are judged against the booking's rent, so
// changing that any sooner would make versions disagree about its dates.
type repricing struct {
	rents     rentHistory // zero until one is agreed
	proposals []BookingChange
	overtaken []ID // ordinary changes that were agreed earlier, and still wait for the keeper
}

// rentHistory is the rent of each night of a stay.
type rentHistory struct {
	earlier []EarlierRent
	week    Pence
}

// with returns the history with another rent from a night on. policy is the cap version of the present rent.
func (h rentHistory) with(week Pence, from Date, policy Ref) rentHistory {
	next, start := rentHistory{week: week}, MinDate
	for _, was := range append(slices.Clip(h.earlier), EarlierRent{Until: MaxDate, Week: h.week, Cap: policy}) {
		if start >= from || was.Until >= from && was.Week == week {
			break
		}
		start, was.Until = was.Until, min(was.Until, from)
		next.earlier = append(next.earlier, was)
	}
	return next
}

func (f *roomFold) repricingOf(b *Booking) *repricing {
	if f.repricings == nil {
		f.repricings = map[*Booking]*repricing{}
	}
	if f.repricings[b] == nil {
		f.repricings[b] = &repricing{}
	}
	return f.repricings[b]
}

// rentsOf returns a booking's rents so far, with any correction.
func (f *roomFold) rentsOf(b *Booking) rentHistory {
	if p := f.repricings[b]; p != nil && p.rents.week > 0 {
		return p.rents
	}
	return rentHistory{b.Earlier, b.Week}
}

func (f *roomFold) reprice(e *Entry, fact *BookingRepriced) (Outcome, string) {
	if b := f.bookings[fact.Booking]; b != nil && f.sys != nil && fact.Week > b.Facts.Week {
		if outcome, why := UnderCap(f.sys, fact.Cap, b.Area, fact.Week, e.Date()); outcome != Applied {
			return outcome, why
		}
	}
	return f.act(e, fact.Booking, fact.Side, func(b *Booking, a Actor) string {
		if fact.Side == SideNone || fact.Week <= 0 || !fact.From.Valid() || !fact.Deadline.Valid() || b.State == StateDraft {
			return "invalid"
		}
		p := f.repricingOf(b)
		if len(p.proposals) >= maxChanges {
			return "full"
		}
		c := BookingChange{
			ID: SubjectOf(e.Ref), By: a.Person, RentFrom: fact.From,
			Facts: ChangeProposed{Booking: b.ID, Side: fact.Side, Week: fact.Week, Deadline: fact.Deadline},
		}
		p.proposals = append(p.proposals, c)
		b.step(e, a.Person, "proposed a rent of "+RentFromNight(fact.Week, fact.From))
		return ""
	})
}

// RentFromNight words a rent with its [BookingChange.RentFrom]: "£95.00 a week for the whole stay".
func RentFromNight(week Pence, from Date) string {
	switch from {
	case 0:
		return week.Week()
	case MinDate:
		return week.Week() + " for the whole stay"
	}
	return week.Week() + " from " + from.Long()
}

func (f *roomFold) answerRepricing(e *Entry, fact *RepricingAnswered) (Outcome, string) {
	p := f.repricings[f.bookings[fact.Booking]]
	if p == nil {
		return Waiting, "change"
	}
	i := slices.IndexFunc(p.proposals, func(c BookingChange) bool { return c.ID == fact.Change })
	if i < 0 {
		return Waiting, "change"
	}
	c, side := &p.proposals[i], SideNone
	if fact.Agree {
		side = c.Facts.Side.other()
	}
	return f.act(e, fact.Booking, side, func(b *Booking, a Actor) string {
		rent := RentFromNight(c.Facts.Week, c.RentFrom)
		switch {
		case c.State != ChangeOpen:
			return "answered"
		case e.Clock.Instant() > c.Facts.Deadline:
			return "late"
		case !fact.Agree:
			c.State = ChangeRefused
			b.correctionStep(e, a, "kept the rent as it was, instead of "+rent)
			return ""
		}
		c.State, b.RentChangedAt = ChangeInEffect, e.Clock.Instant()
		p.rents = f.rentsOf(b).with(c.Facts.Week, c.RentFrom, b.Cap)
		for _, waiting := range b.Changes {
			if waiting.State == ChangeAgreed {
				p.overtaken = append(p.overtaken, waiting.ID)
			}
		}
		what := "agreed to a rent of "
		if side == SideHost && a.Person != f.room.Facts.Host {
			what = "recorded that the host agreed to a rent of "
		}
		b.correctionStep(e, a, what+rent)
		return ""
	})
}

func (s Side) other() Side {
	if s == SideHost {
		return SideGuest
	}
	return SideHost
}

// followRent applies an ordinary change of rent to a booking whose rent has been corrected.
func (f *roomFold) followRent(b *Booking, c *BookingChange) {
	if p := f.repricings[b]; p != nil && p.rents.week > 0 && !slices.Contains(p.overtaken, c.ID) {
		p.rents = p.rents.with(c.Facts.Week, c.AgreedOn, b.Cap)
	}
}

// overlayRents ends the fold. A repricing then reads like any other change.
func (f *roomFold) overlayRents() {
	for b, p := range f.repricings {
		rents := f.rentsOf(b)
		for i := range b.Changes {
			if c := &b.Changes[i]; c.Facts.Week == b.Week { // it only changes the dates
				c.Facts.Week = rents.week
			}
		}
		for i := range p.proposals {
			p.proposals[i].Facts.Dates = b.Dates
		}
		if rents.week != b.Week {
			b.Corrected.plainWeek = b.Week
		}
		b.Changes = append(p.proposals, b.Changes...)
		b.Earlier, b.Week, b.Corrected.Repriced = rents.earlier, rents.week, true
	}
}

func (f *roomFold) reinstate(e *Entry, fact *BookingReinstated) (Outcome, string) {
	next := f.bookings[fact.As]
	if next == nil {
		return Waiting, "booking"
	}
	return f.act(e, fact.Booking, SideGuest, func(old *Booking, a Actor) string {
		isNew := func(id ID) bool { return !slices.Contains(old.Facts.People, id) }
		if next == old || next.Facts.Lead != a.Person || len(next.Trail) > 1 || slices.ContainsFunc(next.Facts.People, isNew) {
			return "invalid"
		}
		rents := f.rentsOf(old)
		changesMidway := slices.ContainsFunc(rents.earlier, func(r EarlierRent) bool { return r.Until > old.Dates.From })
		if rents.week != next.Week || changesMidway {
			f.repricingOf(next).rents = rents
		}
		if slices.Equal(next.Facts.People, old.Facts.People) {
			next.Checks, next.RightToRent, next.AdultsSaid = slices.Clone(old.Checks), slices.Clone(old.RightToRent), old.AdultsSaid
		}
		old.correctionStep(e, a, "reinstated the booking, which had ended by mistake")
		old.Corrected.ReinstatedAs = next.ID
		return ""
	})
}

func (b *Booking) correctStay(e *Entry, a Actor, fact *StayCorrected) string {
	if fact.Payer {
		b.correctionStep(e, a, "corrected the payment terms")
		return ""
	}
	b.Corrected.Removed = fact.Mistake
	if !fact.Agreed {
		b.Corrected.NightsAt = e.Clock.Instant()
	}
	what := "corrected the dates of the stay"
	if fact.Mistake {
		what = "removed the stay, because it was entered by mistake"
	}
	b.correctionStep(e, a, what)
	return ""
}

func (b *Booking) correctionStep(e *Entry, a Actor, what string) {
	b.step(e, a.Person, what)
	b.Corrected.step = b.Trail[len(b.Trail)-1]
}
