package core

import (
	"cmp"
	"slices"
)

// applyListing applies the entries about the listing and the calendar, and those that create bookings.
func (f *roomFold) applyListing(e *Entry) (outcome Outcome, why string, mine bool) {
	if e.Fact == nil {
		f.room.NeedsNewer = true
		return Unreadable, "newer", true
	}
	switch fact := e.Fact.(type) {
	case *KeeperHanded, *KeeperTaken, *KeeperCovered:
		j := f.occ.judged[e.Ref]
		return j.outcome, j.why, true
	case *KeeperBegan:
		if f.occ.began[fact.Opened] != e {
			return Void, "not_keeper", true
		}
		return Applied, "", true
	case *KeeperBlocked:
		outcome, why = f.keeperBlocks(e, fact.Ranges, fact.Asked, false)
		return outcome, why, true
	case *KeeperOpened:
		outcome, why = f.keeperBlocks(e, fact.Ranges, fact.Asked, true)
		return outcome, why, true
	case *BookingDrafted:
		outcome, why = f.beginBooking(e, &fact.Facts, StateDraft)
		return outcome, why, true
	case *BookingRequested:
		if fact.Booking.IsZero() {
			outcome, why = f.beginBooking(e, &fact.Facts, StateRequested)
		} else {
			outcome, why = f.sendDraft(e, fact)
		}
		return outcome, why, true
	case *StayNoted:
		if !fact.Booking.IsZero() {
			return Applied, "", false
		}
		outcome, why = f.noteStay(e, fact)
		if outcome == Applied {
			f.recordNote(e, f.bookings[SubjectOf(e.Ref)], fact)
		}
		return outcome, why, true
	case *PartyBriefed:
		f.noteFit(e)
		return Applied, "", false
	case *BookingConsented:
		f.consents[e.Ref] = e
		return Applied, "", false
	case *RoomRules:
		f.consents[e.Ref] = e
	case *RoomListed:
		return Void, "born_already", true
	case *RoomOwner, *RoomPhotosErased, *RoomOffered, *CommuteStated, *RoomWithheld:
	case *RoomChanged, *RecordEdited, *RoomPriced, *RoomMoved, *RoomReconfirmed, *RoomChecked, *RoomDeclared, *RoomClaimed, *RoomPhotoAdded, *RoomPhotoRemoved, *RoomBlockAsked:
	default:
		return Applied, "", false
	}
	actor, outcome, why := f.author(e)
	if outcome == Applied {
		was := cmp.Or(f.room.Facts.Host, f.room.Owner)
		outcome, why = f.changeListing(e, actor)
		if !was.IsZero() && was != cmp.Or(f.room.Facts.Host, f.room.Owner) {
			f.room.formerHosts = append(f.room.formerHosts, formerHost{was, e.Clock})
		}
	} else if fact, ok := e.Fact.(*RoomPriced); ok && fact.Week > 0 {
		if under, _ := UnderCap(f.sys, fact.Cap, f.room.Facts.Area, fact.Week, e.Clock.Instant().Date()); under == Applied {
			f.revokedRents[fact.Week] = fact.Cap
		}
	}
	if fact, ok := e.Fact.(*RoomClaimed); ok && outcome != Applied && f.mightClaim(e, fact) {
		f.hosts[fact.Host] = true
	}
	return outcome, why, true
}

// mightClaim reports whether a RoomClaimed that is not in effect was allowed by any role that its author had until then.
func (f *roomFold) mightClaim(e *Entry, fact *RoomClaimed) bool {
	former := f.sys.formerActor(e.Ref)
	if former.Person.IsZero() || former.Person != fact.Host || f.room.Facts.Supply != SupplyHome || !f.room.Facts.Host.IsZero() {
		return false
	}
	return slices.ContainsFunc(f.sys.Persons[former.Person].everTo(e.Ref), func(t Term) bool {
		return t.Roles.Has(RoleHost) && f.sys.related(f.room.Facts.HostOrg, t.Org)
	})
}

// keeperVerdict returns the verdict on an entry that only the keeper may write.
func (f *roomFold) keeperVerdict(e *Entry) (Outcome, string) {
	switch {
	case f.occ.counts(e.Ref):
	case f.occ.claims(e.Ref):
		return Void, "epoch_over"
	default:
		return Void, "not_keeper"
	}
	if why := f.occ.void[e.Ref]; why != "" {
		return Void, why
	}
	return Applied, ""
}

