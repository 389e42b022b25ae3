package coming_test

import (
	"fmt"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
)

func march(day, hour int) core.Instant {
	return core.LandingAt(time.Date(2037, 3, day, hour, 0, 0, 0, core.London))
}

func stay(guests ...coming.Guest) coming.Plan {
	dates := core.Range{From: core.NewDate(2037, 3, 10), To: core.NewDate(2037, 3, 20)}
	return coming.Plan{Room: core.ID{1}, State: coming.Confirmed, Dates: dates, AgreedDates: dates, Guests: guests}
}

func pickup(g coming.Guest) coming.Plan {
	return coming.Plan{State: coming.Confirmed, Help: core.OfferPickup, Meeting: march(10, 7), Guests: []coming.Guest{g}}
}

func TestWhenSomeoneIsNeeded(t *testing.T) {
	moved := func(lands core.Instant) coming.Guest { return coming.Guest{Name: "Ada", Lands: lands, Moved: 1} }
	for name, c := range map[string]struct {
		plan  coming.Plan
		now   core.Instant
		when  string
		close bool
	}{
		"a guest who already lives here":  {stay(coming.Guest{}), march(9, 0), "tomorrow", true},
		"two days before":                 {stay(coming.Guest{}), march(8, 23), "on Tuesday 10 March 2037", false},
		"an early flight":                 {stay(moved(march(8, 9))), march(8, 9), "on Tuesday 10 March 2037", false},
		"a late flight":                   {stay(moved(march(13, 9))), march(12, 9), "tomorrow", true},
		"a landing after midnight":        {stay(moved(march(11, 2))), march(11, 1), "tonight", true},
		"the first of a couple":           {stay(moved(march(13, 9)), moved(march(11, 9))), march(10, 9), "tomorrow", true},
		"before a pickup":                 {pickup(coming.Guest{Lands: march(10, 7)}), march(10, 5), "today at 07:00", true},
		"a pickup that was moved forward": {pickup(moved(march(8, 12))), march(7, 9), "tomorrow at 12:00", true},
		"a pickup without a time":         {pickup(moved(core.LandingOn(core.NewDate(2037, 3, 11)))), march(11, 22), "today (time not known yet)", true},
	} {
		t.Run(name, func(t *testing.T) {
			expect.Equal(t, c.plan.When(c.now.Date()), c.when)
			expect.Equal(t, c.plan.IsClose(c.now), c.close)
		})
	}
}

func TestACoupleShareLinesOnlyIfTheyTravelTogether(t *testing.T) {
	ada := coming.Guest{Name: "Ada", Lands: march(10, 7), Airport: "LHR", Flight: coming.Detail{Text: "BA74"}}
	ben := ada
	ben.Name = "Ben"
	p := stay(ada, ben)
	expect.Equal(t, fmt.Sprint(p.Travel()), "[{Lands 10 March 2037, 07:00, LHR} {Flight BA74} {Driver not arranged yet}]")
	p.Guests[1].Flight = coming.Detail{Waiting: true}
	expect.Contains(t, fmt.Sprint(p.Travel()), "{Flight Ada: BA74}")
	expect.Contains(t, fmt.Sprint(p.Travel()), "{Flight Ben: waiting for a lead’s computer}")
}

func TestAGuestWhoLandsAfterTheStayIsNotExpected(t *testing.T) {
	p := stay(coming.Guest{Name: "Ada", Lands: march(25, 9), Moved: 1})
	expect.Equal(t, p.InDoubt(), true)
	expect.Contains(t, fmt.Sprint(p.Changes()), "arrives after the booking ends")
}

func TestOnlyAHostHasAGuest(t *testing.T) {
	drive := pickup(coming.Guest{Email: "ada@example.org"})
	stay := drive
	stay.Room, stay.Help = core.ID{1}, 0
	expect.Equal(t, drive.Contacts()[0].Label, "Colleague’s phone")
	expect.Equal(t, stay.Contacts()[0].Label, "Guest’s phone")
}
