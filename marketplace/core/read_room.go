package core

import (
	"cmp"
	"maps"
	"slices"
)

// BelongsTo reports whether an organisation answers for the room itself, so that it has nobody to ask.
func (f *RoomFacts) BelongsTo(org string) bool { return f.OfOrganisation() && f.HostOrg == org }

// OfOrganisation reports whether a university or trust lets the room. A host can state any supply, so that is not enough.
func (f *RoomFacts) OfOrganisation() bool { return f.Supply != SupplyHome && f.Host.IsZero() }

// RentOn returns the rent at which the room was listed on a night. Before its listing, that is the rent of its first day.
func (r *Room) RentOn(night Date) Pence {
	for i, day := range slices.Backward(r.pricedOn) {
		if day <= max(night, r.pricedOn[0]) {
			return r.Prices[i]
		}
	}
	return r.Week
}

// HouseholdEntry returns the entry whose private part holds the room's [FieldHousehold].
func (r *Room) HouseholdEntry() Ref { return heldIn(r.Text, r.Merged.Value().Apart, FieldHousehold) }

// Capacity returns how many people may share the room.
func (f *RoomFacts) Capacity() int { return max(1, f.Guests) }

// NoLodgerLimit is the limit of a home that leads manage, if nobody has given one. Version 0.1.0 reads it as a limit.
const NoLodgerLimit = MaxLodgers

// Limited reports whether the home has a limit on lodgers.
func (f *HomeAdded) Limited() bool { return !f.Host.IsZero() || f.LodgerLimit != NoLodgerLimit }

// RoomLacks is what a room still needs before a guest moves in.
type RoomLacks struct {
	Address, SafetyDates bool
}

// Lacks returns what the room still needs. Every computer knows this, without reading the details.
func (f *RoomFacts) Lacks() RoomLacks {
	return RoomLacks{Address: f.Home.IsZero(), SafetyDates: f.Guards&SafetyDated == 0}
}

// Warning says what to know before confirming a booking. It is empty if nothing is missing.
func (l RoomLacks) Warning() string {
	switch {
	case l.Address && l.SafetyDates:
		return "This room has no address and no safety check dates. The guest will not know where to go until the address is entered."
	case l.Address:
		return "This room has no address. The guest will not know where to go until it is entered."
	case l.SafetyDates:
		return "This room has no safety check dates, or only some. Ask the host about their gas check, alarms and any " +
			"electrical check before the guest moves in."
	}
	return ""
}

// AwaitedRoomKey is the import key of a room that a lead has typed in for a host who is not yet a member.
func AwaitedRoomKey(room ID) [16]byte { return ImportKey(AggregateRoom, "host awaited", room.String()) }

// WaitsForHost reports whether such a room must stay out of searches, because no stop can apply to it yet.
func (r *Room) WaitsForHost() bool {
	return r.HostPerson().IsZero() && r.Facts.Import == AwaitedRoomKey(r.ID)
}

// Words returns the room's title, description and house rules, put together from the entries that hold them.
func (r *Room) Words(text func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	return GatherFields(r.Text, r.Merged.Value().Apart, text)
}

// AwaitsRent reports whether a room was imported without a rent, and needs nothing else to be published.
func (r *Room) AwaitsRent() bool {
	return r.State == RoomDraft && r.Week == 0 && r.Facts.Host.IsZero() && r.Facts.Import != [16]byte{} && r.Facts.Ready() &&
		!r.WaitsForHost()
}

// ChecksOver reports whether a safety check of the room has run out.
func (r *Room) ChecksOver(today Date) bool { return !r.CheckedUntil.IsZero() && today > r.CheckedUntil }

// HostPerson returns whose room it is: its host, or else the owner for whom leads manage it. It may be zero.
func (r *Room) HostPerson() ID { return cmp.Or(r.Facts.Host, r.Owner) }

// OwnerNamedAfter reports whether the room's owner was last set after a time.
func (r *Room) OwnerNamedAfter(then Clock) bool { return r.ownerNamed > then }

// HasFormerHost reports whether the room has passed from one host to another.
func (r *Room) HasFormerHost() bool { return len(r.formerHosts) > 0 }

// HostAt is [Room.HostPerson] at an earlier time. The first host who was named counts from the start.
func (r *Room) HostAt(then Clock) ID {
	for _, former := range r.formerHosts {
		if then < former.until {
			return former.person
		}
	}
	return r.HostPerson()
}

// Opened returns the listing's readable sealed fields. Each change seals only the edited fields, so it merges all
// changes; the latest value of each field wins.
func (r *Room) Opened(open func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	all := map[Field]string{}
	for _, ref := range r.Sealed {
		fields, err := open(ref)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, fields)
	}
	return all, nil
}

// MayShareBedWith reports whether two listings came from different records of one host, and are in the same postcode
// area. Settle cannot tell whether they are one bed.
func (r *Room) MayShareBedWith(other *Room) bool {
	host := r.HostPerson()
	return host == other.HostPerson() && r.Facts.Outcode == other.Facts.Outcode &&
		cmp.Or(r.FirstOwner, host) != cmp.Or(other.FirstOwner, host)
}
