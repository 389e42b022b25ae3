package marketplace

import (
	"cmp"
	"math"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/internal/house"
	"settle.example/settle/marketplace/internal/storeparts"
)

// followAddress drafts what a host's new address means: another house needs its own visit, and its rooms are in its town.
func (b *batchView) followAddress(h *Home, address string) error {
	host := cmp.Or(h.Facts.Host, h.Owner)
	opened, err := b.Opened(h.Last)
	if err != nil || host.IsZero() {
		return err
	}
	was := opened[FieldAddress]
	unchecked := was == "" && host != b.Actor().Person // a host who has lost their computer is asked for the same address
	if unchecked || !house.Same(was, address) {
		b.take([]Draft{{Fact: &HomeMoved{Home: h.ID}}})
	}
	index, ok := HelpIndexOf(b).(storeparts.Rooms[ID])
	moved := was != "" && !house.Same(was, address)
	if !ok || !moved && house.Outcode(was) == house.Outcode(address) {
		return nil
	}
	rooms, err := index.RoomsOf(host)
	for _, id := range rooms {
		r, err := b.Room(id)
		if err != nil {
			return err
		}
		facts := r.Facts.at(address)
		mayRelocate := facts.Outcode != r.Facts.Outcode || r.MayChange(b.System(), b.Actor(), DateOf(b.Now()))
		if r.Facts.Home != h.ID || r.State == RoomRetired || !mayRelocate {
			continue
		}
		if err := b.relocate(ChangeRoom{Room: id, Facts: facts}, moved); err != nil {
			return err
		}
	}
	return err
}

// relocate makes a change of address. Another house has none of the old one's safety checks, permission, journeys or way in, so
// its listing is paused until the checks are entered.
func (b *batchView) relocate(c ChangeRoom, moved bool) error {
	if !moved {
		return b.decide(c)
	}
	if err := b.follow(c.Room); err != nil {
		return err
	}
	r, err := b.Room(c.Room)
	if err != nil {
		return err
	}
	listed, err := r.Opened(b.Opened)
	if err == nil && r.State == RoomLive && !r.Facts.Pending {
		err = b.decide(MoveRoom{Room: r.ID, To: RoomPaused})
	}
	if err != nil {
		return err
	}
	b.take(r.restoreCommutes(&Room{Facts: r.Facts}))
	declared, contact := r.Declared(), *cmp.Or(c.Contact, &ContactChange{})
	declared.Consents, contact.DoorNotes = false, cmp.Or(contact.DoorNotes, new(""))
	c.Declared, c.Contact, c.Safety = &declared, &contact, &RoomSafety{VouchedBy: listed[FieldVouchedBy]}
	return b.decide(c)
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
func (b *batchView) readdress(r *Room, address string) (facts RoomFacts, _ error) {
	was, err := r.address(b)
	if err != nil {
		return facts, err
	}
	facts = r.Facts.clone()
	if !facts.Home.IsZero() {
		facts = facts.at(address)
	}
	if was != "" && !r.HostPerson().IsZero() && house.Same(was, address) {
		return facts, b.decide(ChangeHome{Home: facts.Home, Address: address, Was: &HomeRow{}})
	}
	added := SubjectOf(b.Next(0))
	facts.Home, err = b.homeFor(&r.Facts, r.Owner, address)
	if was != "" && facts.Home == added { // a visit may have been recorded before the room had any home
		b.take([]Draft{{Fact: &HomeMoved{Home: added}}})
	}
	return facts, err
}
