package bookings

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// RightToRent is the combined status of a booking's checks, for all adults.
type RightToRent struct {
	Needed bool
	From   core.Date // the window opens
	By     core.Date // when the first adult without a check moves in
	Seen   bool      // every adult has a check that counts
	SeenOn core.Date // the latest
	SeenBy core.ID
	Due    bool      // a check is to be made now
	DueBy  core.Date // the first night, or the day of a follow-up; zero where none is due
}

// AdultCheck is the status of one adult's right to rent check.
type AdultCheck struct {
	core.RentCheck           // On is zero where none is recorded
	Counts         bool      // it was not made too early for the first night as it is now
	FollowUp       core.Date // the next is due before this day; zero where permission has no end
	DueBy          core.Date // set from the opening of the window for a check that is missing
}

// RightToRentWindow returns how many days before a check is due its window opens.
func RightToRentWindow(on core.Date) core.Date {
	return core.Date(command.RuleOn("right_to_rent_window", on).Number)
}

// movesIn takes an adult who is on no list to come with the first guest.
func movesIn(b *core.Booking, adult int) core.Date {
	if adult > len(b.Facts.People) {
		return StayDaysOf(b).MovesIn
	}
	return StayDaysFor(b, b.Facts.People[adult-1]).MovesIn
}

// AdultChecks returns the status of each adult's check. Before [core.Booking.WithChecksOpened], it treats every permission as
// time-limited.
func AdultChecks(b *core.Booking, today core.Date) []AdultCheck {
	window := RightToRentWindow(today)
	all := make([]AdultCheck, b.Adults())
	for i := range all {
		c, first := AdultCheck{RentCheck: b.CheckOf(i + 1)}, movesIn(b, i+1)
		limited := c.Permission != permissionUnlimited
		c.Counts = !c.On.IsZero() && (!limited || c.On >= cmp.Or(c.MovedIn, first)-window)
		if c.Counts && limited {
			ends, _ := core.ParseDate(c.Permission) // zero where it was not said
			c.FollowUp = max(ends, rooms.AfterRule(c.On, "right_to_rent_follow_up"))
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
func NextAdult(b *core.Booking, today core.Date) int {
	all := AdultChecks(b, today)
	next := AdultCheck{RentCheck: core.RentCheck{Adult: all[0].Adult}}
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

// RightToRentOf returns the current status of a booking's checks.
func RightToRentOf(r *core.Room, b *core.Booking, now core.Instant) RightToRent {
	all := RightToRent{Needed: r.NeedsRightToRent(b), Seen: true}
	state := b.StateAt(now)
	open := all.Needed && (state == core.StateAccepted || state == core.StateConfirmed || state == core.StateArrived)
	for _, c := range AdultChecks(b, now.Date()) {
		if first := movesIn(b, c.Adult); !c.Counts {
			all.Seen, all.By = false, min(first, cmp.Or(all.By, first))
		}
		if c.On > all.SeenOn {
			all.SeenOn, all.SeenBy = c.On, c.By
		}
		if open && !c.DueBy.IsZero() && (!all.Due || c.DueBy < all.DueBy) {
			all.Due, all.DueBy = true, c.DueBy
		}
	}
	all.By = cmp.Or(all.By, StayDaysOf(b).MovesIn)
	all.From = all.By - RightToRentWindow(now.Date())
	return all
}

// RightToRentNote returns what a person is told about the checks for a booking.
func RightToRentNote(r *core.Room, b *core.Booking, now core.Instant) string {
	c, today := RightToRentOf(r, b, now), now.Date()
	if !c.Needed {
		return exemption(r) + " " + rooms.RuleText(today, "right_to_rent_exempt")
	}
	if c.Seen && c.Due {
		return "A follow-up check is due before " + c.DueBy.Long() + ". " + rooms.RuleText(today, "right_to_rent_again")
	}
	if c.Seen {
		keep := rooms.AfterRule(cmp.Or(b.LeftOn, b.Dates.To), "right_to_rent_keep_record")
		return "The right to rent check was done on " + c.SeenOn.Long() + ". The host must keep a dated copy until " + keep.Long() +
			". Settle does not store any documents."
	}
	note := "The right to rent check can be done from " + c.From.Long() + ", " + command.RuleOn("right_to_rent_window", today).String() +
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

func exemption(r *core.Room) string {
	switch {
	case r.Declared().Premises == core.StudentHall:
		return "No right to rent check is needed because student accommodation is exempt."
	case r.Facts.Supply == core.SupplyUniversity && r.Declared().Premises == core.PremisesUnknown:
		return "No right to rent check is needed if this is a hall where mainly students live, because student " +
			"accommodation is exempt. For other university housing, a check may be needed. Ask the university which type this is."
	}
	return "No right to rent check is needed because accommodation that an employer provides with a job is exempt."
}

// AdultNotes describes the status of each adult's check in one line.
func AdultNotes(b *core.Booking, names []string, today core.Date) []string {
	var notes []string
	for _, c := range AdultChecks(b, today) {
		note := []string{b.AdultName(c.Adult, names) + ":", "checked by " + c.Maker() + " on " + c.On.Long() + "."}
		switch {
		case c.On.IsZero():
			note[1] = "not checked yet."
		case !c.Counts:
			note = append(note, "This check was done too early for a stay starting on "+movesIn(b, c.Adult).Long()+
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

// RecordRightToRent records a right to rent check of one adult, never a document. It covers the host where they or their
// agent made it; what anybody else saw is only noted.
type RecordRightToRent struct {
	Booking core.ID
	On      core.Date // zero is today
	By      core.ID   // who saw it: the actor (zero) or the host

	ByHost    bool      // the host made it, also one who is not in Settle
	ByAgent   bool      // an agent made it who took that on in writing
	Adult     int       // from 1, the party first; zero is the next that needs one
	Unlimited bool      // their right has no end
	Until     core.Date // or the last day of their permission, where it is known
}

// Decide implements [command.Command].
func (c RecordRightToRent) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := bookingToCheck(v, c.Booking)
	if err != nil {
		return nil, err
	}
	today, actor := core.DateOf(v.Now()), v.Actor()
	if c.ByHost {
		c.By = r.Facts.Host
	}
	c.On, c.By, c.Adult = cmp.Or(c.On, today), cmp.Or(c.By, actor.Person), cmp.Or(c.Adult, NextAdult(b, today))
	covers := c.ByHost || c.ByAgent || r.IsLandlord(v.System(), c.By, actor, today)
	switch {
	case c.By != actor.Person && c.By != r.Facts.Host:
		return nil, core.Errorf(core.Invalid, "Select whether you or the host did the check.").On("by")
	case !c.On.Valid() || c.On > today:
		return nil, core.Errorf(core.Invalid, "Enter the date of the check. It must be today or in the past.").On("on")
	case c.Adult < 1 || c.Adult > b.Adults():
		return nil, core.Errorf(core.Invalid, "This booking is for %s. Select an adult on the booking, or change the number of adults first.", plural.Of(b.Adults(), "adult")).On("adult")
	case !c.Until.IsZero() && (c.Unlimited || !c.Until.Valid() || c.Until < c.On):
		return nil, core.Errorf(core.Invalid, "Enter the date their permission to stay ends, or confirm that it has no time limit. "+
			"The end date cannot be before the date of the check.").On("until")
	case len(b.Checks) >= core.MaxRTRSeen*b.Adults(), !covers && len(b.RightToRent) >= core.MaxRTRSeen:
		return nil, core.Errorf(core.Refused, "This booking already has %d recorded checks, so you cannot add another.", max(len(b.Checks), len(b.RightToRent)))
	}
	seen := core.Draft{Subject: r.ID, Fact: &core.RightToRentSeen{Booking: b.ID, On: c.On, By: c.By}}
	if !covers {
		return []core.Draft{seen}, nil
	}
	drafts := []core.Draft{c.draft(r, b)}
	// Older versions know one record for a booking: they get it once every adult is checked.
	checked := *b
	checked.Checks = append(slices.Clip(b.Checks), core.RentCheck{Adult: c.Adult, On: c.On, Permission: c.permission()})
	if len(b.RightToRent) == 0 && RightToRentOf(r, &checked, core.InstantOf(v.Now())).Seen {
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
func (c RecordRightToRent) draft(r *core.Room, b *core.Booking) core.Draft {
	fact := &core.RightToRentChecked{Room: r.ID, Booking: b.ID, Adult: c.Adult, On: c.On, Agent: c.ByAgent, Arrival: b.Facts.People[0]}
	if c.Adult <= len(b.Facts.People) {
		fact.Arrival = b.Facts.People[c.Adult-1]
	}
	fields := map[core.Field]string{core.FieldPermission: cmp.Or(c.permission(), permissionUnsaid)}
	return core.Draft{
		Fact: fact, Private: core.Private{Seal: []core.Seal{{Class: core.ClassB, To: rooms.BothSides(r, b.Facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(max(b.Dates.To, c.On)+core.BookingKept, core.MaxDate),
	}
}

// CountAdults says how many adults move in, with partners and others who are on no list. Each needs a check.
type CountAdults struct {
	Booking core.ID
	Adults  int
}

// Decide implements [command.Command].
func (c CountAdults) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := bookingToCheck(v, c.Booking)
	switch {
	case err != nil:
		return nil, err
	case c.Adults < len(b.Facts.People) || c.Adults > core.MaxPeople:
		return nil, core.Errorf(core.Invalid, "Enter the number of adults moving in, from %d to %d.", len(b.Facts.People), core.MaxPeople).On("adults")
	case c.Adults == b.Adults():
		return nil, nil
	}
	return []core.Draft{{Fact: &core.RightToRentChecked{Room: r.ID, Booking: b.ID, Adults: c.Adults}}}, nil
}

// bookingToCheck returns a copy of an agreed booking of the actor's, with its checks opened.
func bookingToCheck(v command.View, id core.ID) (*core.Room, *core.Booking, error) {
	r, b, err := OnSide(v, id, core.SideNone)
	if err != nil {
		return nil, nil, err
	}
	now := core.InstantOf(v.Now())
	if state := b.StateAt(now); state != core.StateAccepted && state != core.StateConfirmed && state != core.StateArrived {
		return nil, nil, stateError(b, now)
	}
	opened, err := WithLandings(v, b).WithChecksOpened(v.Opened)
	return r, opened, err
}
