package marketplace

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// RightToRent is the combined status of a booking's checks, for all adults.
type RightToRent struct {
	Needed bool
	From   Date // the window opens
	By     Date // when the first adult without a check moves in
	Seen   bool // every adult has a check that counts
	SeenOn Date // the latest
	SeenBy ID
	Due    bool // a check is to be made now
	DueBy  Date // the first night, or the day of a follow-up; zero where none is due
}

// AdultCheck is the status of one adult's right to rent check.
type AdultCheck struct {
	RentCheck      // On is zero where none is recorded
	Counts    bool // it was not made too early for the first night as it is now
	FollowUp  Date // the next is due before this day; zero where permission has no end
	DueBy     Date // set from the opening of the window for a check that is missing
}

// RightToRentWindow returns how many days before a check is due its window opens.
func RightToRentWindow(on Date) Date { return Date(RuleOn("right_to_rent_window", on).Number) }

// movesIn takes an adult who is on no list to come with the first guest.
func (b *Booking) movesIn(adult int) Date {
	if adult > len(b.Facts.People) {
		return b.Days().MovesIn
	}
	return b.DaysFor(b.Facts.People[adult-1]).MovesIn
}

// AdultChecks returns the status of each adult's check. Before [Booking.OpenChecks], it treats every permission as
// time-limited.
func (b *Booking) AdultChecks(today Date) []AdultCheck {
	window := RightToRentWindow(today)
	all := make([]AdultCheck, b.Adults())
	for i := range all {
		c, first := AdultCheck{RentCheck: b.checkOf(i + 1)}, b.movesIn(i+1)
		limited := c.Permission != permissionUnlimited
		c.Counts = !c.On.IsZero() && (!limited || c.On >= cmp.Or(c.movedIn, first)-window)
		if c.Counts && limited {
			ends, _ := ParseDate(c.Permission) // zero where it was not said
			c.FollowUp = max(ends, afterRule(c.On, "right_to_rent_follow_up"))
		}
		switch {
		case !c.Counts && today >= first-window:
			c.DueBy = first
		case !c.FollowUp.IsZero() && c.FollowUp < b.Dates.To && today >= c.FollowUp-window:
			c.DueBy = c.FollowUp
		}
		all[i] = c
	}
	return slices.DeleteFunc(all, func(c AdultCheck) bool { return !b.HasAdult(c.Adult) })
}

// NextAdult returns the adult whose check is most needed, from 1.
func (b *Booking) NextAdult(today Date) int {
	all := b.AdultChecks(today)
	next := AdultCheck{RentCheck: RentCheck{Adult: all[0].Adult}}
	for _, c := range all {
		if c.On.IsZero() {
			return c.Adult
		}
		if !c.DueBy.IsZero() && (next.DueBy.IsZero() || c.DueBy < next.DueBy) {
			next = c
		}
	}
	return next.Adult
}

// RightToRent returns the current status of a booking's checks.
func (r *Room) RightToRent(b *Booking, now Instant) RightToRent {
	all := RightToRent{Needed: r.NeedsRightToRent(b), Seen: true}
	state := b.StateAt(now)
	open := all.Needed && (state == StateAccepted || state == StateConfirmed || state == StateArrived)
	for _, c := range b.AdultChecks(now.Date()) {
		if first := b.movesIn(c.Adult); !c.Counts {
			all.Seen, all.By = false, min(first, cmp.Or(all.By, first))
		}
		if c.On > all.SeenOn {
			all.SeenOn, all.SeenBy = c.On, c.By
		}
		if open && !c.DueBy.IsZero() && (!all.Due || c.DueBy < all.DueBy) {
			all.Due, all.DueBy = true, c.DueBy
		}
	}
	all.By = cmp.Or(all.By, b.Days().MovesIn)
	all.From = all.By - RightToRentWindow(now.Date())
	return all
}

// NeedsRightToRent returns false for a student hall, and for a room that an employer provides to its own staff. A
// university's room is taken for a hall until it says otherwise.
func (r *Room) NeedsRightToRent(b *Booking) bool {
	if p := r.Declared().Premises; r.Facts.Supply == SupplyUniversity && (p == StudentHall || p == PremisesUnknown) {
		return false
	}
	return r.Facts.Supply == SupplyHome || r.Facts.HostOrg != b.Facts.GuestOrg
}

