package phonecall

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Question is what a lead needs in order to phone a host or volunteer.
type Question struct {
	Notice   notice.Notice
	Cautions caution.List
	Stop     string // see [bookings.PhonePlan]
	Wait     string // see [WaitWords]
	First    Departure
}

// WaitWords says that a host's yes will wait for another computer. It is empty if this one holds the nights.
func WaitWords(plan bookings.PhonePlan) string {
	for _, d := range plan.Drafts {
		if _, waits := d.Fact.(*core.BookingConsented); waits {
			return "Another computer manages this room’s calendar. If the host says yes, the booking will wait until that computer has checked the nights."
		}
	}
	return ""
}

// Ask tries a request and its host's yes without saving them. It returns any refusal.
func Ask(ctx context.Context, from Source, request bookings.RequestBooking) (q Question, err error) {
	if q.First, err = DepartureBefore(ctx, from, request); err != nil {
		return Question{}, err
	}
	request.Told = q.First.Told
	yes := bookings.BookByPhone{Request: &request}
	var plan bookings.PhonePlan
	err = from.WithView(ctx, func(v command.View) (err error) {
		if plan, err = yes.Plan(v); err != nil {
			return err
		}
		if q.Cautions, err = caution.Before(v, yes); err != nil {
			return err
		}
		q.Notice, err = unsentRequest(withRoom{v, plan.Room}, plan.Booking)
		return err
	})
	if err != nil {
		return Question{}, err
	}
	q.Stop = plan.Stop
	q.Wait = WaitWords(plan)
	q.Notice.Stay, err = whoWouldPay(ctx, from, plan)
	return q, err
}

// AskVolunteer returns nil unless a request for help is waiting for its answer.
func AskVolunteer(ctx context.Context, from Source, pairing core.ID) (*Question, error) {
	n, err := OpenNotice(ctx, from, pairing)
	if err != nil || n == nil || !n.NeedsAnswer() {
		return nil, err
	}
	q := &Question{Notice: *n, Cautions: caution.Load(ctx, from, n.Answer(true))}
	rows, err := from.Pairings(ctx, volunteers.PairingFilter{IDPrefix: pairing.String()})
	if err != nil {
		return nil, err
	}
	if len(rows) > 0 && rows[0].Clearance.Warning() != "" {
		q.Cautions = append(q.Cautions, caution.Caution{Text: rows[0].Clearance.Warning()})
	}
	people, err := safety.Read(ctx, from, caution.About, caution.OfRequest(n.ID, n.Arrival, n.Room, n.Person, true))
	if err != nil {
		return nil, err
	}
	q.Cautions = append(q.Cautions, people.List()...)
	return q, nil
}

// withRoom is a view in which a room has a request that has not been saved.
type withRoom struct {
	command.View
	room *core.Room
}

func (v withRoom) Unwrap() command.View { return v.View }

func (v withRoom) Room(id core.ID) (*core.Room, error) {
	if id == v.room.ID {
		return v.room, nil
	}
	return v.View.Room(id)
}

func unsentRequest(v withRoom, b *core.Booking) (none notice.Notice, _ error) {
	a, err := Host(v, v.room, b.ID)
	if err != nil {
		return none, err
	}
	if a.Needs, err = guests.PartyNeedsNow(v, b); err != nil {
		return none, err
	}
	a.Dates, a.Week = b.Dates, b.Week
	a.GuestOrg, a.People = b.Facts.GuestOrg, len(b.Facts.People)
	for _, id := range slices.Backward(b.Facts.People) {
		guest, err := v.Arrival(id)
		if err != nil {
			return none, err
		}
		if guest.Facts.At.Date() >= b.Dates.From { // or else they come from another bed
			a.Lands, a.Airport = guest.Facts.At, guest.Facts.Airport
			a.Sharers = slices.Insert(a.Sharers, 0, notice.Landing{Guest: id, At: a.Lands, Airport: a.Airport})
		}
	}
	return a.Request(), nil
}

// whoWouldPay counts the guests' other stays, and any terms that they would keep from those.
func whoWouldPay(ctx context.Context, from Source, plan bookings.PhonePlan) (*payment.Stay, error) {
	b := plan.Booking
	facts, err := from.PaymentFacts(ctx, b.Facts.GuestOrg)
	if err != nil {
		return nil, err
	}
	facts.Entries = slices.Clone(facts.Entries)
	for _, d := range plan.Drafts {
		facts.Entries = append(facts.Entries, &core.Entry{Fact: d.Fact})
	}
	others, err := staysOf(ctx, from, b.Facts.People)
	if err != nil {
		return nil, err
	}
	row := bookings.BookingRow{Booking: b.ID, Arrival: b.Facts.People[0], GuestOrg: b.Facts.GuestOrg, Dates: b.Dates, Week: b.Week}
	return new(payment.StayOfGuests(facts, &bookings.BookingDetail{BookingRow: row, Fold: *b}, others)), nil
}

func staysOf(ctx context.Context, from Source, guests []core.ID) (all []payment.Booking, err error) {
	for _, guest := range guests {
		rows, err := from.Bookings(ctx, bookings.BookingFilter{Arrival: guest})
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			all = append(all, payment.Booking{BookingRow: row, Everyone: []core.ID{guest}})
		}
	}
	err = from.WithView(ctx, func(v command.View) error {
		for i := range all {
			room, err := v.Room(all[i].Room)
			if err != nil {
				return err
			}
			if b, ok := room.BookingByID(all[i].Booking); ok {
				all[i].Left = b.GuestsLeft
			}
			guest, err := v.Arrival(all[i].Everyone[0])
			if err != nil {
				return err
			}
			if all[i].ArrivedOn.IsZero() && guest.Facts.Airport != "" {
				all[i].Lands = guest.Facts.At.Date()
			}
		}
		return nil
	})
	return all, err
}
