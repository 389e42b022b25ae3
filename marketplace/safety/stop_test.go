package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestAStopAppliesToEveryTrustAndToLaterRooms(t *testing.T) {
	s := newScheme(t, core.RoleVolunteer)
	guest := s.otto.Arrival()
	accepted := s.otto.Request(s.room, guest, s.Stay(40, 14))
	s.do(s.hana, bookings.AcceptBooking{Booking: accepted})
	s.refused(s.vic, safety.StopPlacements{Subject: s.hana.Person}, core.NotAllowed)
	s.do(s.lea, safety.StopPlacements{Subject: s.hana.Person})

	laterRoom, laterOffer := s.hana.Room(), s.hana.Offer()
	for _, c := range []command.Command{
		bookings.ConfirmBooking{Booking: accepted},
		bookings.RequestBooking{Room: laterRoom, Arrivals: []core.ID{guest}, Dates: s.Stay(60, 7)},
		volunteers.AskVolunteer{Offer: laterOffer, Arrival: guest},
	} {
		expect.Equal(t, s.refused(s.otto, c, core.Refused), command.NotAvailable)
	}
	stay := s.Booking(s.booking).Dates
	s.refused(s.lea, bookings.ProposeChange{Booking: s.booking, Dates: core.Range{From: stay.From, To: stay.To + 1}}, core.Refused)
	s.do(s.lea, bookings.ProposeChange{Booking: s.booking, Dates: core.Range{From: stay.From, To: stay.To - 1}})
	expect.Equal(t, s.Booking(accepted).State, core.StateAccepted, "nothing is cancelled")
	expect.Len(t, all(s, s.hana, safety.Stops), 0)
}

func TestALeadWhoJoinsLaterIsWarnedUntilTheStopReachesThem(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, safety.StopPlacements{Subject: s.room})
	newLead := s.Join("New Lead", "S9B9J", core.RoleLead)
	expect.Equal(t, s.attention(newLead).Awaited, true)
	s.otto.DoSafetyDuties()
	expect.Equal(t, s.attention(newLead).Awaited, false)
	expect.Equal(t, s.clearance(newLead, s.room).Stopped, true)
	expect.Equal(t, all(s, newLead, safety.Stops)[0].ByName, "Lea Lead")
}

func TestOnlyAnotherCoordinatorResumesPlacements(t *testing.T) {
	s := newScheme(t, core.RoleCoordinator)
	s.report(safety.KindSafety)
	s.do(s.otto, safety.Report{Person: s.hana.Person, Kind: safety.KindSafety, Text: "A second report."})
	resume := safety.ResumePlacements{Subject: s.hana.Person, Note: "Investigated."}
	s.refused(s.lea, resume, core.NotAllowed)
	whileStopped := s.refused(s.hana, resume, core.NotAllowed)
	s.refused(s.cora, safety.ResumePlacements{Subject: s.hana.Person}, core.Invalid)
	s.do(s.cora, resume)
	expect.Equal(t, s.refused(s.hana, resume, core.NotAllowed), whileStopped, "the refusal gives nothing away")
	expect.Len(t, all(s, s.otto, safety.Stops), 0)
	expect.Equal(t, all(s, s.cora, safety.Resumptions)[0].Note, "Investigated.")
	expect.Len(t, all(s, s.lea, safety.Resumptions), 0)
	expect.Len(t, all(s, s.hana, safety.Resumptions), 0)
}

func TestAStopThatTheCoordinatorHadNotSeenOutlastsResuming(t *testing.T) {
	s := newScheme(t)
	s.do(s.otto, safety.StopPlacements{Subject: s.hana.Person})
	s.lea.Offline()
	s.report(safety.KindSafety)
	s.do(s.cora, safety.ResumePlacements{Subject: s.hana.Person, Note: "A misunderstanding."})
	s.lea.Online()
	expect.Equal(t, s.clearance(s.otto, s.room).Stopped, true)
}

