package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite/storetest"
)

var millHotel = guests.OtherPlace{Kind: guests.Hotel, Address: "Mill Hotel, 2 Invented Road", Night: 79_50, Payer: core.PayerTrust}

func otherStays(k *storetest.KeptAway) []guests.OtherStay {
	return storetest.Must(k.Lead.ArrivalDetail(k.T.Context(), k.Guest)).OtherStays
}

func TestArrangingTheSameBedAgainWritesNothing(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	hotel := arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: k.Dates, Place: millHotel}
	k.Do(k.Lead, hotel)
	bare, named := hotel, hotel
	bare.Place = guests.OtherPlace{}
	named.Replaces = otherStays(k)[0].Said
	for name, again := range map[string]arrivals.Arrange{"the same": hotel, "without details": bare, "by its ID": named} {
		expect.Len(t, storetest.Must(k.Lead.Do(t.Context(), again)).Refs, 0, name)
	}
}

func TestChangingAStayLeavesOne(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Do(k.Lead, arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: k.Dates, Place: millHotel})
	longer := core.Range{From: k.Dates.From, To: k.Dates.To + 7}
	change := arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: longer, Replaces: otherStays(k)[0].Said}
	k.Do(k.Lead, change)
	stays := otherStays(k)
	expect.Equal(t, stays, []guests.OtherStay{{OtherPlace: millHotel, Nights: longer, Said: stays[0].Said}})
	k.WantRefused(k.Lead, change, "Someone has changed or removed this stay")

	change.Replaces, change.Clears = stays[0].Said, true
	change.Place = guests.OtherPlace{Kind: guests.Hotel, Address: millHotel.Address}
	k.Do(k.Lead, change)
	expect.Len(t, otherStays(k), 1)
	expect.Equal(t, otherStays(k)[0].OtherPlace, change.Place, "its price has gone")
}
