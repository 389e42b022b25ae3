package reply

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/helpwords"
	"settle.example/settle/marketplace/internal/replylink"
	"settle.example/settle/marketplace/notice"
)

// Store is what importing reads and writes.
type Store interface {
	notice.Source
	// Referenced returns the records whose IDs start with a reference.
	Referenced(ctx context.Context, reference string) ([]marketplace.ID, error)
	WithView(context.Context, func(marketplace.View) error) error
	Do(context.Context, marketplace.Command) (marketplace.Receipt, error)
}

// question is a request or proposed change, as it is now.
type question struct {
	about    marketplace.ID
	change   marketplace.ID // zero for the request itself
	booking  bool
	summary  string
	person   marketplace.ID // who was asked
	name     string
	open     *notice.Notice // nil unless it is waiting for an answer from someone whom the user deals with
	recorded meaning        // the answer, if there is one
	closed   string         // otherwise, why it cannot be answered
}

const (
	closedExpired   = "This reply is too late, because the request has expired. If you still need their help, ask them again."
	closedWithdrawn = "This request has been withdrawn, so the reply cannot be saved. Check that they know."
	closedElsewhere = "This request is for another trust. Send the reply to their recruitment leads."
)

// questions returns the request with a reference, then any changes that its host was asked about.
func (p *planner) questions(reference string) ([]*question, error) {
	if all, known := p.known[reference]; known {
		return all, nil
	}
	ids, err := p.store.Referenced(p.ctx, reference)
	if err != nil || len(ids) != 1 {
		return nil, err
	}
	notices, err := p.store.Notices(p.ctx, ids[0])
	if err != nil {
		return nil, err
	}
	var all []*question
	err = p.store.WithView(p.ctx, func(v marketplace.View) (err error) {
		if all, err = questionsIn(v, ids[0]); len(all) == 0 || v.System().Persons[all[0].person] == nil {
			return err
		}
		text, err := v.Text(v.System().Persons[all[0].person].Name)
		for _, q := range all {
			q.name = text[marketplace.FieldName]
		}
		return err
	})
	for _, q := range all {
		i := slices.IndexFunc(notices, func(n notice.Notice) bool { return n.Current && n.NeedsAnswer() && q.isAskedBy(&n) })
		if i >= 0 && q.recorded == saysNothing {
			q.open, q.summary = &notices[i], notices[i].Summary()
		}
	}
	p.known[reference] = all
	return all, err
}

func (q *question) isAskedBy(n *notice.Notice) bool {
	if n.Key.Kind == marketplace.TaskAnswerChange {
		return q.isChange(n.Check())
	}
	return q.change.IsZero()
}

func (q *question) isChange(check string) bool {
	return !q.change.IsZero() && replylink.OfChange(q.about, q.change).Check == check
}

// choose returns the question that a check belongs to. For an unknown check it prefers one that is still open.
func choose(all []*question, check string) *question {
	if i := slices.IndexFunc(all, func(q *question) bool { return q.isChange(check) }); i >= 0 {
		return all[i]
	}
	if i := slices.IndexFunc(all, func(q *question) bool { return q.open != nil }); i >= 0 && check == "" {
		return all[i]
	}
	return all[0]
}

func questionsIn(v marketplace.View, id marketplace.ID) ([]*question, error) {
	now := marketplace.InstantOf(v.Now())
	if offer, err := v.OfferOfPairing(id); err == nil {
		if pairing, ok := offer.PairingByID(id); ok {
			return []*question{ofPairing(offer, pairing, now)}, nil
		}
	}
	room, err := v.RoomOfBooking(id)
	if errors.Is(err, marketplace.ErrNotFound) { // it is an arrival
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	b, ok := room.BookingByID(id)
	if !ok {
		return nil, nil
	}
	all := []*question{ofBooking(b, now)}
	all[0].person = cmp.Or(room.Facts.Host, room.Owner)
	for i := range b.Changes {
		if b.Changes[i].Facts.Side == marketplace.SideGuest {
			all = append(all, ofChange(b.ID, &b.Changes[i], now))
		}
	}
	return all, nil
}

func ofBooking(b *marketplace.Booking, now marketplace.Instant) *question {
	q := &question{about: b.ID, booking: true, summary: "Request: a room, " + b.Dates.String() + ".", closed: closedWithdrawn}
	switch state := b.StateAt(now); {
	case state == marketplace.StateDeclined:
		q.recorded = saysNo
	case !b.AcceptedAt.IsZero() || !b.Consent.IsZero():
		q.recorded = saysYes
	case state == marketplace.StateExpired:
		q.closed = closedExpired
	case state == marketplace.StateRequested:
		q.closed = closedElsewhere
	}
	return q
}

func ofChange(booking marketplace.ID, c *marketplace.BookingChange, now marketplace.Instant) *question {
	q := &question{about: booking, change: c.ID, booking: true, summary: "Proposed change: " + c.Facts.Dates.String() + "."}
	switch c.StateAt(now) {
	case marketplace.ChangeOpen:
		q.closed = "You cannot record an answer to this change. View the booking to find out why."
	case marketplace.ChangeLapsed:
		q.closed = closedExpired
	case marketplace.ChangeRefused:
		q.recorded = saysNo
	default:
		q.recorded = saysYes
	}
	return q
}

func ofPairing(o *marketplace.Offer, p *marketplace.Pairing, now marketplace.Instant) *question {
	q := &question{about: p.ID, person: o.Facts.Volunteer, summary: "They were asked to " + helpwords.Task(o.Facts.Kind) + ".", closed: closedWithdrawn}
	switch state := p.StateAt(now); {
	case state == marketplace.PairingDeclined:
		q.recorded = saysNo
	case state == marketplace.PairingExpired:
		q.closed = closedExpired
	case state == marketplace.PairingAsked && p.ConsentAt.IsZero() && p.Claim.IsZero():
		q.closed = closedElsewhere
	case state != marketplace.PairingWithdrawn || !p.CalledOff.IsZero():
		q.recorded = saysYes
	}
	return q
}
