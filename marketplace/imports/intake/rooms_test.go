package intake_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

// planInHomes is [PlanRooms] for a user who answers that rooms without a host or type are in homes.
func planInHomes(ctx context.Context, s intake.Store, table *intake.Table, o intake.RoomOptions) (*intake.Plan, error) {
	p, err := intake.PlanRooms(ctx, s, table, o)
	if err != nil || !slices.Contains(p.Asks, intake.AskSupply) {
		return p, err
	}
	o.All = withHomes(o.All)
	return intake.PlanRooms(ctx, s, table, o)
}

func planRooms(t testing.TB, s store, text string, o intake.RoomOptions) *intake.Plan {
	t.Helper()
	p, err := planInHomes(context.Background(), s, read(t, text), o)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

const inventedRooms = `# invented rooms
ref,host_org,outcode,lat,lon,rental_area,rent_week_gbp,bathroom,beds,max_guests,min_nights,max_nights,lock,wifi,kitchen,desk,washer,parking,linen,pets_in_home,smoke_alarm,co_alarm
Q1,RA2,GU2,51.2345,-0.6021,Guildford,£110.50,1 private bath,1,2,7,90,1,1,1,0,0,yes,no,0,1,0
Q2,RA2,GU1,51.24,-0.57,Guildford,117.72,1 shared bath,1,1,1,30,0,1,1,1,0,0,0,1,1,1
Q3,rxx,KT22 7AD,51.29,-0.33,Walton,,1.5 shared baths,,2,2,1125,0,0,0,0,0,0,0,0,0,0
Q4,RXX,KT22,51.29,-0.33,Walton,145,Half-bath,,2,2,1125,,,,,,,,,,
Q1,RA2,GU2,51.2345,-0.6021,Guildford,90,1 private bath,1,2,7,90,1,1,1,0,0,yes,no,0,1,0
`

func TestImportRooms(t *testing.T) {
	w := markettest.NewWorld(t)
	s := storeOf(w)
	dates := read(t, "ref,from,to\nQ1,2026-12-01,2026-12-10\nQ1,2026-12-10,2026-12-12\nQ1,2027-01-05,2027-01-09\nQ2,2026-12-01,2026-12-02\nQ9,2026-12-01,2026-12-02\nQ4,2027-12-02,2026-12-01\n")
	p := planRooms(t, s, inventedRooms, intake.RoomOptions{Unavailable: dates})
	if r := p.Result(); r != (intake.Result{Accepted: 2, Rejected: 3}) || p.New != 2 || p.Rows() != 5 {
		t.Fatalf("the plan comes to %v", r)
	}
	if len(w.RoomIDs()) != 0 {
		t.Fatal("the plan changed something")
	}
	want := map[int]string{
		4: "£117.72 a week is over the rent cap for Guildford. The cap is £117.71 a week, which is 90% of an estimated average rent of £130.79 (Local Housing Allowance as set on 31 January 2024, from rents up to September 2023, based on 106 rents). Enter a rent of £117.71 or less. If the cap seems too low for your area, ask your coordinator, who can change it.",
		5: "The rent is missing. Enter the weekly rent in pounds.",
		7: "The reference Q1 is already used on line 3. Enter a different reference for each room.",
	}
	for _, r := range p.Rejected {
		if want[r.Line] != r.Reason {
			t.Errorf("line %d says %q", r.Line, r.Reason)
		}
	}
	remarks := map[string]bool{}
	for _, r := range p.Remarks {
		remarks[r.Text] = true
	}
	for _, text := range []string{
		"1 set of unavailable dates was left out because it is for a room that was not imported.",
		"Some dates were left out because these rooms are not in rooms.csv: Q9.",
		"rooms.csv: Line 7: The end date (“2026-12-01”) must be 1 to 1,200 nights after the start date (“2027-12-02”). These dates were left out.",
	} {
		if !remarks[text] {
			t.Errorf("nothing says %q; there is %v", text, p.Remarks)
		}
	}
	if r := apply(t, s, p); r.Accepted != 2 || r.Rejected != 3 {
		t.Errorf("it came to %v", r)
	}
	checkFirstRoom(t, w)
	again := planRooms(t, s, inventedRooms, intake.RoomOptions{Unavailable: dates})
	if r := again.Result(); r != (intake.Result{Unchanged: 2, Rejected: 3}) {
		t.Errorf("a second time it comes to %v", r)
	}
	w.CheckRefold(1, 3)
}

func checkFirstRoom(t *testing.T, w *markettest.World) {
	t.Helper()
	room := w.Room(w.RoomIDs()[0])
	f := room.Facts
	expect.Equal(t, f.HostOrg, "RA2")
	expect.Equal(t, f.Host.IsZero(), true)
	expect.Equal(t, f.Pending, true)
	expect.Equal(t, f.Outcode, "GU2")
	expect.Equal(t, f.Cell, core.Cell{Lat: 5123, Lon: -60})
	expect.Equal(t, f.Bathroom, core.BathroomPrivate)
	expect.Equal(t, f.Guests, 2)
	expect.Equal(t, f.MinNights, 7)
	expect.Equal(t, f.MaxNights, 90)
	expect.Equal(t, f.Bed, core.BedUnknown)
	if want := core.Lock | core.Wifi | core.Kitchen | core.Parking | core.NoPets; f.Features != want {
		t.Errorf("it has %v", f.Features.Names())
	}
	if room.State != core.RoomLive || room.Week != 11050 {
		t.Errorf("it stands at %v for %v", room.State, room.Week)
	}
	if len(room.Blocks) != 2 || room.Blocks[0].String() != "1 December 2026 to 12 December 2026" {
		t.Errorf("its calendar blocks %v", room.Blocks)
	}
	text, _ := w.Founder.View().Text(room.Text)
	opened, _ := room.Opened(w.Founder.View().Opened)
	if text[core.FieldTitle] != "Room with its own bathroom, GU2" || opened[core.FieldReference] != "Q1" ||
		opened[core.FieldNote] != "Smoke alarm: yes. Carbon monoxide alarm: no. From the imported list; to be dated by the host." {
		t.Errorf("it says %v and seals %v", text, opened)
	}
}

func TestImportRoomsAgain(t *testing.T) {
	w := markettest.NewWorld(t)
	s := storeOf(w)
	const header = "ref,host_org,outcode,lat,lon,rental_area,rent_week_gbp,desk\n"
	apply(t, s, planRooms(t, s, header+"Q1,RA2,GU2,51.23,-0.60,Guildford,110,1\n", intake.RoomOptions{}))
	id := w.RoomIDs()[0]
	facts := w.Room(id).Facts
	facts.Features |= core.Garden
	facts.Household.Languages = []string{"cy"}
	w.Founder.Do(rooms.ChangeRoom{Room: id, Facts: facts})
	cases := []struct {
		name, row string
		o         intake.RoomOptions
		want      intake.Result
		check     func(*core.Room) bool
	}{
		{"the same", "Q1,RA2,GU2,51.23,-0.60,Guildford,110,1", intake.RoomOptions{}, intake.Result{Unchanged: 1}, func(r *core.Room) bool { return true }},
		{"another rent", "Q1,RA2,GU2,51.23,-0.60,Guildford,100,1", intake.RoomOptions{}, intake.Result{Accepted: 1}, func(r *core.Room) bool { return r.Week == 10000 }},
		{
			"no desk any more", "Q1,RA2,GU2,51.23,-0.60,Guildford,100,0",
			intake.RoomOptions{},
			intake.Result{Accepted: 1},
			func(r *core.Room) bool { return r.Facts.Features == core.Garden },
		},
		{"over the cap", "Q1,RA2,GU2,51.23,-0.60,Guildford,200,0", intake.RoomOptions{}, intake.Result{Rejected: 1}, func(r *core.Room) bool { return r.Week == 10000 }},
		{"of another list", "Q1,RA2,GU2,51.23,-0.60,Guildford,100,0", intake.RoomOptions{Source: "halls"}, intake.Result{Accepted: 1}, func(r *core.Room) bool { return len(w.RoomIDs()) == 2 }},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			w.Later()
			if r := apply(t, s, planRooms(t, s, header+c.row+"\n", c.o)); r != c.want {
				t.Errorf("it comes to %v", r)
			}
			r := w.Room(id)
			expect.Equal(t, c.check(r), true)
			expect.Len(t, r.Facts.Household.Languages, 1)
		})
	}
}

