package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// PayeeName returns "" if the user cannot read the name.
func (s *taskSource) PayeeName(payee payment.Payee) string {
	name, err := s.a.payeeName(s.ctx, payee)
	s.keep(err)
	return name
}

func (a *asking) payeeName(ctx context.Context, payee payment.Payee) (string, error) {
	switch {
	case payee.Org != "":
		return a.org(ctx, payee.Org)
	case a.sys.Persons[payee.ID] != nil:
		return a.person(ctx, payee.ID)
	}
	var sealed string
	found, err := one(ctx, a, "SELECT sealed FROM room WHERE ifnull(home, id) = ? LIMIT 1", []any{payee.ID}, &sealed)
	if err != nil || !found {
		return "", err
	}
	fields, err := a.listingFields(ctx, sealed)
	return fields[core.FieldName], err
}

// readPayees adds who receives the exported rent. It only folds the few rooms that have changed hands.
func (a *asking) readPayees(ctx context.Context, b *payment.Books) (err error) {
	if len(b.Exports) == 0 {
		return nil
	}
	view := trialView{ctx, a}
	if b.Payees, err = a.rentStatements(ctx, b.Facts.Org, core.PayeePaid{}); err != nil {
		return err
	}
	if b.Merges, err = view.Index().Merges(); err != nil {
		return err
	}
	b.Rooms = map[core.ID]*core.Room{}
	var toFold []core.ID
	err = a.each(ctx, `SELECT b.id, r.rehosted, r.id, r.home, r.host, r.owner, r.host_org, r.supply
		FROM main.booking b CROSS JOIN main.room r ON r.room = b.room WHERE b.guest_org IN (SELECT value FROM json_each(?))`,
		[]any{list(b.Orgs)}, func(scan scanner) error {
			var booking core.ID
			var rehosted bool
			r := &core.Room{}
			err := scan(&booking, &rehosted, &r.ID, &r.Facts.Home, &r.Facts.Host, &r.Owner, &r.Facts.HostOrg, &r.Facts.Supply)
			b.Rooms[booking] = r
			if rehosted {
				toFold = append(toFold, booking)
			}
			return err
		})
	for _, booking := range toFold {
		room, err := view.Room(b.Rooms[booking].ID)
		if err != nil {
			return err
		}
		b.Rooms[booking] = room
	}
	return err
}
