package find_test

import (
	"cmp"
	"context"
	"fmt"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) core.Date { return core.NewDate(2027, month, day) }

var (
	february = core.Range{From: on(2, 1), To: on(3, 1)}
	anywhere = ui.To(ui.PageFind).Set("arrive", "2027-02-01").Set("leave", "2027-03-01")
	stay     = anywhere.Set("near", "RA201")
)

func searchFor(guest core.ID) ui.Route { return ui.To(ui.PageFind).SetID("arrival", guest) }

// market is 6 rooms around Guildford and one in Redhill, with approved hosts.
// The family house is blocked from the last night of February.
type market struct {
	*smallscheme.Scheme
	quiet, garden, college, family, loft, common, redhill core.ID
}

func newMarket(t *testing.T) *market {
	t.Helper()
	k := &market{Scheme: smallscheme.New(t)}
	k.Do(k.Founder, members.RecordOrganisation{Code: "UNIS", Name: "University of Surrey", Type: core.OrgUniversity})
	approve := safety.Approve{Checks: safety.UsualPolicy().Host}
	host := func(name string) core.ID {
		person := k.Member(name)
		approve.People = append(approve.People, person)
		return person
	}
	k.quiet = k.Room(host("Siân Rees"), offer("Quiet double room near the hospital", 96_00, core.Desk|core.Lock), func(c *rooms.ListRoom) {
		c.Facts.Included, c.Facts.MinNights, c.Facts.NoticeDays = core.IncludesBills|core.IncludesInternet, 7, 3
		c.Facts.Household = core.Household{Adults: 2, Children: 1, Languages: []string{"en", "ml"}}
	})
	k.garden = k.Room(host("Amara Obi"), offer("Garden room with its own bathroom", 115_00, core.Desk|core.Parking|core.Garden), at("GU2", 5125, -62),
		func(c *rooms.ListRoom) { c.Facts.Bathroom = core.BathroomPrivate })
	k.college = k.Room(k.Founder.Person, offer("Single room, Stag Hill Court", 102_00, core.Desk|core.Lock|core.Bicycle), at("GU2", 5124, -59), func(c *rooms.ListRoom) {
		c.Facts.Supply, c.Facts.HostOrg, c.Facts.Home, c.Facts.Bed = core.SupplyUniversity, "UNIS", core.ID{}, core.BedSingle
	})
	k.family = k.Room(host("Ruth Adams"), offer("Room in a family house", 88_00, core.HalalKitchen|core.ChildrenWelcome), at("GU1", 5124, -56), func(c *rooms.ListRoom) {
		c.Facts.Pending, c.Facts.Import, c.Safety = true, core.ImportKey(core.AggregateRoom, "list", "R1"), rooms.RoomSafety{}
	})
	k.loft = k.Room(host("Nora Field"), offer("Loft room with a desk", 99_00, core.Desk|core.BusNearby), at("GU4", 5126, -52))
	k.common = k.Room(host("Ben Cole"), offer("Double room by the common", 117_00, core.Parking|core.TrainNearby), at("GU7", 5119, -61))
	k.redhill = k.Room(host("Farah Khan"), offer("Halal household near East Surrey Hospital", 105_00, core.HalalKitchen), at("RH1", 5124, -17),
		func(c *rooms.ListRoom) { c.Facts.Area = "Crawley and Reigate" })
	k.Do(k.Founder, approve)
	k.block(k.family, core.Range{From: on(2, 28), To: on(3, 17)})
	return k
}

func offer(title string, week core.Pence, features core.Features) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) {
		c.Words.Title, c.Week, c.Facts.Features = title, week, features|core.Wifi|core.Kitchen|core.Washer|core.NoSmoking
	}
}

func at(outcode string, lat, lon int32) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Facts.Outcode, c.Facts.Cell = outcode, core.Cell{Lat: lat, Lon: lon} }
}

