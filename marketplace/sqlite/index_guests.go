package sqlite

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Moved implements [command.Index].
func (x storeIndex) Moved() ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT a.id FROM arrival_move m CROSS JOIN arrival a ON a.arrival = m.arrival ORDER BY a.at, a.id")
}

// LandingElsewhere implements [command.Index].
func (x storeIndex) LandingElsewhere(at []core.Instant) (all []command.OtherLanding, _ error) {
	seconds := make([]int64, len(at)) // JSON would write an instant as text
	for i := range at {
		seconds[i] = int64(at[i])
	}
	err := x.a.each(x.ctx, `SELECT org, staff_group, airport, at, import_key FROM arrival
		WHERE at IN list(?) AND NOT closed ORDER BY at, id`, []any{list(seconds)}, func(scan scanner) error {
		var l command.OtherLanding
		var key []byte
		err := scan(&l.Org, &l.Group, &l.Airport, &l.At, &key)
		if copy(l.Import[:], key); !x.a.actsFor(l.Org) {
			all = append(all, l)
		}
		return err
	})
	return all, err
}

func (x storeIndex) GuestNames(b *core.Booking) ([]string, error) {
	return x.a.guestNames(x.ctx, b)
}

// BookedUntil implements [command.Index].
func (x storeIndex) BookedUntil(records []core.ID) (last core.Date, err error) {
	_, err = one(x.ctx, x.a, `SELECT ifnull(max(b.ends), 0) FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE b.state IN ({booking: confirmed, arrived}) AND p.arrival IN ids(?1)`, []any{list(records)}, &last)
	return last, err
}

func (x storeIndex) LandingSince(at core.Instant) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM arrival WHERE at >= ? AND closed = 0 ORDER BY at, id", at)
}

func (x storeIndex) JourneysBegun(landed core.Span) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM arrival WHERE at >= ? AND at < ? AND begun AND closed = 0 ORDER BY at, id", landed.From, landed.Until)
}

func (x storeIndex) Colleagues() ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM colleague ORDER BY id")
}

// ArrivalName implements [command.Index].
func (x storeIndex) ArrivalName(id core.ID) (string, error) { return x.a.newcomer(x.ctx, id) }

// bookedLodgings leaves out the nights before a late landing.
func (x storeIndex) bookedLodgings(nights core.Range) (all []command.Lodging, _ error) {
	dues, err := x.a.lateDues(x.ctx, "b.ends > ? AND b.starts < ?", nights.From, nights.To)
	if err != nil {
		return nil, err
	}
	var b bookings.BookingRow
	var l command.Lodging
	columns := []column{
		{"b.id", &b.Booking},
		{"b.starts", &b.Dates.From},
		{"b.ends", &b.Dates.To},
		{"b.arrived_on", &b.ArrivedOn},
		{"p.arrival", &l.Guest},
		{"b.guest_org", &l.GuestOrg},
		{"b.host_org", &l.HostOrg},
		{"iif(r.supply = {supply: home} AND ifnull(r.host, r.owner) IS NULL, ifnull(r.home, r.id), NULL)", &l.UnclaimedHome},
		{"r.supply = {supply: home}", &l.InHome},
		{"ifnull(r.host, r.owner)", &l.Host},
		{stayedFrom, &l.Nights.From},
		{"ifnull(p.left_on, " + stayedTo + ")", &l.Nights.To},
	}
	err = eachRow(x.ctx, x.a, columns, `FROM booking b CROSS JOIN room r ON r.room = b.room CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE (b.state = {booking: confirmed} OR `+stayBegan+`) AND max(`+stayedFrom+`, :from) < min(`+stayedTo+`, :to)
			AND (p.left_on IS NULL OR p.left_on > :from)`,
		params{"from": nights.From, "to": nights.To}.Args(), func() error {
			l.Nights.From = max(l.Nights.From, bookings.EmptyUntil(b.Dates, b.ArrivedOn, dues[b.Booking]))
			if l.Nights.Clip(nights).Nights() > 0 {
				all = append(all, l)
			}
			return nil
		})
	return all, err
}

// Lodgings implements [command.Index].
func (x storeIndex) Lodgings(nights core.Range) ([]command.Lodging, error) {
	imported, err := x.a.importedStays(x.ctx, nights.From)
	if err == nil {
		err = x.a.fillFromListings(x.ctx, imported)
	}
	if err != nil {
		return nil, err
	}
	all, err := x.bookedLodgings(nights)
	for _, s := range imported {
		if !s.Paid.Overlaps(nights) {
			continue
		}
		inHome := s.Supply == core.SupplyHome && !s.SupplyUnknown
		for _, guest := range s.Persons {
			all = append(all, command.Lodging{Guest: guest, GuestOrg: s.GuestOrg, InHome: inHome, Host: s.HostID, Nights: s.Paid, Imported: true})
		}
	}
	return all, err
}

// BedsOf implements [command.GuestIndex]. Cautions ask it, and so do commands, to find the stay that a booking continues.
func (x storeIndex) BedsOf(guest core.ID) (all []command.PlannedBed, _ error) {
	err := eachPlannedBed(x.ctx, x.a, []core.ID{guest}, "ORDER BY b.id", func(_ int, bed command.PlannedBed) { all = append(all, bed) })
	return all, err
}
