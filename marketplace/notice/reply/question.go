package reply

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Store is what importing reads and writes.
type Store interface {
	payment.MonthSource
	thanks.RentSource
	// Referenced returns the records whose IDs start with a reference.
	Referenced(ctx context.Context, reference string) ([]core.ID, error)
	Arrivals(context.Context, guests.ArrivalFilter) ([]guests.ArrivalRow, error)
	Rooms(context.Context, rooms.RoomFilter) ([]rooms.RoomRow, error)
	Do(context.Context, command.Command) (command.Receipt, error)
}

// question is a request or proposed change, as it is now.
type question struct {
	about      core.ID
	change     core.ID // zero for the request itself
	booking    bool
	summary    string
	person     core.ID // who was asked
	name       string
	record     core.ID // where notes go: the person, or the room of a host who is not a member
	guestOrg   string
	open       *notice.Notice    // nil unless it is waiting for an answer from someone whom the user deals with
	request    *notice.Agreement // even if it is closed
	recorded   meaning           // the answer, if there is one
	closed     string            // otherwise, why it cannot be answered
	expired    bool              // unanswered, and not repeated since; open is then the request as it was
	newTime    bool              // it asks whether a driver can still go
	isLater    bool              // it asks whether a guest can come later
	check      string            // of the new time
	sent, lead string            // what Settle may have written, and who for
	notices    []notice.Notice   // that those emails gave
}

const (
	closedExpired   = "This reply is too late, because the request has expired. If you still need their help, ask them again."
	closedWithdrawn = "This request has been withdrawn, so the reply cannot be saved. Check that they know."
	closedMoved     = "This pickup has changed since they were emailed. Phone them to check that they know."
	closedElsewhere = "This request is for another trust. Send the reply to their recruitment leads."
)

// readQuestions finds the questions of all the references.
func (p *planner) readQuestions(references []string) error {
	var ids []core.ID
	for _, reference := range slices.Compact(slices.Sorted(slices.Values(references))) {
		if found, err := p.store.Referenced(p.ctx, reference); err != nil {
			return err
		} else if len(found) == 1 {
			ids = append(ids, found[0])
		}
	}
	notices, err := p.store.Requests(p.ctx, ids)
	if err != nil {
		return err
	}
	return p.store.WithView(p.ctx, func(v command.View) (err error) {
		for i := 0; i < len(ids) && err == nil; i++ {
			p.known[notice.TagOf(ids[i]).Reference], err = questions(v, ids[i], notices[ids[i]])
		}
		return err
	})
}

// questions returns a request, then any changes that its host or driver was asked about.
func questions(v command.View, id core.ID, notices []notice.Notice) ([]*question, error) {
	all, err := questionsIn(v, id)
	if len(all) == 0 {
		return nil, err
	}
	var text map[core.Field]string
	if person := v.System().Persons[all[0].person]; person != nil {
		text, err = v.Text(person.Name)
	}
	for _, q := range all {
		q.name, q.record, q.guestOrg = text[core.FieldName], cmp.Or(all[0].person, all[0].record), all[0].guestOrg
		q.notices = notices
		for i := range notices {
			n := &notices[i]
			q.sent, q.lead, q.request = q.sent+n.Wordings(), n.LeadName, n.Agreement
			asks := n.NeedsAnswer() && q.isAskedBy(n) && q.recorded == saysNothing && (n.Current || q.expired && !n.Due.IsZero())
			if q.newTime {
				asks, q.check = n.StillGo() != nil, notice.TagOf(id, notice.ActionStillGo, int64(n.Lands), n.Airport).Check
			}
			if asks && q.open == nil {
				q.open, q.summary = n, n.Summary()
			}
		}
	}
	return all, err
}

// events returns the subjects of the record's emails, a line each.
func (q *question) events() (all string) {
	for i := range q.notices {
		all += q.notices[i].Event() + "\n"
	}
	return all
}

// isOutdated reports whether the plans have changed since the email with this subject, whose figures are then not known.
func (q *question) isOutdated(s subject) bool {
	// Of the notices that went in one email, the first gives its subject.
	latestFirst := slices.SortedStableFunc(slices.Values(q.notices), func(x, y notice.Notice) int { return cmp.Compare(y.At, x.At) })
	for i, n := range latestFirst {
		if strings.HasSuffix(letters(s.text), letters(n.Event())) {
			return false
		} else if n.IsChange() {
			// A subject can be worded differently once it has been sent, but its day is enough if it had no other change.
			_, day, isDated := strings.Cut(n.Event(), ", updated")
			return !isDated || !strings.HasSuffix(letters(s.text), letters(day)) || slices.ContainsFunc(latestFirst[i:], func(other notice.Notice) bool {
				return other.IsChange() && other.At < n.At && other.At.Date() == n.At.Date()
			})
		}
	}
	return false
}

func (q *question) isAskedBy(n *notice.Notice) bool {
	if n.Key.Kind == command.TaskAnswerChange {
		return q.isChange(n.Check())
	}
	return q.change.IsZero()
}