// keeperBlocks returns the verdict on blocking or opening nights. An earlier keeper's entry after its epoch becomes a
// request to the current keeper.
func (f *roomFold) keeperBlocks(e *Entry, ranges []Range, asked Ref, open bool) (Outcome, string) {
	if f.occ.claims(e.Ref) && asked.IsZero() && !f.occ.answered[e.Ref] && validRanges(ranges) {
		f.room.Asks = append(f.room.Asks, Ask{Ref: e.Ref, Ranges: JoinRanges(ranges), Open: open})
	}
	return f.keeperVerdict(e)
}

func (f *roomFold) changeListing(e *Entry, actor Actor) (Outcome, string) {
	r, at := f.room, e.Clock.Instant()
	on := at.Date()
	switch fact := e.Fact.(type) {
	case *RoomMoved:
		return f.move(actor, fact, at)
	case *RoomOwner:
		return r.nameOwner(f.sys, actor, fact, e)
	case *RoomPhotosErased:
		return r.erasePhotos(f.sys, actor, fact, on)
	case *CommuteStated:
		return r.stateCommute(actor, fact)
	case *RoomClaimed:
		return f.claim(e, actor, fact, on)
	case *RoomBlockAsked:
		return f.askToBlock(e, actor, fact, on)
	case *RoomWithheld:
		return f.withhold(e, actor, fact)
	case *RoomChecked:
		switch {
		case !fact.Until.IsZero() && !fact.Until.Valid():
			return Void, "invalid"
		case !r.MayAnswer(f.sys, actor, on):
			return Void, "not_allowed"
		}
		r.CheckedUntil = fact.Until
		return Applied, ""
	}
	if !r.MayChange(f.sys, actor, on) {
		return Void, "not_allowed"
	}
	switch fact := e.Fact.(type) {
	case *RoomRules:
		return r.setRules(e, actor, fact)
	case *RoomOffered:
		if r.OfferedAt.IsZero() {
			r.OfferedAt = at
		}
	case *RoomDeclared:
		return r.declare(fact.Declaration, on)
	case *RoomChanged:
		return f.change(e, actor, &fact.Facts, on)
	case *RecordEdited:
		return f.merger.judge(e)
	case *RoomPriced:
		if fact.Week <= 0 {
			return Void, "no_price"
		}
		if outcome, why := UnderCap(f.sys, fact.Cap, r.Facts.Area, fact.Week, on); outcome != Applied {
			f.unproven[fact.Week] = f.unproven[fact.Week] || outcome == Waiting
			return outcome, why
		}
		r.price(fact.Week, fact.Cap, e.Date())
		r.ConfirmedOn = max(r.ConfirmedOn, on)
	case *RoomReconfirmed:
		if !fact.On.Valid() || fact.On > on {
			return Void, "invalid"
		}
		r.ConfirmedOn = max(r.ConfirmedOn, fact.On)
	case *RoomPhotoAdded:
		return r.addPhoto(e.Ref, fact)
	case *RoomPhotoRemoved:
		return r.removePhoto(fact.Photo)
	}
	return Applied, ""
}

// change applies the values that the author edited. Host, organisation, supply and import key never change. A live
// listing must keep its guards, and the rent must be within the new area's cap.
func (f *roomFold) change(e *Entry, actor Actor, next *RoomFacts, on Date) (Outcome, string) {
	r := f.room
	if !next.Valid() {
		return Void, "invalid"
	}
	facts := next.Clone()
	was := &r.Facts
	facts.Host, facts.HostOrg, facts.Supply, facts.Import = was.Host, was.HostOrg, was.Supply, was.Import
	facts.Pending = was.Pending && next.Pending && next.Guards != AllGuards
	if r.State == RoomLive && !facts.Ready() {
		return Void, "guards"
	}
	if r.Week > 0 && facts.Area != was.Area {
		if outcome, why := UnderCap(f.sys, r.Cap, facts.Area, r.Week, on); outcome != Applied {
			return outcome, why
		}
	}
	if facts.Home != was.Home {
		r.HomeSince = e.Clock.Instant()
	}
	outcode := was.Outcode
	f.merger.begin(r.Text)
	r.Facts = mergeChange(&f.merger, e, actor.Person, r.Facts, facts, func(merged *RoomFacts) bool { return merged.takeRules(&facts) })
	r.Text, r.Merged = f.merger.result()
	if r.Facts.Outcode != outcode {
		r.Commutes = nil
	}
	if edit := f.merger.edits[e.Ref]; edit != nil && slices.Contains(edit.Fields, FieldHousehold) {
		r.HouseholdEdit = e.Ref
	}
	r.Sealed = append(r.Sealed, e.Ref)
	r.ConfirmedOn = max(r.ConfirmedOn, on)
	f.noteClaims()
	return Applied, ""
}

