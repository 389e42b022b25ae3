package ui_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

// finds returns the titles that the palette offers for a text.
func (b *bench) finds(text string) string {
	b.t.Helper()
	b.ctrl(fyne.KeyK)
	defer b.ctrl(fyne.KeyK)
	b.typeIn(text)
	return b.titles()
}

func TestPaletteOffersWhatThePersonMayDo(t *testing.T) {
	tests := []struct {
		name  string
		roles core.Roles
		want  string
	}{
		{"a host", core.RoleHost, "Wave a flag, Home, My rooms, Bookings, Directory, Speak up, Settings, This computer, Sharing, " +
			"Offer help, Offer a room, Income and tax, Search on this page, Read this page, Help with this page"},
		{"a lead", core.RoleLead, "Wave a flag, Home, Arrivals, Requests, Bookings, Rooms, " +
			"Find a room, Our rooms, Add a room, Volunteers, People, Organisations, Safety, Directory, Rent owed, Reports, Nights, Progress, Beds needed, Speak up, " +
			"Settings, This computer, Sharing, Rent cap, Arrival steps, Pack text, Scheme details, Offer help, Offer a room, Offer a room for a host or trust, Add an arrival, Reminders, Import your tracker, Import arrivals, " +
			"Find beds, Match a cohort, My volunteering, Volunteers to recruit, Mentoring for colleagues, Import rooms, Import stays, Import offers, " +
			"Import directory entries, View help given by volunteers, Approvals, Stopped placements, Create arrival packs, " +
			"Action plan, Search on this page, Read this page, Help with this page"},
	}
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			b := newBench(t, tc.roles, ui.InlineWork())
			b.ctrl(fyne.KeyK)
			if got := b.titles(); got != tc.want {
				t.Errorf("offers %q, want %q", got, tc.want)
			}
			b.ctrl(fyne.KeyK)
			if b.top() != nil {
				t.Error("the same keys do not close it")
			}
		})
	}
}

func TestPaletteGoesPlaces(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	room := ui.ToID(ui.PageRoom, core.ID{7}).Set("town", "Redhill")
	b.Go(room)
	b.Go(ui.To(ui.PageBookings))
	b.ctrl(fyne.KeyK)
	b.typeIn("redhill")
	if got := b.titles(); got != "Room in Redhill" {
		t.Fatalf("offers %q", got)
	}
	b.press(fyne.KeyReturn)
	b.at(room)
	b.ctrl(fyne.KeyK)
	expect.Lacks(t, b.titles(), "Redhill")
	b.typeIn("offer a room for")
	b.press(fyne.KeyReturn)
	b.at(ui.To(ui.PageListRoom))
	b.ctrl(fyne.KeyK)
	b.typeIn("go back")
	b.press(fyne.KeyReturn)
	b.at(room)
	b.ctrl(fyne.KeyK)
	b.typeIn("sharing") // a page goes by its own name, too
	b.press(fyne.KeyReturn)
	b.at(ui.To(ui.PageSharing))
}

func TestPaletteRemembersEachPageOnce(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	for i := range 10 {
		b.Go(ui.ToID(ui.PageRoom, core.ID{byte(i%8 + 1)}).Set("town", string(rune('A'+i%8))))
	}
	b.Go(ui.To(ui.PageHome))
	b.ctrl(fyne.KeyK)
	b.typeIn("room in")
	expect.Equal(t, strings.Count(b.titles(), "Room in "), 6)
	if got, want := b.titles(), "Room in B, Room in A, Room in H, Room in G, Room in F, Room in E, "; !strings.HasPrefix(got, want) {
		t.Errorf("offers %q, want %q", got, want)
	}
}

func TestPaletteDoesThePagesOwnActs(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.ctrl(fyne.KeyK)
	b.typeIn("flag")
	b.press(fyne.KeyReturn)
	if b.page.ran != 1 || b.top() != nil {
		t.Errorf("ran %d times, want 1", b.page.ran)
	}
}

func TestPaletteFindsPeople(t *testing.T) {
	b := newBench(t, core.RoleLead, ui.InlineWork())
	s := b.scheme
	s.Guest("José Núñez", 30)
	s.Member("Siobhán O’Brien")
	s.Member("Ada Price")
	key := core.ImportKey(core.AggregateRoom, "RA2", "R0001")
	facts := core.RoomFacts{HostOrg: "RA2", Outcode: "GU5", Area: "Guildford", Guests: 1, Import: key}
	s.Do(s.Founder, imports.ImportRoom{Facts: facts, Week: 90_00, Reference: "R0001", Words: rooms.RoomWords{Title: "Attic"}})
	for typed, want := range map[string]string{
		"nunez jose": "José Núñez Example", "Obrien": "Siobhán O’Brien", "price": "Ada Price", "R0001": "R0001 · Attic",
	} {
		b.ctrl(fyne.KeyK)
		b.typeIn(typed)
		first, _, _ := strings.Cut(b.titles(), ", ")
		expect.Equal(t, first, want)
		for range typed {
			b.press(fyne.KeyBackspace)
		}
		b.typeIn("settings")
		expect.Lacks(t, b.titles(), want)
		b.ctrl(fyne.KeyK)
	}
}

func TestPaletteKnowsEverydayWords(t *testing.T) {
	first := colleaguesBench(t)
	for _, role := range []core.Roles{core.RoleHost, core.RoleVolunteer, core.RoleLead} {
		b := first.reopenAs(role)
		for _, typed := range []string{"USB", "transfer file", "record an incident", "report a problem", "password", "high contrast"} {
			expect.NotEqual(t, b.finds(typed), "", typed)
		}
	}
}