func (q *question) isChange(check string) bool {
	return !q.change.IsZero() && notice.TagOfChange(q.about, q.change).Check == check
}

// choose returns the question that a check belongs to. For an unknown check it prefers one that is still open.
func choose(all []*question, s subject) *question {
	check, last := s.tag.Check, all[len(all)-1]
	if last.newTime && (s.is(notice.ActionStillGo) || check != "" && check == last.check) {
		return last
	}
	if i := slices.IndexFunc(all, func(q *question) bool { return q.isChange(check) }); i >= 0 {
		return all[i]
	}
	if i := slices.IndexFunc(all, func(q *question) bool { return q.open != nil }); i >= 0 && check == "" && s.rentMonth().IsZero() {
		return all[i]
	}
	return all[0]
}

func questionsIn(v command.View, id core.ID) ([]*question, error) {
	now := core.InstantOf(v.Now())
	if offer, err := v.OfferOfPairing(id); err == nil {
		if pairing, ok := offer.PairingByID(id); ok {
			q := ofPairing(offer, pairing, now)
			q.guestOrg = pairing.Facts.GuestOrg
			for _, later := range offer.Pairings {
				if q.closed == closedExpired && later.AskedAt > pairing.AskedAt && later.Facts.Arrival == pairing.Facts.Arrival {
					q.repeatedBy(ofPairing(offer, later, now))
				}
			}
			moved := &question{about: id, person: q.person, summary: q.summary, newTime: true, closed: closedMoved}
			if pairing.Retimed != nil && pairing.StateAt(now) == core.PairingAccepted {
				moved.recorded = saysYes
			}
			return []*question{q, moved}, nil
		}
	}
	room, err := v.RoomOfBooking(id)
	if errors.Is(err, core.ErrNotFound) { // it is an arrival
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	b, ok := room.BookingByID(id)
	if !ok {
		return nil, nil
	}
	all := []*question{ofBooking(b, now)}
	all[0].person, all[0].record, all[0].guestOrg = cmp.Or(room.Facts.Host, room.Owner), room.ID, b.Facts.GuestOrg
	for _, later := range room.Bookings {
		if all[0].closed == closedExpired && later.RequestedAt > b.RequestedAt && slices.Equal(later.Facts.People, b.Facts.People) &&
			later.Facts.Dates.Overlaps(b.Dates) {
			all[0].repeatedBy(ofBooking(later, now))
		}
	}
	for i := range b.Changes {
		if b.Changes[i].Facts.Side == core.SideGuest {
			q := ofChange(b.ID, &b.Changes[i], now)
			q.isLater = b.ArrivedOn.IsZero() && b.Changes[i].Facts.Dates.From > b.Dates.From
			all = append(all, q)
		}
	}
	return all, nil
}

// repeatedBy gives an expired request the answer of the one that replaced it.
func (q *question) repeatedBy(later *question) { q.expired, q.recorded = false, later.recorded }

func ofBooking(b *core.Booking, now core.Instant) *question {
	q := &question{about: b.ID, booking: true, summary: "Request: a room, " + b.Dates.String() + ".", closed: closedWithdrawn}
	switch state := b.StateAt(now); {
	case state == core.StateDeclined && !b.Clashed():
		q.recorded = saysNo
	case !b.AcceptedAt.IsZero() || !b.Consent.IsZero():
		q.recorded = saysYes
	case state == core.StateExpired:
		q.closed, q.expired = closedExpired, true
	case state == core.StateRequested:
		q.closed = closedElsewhere
	}
	return q
}

func ofChange(booking core.ID, c *core.BookingChange, now core.Instant) *question {
	q := &question{about: booking, change: c.ID, booking: true, summary: "Proposed change: " + c.Facts.Dates.String() + "."}
	if !c.RentFrom.IsZero() {
		q.summary = "Proposed rent: " + core.RentFromNight(c.Facts.Week, c.RentFrom) + "."
	}
	switch c.StateAt(now) {
	case core.ChangeOpen:
		q.closed = "You cannot record an answer to this change. View the booking to find out why."
	case core.ChangeLapsed:
		q.closed = closedExpired
	case core.ChangeRefused:
		q.recorded = saysNo
	default:
		q.recorded = saysYes
	}
	return q
}

func ofPairing(o *core.Offer, p *core.Pairing, now core.Instant) *question {
	q := &question{about: p.ID, person: o.Facts.Volunteer, summary: "They were asked to " + volunteers.TaskWords(o.Facts.Kind) + ".", closed: closedWithdrawn}
	switch state := p.StateAt(now); {
	case state == core.PairingDeclined:
		q.recorded = saysNo
	case state == core.PairingExpired:
		q.closed, q.expired = closedExpired, true
	case state == core.PairingAsked && p.ConsentAt.IsZero() && p.Claim.IsZero():
		q.closed = closedElsewhere
	case state != core.PairingWithdrawn || !p.CalledOff.IsZero():
		q.recorded = saysYes
	}
	return q
}
