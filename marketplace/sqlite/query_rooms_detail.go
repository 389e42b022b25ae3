package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// RoomDetail implements [query.Queries].
func (s *Store) RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error) {
	var d rooms.RoomDetail
	err := s.ask(ctx, func(a *asking) error {
		if err := a.requireRoom(ctx, id); err != nil {
			return err
		}
		f, err := a.fold(ctx, id, core.AggregateRoom)
		if err != nil {
			return err
		}
		if f.room == nil {
			return notHere("room")
		}
		if d.CalendarHidden = !a.seesCalendarOf(f.room.HostPerson()); d.CalendarHidden {
			f.room = listingOf(f.room)
		}
		d.Room = *f.room
		d.Bookings = a.mask.shown(d.Bookings)
		d.StateNow = rooms.StateAt(&d.Room, a.now)
		if d.Clearance, err = command.RoomClearance(trialView{ctx, a}, f.room); err != nil {
			return err
		}
		d.Mine = !a.me.Person.IsZero() && d.Room.MayChange(a.sys, a.me, a.today)
		if d.IsForHost = rooms.IsForHost(trialView{ctx, a}, &d.Room); d.IsForHost {
			if _, refusal := rooms.RoomToWithhold(trialView{ctx, a}, d.ID); refusal != nil {
				d.CannotWithhold = core.Sentence(refusal)
			}
		}
		d.KeptHere = d.Keeper == a.self && !a.self.IsZero()
		if d.KeptBy, err = a.keeper(ctx, f.room.Keeper, f.room.Facts.Host); err != nil {
			return err
		}
		if ways := rooms.KeeperWays(trialView{ctx, a}, f.room); len(ways) > 0 {
			d.KeptBy.TakeOver = ways[0]
		}
		for _, fill := range []func(context.Context, *rooms.RoomDetail) error{
			a.fillWords, a.fillCap, a.fillHost, a.fillSealed, a.roomWaiting, a.fillBusy, a.fillBackground,
		} {
			if err := fill(ctx, &d); err != nil {
				return err
			}
		}
		return nil
	})
	return d, err
}

// fillWords adds what everyone may read.
func (a *asking) fillWords(ctx context.Context, d *rooms.RoomDetail) error {
	text, err := d.Words(func(ref core.Ref) (map[core.Field]string, error) {
		return a.s.text(ctx, a.querier, ref)
	})
	d.Title = titleOf(text[core.FieldTitle], d.Facts.Outcode)
	d.Description, d.Rules = text[core.FieldDescription], text[core.FieldHouseRules]
	d.Household = a.householdOf(d.HostPerson(), text[core.FieldHousehold], d.Facts.Features)
	for _, p := range d.Photos {
		if err != nil {
			return err
		}
		text, err = a.s.text(ctx, a.querier, p.Text)
		d.Captions = append(d.Captions, text[core.FieldTitle])
	}
	return err
}

// fillCap adds the cap of the room's area under the policy in force, and where its figures come from.
func (a *asking) fillCap(ctx context.Context, d *rooms.RoomDetail) error {
	policy, ok := a.sys.CapOn(a.today)
	if !ok {
		return nil
	}
	d.CapPercent, d.NotCapped = policy.Percent, policy.Exempts(&d.Facts)
	d.CapArea, d.CapBasis = policy.Areas[d.Facts.Area], rooms.CapBasis(policy, d.Facts.Area, d.Facts.Included)
	d.CapWeek, d.AvgWeek = policy.LimitWith(d.Facts.Area, d.Facts.Included)
	d.Reprice = d.State != core.RoomRetired && d.Room.Reprice(a.sys, a.today)
	text, err := a.s.text(ctx, a.querier, policy.Ref)
	d.CapSource = text[core.FieldSource]
	return err
}

func (a *asking) fillHost(ctx context.Context, d *rooms.RoomDetail) (err error) {
	if d.HostName, err = a.person(ctx, d.HostPerson()); err != nil {
		return err
	}
	var home core.HomeAdded
	if _, err := one(ctx, a, "SELECT host, lodger_limit FROM home WHERE home = record(?)", []any{d.Facts.Home}, &home.Host, &home.LodgerLimit); err != nil {
		return err
	}
	if home.Limited() {
		d.LodgerLimit = home.LodgerLimit
	}
	if d.OwnerDetails, err = rooms.OwnerContact(trialView{ctx, a}, &d.Room); err != nil {
		return err
	}
	d.HostOrgName, err = a.org(ctx, d.Facts.HostOrg)
	return err
}

// fillSealed adds what this device may open: contacts, address and safety dates.
func (a *asking) fillSealed(ctx context.Context, d *rooms.RoomDetail) error {
	open := func(ref core.Ref) (map[core.Field]string, error) {
		return a.s.opened(ctx, a.querier, ref)
	}
	fields, err := d.Room.Opened(open)
	if err != nil {
		return err
	}
	history, err := a.contactHistory(ctx, d.Room.HostPerson())
	if err != nil {
		return err
	}
	d.Phone, d.DoorNotes = history.Current(fields[core.FieldPhone]), fields[core.FieldDoorNotes]
	d.Email, d.Reference = history.Current(fields[core.FieldEmail]), fields[core.FieldReference]
	if d.HostPerson().IsZero() {
		d.AwaitedName = fields[core.FieldName]
	}
	d.RefIsTitle = giveaway.InReference(fields)
	for _, f := range safetyFields {
		if fields[f] != "" {
			if d.Safety == nil {
				d.Safety = map[core.Field]string{}
			}
			d.Safety[f] = fields[f]
		}
	}
	d.Address, err = a.addressOf(ctx, d.Facts.Home)
	return err
}

// addressOf returns a home's address, where this device may open it.
func (a *asking) addressOf(ctx context.Context, home core.ID) (string, error) {
	if home.IsZero() {
		return "", nil
	}
	var last int64
	if _, err := one(ctx, a, "SELECT last_entry FROM home WHERE home = record(?)", []any{home}, &last); err != nil {
		return "", err
	}
	fields, err := a.opened(ctx, last)
	return fields[core.FieldAddress], err
}

// fillBusy adds the calendar, with the guests of those bookings that are this person's.
func (a *asking) fillBusy(ctx context.Context, d *rooms.RoomDetail) error {
	d.Busy = d.Room.Busy(a.now)
	for i := range d.Busy {
		b, ok := d.Room.BookingByID(d.Busy[i].Booking)
		if !ok || a.sideOf(d.Facts.Host, d.Facts.HostOrg, b.Facts.GuestOrg) == core.SideNone {
			continue
		}
		began, err := entryRow(ctx, a.querier, b.NamesIn())
		if err != nil {
			return err
		}
		if d.Busy[i].Who, err = a.guest(ctx, began, firstOf(b.Guests())); err != nil {
			return err
		}
	}
	return nil
}
