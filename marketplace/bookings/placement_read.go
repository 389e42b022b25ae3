package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// ReadParty returns the party of some arrivals, with their needs as far as this computer can read them.
func ReadParty(v command.View, arrivals []core.ID) (Party, error) {
	rows := make([]*guests.ArrivalRow, len(arrivals))
	guards := v.Index().Safeguards()
	for i, id := range arrivals {
		rows[i] = &guests.ArrivalRow{Arrival: id}
		a, err := v.Arrival(id)
		if core.CodeOf(err) == core.NotFound {
			continue
		}
		if err != nil {
			return Party{}, err
		}
		opened, err := a.Opened(v.Opened)
		if err != nil {
			return Party{}, err
		}
		rows[i].Needs, rows[i].Personal = a.Facts.Unsealed(opened).Needs, guests.PersonalOf(opened)
		rows[i].Org, rows[i].Site = a.Facts.Org, a.Facts.Site
		if rows[i].Traceable, err = guards.Traceable(v, id); err != nil {
			return Party{}, err
		}
		if rows[i].Reported, err = guards.Reported(v, id); err != nil {
			return Party{}, err
		}
	}
	return PartyOf(rows...), nil
}

// Placing asks whether the guests of one of the room's bookings can have some nights. It leaves out their needs.
func Placing(r *core.Room, b *core.Booking, nights core.Range) *Placement {
	guests := b.Guests()
	return &Placement{Room: r, Party: Party{Arrivals: guests, People: len(guests)}, Nights: nights, booking: b.ID}
}

// refuse returns an error for the first of the asked findings that applies.
func (p *Placement) refuse(v command.View, asked rooms.Findings) error {
	if err := p.Read(v, asked); err != nil {
		return err
	}
	found := p.Check(asked)
	if found.First().Has(rooms.CalendarFindings) {
		return cmp.Or(p.refuseUnreleased(v), p.Refusal(found))
	}
	return p.Refusal(found)
}

// Read adds what the asked findings depend on, apart from the room, party and nights.
func (p *Placement) Read(v command.View, asked rooms.Findings) (err error) {
	p.Now, p.System = core.InstantOf(v.Now()), v.System()
	if p.Room.HostPerson() == v.Actor().Person { // the next host is never told, and can be a lead
		p.Party.reported = false
	}
	if asked.Has(rooms.ClearanceFindings) {
		p.Clearance, err = command.RoomClearance(v, p.Room)
	}
	petsMatter := asked.Has(rooms.HasPets) && p.Party.Needs&core.NeedNoPets != 0
	if err == nil && (petsMatter || asked.Has(rooms.QuestionFindings|rooms.FindingsToRead)) {
		p.Household, err = rooms.ReadHousehold(v, p.Room)
	}
	if err == nil && asked.Has(rooms.JourneyFindings) {
		err = p.readWorkplaces(v)
	}
	if err == nil && asked.Has(rooms.Avoided) {
		p.Avoided, err = avoidedBy(v, p.Room)
	}
	if err == nil && asked.Has(rooms.HostAway) {
		p.AwayUntil, err = v.Index().HostAwayUntil(p.Room)
	}
	if err == nil && asked.Has(rooms.DaysAway) {
		p.DaysAway, err = volunteers.DaysAwayOf(v, p.Room.HostPerson())
	}
	if err == nil && asked.Has(rooms.MaybeSameBed) {
		p.MaybeTaken, err = v.Index().MaybeTaken(p.Room.ID, p.Room.HostPerson())
	}
	if err == nil && asked.Has(rooms.Untold) {
		p.Untold, err = v.Index().Untold(p.Room)
	}
	if err == nil && asked.Has(rooms.SameBed) {
		err = p.readTwins(v)
	}
	if err == nil && asked.Has(rooms.LodgerFindings) {
		err = p.readLodgers(v)
	}
	return err
}

func (p *Placement) readWorkplaces(v command.View) error {
	ref, err := v.Index().Reference()
	if err == nil {
		p.Party.Locate(ref)
	}
	return err
}

func (p *Placement) readTwins(v command.View) error {
	twins, err := twins(v, p.Room)
	for _, t := range twins {
		p.TwinNights = core.JoinRanges(append(p.TwinNights, t.booked...))
	}
	if own, ok := p.Room.BookingByID(p.booking); ok && own.Dates != p.Nights { // a stay can always be shortened
		p.TwinNights = core.SubtractRanges(p.TwinNights, core.JoinRanges([]core.Range{own.Held}))
	}
	return err
}

func avoidedBy(v command.View, r *core.Room) ([]core.ID, error) {
	avoided, err := v.Index().Safeguards().Avoided(v)
	return slices.Concat(avoided[r.HostPerson()], avoided[r.ID]), err
}

func (p *Placement) readLodgers(v command.View) error {
	if p.Room.Facts.Home.IsZero() {
		return nil
	}
	h, err := v.Home(p.Room.Facts.Home)
	if err != nil || !h.Facts.Limited() {
		return command.UnlessMissing(err) // the host's own computer has the home
	}
	p.LodgerLimit = h.Facts.LodgerLimit
	p.Lodgers, err = v.LodgersIn(h.ID, p.Nights, p.booking)
	return err
}

// PlacementIn asks whether some guests can have the room. It has no System, because StateNow and Reprice already say
// whether the room is offered.
func PlacementIn(d *rooms.RoomDetail, nights core.Range, now core.Instant, guests ...*guests.ArrivalRow) *Placement {
	p := &Placement{
		Room: &d.Room, Party: PartyOf(guests...), Nights: nights, Now: now, Clearance: d.Clearance, Avoided: d.Avoided,
		AwayUntil: max(d.AwayUntil, d.HostAwayUntil()), LodgerLimit: d.LodgerLimit, MaybeTaken: d.MaybeTaken, Household: d.Household,
		DaysAway: d.DaysAway, Untold: d.Untold,
	}
	for _, stay := range d.LodgerStays { // the home is fullest on somebody's first night
		first, there := max(stay.From, nights.From), 0
		for _, other := range d.LodgerStays {
			if other.From <= first && first < min(other.To, nights.To) {
				there++
			}
		}
		p.Lodgers = max(p.Lodgers, there)
	}
	return p
}
