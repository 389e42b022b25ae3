package intake_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rentcap"
)

const headings = "NET_RENT,PERIOD,BRMA,LHA_TYPE\n"

const list = headings + `120,Week,Leeds,Cat A
96.5,Week,Leeds,Cat A
"100.01","Week","LEEDS","Cat A"
900,Week,Leeds,Cat B
500,Month,Leeds,Cat A
NaN,Week,Leeds,Cat A
1,200,Week,Leeds,Cat A

100,Week,York,Cat A
111,Week,York,Cat A
`

func TestOnlyWeeklyRoomRentsCount(t *testing.T) {
	for _, text := range []string{list, "\ufeff" + strings.ReplaceAll(list, "\n", "\r\n")} {
		f, err := intake.ReadShadowList("list.csv", strings.NewReader(text))
		expect.NoError(t, err)
		expect.Equal(t, f.Rows, []rentcap.Row{
			{Line: 2, Area: "Leeds", Amount: 100_01, Unit: written.Week, Sample: 3},
			{Line: 10, Area: "York", Amount: 105_50, Unit: written.Week, Sample: 2},
		})
		expect.Len(t, f.Skipped, 2)
		expect.Contains(t, f.Skipped[0], "2 rows that it could not read, starting at line 7")
	}
}

func TestADamagedListIsRefused(t *testing.T) {
	for _, end := range []string{"112,Week,Yo", "112,Week,York,Cat", strings.Repeat("x", intake.MaxShadowLine+1)} {
		_, err := intake.ReadShadowList("list.csv", strings.NewReader(list+end))
		expect.Contains(t, core.Sentence(err), "damaged or incomplete")
	}
}

func FuzzReadShadowList(f *testing.F) {
	f.Add(list)
	f.Fuzz(func(t *testing.T, text string) {
		file, err := intake.ReadShadowList("list.csv", strings.NewReader(text))
		if err != nil {
			expect.Equal(t, core.CodeOf(err), core.Invalid)
			return
		}
		for _, row := range file.Rows {
			expect.Equal(t, row.Amount > 0 && row.Sample > 0, true, row)
		}
	})
}

// BenchmarkRead has as many rows as the list of April 2026. The target is 5 seconds and 200 MiB.
func BenchmarkRead(b *testing.B) {
	const rows, areas = 502_239, 152
	text := []byte(headings)
	for i := range rows {
		text = fmt.Appendf(text, "%d.%02d,Week,Rental area %d,Cat %c\n", 80+i%199, i%100, i*areas/rows, 'A'+i%5)
	}
	b.ReportAllocs()
	for b.Loop() {
		f, err := intake.ReadShadowList("list.csv", bytes.NewReader(text))
		expect.NoError(b, err)
		expect.Len(b, f.Rows, areas)
	}
}
