package pack_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func (w *world) room(guests int) core.ID {
	ref, err := assets.Builtin()
	expect.NoError(w.t, err)
	area, _ := ref.AreaOf("GU1")
	today := core.DateOf(now)
	home := w.do(rooms.AddHome{OfOrganisation: true, Org: "RA2", LodgerLimit: 5, Address: "14 Elm Road, Guildford"}).Began[0]
	return w.do(rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, HostOrg: "RA2", Supply: core.SupplyTrust, Outcode: "GU1", Area: area.Area, Guests: guests, Shared: core.SharedYes, Guards: core.Furnished,
			Cell: core.Cell{Lat: 5124, Lon: -57}, Included: w.included,
		},
		Words: rooms.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Declared: core.Declaration{Premises: core.SupplyTrust.Premises()[0]},
		Safety: rooms.RoomSafety{VouchedBy: "Estates", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today},
	}).Began[0]
}

func (w *world) confirmedBed(from core.Date) (room, booking core.ID) {
	room = w.room(1)
	booking = w.do(bookings.RequestBooking{Room: room, Arrivals: []core.ID{w.arrival}, Dates: core.Range{From: from, To: from + 28}}).Began[0]
	w.do(bookings.AcceptBooking{Booking: booking})
	w.do(bookings.ConfirmBooking{Booking: booking})
	return room, booking
}

func (w *world) helper(name string, kind core.OfferKind) (person core.ID) {
	person = core.PersonOf(w.do(members.InvitePerson{Name: name, Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	facts := core.OfferFacts{Kind: kind, Volunteer: person, Capacity: 1}
	if kind == core.OfferPickup {
		facts.Airports = []string{"LHR"}
	}
	pairing := w.do(volunteers.AskVolunteer{Offer: w.do(volunteers.MakeOffer{Facts: facts}).Began[0], Arrival: w.arrival}).Began[0]
	w.do(volunteers.AcceptPairing{Pairing: pairing, Phone: "07700 900123"})
	return person
}

func (w *world) gaps() (codes []string) {
	cohort, err := pack.ReadCohort(w.t.Context(), w.store, []core.ID{w.arrival}, pack.Choices{}, now)
	expect.NoError(w.t, err)
	for _, gap := range cohort.Members[0].Gaps {
		codes = append(codes, gap.Code)
	}
	return codes
}

func TestAPackSendsNobodyToAStoppedRoomOrPerson(t *testing.T) {
	lands := landing(1, 14, 12) - 3600
	w := newWorld(t, lands)
	room, booking := w.confirmedBed(lands.Date())
	driver, buddy := w.helper("Dario Vale", core.OfferPickup), w.helper("Bindu Mathai", core.OfferBuddy)
	w.do(arrivals.NameTeam{Arrival: w.arrival, Role: core.TeamPastoral, Person: buddy, Contact: "07700 900456"})
	w.do(w.pack().MarkSent())
	before, gapsBefore := w.pack(), w.gaps()
	stopped := []core.ID{room, driver, buddy}
	for _, id := range stopped {
		w.do(safety.StopPlacements{Subject: id})
	}

	after := w.pack()
	for _, detail := range []string{"Elm Road", "Attic", "Dario", "Bindu", "900123", "900456"} {
		expect.Contains(t, text(before), detail)
		expect.Lacks(t, text(after), detail)
	}
	expect.Contains(t, text(after), "No room is confirmed yet")
	expect.Contains(t, text(after), "No driver is arranged yet")
	expect.Contains(t, after.Document().Subtitle, "This replaces the pack sent on")
	expect.Equal(t, after.SamePlans(before), false)
	for _, code := range []string{"bed", "pickup", "volunteer", "contact"} {
		expect.Equal(t, slices.Contains(gapsBefore, code), false, code)
		expect.Equal(t, slices.Contains(w.gaps(), code), true, code)
	}
	expect.Contains(t, missing(after), "“Attic” is not available")
	expect.Contains(t, missing(after), "The driver is not available")
	_, err := pack.RoomPageFor(t.Context(), w.store, booking, core.ID{}, "", now)
	expect.Equal(t, core.CodeOf(err), core.Refused)
	expect.Equal(t, core.Sentence(err), command.NotAvailable)

	for _, id := range stopped {
		w.do(safety.ResumePlacements{Subject: id, Note: "Checked."})
	}
	expect.Equal(t, text(w.pack()), text(before))
}

func TestARoomPageMeasuresFromTheTrustsMainSiteIfNoWorkplaceIsRecorded(t *testing.T) {
	w := newWorld(t, landing(time.January, 11, 9))
	_, booking := w.confirmedBed(landing(time.January, 11, 9).Date())
	page, err := pack.RoomPageFor(t.Context(), w.store, booking, core.ID{}, "", now)
	expect.NoError(t, err)
	expect.Contains(t, fmt.Sprint(page.Sections), "miles from Royal Surrey County Hospital in a straight line. Ask your")
}

func TestThePackDoesNotNameTheDriverToCancel(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	w.helper("Dario Vale", core.OfferPickup)
	w.helper("Vic Wheel", core.OfferPickup)
	named := text(w.pack())
	spare := w.tasks(command.TaskGiveBack)[0]
	expect.Equal(t, strings.Contains(spare.Detail, "Tell Dario Vale"), !strings.Contains(named, "Dario"), spare.Detail)
	expect.Lacks(t, spare.Detail, "second driver")
	w.do(spare.Ways()[0].Do)
	for _, name := range []string{"Dario", "Vic "} {
		expect.Equal(t, strings.Contains(named, name), strings.Contains(text(w.pack()), name), name)
	}
}