// RightToRentNote returns what a person is told about the checks for a booking.
func (r *Room) RightToRentNote(b *Booking, now Instant) string {
	c, today := r.RightToRent(b, now), now.Date()
	if !c.Needed {
		return r.exemption() + " " + RuleText(today, "right_to_rent_exempt")
	}
	if c.Seen && c.Due {
		return "A follow-up check is due before " + c.DueBy.Long() + ". " + RuleText(today, "right_to_rent_again")
	}
	if c.Seen {
		keep := afterRule(cmp.Or(b.LeftOn, b.Dates.To), "right_to_rent_keep_record")
		return "The right to rent check was done on " + c.SeenOn.Long() + ". The host must keep a dated copy until " + keep.Long() +
			". Settle does not store any documents."
	}
	note := "The right to rent check can be done from " + c.From.Long() + ", " + RuleOn("right_to_rent_window", today).String() +
		" before the first night. It can only be done earlier for someone with an unlimited right to rent."
	switch {
	case c.Due && today >= c.By:
		note = "The right to rent check was due before the first night (" + c.By.Long() + "). Do it now and record the date."
	case c.Due:
		note = "Do the right to rent check now. It must be done before the first night (" + c.By.Long() + ")."
	}
	if len(b.RightToRent) > 0 && len(b.Checks) == 0 {
		note += " A recruitment lead’s right to rent check has been recorded, but it does not give the host legal protection."
	}
	return note
}

func (r *Room) exemption() string {
	switch {
	case r.Declared().Premises == StudentHall:
		return "No right to rent check is needed because student accommodation is exempt."
	case r.Facts.Supply == SupplyUniversity && r.Declared().Premises == PremisesUnknown:
		return "No right to rent check is needed if this is a hall where mainly students live, because student " +
			"accommodation is exempt. For other university housing, a check may be needed. Ask the university which type this is."
	}
	return "No right to rent check is needed because accommodation that an employer provides with a job is exempt."
}

// AdultName returns what an adult is called, given the names of the party.
func (b *Booking) AdultName(adult int, names []string) string {
	if len(names) == len(b.Facts.People) && adult <= len(names) {
		return names[adult-1]
	}
	return "Adult " + strconv.Itoa(adult)
}

// AdultNotes describes the status of each adult's check in one line.
func (b *Booking) AdultNotes(names []string, today Date) []string {
	var notes []string
	for _, c := range b.AdultChecks(today) {
		note := []string{b.AdultName(c.Adult, names) + ":", "checked by " + c.maker() + " on " + c.On.Long() + "."}
		switch {
		case c.On.IsZero():
			note[1] = "not checked yet."
		case !c.Counts:
			note = append(note, "This check was done too early for a stay starting on "+b.movesIn(c.Adult).Long()+
				". Do it again, unless they have an unlimited right to rent.")
		case !c.FollowUp.IsZero() && c.FollowUp < b.Dates.To:
			note = append(note, "A follow-up check is due before "+c.FollowUp.Long()+".")
		}
		notes = append(notes, strings.Join(note, " "))
	}
	return notes
}

// These are as long as a date, so that the length of a seal reveals nothing.
const (
	permissionUnlimited = "indefinite"
	permissionUnsaid    = "not stated"
)

// OpenChecks adds the readable sealed fields to the booking's checks.
func (b *Booking) OpenChecks(open func(Ref) (map[Field]string, error)) error {
	b.Checks = slices.Clone(b.Checks)
	for i := range b.Checks {
		fields, err := open(b.Checks[i].Ref)
		if err != nil {
			return err
		}
		b.Checks[i].Permission = fields[FieldPermission]
	}
	return nil
}

// OldestCheck returns the earliest day among the checks that count; zero while an adult has none.
func (b *Booking) OldestCheck() Date {
	oldest := MaxDate
	for i := range b.Adults() {
		if b.HasAdult(i + 1) {
			oldest = min(oldest, b.checkOf(i+1).On)
		}
	}
	return oldest
}

func (b *Booking) checkOf(adult int) RentCheck {
	for _, c := range slices.Backward(b.Checks) {
		if c.Adult == adult {
			return c
		}
	}
	return RentCheck{Adult: adult}
}

// RecordRightToRent records a right to rent check of one adult, never a document. It covers the host where they or their
// agent made it; what anybody else saw is only noted.
type RecordRightToRent struct {
	Booking ID
	On      Date // zero is today
	By      ID   // who saw it: the actor (zero) or the host

	ByHost    bool // the host made it, also one who is not in Settle
	ByAgent   bool // an agent made it who took that on in writing
	Adult     int  // from 1, the party first; zero is the next that needs one
	Unlimited bool // their right has no end
	Until     Date // or the last day of their permission, where it is known
}

