package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// DescribePlan implements [today.Source].
func (s *taskSource) DescribePlan(p *coming.Plan) { s.keep(s.a.describePlan(s.ctx, p)) }

// OwnHelp implements [today.Source].
func (s *taskSource) OwnHelp(pairing core.ID) coming.Plan {
	p, err := s.a.ownHelp(s.ctx, pairing)
	s.keep(err)
	return p
}

// WhoPays implements [today.Source].
func (s *taskSource) WhoPays(booking core.ID) []string {
	pay, err := s.a.whoPays(s.ctx, booking)
	s.keep(err)
	room, _ := s.Booking(booking)
	return append(pay.ForReader(room != nil && room.HostPerson() == s.a.me.Person), pay.OnlyNightsStayed()...)
}

// DepositBack is for a task about the end of a stay.
func (s *taskSource) DepositBack(booking core.ID) string {
	pay, err := s.a.whoPays(s.ctx, booking)
	s.keep(err)
	if room, _ := s.Booking(booking); room != nil && room.HostPerson() == s.a.me.Person {
		return pay.DepositBack(payment.ToHost)
	}
	return pay.DepositBack(payment.ToStaff)
}

// TermsAfter prices a change for a task's text.
func (s *taskSource) TermsAfter(booking core.ID, c *core.BookingChange) payment.Proposal {
	pay, err := s.a.whoPays(s.ctx, booking)
	room, b := s.Booking(booking)
	if s.keep(err); b == nil || pay.Booking.IsZero() {
		return payment.Proposal{}
	}
	reader := payment.ToStaff
	if room.HostPerson() == s.a.me.Person {
		reader = payment.ToHost
	}
	return pay.After(b, c, s.a.today, reader)
}

// describeOpenly adds the texts that every computer can read, addressed to the host if toHost is set.
func (a *asking) describeOpenly(ctx context.Context, p *coming.Plan, toHost bool) error {
	src := a.taskSource(ctx)
	p.LeadName, p.LeadOrgName = src.PersonName(p.Lead), src.OrgName(p.GuestOrg)
	if p.IsStay() {
		pay, err := a.agreedStay(ctx, p.ID)
		p.RoomTitle, p.Pays, p.Stay = src.RoomTitle(p.Room), pay.ForReader(toHost), &pay
		src.keep(err)
	}
	return src.err
}

func (a *asking) describePlan(ctx context.Context, p *coming.Plan) error {
	isHost := !p.Person.IsZero() && p.Person == a.me.Person
	if err := cmp.Or(a.describeOpenly(ctx, p, isHost), a.describeLead(ctx, p)); err != nil {
		return err
	}
	if !p.IsStay() {
		for i := range p.Guests {
			if err := a.describePassenger(ctx, p, &p.Guests[i]); err != nil {
				return err
			}
		}
		return nil
	}
	src := a.taskSource(ctx)
	room, b := src.Booking(p.ID)
	if b == nil {
		return src.err
	}
	if isHost && p.Dates.To > a.today {
		p.ToDo = p.StepsForHost(room.TakesLodgers() && rooms.TenancyWarning(room, a.today) == "")
	}
	p.AgreedDates, p.AgreedWeek = b.Facts.Dates, b.Facts.Week
	asked := namesIn(src.opened(b.NamesIn()))
	names, err := a.guestNames(ctx, b)
	src.keep(err)
	for i := range p.Guests {
		g := &p.Guests[i]
		if place := slices.Index(b.Facts.People, g.Arrival); place >= 0 && place < len(names) {
			g.Name = names[place]
			g.NameCorrected = names[place] != asked[place]
		} else {
			g.Name = src.GuestName(p.ID, g.Arrival)
		}
		if p.State == coming.Confirmed || p.State == coming.Started {
			src.keep(a.describeGuest(ctx, p, g))
		}
		if !g.Moved.IsZero() {
			src.keep(a.fillEarlierLanding(ctx, g, min(p.Agreed, g.Moved-1)))
		}
	}
	return src.err
}

// fillEarlierLanding folds the arrival as it was at an earlier time.
func (a *asking) fillEarlierLanding(ctx context.Context, g *coming.Guest, at core.Instant) error {
	was, err := a.arrivalAsOf(ctx, g.Arrival, core.LastClockOf(at))
	if was != nil && was.Facts.At != g.Lands {
		g.Earlier = was.Facts.At
	}
	return err
}

