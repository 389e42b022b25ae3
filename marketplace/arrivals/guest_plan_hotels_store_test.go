package arrivals_test

import (
	"testing"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestWhichHotelNightsCount(t *testing.T) {
	hotel := guests.OtherPlace{Kind: guests.Hotel, Night: 7900, Payer: core.PayerGuest}
	slept := func(n int) nights.Hotels { return nights.Hotels{Nights: n, Cost: core.Pence(n) * 7900} }
	closes := func(day int, why core.Reason) func(*storetest.Plan) {
		return func(p *storetest.Plan) {
			p.SetDay(day)
			p.Do(p.Lead, arrivals.CloseArrival{Arrival: p.Guest, Reason: why})
		}
	}
	for name, c := range map[string]struct {
		place guests.OtherPlace
		then  func(*storetest.Plan)
		want  nights.Hotels
	}{
		"up to last night": {hotel, nil, slept(6)},
		"no price":         {guests.OtherPlace{Kind: guests.Hotel}, nil, nights.Hotels{Nights: 6, Unpriced: 6}},
		"family":           {guests.OtherPlace{Kind: guests.Family}, nil, nights.Hotels{}},
		"no details":       {guests.OtherPlace{}, nil, nights.Hotels{NoKind: 1}},
		"only an address":  {guests.OtherPlace{Address: "The Lodge"}, nil, nights.Hotels{NoKind: 1}},
		"closed":           {hotel, closes(5, core.ReasonOther), slept(6)},
		"a mistake":        {hotel, closes(5, core.ReasonAddedByMistake), nights.Hotels{}},
		"never came":       {hotel, closes(-2, core.ReasonArrivalCancelled), nights.Hotels{}},
		"a later flight":   {hotel, func(p *storetest.Plan) { p.MoveLanding(4) }, slept(2)},
		"moved into a room": {hotel, func(p *storetest.Plan) {
			p.SetDay(3)
			p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 3})
		}, slept(3)},
	} {
		t.Run(name, func(t *testing.T) {
			p := storetest.NewPlan(t)
			first := p.Dates.From
			stay := arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: first, To: first + 10}, Place: c.place}
			p.Do(p.Lead, stay)
			if c.then != nil {
				c.then(p)
			}
			p.Clock.SetDay(first + 6)
			p.Equal(storetest.Must(p.Lead.HotelNights(t.Context(), nights.Filter{})), c.want)
		})
	}
}

func TestHotelNightsAreOnlyForThoseWhoCanOpenThem(t *testing.T) {
	p := storetest.NewPlan(t)
	first, ctx := p.Dates.From, t.Context()
	other := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Una Ward", "RA2", core.RoleLead)
	place := guests.OtherPlace{Kind: guests.Hotel, Night: 7900}
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: first, To: first + 10}, Place: place})
	storetest.Exchange(t, p.Founder, other)
	p.Clock.SetDay(first + 6)

	p.Equal(storetest.Must(p.Founder.HotelNights(ctx, nights.Filter{From: first + 1, To: first + 3})), nights.Hotels{Nights: 2, Cost: 15800})
	p.Equal(storetest.Must(other.HotelNights(ctx, nights.Filter{})), nights.Hotels{Unreadable: 1})
	p.Equal(storetest.Must(other.HotelNights(ctx, nights.Filter{GuestOrg: "RA2"})), nights.Hotels{})
	_, err := p.Host.HotelNights(ctx, nights.Filter{})
	p.Equal(core.CodeOf(err), core.NotAllowed)
}
