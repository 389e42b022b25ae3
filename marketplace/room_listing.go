package marketplace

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
	case *KeeperHanded, *KeeperTaken:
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
	case *BookingConsented:
		f.consents[e.Ref] = e
		return Applied, "", false
	case *RoomRules:
		f.consents[e.Ref] = e
	case *RoomListed:
		return Void, "born_already", true
	case *RoomOwner:
	case *RoomChanged, *RecordEdited, *RoomPriced, *RoomMoved, *RoomReconfirmed, *RoomChecked, *RoomDeclared, *RoomClaimed, *RoomPhotoAdded, *RoomPhotoRemoved, *RoomBlockAsked:
	default:
		return Applied, "", false
	}
	actor, outcome, why := f.author(e)
	if outcome == Applied {
		outcome, why = f.changeListing(e, actor)
	} else if fact, ok := e.Fact.(*RoomPriced); ok && fact.Week > 0 {
		if under, _ := underCap(f.sys, fact.Cap, f.room.Facts.Area, fact.Week, e.Clock.Instant().Date()); under == Applied {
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
		f.room.Asks = append(f.room.Asks, Ask{Ref: e.Ref, Ranges: joinRanges(ranges), Open: open})
	}
	return f.keeperVerdict(e)
}

func (f *roomFold) changeListing(e *Entry, actor Actor) (Outcome, string) {
	r, at := f.room, e.Clock.Instant()
	on := at.Date()
	switch fact := e.Fact.(type) {
	case *RoomMoved:
		return f.move(actor, fact, on)
	case *RoomOwner:
		return r.nameOwner(f.sys, actor, fact, on)
	case *RoomClaimed:
		return f.claim(e, actor, fact, on)
	case *RoomBlockAsked:
		return f.askToBlock(e, actor, fact, on)
	case *RoomChecked:
		switch {
		case !fact.Until.IsZero() && !fact.Until.Valid():
			return Void, "invalid"
		case !r.mayAnswer(f.sys, actor, on):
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
		if outcome, why := underCap(f.sys, fact.Cap, r.Facts.Area, fact.Week, on); outcome != Applied {
			f.unproven[fact.Week] = f.unproven[fact.Week] || outcome == Waiting
			return outcome, why
		}
		r.price(fact.Week, fact.Cap)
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
	if !next.valid() {
		return Void, "invalid"
	}
	facts := next.clone()
	was := &r.Facts
	facts.Host, facts.HostOrg, facts.Supply, facts.Import = was.Host, was.HostOrg, was.Supply, was.Import
	facts.Pending = was.Pending && next.Pending && next.Guards != AllGuards
	if r.State == RoomLive && !facts.ready() {
		return Void, "guards"
	}
	if r.Week > 0 && facts.Area != was.Area {
		if outcome, why := underCap(f.sys, r.Cap, facts.Area, r.Week, on); outcome != Applied {
			return outcome, why
		}
	}
	if facts.Home != was.Home {
		r.HomeSince = e.Clock.Instant()
	}
	f.merger.begin(r.Text)
	r.Facts = mergeChange(&f.merger, e, actor.Person, r.Facts, facts, func(merged *RoomFacts) bool { return merged.takeRules(&facts) })
	r.Text, r.Merged = f.merger.result()
	r.Sealed = append(r.Sealed, e.Ref)
	r.ConfirmedOn = max(r.ConfirmedOn, on)
	return Applied, ""
}

// move changes the listing's state. Only a coordinator may suspend a room or lift a suspension.
func (f *roomFold) move(actor Actor, fact *RoomMoved, on Date) (Outcome, string) {
	r := f.room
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
		case !r.Facts.ready():
			return Void, "guards"
		}
		r.ConfirmedOn = max(r.ConfirmedOn, on)
	}
	r.State, r.Reason = fact.To, fact.Reason
	return Applied, ""
}

