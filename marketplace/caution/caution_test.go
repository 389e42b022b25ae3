package caution_test

import (
	"errors"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// scene is a request that an unapproved host has accepted, for a guest with needs that the listing does not mention.
type scene struct {
	*markettest.World
	lead, host  *markettest.Device
	guest, room core.ID
	confirm     bookings.ConfirmBooking
}

func newScene(t *testing.T, hostRoles core.Roles) *scene {
	s := &scene{World: markettest.NewWorld(t)}
	s.AssumeNo(markettest.Ties, markettest.Notes)
	s.lead, s.host = s.Join("Lea Lead", "RA2", core.RoleLead), s.Join("Hana Host", "RA2", hostRoles)
	s.guest = s.lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.Needs = core.NeedStepFree | core.NeedHalalKitchen })
	s.room = s.host.Room()
	s.confirm.Booking = s.lead.Request(s.room, s.guest, s.Stay(35, 28))
	s.host.Do(bookings.AcceptBooking{Booking: s.confirm.Booking})
	return s
}

func read(v command.View, c command.Command, least caution.Level) string {
	all, _ := caution.Before(v, c)
	return strings.Join(all.Sentences(least), " ")
}

func TestOnlySomeCautionsHoldABookingBack(t *testing.T) {
	s := newScene(t, core.RoleHost)
	expect.Equal(t, read(s.lead.View(), s.confirm, caution.CheckFirst), bookings.StepFreeCaution)
	expect.Contains(t, read(s.lead.View(), s.confirm, caution.Read), "Ask the host first about: halal kitchen.")
	expect.Contains(t, read(s.lead.View(), s.confirm, caution.Read), "has not been approved")
}

func TestAGuestWithTheirOwnHomeMayNotNeedTheRoom(t *testing.T) {
	s := newScene(t, core.RoleHost)
	s.lead.Do(arrivals.RecordOwnHome{Arrival: s.guest})
	expect.Contains(t, read(s.lead.View(), s.confirm, caution.Acknowledge), "has their own home")
}

func TestAHostNeverGetsALeadsCautions(t *testing.T) {
	s := newScene(t, core.RoleHost)
	expect.Equal(t, read(s.host.View(), s.confirm, caution.Read), "")

	s = newScene(t, core.RoleHost|core.RoleLead)
	before := read(s.host.View(), s.confirm, caution.Read)
	s.lead.Do(safety.Report{Person: s.guest, Kind: safety.KindSafety, Text: "Threats"})
	expect.Contains(t, read(s.lead.View(), s.confirm, caution.Read), "Speak to a coordinator")
	s.lead.Do(safety.StopPlacements{Subject: s.room})
	expect.Equal(t, read(s.host.View(), s.confirm, caution.Read), before)
}

func TestOnlyWhatAroseAfterThePageWasShownIsLeftToAsk(t *testing.T) {
	s := newScene(t, core.RoleHost)
	shown := caution.Shown(s.confirm, caution.Load(t.Context(), s.lead, s.confirm).Sentences(caution.Read)...)
	batch := command.Batch{Commands: []command.Command{shown}}
	expect.Equal(t, caution.Plain(batch).(command.Batch).Commands, []command.Command{s.confirm})
	expect.Len(t, caution.Load(t.Context(), s.lead, batch), 0)
	s.lead.Do(safety.Report{Person: s.guest, Kind: safety.KindSafety, Text: "Threats"})
	expect.Len(t, caution.Load(t.Context(), s.lead, batch), 1)
}

func TestARefusalIsNotPrecededByAQuestion(t *testing.T) {
	s := newScene(t, core.RoleHost)
	s.lead.Do(safety.StopPlacements{Subject: s.room})
	expect.Len(t, caution.Load(t.Context(), s.lead, s.confirm), 0)
	expect.Len(t, caution.Load(t.Context(), s.lead, command.Batch{Commands: []command.Command{s.confirm}}), 0)
}

func TestARequiredApprovalIsOnlyInTheRefusal(t *testing.T) {
	s := newScene(t, core.RoleHost)
	policy := safety.UsualPolicy()
	policy.Required = true
	s.Founder.Do(policy)
	all, refusal := caution.Before(s.lead.View(), s.confirm)
	expect.Contains(t, core.Sentence(refusal), "has not been approved")
	expect.Len(t, all, 2, "her needs")
}

