package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

const hostsAddress = "1 Mill Lane, Guildford"

// askAgain replaces the plan's booking with a request.
func (p *plan) askAgain() {
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
}

// acceptBehindHerBack accepts on a computer that has not heard of the host's choice yet.
func (p *plan) acceptBehindHerBack() {
	p.askAgain()
	do(p.t, p.host, amend.SetContact{LeadsAnswer: core.SwitchOff})
	p.do(p.founder, bookings.AcceptBooking{Booking: p.booking})
	p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
}

// expectAddressOnlyOnceSheAccepts follows the host's task.
func (p *plan) expectAddressOnlyOnceSheAccepts() {
	p.t.Helper()
	p.equal(p.stay(p.lead).Address+p.stay(p.founder).Address, "")
	expect.Contains(p.t, strings.Join(p.stay(p.lead).Cautions, " "), "has not accepted this one yet")
	p.equal(p.stay(p.host).Actions[0], core.ActAccept)
	p.do(p.host, p.reads(p.host, "accepted this request for you")[0].Do)
	p.equal(p.stay(p.lead).Address, hostsAddress)
	expect.Len(p.t, p.stay(p.lead).Cautions, 0)
	p.equal(slices.Contains(p.stay(p.host).Actions, core.ActAccept), false)
}

var ownAnswerPlans = map[string]func(*plan){
	"her computer holds the nights but not the address": func(p *plan) {
		p.acceptBehindHerBack()
		p.expectAddressOnlyOnceSheAccepts()
	},
	"taking over the calendar does not help": func(p *plan) {
		p.do(p.founder, rooms.TakeKeeper{Room: p.room})
		p.acceptBehindHerBack()
		p.expectAddressOnlyOnceSheAccepts()
	},
	"a new address is not sent either": func(p *plan) {
		p.acceptBehindHerBack()
		home := sure(p.host.RoomDetail(p.t.Context(), p.room)).Facts.Home
		p.do(p.host, rooms.ChangeHome{Home: home, LodgerLimit: 2, Address: "2 Oak Road"})
		p.equal(p.stay(p.lead).Address, "")
	},
	"letting her leads answer after all sends the address": func(p *plan) {
		p.acceptBehindHerBack()
		p.do(p.host, amend.SetContact{LeadsAnswer: core.SwitchOn})
		p.equal(p.stay(p.lead).Address, hostsAddress)
	},
	"a recorded stay gives no address": func(p *plan) {
		p.do(p.host, amend.SetContact{LeadsAnswer: core.SwitchOff})
		p.askAgain()
		p.c.now = p.c.now.AddDate(0, 0, 37)
		p.do(p.founder, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.equal(p.stay(p.founder).Address, "")
		past := core.Range{From: p.dates.From - 9, To: p.dates.From - 2}
		p.booking = p.do(p.founder, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: past})
		p.equal(p.stay(p.founder).Address, "")
	},
	"her own rules are her answer, whoever keeps the calendar": func(p *plan) {
		p.do(p.host, amend.SetContact{LeadsAnswer: core.SwitchOff})
		p.do(p.host, rooms.SetInstantRules{Room: p.room, RoomRules: core.RoomRules{On: true, For: core.InstantAny}})
		p.do(p.founder, rooms.TakeKeeper{Room: p.room})
		p.askAgain()
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.equal(p.stay(p.lead).Address, hostsAddress)
	},
	"a lead is offered no answer, and is told what to do": func(p *plan) {
		p.do(p.host, amend.SetContact{LeadsAnswer: core.SwitchOff})
		p.askAgain()
		d := p.stay(p.founder)
		expect.Equal(p.t, d.Actions, []core.BookingAction{core.ActWithdraw})
		expect.Contains(p.t, d.Turn.Sentence(core.InstantOf(p.c.now)), "ask them to open Settle")
		for _, n := range sure(p.founder.Notices(p.t.Context(), p.booking)) {
			p.equal(n.MayRecordAnswer(), false)
		}
		p.reads(p.host, "would like to stay in your room")

		p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
		p.do(p.lead, volunteers.AskVolunteer{Offer: p.offer, Arrival: p.guest})
		open := volunteers.PairingFilter{Open: true}
		p.equal(sure(p.founder.Pairings(p.t.Context(), open))[0].MayAnswer, false)
		p.equal(sure(p.host.Pairings(p.t.Context(), open))[0].MayAnswer, true)
	},
}

func TestAHostWhoAnswersInPersonKeepsHerAddress(t *testing.T) {
	for name, play := range ownAnswerPlans {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(newPlan(t))
		})
	}
}
