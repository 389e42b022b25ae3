package rooms_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestATextOlderThanItsTaxYearSaysSo(t *testing.T) {
	checked := core.DateOf(command.RuleOn("hmo", fixture.Day(12, 1)).Checked)
	next := core.NewDate(checked.Time().Year(), 4, 6)
	if next <= checked {
		next = core.NewDate(checked.Time().Year()+1, 4, 6)
	}
	for on, stale := range map[core.Date]bool{checked - 400: false, next - 1: false, next: true} {
		if text := rooms.StaleRuleNote(on, "hmo"); strings.Contains(text, "may be out of date") != stale {
			t.Errorf("on %s: %s", on, text)
		}
	}
}

func TestTenureDependsOnWhichHomeItIs(t *testing.T) {
	const fixed, open = "lasts until the agreed end date", "have had no end date"
	for _, c := range []struct {
		supply           core.Supply
		premises         core.Premises
		occupier, notice string
	}{
		{core.SupplyHome, core.MainHome, "Excluded occupier", fixed},
		{core.SupplyHome, core.PremisesUnknown, "Excluded occupier, if it is the host’s main home", fixed},
		{core.SupplyHome, core.ConvertedFlat, "Occupier with basic protection", fixed},
		{core.SupplyHome, core.Annexe, "Probably a tenant", open},
		{core.SupplyHome, core.SecondHome, "Probably a tenant", open},
		{core.SupplyTrust, core.PremisesUnknown, "Staff housing", open},
		{core.SupplyTrust, core.LetOnLicence, "Covered by the organisation’s own agreement", fixed},
	} {
		r := core.Room{Facts: core.RoomFacts{Supply: c.supply, Shared: core.SharedYes}, Declarations: []core.Declaration{{Premises: c.premises}}}
		if occupier, notice := rooms.TenureNotes(&r, fixture.Day(12, 1)); occupier.Title != c.occupier || !strings.Contains(notice.Text, c.notice) {
			t.Errorf("%s, %s: %s. %s", c.supply, c.premises, occupier.Title, notice.Text)
		}
		_, notice := rooms.TenureNotes(&r, fixture.Day(12, 1))
		expect.Equal(t, strings.Contains(notice.Text, "must give 2 months of notice"), c.notice == open, c.occupier)
		expect.Equal(t, strings.Contains(rooms.TenancyWarning(&r, fixture.Day(12, 1)), "written statement"), c.notice == open, c.occupier)
	}
}

func TestAHostMovesOut(t *testing.T) {
	m := fixture.NewMarket(t, func(c *rooms.ListRoom) { c.Declared.Premises = core.MainHome })
	moved := rooms.ChangeRoom{Room: m.RoomID, Facts: m.Room(m.RoomID).Facts}
	moved.Declared = &core.Declaration{Premises: core.SecondHome, Since: m.Today()}
	_, err := m.Lead.Try(moved)
	fixture.ExpectError(t, err, core.NotAllowed, "Only the host")
	m.Host.Do(moved)
	r := m.Room(m.RoomID)
	expect.Equal(t, r.PremisesOn(m.Today()-1), core.MainHome)
	expect.Equal(t, r.PremisesOn(m.Today()), core.SecondHome)
	moved.Declared.Premises = core.StudentHall
	_, err = m.Host.Try(moved)
	fixture.ExpectError(t, err, core.Invalid, "cannot be used for this type of room")
}

func TestCautions(t *testing.T) {
	for _, c := range []struct {
		facts   core.RoomFacts
		lodgers int
		want    string
	}{
		{core.RoomFacts{Guests: 2, Shared: core.SharedYes, Features: core.WomenOnly}, 2, ""},
		{core.RoomFacts{}, 3, "House in multiple occupation"},
		{core.RoomFacts{Supply: core.SupplyTrust, Guests: 3}, 20, "Overcrowding"},
		{core.RoomFacts{Supply: core.SupplyTrust, Features: core.WomenOnly}, 20, "Women only"},
	} {
		var titles []string
		for _, n := range rooms.LawCautions(&c.facts, core.PremisesUnknown, c.lodgers, fixture.Day(12, 1)) {
			titles = append(titles, n.Title)
		}
		expect.Equal(t, strings.Join(titles, ", "), c.want, c.facts, c.lodgers)
	}
}

func TestOccupier(t *testing.T) {
	for _, c := range []struct {
		shared              core.Shared
		title, text, notice string
	}{
		{core.SharedYes, "Excluded occupier", "does not need a court order", "reasonable notice. This is usually one rental payment period"},
		{core.SharedNo, "Occupier with basic protection", "the host needs a court order", "notice to quit"},
		{core.SharedUnknown, "The host has not said which rooms are shared", "Ask the host", "The host has not entered this yet"},
	} {
		room := core.Room{Facts: core.RoomFacts{Supply: core.SupplyHome, Shared: c.shared}}
		room.Declarations = []core.Declaration{{Premises: core.MainHome}}
		occupier, ending := rooms.TenureNotes(&room, core.MinDate)
		title, text, notice := occupier.Title, occupier.Text, ending.Text
		if title != c.title || !strings.Contains(text, c.text) || !strings.Contains(notice, c.notice) {
			t.Errorf("%v: %q, %q, %q", c.shared, title, text, notice)
		}
		if strings.Contains(text+notice, "gov.uk") {
			t.Errorf("%v: sources belong in the list of rules: %q, %q", c.shared, text, notice)
		}
	}
}