// move changes the listing's state. Only a coordinator may suspend a room or lift a suspension.
func (f *roomFold) move(actor Actor, fact *RoomMoved, at Instant) (Outcome, string) {
	r, on := f.room, at.Date()
	coordinator := actor.Roles.Has(RoleCoordinator)
	switch {
	case fact.To == RoomDraft || fact.To > RoomRetired:
		return Void, "invalid"
	case fact.To == RoomSuspended || r.State == RoomSuspended:
		if !coordinator {
			return Void, "not_allowed"
		}
	case !r.MayChange(f.sys, actor, on):
		return Void, "not_allowed"
	}
	if fact.To == RoomLive {
		switch {
		case r.Week == 0:
			return Void, "no_price"
		case !r.Facts.Ready():
			return Void, "guards"
		}
		r.ConfirmedOn = max(r.ConfirmedOn, on)
	}
	r.State, r.Reason = fact.To, fact.Reason
	r.pausedForHost, r.MovedAt, r.MovedBy = false, at, actor.Person
	return Applied, ""
}

// claim makes a member of the organisation the host of a room that an import brought.
func (f *roomFold) claim(e *Entry, actor Actor, fact *RoomClaimed, on Date) (Outcome, string) {
	r := f.room
	switch {
	case fact.Host.IsZero() || fact.Host != actor.Person || !actor.Roles.Has(RoleHost):
		return Void, "not_allowed"
	case !f.sys.Belongs(actor, r.Facts.HostOrg, on), r.Facts.Supply != SupplyHome:
		return Void, "not_allowed"
	case !r.Facts.Host.IsZero():
		return Void, "claimed"
	}
	r.Facts.Host, r.Facts.Home, r.ClaimedOn = fact.Host, fact.Home, e.Ref.Device
	r.Instant = InstantRules{} // the new host did not set these rules
	r.ConfirmedOn = max(r.ConfirmedOn, on)
	return Applied, ""
}

func (f *roomFold) askToBlock(e *Entry, actor Actor, fact *RoomBlockAsked, on Date) (Outcome, string) {
	r := f.room
	switch {
	case !r.MayChange(f.sys, actor, on):
		return Void, "not_allowed"
	case !validRanges(fact.Ranges):
		return Void, "invalid"
	case f.occ.answered[e.Ref]:
		return Applied, ""
	}
	r.Asks = append(r.Asks, Ask{Ref: e.Ref, Ranges: JoinRanges(fact.Ranges), Open: fact.Open})
	return Applied, ""
}

func (r *Room) price(week Pence, policy Ref, on Date) {
	r.Week, r.Cap, r.pricedOn = week, policy, append(r.pricedOn, on)
	r.Prices, r.PriceCaps = append(r.Prices, week), append(r.PriceCaps, policy)
}

// CapOf returns the policy version under which a rent was last set; ok is false for a rent that the room has never had.
func (r *Room) CapOf(week Pence) (policy Ref, ok bool) {
	for i, p := range slices.Backward(r.Prices) {
		if p == week {
			return r.PriceCaps[i], true
		}
	}
	return Ref{}, false
}

func (r *Room) addPhoto(ref Ref, fact *RoomPhotoAdded) (Outcome, string) {
	switch {
	case !fact.Valid():
		return Void, "invalid"
	case r.PhotoIndex(fact.Photo) >= 0:
		return Void, "born_already"
	case len(r.Photos) >= MaxPhotos:
		return Void, "full"
	}
	r.Photos = append(r.Photos, Photo{Blob: fact.Photo, Width: fact.Width, Height: fact.Height, Size: fact.Size, Text: ref})
	return Applied, ""
}

func (r *Room) removePhoto(id BlobID) (Outcome, string) {
	i := r.PhotoIndex(id)
	if i < 0 {
		return Void, "over"
	}
	r.Removed = append(r.Removed, r.Photos[i])
	if n := len(r.Removed); n > maxRemoved {
		r.Removed = slices.Clone(r.Removed[n-maxRemoved:])
	}
	r.Photos = slices.Delete(r.Photos, i, i+1)
	return Applied, ""
}

// PhotoIndex returns where a photo is in [Room.Photos], or -1.
func (r *Room) PhotoIndex(id BlobID) int {
	return slices.IndexFunc(r.Photos, func(p Photo) bool { return p.Blob == id })
}

// Clone returns a copy with its own list of the household's languages.
func (f *RoomFacts) Clone() RoomFacts {
	c := *f
	c.Household.Languages = slices.Clone(f.Household.Languages)
	return c
}
