package marketplace

import (
	"cmp"
	"strconv"
	"strings"
)

// RightToRent is where the checks of a booking stand, all adults together.
type RightToRent struct {
	Needed bool
	From   Date // the window opens
	By     Date // the first night: before moving in
	Seen   bool // every adult has a check that counts
	SeenOn Date // the latest
	SeenBy ID
	Due    bool // a check is to be made now
	DueBy  Date // the first night, or the day of a follow-up; zero where none is due
}

// AdultCheck is where the right to rent stands for one adult.
type AdultCheck struct {
	RentCheck      // On is zero where none is recorded
	Counts    bool // it was not made too early for the first night as it is now
	FollowUp  Date // the next is due before this day; zero where permission has no end
	DueBy     Date // set from the opening of the window for a check that is missing
}

// RightToRentWindow is how many days before a check is due its window opens.
func RightToRentWindow(on Date) Date { return Date(RuleOn("right_to_rent_window", on).Number) }

// movesIn is the first night: as it was, else as agreed.
func (b *Booking) movesIn() Date { return cmp.Or(b.ArrivedOn, b.Dates.From) }

// AdultChecks is where the right to rent stands for each adult. Until [Booking.OpenChecks], every permission is taken
// to end soon.
func (b *Booking) AdultChecks(today Date) []AdultCheck {
	window, first := RightToRentWindow(today), b.movesIn()
	all := make([]AdultCheck, b.Adults())
	for i := range all {
		c := AdultCheck{RentCheck: b.checkOf(i + 1)}
		limited := c.Permission != permissionUnlimited
		c.Counts = !c.On.IsZero() && (!limited || c.On >= first-window)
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
	return all
}

// NextAdult is the adult whose check is most needed, from 1.
func (b *Booking) NextAdult(today Date) int {
	next := AdultCheck{RentCheck: RentCheck{Adult: 1}}
	for _, c := range b.AdultChecks(today) {
		if c.On.IsZero() {
			return c.Adult
		}
		if !c.DueBy.IsZero() && (next.DueBy.IsZero() || c.DueBy < next.DueBy) {
			next = c
		}
	}
	return next.Adult
}

// RightToRent is where the checks stand for a booking of this room now.
func (r *Room) RightToRent(b *Booking, now Instant) RightToRent {
	all := RightToRent{Needed: r.NeedsRightToRent(b), From: b.movesIn() - RightToRentWindow(now.Date()), By: b.movesIn(), Seen: true}
	state := b.StateAt(now)
	open := all.Needed && (state == StateAccepted || state == StateConfirmed || state == StateArrived)
	for _, c := range b.AdultChecks(now.Date()) {
		all.Seen = all.Seen && c.Counts
		if c.On > all.SeenOn {
			all.SeenOn, all.SeenBy = c.On, c.By
		}
		if open && !c.DueBy.IsZero() && (!all.Due || c.DueBy < all.DueBy) {
			all.Due, all.DueBy = true, c.DueBy
		}
	}
	return all
}

// NeedsRightToRent is false for a student hall, and for a room that an employer provides to its own staff. A
// university's room is taken for a hall until it says otherwise.
func (r *Room) NeedsRightToRent(b *Booking) bool {
	if p := r.Declared().Premises; r.Facts.Supply == SupplyUniversity && (p == StudentHall || p == PremisesUnknown) {
		return false
	}
	return r.Facts.Supply == SupplyHome || r.Facts.HostOrg != b.Facts.GuestOrg
}

// RightToRentNote is what a person is told about the checks for a booking.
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
		return "The right to rent check was seen on " + c.SeenOn.Long() + ". The host keeps the dated copy until " + keep.Long() + ": Settle holds no document."
	}
	note := "The right to rent check can be made from " + c.From.Long() + ", " + RuleOn("right_to_rent_window", today).String() +
		" before the first night; earlier only for somebody whose right has no end."
	switch {
	case c.Due && today >= c.By:
		note = "The right to rent check was to be made before the first night, " + c.By.Long() + ". Make it now and record the date."
	case c.Due:
		note = "Make the right to rent check now, before the first night on " + c.By.Long() + "."
	}
	if len(b.RightToRent) > 0 && len(b.Checks) == 0 {
		note += " What a lead saw is noted, but does not cover the host."
	}
	return note
}

func (r *Room) exemption() string {
	switch {
	case r.Declared().Premises == StudentHall:
		return "No right to rent check is needed: student accommodation is exempt."
	case r.Facts.Supply == SupplyUniversity && r.Declared().Premises == PremisesUnknown:
		return "No right to rent check is needed if this is a hall that houses mainly students: such student accommodation is exempt. In other flats one may be due, so ask the university which it is."
	}
	return "No right to rent check is needed: accommodation that an employer provides with the job is exempt."
}

// AdultName is what an adult is called, given the names of the party.
func (b *Booking) AdultName(adult int, names []string) string {
	if len(names) == len(b.Facts.People) && adult <= len(names) {
		return names[adult-1]
	}
	return "Adult " + strconv.Itoa(adult)
}

// AdultNotes says in a line for each adult where their check stands.
func (b *Booking) AdultNotes(names []string, today Date) []string {
	var notes []string
	for _, c := range b.AdultChecks(today) {
		note := []string{b.AdultName(c.Adult, names) + ":", "checked by " + c.maker() + " on " + c.On.Long() + "."}
		switch {
		case c.On.IsZero():
			note[1] = "not checked yet."
		case !c.Counts:
			note = append(note, "That is too early for a first night on "+b.movesIn().Long()+", unless their right has no end: check again.")
		case !c.FollowUp.IsZero() && c.FollowUp < b.Dates.To:
			note = append(note, "Follow-up before "+c.FollowUp.Long()+".")
		}
		notes = append(notes, strings.Join(note, " "))
	}
	return notes
}