// claim makes a member of the organisation the host of a room that an import brought.
func (f *roomFold) claim(e *Entry, actor Actor, fact *RoomClaimed, on Date) (Outcome, string) {
	r := f.room
	switch {
	case fact.Host.IsZero() || fact.Host != actor.Person || !actor.Roles.Has(RoleHost):
		return Void, "not_allowed"
	case !f.sys.belongs(actor, r.Facts.HostOrg, on), r.Facts.Supply != SupplyHome:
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
	r.Asks = append(r.Asks, Ask{Ref: e.Ref, Ranges: joinRanges(fact.Ranges), Open: fact.Open})
	return Applied, ""
}

func (r *Room) price(week Pence, policy Ref) {
	r.Week, r.Cap = week, policy
	r.Prices, r.PriceCaps = append(r.Prices, week), append(r.PriceCaps, policy)
}

// capOf returns the policy version under which a rent was last set; ok is false for a rent that the room has never had.
func (r *Room) capOf(week Pence) (policy Ref, ok bool) {
	for i, p := range slices.Backward(r.Prices) {
		if p == week {
			return r.PriceCaps[i], true
		}
	}
	return Ref{}, false
}

func (r *Room) addPhoto(ref Ref, fact *RoomPhotoAdded) (Outcome, string) {
	switch {
	case !fact.valid():
		return Void, "invalid"
	case r.photo(fact.Photo) >= 0:
		return Void, "born_already"
	case len(r.Photos) >= MaxPhotos:
		return Void, "full"
	}
	r.Photos = append(r.Photos, Photo{Blob: fact.Photo, Width: fact.Width, Height: fact.Height, Size: fact.Size, Text: ref})
	return Applied, ""
}

func (r *Room) removePhoto(id BlobID) (Outcome, string) {
	i := r.photo(id)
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

func (r *Room) photo(id BlobID) int {
	return slices.IndexFunc(r.Photos, func(p Photo) bool { return p.Blob == id })
}

func (f *RoomFacts) clone() RoomFacts {
	c := *f
	c.Household.Languages = slices.Clone(f.Household.Languages)
	return c
}

// MoveRoom makes a listing live, paused or retired. A coordinator can also suspend it with a reason, and lifts a
// suspension by choosing another state.
type MoveRoom struct {
	Room   ID
	To     RoomState
	Reason Reason // of a suspension
}

// Decide implements [Command].
func (c MoveRoom) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor, now := v.System(), v.Actor(), InstantOf(v.Now())
	switch {
	case c.To == RoomDraft || c.To > RoomRetired:
		return nil, Errorf(Invalid, "Choose whether to publish, pause, retire or suspend the listing.").On("to")
	case c.To == RoomSuspended || r.State == RoomSuspended:
		if !actor.Roles.Has(RoleCoordinator) {
			return nil, Errorf(NotAllowed, "Only a coordinator can suspend a listing or lift a suspension. Ask your coordinator.")
		}
	default:
		if r, err = roomToChange(v, c.Room); err != nil {
			return nil, err
		}
	}
	if r.StateAt(now) == c.To {
		return nil, Errorf(Refused, "This listing’s status is already “%s”.", c.To.Label())
	}
	switch c.To {
	case RoomLive:
		if err := r.Facts.checkLive(r.Week); err != nil {
			return nil, err
		}
		if err := r.refuseOverdue(now.Date()); err != nil {
			return nil, err
		}
		if _, err := sys.checkRent(r.Week, &r.Facts, now.Date()); err != nil {
			return nil, err
		}
	case RoomRetired:
		for _, b := range r.Bookings {
			if b.StateAt(now).In(StateAccepted, StateConfirmed, StateArrived, StateConflict) {
				return nil, Errorf(Refused, "A guest has a booking from %s, so you cannot retire the room yet.", b.Dates).Instead(v,
					Way{Label: "Pause listing", Say: "Pause the listing to stop new requests.", Do: MoveRoom{Room: r.ID, To: RoomPaused}},
					Way{Label: "View booking", Say: "You can retire the room after the guest has left.", Open: true})
			}
		}
	case RoomDraft, RoomPaused, RoomSuspended, RoomLapsed:
	}
	fact := &RoomMoved{To: c.To}
	if c.To == RoomSuspended {
		fact.Reason = c.Reason
	}
	return []Draft{{Subject: r.ID, Fact: fact}}, nil
}

// ReconfirmRoom says that the listing is still true. It lasts six months.
type ReconfirmRoom struct {
	Room ID
}

// Decide implements [Command].
func (c ReconfirmRoom) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := r.refuseOverdue(DateOf(v.Now())); err != nil {
		return nil, err
	}
	return []Draft{{Subject: r.ID, Fact: &RoomReconfirmed{On: DateOf(v.Now())}}}, nil
}

