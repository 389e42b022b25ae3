package marketplace

import (
	"cmp"
	"math"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/internal/house"
)

// followAddress drafts what a host's new address means: another house needs its own visit, and its rooms are in its town.
func (b *batchView) followAddress(h *Home, address string) error {
	host := cmp.Or(h.Facts.Host, h.Owner)
	opened, err := b.Opened(h.Last)
	if err != nil {
		return err
	}
	was := opened[FieldAddress]
	rooms, err := b.roomsToFollow(h, host)
	if err != nil {
		return err
	}
	// A lead who cannot read a host's address may not change their rooms either, so only the visit is at stake.
	unchecked := was == "" && host != b.Actor().Person
	mayChange := func(r *Room) bool { return r.MayChange(b.System(), b.Actor(), DateOf(b.Now())) }
	moved := slices.ContainsFunc(rooms, func(r *Room) bool { return r.leavesDistrict(address) })
	if slices.ContainsFunc(rooms, mayChange) || !unchecked && !host.IsZero() {
		if moved, err = isMove(b, was, address, rooms...); err != nil {
			return err
		}
	}
	if !host.IsZero() && (unchecked || moved) {
		b.take([]Draft{{Fact: &HomeMoved{Home: h.ID}}})
	}
	correctsDistrict := house.Outcode(was) != house.Outcode(address)
	for _, r := range rooms {
		if !moved && (!correctsDistrict || !r.leavesDistrict(address)) {
			continue
		}
		if err := b.claimToMove(r); err != nil {
			return err
		}
		if err := b.decide(ChangeRoom{Room: r.ID, Facts: r.Facts.at(address), homeMoved: moved}); err != nil {
			return err
		}
	}
	return nil
}

// RecordMove says that the address which a room already has is another home than the one that was checked.
type RecordMove struct{ Room ID }

// Decide implements [Command]. A room that only its host may change keeps its dates, but loses its visit.
func (c RecordMove) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	h, err := v.Home(r.Facts.Home)
	if err != nil {
		return nil, err
	}
	if r.Facts.OfOrganisation() || !h.Facts.mayBeWrittenBy(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, Errorf(NotAllowed, "A move can only be recorded for a host’s own home, by the host or a lead at %s.", OrgLabel(h.Facts.Org))
	}
	b := newBatchView(v)
	b.take([]Draft{{Fact: &HomeMoved{Home: h.ID}}})
	rooms, err := b.roomsToFollow(h, r.HostPerson())
	for _, r := range rooms {
		if err == nil && r.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
			err = b.decide(ChangeRoom{Room: r.ID, Facts: r.Facts.clone(), homeMoved: true})
		}
	}
	return b.drafts, err
}

// roomsToFollow returns the rooms that go wherever a home does. An organisation's stay in their building.
func (b *batchView) roomsToFollow(h *Home, host ID) (all []*Room, _ error) {
	rooms, err := b.roomsAt(h.ID, host)
	if err != nil {
		return nil, err
	}
	for _, id := range rooms {
		r, err := b.Room(id)
		if err != nil {
			return nil, err
		}
		staysPut := host.IsZero() && r.Facts.OfOrganisation()
		if r.Facts.Home == h.ID && r.State != RoomRetired && !staysPut {
			all = append(all, r)
		}
	}
	return all, nil
}

// claimToMove gives a host a room that leads manage for them, or it could not leave its old checks and door code behind.
func (b *batchView) claimToMove(r *Room) error {
	if r.Owner != b.Actor().Person || r.MayChange(b.System(), b.Actor(), DateOf(b.Now())) {
		return nil
	}
	if err := b.follow(r.ID); err != nil {
		return err
	}
	return b.decide(ClaimRoom{Room: r.ID, Home: r.Facts.Home})
}

// roomsAt returns at least the rooms in a home, whose host may not be known.
func (b *batchView) roomsAt(home, host ID) ([]ID, error) {
	if host.IsZero() {
		return b.Index().RoomsIn(home)
	}
	return b.Index().RoomsOf(host)
}

