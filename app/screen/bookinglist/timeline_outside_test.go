package bookinglist_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func TestAHotelHasARowOnTheChart(t *testing.T) {
	s := smallscheme.New(t)
	s.Book(s.Room(s.Member("Pat Lane")), s.Guest("Joy", 2), 2)
	guest := s.Guest("Ada", 2)
	place := guests.OtherPlace{Address: "Mill Hotel, Guildford", Night: 79_50, Payer: core.PayerTrust}
	s.Do(s.Founder, arrivals.Arrange{Arrival: guest, Gap: core.GapPickup})
	s.Do(s.Founder, arrivals.Arrange{Arrival: guest, Gap: core.GapBed, Place: place})
	s.Do(s.Founder, arrivals.Arrange{Arrival: s.Guest("Bea", 200), Gap: core.GapBed, Place: guests.OtherPlace{Kind: guests.Family}})

	d, _ := show(t, s, s.Founder, asTimeline)
	uitest.Picture(t, d, "bookings-hotel")
	chart := find[*xwidget.Timeline](t, d)
	row := chart.Rows()[len(chart.Rows())-1]
	expect.Equal(t, []string{row.Title, row.Note, row.Bars[0].Text}, []string{"Mill Hotel", "£79.50 a night, paid by the trust", "Ada Example"})
	expect.Equal(t, []int{row.Bars[0].From, row.Bars[0].To}, []int{3, 31})
	chart.OnOpened(row.Bars[0].Key)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageArrival, guest)})

	for choices, hasRow := range map[ui.Route]bool{
		asTimeline.Set("text", "mill h"): true, asTimeline.Set("text", "ada"): true, asTimeline.Set("whose", "guests"): true,
		asTimeline.Set("text", "joy"): false, asTimeline.Set("whose", "rooms"): false,
	} {
		d, _ := show(t, s, s.Founder, choices)
		expect.Equal(t, strings.Contains(uitest.Said(d.Page()), "Mill Hotel"), hasRow, choices)
	}
	other, _ := show(t, s, s.Join("Otto Other", "RTP", core.RoleLead), asTimeline.Set("whose", "all"))
	uitest.Lacks(t, other.Page(), "Hotels and family")
}
