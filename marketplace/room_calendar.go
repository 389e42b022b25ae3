package marketplace

import (
	"cmp"
	"slices"
)

// Block is a range of nights that is not free.
type Block struct {
	Range
}

// CalendarAct is what the keeper last did to the blocked nights, so that it can be undone.
type CalendarAct struct {
	Ref    Ref
	Asked  Ref // the request that it answered
	Ranges []Range
	Open   bool
}

// Ask is an unanswered request to the keeper to block or open nights.
type Ask struct {
	Ref    Ref
	Ranges []Range
	Open   bool
}

// horizon is how many days ahead FreeFrom searches.
const horizon = 730

// Busy returns every range of nights of the room that is blocked, held for a booking or asked for, in order.
func (r *Room) Busy(now Instant) []Busy {
	var busy []Busy
	for _, b := range r.Blocks {
		busy = append(busy, Busy{Range: b.Range})
	}
	for _, b := range r.Bookings {
		for _, nights := range b.Unheld() {
			busy = append(busy, Busy{Range: nights, Booking: b.ID, State: b.StateAt(now)})
		}
		switch state := b.StateAt(now); {
		case b.Held.Nights() > 0:
			busy = append(busy, Busy{Range: b.Held, Booking: b.ID, State: state})
		case state == StateRequested || state == StateConflict:
			busy = append(busy, Busy{Range: b.Dates, Booking: b.ID, State: state})
		}
	}
	slices.SortStableFunc(busy, func(a, b Busy) int {
		return cmp.Or(compareRanges(a.Range, b.Range), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	return busy
}

// taken returns every range of nights that is blocked or held, joined.
func (r *Room) taken() []Range {
	var taken []Range
	for _, b := range r.Blocks {
		taken = append(taken, b.Range)
	}
	for _, b := range r.Bookings {
		taken = append(taken, b.Held)
	}
	return joinRanges(taken)
}

// FreeRanges returns the ranges of nights within dates that nothing blocks or holds, in order.
func (r *Room) FreeRanges(within Range) []Range {
	if within.Nights() <= 0 {
		return nil
	}
	return subtractRanges([]Range{within}, r.taken())
}

// FreeFrom returns the first date, from today, on which the room is free for that many nights and for its minimum stay.
// ok is false if there is none within two years.
func (r *Room) FreeFrom(today Date, nights int) (from Date, ok bool) {
	for _, free := range r.FreeRanges(Range{today, today + horizon}) {
		if free.Nights() >= max(1, nights, r.Facts.MinNights) {
			return free.From, true
		}
	}
	return 0, false
}

// occupancy is a room's calendar, computed only from the keepers' logs in order of epoch and seq. It ignores clocks,
// and all entries of other devices except transfers. So late entries and revocations neither free nor take nights.
type occupancy struct {
	*succession
	blocks   []Range             // nights blocked for everyone, joined
	held     map[ID]Range        // nights that are held now, by booking
	nights   []heldNights        // the same, in order; no two overlap
	accepted map[ID][]*Entry     // the acceptances of each booking that was ever held
	promises map[heldNights]bool // the nights of each of them
	moved    map[ID]bool         // changes that moved nights
	after    map[Ref]Range       // the nights that a booking holds after each entry about it
	void     map[Ref]string      // entries without an effect, and why
	answered map[Ref]bool        // block requests that were answered
	claimed  map[Ref]*Entry      // acceptances of earlier keepers past the end of their epochs
	refused  map[Ref]bool        // of these, those whose nights are taken
	last     CalendarAct
}

// occupancyOf reads the keepers' entries among a room's.
func occupancyOf(sys *System, entries []*Entry, birth *Entry) *occupancy {
	o := &occupancy{
		succession: successionOf(sys, entries, birth),
		held:       map[ID]Range{}, accepted: map[ID][]*Entry{}, promises: map[heldNights]bool{}, moved: map[ID]bool{},
		after: map[Ref]Range{}, void: map[Ref]string{}, answered: map[Ref]bool{}, claimed: map[Ref]*Entry{}, refused: map[Ref]bool{},
	}
	logs := map[DeviceID][]*Entry{}
	for _, e := range entries {
		if e == nil {
			continue
		}
		if _, keeps := o.claimants[e.Ref.Device]; !keeps {
			continue
		}
		logs[e.Ref.Device] = append(logs[e.Ref.Device], e)
		if _, ok := e.Fact.(*KeeperAccepted); ok && o.claims(e.Ref) {
			o.claimed[e.Ref] = e
		}
	}
	for _, log := range logs {
		slices.SortStableFunc(log, func(a, b *Entry) int { return cmp.Compare(a.Ref.Seq, b.Ref.Seq) })
	}
	for i := range o.epochs {
		p := &o.epochs[i]
		log := logs[p.Keeper]
		first, _ := slices.BinarySearchFunc(log, p.from, func(e *Entry, from uint64) int {
			if e.Ref.Seq <= from {
				return -1
			}
			return 1
		})
		for _, e := range log[first:] {
			if e.Ref.Seq > p.to {
				break
			}
			if why := o.apply(e); why != "" {
				o.void[e.Ref] = why
			}
		}
	}
	return o
}

// apply applies a keeper's entry. It returns why the entry is void, or "" if it is valid or not about the calendar.
func (o *occupancy) apply(e *Entry) (why string) {
	switch fact := e.Fact.(type) {
	case *KeeperBlocked:
		return o.block(e.Ref, fact.Ranges, fact.Asked, false)
	case *KeeperOpened:
		return o.block(e.Ref, fact.Ranges, fact.Asked, true)
	case *KeeperAccepted:
		return o.accept(e, fact)
	case *KeeperReleased:
		return o.release(e.Ref, fact)
	case *KeeperChanged:
		return o.change(e.Ref, fact)
	case *KeeperAdopted:
		return o.adopt(e.Ref, fact)
	case *BookingConflicted:
		return o.refuse(fact)
	}
	return ""
}

// block blocks or opens nights. Nights held for a booking can be blocked too, and stay blocked after their release.
func (o *occupancy) block(ref Ref, ranges []Range, asked Ref, open bool) (why string) {
	if !asked.IsZero() {
		o.answered[asked] = true
	}
	if !validRanges(ranges) {
		return "invalid"
	}
	joined := joinRanges(ranges)
	// Rewrite only the nearby ranges, because a calendar can have very many.
	first, past := o.blockIndex(joined[0].From), o.blockIndex(joined[len(joined)-1].To+1)
	near := slices.Clone(o.blocks[first:min(past+1, len(o.blocks))])
	last := first + len(near)
	if open {
		near = subtractRanges(near, joined)
	} else {
		near = joinRanges(append(near, joined...))
	}
	o.blocks = slices.Replace(o.blocks, first, last, near...)
	o.last = CalendarAct{Ref: ref, Asked: asked, Ranges: joined, Open: open}
	return ""
}

func (o *occupancy) accept(e *Entry, fact *KeeperAccepted) (why string) {
	_, held := o.held[fact.Booking]
	switch {
	case fact.Booking.IsZero() || !fact.Dates.Valid() || !fact.Deadline.Valid() || fact.Via > ViaRules:
		return "invalid"
	case held:
		return "answered"
	case !o.free(fact.Dates, fact.Booking):
		return "not_free"
	}
	o.accepted[fact.Booking] = append(o.accepted[fact.Booking], e)
	o.promises[heldNights{fact.Dates, fact.Booking}] = true
	o.hold(fact.Booking, fact.Dates)
	o.after[e.Ref] = fact.Dates
	return ""
}

// adopt holds the nights that an earlier keeper accepted.
func (o *occupancy) adopt(ref Ref, fact *KeeperAdopted) (why string) {
	e, ok := o.claimed[fact.Accepted]
	_, held := o.held[fact.Booking]
	switch {
	case !ok:
		return "not_claimed"
	case e.Fact.(*KeeperAccepted).Booking != fact.Booking || e.Fact.(*KeeperAccepted).Dates != fact.Dates:
		return "other_dates"
	case held || o.refused[fact.Accepted]:
		return "answered"
	}
	if why := o.accept(e, e.Fact.(*KeeperAccepted)); why != "" {
		return why
	}
	o.after[ref] = fact.Dates
	return ""
}

// refuse answers an earlier keeper's acceptance whose nights are taken.
func (o *occupancy) refuse(fact *BookingConflicted) (why string) {
	e, ok := o.claimed[fact.Accepted]
	_, adopted := o.after[fact.Accepted]
	switch {
	case !ok || e.Fact.(*KeeperAccepted).Booking != fact.Booking:
		return "not_claimed"
	case adopted || o.refused[fact.Accepted]:
		return "answered"
	}
	o.refused[fact.Accepted] = true
	return ""
}

func (o *occupancy) release(ref Ref, fact *KeeperReleased) (why string) {
	held, ok := o.held[fact.Booking]
	switch {
	case !ok:
		return "not_held"
	case fact.From <= held.From:
		o.hold(fact.Booking, Range{})
		return ""
	case fact.From >= held.To:
		return "not_held"
	}
	held.To = fact.From
	o.hold(fact.Booking, held)
	o.after[ref] = held
	return ""
}

func (o *occupancy) change(ref Ref, fact *KeeperChanged) (why string) {
	_, ok := o.held[fact.Booking]
	switch {
	case !fact.Dates.Valid() || fact.Change.IsZero():
		return "invalid"
	case !ok:
		return "not_held"
	case o.moved[fact.Change]:
		return "answered"
	case !o.free(fact.Dates, fact.Booking):
		return "not_free"
	}
	o.moved[fact.Change] = true
	o.hold(fact.Booking, fact.Dates)
	o.after[ref] = fact.Dates
	return ""
}

// heldNights is the nights of one booking.
type heldNights struct {
	Range
	booking ID
}

// hold sets the nights that a booking holds; an empty range is none.
func (o *occupancy) hold(booking ID, nights Range) {
	if was, ok := o.held[booking]; ok {
		delete(o.held, booking)
		o.nights = slices.Delete(o.nights, o.heldIndex(was.From), o.heldIndex(was.From)+1)
	}
	if nights.Nights() > 0 {
		o.held[booking] = nights
		o.nights = slices.Insert(o.nights, o.heldIndex(nights.From), heldNights{nights, booking})
	}
}

// heldIndex returns the index of the first held range that starts on or after from.
func (o *occupancy) heldIndex(from Date) int {
	i, _ := slices.BinarySearchFunc(o.nights, from, func(h heldNights, d Date) int { return cmp.Compare(h.From, d) })
	return i
}

// blockIndex returns the index of the first blocked range that ends on or after until.
func (o *occupancy) blockIndex(until Date) int {
	i, _ := slices.BinarySearchFunc(o.blocks, until, func(b Range, d Date) int { return cmp.Compare(b.To, d) })
	return i
}

// free reports whether no night in dates is blocked or held for another booking.
func (o *occupancy) free(dates Range, but ID) bool {
	if i := o.blockIndex(dates.From + 1); i < len(o.blocks) && o.blocks[i].From < dates.To {
		return false
	}
	for i := max(0, o.heldIndex(dates.From)-1); i < len(o.nights) && o.nights[i].From < dates.To; i++ {
		if o.nights[i].booking != but && o.nights[i].Overlaps(dates) {
			return false
		}
	}
	return true
}

// promised reports whether the keeper ever accepted the booking for these nights.
func (o *occupancy) promised(booking ID, dates Range) bool {
	return o.promises[heldNights{dates, booking}]
}

// BlockDates blocks nights of a room's calendar. On the device that keeps the calendar it takes effect at once;
// elsewhere it asks that device. Nights that are blocked already are left as they are.
type BlockDates struct {
	Room   ID
	Ranges []Range
}

// Decide implements [Command].
func (c BlockDates) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := checkRanges(c.Ranges); err != nil {
		return nil, err
	}
	ranges := subtractRanges(joinRanges(c.Ranges), r.blocked())
	for _, b := range r.Bookings {
		if b.Held.Nights() > 0 && overlapsAny(ranges, b.Held) {
			return nil, Errorf(NotFree, "A guest has a booking from %s. Choose other dates, or end that booking first.", b.Held).On("dates")
		}
	}
	return r.calendarDrafts(v, ranges, false), nil
}

// OpenDates opens blocked nights. It frees the nights of a lost request, but never those of a booking.
type OpenDates struct {
	Room   ID
	Ranges []Range
}

// Decide implements [Command].
func (c OpenDates) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := checkRanges(c.Ranges); err != nil {
		return nil, err
	}
	asked := joinRanges(c.Ranges)
	ranges := subtractRanges(asked, subtractRanges(asked, r.blocked()))
	lost, late := r.lostIn(v, ranges)
	if late.Nights() > 0 {
		return nil, errLate(late)
	}
	drafts := r.calendarDrafts(v, ranges, true)
	if r.keptBy(v.Actor().Device) {
		drafts = append(r.releaseLost(lost, ranges), drafts...)
	}
	return drafts, nil
}

// undoDates undoes what BlockDates or OpenDates did to the calendar, as long as it was the last thing done to it.
type undoDates struct {
	room ID
	act  Ref
}

// Decide implements [Command].
func (c undoDates) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.room)
	if err != nil {
		return nil, err
	}
	if last := r.LastAct; last.Ref == c.act || last.Asked == c.act {
		return r.calendarDrafts(v, last.Ranges, !last.Open), nil
	}
	for _, a := range r.Asks {
		if a.Ref == c.act {
			return r.calendarDrafts(v, a.Ranges, !a.Open), nil
		}
	}
	return nil, Errorf(Changed, "You cannot undo this because the calendar has changed since then. "+
		"Correct the dates in the calendar yourself.")
}

