package rooms

import (
	"cmp"
	"math"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// followAddress drafts what a host's new address means: another house needs its own visit, and its rooms are in its town.
func followAddress(b *command.BatchView, h *core.Home, address string) error {
	host := cmp.Or(h.Facts.Host, h.Owner)
	opened, err := b.Opened(h.Last)
	if err != nil {
		return err
	}
	was := opened[core.FieldAddress]
	rooms, err := roomsToFollow(b, h, host)
	if err != nil {
		return err
	}
	// A lead who cannot read a host's address may not change their rooms either, so only the visit is at stake.
	unchecked := was == "" && host != b.Actor().Person
	mayChange := func(r *core.Room) bool { return r.MayChange(b.System(), b.Actor(), core.DateOf(b.Now())) }
	moved := slices.ContainsFunc(rooms, func(r *core.Room) bool { return leavesDistrict(r, address) })
	if slices.ContainsFunc(rooms, mayChange) || !unchecked && !host.IsZero() {
		if moved, err = isMove(b, was, address, rooms...); err != nil {
			return err
		}
	}
	if !host.IsZero() && (unchecked || moved) {
		b.Take([]core.Draft{{Fact: &core.HomeMoved{Home: h.ID}}})
	}
	correctsDistrict := OutcodeIn(was) != OutcodeIn(address)
	for _, r := range rooms {
		if !moved && (!correctsDistrict || !leavesDistrict(r, address)) {
			continue
		}
		if err := claimToMove(b, r); err != nil {
			return err
		}
		if err := b.Decide(ChangeRoom{Room: r.ID, Facts: factsAt(&r.Facts, address), homeMoved: moved}); err != nil {
			return err
		}
	}
	return nil
}

// RecordMove says that the address which a room already has is another home than the one that was checked.
type RecordMove struct{ Room core.ID }

// Decide implements [command.Command]. A room that only its host may change keeps its dates, but loses its visit.
func (c RecordMove) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	h, err := v.Home(r.Facts.Home)
	if err != nil {
		return nil, err
	}
	if r.Facts.OfOrganisation() || !h.Facts.MayBeWrittenBy(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "A move can only be recorded for a host’s own home, by the host or a lead at %s.", command.OrgLabel(h.Facts.Org))
	}
	b := command.NewBatchView(v)
	b.Take([]core.Draft{{Fact: &core.HomeMoved{Home: h.ID}}})
	rooms, err := roomsToFollow(b, h, r.HostPerson())
	for _, r := range rooms {
		if err == nil && r.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
			err = b.Decide(ChangeRoom{Room: r.ID, Facts: r.Facts.Clone(), homeMoved: true})
		}
	}
	return b.Drafts, err
}

// claimToMove gives a host a room that leads manage for them, or it could not leave its old checks and door code behind.
func claimToMove(b *command.BatchView, r *core.Room) error {
	if r.Owner != b.Actor().Person || r.MayChange(b.System(), b.Actor(), core.DateOf(b.Now())) {
		return nil
	}
	if err := b.Follow(r.ID); err != nil {
		return err
	}
	return b.Decide(ClaimRoom{Room: r.ID, Home: r.Facts.Home})
}

// LeavesHouse reports whether a change puts a room into another house. An organisation's room stays in its building, so its
// address is only ever corrected.
func (c ChangeRoom) LeavesHouse(v command.View, r *core.Room) (bool, error) {
	if c.homeMoved || c.UndoesMove || c.Facts.Home == r.Facts.Home || r.Facts.Home.IsZero() || r.Facts.OfOrganisation() {
		return c.homeMoved, nil
	}
	was, err := AddressOf(v, r)
	if err != nil {
		return false, err
	}
	is, err := AddressOf(v, (&core.Room{Facts: c.Facts}))
	if is == "" {
		return false, err
	}
	return isMove(v, was, is, r)
}

