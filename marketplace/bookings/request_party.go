package bookings

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// request drafts a request for nights that are still to come.
func (p *party) request(v command.View, r *core.Room, c RequestBooking) (drafts []core.Draft, _ error) {
	if err := p.checkRequest(v, r, c); err != nil {
		return nil, err
	}
	d, err := p.draft(v, r, c.Dates, c.Note)
	if err != nil {
		return nil, err
	}
	sealed := d.Private.Seal[0].Fields
	if p.Needs != 0 { // not in a draft or a note: only a host who is asked needs to know
		sealed[core.FieldNeeds] = guests.NeedsText(p.Needs)
	}
	if old := p.takesOver(r, c, core.DateOf(v.Now())); old != nil {
		p.facts.Week, sealed[core.FieldNote] = r.RentToContinue(old), strings.TrimSpace(TakeOverWords+" "+sealed[core.FieldNote])
	}
	if old := p.joins(r, c); old != nil {
		sealed[core.FieldNote] = strings.TrimSpace(JoinWords + " " + sealed[core.FieldNote])
		p.facts.Week = r.RentToContinue(old)
		if drafts, err = makeWay(v, old, r, &p.facts); err != nil {
			return nil, err
		}
	}
	d.Fact = &core.BookingRequested{Booking: c.Booking, Facts: p.facts}
	drafts = slices.Concat([]core.Draft{d}, drafts, p.withdrawals(r, core.InstantOf(v.Now()), c.Dates))
	if !c.Instead.IsZero() {
		booking := cmp.Or(c.Booking, core.SubjectOf(v.Next(0)))
		drafts = append(drafts, core.Draft{Fact: &core.MovePlanned{Org: p.facts.GuestOrg, Booking: booking, Instead: c.Instead}})
	}
	return drafts, nil
}

// party is the people of a request.
type party struct {
	Party
	facts core.BookingFacts
	names []string

	waived rooms.Findings // because the stay was arranged outside Settle
}

// newParty loads the arrivals of a request. They must be distinct, open, and of one organisation that the actor acts for.
func newParty(v command.View, ids []core.ID) (*party, error) {
	return gatherParty(v, ids, func(id core.ID) (*core.Arrival, error) {
		a, err := guests.ArrivalToChange(v, id)
		if err == nil && a.Closed {
			return nil, guests.RefuseClosed(v, a).On("arrivals")
		}
		if err == nil && a.Resident {
			return nil, core.Errorf(core.Invalid, "Add this colleague as an arrival before you book a room for them.").On("arrivals")
		}
		return a, err
	})
}

// gatherParty is like newParty, but find loads and checks each arrival.
func gatherParty(v command.View, ids []core.ID, find func(core.ID) (*core.Arrival, error)) (*party, error) {
	if len(ids) == 0 || len(ids) > core.MaxPeople {
		return nil, core.Errorf(core.Invalid, "Choose who will stay. A booking can be for 1 to %d people.", core.MaxPeople).On("arrivals")
	}
	p := &party{facts: core.BookingFacts{Lead: v.Actor().Person}}
	for _, id := range ids {
		a, err := find(id)
		if err != nil {
			return nil, err
		}
		switch {
		case slices.Contains(p.facts.People, id):
			return nil, core.Errorf(core.Invalid, "You have included the same person twice. Include each person only once.").On("arrivals")
		case p.facts.GuestOrg != "" && p.facts.GuestOrg != a.Facts.Org:
			return nil, core.Errorf(core.Refused, "People from different organisations cannot share a booking. "+
				"Request a separate room for each organisation.").On("arrivals")
		case p.facts.GuestOrg == "":
			p.facts.GuestOrg, p.facts.Site = a.Facts.Org, a.Facts.Site
		}
		p.facts.People, p.facts.Groups = append(p.facts.People, id), append(p.facts.Groups, a.Facts.Group)
		name, err := nameOf(v, a)
		if err != nil {
			return nil, err
		}
		opened, err := a.Opened(v.Opened)
		if err != nil {
			return nil, err
		}
		p.names = append(p.names, name)
		p.add(id, a.Facts.Unsealed(opened).Needs, opened[core.FieldWomensRoom])
	}
	return p, nil
}

// nameOf returns the arrival's name where it may be opened here, else the alias.
func nameOf(v command.View, a *core.Arrival) (string, error) {
	opened, err := a.Opened(v.Opened)
	if err != nil {
		return "", err
	}
	if name := strings.TrimSpace(opened[core.FieldGivenName] + " " + opened[core.FieldFamilyName]); name != "" {
		return name, nil
	}
	text, err := v.Text(a.AliasIn())
	return text[core.FieldAlias], err
}

