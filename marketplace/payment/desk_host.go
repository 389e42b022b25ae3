package payment

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// HostRent returns what trusts owe a host, or the host of a room. The host and her leads see all of it, and other leads
// see what their own trust owes.
func (d *Desk) HostRent(host core.ID) Amounts { return d.hostRent(host, false) }

// FirstUnsent returns the first month for which finance has not been sent all of a host's rent, or zero. It includes the
// stays whose arrival nobody has recorded yet.
func (d *Desk) FirstUnsent(host core.ID) core.Date { return d.hostRent(host, true).FirstUnsent() }

// HostRentToShow is HostRent, with a mark on each reduction that would announce an early departure.
func (d *Desk) HostRentToShow(host core.ID) Amounts {
	rent := d.HostRent(host)
	for i, amount := range rent {
		if amount.Pence < 0 && !amount.Booking.IsZero() {
			rent[i].Untold = !d.store.UntoldDeparture(amount.Booking).On.IsZero()
		}
	}
	return rent
}

func (d *Desk) hostRent(host core.ID, asIfAllArrived bool) (all Amounts) {
	merges := d.merges()
	host = merges.Kept(host)
	homeRooms := d.roomsInHomeOf(host)
	if len(homeRooms) == 0 {
		return nil
	}

	seesAll := d.seesAllRentOf(host, homeRooms[0], merges)
	for _, org := range d.trustsThatBooked(homeRooms) {
		if !seesAll && !d.ActsFor(org) {
			continue
		}
		books := d.booksFor(org, host)
		if asIfAllArrived {
			books = books.AsIfAllArrived()
		}
		all = append(all, books.HostRent(host, homeRooms, merges)...)
	}

	slices.SortStableFunc(all, func(a, b Amount) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	return slices.DeleteFunc(all, func(a Amount) bool { return d.store.IsMasked(a.Booking) })
}

// roomsInHomeOf leaves out any other room, because its rent goes to an organisation.
func (d *Desk) roomsInHomeOf(host core.ID) (all []*core.Room) {
	for _, id := range d.store.RoomsEverOf(host) {
		if room := d.room(id); room != nil && room.Facts.Supply == core.SupplyHome {
			all = append(all, room)
		}
	}
	return all
}

// seesAllRentOf reports whether the user is the host, or one of her leads. host may be the ID of her room.
func (d *Desk) seesAllRentOf(host core.ID, room *core.Room, merges command.Merges) bool {
	member := cmp.Or(d.Sys.Persons[host], d.Sys.Persons[merges.Kept(room.HostPerson())])
	if member == nil {
		return d.ActsFor(room.Facts.HostOrg)
	}
	return member.ID == d.Me.Person || d.ActsFor(member.Org)
}

func (d *Desk) trustsThatBooked(all []*core.Room) []string {
	trusts := map[string]bool{}
	for _, room := range all {
		for _, b := range room.Bookings {
			trusts[d.Sys.OrgOn(b.Facts.GuestOrg, d.Today)] = true
		}
	}
	return slices.Sorted(maps.Keys(trusts))
}

// OwnYear returns the user's rent in this tax year.
func (d *Desk) OwnYear() (year TaxYear) {
	days := rooms.TaxYearOf(d.Today)
	rent := d.HostRentToShow(d.Me.Person)
	earnings := d.ownEarnings(days)
	for _, amount := range rent { // a booking can have rent but no nights in this year
		e := earnings[amount.Booking]
		e.Untold = e.Untold || amount.Untold
		earnings[amount.Booking] = e
	}

	for booking, e := range earnings {
		year.Add(days, e, rent.Of(booking))
	}
	return year
}

// ownEarnings returns the user's rent for some days, by booking. Imported stays have the zero ID.
func (d *Desk) ownEarnings(days core.Range) map[core.ID]Earnings {
	all := map[core.ID]Earnings{}
	for _, stay := range d.store.StaysWith(d.Me.Person) {
		nights := stay.Paid.Clip(days)
		if nights.Nights() <= 0 {
			continue
		}

		e := all[stay.Booking]
		for _, part := range stay.ByRent(nights) {
			e.Total += part.Rent
		}
		if stay.Imported == nil {
			departure := d.store.UntoldDeparture(stay.Booking)
			fromGuests, noPayer := d.WhoPaysBefore(stay.Booking, departure).AsRecorded().Direct(stay, nights)
			e.FromGuests += fromGuests
			e.NoPayer += noPayer
			e.Untold = !departure.On.IsZero()
		}
		all[stay.Booking] = e
	}
	return all
}

// PlanFromLandings leaves out the nights that a late guest will miss, so that a host expects what the exports will pay.
func (d *Desk) PlanFromLandings(stays []nights.Stay) {
	for i := range stays {
		s := &stays[i]
		isAhead := s.Paid.Nights() <= 0 && s.Planned.Nights() > 0
		if !isAhead || s.Imported != nil {
			continue
		}
		days := d.WhoPays(s.Booking).Days()
		if days.Undecided && days.Paid.From > s.Planned.From {
			s.Planned.From, s.Began = days.Paid.From, days.Paid.From
		}
	}
}
