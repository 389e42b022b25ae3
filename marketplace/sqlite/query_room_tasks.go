package sqlite

import (
	"context"
	"fmt"

	"settle.example/settle/marketplace"
)

// checkTasks are the rooms whose safety checks run out: for the host's side ahead of time, and once they have run out also
// for the leads of those who are booked there.
func (a *asking) checkTasks(ctx context.Context) ([]task, error) {
	const booked = "SELECT 1 FROM booking b WHERE b.room = r.room AND (b.state = 4 OR b.state IN (2, 3) AND b.ends > ?1)"
	var all []task
	err := a.each(ctx, `SELECT r.id, t.value, r.outcode, r.checked_until, r.host, r.host_org FROM room r LEFT JOIN text t ON t.entry = r.text_entry AND t.field = 1
		WHERE r.checked_until > 0 AND r.checked_until <= ?1 + ?2 AND r.host_left = 0 AND (r.state = 1 OR EXISTS (`+booked+`))
		AND (r.host IN (SELECT unhex(value) FROM json_each(?3)) OR r.host IS NULL AND r.host_org IN (SELECT value FROM json_each(?4))
			OR r.checked_until < ?1 AND EXISTS (`+booked+` AND b.guest_org IN (SELECT value FROM json_each(?4))))`,
		[]any{a.today, marketplace.CheckAhead, list(a.affairs().People), list(a.affairs().Orgs)}, func(scan scanner) error {
			var r marketplace.Room
			var title string
			err := scan(&r.ID, &title, &r.Facts.Outcode, &r.CheckedUntil, &r.Facts.Host, &r.Facts.HostOrg)
			verb := "runs"
			if r.ChecksOver(a.today) {
				verb = "ran"
			}
			t := task{
				kind: marketplace.TaskRenewCheck, about: r.ID, due: startOf(r.CheckedUntil + 1),
				title:  fmt.Sprintf("A safety check of %s %s out on %s", titleOf(title, r.Facts.Outcode), verb, r.CheckedUntil.Long()),
				detail: "Without a gas check or electrician’s report that holds, the room is not offered. Guests who are booked keep their bed.",
			}
			if r.MayChange(a.sys, a.me, a.today) {
				t.ways = []marketplace.Way{r.NewCheckWay()}
			} else {
				t.detail += " Ask the host for the new one."
			}
			all = append(all, t)
			return err
		})
	return all, err
}

// suspendedTasks tell a host that guests who are booked cannot come.
func (a *asking) suspendedTasks(ctx context.Context) ([]task, error) {
	found, err := a.gather(ctx, marketplace.TaskSeeBooking, `SELECT b.booking, b.id, 0 FROM room r CROSS JOIN booking b ON b.room = r.room
		WHERE r.host = ? AND r.state = ? AND b.state IN (3, 4) AND b.ends > ?`, a.me.Person, marketplace.RoomSuspended, a.today)
	if err != nil {
		return nil, err
	}
	return a.aboutBookings(ctx, found, func(t *task, r *marketplace.Room, _ *marketplace.Booking, row *marketplace.BookingRow) error {
		t.title = fmt.Sprintf("%s is suspended, and %s is booked there from %s", row.RoomTitle, row.Guest, row.Dates)
		t.detail = fmt.Sprintf("Why: %s. Their lead looks for another bed. Your coordinator can lift the suspension.", r.Reason.Label())
		return nil
	})
}