// calendarDrafts drafts the entry that blocks or opens nights, or asks the keeper to. It returns nil for no nights.
func (r *Room) calendarDrafts(v View, ranges []Range, open bool) []Draft {
	if len(ranges) == 0 {
		return nil
	}
	ranges = splitRanges(ranges)
	d := Draft{Subject: r.ID}
	switch {
	case !r.keptBy(v.Actor().Device):
		d.Fact = &RoomBlockAsked{Ranges: ranges, Open: open}
	case open:
		d.Fact = &KeeperOpened{Ranges: ranges}
	default:
		d.Fact = &KeeperBlocked{Ranges: ranges}
	}
	return []Draft{d}
}

// keptBy reports whether the device decides on the room's nights now.
func (r *Room) keptBy(device DeviceID) bool { return device == r.Keeper && r.Kept.Begun }

// blocked returns the nights blocked by the keeper.
func (r *Room) blocked() []Range {
	blocked := make([]Range, len(r.Blocks))
	for i, b := range r.Blocks {
		blocked[i] = b.Range
	}
	return blocked
}

// maxRanges bounds the ranges of one entry, which holds at most 64 KiB.
const maxRanges = 2000

func checkRanges(ranges []Range) error {
	if len(ranges) == 0 {
		return Errorf(Invalid, "Select the nights first.").On("dates")
	}
	if len(ranges) > maxRanges {
		return Errorf(Invalid, "You can only change 2,000 date ranges at a time, and you entered %s. "+
			"Split them into smaller groups.", thousands(len(ranges))).On("dates")
	}
	for _, r := range ranges {
		if err := checkDates(r); err != nil {
			return err
		}
	}
	return nil
}

// checkDates says what is wrong with a first and last date.
func checkDates(r Range) error {
	switch {
	case !r.From.Valid() || !r.To.Valid():
		return Errorf(Invalid, "Enter the first night and the leaving date.").On("dates")
	case r.To <= r.From:
		return Errorf(Invalid, "The leaving date (%s) must be after the first night (%s).", r.To.Long(), r.From.Long()).On("dates")
	case !r.Valid():
		return Errorf(Invalid, "You can choose up to 1,200 nights at a time. The dates you entered (%s) cover %s nights.", r, thousands(r.Nights())).On("dates")
	}
	return nil
}