func (k *market) block(room core.ID, nights core.Range) {
	k.Do(k.Founder, rooms.BlockDates{Room: room, Ranges: []core.Range{nights}})
}

// addLofts imports rooms that are further from the hospital than the market's nearest 4.
func (k *market) addLofts(n int) {
	var list command.Batch
	for i := range n {
		title := fmt.Sprintf("Loft %d", i)
		list.Commands = append(list.Commands, imports.ImportRoom{
			Facts: core.RoomFacts{Outcode: "GU4", Cell: core.Cell{Lat: 5126, Lon: -50}, Area: "Guildford", Import: core.ImportKey(core.AggregateRoom, "list", title)},
			Words: rooms.RoomWords{Title: title}, Week: 100_00 + core.Pence(i),
		})
	}
	k.Do(k.Founder, list)
}

// addNgozi records a nurse who needs a room for February.
func addNgozi(s *smallscheme.Scheme, edit ...func(*core.ArrivalFacts)) core.ID {
	facts := core.ArrivalFacts{
		Site: "RA201", Group: "nurse", At: core.InstantOf(time.Date(2027, 2, 1, 6, 5, 0, 0, time.UTC)), Airport: "LHR", Nights: 28,
		Needs: core.NeedHalalKitchen | core.NeedQuiet, Budget: 116_00,
	}
	for _, f := range edit {
		f(&facts)
	}
	return s.Do(s.Founder, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Ngozi", Family: "Adeyemi"}}).Subjects[0]
}

// window shows a search or a comparison.
type window struct {
	*uitest.Desk
	screen ui.Screen
}

func show(d *uitest.Desk, screen ui.Screen) window {
	d.Put(screen)
	return window{d, screen}
}

func openAt(s *smallscheme.Scheme, user *storetest.Computer, r ui.Route) window {
	d := s.Desk(user)
	return show(d, find.New(d, user.Store, r))
}

// open searches as the founder, who is a lead and coordinator.
func (k *market) open(r ui.Route) window { return openAt(k.Scheme, k.Founder, r) }

func (w window) reload()                { w.screen.(ui.Reloader).Reload(core.Change{}) }
func (w window) list() *xwidget.RowList { return first[*xwidget.RowList](w.Page()) }

// back is the route to which Back would return.
func (w window) back() ui.Route { return w.Noted[len(w.Noted)-1] }

func (w window) rows() []xwidget.Item {
	source := w.list().Source
	rows := make([]xwidget.Item, source.Len())
	for i := range rows {
		source.Item(i, &rows[i])
	}
	return rows
}

func (w window) typeKeys(keys ...fyne.KeyName) {
	for _, key := range keys {
		w.Window().Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: key})
	}
}

func typeIn(c fyne.Canvas, text string) {
	for _, r := range text {
		c.Focused().TypedRune(r)
	}
}

// first returns the first widget of a type.
func first[W fyne.CanvasObject](in fyne.CanvasObject) W { return uitest.All[W](in)[0] }

// labelled is a widget that reads itself out.
type labelled interface {
	fyne.CanvasObject
	fyne.Tappable
	AccessibilityLabel() string
}

// tap clicks what reads itself out so.
func tap(t *testing.T, in fyne.CanvasObject, label string) {
	t.Helper()
	found := uitest.Find(in, func(v labelled) bool { return v.AccessibilityLabel() == label })
	if found == nil {
		t.Fatalf("there is nothing to click that says %q in: %s", label, uitest.Painted(in))
	}
	test.Tap(found)
}

// unreadable cannot read rooms while it has an error.
type unreadable struct {
	*sqlite.Store
	err error
}

func (s *unreadable) FindRooms(ctx context.Context, search bookings.RoomSearch) ([]bookings.RoomHit, error) {
	hits, err := s.Store.FindRooms(ctx, search)
	return hits, cmp.Or(s.err, err)
}

func (s *unreadable) RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error) {
	detail, err := s.Store.RoomDetail(ctx, id)
	return detail, cmp.Or(s.err, err)
}
