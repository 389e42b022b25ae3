package sqlite

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// openRequests selects guests with the leads who made their open requests, where a condition holds.
func openRequests(condition string) string {
	return `(SELECT p.arrival, b.lead FROM booking_person p JOIN booking b ON b.booking = p.booking
			WHERE b.state IN ({booking: requested, accepted, confirmed, arrived}) AND ` + condition + `
		UNION SELECT p.arrival, lead FROM pairing p WHERE state IN ({pairing: asked, accepted}) AND ` + condition + `)`
}

func stayTieColumns(t *command.Tie) []column {
	const mayGrow = `b.state IN ({booking: ended_early, no_show}) AND b.ends > :today OR EXISTS (SELECT 1 FROM change c
		WHERE c.booking = b.booking AND c.state = {change: open} AND (c.starts < b.starts OR c.ends > b.ends))`
	return []column{
		{"p.arrival", &t.Guest},
		{"ifnull(b.host, b.owner)", &t.Person},
		{"b.id", &t.Agreement},
		{"r.id", &t.Room.ID},
		{"r.home", &t.Room.Home},
		{"b.state IN ({booking: requested, accepted, confirmed, arrived})", &t.Open},
		{"b.accepted_at > 0", &t.Hosted},
		{"b.arrived_on > 0", &t.MovedIn},
		{mayGrow, &t.MayGrow},
	}
}

const guestsByID = " FROM aggregate g CROSS JOIN arrival v ON v.arrival = g.id WHERE g.subject IN ids(:guests)"

// otherTies selects some guests' volunteers, pastoral contacts and leads.
var otherTies = `SELECT p.arrival, o.volunteer, p.id, p.state IN ({pairing: asked, accepted}), o.kind = {help: pickup}
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.arrival IN ids(:guests)
	UNION ALL SELECT v.id, v.pastoral, NULL, 1, 0` + guestsByID + ` AND v.pastoral IS NOT NULL
	UNION ALL SELECT v.id, v.lead, NULL, 1, 0` + guestsByID + ` AND v.lead IS NOT NULL
	UNION ALL SELECT arrival, lead, NULL, 1, 0 FROM ` + openRequests("p.arrival IN ids(:guests)")

// Ties implements [command.TieIndex]. A guest's leads are the one on her page, whether they were named or only entered her,
// and whoever made her open requests, because hosts and volunteers know them as her lead.
func (x storeIndex) Ties(guests []core.ID) ([]command.Tie, error) {
	if len(guests) == 0 {
		return nil, nil
	}
	args := params{"guests": list(guests), "today": x.a.today}.Args()
	stays, err := collectRows(x.ctx, x.a, stayTieColumns, `FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		CROSS JOIN room r ON r.room = b.room WHERE p.arrival IN ids(:guests)`, args)
	if err != nil {
		return nil, err
	}
	others, err := collect(x.ctx, x.a, otherTies, args, func(t *command.Tie) []any {
		return []any{&t.Guest, &t.Person, &t.Agreement, &t.Open, &t.Drives}
	})

	ties := slices.Concat(stays, others)
	slices.SortStableFunc(ties, func(s, t command.Tie) int {
		return cmp.Or(slices.Compare(s.Guest[:], t.Guest[:]), slices.Compare(s.Agreement[:], t.Agreement[:]))
	})
	for i := 0; i < len(ties) && err == nil; i++ {
		ties[i].Person, err = x.a.kept(x.ctx, ties[i].Person)
	}
	return ties, err
}

// TiedGuests implements [command.TieIndex].
func (x storeIndex) TiedGuests(f command.RoomSet) ([]core.ID, error) {
	return x.a.ids(x.ctx, `SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			WHERE b.room IN (`+roomsInFilter+`)
		UNION SELECT p.arrival FROM offer o CROSS JOIN pairing p ON p.offer = o.offer WHERE o.volunteer IN ids(:hosts)
		UNION SELECT arrival FROM `+openRequests("lead IN ids(:hosts)")+`
		UNION SELECT id FROM arrival WHERE pastoral IN ids(:hosts) OR lead IN ids(:hosts)`, filterParams(&f))
}

// agreementRecord selects the row of a booking's room, or of a pairing's offer.
const agreementRecord = "SELECT room FROM booking WHERE id = ?1 UNION ALL SELECT offer FROM pairing WHERE id = ?1"

// statementsNaming selects the entries of one kind of statement that name a record. See [recordsListedFor].
const statementsNaming = "SELECT entry FROM naming WHERE kind = ? AND record = ?"

// Changes implements [command.TieIndex].
func (x storeIndex) Changes(guest core.ID) (all []command.GuestChange, _ error) {
	ties, err := x.Ties([]core.ID{guest})
	if err != nil {
		return nil, err
	}
	add := func(tie command.Tie, where string, args ...any) error {
		entries, err := entriesWhere(x.ctx, x.a.querier, where, args...)
		for _, e := range foldable(entries) {
			all = append(all, command.GuestChange{Entry: e, Tie: tie})
		}
		return err
	}
	for _, tie := range slices.DeleteFunc(ties, func(t command.Tie) bool { return t.Agreement.IsZero() }) {
		if err := add(tie, `aggregate IN (`+agreementRecord+`)
			AND (instr(body, ?1) OR id IN (`+requestEntry+`))`, tie.Agreement); err != nil {
			return nil, err
		}
		if tie.Room.ID.IsZero() {
			continue
		}
		if err := add(tie, "id IN ("+statementsNaming+")", core.PaymentSet{}.Kind(), tie.Agreement); err != nil {
			return nil, err
		}
	}
	if err := add(command.Tie{}, "id IN ("+statementsNaming+")", core.GuestPayerSet{}.Kind(), guest); err != nil {
		return nil, err
	}
	err = add(command.Tie{}, "aggregate = record(?)", guest)
	return all, err
}

func (storeIndex) Encode(f core.Fact) ([]byte, error) { return oplog.Marshal(f) }
