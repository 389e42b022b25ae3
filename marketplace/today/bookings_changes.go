package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// awaitedChangeText words a lead's proposal for a lead who only records the host's answer. It reports false if the
// reader has to decide.
func (r *reader) awaitedChangeText(b booking, c Change, row bookings.BookingRow, proposed string) (text, bool) {
	i := slices.IndexFunc(r.rows.CallSheet, func(n notice.Notice) bool {
		return n.ID == b.ID && n.Key.Kind == command.TaskAnswerChange
	})
	if c.By != core.SideGuest || b.Host == r.me.Person || i < 0 || r.rows.CallSheet[i].OfTrust {
		return text{}, false
	}
	asked, warning := "needs to be asked", ""
	switch n := r.rows.CallSheet[i]; {
	case n.LeftEarly && n.Call != "":
		warning = n.Call
	case n.UsesSettle && n.Call == "" && n.State != notice.Waiting:
		asked = "has been asked in Settle"
	case n.State == notice.Mailed || n.State == notice.Telephoned:
		asked = "has been asked"
	case n.State == notice.Waiting && n.Call == "":
		asked = "is being asked by email"
	}
	return text{
		short: command.ShortWords{Detail: sentences(warning, r.shortChange(b, c, row, proposed).Detail)},
		title: fmt.Sprintf("%s %s to change the booking for %s", cmp.Or(row.HostName, "The host"), asked, row.Guest),
		detail: sentences(warning, fmt.Sprintf("The proposal is for %s. %s is currently booked from %s at %s. Record the host’s answer by %s.",
			proposed, row.RoomTitle, row.Dates, row.Week.Week(), deadlineWords(c.Deadline))),
		forHost: true,
	}, true
}

// shortChange is empty for the host, who decides from the whole text.
func (r *reader) shortChange(b booking, c Change, row bookings.BookingRow, proposed string) command.ShortWords {
	if b.Host == r.me.Person {
		return command.ShortWords{}
	}
	return command.ShortWords{Title: "Can the booking for " + row.Guest + " be changed?", Detail: sentences(proposed+".", answerBy(c.Deadline))}
}

func (r *reader) addCorrectedRent(b booking, c Change) {
	r.addForBooking(b, command.TaskAnswerChange, c.Deadline, func(row bookings.BookingRow) text {
		proposed := core.RentFromNight(c.Week, c.RentFrom)
		if awaited, ok := r.awaitedChangeText(b, c, row, proposed); ok {
			return awaited
		}
		return text{
			short: r.shortChange(b, c, row, proposed),
			title: fmt.Sprintf("Should the rent for %s be %s?", row.Guest, proposed),
			detail: sentences(fmt.Sprintf("The booking for %s from %s is recorded at %s.", row.RoomTitle, row.WholeStay(), row.Week.Week()),
				r.termsAfter(b.ID, c), fmt.Sprintf("Accept or decline the change by %s.", deadlineWords(c.Deadline))),
		}
	})
}
