package intake_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestBathroomsAsPeopleWriteThem(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct {
		heading, cells string
		want           core.Bathroom
		remark         bool
	}{
		{"Bathroom", "En suite|En-suite|Ensuites|EnSuite|Ensuited|own bathroom|OwnBathroom|Own|Their own shower room|Private|Private WC|" +
			"En suite, no bath|En suite no bath|No bath, own shower|No bath but own shower|No en suite, but own bathroom|En suite? Yes|" +
			"Own bathroom down the hall|Non-smoking en suite|En suite (No. 2)|Private, not shared|" +
			"Own bathroom (not shared with the family)|Shared: no, en suite: yes|En suite, shared kitchen|Shared kitchen, own bathroom", core.BathroomPrivate, false},
		{"Bathroom", "Shared|SharedBathroom|Family bathroom|Shared, down the hall|No, shared|No/shared|No shared|No it’s shared|No - shared|No en suite shared bathroom|" +
			"Shared (not en suite)|Own toilet, shared shower|Shared or private|Shared kitchen and bathroom|Shared kitchen, bathroom", core.BathroomShared, false},
		{"Bathroom", "Down the hall|Downstairs|Unknown|Not known|Owner’s|No en suite|No ensuite|Not en-suite|Non-ensuite|Not private|" +
			"Without en suite|Doesn’t have its own bathroom|No private or en suite bathroom|No bath or en suite|En suite: no|" +
			"En suite not available|Private bathroom - No|Garden suite|En suite?|En suite TBC|Own basin|Not shared", core.BathroomUnknown, true},
		{"Bathroom", "|Yes|No|1|1 bath|1.5 bathrooms", core.BathroomUnknown, false},
		{"En suite?", "Yes|Y", core.BathroomPrivate, false},
		{"En suite (tick if yes)", "x", core.BathroomPrivate, false},
		{"En suite?", "No", core.BathroomShared, false},
		{"Bed", "Single en-suite|Double with own bathroom|Double, private shower room|Double (private)|Double with own loo", core.BathroomPrivate, false},
		{"Bed", "Double, shared bathroom", core.BathroomShared, false},
		{"Bed", "Double, no en suite|Double downstairs|Private double room|Single, own entrance|Queen suite", core.BathroomUnknown, false},
	} {
		for cell := range strings.SplitSeq(c.cells, "|") {
			t.Run(cell, func(t *testing.T) {
				p, err := o.plan(t, "rooms", fmt.Appendf(nil, "Postcode,Weekly rent,%s\nGU2,90,%q", c.heading, cell))
				expect.NoError(t, err)
				expect.Equal(t, p.Commands[0].(imports.ImportRoom).Facts.Bathroom, c.want)
				expect.Equal(t, strings.Contains(fmt.Sprint(p.Notes()), "bathroom is private"), c.remark)
			})
		}
	}
}

func TestImportingAgainClearsAMisreadBathroom(t *testing.T) {
	list := func(cell string) string { return "Ref,Postcode,Weekly rent,Bed,Bathroom\nA,GU2,90," + cell }
	// Earlier versions stored "Down the hall" exactly as they stored this.
	misread := list("Single,En suite")
	const kept, cleared = "private: Room with its own bathroom, GU2", "unknown: Room, GU2"
	room := func(w *trust) rooms.RoomDetail { return must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w) }
	state := func(w *trust) string { return room(w).Facts.Bathroom.String() + ": " + room(w).Title }
	edit := func(w *trust, to core.Bathroom) {
		facts := room(w).Facts
		facts.Bathroom = to
		w.do(rooms.ChangeRoom{Room: room(w).ID, Facts: facts})
	}

	w := newTrust(t)
	w.bring("rooms", "a.csv", misread)
	for cells, want := range map[string]string{
		"Single,Down the hall": cleared, "Single,No en suite": cleared, "Single,Unknown": cleared, "Single downstairs,": cleared,
		"Single,Shared": "shared: Room, GU2",
		"Single,":       kept, "Single,1 bath": kept, "Single en-suite,Unknown": kept,
	} {
		w.bring("rooms", "a.csv", list(cells))
		expect.Equal(t, state(w), want, cells)
		if want != kept {
			expect.Equal(t, w.preview("rooms", list(cells)).Unchanged, 1, cells)
			w.undo()
		}
	}

	w.bring("rooms", "b.csv", "Ref,Postcode,Rent pw,Bathroom\nA,GU2,90,Unknown")
	expect.Equal(t, state(w), kept, "another list knows better")

	edit(w, core.BathroomShared)
	expect.Equal(t, state(w), "shared: Room, GU2")
	edit(w, core.BathroomPrivate)
	expect.Contains(t, w.bring("rooms", "a.csv", list("Single,Down the hall")), "kept the current bathroom")
	expect.Equal(t, state(w), "private: Room, GU2", "a person chose it")

	w = newTrust(t)
	w.bringAsBefore("rooms", misread)
	w.bring("rooms", "a.csv", list("Single,Down the hall"))
	expect.Equal(t, state(w), cleared, "an import that left no statement")
}

func TestAYesClearsABathroomOnlyUnderAMisleadingHeading(t *testing.T) {
	for heading, want := range map[string]core.Bathroom{"Bathroom": core.BathroomPrivate, "Downstairs bathroom": core.BathroomUnknown} {
		w, columns := newTrust(t), "Ref,Postcode,Weekly rent,"+heading+"\nA,GU2,90,"
		w.bring("rooms", "a.csv", columns+"En suite")
		w.bring("rooms", "a.csv", columns+"Yes")
		expect.Equal(t, must(w.here.RoomDetail(t.Context(), w.rooms()[0].Room))(w).Facts.Bathroom, want, heading)
	}
}

func TestBathrooms(t *testing.T) {
	cases := map[string]core.Bathroom{
		"1 private bath": core.BathroomPrivate, "Private half-bath": core.BathroomPrivate, "En-suite": core.BathroomPrivate,
		"1.5 shared baths": core.BathroomShared, "Shared half-bath": core.BathroomShared, "0 shared baths": core.BathroomShared,
		"1 bath": core.BathroomUnknown, "Half-bath": core.BathroomUnknown, "": core.BathroomUnknown,
	}
	for text, want := range cases {
		t.Run(text, func(t *testing.T) {
			w := markettest.NewWorld(t)
			apply(t, storeOf(w), planRooms(t, storeOf(w),
				"ref,host_org,outcode,lat,lon,rental_area,rent_week,bathroom\nQ1,RA2,GU2,51,-1,Guildford,100,"+text+"\n", intake.RoomOptions{}))
			if got := w.Room(w.RoomIDs()[0]).Facts.Bathroom; got != want {
				t.Errorf("it is %v", got)
			}
		})
	}
}