func TestRoomRows(t *testing.T) {
	known := func(outcode string) (lat, lon float64, ok bool) { return 51, -1, outcode == "GU2" }
	cases := []struct {
		name, header, row, field, want string
	}{
		{"no organisation", "host_org", "", "host_org", "The “Organisation” column is empty in this row. Enter the missing details."},
		{"an unknown organisation", "host_org", "ZZZ", "host_org", `There is no organisation with the code "ZZZ" in this system. Check the code, or ask your coordinator to add the organisation.`},
		{"a bad postcode", "outcode", "Guildford", "outcode", `"Guildford" is not a postcode. Enter at least the first part, like GU2.`},
		{"an unknown outcode", "outcode", "GU99", "outcode", "Settle cannot find the location of GU99. Check the first part of the postcode, or enter the latitude and longitude."},
		{"an unknown area", "rental_area", "Mars", "rental_area", `There is no rent cap for the rental area "Mars". Check the name, or ask your coordinator to add the area to the cap.`},
		{"no rent", "rent_week", "", "rent_week", "The rent is missing. Enter the weekly rent in pounds."},
		{"nought", "rent_week", "0", "rent_week", "The rent is missing. Enter the weekly rent in pounds."},
		{"words for a rent", "rent_week", "cheap", "rent_week", `In the “Weekly rent” column, “cheap” is not an amount in pounds. Enter an amount like £110 or £110.50.`},
		{"half a position", "lat", "51.2", "lat", "Enter both the latitude and the longitude, or leave both empty."},
		{"a position off the globe", "lat", "512", "lat", `In the “Latitude” column, "512" is not a valid latitude or longitude. Enter a number like 51.2362, or leave the cell empty.`},
		{"guests", "max_guests", "many", "max_guests", `In the “Guests” column, "many" is not a whole number from 1 to 20. Correct it, or leave the cell empty.`},
		{"a stay", "min_nights", "-3", "min_nights", `In the “Minimum stay” column, “-3” is not a length of stay. Enter a length like 28 nights or 3 months.`},
		{"supply", "supply", "caravan", "supply", `"caravan" is not a type of accommodation. Enter “home”, “university” or “trust”.`},
	}
	base := map[string]string{"ref": "Q1", "host_org": "RA2", "outcode": "GU2", "rental_area": "Guildford", "rent_week": "100"}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			header, cells := []string{c.header, "x"}, []string{c.row, "x"}
			for _, field := range []string{"ref", "host_org", "outcode", "rental_area", "rent_week"} {
				if field != c.header {
					header, cells = append(header, field), append(cells, base[field])
				}
			}
			text := strings.Join(header, ",") + "\n" + strings.Join(cells, ",") + "\n"
			p := planRooms(t, storeOf(markettest.NewWorld(t)), text, intake.RoomOptions{Position: known})
			expect.Len(t, p.Rejected, 1)
			expect.Equal(t, p.Rejected[0].Reason, c.want)
			expect.Equal(t, p.Rejected[0].Field, c.field)
		})
	}
}