func (s *taskSource) opened(ref core.Ref) map[core.Field]string {
	fields, err := s.View().Opened(ref)
	s.keep(err)
	return fields
}

// describeLead uses the lead's own record where this computer can read it, and otherwise the copy for this plan.
func (a *asking) describeLead(ctx context.Context, p *coming.Plan) (err error) {
	if p.LeadName, err = a.person(ctx, p.Lead); err != nil || p.LeadPhoneIn.IsZero() {
		return err
	}
	own, err := a.s.opened(ctx, a.querier, p.LeadPhoneIn)
	if err != nil {
		return err
	}
	if phone := own[core.FieldPhone]; phone != "" {
		history, err := a.contactHistory(ctx, p.Lead)
		p.LeadPhone.Text = written.WithoutMistyped(history.AsLead().Current(phone))
		return err
	}
	erased, err := isErased(ctx, a.querier, p.LeadPhoneIn)
	if err != nil || erased {
		return err
	}
	fields, err := a.leadsCopy(ctx, p)
	open := p.State != coming.Over && p.State != coming.Cancelled // no copy is made otherwise
	phone := written.WithoutMistyped(fields[core.FieldPhone])
	p.LeadPhone = coming.Detail{Text: phone, Waiting: open && fields[fieldCorrects] == "", Private: p.Person != a.me.Person}
	return err
}

// describeGuest does the same for a host's guest. A copy of details that have changed since is not used.
func (a *asking) describeGuest(ctx context.Context, p *coming.Plan, g *coming.Guest) error {
	var last int64
	if found, err := one(ctx, a, "SELECT last_entry FROM arrival WHERE arrival = "+numberOf, []any{g.Arrival}, &last); !found {
		g.Flight.Waiting, g.Phone.Waiting = true, true
		return err
	}
	fields, err := a.personal(ctx, last)
	waiting, private := false, len(fields) == 0 && p.Person != a.me.Person
	if err == nil && len(fields) == 0 {
		var source core.Ref
		if source, err = refOfRow(ctx, a.querier, last); err == nil {
			fields, waiting, err = a.sharedContact(ctx, p.ID, g.Arrival, source)
		}
	}
	g.Flight = coming.Detail{Text: fields[core.FieldFlight], Waiting: waiting, Private: private}
	g.Phone = coming.Detail{Text: written.WithoutMistypedAbroad(fields[core.FieldPhone]), Waiting: waiting, Private: private}
	g.Terminal = fields[core.FieldTerminal]
	return err
}

func (a *asking) describePassenger(ctx context.Context, p *coming.Plan, g *coming.Guest) error {
	src := a.taskSource(ctx)
	var asked int64
	src.lookUp(requestEntry, g.Pairing, &asked)
	row := volunteers.PairingRow{Pairing: g.Pairing, Arrival: g.Arrival, State: core.PairingAsked}
	if p.State == coming.Confirmed { // only then may the volunteer have the guest's number
		row.State = core.PairingAccepted
	}
	src.keep(a.fillMeeting(ctx, &row, asked))
	shared, err := a.opened(ctx, asked)
	src.keep(err)
	g.Name, g.Terminal = src.GuestName(g.Pairing, g.Arrival), row.Terminal
	deleted, err := isDeleted(ctx, a.querier, asked)
	src.keep(err)
	waiting := len(shared) == 0 && !deleted
	g.Flight, g.Phone = coming.Detail{Text: row.Flight, Waiting: waiting}, coming.Detail{Text: written.WithoutMistypedAbroad(row.Phone), Waiting: waiting}
	details, err := a.pairingDetails(ctx, g.Pairing, g.Arrival)
	src.keep(err)
	if g.People = details.Party; p.State == coming.Confirmed {
		g.Email, g.ContactBy = row.Email, details.ContactBy
	}
	p.Going, err = a.destination(ctx, g.Arrival, p.Time())
	return cmp.Or(src.err, err)
}

// WhoPays implements [payment.HostSource].
func (s *Store) WhoPays(ctx context.Context, booking core.ID) (stay payment.Stay, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if err = a.requireBooking(ctx, booking); err == nil {
			stay, err = a.whoPays(ctx, booking)
		}
		return err
	})
	return stay, err
}

