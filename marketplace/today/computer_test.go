package today_test

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func TestProblemsWithThisComputer(t *testing.T) {
	reissued := func(r today.Reissue) func(*home) {
		return func(h *home) { h.Computer.Reissue, h.Computer.ReissuedAt = r, morning }
	}
	checkHome(t, asIs, homeCases{
		{"none", asIs, nothing},
		{"a wrong clock", func(h *home) { h.Computer.Clock.Ahead = time.Hour }, "The clock shows"},
		{"a jump in the date", func(h *home) { h.Computer.DateJumped = true }, "Check that today is 15 January"},
		{"stalled work", func(h *home) { h.Computer.Stalled = "The disk is full." }, "The disk is full. … IT team"},
		{"everything restored", reissued(today.Reissue{Again: 2}), nothing},
		{"some not restored", reissued(today.Reissue{Left: 2, About: []string{"rooms"}}), "2 changes to rooms could not"},
		{"redated", reissued(today.Reissue{Again: 1, Redated: true}), "date was wrong … the correct date … 1 change was restored"},
		{"a backup", reissued(today.Reissue{SetBack: true}), "from a backup or copy … new security key … If nobody has restored"},
		{"missing work", func(h *home) { h.Computer.Missing.Noticed = morning }, "may be missing"},
		{"own work set aside", func(h *home) {
			h.Computer.SetAside = []today.SetAside{{Device: h.ruth.ID, Entries: 2}}
		}, "2 changes made by Ruth … [Restore changes]"},
		{"another trust's work", func(h *home) { h.Computer.SetAside = []today.SetAside{{Device: h.sam.ID}} }, nothing},
		{"rejoined as someone else", func(h *home) {
			h.Computer.Rejoined = today.Rejoined{At: morning, Stranger: h.sam.ID}
		}, "used to be set up for Sam"},
		{"a rejoined node", func(h *home) { h.Computer.Rejoined.WasNode = true }, "cannot send emails yet"},
		{"waiting for details", func(h *home) { h.Awaited = 2 }, "details of 2 requests"},
		{"waiting for access", func(h *home) { h.Granters = []string{"Maya"} }, "Ask Maya to open Settle"},
		{"a coordinator's future date", func(h *home) {
			h.Computer.Ahead = []core.DeviceID{h.maya.ID}
		}, "“Maya” have a future date"},
		{"another trust's host's date", func(h *home) { h.Computer.Ahead = []core.DeviceID{h.sam.ID} }, nothing},
		{"this clock is the slow one", func(h *home) {
			h.Computer.Ahead, h.Computer.Clock = []core.DeviceID{h.maya.ID}, computer.ClockOff{Sure: true, Ahead: -time.Hour}
		}, "never “Maya”"},
	})
}

func TestABookingThatAComputerProblemUndid(t *testing.T) {
	var l *bookings.ForkLoss
	start := func(h *home) {
		b := bookings.Snapshot{ID: someID, Arrival: h.ada, Host: h.sam.Person, GuestOrg: "RXX", Dates: fortnight, State: core.StateConfirmed}
		h.Computer.Undone = []bookings.ForkLoss{{Was: b, Is: b, At: morning}}
		l = &h.Computer.Undone[0]
	}
	went := func(from, to core.BookingState) func(*home) {
		return func(*home) { l.Was.State, l.Is.State = from, to }
	}
	checkHome(t, start, homeCases{
		{"the confirmation", went(core.StateConfirmed, core.StateAccepted), "no longer confirmed … Confirm the booking again"},
		{"the acceptance", went(core.StateAccepted, core.StateRequested), "no longer accepted … ask them to accept again"},
		{"the cancellation", went(core.StateCancelled, core.StateConfirmed), "is open again"},
		{"the arrival", went(core.StateArrived, core.StateConfirmed), "Record their arrival again"},
		{"new dates, for the host", func(h *home) {
			h.reader, l.Is.Dates.To = h.sam, friday+40
		}, "for Ada has gone back to its earlier dates"},
		{"all of it", func(*home) { l.Is = bookings.Snapshot{} }, "(booking_missing) The booking for Ada is missing"},
		{"all of it, for the host", func(h *home) {
			h.reader, l.Is = h.sam, bookings.Snapshot{}
		}, "may still be relying … never Ada"},
		{"someone else's", asMaya, nothing},
	})
}

func TestABookingThatAComputerProblemDelays(t *testing.T) {
	checkHome(t, func(h *home) { h.Computer.HeldUp = []today.HeldUp{{Snapshot: bookings.Snapshot{GuestOrg: "RXX"}}} }, homeCases{
		{"a future date", asIs, "future date … check this booking by phone"},
		{"a restored calendar", func(h *home) { h.Computer.HeldUp[0].Forked = true }, "cannot accept bookings"},
		{"someone else's", asSam, nothing},
	})
}

func TestAnEditThatWasOverwritten(t *testing.T) {
	checkHome(t, func(h *home) { h.Edits = []today.ReplacedEdit{{By: h.maya.Person, Title: "Attic"}} }, homeCases{
		{"an arrival", func(h *home) { h.Edits[0].Arrival = h.ada }, "You and Maya both changed the details for Ada"},
		{"a room", func(h *home) { h.Edits[0].Room, h.query.Kind = someID, command.TaskSeeRoomReplaced }, "both changed “Attic”"},
		{"an offer", func(h *home) { h.Edits[0].Offer, h.query.Kind = someID, command.TaskSeeOfferReplaced }, "replaced yours"},
		{"by oneself", asMaya, "on 2 different computers"},
	})
}
