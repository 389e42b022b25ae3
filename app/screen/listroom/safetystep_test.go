package listroom_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/screen/listroom"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// house is a host on a real store, with 2 rooms at one address and a third at another.
type house struct {
	storetest.World
	host               *storetest.Computer
	front, back, other core.ID
	checked            core.Date
}

func newHouse(t *testing.T) *house {
	h := &house{World: storetest.World{T: t, Now: time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC), Tick: time.Second}}
	f := markettest.Founding(core.DateOf(h.Now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles | core.RoleHost, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	h.host, h.checked = h.Add(sqlite.Found(t.Context(), t.TempDir(), founding, h.Options())), core.NewDate(2026, 6, 1)
	list := func(title string, home core.ID) core.ID {
		return h.Do(h.host, rooms.ListRoom{
			Facts: core.RoomFacts{
				Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble,
				Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1, Guards: core.Furnished,
			},
			Words: rooms.RoomWords{Title: title}, Contact: rooms.RoomContact{Phone: "01632 960100", DoorNotes: "By the green gate"}, Week: 9000, Live: true,
			Safety:   rooms.RoomSafety{VouchedBy: "HR", Gas: h.checked, SmokeAlarm: h.checked, COAlarm: h.checked},
			Declared: core.Declaration{Premises: core.MainHome, Consents: true},
		}).Began[0]
	}
	home := h.Do(h.host, rooms.AddHome{LodgerLimit: 2, Address: "14 Acacia Avenue, GU2 7XX"}).Began[0]
	h.front, h.back = list("Front", home), list("Back", home)
	h.other = list("Loft", h.Do(h.host, rooms.AddHome{LodgerLimit: 1, Address: "3 Mill Lane, GU2 4AB"}).Began[0])
	return h
}

func (h *house) edit(t *testing.T, room core.ID) *uitest.Desk {
	d := uitest.New(t)
	me, err := h.host.Me(t.Context())
	expect.NoError(t, err)
	d.Person, d.Time = me, h.Now
	d.Do = func(c command.Command) (command.Receipt, error) { return h.host.Store.Do(t.Context(), c) }
	d.Put(listroom.New(d, h.host.Store, ui.ToID(ui.PageListRoom, room)))
	unfold(d)
	return d
}

func (h *house) room(t *testing.T, id core.ID) *rooms.RoomDetail {
	d, err := h.host.RoomDetail(t.Context(), id)
	expect.NoError(t, err)
	return &d
}

func enterGasCheck(t *testing.T, d *uitest.Desk) core.Date {
	return enterGasDate(t, d, core.NewDate(2026, 11, 20))
}

func enterGasDate(t *testing.T, d *uitest.Desk, on core.Date) core.Date {
	date := field(t, d, "Last gas check").Control.(*xwidget.DateField)
	date.SetValue(on.Time())
	date.OnDate(on.Time())
	return on
}

func shareBox(d *uitest.Desk) *xwidget.CheckBox {
	return uitest.Find(d.Page(), func(c *xwidget.CheckBox) bool { return strings.HasPrefix(c.Label, "Also use") })
}

func TestANewCheckIsOfferedForTheOtherRoomInTheHouse(t *testing.T) {
	for _, shared := range []bool{true, false} {
		h := newHouse(t)
		d := h.edit(t, h.front)
		expect.Equal(t, shareBox(d), nil)
		on := enterGasCheck(t, d)
		expect.Equal(t, shareBox(d).Label, "Also use these dates for “Back”, at the same address")
		expect.Equal(t, shareBox(d).Checked, true)
		shareBox(d).SetChecked(shared)
		uitest.Press(t, d, "Save changes")
		expect.Equal(t, h.room(t, h.front).SafetyAnswers().Gas, on)
		expect.Equal(t, h.room(t, h.back).SafetyAnswers().Gas == on, shared)
		expect.Equal(t, h.room(t, h.back).StateNow, core.RoomLive)
		expect.Equal(t, h.room(t, h.other).SafetyAnswers().Gas, h.checked)
	}
}

func TestACorrectedDateIsOfferedForTheOtherRoomThatHasIt(t *testing.T) {
	h := newHouse(t)
	d := h.edit(t, h.front)
	on := enterGasDate(t, d, h.checked-365)
	uitest.Press(t, d, "Save changes")
	expect.Equal(t, h.room(t, h.front).SafetyAnswers().Gas, on)
	expect.Equal(t, h.room(t, h.back).SafetyAnswers().Gas, on)
	expect.Equal(t, h.room(t, h.other).SafetyAnswers().Gas, h.checked)
}

func TestEveryWayOfMovingKeepsOnlyTheNewDates(t *testing.T) {
	for name, move := range map[string]func(*testing.T, *house, *uitest.Desk){
		"a new address": func(t *testing.T, _ *house, d *uitest.Desk) { fill(t, d, "Address", "9 Beech Close") },
		"another of the host's homes": func(t *testing.T, h *house, d *uitest.Desk) {
			fill(t, d, "Where is the room?", h.room(t, h.other).Facts.Home.String())
		},
		"a new home": func(t *testing.T, _ *house, d *uitest.Desk) {
			fill(t, d, "Where is the room?", "new")
			fill(t, d, "Address", "9 Beech Close")
			fill(t, d, "Postcode", "GU2 9ZZ")
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHouse(t)
			d := h.edit(t, h.front)
			move(t, h, d)
			on := enterGasCheck(t, d)
			uitest.Press(t, d, "Save changes")
			moved := h.room(t, h.front)
			expect.Equal(t, moved.SafetyAnswers(), rooms.RoomSafety{VouchedBy: "HR", Gas: on}, uitest.Said(d.Page()))
			expect.Equal(t, moved.Facts.Lacks().SafetyDates, true)
			expect.Equal(t, moved.StateNow, core.RoomPaused)
			expect.Equal(t, moved.DoorNotes, "")
			expect.Equal(t, moved.Declared().Consents, false)
		})
	}
}