// Decide implements [Command].
func (c RecordRightToRent) Decide(v View) ([]Draft, error) {
	r, b, err := bookingToCheck(v, c.Booking)
	if err != nil {
		return nil, err
	}
	today, actor := DateOf(v.Now()), v.Actor()
	if c.ByHost {
		c.By = r.Facts.Host
	}
	c.On, c.By, c.Adult = cmp.Or(c.On, today), cmp.Or(c.By, actor.Person), cmp.Or(c.Adult, b.NextAdult(today))
	covers := c.ByHost || c.ByAgent || r.isLandlord(v.System(), c.By, actor, today)
	switch {
	case c.By != actor.Person && c.By != r.Facts.Host:
		return nil, Errorf(Invalid, "Select whether you or the host did the check.").On("by")
	case !c.On.Valid() || c.On > today:
		return nil, Errorf(Invalid, "Enter the date of the check. It must be today or in the past.").On("on")
	case c.Adult < 1 || c.Adult > b.Adults():
		return nil, Errorf(Invalid, "This booking is for %s. Select an adult on the booking, or change the number of adults first.", count(b.Adults(), "adult")).On("adult")
	case !c.Until.IsZero() && (c.Unlimited || !c.Until.Valid() || c.Until < c.On):
		return nil, Errorf(Invalid, "Enter the date their permission to stay ends, or confirm that it has no time limit. "+
			"The end date cannot be before the date of the check.").On("until")
	case len(b.Checks) >= maxRTRSeen*b.Adults(), !covers && len(b.RightToRent) >= maxRTRSeen:
		return nil, Errorf(Refused, "This booking already has %d recorded checks, so you cannot add another.", max(len(b.Checks), len(b.RightToRent)))
	}
	seen := Draft{Subject: r.ID, Fact: &RightToRentSeen{Booking: b.ID, On: c.On, By: c.By}}
	if !covers {
		return []Draft{seen}, nil
	}
	drafts := []Draft{c.draft(r, b)}
	// Older versions know one record for a booking: they get it once every adult is checked.
	b.Checks = append(b.Checks, RentCheck{Adult: c.Adult, On: c.On, Permission: c.permission()})
	if len(b.RightToRent) == 0 && r.RightToRent(b, InstantOf(v.Now())).Seen {
		drafts = append(drafts, seen)
	}
	return drafts, nil
}

func (c RecordRightToRent) permission() string {
	if c.Unlimited {
		return permissionUnlimited
	}
	return c.Until.String()
}

// draft always adds a seal, so that having one reveals nothing about the adult.
func (c RecordRightToRent) draft(r *Room, b *Booking) Draft {
	fact := &RightToRentChecked{Room: r.ID, Booking: b.ID, Adult: c.Adult, On: c.On, Agent: c.ByAgent, Arrival: b.Facts.People[0]}
	if c.Adult <= len(b.Facts.People) {
		fact.Arrival = b.Facts.People[c.Adult-1]
	}
	fields := map[Field]string{FieldPermission: cmp.Or(c.permission(), permissionUnsaid)}
	return Draft{
		Fact: fact, Private: Private{Seal: []Seal{{Class: ClassB, To: bothSides(r, b.Facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(max(b.Dates.To, c.On)+BookingKept, MaxDate),
	}
}

// CountAdults says how many adults move in, with partners and others who are on no list. Each needs a check.
type CountAdults struct {
	Booking ID
	Adults  int
}

// Decide implements [Command].
func (c CountAdults) Decide(v View) ([]Draft, error) {
	r, b, err := bookingToCheck(v, c.Booking)
	switch {
	case err != nil:
		return nil, err
	case c.Adults < len(b.Facts.People) || c.Adults > maxPeople:
		return nil, Errorf(Invalid, "Enter the number of adults moving in, from %d to %d.", len(b.Facts.People), maxPeople).On("adults")
	case c.Adults == b.Adults():
		return nil, nil
	}
	return []Draft{{Fact: &RightToRentChecked{Room: r.ID, Booking: b.ID, Adults: c.Adults}}}, nil
}

// bookingToCheck returns a copy of an agreed booking of the actor's, with its checks opened.
func bookingToCheck(v View, id ID) (*Room, *Booking, error) {
	r, b, err := onSide(v, id, SideNone)
	if err != nil {
		return nil, nil, err
	}
	now := InstantOf(v.Now())
	if state := b.StateAt(now); state != StateAccepted && state != StateConfirmed && state != StateArrived {
		return nil, nil, b.stateError(now)
	}
	opened := b.Landed(v)
	return r, opened, opened.OpenChecks(v.Opened)
}
