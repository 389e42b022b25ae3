package arrivals_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestANewTrustTakesOverTheRestOfAStay(t *testing.T) {
	for _, slept := range []int{0, 10} {
		p := storetest.NewPlan(t)
		ned := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
		state := core.StateConfirmed
		if slept > 0 {
			p.SetDay(slept)
			p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
			state = core.StateArrived
		}
		storetest.Exchange(t, p.Founder, ned)
		p.Do(p.Founder, arrivals.MoveArrival{Arrival: p.Guest, Org: "RTP"})
		expect.Len(t, p.AccessLog("move"), 1)
		storetest.Exchange(t, p.Founder, ned)
		_, err := ned.Do(t.Context(), bookings.ProposeChange{Booking: p.Booking, Week: 9000})
		expect.Contains(t, err.Error(), "continue the booking with your trust")
		ways := p.WantTask(ned, "take over the booking")
		next := storetest.Do(t, ned, ways[len(ways)-1].Do).Began[0]
		storetest.ExchangeAll(t, p.Founder, ned, p.Host)
		expect.Equal(t, p.Stay(p.Host).State, state, "until the host agrees")
		expect.Equal(t, storetest.Must(p.Host.BookingDetail(t.Context(), next)).Note, bookings.TakeOverWords)

		p.Do(p.Host, bookings.AcceptBooking{Booking: next})
		storetest.ExchangeAll(t, p.Founder, ned, p.Host, p.Lead)
		now := storetest.Must(ned.BookingDetail(t.Context(), next))
		expect.Equal(t, now.State, state)
		expect.Equal(t, now.Dates, core.Range{From: p.Dates.From + core.Date(slept), To: p.Dates.To})
		expect.Equal(t, p.Page(ned).BedGap, command.Gap{})
		nights, _ := nights.SleptBy(new(p.Stay(p.Lead).Fold), p.Dates.To)
		expect.Equal(t, nights, slept, "the first trust's nights")
	}
}

func TestAPrivateAddressFollowsAGuestToANewTrust(t *testing.T) {
	p := storetest.NewPlan(t)
	ned := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	storetest.Exchange(t, p.Founder, ned)
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Place: guests.OtherPlace{Address: "3 Quiet Close"}})
	p.Do(p.Founder, arrivals.MoveArrival{Arrival: p.Guest, Org: "RTP"})
	storetest.Exchange(t, p.Founder, ned)
	expect.Equal(t, p.Page(ned).OtherStays[0].Address, "3 Quiet Close")
}

func TestADiscountIsProposedAgainAfterATakeOver(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Week: 5000})
	p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking, Agree: true})
	p.Do(p.Founder, arrivals.MoveArrival{Arrival: p.Guest, Org: "RA2"})
	next := p.Do(p.Founder, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates, Instead: p.Booking})
	p.Do(p.Host, bookings.AcceptBooking{Booking: next})
	storetest.ExchangeAll(t, p.Founder, p.Host)
	p.Do(p.Host, bookings.AnswerChange{Booking: next, Agree: true})
	expect.Equal(t, storetest.Must(p.Founder.BookingDetail(t.Context(), next)).Week, 5000)
}

func TestAnAddressThatCrossesWithAMoveIsSentAgain(t *testing.T) {
	p := storetest.NewPlan(t)
	ned := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	storetest.ExchangeAll(t, p.Founder, ned, p.Host)
	storetest.Do(t, p.Founder, arrivals.MoveArrival{Arrival: p.Guest, Org: "RTP"})
	p.Clock.Time = p.Clock.Time.Add(time.Hour)
	storetest.Do(t, p.Host, amend.SetContact{Phone: new("07700 900444")})
	storetest.ExchangeAll(t, p.Founder, p.Host, ned)
	expect.Equal(t, p.Stay(ned).Phone, "07700 900444")
}

func TestANewTrustGetsAGuestsGapsAndHerDriversNumber(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	newLead := k.Add(storetest.Invite(t, k.Coordinator, k.Clock, t.TempDir(), "Ned Lead", "RTP", core.RoleLead))
	k.MatchWithHana(core.OfferPickup)
	k.Do(k.Hana, volunteers.GivePhone{Pairing: k.WithHana, Phone: storetest.ChangedPhone})
	k.Clock.Time = k.Clock.Time.Add(time.Minute)
	k.Do(k.Coordinator, arrivals.MoveArrival{Arrival: k.Guest, Org: "RTP"})
	needsBed := func(task command.Task) bool { return task.Kind == command.TaskPlaceArrival }
	expect.Equal(t, slices.ContainsFunc(storetest.Must(newLead.Today(t.Context())).Tasks, needsBed), true)
	expect.Equal(t, storetest.Must(newLead.ArrivalDetail(t.Context(), k.Guest)).Pairings[0].VolunteerPhone, storetest.ChangedPhone)

	k.Do(newLead, arrivals.EditPersonal{Arrival: k.Guest, Edit: func(p *core.Personal) { p.Flight = storetest.ChangedFlight }})
	k.WantAll("the driver's pages", k.Pages(k.Hana), storetest.ChangedFlight)
}

func TestANewTrustCanMarkANumberAsPassedOn(t *testing.T) {
	p := storetest.NewPlan(t)
	newLead := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	storetest.Exchange(t, p.Founder, newLead)
	var calls []command.Command
	for _, about := range []core.ID{p.Booking, p.Lift().Pairing} {
		call := bookings.RecordNotices{{Key: core.NoticeKey{Kind: notice.TaskGiveNumber, About: about, Cause: 1}, Outcome: core.NoticePhoned}}
		_, err := newLead.Do(t.Context(), call)
		expect.Equal(t, core.CodeOf(err), core.NotAllowed)
		calls = append(calls, call)
	}
	p.Do(p.Founder, arrivals.MoveArrival{Arrival: p.Guest, Org: "RTP"})
	storetest.Exchange(t, p.Founder, newLead)
	expect.Len(t, storetest.Do(t, newLead, command.Batch{Commands: calls}).Refs, 2)
}
