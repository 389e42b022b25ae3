package today_test

import (
	"testing"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

func TestAListingThatNeedsAttention(t *testing.T) {
	listing := func(problem today.ListingProblem, lapses core.Date) func(*home) {
		own := []today.Listing{{ID: someID, Area: "Guildford", Week: 30000, Lapses: lapses}}
		return func(h *home) { h.Listings = []today.Listings{{Problem: problem, Own: own}} }
	}
	checkHome(t, asSam, homeCases{
		{"incomplete", listing(today.ListingIncomplete, 0), "Complete the listing"},
		{"over the cap", listing(today.ListingOverCap, 0), "over the cap … The cap for Guildford is now"},
		{"about to lapse", listing(today.ListingUnconfirmed, friday+1), "confirm before 16 January"},
		{"lapsed", listing(today.ListingUnconfirmed, friday), "This room is hidden"},
		{"a check's last day", func(h *home) {
			h.Checks = []today.ExpiringCheck{{Host: h.sam.Person, Until: friday}}
		}, "expires on 15 January … never Ask the host"},
		{"another host's old check", func(h *home) {
			h.Checks = []today.ExpiringCheck{{Host: h.maya.Person, Until: friday - 1}}
		}, "expired on 14 January … Ask the host"},
		{"an unfinished offer", func(h *home) { h.Unfinished = []*core.Room{{ID: someID}} }, "Finish your offer"},
		{"a live room is no longer an offer", func(h *home) { h.Unfinished = []*core.Room{h.w.Room(h.sam.Room())} }, nothing},
	})
}

func TestABookedRoomThatLacksDetails(t *testing.T) {
	var u *today.UnreadyRoom
	start := func(h *home) {
		h.Unready = []today.UnreadyRoom{{Host: h.sam.Person, HostOrg: "RA2", From: friday + 1}}
		u = &h.Unready[0]
		u.Address = true
	}
	checkHome(t, start, homeCases{
		{"the lead, urgently", func(h *home) { h.query.Urgent = true }, "Ask Sam to enter the address"},
		{"the host", asSam, "has no address … never Ask"},
		{"a managed room", func(*home) { u.Host = core.ID{} }, "Ask a lead at RA2"},
		{"its reference", func(h *home) {
			h.reader, u.Room = h.sam, h.sam.Room(func(c *rooms.ListRoom) { c.Contact.Reference = "R12" })
		}, "R12 “Attic”"},
		{"safety dates", func(h *home) { h.reader, u.SafetyDates = h.sam, true }, "[Enter dates]"},
	})
}

func TestALeadHearsOfAnOfferUntilItCanBeBooked(t *testing.T) {
	start := func(h *home) {
		h.Offered = []rooms.RoomRow{{Room: h.sam.Room(), HostName: "Sam", Outcode: "GU2", Clearance: command.Clearance{Unapproved: "Not yet."}}}
	}
	checkHome(t, start, homeCases{
		{"waiting", asIs, "Sam has offered a room in GU2"},
		{"approved", func(h *home) { h.Offered[0].Clearance.Unapproved = "" }, "once they have finished their listing"},
		{"approved and published", func(h *home) { h.Offered[0].Clearance.Unapproved, h.Offered[0].State = "", core.RoomLive }, nothing},
		{"stopped", func(h *home) { h.Offered[0].Clearance.Stopped = true }, nothing},
	})
}

func TestWhatACoordinatorHearsAboutRents(t *testing.T) {
	misplaced := func(rooms int) func(*home) {
		return func(h *home) { h.AreaMismatches = []region.Mismatch{{Rooms: make([]region.Room, rooms), OverCap: 1}} }
	}
	checkHome(t, asMaya, homeCases{
		{"areas lost from the cap", func(h *home) {
			h.CapShortfall = rentcap.Shortfall{From: friday, Lost: true}
		}, "[Restore the missing areas]"},
		{"rooms in the wrong area", misplaced(2), "of 2 rooms … 1 rent is over"},
		{"too many to count", misplaced(today.MismatchesCounted), "rooms or more … never 1 rent"},
		{"a changed export", func(h *home) {
			h.rent = []payment.Change{{Title: "January has changed"}}
		}, "January has changed … This is for RTP … never for RA2"},
	})
}

func TestAnExpiredCheckIsUrgentWhileAGuestLivesThere(t *testing.T) {
	start := func(h *home) {
		h.query.Urgent = true
		h.Checks = []today.ExpiringCheck{{Host: h.sam.Person, Until: friday - 1, Occupied: true}}
	}
	checkHome(t, start, homeCases{
		{"the lead", asIs, "A guest is living there … Ask the host"},
		{"the host", asSam, "renewed now"},
		{"an empty room", func(h *home) { h.Checks[0].Occupied = false }, nothing},
		{"its last day", func(h *home) { h.Checks[0].Until = friday }, nothing},
	})
}

func TestAGuestIsGivenANewNumberUnlessItsOwnerIsStopped(t *testing.T) {
	start := func(h *home) {
		h.NewNumbers = []notice.NewNumber{{About: someID, Person: h.sam.Person, Phone: "07700 900999"}}
	}
	checkHome(t, start, homeCases{
		{"a buddy", asIs, "new phone number for Sam … 07700 900999 … [Mark as passed on]"},
		{"stopped", func(h *home) { h.Stopped = []core.ID{someID} }, nothing},
	})
}
