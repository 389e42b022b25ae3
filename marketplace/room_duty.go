package marketplace

import "settle.example/settle/internal/fit"

// Duties returns the entries that this device must write for the room now: as its keeper, under the host's rules, or
// for its host. Folding them may make more duties due.
func (r *Room) Duties(v View) ([]Draft, error) {
	device := v.Actor().Device
	if inherits(v, r.Keeper) {
		return HandKeeper{Room: r.ID, To: device}.Decide(v)
	}
	if device == r.Keeper && !r.Kept.Begun && !r.Kept.mayBegin(v) {
		return nil, nil
	}
	if device == r.Keeper && r.Kept.Begun {
		if due := r.lostDue(v); len(due) > 0 {
			return due, nil
		}
	}
	if due := r.KeeperDuties(device, InstantOf(v.Now())); len(due) > 0 {
		if err := r.holdAgreed(v, due); err != nil {
			return nil, err
		}
		due, err := r.sparingTwins(v, due)
		return r.keptAlive(v, due), err
	}
	if due, err := r.fallbackDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if device == r.Keeper {
		if due, err := r.instantDue(v); err != nil || len(due) > 0 {
			return due, err
		}
	}
	if due, err := r.takeOverDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := r.agreedDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := r.sleptDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := r.ownRoomDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := r.checksDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	home, err := r.homeDue(v) // it does not fold the room again, so the briefs cannot wait for another round
	if err != nil {
		return nil, err
	}
	if briefs, err := r.briefsDue(v); err != nil || len(home)+len(briefs) > 0 {
		return append(home, briefs...), err
	}
	if due, err := r.wayInDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	return r.nodeDue(v), nil
}

// owesWayIn reports whether the actor must still send the access details. That is the host's duty or, for a room
// without one, that of the person who consented.
func (r *Room) owesWayIn(sys *System, b *Booking, actor Actor) bool {
	if !b.promised() || !b.WayIn.IsZero() {
		return false
	}
	who := r.Facts.Host
	if who.IsZero() {
		who = b.AcceptedBy
	}
	if who.IsZero() || who != actor.Person {
		return false
	}
	source := b.Accepted
	if b.Via != ViaRules && !b.Consent.IsZero() {
		source = b.Consent // the keeper's acceptance adds no details to it
	}
	d := sys.Devices[source.Device]
	return d == nil || d.Person != who
}

// KeeperDuties returns the entries that are due if the device keeps the room's calendar. In order, they start its
// epoch, release the nights of ended bookings, answer claims, answer block requests, undone departures, consents
// and agreed changes, and hand the calendar to a host who claimed the room. While the room has unreadable entries, it
// takes no nights.
func (r *Room) KeeperDuties(device DeviceID, now Instant) []Draft {
	if device != r.Keeper {
		return nil
	}
	if !r.Kept.Begun {
		return []Draft{{Subject: r.ID, Fact: &KeeperBegan{Opened: r.Kept.Opened}}}
	}
	var due []Draft
	for _, b := range r.Bookings {
		if d, ok := b.releaseDue(); ok {
			due = append(due, r.blockDue(b, now.Date())...)
			due = append(due, Draft{Subject: r.ID, Fact: d})
		}
	}
	if len(due) > 0 || r.NeedsNewer {
		return due // fold the releases before checking what is free
	}
	for _, b := range r.Bookings {
		if answer, ok := r.claimDue(b); ok { // claims go before newer requests, one at a time
			return []Draft{{Subject: r.ID, Fact: answer}}
		}
	}
	for _, a := range r.Asks {
		var answer Fact = &KeeperBlocked{Ranges: splitRanges(a.Ranges), Asked: a.Ref}
		if a.Open {
			answer = &KeeperOpened{Ranges: splitRanges(a.Ranges), Asked: a.Ref}
		}
		due = append(due, Draft{Subject: r.ID, Fact: answer})
	}
	if len(due) > 0 {
		return due
	}
	for _, b := range r.Bookings {
		if answer, ok := r.undoDue(b, now); ok { // a guest who never left goes before a new one
			return []Draft{answer}
		}
	}
	for _, b := range r.Bookings {
		// One at a time, because each may take nights that the next one wants.
		if answer := r.answerDue(b, now); answer != nil {
			return []Draft{{Subject: r.ID, Fact: answer}}
		}
	}
	return r.handDue()
}

// handDue hands the calendar of a room that was imported for its host to the device on which they claimed it. Leads may
// have covered for each other until then.
func (r *Room) handDue() []Draft {
	withLeads := r.Epoch <= 1 || r.Kept.covered && !r.Kept.givenAway
	if !withLeads || r.ClaimedOn.IsZero() || r.ClaimedOn == r.Keeper {
		return nil
	}
	return []Draft{{Subject: r.ID, Fact: &KeeperHanded{To: r.ClaimedOn, Ends: r.Kept.Opened}}}
}