func TestGuestsWhoAreThereOrBookedNeedAnotherRoom(t *testing.T) {
	s := newScheme(t)
	other := s.Join("Olive Host", "RA2", core.RoleHost)
	otherRoom := other.Room(inHome(other.Home(at("9 Other Street"))))
	guest := s.otto.Arrival()
	later := s.otto.Request(s.room, guest, s.Stay(40, 14))
	s.do(s.hana, bookings.AcceptBooking{Booking: later})
	s.otto.Offline()
	s.report(safety.KindSafety)
	s.do(s.otto, bookings.ConfirmBooking{Booking: later})
	s.otto.Online()
	expect.Equal(t, s.attention(s.otto).Displaced[0].Booking.ID, later, "confirmed while offline")
	staying := s.attention(s.lea).Displaced
	expect.Len(t, staying, 1)
	expect.Equal(t, staying[0].Nights, core.Range{From: s.Today(), To: s.Booking(s.booking).Dates.To})
	expect.Len(t, s.attention(s.cora).Displaced, 0)

	moved := s.lea.Booked(other, otherRoom, s.ada, staying[0].Nights)
	expect.Equal(t, s.Booking(s.booking).State, core.StateArrived, "the host hears nothing until she has gone")
	s.do(s.lea, bookings.MoveBooking{Booking: s.booking, To: moved})
	expect.Len(t, s.attention(s.lea).Displaced, 0)
}

func TestAStopCoversOtherHostsAtTheAddress(t *testing.T) {
	s := newScheme(t)
	partner, neighbour := s.Join("Pat Partner", "RXX", core.RoleHost|core.RoleLead), s.Join("Nell Next-Door", "RXX", core.RoleHost)
	same, next := partner.Room(inHome(partner.Home(at("1 mill ln")))), neighbour.Room(inHome(neighbour.Home(at("11 Mill Lane, Guildford"))))
	// Only Otto's computer learns these addresses, from the hosts' acceptances.
	request := s.otto.Request(same, s.otto.Arrival(), s.Stay(40, 14))
	s.do(partner, bookings.AcceptBooking{Booking: request})
	s.otto.Booked(neighbour, next, s.otto.Arrival(), s.Stay(40, 14))
	s.report(safety.KindSafety)
	s.otto.DoSafetyDuties()
	s.refused(s.otto, bookings.ConfirmBooking{Booking: request}, core.Refused)
	expect.Equal(t, s.clearance(s.lea, same).Stopped, true)
	expect.Equal(t, s.clearance(s.lea, next).Stopped, false)
	partner.DoSafetyDuties() // as a store does when the stop arrives
	expect.Len(t, all(s, partner, safety.Stops), 0)
}

func TestAnIncidentInAHallStopsOneRoom(t *testing.T) {
	s := newScheme(t)
	hall := s.lea.Home(func(c *rooms.AddHome) { c.OfOrganisation, c.Org = true, "RA2" })
	inHall := func(c *rooms.ListRoom) {
		c.Facts.Home, c.Facts.Supply, c.Facts.HostOrg = hall, core.SupplyTrust, "RA2"
	}
	room, nextDoor := s.lea.Room(inHall), s.lea.Room(inHall)
	booking := s.lea.Booked(s.lea, room, s.lea.Arrival(), s.Stay(5, 14))
	s.do(s.lea, safety.Report{Booking: booking, Kind: safety.KindSafety, Text: "The lock is broken."})
	expect.Equal(t, []bool{s.clearance(s.otto, room).Stopped, s.clearance(s.otto, nextDoor).Stopped}, []bool{true, false})
	s.do(s.cora, safety.ResumePlacements{Subject: room, Note: "New lock fitted."})
	expect.Equal(t, s.clearance(s.otto, room).Stopped, false)
}

func TestASearchPassesOverAStoppedHostWithoutTellingThem(t *testing.T) {
	s := newScheme(t)
	other := s.Join("Olive Host", "RA2", core.RoleHost)
	reserve := other.Room(inHome(other.Home(at("9 Other Street"))))
	guest := s.otto.Arrival()
	rooms := []core.ID{s.room, s.hana.Room(), reserve}
	s.do(s.otto, bookings.CallHosts{Arrivals: []core.ID{guest}, Rooms: rooms, Nights: s.Arrival(guest).Facts.Stay()})
	s.report(safety.KindSafety)
	s.do(s.otto, bookings.AdvanceCalls{Arrival: guest, Again: new(core.Instant)})
	expect.Len(t, s.Room(rooms[1]).Bookings, 0)
	expect.Len(t, s.Room(reserve).Bookings, 1)
	expect.Equal(t, s.Room(s.room).Bookings[1].State, core.StateRequested)
}

