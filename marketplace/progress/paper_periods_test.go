package progress

import (
	"context"
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// partlyRecorded has other guests too, whose arrivals nobody has recorded.
type partlyRecorded struct {
	source
	others source
}

func (s *partlyRecorded) Caveats(ctx context.Context, f nights.Filter) (report.Caveats, error) {
	f.By = 0
	rows, err := s.others.Nights(ctx, f)
	if len(rows) == 0 {
		return report.Caveats{}, err
	}
	return report.Caveats{Unrecorded: rows[0]}, err
}

func TestUnrecordedNightsAreDrawnUnlessThatRevealsAFewGuests(t *testing.T) {
	for guests, want := range map[int][]int{8: {80, 90}, 2: {0, 0}} {
		s := &partlyRecorded{}
		s.others.add(guests, "A", 4, 10, met)
		s.others.add(9, "A", 1, 10, met)
		p, err := Read(t.Context(), s, testNow)
		expect.NoError(t, err)
		r, err := p.BoardPaper(t.Context(), PaperPeriod{Months: 6})
		expect.NoError(t, err)
		figures := fmt.Sprint(sectionOf(r, "Key figures").Table.Rows)
		expect.Contains(t, figures, fmt.Sprintf("[Nights that guests stayed 0 0 Same] [Nights not recorded yet %d 0", 90+10*guests))
		bars := sectionOf(r, "Nights by quarter").Chart.Bars
		expect.Equal(t, []int{bars[2].Unrecorded, bars[3].Unrecorded}, want)
	}
}