// releaseDue returns the release of nights that the booking no longer needs.
func (b *Booking) releaseDue() (Fact, bool) {
	from, ended := b.ended()
	if !ended || b.Held.Nights() <= 0 || from >= b.Held.To {
		return nil, false
	}
	return &KeeperReleased{Booking: b.ID, From: from, Reason: b.Reason.Plain()}, true
}

// blockDue blocks the nights that a host's side cancelled because they are not available. It goes with their release, so
// no computer sees them as free, whichever one cancelled.
func (r *Room) blockDue(b *Booking, today Date) []Draft {
	nights := Range{max(b.Held.From, today), b.Held.To}
	if !b.blocksNights() || nights.Nights() <= 0 {
		return nil
	}
	return []Draft{{Subject: r.ID, Fact: &KeeperBlocked{Ranges: []Range{nights}}}}
}

func (b *Booking) blocksNights() bool {
	return b.State == StateCancelled && b.By == SideHost && b.Reason == ReasonDatesNoLongerFree && b.Corrected.ReinstatedAs.IsZero()
}

// answerDue answers a consent or an agreed change that waits for the keeper. It declines a consent whose nights are
// taken. It logs a change even then: the fold marks it as not free, so that both sides see the failure.
func (r *Room) answerDue(b *Booking, now Instant) Fact {
	if b.waits {
		return nil // already accepted; that takes effect when its dependencies arrive
	}
	if b.State == StateRequested && !b.Consent.IsZero() && b.AcceptedAt.IsZero() {
		if !r.freeBut(b.Facts.Dates, b.ID) { // its own guest may be there already
			return &BookingDeclined{Booking: b.ID, Reason: ReasonDatesNoLongerFree}
		}
		by := b.ConsentBy
		if b.Via == ViaPhone && !r.Facts.Host.IsZero() {
			by = r.Facts.Host
		}
		return &KeeperAccepted{
			Booking: b.ID, By: by, Via: b.Via, Consent: b.Consent,
			Deadline: r.confirmBy(b, now), Dates: b.Facts.Dates,
		}
	}
	if !b.promised() || b.Held.Nights() <= 0 {
		return nil
	}
	for _, c := range b.Changes {
		if c.State == ChangeAgreed {
			return &KeeperChanged{Change: c.ID, Booking: b.ID, Dates: c.Facts.Dates}
		}
	}
	return nil
}

// claimDue returns the keeper's answer to a claim: the nights are held where they are free.
func (r *Room) claimDue(b *Booking) (Fact, bool) {
	if b.State != StateRequested || b.Claim.IsZero() || b.waits {
		return nil, false
	}
	if r.freeBut(b.Facts.Dates, b.ID) {
		return &KeeperAdopted{Booking: b.ID, Accepted: b.Claim, Dates: b.Facts.Dates}, true
	}
	return &BookingConflicted{Booking: b.ID, Accepted: b.Claim}, true
}

// instantDue drafts acceptances for the requests that the current rules cover. The others wait for the host.
func (r *Room) instantDue(v View) ([]Draft, error) {
	now := InstantOf(v.Now())
	if !r.Instant.On || r.NeedsNewer {
		return nil, nil
	}
	by := r.Facts.Host
	if by.IsZero() {
		by = r.Instant.By
	}
	var due []Draft
	var taken []Range // by the earlier drafts in due
	people := 0       // likewise
	for _, b := range r.Bookings {
		if !r.instant(v.System(), b, now) || overlapsAny(taken, r.Instant.around(b.Facts.Dates)) {
			continue
		}
		placement := r.placing(b, b.Facts.Dates)
		if err := placement.read(v, fit.Lodgers|fit.SameBed); err != nil {
			return nil, err
		}
		// A stop is ignored, because the host would notice that their rules no longer work.
		if placement.Lodgers += people; placement.Check(fit.Refuse&^fit.Stopped) != 0 {
			continue
		}
		private, err := r.wayIn(v, b.Facts.GuestOrg)
		if err != nil {
			return nil, err
		}
		taken, people = append(taken, r.Instant.around(b.Facts.Dates)), people+len(b.Facts.People)
		due = append(due, Draft{
			Subject: r.ID, Private: private, DeleteAfter: min(b.Facts.Dates.To+BookingKept, MaxDate),
			Fact: &KeeperAccepted{
				Booking: b.ID, By: by, Via: ViaRules, Consent: r.Instant.Ref,
				Deadline: answerBy(now, b.Facts.Dates.From), Dates: b.Facts.Dates,
			},
		})
	}
	return due, nil
}