// TestWhatIsNotNeededRefusesNobody does not publish what people write instead of a yes or a no.
func TestWhatIsNotNeededRefusesNobody(t *testing.T) {
	w := markettest.NewWorld(t)
	p := planRooms(t, storeOf(w), "ref,host_org,outcode,lat,lon,rental_area,rent_week,parking\nQ1,RA2,GU2,51,-1,Guildford,100,street\n", intake.RoomOptions{})
	expect.Len(t, p.Rejected, 0)
	expect.Equal(t, slices.ContainsFunc(p.Remarks, func(r intake.Remark) bool {
		return r.Text == `Settle does not recognise "street" in the “Parking” column and has left it out.`
	}), true)
	apply(t, storeOf(w), p)
	id := w.RoomIDs()[0]
	text, err := w.Founder.View().Text(w.Room(id).Text)
	if err != nil || text[core.FieldDescription] != "" || w.Room(id).Facts.Features.Has(core.Parking) {
		t.Errorf("the room says %v (%v)", text, err)
	}
}

const bareRoom = "Room,Postcode,Weekly rent\nAttic,GU2 7XX,90"

func TestARoomWithNoHostNeedsAType(t *testing.T) {
	w := newTrust(t)
	w.givesNoType = true
	for list, want := range map[string]struct {
		rejected int
		asks     bool
	}{
		bareRoom: {1, true},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,":                           {1, true},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,Studio":                     {1, true},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,trust":                      {},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,home":                       {},
		"Room,Postcode,Weekly rent,Host\nAttic,GU2 7XX,90,Nora Field":                   {},
		"Room,Postcode,Weekly rent,Type of home\nAttic,GU2 7XX,90,Student residence":    {},
		"Room,Postcode,Weekly rent,Host\nAttic,GU2 7XX,90,Nora Field\nLoft,GU1 1XX,90,": {1, false},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,trust\nLoft,GU1 1XX,90,":    {1, false},
	} {
		p := w.preview("rooms", list)
		expect.Len(t, p.Rejected, want.rejected, list)
		expect.Equal(t, slices.Contains(p.Asks, intake.AskSupply), want.asks, list)
	}
}

func TestAListedRoomIsNotAskedForItsTypeAgain(t *testing.T) {
	w := newTrust(t)
	w.givesNoType, w.all = true, map[string]string{intake.AskSupply: "trust"}
	w.bring("rooms", "a", bareRoom)
	w.all = nil
	expect.Equal(t, w.preview("rooms", bareRoom).Result(), intake.Result{Unchanged: 1})
	expect.Equal(t, only(w, w.rooms()).Supply, core.SupplyTrust)
}

func TestUndoingAnImportLetsItsRoomsHaveAnotherType(t *testing.T) {
	w := newTrust(t)
	w.bring("rooms", "a", bareRoom)
	w.undo()
	w.all = map[string]string{intake.AskSupply: "trust"}
	w.bring("rooms", "a", bareRoom)
	w.bring("rooms", "a", bareRoom)
	live := slices.DeleteFunc(w.rooms(), func(r rooms.RoomRow) bool { return r.State != core.RoomLive })
	expect.Equal(t, only(w, live).Supply, core.SupplyTrust)
}
