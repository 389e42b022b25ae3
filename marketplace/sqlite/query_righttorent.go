package sqlite

import (
	"context"
	"fmt"
	"strings"

	"settle.example/settle/marketplace"
)

// oldestCheck is the column rtr_on of a booking.
func oldestCheck(r *marketplace.Room, b *marketplace.Booking) any {
	if !r.NeedsRightToRent(b) {
		return nil
	}
	return b.OldestCheck()
}

// rightToRentTasks are the checks that a host has to make now. Where every adult has one, the row tells whether one may
// be too early or too old, and what is sealed decides.
func (a *asking) rightToRentTasks(ctx context.Context) ([]task, error) {
	const (
		first = "iif(b.arrived_on > 0, b.arrived_on, b.starts)"
		stays = "SELECT b.booking, b.id, " + first + " FROM booking b WHERE b.state IN (3, 4) AND b.starts <= ? AND b.ends > ? AND " + hostSide
	)
	window := marketplace.RightToRentWindow(a.today)
	holds := marketplace.Date(28 * marketplace.RuleOn("right_to_rent_follow_up", a.today).Number) // days, at least
	args := []any{a.today + window, a.today, list(a.affairs().People), list(a.affairs().Orgs)}
	due, err := a.gather(ctx, marketplace.TaskRightToRent, stays+" AND b.rtr_on = 0", args...)
	if err != nil {
		return nil, err
	}
	for i := range due {
		due[i].due = startOf(marketplace.Date(due[i].due))
	}
	old, err := a.gather(ctx, marketplace.TaskRightToRent, stays+" AND b.rtr_on > 0 AND b.rtr_on < max("+first+" - ?, ?)", append(args, window, a.today+window-holds)...)
	for _, t := range old {
		r, b, err := a.booking(ctx, t.about)
		if err != nil {
			return nil, err
		}
		if c := r.RightToRent(b, a.now); c.Due {
			t.due = startOf(c.DueBy)
			due = append(due, t)
		}
	}
	return due, err
}

// rightToRentWords says whose check is missing, and why.
func (a *asking) rightToRentWords(ctx context.Context, row marketplace.BookingRow) (title, detail string, err error) {
	r, b, err := a.booking(ctx, row.Booking)
	if err != nil {
		return "", "", err
	}
	c := r.RightToRent(b, a.now)
	title = fmt.Sprintf("See %s’s right to rent before %s", row.Guest, c.DueBy.Long())
	if !b.OldestCheck().IsZero() {
		title = fmt.Sprintf("See %s’s right to rent again before %s", row.Guest, c.DueBy.Long())
	}
	if len(b.Checks) == 0 && b.Adults() == 1 {
		return title, "The host checks each adult, and keeps a dated copy until " + marketplace.RuleOn("right_to_rent_keep_record", a.today).String() + " after the stay.", nil
	}
	fields, err := a.s.opened(ctx, a.querier, b.Began)
	return title, strings.Join(b.AdultNotes(namesIn(fields), a.today), " "), err
}

// booking folds a booking with its room, and opens its right to rent checks.
func (a *asking) booking(ctx context.Context, id marketplace.ID) (*marketplace.Room, *marketplace.Booking, error) {
	room, err := roomOfBooking(ctx, a.querier, id)
	if err != nil {
		return nil, nil, err
	}
	f, err := a.fold(ctx, room, marketplace.AggregateRoom)
	if err != nil {
		return nil, nil, err
	}
	if f.room == nil {
		return nil, nil, notHere("booking")
	}
	b, ok := f.room.BookingByID(id)
	if !ok {
		return nil, nil, notHere("booking")
	}
	return f.room, b, b.OpenChecks(func(ref marketplace.Ref) (map[marketplace.Field]string, error) {
		return a.s.opened(ctx, a.querier, ref)
	})
}
