package intake

import (
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// offeredRoles returns a function that gives the roles that a row's answers call for. It gives none if the list does not
// say what people offer.
func offeredRoles(t *Table, a Answers) func(*Row) core.Roles {
	a = Answers{Today: a.Today, Reference: a.Reference}
	offers := Understand(t, OfferColumns, a)
	help, asks := offers.Mapping["kind"]
	if !asks || !listsOffers(offers) && !t.emailed {
		return func(*Row) core.Roles { return 0 }
	}
	rooms := Understand(t, RoomColumns, a)
	return func(row *Row) (roles core.Roles) {
		room := newReader(t, rooms, RoomColumns, row)
		if namesRoom(row.Cells[help]) || room.filledIn("rent_week") != "" {
			roles |= core.RoleHost
		}
		if len(ticked(row.Cells[help])) > 0 {
			roles |= core.RoleVolunteer
		}
		return roles
	}
}

var answerIDHeadings = []string{"id", "response id", "respondent id", "submission id", "entry id"}

// isAnswerID reports whether the reference is only the number that a form gave to an answer.
func (l *hostList) isAnswerID(r *reader, c *imports.ImportRoom) bool {
	isForm := l.stamped || l.signUps
	return isForm && c.Number == "" && (r.read.rows || slices.Contains(answerIDHeadings, written.Fold(r.heading("ref"))))
}