func TestAStoppedVolunteerIsNotSuggested(t *testing.T) {
	s := newScheme(t)
	pairing := s.lea.Ask(s.offer, s.ada)
	need := match.Need{Arrival: s.otto.Arrival(), Kind: core.OfferPickup}
	expect.Equal(t, read(s, s.otto, match.Rank, need).Candidates[0].Unapproved, "This driver has not been approved yet.")
	s.do(s.cora, safety.StopPlacements{Subject: s.vic.Person})
	expect.Len(t, read(s, s.otto, match.Rank, need).Candidates, 0)
	s.refused(s.lea, volunteers.AcceptPairing{Pairing: pairing}, core.Refused)
	s.do(s.vic, volunteers.AcceptPairing{Pairing: pairing})
	expect.Equal(t, s.attention(s.lea).Displaced[0].Pairing.ID, pairing)
}

func TestAStoppedLeadsOwnEntryCannotHideTheStop(t *testing.T) {
	s := newScheme(t, core.RoleLead)
	stop := s.do(s.lea, safety.StopPlacements{Subject: s.room})
	hiding := s.forgedCover(stop, storedHidden, s.lea.Person.String())
	s.Later()
	s.hana.Write(hiding)
	expect.Equal(t, s.clearance(s.lea, s.room).Stopped, true)

	s.otto.Write(hiding)
	expect.Equal(t, s.clearance(s.lea, s.room).Stopped, false, "the same entry counts if another lead writes it")
}

func TestALeadIsNeverSentToAStoppedCoordinator(t *testing.T) {
	s := newScheme(t)
	s.report(safety.KindSafety)
	expect.Equal(t, s.attention(s.lea).Oversight.Ask, "", "any coordinator will do")

	s.do(s.lea, safety.StopPlacements{Subject: s.cora.Person})
	expect.Contains(t, s.attention(s.lea).Oversight.Advice, "do not discuss this with them. Speak to")
	expect.Equal(t, s.attention(s.cora).Oversight.Ask, "", "she learns nothing")

	s.Join("Reg Istrar", "RA2", core.RoleRegistrar)
	expect.Contains(t, s.attention(s.lea).Oversight.Appoint, "ask Reg Istrar to appoint")

	s.leadingCoordinator()
	expect.Equal(t, s.attention(s.lea).Oversight.Ask, "Cal Coordinator")
	expect.Equal(t, s.attention(s.lea).Oversight.Advice, "")
}

func TestABedWithoutDatesStartsTonightAfterAStop(t *testing.T) {
	s := newScheme(t)
	s.AdvanceTo(s.Today() + 20)
	s.report(safety.KindSafety)
	s.do(s.lea, arrivals.Arrange{Arrival: s.ada, Gap: core.GapBed})
	a, err := s.lea.View().Arrival(s.ada)
	expect.NoError(t, err)
	expect.Equal(t, a.Arranged[0].Days.From, s.Today())
}

func TestTwoStopsOnOnePersonAreListedOnce(t *testing.T) {
	s := newScheme(t)
	s.otto.Offline()
	s.do(s.otto, safety.StopPlacements{Subject: s.hana.Person})
	s.do(s.lea, safety.StopPlacements{Subject: s.hana.Person})
	s.otto.Online()
	s.report(safety.KindMoney)
	expect.Len(t, all(s, s.cora, safety.Stops), 1)
	expect.Len(t, s.attention(s.cora).Stops, 1)
	expect.Equal(t, all(s, s.cora, safety.Guards{}.StoppedRooms).Hosts, []core.ID{s.hana.Person})
	s.report(safety.KindSafety)
	expect.Len(t, s.attention(s.cora).Stops, 0, "the open incident is the task")
}