func TestASearchThatHasBeenOvertakenIsCheckedFirst(t *testing.T) {
	s := newScene(t, core.RoleHost)
	attic := func(c *rooms.ListRoom) { c.Words.Title = "Attic" }
	guest, rooms := s.lead.Arrival(), []core.ID{s.host.Room(), s.host.Room(attic)}
	s.lead.Do(bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: s.Stay(35, 28), Rooms: rooms})
	a, err := s.lead.View().Arrival(guest)
	expect.NoError(t, err)
	calls, err := bookings.CallsAt(s.lead.View(), a)
	expect.NoError(t, err)
	s.Advance(calls[0].TurnEnds.Time().Sub(s.Now()))
	s.lead.Do(bookings.AdvanceCalls{Arrival: guest, Again: new(core.Instant)})
	a, err = s.lead.View().Arrival(guest)
	expect.NoError(t, err)
	for _, ask := range a.Calls[0].Asks {
		s.confirm.Booking = ask.Request
		s.host.Do(bookings.AcceptBooking{Booking: ask.Request})
	}
	expect.Equal(t, read(s.lead.View(), s.confirm, caution.Acknowledge),
		"2 hosts have accepted. When you confirm one booking, the other will be cancelled.")

	later := a.Facts
	later.At += 3 * 24 * 60 * 60
	s.lead.Do(arrivals.ChangeArrival{Arrival: guest, Facts: later})
	expect.Contains(t, read(s.lead.View(), s.confirm, caution.CheckFirst), "accepted different dates")
}

func TestOnlyALeadHearsWhatNewDatesDoToThePlan(t *testing.T) {
	s := newScene(t, core.RoleHost)
	s.lead.Do(s.confirm)
	shorten := bookings.ProposeChange{Booking: s.confirm.Booking, Dates: s.Stay(35, 15)}
	expect.Contains(t, read(s.lead.View(), shorten, caution.Read), "no bed from "+s.Stay(50, 13).String())
	expect.Equal(t, read(s.host.View(), shorten, caution.Read), "")

	s.lead.Do(arrivals.PlanNextHome{Arrival: s.guest, Home: core.NextHome{State: core.HomeFound, From: shorten.Dates.To}})
	expect.Equal(t, read(s.lead.View(), shorten, caution.Read), "")
	extend := bookings.ProposeChange{Booking: s.confirm.Booking, Dates: s.Stay(35, 40)}
	expect.Contains(t, read(s.lead.View(), extend, caution.Read), "their own home")
}

type unreadable struct{ command.View }

func (unreadable) Opened(core.Ref) (map[core.Field]string, error) {
	return nil, errors.New("disk error")
}

func TestAFailureToCheckIsACaution(t *testing.T) {
	s := newScene(t, core.RoleHost)
	expect.Contains(t, read(unreadable{s.lead.View()}, s.confirm, caution.CheckFirst), "could not check")
}

func TestASharedCautionIsSaidOnceWithItsGuests(t *testing.T) {
	all := caution.List{{Text: "No address.", Guests: "Ada"}, {Text: "Gas."}, {Text: "No address.", Guests: "Bea"}}
	expect.Equal(t, all.WithNames(), []string{"For Ada and Bea: No address.", "Gas."})
}

func TestAnOfferWithPrivateDetailsIsQuestioned(t *testing.T) {
	s := newScene(t, core.RoleHost|core.RoleVolunteer)
	offer := volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}, Title: "Tea", Note: "Meet at the station"}
	expect.Equal(t, read(s.host.View(), offer, caution.Read), "")
	change := volunteers.ChangeOffer{Offer: s.host.Do(offer).Began[0], Facts: offer.Facts, Note: new("Come to 9 Invented Lane")}
	expect.Contains(t, read(s.host.View(), change, caution.Read), "“9 Invented Lane”")
	offer.Title = "Tea at 4 Invented Road"
	expect.Contains(t, read(s.host.View(), offer, caution.Read), "“4 Invented Road”")
}

func TestACoordinatorWhoCannotRedactIsToldWhatTheyCanDo(t *testing.T) {
	s := newScene(t, core.RoleHost)
	room := s.host.Room(func(c *rooms.ListRoom) { c.Words.HouseRules = "The alarm is 4821" })
	_, refusal := caution.Before(s.Founder.View(), giveaway.Remove{Room: room})
	expect.Contains(t, core.Sentence(refusal), "you can suspend the listing")
}
