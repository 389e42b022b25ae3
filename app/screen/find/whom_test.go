package find_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestForAnArrival(t *testing.T) {
	k := newMarket(t)
	ngozi := addNgozi(k.Scheme)
	w := k.open(searchFor(ngozi))
	uitest.Wants(t, w.Page(), "Ngozi Adeyemi (nurse) arrives on 1 February 2027, 06:05.",
		"Needs: halal kitchen and quiet by day.", "Leaving date (28 nights)", "4 rooms available for 28 nights")
	uitest.Lacks(t, w.Page(), "You have already requested")
	needed := listing.Stay{Arrival: ngozi, Dates: february, Near: "RA201"}
	expect.Equal(t, listing.StayOf(w.back()), needed)
	expect.Equal(t, w.back().Get("rent"), "11600")
	expect.Equal(t, w.back().Get("with"), "any", "a listing that does not mention a need may still meet it")

	w = k.open(w.back())
	uitest.Wants(t, w.Page(), "Ngozi Adeyemi (nurse) arrives", "4 rooms available for 28 nights")
	w.list().OnActivated(slices.IndexFunc(w.rows(), func(row xwidget.Item) bool { return row.Title == "Loft room with a desk" }))
	expect.Equal(t, w.Routes, []ui.Route{needed.On(ui.ToID(ui.PageRoom, k.loft))})
}

func TestAFamilyIsSearchedForBySize(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Ruth Adams"), offer("Single room", 90_00, 0))
	s.Room(s.Member("Nora Field"), offer("Family room", 100_00, 0), func(c *rooms.ListRoom) { c.Facts.Guests = 3 })
	family := addNgozi(s, func(f *core.ArrivalFacts) { f.Needs, f.Nights = core.NeedCouple|core.NeedChildren, 0 })
	w := openAt(s, s.Founder, searchFor(family))
	uitest.Wants(t, w.Page(), "For 3 people", "1 room available", "Family room")
	expect.Equal(t, w.back().Get("with"), "any")
	expect.Equal(t, listing.StayOf(w.back()).Dates.Nights(), core.UsualNights)
}

func TestSomeoneWhoHasLandedIsSoughtARoomFromTonight(t *testing.T) {
	s, tonight := smallscheme.New(t), on(2, 7)
	ngozi := addNgozi(s)
	for _, hour := range []time.Duration{1, 15} {
		s.Now = tonight.Time().Add(hour * time.Hour)
		expect.Equal(t, listing.StayOf(openAt(s, s.Founder, searchFor(ngozi)).back()).Dates, core.Range{From: tonight, To: february.To})
	}
}

func TestAnArrivalIsChosenFromTheList(t *testing.T) {
	const nobodyChosen = "2 colleagues need a bed. Choose who the room is for."
	s := smallscheme.New(t)
	s.Guest("Jun", 10)
	addNgozi(s, func(f *core.ArrivalFacts) { f.Nights = 42 })
	page := openAt(s, s.Founder, ui.To(ui.PageFind)).Page()
	uitest.Wants(t, page, nobodyChosen)
	whom := first[*xwidget.Select](page)
	whom.OnChanged(whom.Options[2])
	uitest.Wants(t, page, "Ngozi Adeyemi (nurse) arrives", "Leaving date (42 nights)")
	whom.OnChanged(whom.Options[0])
	uitest.Wants(t, page, nobodyChosen)
}

func TestAnArrivalThatIsNotHere(t *testing.T) {
	w := newMarket(t).open(stay.SetID("arrival", core.ID{99}))
	uitest.Wants(t, w.Page(), "5 rooms available for 28 nights")
	expect.Len(t, w.Failed, 1)
	expect.Equal(t, core.CodeOf(w.Failed[0]), core.NotFound)
}
