package diary

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// FromList returns a reminder that a list says a guest will not land on a day. It ends when their record is closed.
// Every import of that news, on any computer, gives the same reason and day.
func FromList(guest core.ID, why core.Reason, lands core.Date, text string, today core.Date) Add {
	return Add{About: guest, Text: text, Due: today, listed: why.String() + " " + lands.String()}
}

// IsFromList reports whether the note is such a reminder.
func (n *Note) IsFromList() bool { return n.listed != "" }

// listedWays makes the reader say which is true, because the stay is no longer in doubt once the reminder is done.
func (n *Note) listedWays() []command.Way {
	code, _, _ := strings.Cut(n.listed, " ")
	why, _ := core.ParseReason(code) // FromList wrote it
	return []command.Way{
		{Label: "Close their record", Do: arrivals.CloseArrival{Arrival: n.About, Reason: why}, Open: true},
		{Label: "They are still coming", Do: MarkDone{Note: n.ID}},
	}
}

// hasListed reports whether a guest has had a reminder of this news, or has one from a list that is still due.
func (d *desk) hasListed(s *subject, news string) bool {
	return slices.ContainsFunc(d.threadsAbout(d.book(), s), func(t *thread) bool {
		had := t.Fields[fieldListed]
		return had == news || had != "" && !t.done && t.due <= d.today
	})
}