// draft seals the names, one a line, and the note to both sides.
func (p *party) draft(v command.View, r *core.Room, dates core.Range, note string) (core.Draft, error) {
	note, err := command.Tidy("note", note, core.MaxProse)
	if err != nil {
		return core.Draft{}, err
	}
	p.facts.Dates, p.facts.Week = dates, r.Week
	p.facts.Deadline = command.AnswerBy(core.InstantOf(v.Now()), dates.From)
	fields := map[core.Field]string{core.FieldName: strings.Join(p.names, "\n")}
	if note != "" {
		fields[core.FieldNote] = note
	}
	return core.Draft{
		Subject:     r.ID,
		Private:     core.Private{Seal: []core.Seal{{Class: core.ClassB, To: rooms.BothSides(r, p.facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(dates.To+core.BookingKept, core.MaxDate),
	}, nil
}

// checkRequest checks that a request can be sent. The fold does not repeat these checks, because their results may
// change before the host answers.
func (p *party) checkRequest(v command.View, r *core.Room, c RequestBooking) error {
	now := core.InstantOf(v.Now())
	if err := rooms.CheckDates(c.Dates); err != nil {
		return err
	}
	placement := Placement{Room: p.withoutLapsed(r, now), Party: p.Party, Nights: c.Dates, booking: c.Booking}
	for _, b := range p.lapsed(r, now) {
		placement.booking = b.ID
	}
	asked := rooms.LevelRefuse &^ p.waived
	if old := p.takesOver(r, c, core.DateOf(v.Now())); old != nil { // the host has already agreed to the terms
		placement.booking, asked = old.ID, rooms.WhenTakingOver
	}
	if old := p.joins(r, c); old != nil {
		placement.booking, asked = old.ID, rooms.WhenJoining
	}
	if asked.Has(rooms.Traceable) {
		if err := p.refuseTraceable(v, c.Dates); err != nil {
			return err
		}
	}
	if err := placement.refuse(v, asked&^rooms.Untold); err != nil {
		if refusal, ok := errors.AsType[*core.Error](err); ok && refusal.Code == core.NotFree {
			return p.offerFreeBed(v, r, c.Dates, refusal)
		}
		return err
	}
	if asked.Has(rooms.Untold) {
		if err := refuseUntold(v, r, c.Dates, c.Told); err != nil {
			return err
		}
	}
	return p.checkPeople(v, r, c, now)
}

// checkPeople refuses people who have a room on those nights, or have asked for this one.
func (p *party) checkPeople(v command.View, r *core.Room, c RequestBooking, now core.Instant) error {
	for i, id := range p.facts.People {
		for _, b := range r.Bookings {
			if b.ID != c.Booking && b.StateAt(now) == core.StateRequested && b.Facts.Dates.Overlaps(c.Dates) && b.Guests()[0] == id {
				return command.AttachWay(v, core.Errorf(core.Refused, "You have already requested this room for %s from %s. "+
					"Wait for the answer or withdraw the request.", p.names[i], b.Facts.Dates), command.Way{Label: "Withdraw request", Do: WithdrawBooking{Booking: b.ID}})
			}
		}
		other, _, err := bedElsewhere(v, id, c.Dates, c.Instead)
		if err != nil {
			return err
		}
		if other != nil && other.ID != c.Booking {
			return core.Errorf(core.Refused, "%s already has a room on some of these nights. Cancel or shorten that booking first.", p.names[i]).On("arrivals")
		}
	}
	return nil
}

// bedElsewhere returns a booking, other than except, that gives the person a bed on some of the nights. It skips
// bookings in unavailable rooms and returns those in void.
func bedElsewhere(v command.View, person core.ID, dates core.Range, except core.ID) (bed *core.Booking, void []*core.Booking, err error) {
	for rest := []core.Range{dates}; len(rest) > 0; {
		id, err := v.BookedElsewhere(person, rest[0], except)
		if err != nil {
			return nil, nil, err
		}
		if id.IsZero() {
			rest = rest[1:]
			continue
		}
		r, b, err := BookingOf(v, id)
		if err != nil {
			return nil, nil, err
		}
		if usable, err := isUsable(v, r, b); err != nil || usable {
			return b, void, err
		}
		void = append(void, b)
		if except.IsZero() {
			except = id
		} else {
			rest = core.SubtractRanges(rest, []core.Range{b.Dates})
		}
	}
	return nil, void, nil
}

// lapsed returns the party's bookings of the room that still occupy nights although they are over: acceptances not
// confirmed in time, and ended bookings whose guests came anyway.
func (p *party) lapsed(r *core.Room, now core.Instant) []*core.Booking {
	return slices.DeleteFunc(slices.Clone(r.Bookings), func(b *core.Booking) bool {
		held := b.State == core.StateAccepted && b.StateAt(now) == core.StateExpired && b.Held.Nights() > 0
		return !held && !overstays(b, now) || !slices.Equal(b.Guests(), p.facts.People)
	})
}

// withoutLapsed returns the room without the party's lapsed bookings, which a new request ends.
func (p *party) withoutLapsed(r *core.Room, now core.Instant) *core.Room {
	gone := p.lapsed(r, now)
	if len(gone) == 0 {
		return r
	}
	without := *r
	without.Bookings = slices.DeleteFunc(slices.Clone(r.Bookings), func(b *core.Booking) bool { return slices.Contains(gone, b) })
	return &without
}

// withdrawals drafts the entries that end the party's lapsed bookings.
func (p *party) withdrawals(r *core.Room, now core.Instant, asked core.Range) []core.Draft {
	var drafts []core.Draft
	for _, b := range p.lapsed(r, now) {
		if overstays(b, now) && asked.Overlaps(b.Dates) { // from today on the nights count for the new booking
			drafts = append(drafts, core.Draft{Fact: &core.StayNoted{Room: r.ID, Booking: b.ID, Left: now.Date()}})
		}
		if b.State == core.StateAccepted {
			drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &core.BookingWithdrawn{Booking: b.ID}})
		}
	}
	return drafts
}
