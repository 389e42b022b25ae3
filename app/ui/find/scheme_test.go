package find_test

import (
	"cmp"
	"context"
	"fmt"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/find"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/smallscheme"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) m.Date { return m.NewDate(2027, month, day) }

var (
	february = m.Range{From: on(2, 1), To: on(3, 1)}
	anywhere = ui.To(ui.PageFind).Set("arrive", "2027-02-01").Set("leave", "2027-03-01")
	stay     = anywhere.Set("near", "RA201")
)

func searchFor(guest m.ID) ui.Route { return ui.To(ui.PageFind).SetID("arrival", guest) }

// market is 6 rooms around Guildford and one in Redhill, with approved hosts.
// The family house is blocked from the last night of February.
type market struct {
	*smallscheme.Scheme
	quiet, garden, college, family, loft, common, redhill m.ID
}

func newMarket(t *testing.T) *market {
	t.Helper()
	k := &market{Scheme: smallscheme.New(t)}
	k.Do(k.Founder, m.RecordOrganisation{Code: "UNIS", Name: "University of Surrey", Type: m.OrgUniversity})
	approve := safety.Approve{Checks: safety.UsualPolicy().Host}
	host := func(name string) m.ID {
		person := k.Member(name)
		approve.People = append(approve.People, person)
		return person
	}
	k.quiet = k.Room(host("Siân Rees"), offer("Quiet double room near the hospital", 96_00, m.Desk|m.Lock), func(c *m.ListRoom) {
		c.Facts.Included, c.Facts.MinNights, c.Facts.NoticeDays = m.IncludesBills|m.IncludesInternet, 7, 3
		c.Facts.Household = m.Household{Adults: 2, Children: 1, Languages: []string{"en", "ml"}}
	})
	k.garden = k.Room(host("Amara Obi"), offer("Garden room with its own bathroom", 115_00, m.Desk|m.Parking|m.Garden), at("GU2", 5125, -62),
		func(c *m.ListRoom) { c.Facts.Bathroom = m.BathroomPrivate })
	k.college = k.Room(k.Founder.Person, offer("Single room, Stag Hill Court", 102_00, m.Desk|m.Lock|m.Bicycle), at("GU2", 5124, -59), func(c *m.ListRoom) {
		c.Facts.Supply, c.Facts.HostOrg, c.Facts.Home, c.Facts.Bed = m.SupplyUniversity, "UNIS", m.ID{}, m.BedSingle
	})
	k.family = k.Room(host("Ruth Adams"), offer("Room in a family house", 88_00, m.HalalKitchen|m.ChildrenWelcome), at("GU1", 5124, -56), func(c *m.ListRoom) {
		c.Facts.Pending, c.Facts.Import, c.Safety = true, m.ImportKey(m.AggregateRoom, "list", "R1"), m.RoomSafety{}
	})
	k.loft = k.Room(host("Nora Field"), offer("Loft room with a desk", 99_00, m.Desk|m.BusNearby), at("GU4", 5126, -52))
	k.common = k.Room(host("Ben Cole"), offer("Double room by the common", 117_00, m.Parking|m.TrainNearby), at("GU7", 5119, -61))
	k.redhill = k.Room(host("Farah Khan"), offer("Halal household near East Surrey Hospital", 105_00, m.HalalKitchen), at("RH1", 5124, -17),
		func(c *m.ListRoom) { c.Facts.Area = "Crawley and Reigate" })
	k.Do(k.Founder, approve)
	k.block(k.family, m.Range{From: on(2, 28), To: on(3, 17)})
	return k
}

func offer(title string, week m.Pence, features m.Features) func(*m.ListRoom) {
	return func(c *m.ListRoom) {
		c.Words.Title, c.Week, c.Facts.Features = title, week, features|m.Wifi|m.Kitchen|m.Washer|m.NoSmoking
	}
}

func at(outcode string, lat, lon int32) func(*m.ListRoom) {
	return func(c *m.ListRoom) { c.Facts.Outcode, c.Facts.Cell = outcode, m.Cell{Lat: lat, Lon: lon} }
}

func (k *market) block(room m.ID, nights m.Range) {
	k.Do(k.Founder, m.BlockDates{Room: room, Ranges: []m.Range{nights}})
}

// addLofts imports rooms that are further from the hospital than the market's nearest 4.
func (k *market) addLofts(n int) {
	var list m.Batch
	for i := range n {
		title := fmt.Sprintf("Loft %d", i)
		list.Commands = append(list.Commands, m.ImportRoom{
			Facts: m.RoomFacts{Outcode: "GU4", Cell: m.Cell{Lat: 5126, Lon: -50}, Area: "Guildford", Import: m.ImportKey(m.AggregateRoom, "list", title)},
			Words: m.RoomWords{Title: title}, Week: 100_00 + m.Pence(i),
		})
	}
	k.Do(k.Founder, list)
}

// addNgozi records a nurse who needs a room for February.
func addNgozi(s *smallscheme.Scheme, edit ...func(*m.ArrivalFacts)) m.ID {
	facts := m.ArrivalFacts{
		Site: "RA201", Group: "nurse", At: m.InstantOf(time.Date(2027, 2, 1, 6, 5, 0, 0, time.UTC)), Airport: "LHR", Nights: 28,
		Needs: m.NeedHalalKitchen | m.NeedQuiet, Budget: 116_00,
	}
	for _, f := range edit {
		f(&facts)
	}
	return s.Do(s.Founder, m.RecordArrival{Facts: facts, Personal: m.Personal{Given: "Ngozi", Family: "Adeyemi"}}).Subjects[0]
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

func (w window) reload()                { w.screen.(ui.Reloader).Reload(m.Change{}) }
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

func (s *unreadable) FindRooms(ctx context.Context, search m.RoomSearch) ([]m.RoomHit, error) {
	hits, err := s.Store.FindRooms(ctx, search)
	return hits, cmp.Or(s.err, err)
}

func (s *unreadable) RoomDetail(ctx context.Context, id m.ID) (m.RoomDetail, error) {
	detail, err := s.Store.RoomDetail(ctx, id)
	return detail, cmp.Or(s.err, err)
}
