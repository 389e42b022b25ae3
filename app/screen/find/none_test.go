package find_test

import (
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestWithNoRoomLeftALeadCanRecordAHotel(t *testing.T) {
	s := smallscheme.New(t)
	s.Book(s.Room(s.Member("Ruth Adams")), s.Guest("Maria", 10), 10)
	id := s.Guest("Blessing", 10)
	d := s.Desk(s.Founder)
	d.Put(find.New(d, s.Founder.Store, ui.To(ui.PageFind).SetID("arrival", id)))
	uitest.Press(t, d, "Record a hotel")
	uitest.Answer(t, d, "Save")
	expect.Equal(t, s.Arrival(id).BedArranged, true)
}

func TestNoRoomOffersWhatWouldHelp(t *testing.T) {
	page := newMarket(t).open(stay.Set("within", "20").Set("rent", "12000").Set("with", "halal-kitchen")).Page()
	uitest.Wants(t, page, "No rooms available for 28 nights", "No rooms match your search", "within 12 miles of Royal Surrey County Hospital, available for 28 nights, with “Halal kitchen”, costing up to",
		"To find a room, try one of these changes:")
	tap(t, page, "Leave on 28 February 2027: 1 room")
	uitest.Wants(t, page, "1 room available for 27 nights", "Room in a family house", "28 February 2027")
}

func TestWhatIsOfferedFindsRooms(t *testing.T) {
	k, ctx := newMarket(t), t.Context()
	for i, room := range []core.ID{k.quiet, k.garden, k.college, k.loft, k.common} {
		k.block(room, core.Range{From: on(2, 5+6*i), To: on(3, 5+3*i)})
	}
	rapid.Check(t, func(t *rapid.T) {
		var features core.Features
		for _, f := range core.AllFeatures() {
			if rapid.IntRange(0, 9).Draw(t, "wanted") == 0 {
				features |= f
			}
		}
		from := on(1, rapid.IntRange(10, 60).Draw(t, "from"))
		c := find.Criteria{
			MaxWeek: core.Pence(rapid.IntRange(80, 140).Draw(t, "rent") * 100), Features: features, Within: 5, Near: "RA201",
			Dates: core.Range{From: from, To: from + 28},
		}
		ways, err := find.Ways(ctx, c, k.Founder.FindRooms)
		expect.NoError(t, err)
		for _, w := range ways {
			hits, err := k.Founder.FindRooms(ctx, w.Search)
			expect.NoError(t, err)
			expect.Len(t, hits, w.Rooms, w.Words)
			expect.AtLeast(t, w.Rooms, 1, w.Words)
		}
	})
}

func TestNothingIsListedYet(t *testing.T) {
	s := smallscheme.New(t)
	w := openAt(s, s.Founder, ui.To(ui.PageFind))
	uitest.Wants(t, w.Page(), "No rooms have been offered yet", "Offer a room")
	tap(t, w.Page(), "Import rooms")
	expect.Equal(t, w.Routes, []ui.Route{ui.To(ui.PageImport).Set("what", "rooms")})
}

func TestAnEmptyResultSaysThatRoomsAreHidden(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Ruth Adams"))
	s.Now = s.Now.AddDate(0, 7, 0)
	for _, route := range []ui.Route{stay.Set("arrive", "2027-09-01").Set("leave", "2027-09-29"), ui.To(ui.PageFind)} {
		uitest.Wants(t, openAt(s, s.Founder, route).Page(), "Some rooms are hidden")
	}
}
