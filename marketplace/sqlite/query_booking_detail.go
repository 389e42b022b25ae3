package sqlite

import (
	"cmp"
	"context"
	"maps"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// BookingDetail implements [query.Queries]. The host's side always sees the address and door notes; the guest's
// side sees them once the booking is confirmed.
func (s *Store) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	var d bookings.BookingDetail
	err := s.ask(ctx, func(a *asking) error {
		r, b, err := a.booking(ctx, id)
		if err != nil {
			return err
		}
		var w where
		w.and("b.id = ?", id)
		a.noDraftsOfOthers(&w)
		a.onlyOwnBeds(&w)
		rows, err := a.bookingsWhere(ctx, w)
		switch {
		case err != nil:
			return err
		case len(rows) == 0 && b.State == core.StateDraft:
			return notHere("booking")
		case len(rows) == 0:
			return visibility.Stays.Refusal()
		}
		d.BookingRow, d.Fold = rows[0], *b
		d.Total, d.StaysOn = nights.TotalRent(b), r.StaysOn(b)
		d.AvgWeek = a.sys.AverageUnder(b.Cap, b.Area, b.Included)
		d.AvgFrom = nights.OriginUnder(a.sys, b.Cap, b.Area)
		d.Occupier, d.CheckedUntil = r.Facts.Shared, r.CheckedUntil
		check := bookings.RightToRentOf(r, b, a.now)
		d.RTRFrom, d.RTRNeeded = check.From, check.Needed
		if !a.me.Person.IsZero() {
			if d.Actions, err = bookings.AllowedActions(trialView{ctx, a}, r, b); err != nil {
				return err
			}
		}
		d.KeptHere = r.Keeper == a.self && !a.self.IsZero()
		if d.Turn, err = a.turn(ctx, r, b); err != nil {
			return err
		}
		if d.State.In(core.StateDraft, core.StateRequested, core.StateAccepted) {
			d.Tenancy = rooms.TenancyWarning(r, core.DateOf(trialView{ctx, a}.Now()))
		}
		ahead := d.State.In(core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed)
		if ahead && a.actsFor(b.Facts.GuestOrg) {
			if err := a.fillCautions(ctx, &d, r, b); err != nil {
				return err
			}
		}
		if d.State.Open() && a.actsFor(b.Facts.GuestOrg) {
			if d.NeedsNow, err = guests.PartyNeedsNow(trialView{ctx, a}, b); err != nil {
				return err
			}
		}
		if err := a.fillMisfit(ctx, &d.BookingRow); err != nil {
			return err
		}
		if err := a.guardBooking(ctx, &d, r); err != nil {
			return err
		}
		if err := a.fillParties(ctx, &d, r); err != nil {
			return err
		}
		if err := a.fillMovedGuests(ctx, &d); err != nil {
			return err
		}
		if err := a.fillSteps(ctx, &d); err != nil {
			return err
		}
		if err := a.bookingWaiting(ctx, &d, r); err != nil {
			return err
		}
		return a.fillUnreadable(ctx, &d, r)
	})
	return d, err
}

// fillParties adds the people involved, and what each side may know of the other.
func (a *asking) fillParties(ctx context.Context, d *bookings.BookingDetail, r *core.Room) error {
	b := &d.Fold
	successor, err := leaver.ContactFor(trialView{ctx, a}, b.Facts.Lead, b.Facts.GuestOrg)
	if err != nil {
		return err
	}
	if d.LeadName, err = a.person(ctx, cmp.Or(successor.Person, b.Facts.Lead)); err != nil {
		return err
	}
	if d.Provider, err = a.provider(ctx, r); err != nil {
		return err
	}
	d.KeptDays = a.sys.Retention(b.Facts.GuestOrg)
	if d.Guardians, err = a.guardians(ctx, b.Facts.GuestOrg); err != nil {
		return err
	}
	if d.RecordedBy, err = a.person(ctx, b.RecordedBy); err != nil {
		return err
	}
	if k, ok := a.sys.Devices[r.Keeper]; ok {
		if d.KeeperName, err = a.person(ctx, k.Person); err != nil {
			return err
		}
	}
	fields, err := a.s.opened(ctx, a.querier, b.NamesIn())
	if err != nil {
		return err
	}
	d.Note = fields[core.FieldNote]
	if d.Names, err = a.guestNames(ctx, b); err != nil {
		return err
	}
	if len(d.Names) == 0 {
		if d.Names, err = a.partyNames(ctx, b.Facts.People); err != nil {
			return err
		}
	}
	host, guest := r.Sides(a.sys, b, a.me, a.today)
	if a.me.Person.IsZero() {
		return nil
	}
	leadsOne := guest
	for _, id := range b.Guests() { // any of them may have moved to another trust
		now, _, err := plannedArrival(ctx, a, id)
		if err != nil {
			return err
		}
		leadsOne = leadsOne || a.actsFor(now.Facts.Org)
	}
	if leadsOne && !b.ConfirmedAt.IsZero() {
		shared, err := a.wayIn(ctx, b)
		if err != nil {
			return err
		}
		d.Address, d.DoorNotes = shared[core.FieldAddress], shared[core.FieldDoorNotes]
		if d.Phone, err = a.hostsPhone(ctx, r, shared); err != nil {
			return err
		}
	}
	if guest {
		all, err := a.pairings(ctx, volunteers.PairingFilter{Arrival: d.Arrival, Open: true})
		if err != nil {
			return err
		}
		for _, p := range all {
			if p.Kind == core.OfferPickup && p.State == core.PairingAccepted && p.Lands.IsZero() {
				d.Pickups = append(d.Pickups, p)
			}
		}
	}
	if host {
		if err := a.fillHostSide(ctx, d, r); err != nil {
			return err
		}
	}
	if r.Facts.Host == a.me.Person || leadsOne && !r.Facts.Host.IsZero() && !b.ConfirmedAt.IsZero() {
		return a.fillSentPhone(ctx, d, r)
	}
	return nil
}