// instant reports whether the rules in force cover a request now.
func (r *Room) instant(sys *System, b *Booking, now Instant) bool {
	rules, today := &r.Instant, now.Date()
	switch {
	case b.State != StateRequested || b.StateAt(now) != StateRequested || !b.Consent.IsZero() || b.waits:
		return false
	case !rules.allow(b.Facts.Dates), b.Facts.Dates.From < today+Date(rules.NoticeDays), b.Facts.Dates.From < today:
		return false
	case rules.For == InstantOwn && sys.OrgOn(b.Facts.GuestOrg, today) != sys.OrgOn(r.Facts.HostOrg, today):
		return false
	case b.Facts.Week != r.Week: // the rent has changed since it was asked for
		return false
	}
	return r.freeAround(b)
}

// around returns the dates with the rules' gap on both sides.
func (i *InstantRules) around(dates Range) Range {
	return Range{dates.From - Date(i.GapDays), dates.To + Date(i.GapDays)}
}

// freeAround reports whether the rules' gap to other guests is kept.
func (r *Room) freeAround(b *Booking) bool {
	wide := r.Instant.around(b.Facts.Dates)
	for _, o := range r.Bookings {
		if o != b && o.Held.Nights() > 0 && o.Held.Overlaps(wide) {
			return false
		}
	}
	return true
}

// SetInstantRules sets the rules for instant acceptance. The keeper then accepts matching requests, including those
// already waiting. The host may do it or, for a room without one, its organisation.
type SetInstantRules struct {
	Room ID
	RoomRules
}

// Decide implements [Command].
func (c SetInstantRules) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	rules := c.RoomRules
	if !rules.On {
		rules = RoomRules{}
	}
	if err := rules.check(r); err != nil {
		return nil, err
	}
	if rules == r.Instant.RoomRules {
		return nil, nil
	}
	return []Draft{{Subject: r.ID, Fact: &rules}}, nil
}

// check says what is wrong with the rules of a room.
func (f *RoomRules) check(r *Room) error {
	switch {
	case !f.On:
		return nil
	case f.MinNights < 0 || f.MinNights > maxNights || f.MaxNights < 0 || f.MaxNights > maxNights:
		return Errorf(Invalid, "Enter a number of nights from 1 to %s, or leave it empty.", thousands(maxNights)).On("nights")
	case f.MaxNights > 0 && f.MinNights > f.MaxNights:
		return Errorf(Invalid, "The minimum number of nights (%d) cannot be more than the maximum (%d). Change one of them.", f.MinNights, f.MaxNights).On("nights")
	case f.NoticeDays < 0 || f.NoticeDays > maxNoticeDays:
		return Errorf(Invalid, "Enter a notice period from 0 to %d days.", maxNoticeDays).On("notice")
	case f.GapDays < 0 || f.GapDays > maxNoticeDays:
		return Errorf(Invalid, "Enter the number of days between guests, from 0 to %d.", maxNoticeDays).On("gap")
	case f.For > InstantAny:
		return Errorf(Invalid, "Select which guests to accept automatically.").On("for")
	case f.MaxNights > 0 && f.MaxNights < r.Facts.MinNights:
		return Errorf(Invalid, "This room’s minimum stay is %s, so no request would be accepted automatically. Enter a longer stay.", count(r.Facts.MinNights, "night")).On("nights")
	case r.Facts.MaxNights > 0 && f.MinNights > r.Facts.MaxNights:
		return Errorf(Invalid, "This room’s maximum stay is %s, so no request would be accepted automatically. "+
			"Enter a shorter stay.", count(r.Facts.MaxNights, "night")).On("nights")
	}
	return nil
}

// Undo implements [Undoable]. It switches the rules off, which is always safe.
func (c SetInstantRules) Undo(Receipt) (Command, bool) {
	if !c.On {
		return nil, false
	}
	return SetInstantRules{Room: c.Room}, true
}

// Label describes the rules: "At once for guests of the host’s organisation, 7 to 28 nights, 14 days of notice".
func (f RoomRules) Label() string {
	if !f.On {
		return "The host accepts or declines each request"
	}
	said := "Requests are accepted automatically for guests from the host’s organisation"
	if f.For == InstantAny {
		said = "Requests are accepted automatically for guests from any organisation"
	}
	switch {
	case f.MinNights > 0 && f.MaxNights > 0:
		said += ", for stays of " + thousands(f.MinNights) + " to " + count(f.MaxNights, "night")
	case f.MinNights > 0:
		said += ", for stays of " + count(f.MinNights, "night") + " or more"
	case f.MaxNights > 0:
		said += ", for stays of up to " + count(f.MaxNights, "night")
	}
	if f.NoticeDays > 0 {
		said += ", if requested at least " + count(f.NoticeDays, "day") + " in advance"
	}
	if f.GapDays > 0 {
		said += ", with " + count(f.GapDays, "day") + " between guests"
	}
	return said
}