// termsAround returns the statements that decide who pays for a booking. Other bookings' only matter if its guests have some.
func (a *asking) termsAround(ctx context.Context, booking core.ID, hasOthers bool) ([]storedEntry, error) {
	kinds := []string{core.PaymentDefaultSet{}.Kind(), core.GuestPayerSet{}.Kind()}
	if hasOthers {
		kinds = append(kinds, core.PaymentSet{}.Kind(), core.TermsCarried{}.Kind())
	}
	return entriesWhere(ctx, a.querier, `id IN (SELECT entry FROM statement WHERE kind IN (SELECT value FROM json_each(?))
		UNION ALL `+statementsNaming+`)`, list(kinds), core.PaymentSet{}.Kind(), booking)
}

// whoPays also counts the guest's nights in rooms that the user may not see.
func (a *asking) whoPays(ctx context.Context, booking core.ID) (payment.Stay, error) {
	return a.whoPaysBefore(ctx, booking, notice.Departure{})
}

// whoPaysBefore takes no account of a departure, if one is given.
func (a *asking) whoPaysBefore(ctx context.Context, booking core.ID, departure notice.Departure) (payment.Stay, error) {
	rows, err := a.bookingsOfSameGuests(ctx, booking)
	own := slices.IndexFunc(rows, func(b payment.Booking) bool { return b.Booking == booking })
	if err != nil || own < 0 {
		return payment.Stay{}, err
	}
	entries, err := a.termsAround(ctx, booking, len(rows) > 1)
	if err != nil {
		return payment.Stay{}, err
	}
	src, d := a.taskSource(ctx), bookings.BookingDetail{BookingRow: rows[own].BookingRow}
	d.Fold.Facts.People, d.Fold.GuestsLeft = rows[own].Everyone, rows[own].Left
	facts := bookings.PaymentFactsOf(a.sys, a.me, foldable(entries), d.GuestOrg, a.today)
	facts.OrgName = src.OrgName(facts.Org)
	facts.WhenPaid, err = a.whenPaid(ctx, facts.Org)
	src.keep(err)
	src.keep(a.addOtherNights(ctx, &facts))
	if _, b := src.Booking(booking); b != nil {
		d.Fold = *b
	}
	if d.Fold.Dues = rows[own].Dues; !d.ArrivedOn.IsZero() {
		dues, err := a.dues(ctx, booking)
		src.keep(err)
		d.Fold.Dues = dues[booking]
	}
	d.Fold.GuestsLeft = departure.Others(d.Fold.GuestsLeft)
	if departure.EndsStay() {
		d.State, d.LeftOn = core.StateArrived, 0
	}
	if room, b := src.Booking(booking); b != nil {
		d.Provider, err = a.provider(ctx, room)
		src.keep(err)
	}
	return payment.OfGuests(facts, &d, rows), src.err
}

// fillWhoPays lets a host know who pays before they accept.
func (a *asking) fillWhoPays(ctx context.Context, g *notice.Agreement) error {
	if g.Room.IsZero() {
		return nil
	}
	pay, err := a.agreedStay(ctx, g.ID)
	if err != nil {
		return err
	}
	if g.Stopped { // they are not told of new plans
		pay = pay.AsRecorded()
	}
	mayHaveChanged := !g.PayerAt.IsZero() || g.RentDiffers() || !g.TermsAt.IsZero() && !pay.HasLeft()
	if g.Stage == notice.Asked || g.Stage == notice.Confirmed || g.Unconfirmed || mayHaveChanged {
		g.Pays = strings.Join(pay.ForReader(true), " ")
	}
	if !pay.Booking.IsZero() {
		g.Stay = &pay
	}
	g.OnlyRoom, err = a.isOnlyRoom(ctx, g.Room, g.Person)
	return err
}

// isOnlyRoom is false for a host who is not a member, because their other rooms are not known.
func (a *asking) isOnlyRoom(ctx context.Context, room, host core.ID) (bool, error) {
	if host.IsZero() {
		return false, nil
	}
	others, err := a.ids(ctx, "SELECT id FROM room WHERE (host = ?1 OR owner = ?1) AND id <> ?2 LIMIT 1", host, room)
	return len(others) == 0, err
}

// GuestShare is zero if no payer is recorded.
func (s *taskSource) GuestShare(booking, guest core.ID) core.Pence {
	pay, err := s.a.whoPays(s.ctx, booking)
	if s.keep(err); !pay.Recorded() {
		return 0
	}
	_, own := pay.For(guest).Parts()
	return own.Rent
}
