package imports_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestImportedNightsKeepTheDateOfTheirImport(t *testing.T) {
	march := func(day int) core.Date { return core.NewDate(2026, time.March, day) }
	imported := func(org string, from, to, on int) command.Statement {
		return command.Statement{Entry: &core.Entry{
			Clock: core.Clock(march(on).Time().UnixMilli()) << 16,
			Fact:  &core.StayImported{Org: org, Stay: core.ID{1}, Nights: core.Range{From: march(from), To: march(to)}},
		}}
	}
	late := func(from, to, on int) core.LateNights {
		return core.LateNights{Range: core.Range{From: march(from), To: march(to)}, On: march(on)}
	}
	removed := imported("A", 1, 8, 15)
	removed.Fact = &core.StayImported{Org: "A", Stay: core.ID{1}}

	type statements = []command.Statement
	type nightsByStay = [][]core.LateNights
	for _, c := range []struct {
		name  string
		later statements
		want  nightsByStay
	}{
		{"once", nil, nightsByStay{{late(1, 8, 10)}}},
		{"twice", statements{imported("A", 1, 8, 20)}, nightsByStay{{late(1, 8, 10)}}},
		{"extended", statements{imported("A", 1, 12, 20)}, nightsByStay{{late(1, 8, 10), late(8, 12, 20)}}},
		{"shortened", statements{imported("A", 3, 6, 20)}, nightsByStay{{late(3, 6, 10)}}},
		{"removed", statements{removed}, nil},
		{"put back", statements{removed, imported("A", 1, 8, 20)}, nightsByStay{{late(1, 8, 20)}}},
		{"another organisation", statements{imported("B", 1, 8, 20)}, nightsByStay{{late(1, 8, 10)}, {late(1, 8, 20)}}},
	} {
		var got nightsByStay
		for _, stay := range imports.CountedStays(&core.System{}, append(statements{imported("A", 1, 8, 10)}, c.later...)) {
			got = append(got, stay.Late)
		}
		expect.Equal(t, got, c.want, c.name)
	}
}
