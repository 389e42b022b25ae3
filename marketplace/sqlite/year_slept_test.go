//go:build trials

package sqlite_test

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

// The fifth promise: after sharing, nights and rent match who really slept where, or a task names the difference.

// realStay is what people said of a booking. What someone saw is true. What they assumed is true if nobody saw otherwise.
type realStay struct {
	seen, assumed core.Range // a zero date was not given
	neverCame     bool
	unrecorded    []core.Date  // nights slept before anyone said so
	unshared      []*colleague // who may have recorded something about it offline
}

func (w *week) realStay(booking core.ID) *realStay {
	if w.slept[booking] == nil {
		w.slept[booking] = &realStay{}
	}
	return w.slept[booking]
}

func (w *week) nightsSlept(b weekStay) core.Range {
	s := w.realStay(b.ID)
	came := cmp.Or(s.seen.From, s.assumed.From)
	booked := max(b.Dates.To, came+1) // even after her booking, she stays the night that she comes
	if b.room.StaysOn(b.Booking) {
		booked = b.Dates.To // that night belongs to the next booking
	}
	left := cmp.Or(s.seen.To, s.assumed.To, booked)
	if s.neverCame || came.IsZero() {
		return core.Range{}
	}
	return core.Range{From: came, To: max(came, min(left, w.today()))}
}

func (w *week) noteStay(theCommand command.Command, r command.Receipt) {
	w.noteDenial(theCommand)
	switch c := theCommand.(type) {
	case command.Batch:
		for _, each := range c.Commands {
			w.noteStay(each, r)
		}
	case bookings.MarkArrived:
		if s := w.realStay(c.Booking); c.AsPlanned {
			s.assumed.From = c.On
		} else {
			s.seen.From, s.neverCame = cmp.Or(c.On, w.today()), false
		}
	case bookings.MarkLeft:
		if s := w.realStay(c.Booking); c.AsPlanned {
			s.assumed.To = c.On
		} else {
			s.seen.To = cmp.Or(c.On, w.today())
		}
	case bookings.MoveBooking: // after the new booking's last night, the entry that noteMoves reads holds an earlier day
		from, to := w.stay(c.Booking), w.stay(c.To)
		if c.Finish && from.State == core.StateArrived && to.ArrivedOn.IsZero() && c.On >= to.Dates.To {
			w.realStay(c.To).seen.From = c.On
		}
	case bookings.CancelBooking:
		w.realStay(c.Booking).neverCame = true
	case bookings.MarkNoShow:
		w.realStay(c.Booking).neverCame = true
	case bookings.UndoArrival:
		s := w.realStay(c.Booking)
		s.seen.From, s.assumed.From = 0, 0
	case bookings.UndoDeparture:
		s := w.realStay(c.Booking)
		s.neverCame = false
		if w.stay(c.Booking).State != core.StateNoShow { // undoing that leaves any recorded departure
			s.seen.To, s.assumed.To = 0, 0
		}
	case bookings.CorrectBooking:
		switch s, b := w.realStay(c.Booking), w.stay(c.Booking); {
		case c.Mistake && b.State == core.StateArrived:
			s.neverCame = true
		case c.Mistake:
			s.seen = core.Range{From: b.ArrivedOn, To: b.ArrivedOn}
		case !c.Dates.From.IsZero():
			s.seen.From, s.neverCame = c.Dates.From, false
		}
	case probable.Stayed:
		s := w.realStay(c.Booking)
		s.seen, s.neverCame = c.Nights, false
	case bookings.NoteStay:
		w.realStay(r.Began[0]).seen = c.Nights
	}
}

// noteMoves follows what a request, an import or a duty records on a lead's behalf.
func (w *week) noteMoves(fresh []*core.Entry) {
	for _, e := range fresh {
		switch f := e.Fact.(type) {
		case *core.BookingReinstated:
			w.payers[f.As] = w.payers[f.Booking]
		case *core.TermsCarried:
			w.usedUp[f.Booking] = w.usedUp[f.Booking] || f.Terms.Nights > 0
			if w.payers[f.Booking] != core.PayerGuest { // one sharer who pays is enough to lower the trust's part
				w.payers[f.Booking] = f.Terms.Payer
			}
		case *core.BookingMovedTo:
			w.realStay(f.Booking).seen.To = f.On
		case *core.BookingArrivedOn:
			s := w.realStay(f.Booking)
			s.assumed.From = cmp.Or(s.assumed.From, f.On)
		case *core.BookingLeftOn:
			s := w.realStay(f.Booking)
			s.assumed.To = cmp.Or(s.assumed.To, f.On)
		case *core.StayNoted:
			if f.Booking.IsZero() {
				w.realStay(core.SubjectOf(e.Ref)).seen = core.Range{From: f.Came, To: f.Left}
			} else if s := w.realStay(f.Booking); w.isListedArrival(f) { // the import had to wait for the calendar
				s.seen.From = cmp.Or(s.seen.From, f.Came)
			} else if s.assumed.To.IsZero() { // a new request takes over from an ended booking
				s.assumed.To = f.Left
			}
		}
	}
}

