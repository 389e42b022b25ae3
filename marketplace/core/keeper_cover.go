package core

import "slices"

// KeeperCovered moves a calendar from a colleague's computer to its author's. It loses to any other transfer that ends
// the same epoch. It is deliberately not [Attached], so that an earlier version stops accepting guests for the room.
type KeeperCovered KeeperHanded

// OfferCovered does the same for an offer.
type OfferCovered KeeperHanded

func (KeeperCovered) Kind() string { return "keeper.covered" }
func (OfferCovered) Kind() string  { return "offer.covered" }

func (KeeperCovered) Version() uint { return 1 }
func (OfferCovered) Version() uint  { return 1 }

// firstOwner is whose room or offer it was at its birth. A cover is judged by that alone, so that a host's late claim
// cannot void bookings.
type firstOwner struct {
	org    string
	person ID // the host or volunteer, if any
}

func firstOwnerOf(birth *Entry) firstOwner {
	if listed, ok := birth.Fact.(*RoomListed); ok {
		return firstOwner{listed.Facts.HostOrg, listed.Facts.Host}
	}
	made := OfferBirth(birth.Fact)
	return firstOwner{made.Facts.Org, made.Facts.Volunteer}
}

// keptByColleague reports whether a keeper belongs to a present or former lead or coordinator, other than the owner.
func (o firstOwner) keptByColleague(sys *System, keeper DeviceID) bool {
	device := sys.Devices[keeper]
	if device == nil || device.Person == o.person {
		return false
	}
	p := sys.Persons[device.Person]
	leads := func(t Term) bool { return t.Roles.Has(RoleLead | RoleCoordinator) }
	return p != nil && slices.ContainsFunc(p.everTo(Ref{Device: keeper, Seq: maxSeq}), leads)
}

// mayCover is mayEnd for a KeeperCovered. No earlier version has to agree, so a cover that colleagues held before its
// author was removed still counts, like the bookings that rely on it.
func (s *succession) mayCover(e *Entry, at *epoch) (Outcome, string) {
	if handing(e).To != e.Ref.Device {
		return Void, "invalid"
	}
	if s.sys == nil || s.sys.Devices[at.Keeper] == nil {
		return Waiting, "membership"
	}
	actor, outcome, why := s.sys.Author(e)
	if outcome != Applied {
		return outcome, why
	}
	if !s.first.keptByColleague(s.sys, at.Keeper) || !s.sys.ActsFor(actor, s.first.org, e.Date()) {
		return Void, "not_allowed"
	}
	return Applied, ""
}

// isLapsedCover reports whether a transfer without effect is a cover that only a change of membership has undone, such
// as a backdated removal. Guests may rely on its acceptances, so they remain as claims.
func (s *succession) isLapsedCover(e *Entry, at *epoch) bool {
	if rankOf(e) != byCover || s.sys == nil || handing(e).To != e.Ref.Device {
		return false
	}
	if s.sys.Devices[at.Keeper] != nil && !s.first.keptByColleague(s.sys, at.Keeper) {
		return false
	}
	return s.sys.ActsFor(s.sys.formerActor(e.Ref), s.first.org, e.Date())
}

// claimedUnderCover reports whether a covered room has a claim for the booking. Two keepers may have answered one consent.
// The acceptance then overrides the refusal, so that a clash is reported as a double booking. Other rooms keep the rule of
// earlier versions, which must agree about them.
func (f *roomFold) claimedUnderCover(b *Booking) bool {
	if !f.occ.covered {
		return false
	}
	for _, e := range f.occ.claimed {
		if e.Fact.(*KeeperAccepted).Booking != b.ID {
			continue
		}
		if outcome, _ := f.acceptable(e, b); outcome == Applied {
			return true
		}
	}
	return false
}

// sameOwner reports whether two devices are known to belong to one person.
func (s *succession) sameOwner(a, b DeviceID) bool {
	if s.sys == nil {
		return false
	}
	first, second := s.sys.Devices[a], s.sys.Devices[b]
	return first != nil && second != nil && first.Person == second.Person
}

// PendingDates is nights that both sides have agreed, but that the room's calendar does not hold.
type PendingDates struct {
	Dates   Range
	Since   Instant
	Refused bool // the keeper found them taken; otherwise it has yet to answer
}