// ClaimRoom makes the person the host of a room that an import brought.
type ClaimRoom struct {
	Room ID
	Home ID // the person's own; may be empty until it is added
}

// Decide implements [Command].
func (c ClaimRoom) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor, today := v.System(), v.Actor(), DateOf(v.Now())
	switch {
	case !r.Facts.Host.IsZero():
		return nil, Errorf(Refused, "This room already has a host. If the room is yours, ask your coordinator to suspend "+
			"this listing. Then list the room yourself.")
	case !r.Owner.IsZero() && r.Owner != actor.Person:
		return nil, Errorf(NotAllowed, "This room is listed for another host, so you cannot claim it. If it is yours, tell your recruitment lead.")
	case r.Facts.Supply != SupplyHome:
		return nil, Errorf(Refused, "This room belongs to %s and has no host, so there is nothing to claim.", OrgLabel(r.Facts.HostOrg))
	case !actor.Roles.Has(RoleHost):
		return nil, Errorf(NotAllowed, "You do not have the host role yet. Ask your Settle registrar (who manages access) "+
			"to add it.")
	case !sys.belongs(actor, r.Facts.HostOrg, today):
		return nil, Errorf(NotAllowed, "Only staff at %s can claim this room.", OrgLabel(r.Facts.HostOrg))
	}
	facts := r.Facts
	facts.Host, facts.Home = actor.Person, c.Home
	if err := facts.checkHome(v); err != nil {
		return nil, err
	}
	return []Draft{{Subject: r.ID, Fact: &RoomClaimed{Host: actor.Person, Home: c.Home}}}, nil
}

// until returns the last day on which all checks are valid, or zero if none expires. Alarm tests never expire, and an
// electrician's report counts only if one is needed.
func (s RoomSafety) until(report bool) (last Date) {
	if !s.NoGas && !s.Gas.IsZero() {
		last = afterRule(s.Gas, "gas_check_every")
	}
	if report && !s.Electrical.IsZero() {
		wiring := afterRule(s.Electrical, "electrical_check_every")
		last = min(cmp.Or(last, wiring), wiring)
	}
	return last
}

// checksDue drafts, on the host's device, the expiry date of safety checks that an older version entered without one.
func (r *Room) checksDue(v View) ([]Draft, error) {
	if r.Facts.Host.IsZero() || r.Facts.Host != v.Actor().Person || r.CheckedUntil > DateOf(v.Now())+CheckAhead {
		return nil, nil
	}
	opened, err := r.Opened(v.Opened)
	var s RoomSafety
	s.Gas, _ = ParseDate(opened[FieldGasSafety]) // zero where there is none
	s.Electrical, _ = ParseDate(opened[FieldElectrical])
	return checkedDrafts(r.ID, r.CheckedUntil, max(r.CheckedUntil, s.until(r.Facts.NeedsElectricalReport(r.Declared().Premises)))), err
}

// CheckAhead is how many days before a safety check expires its host gets a task.
const CheckAhead = 30

// checkedDrafts drafts a RoomChecked if the expiry date has changed.
func checkedDrafts(room ID, current, until Date) []Draft {
	if until == current {
		return nil
	}
	return []Draft{{Fact: &RoomChecked{Room: room, Until: until}}}
}

// ChecksOver reports whether a safety check of the room has run out.
func (r *Room) ChecksOver(today Date) bool { return !r.CheckedUntil.IsZero() && today > r.CheckedUntil }

// refuseOverdue refuses a room whose safety checks have expired.
func (r *Room) refuseOverdue(today Date) error {
	if !r.ChecksOver(today) {
		return nil
	}
	return Errorf(Refused, "This room’s gas check or electrician’s report expired on %s. "+
		"Enter the date of the new check or report to make the room available again.", r.CheckedUntil.Long()).On("gas check")
}
