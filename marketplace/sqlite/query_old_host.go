package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
)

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

// hasNewsEnded is [notice.Desk.HasNewsEnded] for a duty.
func hasNewsEnded(ctx context.Context, a *asking, agreement, guest core.ID) (bool, error) {
	return decide(ctx, a, func(l *lookups) bool { return l.Notices().HasNewsEnded(agreement, guest) })
}