func (w *week) isListedArrival(f *core.StayNoted) bool {
	return !f.Came.IsZero() && f.Left.IsZero() && f.Came == w.guest(w.stay(f.Booking).Facts.People[0]).listed.From
}

// importStay lists or books a guest who moved in a few days ago, with any host.
func (w *week) importStay() {
	room := anyOf(w, inOrder(w.rooms)...)
	nights := core.Range{From: w.today() - 2, To: w.today() + anyOf[core.Date](w, 1, 1, 5)}
	arrival := w.newScene().recordArrival()
	arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = room.Facts.HostOrg, w.landing(nights.From), nights.Nights()
	org := arrival.Facts.Org
	g := w.guest(w.must(w.leads[org], arrival))
	g.listed = nights
	imported := imports.ImportStay{Guests: []imports.StayGuest{{Arrival: g.ID}}, Traces: "none", Stay: core.StayImported{
		Org: org, HostOrg: org, Stay: g.ID, Group: "nurse", Room: room.ID, Nights: nights, Week: room.Week,
	}}
	booked := bookings.BookCurrentStay{Room: room.ID, Arrivals: []core.ID{g.ID}, Nights: nights, Week: room.Week, LivesThere: true}
	w.attempt(w.leads[org], anyOf[command.Command](w, imported, booked))
	w.shareAll()
	stays := w.staysOf(g)
	if len(stays) == 0 {
		return
	}
	if !slices.ContainsFunc(stays, func(b weekStay) bool { return b.ArrivedOn == nights.From }) {
		w.checkAwaitsKeeper(stays[0])
	}
	if b := firstWhere(stays, isFirm); b.Booking != nil && len(stays) == 1 {
		w.realStay(b.ID).seen.From = nights.From
	}
}

// checkAwaitsKeeper lets an imported stay wait if the computer with its calendar was removed, and the lead is told.
func (w *week) checkAwaitsKeeper(b weekStay) {
	keeper := w.authorOf(&core.Entry{Ref: core.Ref{Device: b.room.Keeper}})
	tasks := where(w.tasks(w.leads[b.Facts.GuestOrg]), func(t command.Task) bool { return t.About == b.ID || t.About == b.room.ID })
	if hasComputer(keeper) || len(tasks) == 0 {
		w.breaks("slept", "the import leaves out the past nights of %s", w.nameOf(b.ID))
	}
}

// recordApart has a lead record what is due as planned, while someone who knows better is offline too.
func (w *week) recordApart() {
	s := w.newScene()
	b := s.stayThat(func(b weekStay) bool {
		return b.State == core.StateConfirmed && b.Dates.From <= w.today() || b.State == core.StateArrived && b.Dates.To <= w.today()
	})
	if s.impossible {
		return
	}
	lead, witness := w.leads[b.Facts.GuestOrg], w.hostOf(b.room)
	if !hasComputer(witness) {
		witness = w.coordinator
	}
	var assumed command.Command = bookings.MarkArrived{Booking: b.ID, On: b.Dates.From, AsPlanned: true}
	seen := anyOf[command.Command](w, bookings.MarkArrived{Booking: b.ID, On: w.today()}, bookings.MarkNoShow{Booking: b.ID},
		bookings.CancelBooking{Booking: b.ID, Side: core.SideHost})
	if b.State == core.StateArrived {
		assumed, seen = bookings.MarkLeft{Booking: b.ID, On: b.Dates.To, AsPlanned: true}, bookings.MarkLeft{Booking: b.ID, On: b.Dates.To - 1}
	}
	w.hearOf(assumed)
	w.share(lead)
	w.share(witness)
	steps := []func(){func() { w.doOffline(lead, assumed, b.ID) }, func() { w.doOffline(witness, seen, b.ID) }}
	for _, i := range w.Perm(len(steps)) {
		steps[i]()
	}
}

