package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
)

// newsEnds is [guests.NewsEnds] for the host or volunteer of a booking or pairing.
func (a *asking) newsEnds(ctx context.Context, agreement, guest core.ID) (core.Instant, error) {
	var tie guests.Tie
	found, err := one(ctx, a, `SELECT coalesce(b.host, b.owner, r.id), iif(b.confirmed_at > 0, 0, b.asked_at), 0, 0
			FROM booking b CROSS JOIN room r ON r.room = b.room WHERE b.id = ?1
		UNION ALL SELECT o.volunteer, p.asked_at, o.kind, p.at FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id = ?1`,
		[]any{agreement}, &tie.Person, &tie.Asked, &tie.Help, &tie.Meeting)
	if !found {
		return command.EndOfTime, err
	}
	return guests.NewsEnds(trialView{ctx, a}, guest, tie)
}

// hasNewsEnded reports whether that time has come.
func (a *asking) hasNewsEnded(ctx context.Context, agreement, guest core.ID) (bool, error) {
	ends, err := a.newsEnds(ctx, agreement, guest)
	return err == nil && ends <= a.now, err
}

// pastoralGuests returns the guests who have someone as their pastoral contact. Those who have left that person's home
// come second, and are no longer theirs to see.
func (a *asking) pastoralGuests(ctx context.Context, contact core.ID) (supported, left []core.ID, _ error) {
	named, err := a.ids(ctx, "SELECT id FROM arrival WHERE pastoral = ?", contact)
	if err != nil {
		return nil, nil, err
	}
	return a.splitOldGuests(ctx, contact, named)
}

func (a *asking) splitOldGuests(ctx context.Context, host core.ID, all []core.ID) (others, left []core.ID, _ error) {
	for _, guest := range all {
		hasLeft, err := guests.HasNewsEnded(trialView{ctx, a}, guest, guests.Tie{Person: host})
		switch {
		case err != nil:
			return nil, nil, err
		case hasLeft:
			left = append(left, guest)
		default:
			others = append(others, guest)
		}
	}
	return others, left, nil
}

// findGuestsGone is for a user who only sees a guest by being her pastoral contact. A partial computer is no longer
// sent her records, but a full one has them all.
func (a *asking) findGuestsGone(ctx context.Context) (err error) {
	if !a.partial && !a.seesAll(visibility.Arrivals) {
		_, a.guestsGone, err = a.pastoralGuests(ctx, a.me.Person)
	}
	return err
}
