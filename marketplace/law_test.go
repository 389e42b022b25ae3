package marketplace_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestATextOlderThanItsTaxYearSaysSo(t *testing.T) {
	checked := marketplace.DateOf(marketplace.RuleOn("hmo", day(12, 1)).Checked)
	next := marketplace.NewDate(checked.Time().Year(), 4, 6)
	if next <= checked {
		next = marketplace.NewDate(checked.Time().Year()+1, 4, 6)
	}
	for on, stale := range map[marketplace.Date]bool{checked - 400: false, next - 1: false, next: true} {
		if text := marketplace.StaleNote(on, "hmo"); strings.Contains(text, "may be out of date") != stale {
			t.Errorf("on %s: %s", on, text)
		}
	}
}

func TestTenureDependsOnWhichHomeItIs(t *testing.T) {
	const fixed, open = "lasts until the agreed end date", "have had no end date"
	for _, c := range []struct {
		supply           marketplace.Supply
		premises         marketplace.Premises
		occupier, notice string
	}{
		{marketplace.SupplyHome, marketplace.MainHome, "Excluded occupier", fixed},
		{marketplace.SupplyHome, marketplace.PremisesUnknown, "Excluded occupier, if it is the host’s main home", fixed},
		{marketplace.SupplyHome, marketplace.ConvertedFlat, "Occupier with basic protection", fixed},
		{marketplace.SupplyHome, marketplace.Annexe, "Probably a tenant", open},
		{marketplace.SupplyHome, marketplace.SecondHome, "Probably a tenant", open},
		{marketplace.SupplyTrust, marketplace.PremisesUnknown, "Staff housing", open},
		{marketplace.SupplyTrust, marketplace.LetOnLicence, "Covered by the organisation’s own agreement", fixed},
	} {
		r := marketplace.Room{Facts: marketplace.RoomFacts{Supply: c.supply, Shared: marketplace.SharedYes}, Declarations: []marketplace.Declaration{{Premises: c.premises}}}
		if occupier, notice := r.Tenure(day(12, 1)); occupier.Title != c.occupier || !strings.Contains(notice.Text, c.notice) {
			t.Errorf("%s, %s: %s. %s", c.supply, c.premises, occupier.Title, notice.Text)
		}
		_, notice := r.Tenure(day(12, 1))
		expect.Equal(t, strings.Contains(notice.Text, "must give 2 months of notice"), c.notice == open, c.occupier)
		expect.Equal(t, strings.Contains(r.TenancyWarning(day(12, 1)), "written statement"), c.notice == open, c.occupier)
	}
}

func TestAHostMovesOut(t *testing.T) {
	m := newMarket(t, func(c *marketplace.ListRoom) { c.Declared.Premises = marketplace.MainHome })
	moved := marketplace.ChangeRoom{Room: m.room, Facts: m.Room(m.room).Facts}
	moved.Declared = &marketplace.Declaration{Premises: marketplace.SecondHome, Since: m.Today()}
	_, err := m.lead.Try(moved)
	sentence(t, err, marketplace.NotAllowed, "Only the host")
	m.host.Do(moved)
	r := m.Room(m.room)
	expect.Equal(t, r.PremisesOn(m.Today()-1), marketplace.MainHome)
	expect.Equal(t, r.PremisesOn(m.Today()), marketplace.SecondHome)
	moved.Declared.Premises = marketplace.StudentHall
	_, err = m.host.Try(moved)
	sentence(t, err, marketplace.Invalid, "cannot be used for this type of room")
}

func TestSafetyChecksAreAskedOnlyWhereTheyAreNeeded(t *testing.T) {
	m := newMarket(t, func(c *marketplace.ListRoom) { c.Safety.Electrical = 0 })
	on, facts := m.Today(), m.Room(m.room).Facts
	facts.Shared = marketplace.SharedNo
	_, err := m.host.Try(marketplace.ChangeRoom{Room: m.room, Facts: facts})
	sentence(t, err, marketplace.Refused, "must meet all the listing conditions")
	for _, c := range []struct {
		name   string
		shared marketplace.Shared
		safety marketplace.RoomSafety
		live   bool
	}{
		{"all electric", marketplace.SharedYes, marketplace.RoomSafety{NoGas: true}, true},
		{"a wood stove", marketplace.SharedYes, marketplace.RoomSafety{NoGas: true, Burner: true}, false},
		{"a gas boiler", marketplace.SharedYes, marketplace.RoomSafety{Gas: on}, false},
		{"a gas cooker alone", marketplace.SharedYes, marketplace.RoomSafety{Gas: on, NoBurner: true}, true},
		{"nothing shared", marketplace.SharedNo, marketplace.RoomSafety{NoGas: true}, false},
		{"a report of six years", marketplace.SharedNo, marketplace.RoomSafety{NoGas: true, Electrical: on - 6*365}, false},
		{"a report of four years", marketplace.SharedNo, marketplace.RoomSafety{NoGas: true, Electrical: on - 4*365}, true},
	} {
		facts.Shared, c.safety.VouchedBy, c.safety.SmokeAlarm = c.shared, "Ward manager", on
		listing := marketplace.ListRoom{Facts: facts, Words: marketplace.RoomWords{Title: "Garden room"}, Safety: c.safety, Week: 9000, Live: true}
		if _, err := m.host.Try(listing); (err == nil) != c.live {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

func TestCautions(t *testing.T) {
	for _, c := range []struct {
		facts   marketplace.RoomFacts
		lodgers int
		want    string
	}{
		{marketplace.RoomFacts{Guests: 2, Shared: marketplace.SharedYes, Features: marketplace.WomenOnly}, 2, ""},
		{marketplace.RoomFacts{}, 3, "House in multiple occupation"},
		{marketplace.RoomFacts{Supply: marketplace.SupplyTrust, Guests: 3}, 20, "Overcrowding"},
		{marketplace.RoomFacts{Supply: marketplace.SupplyTrust, Features: marketplace.WomenOnly}, 20, "Women only"},
	} {
		var titles []string
		for _, n := range c.facts.Cautions(marketplace.PremisesUnknown, c.lodgers, day(12, 1)) {
			titles = append(titles, n.Title)
		}
		expect.Equal(t, strings.Join(titles, ", "), c.want, c.facts, c.lodgers)
	}
}