// relocate makes a change that moves a room. Another house has none of the old one's safety checks, permission, journeys or way
// in, so its listing is paused until the checks are entered.
func (c ChangeRoom) relocate(v command.View, r *core.Room, standing map[core.Field]string) ([]core.Draft, error) {
	old, err := ReadSafety(v, r)
	if err != nil {
		return nil, err
	}
	drafts, paused := RestoreCommutes(r, &core.Room{Facts: r.Facts}), *r
	if r.State == core.RoomLive && !r.Facts.Pending {
		drafts, paused.State = append(drafts, core.Draft{Subject: r.ID, Fact: &core.RoomMoved{To: core.RoomPaused}}), core.RoomPaused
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
	for i, date := range s.Dates() {
		if *date == *old.Dates()[i] {
			*date = 0
		}
	}
	return s
}

// dropClearedChecks removes the dates that a form still shows, if a move has cleared them since it was opened.
func (c *ChangeRoom) dropClearedChecks(v command.View, r *core.Room) error {
	if c.Was == nil || c.Safety == nil {
		return nil
	}
	current, err := ReadSafety(v, r)
	if err == nil && current.SmokeAlarm.IsZero() && !c.Was.SafetyAnswers().SmokeAlarm.IsZero() {
		c.Safety = new(c.Safety.without(c.Was.SafetyAnswers()))
	}
	return err
}

// HouseOf returns an ID that changes whenever the room is in another house.
func HouseOf(v command.View, r *core.Room) core.ID {
	if h, err := v.Home(r.Facts.Home); err == nil {
		return cmp.Or(h.House, h.ID)
	}
	return r.Facts.Home
}

// factsAt returns the facts with an address's outcode. The rental area stays, and coordinators are told if it no longer fits.
func factsAt(f *core.RoomFacts, address string) core.RoomFacts {
	next, outcode := f.Clone(), OutcodeIn(address)
	ref, err := assets.Builtin()
	if err != nil || outcode == f.Outcode {
		return next
	}
	if lat, lon, known := ref.OutcodePosition(outcode); known {
		next.Outcode, next.Cell = outcode, core.Cell{Lat: int32(math.Round(lat * 100)), Lon: int32(math.Round(lon * 100))}
	}
	return next
}

// Readdress returns a room's facts at an address. A corrected address keeps a host's home, and with it their approval.
func Readdress(b *command.BatchView, r *core.Room, owner core.ID, address string) (facts core.RoomFacts, _ error) {
	was, err := AddressOf(b, r)
	if err != nil {
		return facts, err
	}
	facts = r.Facts.Clone()
	if !facts.Home.IsZero() {
		facts = factsAt(&facts, address)
	}
	moved := false
	if !facts.Home.IsZero() && !r.Facts.OfOrganisation() {
		if moved, err = isMove(b, was, address, r); err != nil {
			return facts, err
		}
	}
	if !facts.Home.IsZero() && !r.HostPerson().IsZero() && !moved {
		return facts, b.Decide(ChangeHome{Home: facts.Home, Address: address, Was: &HomeRow{}})
	}
	added := core.SubjectOf(b.Next(0))
	facts.Home, err = HomeFor(b, &r.Facts, owner, address)
	if !r.Facts.Home.IsZero() && facts.Home == added && !r.Facts.OfOrganisation() { // a visit may have been recorded before the room had any home
		b.Take([]core.Draft{{Fact: &core.HomeMoved{Home: added}}})
	}
	return facts, err
}

// roomsToFollow returns the rooms that go wherever a home does. An organisation's stay in their building.
func roomsToFollow(b *command.BatchView, h *core.Home, host core.ID) (all []*core.Room, _ error) {
	rooms, err := roomsInHome(b, h.ID, host)
	if err != nil {
		return nil, err
	}
	for _, id := range rooms {
		r, err := b.Room(id)
		if err != nil {
			return nil, err
		}
		staysPut := host.IsZero() && r.Facts.OfOrganisation()
		if r.Facts.Home == h.ID && r.State != core.RoomRetired && !staysPut {
			all = append(all, r)
		}
	}
	return all, nil
}

// roomsInHome returns at least the rooms in a home, whose host may not be known.
func roomsInHome(b *command.BatchView, home, host core.ID) ([]core.ID, error) {
	if host.IsZero() {
		return b.Index().RoomsIn(home)
	}
	return b.Index().RoomsOf(host)
}
