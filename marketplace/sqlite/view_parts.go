package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// Parts implements [command.View].
func (v *view) Parts(about core.ID) ([]*core.Entry, error) {
	return v.asking().parts(v.ctx, about)
}

func (v *view) Messages(arrival core.ID) ([]*core.Entry, error) {
	return v.asking().messages(v.ctx, arrival)
}

func (v *view) asking() *asking { return &asking{querier: v.t, s: v.t.s, sys: v.t.sys} }

func (v trialView) Parts(about core.ID) ([]*core.Entry, error) {
	return v.a.parts(v.ctx, about)
}

func (v trialView) Messages(arrival core.ID) ([]*core.Entry, error) {
	return v.a.messages(v.ctx, arrival)
}

func (a *asking) messages(ctx context.Context, arrival core.ID) ([]*core.Entry, error) {
	threads, err := a.ids(ctx, `SELECT b.id FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = ?1 UNION ALL SELECT id FROM pairing WHERE arrival = ?1`, arrival)
	if err != nil {
		return nil, err
	}
	var all []*core.Entry
	for _, about := range threads {
		rows, err := a.lettersAbout(ctx, about)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			e, _, err := entryAt(ctx, a.querier, row)
			if err != nil {
				return nil, err
			}
			all = append(all, e.entry)
		}
	}
	return all, nil
}

// parts returns the entries about a subject whose private parts are not erased.
func (a *asking) parts(ctx context.Context, about core.ID) ([]*core.Entry, error) {
	var rows []int64
	collect := func(query string, args ...any) error {
		return a.each(ctx, query, args, func(scan scanner) error {
			var row int64
			err := scan(&row)
			rows = append(rows, row)
			return err
		})
	}
	if err := collect(`SELECT id FROM entry WHERE aggregate IN (SELECT id FROM aggregate WHERE subject = ?1
			OR subject IN (SELECT id FROM home WHERE host = ?1 OR owner = ?1 AND host IS NULL
				UNION SELECT id FROM room WHERE host = ?1 OR owner = ?1 AND host IS NULL UNION SELECT id FROM offer WHERE volunteer = ?1
				UNION SELECT room.id FROM booking_person JOIN booking USING (booking) JOIN room ON room.room = booking.room WHERE booking_person.arrival = ?1
				UNION SELECT offer.id FROM pairing JOIN offer USING (offer) WHERE pairing.arrival = ?1))
		UNION SELECT entry FROM member_contact WHERE person = ?1
		UNION SELECT entry FROM shared_contact WHERE person = ?1
		UNION SELECT entry FROM safety WHERE list = ?2 AND about = ?1
		UNION SELECT s.entry FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
			CROSS JOIN safety s ON s.list = ?3 AND s.about = b.id WHERE p.arrival = ?1
		UNION SELECT entry FROM volunteer WHERE person = ?1 ORDER BY 1`, about, int(safety.ListApprovals), int(safety.ListAnswers)); err != nil {
		return nil, err
	}
	if p := a.sys.Persons[about]; p != nil {
		for _, name := range p.Names() {
			row, err := entryRow(ctx, a.querier, name)
			if err != nil {
				return nil, err
			}
			rows = append(rows, row)
		}
		if err := collect(statementsNaming, core.MemberLeft{}.Kind(), about); err != nil {
			return nil, err
		}
	}
	for id, d := range a.sys.Devices {
		if d.Person != about {
			continue
		}
		number, err := deviceNumber(ctx, a.querier, id)
		if err != nil {
			return nil, err
		}
		if err := collect(`SELECT entry FROM letter WHERE entry BETWEEN ?1 AND ?2
			UNION SELECT entry FROM statement WHERE kind = ?3 AND entry BETWEEN ?1 AND ?2`,
			rowID(number, 0), rowID(number, maxSeq), core.GuardianNamed{}.Kind()); err != nil {
			return nil, err
		}
	}
	var all []*core.Entry
	for _, row := range rows {
		deleted, err := isDeleted(ctx, a.querier, row)
		if err != nil {
			return nil, err
		}
		if deleted {
			continue
		}
		e, _, err := entryAt(ctx, a.querier, row)
		if err != nil {
			return nil, err
		}
		all = append(all, e.entry)
	}
	return all, nil
}