// provider names the organisation that lets a room. It is empty for a room in someone's home.
func (a *asking) provider(ctx context.Context, r *core.Room) (string, error) {
	org, known := a.sys.Orgs[r.Facts.HostOrg]
	switch {
	case r.Facts.Supply == core.SupplyHome:
		return "", nil
	case r.Facts.Supply == core.SupplyUniversity && (!known || org.Type != core.OrgUniversity): // a trust has listed it
		return "the university", nil
	}
	return a.org(ctx, a.sys.OrgOn(r.Facts.HostOrg, a.today))
}

// wayIn returns the details that the guest's side was sent. The way into one house is never given with another's address.
func (a *asking) wayIn(ctx context.Context, b *core.Booking) (map[core.Field]string, error) {
	all, err := a.merged(ctx, []core.Ref{b.Consent, b.Accepted})
	if err != nil {
		return nil, err
	}
	latest, err := a.s.opened(ctx, a.querier, b.WayIn)
	if !rooms.IsSameAddress(all[core.FieldAddress], latest[core.FieldAddress]) {
		delete(all, core.FieldDoorNotes)
	}
	maps.Copy(all, latest)
	return all, err
}

// fillSentPhone shows a host and the guest's leads the same number: the one sent with the acceptance. If the host has
// replaced it in their contact details since, only the leads of their own trust can read the new one.
func (a *asking) fillSentPhone(ctx context.Context, d *bookings.BookingDetail, r *core.Room) error {
	sent, err := a.merged(ctx, []core.Ref{d.Fold.Consent, d.Fold.Accepted, d.Fold.WayIn})
	if err != nil || sent[core.FieldPhone] == "" {
		return err
	}
	d.Phone, err = a.hostsPhone(ctx, r, sent)
	return err
}

// fillHostSide adds the room's sealed details for the host's side.
func (a *asking) fillHostSide(ctx context.Context, d *bookings.BookingDetail, r *core.Room) error {
	sealed, err := r.Opened(func(ref core.Ref) (map[core.Field]string, error) {
		return a.s.opened(ctx, a.querier, ref)
	})
	if err != nil {
		return err
	}
	host, err := rooms.HostContact(trialView{ctx, a}, r, sealed)
	if err != nil {
		return err
	}
	d.RoomReference = sealed[core.FieldReference]
	d.HostEmail = host.Email
	d.Phone = cmp.Or(host.Phone, d.Phone)
	if notes, known := sealed[core.FieldDoorNotes]; known { // a move leaves them empty
		d.DoorNotes = notes
	}
	address, err := a.addressOf(ctx, r.Facts.Home)
	if address != "" {
		d.Address = address
	}
	return err
}

// partyNames returns the name, or else the alias, of each guest. It skips guests with neither.
func (a *asking) partyNames(ctx context.Context, people []core.ID) ([]string, error) {
	var names []string
	for _, id := range people {
		name, alias, err := a.arrivalNames(ctx, id)
		switch {
		case err != nil:
			return nil, err
		case name != "":
			names = append(names, name)
		case alias != "":
			names = append(names, alias)
		}
	}
	return names, nil
}

// fillSteps adds the history with names.
func (a *asking) fillSteps(ctx context.Context, d *bookings.BookingDetail) error {
	for _, step := range d.Fold.Trail {
		who, err := a.person(ctx, step.By)
		if err != nil {
			return err
		}
		isComputer, err := members.IsComputer(trialView{ctx, a}, step.By, who)
		switch {
		case !step.DecidedBy.IsZero() && (isComputer || a.sys.WasNamed(step.Ref.Device)):
			who, err = a.person(ctx, step.DecidedBy)
		case isComputer:
			who = "Settle"
		}
		if err != nil {
			return err
		}
		if who == "" {
			who = "Someone"
		}
		if d.Fold.Clashed() && step == d.Fold.Ending() {
			who, step.What = "Settle", "found the nights taken"
		}
		d.Steps = append(d.Steps, bookings.StepRow{At: step.At, Who: who, What: step.What})
	}
	return nil
}

// booking folds a booking with its room, adds when its guests come, and opens its right to rent checks.
func (a *asking) booking(ctx context.Context, id core.ID) (*core.Room, *core.Booking, error) {
	room, err := roomOfBooking(ctx, a.querier, id)
	if err != nil {
		return nil, nil, err
	}
	f, err := a.fold(ctx, room, core.AggregateRoom)
	if err != nil {
		return nil, nil, err
	}
	if f.room == nil {
		return nil, nil, notHere("booking")
	}
	b, ok := f.room.BookingByID(id)
	if !ok {
		return nil, nil, notHere("booking")
	}
	if b, err = a.landed(ctx, b); err != nil {
		return nil, nil, err
	}
	b, err = b.WithChecksOpened(func(ref core.Ref) (map[core.Field]string, error) {
		return a.s.opened(ctx, a.querier, ref)
	})
	return f.room, b, err
}

func (a *asking) fillCautions(ctx context.Context, d *bookings.BookingDetail, r *core.Room, b *core.Booking) (err error) {
	if d.Cautions, err = bookings.Cautions(trialView{ctx, a}, r, b); err != nil || len(d.Cautions) == 0 {
		return err
	}
	left, err := bookings.ToCheck(trialView{ctx, a}, r, b)
	d.MayCheck = len(left) > 0 && d.State != core.StateDraft
	return err
}
