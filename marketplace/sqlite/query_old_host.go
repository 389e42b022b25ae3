package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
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