// doOffline leaves a command on its computer, while others carry on, until that computer is next needed.
func (w *week) doOffline(by *colleague, command command.Command, booking core.ID) {
	if r, _ := w.save(by, command); len(r.Refs) > 0 {
		w.diary[len(w.diary)-1] += " (offline)"
		w.realStay(booking).unshared = append(w.realStay(booking).unshared, by)
	}
}

// hearOf shares what is known of a command's stays, because two people cannot both have seen different things.
// Before a removal it shares everything, because a removed computer's unshared work never counts.
func (w *week) hearOf(command command.Command) {
	about := valuesIn[core.ID](command)
	switch command.(type) {
	case members.RevokeDevice, leaver.Leave, safety.RemoveComputers:
		for _, b := range w.stays() {
			about = append(about, b.ID)
		}
	}
	for _, id := range about {
		if s := w.slept[id]; s != nil {
			for _, c := range s.unshared {
				w.share(c)
			}
			s.unshared = nil
		}
	}
}

func (w *week) checkNights(desk *leadDesk) {
	ctx, org := w.t.Context(), desk.lead.org
	counted := map[core.ID]int{}
	for _, s := range sure(desk.lead.store.Stays(ctx, nights.Filter{GuestOrg: org})) {
		counted[s.Booking] += max(s.Paid.Nights(), 0)
	}
	stays := where(w.stays(), func(b weekStay) bool {
		return b.Facts.GuestOrg == org && counted[b.ID]+w.nightsSlept(b).Nights() > 0
	})
	if len(stays) == 0 {
		return
	}
	month := sure(payment.ReadMonth(ctx, desk.lead.store, org, w.today(), w.today()))
	for _, b := range stays {
		slept := w.nightsSlept(b)
		line := firstWhere(valuesIn[payment.Line](month.Hosts), func(l payment.Line) bool { return l.Booking == b.ID })
		if counted[b.ID] != slept.Nights() {
			w.checkDifference(desk, b, line, counted[b.ID])
			continue
		}
		rent := b.Week * core.Pence(max(slept.Clip(month.Days).Nights(), 0)) / 7
		if least, most := w.trustOwes(b, rent); line.Owed < least || line.Owed > most+1 {
			w.breaks("slept", "%s is owed instead of %s for %s", line.Owed, most, w.nameOf(b.ID))
		}
	}
}

// trustOwes returns the limits of a trust's part of the rent. They differ only if it may pay for some nights or guests.
func (w *week) trustOwes(b weekStay, rent core.Pence) (least, most core.Pence) {
	first := w.guest(b.Facts.People[0])
	listed := slices.ContainsFunc(slices.Concat(b.Facts.People, b.Guests()), func(id core.ID) bool {
		return w.guest(id).mayPayHerself || w.guest(id).paysHerselfAt == b.Facts.GuestOrg
	})
	switch payer := w.payers[b.ID]; {
	case payer != core.PayerGuest && !listed:
		return rent, rent
	case payer == core.PayerUnset && len(b.Facts.People) == 1 && !first.mayPayHerself && slices.Equal(b.Guests(), b.Facts.People):
		w.saved["rent that a guest pays"]++
		return 0, 0
	}
	return 0, rent
}

func (w *week) checkDifference(desk *leadDesk, b weekStay, line payment.Line, counted int) {
	slept := w.nightsSlept(b)
	tasks := textIn(where(desk.tasks, func(t command.Task) bool { return t.About == b.ID }))
	if strings.Contains(tasks, "both recorded as staying") || strings.Contains(tasks, "has not been reopened") {
		return
	}
	facts := []string{"recorded that the guest arrived on " + slept.From.Long(), "recorded that the guest left on " + slept.To.Long()}
	if w.realStay(b.ID).neverCame {
		if name := w.nameOf(b.Guests()[0]); slices.ContainsFunc(desk.tasks, func(t command.Task) bool {
			return strings.HasPrefix(t.Title, name+" ") && strings.HasSuffix(t.Title, "but the booking has ended")
		}) {
			w.breaks("slept", "Home says that %s is staying, which was only assumed", name)
		}
		facts = nil
	}
	if slept.From == slept.To { // she never came, or left on the day
		facts = append(facts, "cancelled this booking", "did not arrive")
	}
	if !slices.ContainsFunc(facts, func(fact string) bool { return strings.Contains(tasks, fact) }) {
		w.breaks("slept", "%d nights are counted instead of %d for %s. Its tasks: %q", counted, slept.Nights(), w.nameOf(b.ID), tasks)
	} else if line.Owed > 0 && !line.Disputed {
		w.breaks("slept", "Rent owed does not mark %s", w.nameOf(b.ID))
	}
	w.saved["a difference in nights"]++
}
