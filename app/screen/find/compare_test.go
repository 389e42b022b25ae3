package find_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

// withRooms is a route to the comparison of rooms.
func withRooms(r ui.Route, rooms ...core.ID) ui.Route {
	r.Page = ui.PageCompare
	var names []string
	for _, id := range rooms {
		names = append(names, id.String())
	}
	return r.Set("rooms", strings.Join(names, ","))
}

func (k *market) compare(r ui.Route) window {
	d := k.Desk(k.Founder)
	return show(d, find.NewCompare(d, k.Founder.Store, r))
}

func TestCompareSaysWhatDiffers(t *testing.T) {
	k := newMarket(t)
	page := k.compare(withRooms(stay.SetID("arrival", addNgozi(k.Scheme)), k.quiet, k.family)).Page()
	uitest.Wants(t, page, "For Ngozi Adeyemi, 1 February 2027 to 1 March 2027, 28 nights", "Differences", "Availability Available Not available",
		"Total rent £384.00 £352.00", "Distance About 1 mile away in GU2 About 2 miles", "Lock on the door Yes Ask the host",
		"Halal kitchen Ask the host Yes", "The same for all rooms", "“Room in a family house” is the cheapest. Choosing it instead of the most expensive room would save £32.00 over the whole stay.")
	differ, same, _ := strings.Cut(uitest.Painted(page), "The same for all rooms")
	for _, alike := range []string{"Wi-Fi", "Bed Double bed", "Bathroom Shared bathroom"} {
		expect.Lacks(t, differ, alike)
		expect.Contains(t, same, alike)
	}
	for _, other := range []string{"2 adults and 1 child, who speak English and Malayalam", "Bills, Internet", "Minimum stay of 7 nights. Must be requested at least 3 days in advance."} {
		expect.Contains(t, differ, other)
	}
}

func TestCompareLeadsOn(t *testing.T) {
	k := newMarket(t)
	w := k.compare(withRooms(stay, k.quiet, k.garden, k.college))
	tap(t, w.Page(), "View room")
	expect.Equal(t, w.Routes, []ui.Route{listing.StayOf(stay).On(ui.ToID(ui.PageRoom, k.quiet))})
	tap(t, w.Page(), "Remove")
	uitest.Lacks(t, w.Page(), "Quiet double room", "Remove")
	expect.Equal(t, w.back(), withRooms(stay, k.garden, k.college))
	tap(t, w.Page(), "Back to search")
	expect.Equal(t, w.Backs, 1)
}

func TestCompareWithoutEnoughRooms(t *testing.T) {
	k := newMarket(t)
	for name, r := range map[string]ui.Route{
		"none named": ui.To(ui.PageCompare), "one": withRooms(stay, k.quiet), "one of two is not here": withRooms(stay, k.quiet, core.ID{77}),
		"not ids": ui.To(ui.PageCompare).Set("rooms", "x,y,z"), "the same twice": withRooms(stay, k.quiet, k.quiet),
	} {
		t.Run(name, func(t *testing.T) {
			w := k.compare(r)
			uitest.Wants(t, w.Page(), "Select 2 or 3 rooms to compare")
			tap(t, w.Page(), "Find a room")
			expect.Equal(t, w.Routes[0].Page, ui.PageFind)
		})
	}
}

func TestCompareThatCannotBeRead(t *testing.T) {
	const why = "The data on this computer is damaged. Restore a backup."
	k := newMarket(t)
	d, store := k.Desk(k.Founder), &unreadable{k.Founder.Store, core.Errorf(core.Damaged, why)}
	w := show(d, find.NewCompare(d, store, withRooms(stay, k.quiet, k.garden)))
	uitest.Wants(t, w.Page(), why)
	store.err = nil
	tap(t, w.Page(), "Try again")
	uitest.Wants(t, w.Page(), "Differences")
	k.block(k.quiet, core.Range{From: on(2, 2), To: on(2, 3)})
	w.reload()
	uitest.Wants(t, w.Page(), "Availability Not available Available")
}
