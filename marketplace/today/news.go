package today

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// Package notice decides what a host or volunteer hears. This file only turns the reader's own notices into tasks.

// findHostsNews makes one task for each booking. It runs after findBookingTasks.
func (r *reader) findHostsNews() {
	inOrder := func(x, y core.ID) int { return slices.Compare(x[:], y[:]) }
	for _, id := range slices.SortedFunc(maps.Keys(r.rows.News), inOrder) {
		all := r.rows.News[id]
		if all[0].Room.IsZero() || r.knowsOfEnding(all[0].Agreement) {
			continue
		}
		r.add(task{kind: command.TaskSeeBooking, about: id, arrival: all[0].Arrival}, func() text { return r.newsText(all) })
	}
}

// knowsOfEnding reports whether the reader ended the booking, or has a task that says that it has expired.
func (r *reader) knowsOfEnding(a *notice.Agreement) bool {
	if a.Stage != notice.Cancelled {
		return false
	}
	if slices.ContainsFunc(r.tasks, func(t task) bool { return t.about == a.ID && t.kind == command.TaskReleaseNights }) {
		return true
	}
	_, b := r.Booking(a.ID)
	if b == nil {
		return false
	}
	step, noted := b.LastSurprise()
	return !noted && step.By == r.me.Person
}

func (r *reader) newsText(all []notice.Notice) text {
	a := all[0].Agreement
	row := r.BookingRow(a.ID)
	if a.Describe(r.View()) != nil { // the booking's page reports the error
		return text{title: "The booking for " + row.AllGuests() + " has been updated"}
	}
	r.Introduce(a)
	subject, detail := notice.HomeWords(all)
	if a.LeadName != "" {
		detail = sentences(detail, "Recruitment lead: "+a.LeadName+".")
	}
	about := row.AllGuests()
	if a.Departure.Sharer { // those names are of the guests who remain
		about = row.RoomTitle
	}
	return text{title: subject + " (" + about + ")", detail: detail}
}

// isHostsNews reports whether a step is left to the host's notices. Other corrected arrivals and departures have none.
func (r *reader) isHostsNews(b *core.Booking, step core.Step, noted bool) bool {
	return !noted || step == b.GuestsChanged || slices.ContainsFunc(r.rows.News[b.ID], func(n notice.Notice) bool {
		// Terms alone do not say that a no-show was undone. TermsAt may be the time of a change to the guest's other bookings.
		isNewTerms := n.GuestCame && !n.TermsAt.IsZero() && step.At == bookings.VariedAt(b)
		return step.At == n.CorrectedAt || step.At == n.Departure.At || isNewTerms
	})
}

// endOfHelp returns a volunteer's news that a match is off, or nil. A request that replaces it says so itself.
func (r *reader) endOfHelp(pairing core.ID) *notice.Agreement {
	for _, n := range r.rows.News[pairing] {
		if n.Stage == notice.Withdrawn || n.Stage == notice.Cancelled && !n.Replaced {
			return n.Agreement
		}
	}
	return nil
}

// endOfHelpWords names the guests, which an email cannot. The title is a format, as in findPairingTasks.
func (r *reader) endOfHelpWords(p Pairing, end *notice.Agreement) (title, detail string) {
	title, why := "The request to %[2]s has been cancelled", "Their recruitment lead says that plans have changed."
	switch {
	case end.Ended:
		return "There is no longer any need to %[2]s", "Their recruitment lead has ended this match. Thank you for volunteering."
	case end.Cause == notice.CauseExpired:
		title, why = "The request to %[2]s has closed", "No answer was recorded in time. If you can still help, tell the recruitment lead."
	case p.Reason == core.ReasonTooBusy:
		why = "You had already accepted other requests, and this one would have put you over your limit."
	}
	return title, sentences(why, cmp.Or(r.stillGoing(p), "Thank you for offering to help."))
}
