package sqlite

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// PayeeName returns "" if the user cannot read the name.
func (s *taskSource) PayeeName(payee payment.Payee) string {
	name, err := s.a.payeeName(s.ctx, payee)
	s.keep(err)
	return name
}

func (a *asking) payeeName(ctx context.Context, payee payment.Payee) (string, error) {
	switch {
	case payee.Org != "":
		return a.org(ctx, payee.Org)
	case a.sys.Persons[payee.ID] != nil:
		return a.person(ctx, payee.ID)
	}
	var sealed string
	found, err := one(ctx, a, "SELECT sealed FROM room WHERE ifnull(home, id) = ? LIMIT 1", []any{payee.ID}, &sealed)
	if err != nil || !found {
		return "", err
	}
	fields, err := a.listingFields(ctx, sealed)
	return fields[core.FieldName], err
}

// readPayees adds who receives the exported rent. It only folds the few rooms that have changed hands.
func (a *asking) readPayees(ctx context.Context, b *payment.Books) (err error) {
	if len(b.Exports) == 0 {
		return nil
	}
	view := trialView{ctx, a}
	if b.Payees, err = a.rentStatements(ctx, b.Facts.Org, core.PayeePaid{}); err != nil {
		return err
	}
	if b.Merges, err = view.Index().Merges(); err != nil {
		return err
	}
	b.Rooms = map[core.ID]*core.Room{}
	var toFold []core.ID
	err = a.each(ctx, `SELECT b.id, r.rehosted, r.id, r.home, r.host, r.owner, r.host_org, r.supply
		FROM main.booking b CROSS JOIN main.room r ON r.room = b.room WHERE b.guest_org IN list(?)`,
		[]any{list(b.Orgs)}, func(scan scanner) error {
			var booking core.ID
			var rehosted bool
			r := &core.Room{}
			err := scan(&booking, &rehosted, &r.ID, &r.Facts.Home, &r.Facts.Host, &r.Owner, &r.Facts.HostOrg, &r.Facts.Supply)
			b.Rooms[booking] = r
			if rehosted {
				toFold = append(toFold, booking)
			}
			return err
		})
	for _, booking := range toFold {
		room, err := view.Room(b.Rooms[booking].ID)
		if err != nil {
			return err
		}
		b.Rooms[booking] = room
	}
	return err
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
	return entriesWhere(ctx, a.querier, `id IN (SELECT entry FROM statement WHERE kind IN list(?)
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
	return payment.StayOfGuests(facts, &d, rows), src.err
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

// GuestShare is zero if no payer is recorded.
func (s *taskSource) GuestShare(booking, guest core.ID) core.Pence {
	pay, err := s.a.whoPays(s.ctx, booking)
	if s.keep(err); !pay.Recorded() {
		return 0
	}
	_, own := pay.For(guest).Parts()
	return own.Rent
}
