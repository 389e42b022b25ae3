package marketplace_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestImportedNightsKeepTheDateOfTheirImport(t *testing.T) {
	march := func(day int) marketplace.Date { return marketplace.NewDate(2026, time.March, day) }
	imported := func(org string, from, to, on int) marketplace.Statement {
		return marketplace.Statement{Entry: &marketplace.Entry{
			Clock: marketplace.Clock(march(on).Time().UnixMilli()) << 16,
			Fact:  &marketplace.StayImported{Org: org, Stay: marketplace.ID{1}, Nights: marketplace.Range{From: march(from), To: march(to)}},
		}}
	}
	late := func(from, to, on int) marketplace.LateNights {
		return marketplace.LateNights{Range: marketplace.Range{From: march(from), To: march(to)}, On: march(on)}
	}
	removed := imported("A", 1, 8, 15)
	removed.Fact = &marketplace.StayImported{Org: "A", Stay: marketplace.ID{1}}

	type imports = []marketplace.Statement
	type nightsByStay = [][]marketplace.LateNights
	for _, c := range []struct {
		name  string
		later imports
		want  nightsByStay
	}{
		{"once", nil, nightsByStay{{late(1, 8, 10)}}},
		{"twice", imports{imported("A", 1, 8, 20)}, nightsByStay{{late(1, 8, 10)}}},
		{"extended", imports{imported("A", 1, 12, 20)}, nightsByStay{{late(1, 8, 10), late(8, 12, 20)}}},
		{"shortened", imports{imported("A", 3, 6, 20)}, nightsByStay{{late(3, 6, 10)}}},
		{"removed", imports{removed}, nil},
		{"put back", imports{removed, imported("A", 1, 8, 20)}, nightsByStay{{late(1, 8, 20)}}},
		{"another organisation", imports{imported("B", 1, 8, 20)}, nightsByStay{{late(1, 8, 10)}, {late(1, 8, 20)}}},
	} {
		var got nightsByStay
		for _, stay := range marketplace.CountedStays(&marketplace.System{}, append(imports{imported("A", 1, 8, 10)}, c.later...)) {
			got = append(got, stay.Late)
		}
		expect.Equal(t, got, c.want, c.name)
	}
}
