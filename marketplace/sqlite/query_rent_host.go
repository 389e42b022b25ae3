package sqlite

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

// HostRent implements [payment.HostRentSource]. The host and their leads see all of it, and other leads what their own trust owes.
func (s *Store) HostRent(ctx context.Context, host core.ID) (all payment.Amounts, err error) {
	err = s.ask(ctx, func(a *asking) error {
		all, err = trialView{ctx, a}.HostRent(host)
		if err != nil {
			return err
		}
		return a.markUntold(ctx, all)
	})
	return all, err
}

// OwnYear implements [payment.TaxYearSource].
func (s *Store) OwnYear(ctx context.Context) (y payment.TaxYear, err error) {
	err = s.ask(ctx, func(a *asking) error {
		rent, err := trialView{ctx, a}.HostRent(a.me.Person)
		if err != nil {
			return err
		}
		if err := a.markUntold(ctx, rent); err != nil {
			return err
		}
		earnings, err := a.ownEarnings(ctx)
		if err != nil {
			return err
		}
		for _, amount := range rent { // a booking can have rent but no nights in this year
			e := earnings[amount.Booking]
			e.Untold = e.Untold || amount.Untold
			earnings[amount.Booking] = e
		}
		for booking, e := range earnings {
			y.Add(rooms.TaxYearOf(a.today), e, rent.Of(booking))
		}
		return nil
	})
	return y, err
}

// ownEarnings returns the user's rent in this tax year by booking. Imported stays have the zero ID.
func (a *asking) ownEarnings(ctx context.Context) (map[core.ID]payment.Earnings, error) {
	stays, err := a.ledger(ctx, stayScope{host: &a.me.Person})
	if err != nil {
		return nil, err
	}
	all := map[core.ID]payment.Earnings{}
	for _, s := range stays {
		e, nights := all[s.Booking], s.Paid.Clip(rooms.TaxYearOf(a.today))
		if nights.Nights() <= 0 {
			continue
		}
		for _, at := range s.ByRent(nights) {
			e.Total += at.Rent
		}
		if s.Imported == nil {
			departure, err := a.untoldDeparture(ctx, s.Booking)
			if err != nil {
				return nil, err
			}
			pay, err := a.whoPaysBefore(ctx, s.Booking, departure)
			if err != nil {
				return nil, err
			}
			fromGuests, noPayer := pay.AsRecorded().Direct(s, nights)
			e.FromGuests, e.NoPayer, e.Untold = e.FromGuests+fromGuests, e.NoPayer+noPayer, !departure.On.IsZero()
		}
		all[s.Booking] = e
	}
	return all, nil
}

// HostRent is [Store.HostRent] within a query.
func (v trialView) HostRent(host core.ID) (payment.Amounts, error) {
	return v.hostRent(host, false)
}

func (v trialView) hostRent(host core.ID, withOverdue bool) (all payment.Amounts, _ error) {
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	host = merges.Kept(host)
	rooms, err := v.roomsHostedBy(host)
	if err != nil || len(rooms) == 0 {
		return nil, err
	}
	seesAll := v.a.actsFor(rooms[0].Facts.HostOrg)
	if person := cmp.Or(v.a.sys.Persons[host], v.a.sys.Persons[merges.Kept(rooms[0].HostPerson())]); person != nil {
		seesAll = person.ID == v.a.me.Person || v.a.actsFor(person.Org)
	}
	payers := map[string]bool{}
	for _, room := range rooms {
		for _, b := range room.Bookings {
			payers[v.a.sys.OrgOn(b.Facts.GuestOrg, v.a.today)] = true
		}
	}
	for _, org := range slices.Sorted(maps.Keys(payers)) {
		if !seesAll && !v.a.actsFor(org) {
			continue
		}
		books, err := v.a.booksFor(v.ctx, org, host)
		if err != nil {
			return nil, err
		}
		if withOverdue {
			books = books.AsIfAllArrived()
		}
		all = append(all, books.HostRent(host, rooms, merges)...)
	}
	slices.SortStableFunc(all, func(a, b payment.Amount) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	return slices.DeleteFunc(all, func(a payment.Amount) bool { return v.a.mask.alters(a.Booking) }), nil
}

// onceOwnedBy narrows to the booked rooms that were ever put in a member's name. The room's fold says when.
const onceOwnedBy = `owner IS NOT NULL AND EXISTS (SELECT 1 FROM main.booking b WHERE b.room = room.room)
	AND EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = room.room AND instr(e.body, ?1) AND instr(e.body, CAST('room.owner' AS BLOB)))`

// roomsHostedBy includes rooms that a member may have hosted before.
func (v trialView) roomsHostedBy(host core.ID) (rooms []*core.Room, _ error) {
	condition := "room = record(?1)"
	if v.a.sys.Persons[host] != nil {
		condition = hostedBy + " OR " + onceOwnedBy
	}
	ids, err := v.a.ids(v.ctx, "SELECT id FROM room WHERE "+condition, host)
	for _, id := range ids {
		room, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if room.Facts.Supply == core.SupplyHome { // any other room's rent goes to an organisation
			rooms = append(rooms, room)
		}
	}
	return rooms, err
}
