package bookings_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

const hostsAddress = "1 Mill Lane, Guildford"

// askAgain replaces the plan's booking with a request.
func askAgain(p *storetest.Plan) {
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
}

// acceptBehindHerBack accepts on a computer that has not heard of the host's choice yet.
func acceptBehindHerBack(p *storetest.Plan) {
	askAgain(p)
	storetest.Do(p.T, p.Host, amend.SetContact{LeadsAnswer: core.SwitchOff})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: p.Booking})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
}

// expectAddressOnlyOnceSheAccepts follows the host's task.
func expectAddressOnlyOnceSheAccepts(p *storetest.Plan) {
	p.T.Helper()
	p.Equal(p.Stay(p.Lead).Address+p.Stay(p.Founder).Address, "")
	expect.Contains(p.T, strings.Join(p.Stay(p.Lead).Cautions, " "), "has not accepted this one yet")
	p.Equal(p.Stay(p.Host).Actions[0], core.ActAccept)
	p.Do(p.Host, p.WantTask(p.Host, "accepted this request for you")[0].Do)
	p.Equal(p.Stay(p.Lead).Address, hostsAddress)
	expect.Len(p.T, p.Stay(p.Lead).Cautions, 0)
	p.Equal(slices.Contains(p.Stay(p.Host).Actions, core.ActAccept), false)
}

var ownAnswerPlans = map[string]func(*storetest.Plan){
	"her computer holds the nights but not the address": func(p *storetest.Plan) {
		acceptBehindHerBack(p)
		expectAddressOnlyOnceSheAccepts(p)
	},
	"taking over the calendar does not help": func(p *storetest.Plan) {
		p.Do(p.Founder, rooms.TakeKeeper{Room: p.Room})
		acceptBehindHerBack(p)
		expectAddressOnlyOnceSheAccepts(p)
	},
	"a new address is not sent either": func(p *storetest.Plan) {
		acceptBehindHerBack(p)
		home := storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room)).Facts.Home
		p.Do(p.Host, rooms.ChangeHome{Home: home, LodgerLimit: 2, Address: "2 Oak Road"})
		p.Equal(p.Stay(p.Lead).Address, "")
	},
	"letting her leads answer after all sends the address": func(p *storetest.Plan) {
		acceptBehindHerBack(p)
		p.Do(p.Host, amend.SetContact{LeadsAnswer: core.SwitchOn})
		p.Equal(p.Stay(p.Lead).Address, hostsAddress)
	},
	"a recorded stay gives no address": func(p *storetest.Plan) {
		p.Do(p.Host, amend.SetContact{LeadsAnswer: core.SwitchOff})
		askAgain(p)
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 37)
		p.Do(p.Founder, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		p.Equal(p.Stay(p.Founder).Address, "")
		past := core.Range{From: p.Dates.From - 9, To: p.Dates.From - 2}
		p.Booking = p.Do(p.Founder, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: past})
		p.Equal(p.Stay(p.Founder).Address, "")
	},
	"her own rules are her answer, whoever keeps the calendar": func(p *storetest.Plan) {
		p.Do(p.Host, amend.SetContact{LeadsAnswer: core.SwitchOff})
		p.Do(p.Host, rooms.SetInstantRules{Room: p.Room, RoomRules: core.RoomRules{On: true, For: core.InstantAny}})
		p.Do(p.Founder, rooms.TakeKeeper{Room: p.Room})
		askAgain(p)
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		p.Equal(p.Stay(p.Lead).Address, hostsAddress)
	},
	"a lead is offered no answer, and is told what to do": func(p *storetest.Plan) {
		p.Do(p.Host, amend.SetContact{LeadsAnswer: core.SwitchOff})
		askAgain(p)
		d := p.Stay(p.Founder)
		expect.Equal(p.T, d.Actions, []core.BookingAction{core.ActWithdraw})
		expect.Contains(p.T, d.Turn.Sentence(core.InstantOf(p.Clock.Time)), "ask them to open Settle")
		for _, n := range storetest.Must(p.Founder.Notices(p.T.Context(), p.Booking)) {
			p.Equal(n.MayRecordAnswer(), false)
		}
		p.WantTask(p.Host, "would like to stay in your room")

		p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
		p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Offer, Arrival: p.Guest})
		open := volunteers.PairingFilter{Open: true}
		p.Equal(storetest.Must(p.Founder.Pairings(p.T.Context(), open))[0].MayAnswer, false)
		p.Equal(storetest.Must(p.Host.Pairings(p.T.Context(), open))[0].MayAnswer, true)
	},
}

func TestAHostWhoAnswersInPersonKeepsHerAddress(t *testing.T) {
	for name, play := range ownAnswerPlans {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(storetest.NewPlan(t))
		})
	}
}