// leavesHouse reports whether a change puts a room into another house. An organisation's room stays in its building, so its
// address is only ever corrected.
func (c ChangeRoom) leavesHouse(v View, r *Room) (bool, error) {
	if c.homeMoved || c.undoesMove || c.Facts.Home == r.Facts.Home || r.Facts.Home.IsZero() || r.Facts.OfOrganisation() {
		return c.homeMoved, nil
	}
	was, err := r.address(v)
	if err != nil {
		return false, err
	}
	is, err := (&Room{Facts: c.Facts}).address(v)
	if is == "" {
		return false, err
	}
	return isMove(v, was, is, r)
}

// relocate makes a change that moves a room. Another house has none of the old one's safety checks, permission, journeys or way
// in, so its listing is paused until the checks are entered.
func (c ChangeRoom) relocate(v View, r *Room, standing map[Field]string) ([]Draft, error) {
	old, err := r.safetyAnswers(v)
	if err != nil {
		return nil, err
	}
	drafts, paused := r.restoreCommutes(&Room{Facts: r.Facts}), *r
	if r.State == RoomLive && !r.Facts.Pending {
		drafts, paused.State = append(drafts, Draft{Subject: r.ID, Fact: &RoomMoved{To: RoomPaused}}), RoomPaused
	}
	safety := cmp.Or(c.Safety, &old).without(old)
	safety.VouchedBy = cmp.Or(safety.VouchedBy, old.VouchedBy)
	declared, contact := *cmp.Or(c.Declared, new(r.Declared())), *cmp.Or(c.Contact, &ContactChange{})
	declared.Consents = declared.Consents && !r.Declared().Consents
	contact.DoorNotes = cmp.Or(contact.DoorNotes, new(""))
	c.Declared, c.Contact, c.Safety = &declared, &contact, &safety
	changed, err := c.change(v, &paused, standing)
	return append(drafts, changed...), err
}

// without removes the dates that are those of another house.
func (s RoomSafety) without(old RoomSafety) RoomSafety {
	for i, date := range s.dates() {
		if *date == *old.dates()[i] {
			*date = 0
		}
	}
	return s
}

// dropClearedChecks removes the dates that a form still shows, if a move has cleared them since it was opened.
func (c *ChangeRoom) dropClearedChecks(v View, r *Room) error {
	if c.Was == nil || c.Safety == nil {
		return nil
	}
	current, err := r.safetyAnswers(v)
	if err == nil && current.SmokeAlarm.IsZero() && !c.Was.SafetyAnswers().SmokeAlarm.IsZero() {
		c.Safety = new(c.Safety.without(c.Was.SafetyAnswers()))
	}
	return err
}

// house returns an ID that changes whenever the room is in another house.
func (r *Room) house(v View) ID {
	if h, err := v.Home(r.Facts.Home); err == nil {
		return cmp.Or(h.House, h.ID)
	}
	return r.Facts.Home
}

// at returns the facts with an address's outcode. The rental area stays, and coordinators are told if it no longer fits.
func (f *RoomFacts) at(address string) RoomFacts {
	next, outcode := f.clone(), house.Outcode(address)
	ref, err := assets.Builtin()
	if err != nil || outcode == f.Outcode {
		return next
	}
	if lat, lon, known := ref.OutcodePosition(outcode); known {
		next.Outcode, next.Cell = outcode, Cell{Lat: int32(math.Round(lat * 100)), Lon: int32(math.Round(lon * 100))}
	}
	return next
}

// readdress returns a room's facts at an address. A corrected address keeps a host's home, and with it their approval.
func (b *batchView) readdress(r *Room, owner ID, address string) (facts RoomFacts, _ error) {
	was, err := r.address(b)
	if err != nil {
		return facts, err
	}
	facts = r.Facts.clone()
	if !facts.Home.IsZero() {
		facts = facts.at(address)
	}
	moved := false
	if !facts.Home.IsZero() && !r.Facts.OfOrganisation() {
		if moved, err = isMove(b, was, address, r); err != nil {
			return facts, err
		}
	}
	if !facts.Home.IsZero() && !r.HostPerson().IsZero() && !moved {
		return facts, b.decide(ChangeHome{Home: facts.Home, Address: address, Was: &HomeRow{}})
	}
	added := SubjectOf(b.Next(0))
	facts.Home, err = b.homeFor(&r.Facts, owner, address)
	if !r.Facts.Home.IsZero() && facts.Home == added && !r.Facts.OfOrganisation() { // a visit may have been recorded before the room had any home
		b.take([]Draft{{Fact: &HomeMoved{Home: added}}})
	}
	return facts, err
}
